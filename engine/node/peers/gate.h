/* gate: a node that has lost its own state serves no key and counts for no quorum.
 *
 *     starts empty, restored, or with one of its own records damaged,
 *     or is told that its disk is an old copy
 *          |
 *     unconfirmed --meets a confirmed member, or is marked and meets all--> confirmed, for good
 *
 * A meeting gives the node all that it lacks: the handshake has the cluster's identity, version and
 * placement (first_placement.h), and the next message the floor and the seals (write_floor.h). It
 * counts once the node has that member's map. Founding is the case in which all members meet and
 * none is confirmed. Gossip, maps and anti-entropy do not pass the gate.
 *
 * Empty directories look the same in a new cluster and in one whose disks are missing. So they
 * found nothing unless one member is *marked*: the operator has set the founding mark there, or its
 * directory has belonged to a cluster. Each floor passes that on (engine/node/founding_mark.h). An
 * unmarked node serves no key. Nor does it settle on an identity, a version or a placement, or note
 * other directories, because the disks that return would contradict that.
 *
 * One exception lets a new cluster serve without one of its founders: a marked node lets a key pass
 * once it has met all its replicas, unless the map or the placement may yet give it others.
 *
 *     const char *why = gate_refusal(node, keyspace, partition);     // null: go on
 */
#ifndef DUNLIN_NODE_GATE_H
#define DUNLIN_NODE_GATE_H

#include "engine/node/core/placement.h"

#define GATE_UNMARKED                                                                              \
    "has no data, and has met no member that has any. Mount the volumes and restart the nodes, "   \
    "or found a new cluster with the `dunlin serve --found` command in this node's log"

/* The node's own state is in doubt from now on. */
void gate_close(struct node *node);
/* Confirms the node if it has met enough members. */
void gate_look(struct node *node);
/* Null, or why this node must not serve the keyspace's keys in this partition. */
const char *gate_refusal(const struct node *node, const struct keyspace *keyspace,
                         uint16_t partition);

#endif
