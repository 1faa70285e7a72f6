/* clearance: proof that no hint anywhere is the last copy of a write that this node has lost.
 *
 * A replica stores each write that it mints, so a hint is only a second copy, and the replica knows
 * who has it (keepers.h). That ends with any start, damage or move. So after each of these the node
 * asks every member until that has delivered the hints which it kept then (hint_census.h). From
 * then on the node's partitions need only their replicas and keepers (partition_horizon.h).
 *
 *     clearance_on_timer(node);
 *     if (clearance_covers(node, clearance_map(node), partition)) ...
 */
#ifndef DUNLIN_NODE_CLEARANCE_H
#define DUNLIN_NODE_CLEARANCE_H

#include "engine/base/event.h"
#include "engine/base/list.h"
#include "engine/node/replica/gc/hint_census.h"

/* A member that has yet to deliver its hints. */
struct awaited_member {
    uint32_t member;
    struct hint_watch watch;
};

struct clearance {
    uint64_t incarnation; /* of this node, which all the rest is about */
    uint64_t map;         /* partitions that last moved by then are cleared; 0: none is */
    uint64_t next_map;    /* the same, once nobody is awaited; 0: nothing is under way */
    uint64_t period;      /* of the timer, from 1. It is the number of the questions */
    uint64_t begun;       /* the period in which that was */
    LIST_OF(struct awaited_member) awaited;
};

void clearance_deinit(struct clearance *clearance);
/* At intervals that are longer than any request lasts. */
void clearance_on_timer(struct node *node);
void clearance_answer(struct node *node, struct link_id link, const struct peer_message *question);
/* False when the answer makes no sense. */
MUST_USE bool clearance_hear(struct node *node, uint32_t member, const struct peer_message *answer);

/* This node's `map`, or 0 if it may have lost data since. */
uint64_t clearance_map(const struct node *node);
/* Whether a replica's clearance_map() holds for the partition. */
bool clearance_covers(const struct node *node, uint64_t map, uint16_t partition);

#endif
