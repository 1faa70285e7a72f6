/* gate: a node that has lost its own state serves no key and counts for no quorum.
 *
 *     starts empty, restored, or with one of its own records damaged,
 *     or is told that its disk is an old copy
 *          |
 *     unconfirmed --meets a confirmed member, or all members--> confirmed, also after a restart
 *
 * A meeting gives the node all that it lacks: the handshake has the cluster's identity, version and
 * placement (first_placement.h), and the next message the floor and the seals (write_floor.h). It
 * counts once the node has that member's map. Founding is the case in which all members meet and
 * none is confirmed. Gossip, maps and anti-entropy do not pass the gate.
 *
 * One exception lets a new cluster serve without one of its founders: a key passes once the node
 * has met all its replicas, unless the map or the placement may yet give it others.
 *
 *     const char *why = gate_refusal(node, keyspace, partition);     // null: go on
 */
#ifndef DUNLIN_NODE_GATE_H
#define DUNLIN_NODE_GATE_H

#include "engine/node/core/placement.h"

/* The node's own state is in doubt from now on. */
void gate_close(struct node *node);
/* Confirms the node if it has met enough members. */
void gate_look(struct node *node);
/* Null, or why this node must not serve the keyspace's keys in this partition. */
const char *gate_refusal(const struct node *node, const struct keyspace *keyspace,
                         uint16_t partition);

#endif
