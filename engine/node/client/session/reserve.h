/* reserve: connections beyond limits.clients, which are kept for operators.
 *
 *     accepted --> undecided --an admin command--> operator
 *                      |
 *                      +--an application's command or login--> Redis's error, and closed
 *
 * A node cannot tell an operator by the address, nor by the password, which the application may
 * share. So it takes every connection, and decides by what the client sends (command_reserve.c).
 *
 * Nobody can use the reserve up: a newcomer pushes out the undecided client that has been silent
 * for longest. Operators have half of it, and push out each other in the same way. A client leaves
 * the reserve with its next command once there is room within the limit.
 */
#ifndef DUNLIN_NODE_RESERVE_H
#define DUNLIN_NODE_RESERVE_H

#include "engine/base/list.h"
#include "engine/base/units.h"

struct node;
struct node_link;

#define RESERVE_REFUSAL "ERR max number of clients reached"

enum { RESERVE_SHARE = 16, RESERVE_MIN = 16, RESERVE_MAX = 512 };

/* The zero value is empty. */
struct reserve {
    LIST_OF(struct node_link *) links; /* The oldest comes first. */
    struct instant quiet_until;        /* The log has told of a refusal lately. */
};

/* How many connections a node keeps beyond so many. */
static inline uint32_t reserve_size(uint64_t clients) {
    uint64_t share = clients / RESERVE_SHARE;
    return share < RESERVE_MIN ? RESERVE_MIN : share > RESERVE_MAX ? RESERVE_MAX : (uint32_t)share;
}

/* Takes a new client in, if it is beyond the limit. */
void reserve_accept(struct node *node, struct node_link *link);
/* Nothing happens when the link is not in the reserve. */
void reserve_remove(struct node *node, struct node_link *link);

#endif
