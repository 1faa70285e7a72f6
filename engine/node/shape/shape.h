/* shape: the agreed map of the cluster, as this node knows it: keeps it, tells it, and has it
 * changed.
 *
 *     members in the node's file --> map 1 --change--> map 2 --change--> map 3 ...
 *
 * Until the first change, nodes go by their files, and nothing here costs anything: map 1 is made
 * only when somebody asks for it, and all nodes make the same one. From then on the map in the
 * store counts, and no longer the members and keyspaces of the file.
 *
 * Moves of partitions go on by themselves (core/moving.h): each member says which map it knows and
 * whether it holds all that it owns; when all do, one of them proposes the next map.
 *
 *     shape_load(node, saved);                         // at the start
 *     shape_receive(node, member, &message);           // PEER_MAP_...
 *     shape_settle(node);                              // when woken
 *     const struct cluster_map *map = shape_next_map(node);    // null: nothing new
 *
 *     if (shape_propose(node, bytes, &problem))
 *         while (!shape_next_outcome(node, &outcome)) ...      // in later steps
 */
#ifndef DUNLIN_NODE_SHAPE_H
#define DUNLIN_NODE_SHAPE_H

#include "engine/base/deadlines.h"
#include "engine/cluster/agreement/agreement.h"
#include "engine/node/shape/address_book.h"
#include "engine/node/shape/auto_commit.h"
#include "engine/node/shape/cluster_id_protocol.h"
#include "engine/node/shape/cluster_version.h"
#include "engine/node/shape/map_log.h"
#include "engine/node/shape/moves.h"

struct node;

struct shape {
    const struct agreement *agreement; /* null: nobody has asked for a map yet */
    uint64_t taken;                    /* version of the last map that shape_next_map() gave */
    uint64_t ring_source;              /* digest of what that map's ring was built from */
    struct deadline timer;
    bool has_lived_before; /* others remember an earlier life, and this disk does not */

    bool map_is_lost;      /* the store may not have it */
    uint64_t save_number;  /* of the state that was staged, until it is durable */
    uint64_t save_version; /* of the map in it */

    bool is_awaited; /* what becomes of a proposal that shape_propose() took */
    bool yields;     /* in its place: the node's own proposal, such as that of its new life */
    bool is_abandoned; /* the first map was made anew while a client waited */

    struct cluster_id_protocol cluster_id;
    struct address_book addresses;
    struct auto_commit auto_commit;
    struct map_log log;
};

void shape_init(struct node *node);
void shape_deinit(struct node *node);
void shape_check(const struct node *node);
void shape_load(struct node *node, struct bytes saved);
/* The same for a node that has saved none: with the map that it was started with, if any. */
void shape_join(struct node *node);
/* Before the first change the map follows the settings, and the corrections of addresses. */
void shape_refresh_first_map(struct node *node);
/* The disk may have lost what was saved: it is written once more at the end of the step. */
void shape_save_again(struct node *node);
bool shape_is_unsaved(const struct node *node);
/* A member is linked. It remembers this incarnation of the node; 0: none. */
void shape_meets(struct node *node, uint32_t member, uint64_t remembered);
/* False when the message makes no sense. */
MUST_USE bool shape_receive(struct node *node, uint32_t member, const struct peer_message *message);
/* The same for the payload of PEER_MAP_TOLD from a node that is not linked. `from` is its id. */
MUST_USE bool shape_take_told(struct node *node, uint64_t from, struct bytes payload);
/* At every beat of gossip: somebody may have a newer map. */
void shape_listen(struct node *node);
/* Gives the member this node's map, on the link that it has dialled. */
void shape_tell(struct node *node, uint32_t member);
void shape_on_timer(struct node *node);
/* Whether shape_settle() or shape_next_map() may have something to do. */
bool shape_is_unsettled(const struct node *node);
void shape_settle(struct node *node);
/* A map that is newer than the last one that this gave. Valid until the next call. Its record is
 * staged or written, so nothing that follows from it reaches the log before it. */
const struct cluster_map *shape_next_map(struct node *node);

/* With which life of its disk the node votes, or will when it is asked (agreement.h). */
uint64_t shape_life(const struct node *node);
/* The newest map; null: it cannot be made, for the reason that is appended. */
const struct cluster_map *shape_map(struct node *node, struct buffer *problem);
/* Asks the others to agree on this map, in place of the one that it was made from. False when that
 * cannot begin; says why. */
MUST_USE bool shape_propose(struct node *node, struct bytes map, struct buffer *problem);
/* What has become of it. */
bool shape_has_outcome(const struct node *node);
MUST_USE bool shape_next_outcome(struct node *node, enum agreement_outcome *outcome);

#endif
