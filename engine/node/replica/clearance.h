/* clearance: proof that no hint anywhere is the last copy of a write that this node has lost.
 *
 * A replica stores each write that it mints, so a hint is only a second copy. That ends with any
 * start, damage or move. So after each of these the node asks every member until that has delivered
 * the hints which it kept then:
 *
 *     this node                                  a member
 *     HINT_COUNT ------------------------------>
 *                <------------------------------ "I have taken 70 hints; the oldest left is no. 12"
 *     HINT_COUNT ------------------------------>
 *                <------------------------------ "I have taken 95 hints; the oldest left is no. 83"
 *
 * Counts are used because no clock can be trusted to order two lives. From then on the node's
 * partitions need no member but their replicas (partition_horizon.h).
 *
 *     clearance_on_timer(node);
 *     if (clearance_covers(node, clearance_map(node), partition)) ...
 */
#ifndef DUNLIN_NODE_CLEARANCE_H
#define DUNLIN_NODE_CLEARANCE_H

#include "engine/base/event.h"
#include "engine/base/list.h"
#include "engine/cluster/peer_message.h"

struct node;

/* A member that has yet to deliver its hints. */
struct awaited_member {
    uint32_t member;
    uint64_t incarnation; /* of its first answer; 0: there was none */
    uint64_t taken;       /* hints, by that answer */
};

struct clearance {
    uint64_t incarnation; /* of this node, which all the rest is about */
    uint64_t map;         /* partitions that last moved by then are cleared; 0: none is */
    uint64_t next_map;    /* the same, once nobody is awaited; 0: nothing is under way */
    uint64_t attempt;     /* tells its answers from those to earlier ones */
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
