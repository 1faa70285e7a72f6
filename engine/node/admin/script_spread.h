/* script_spread: gives a loaded script to all members, because a balancer may send the client's
 * EVALSHA to any of them.
 *
 * A member that is away or late goes without. Its clients get -NOSCRIPT, and load the script again.
 *
 *     script_spread_submit(node, &operation);
 *     script_spread_answered(&spreads, message->request);     // PEER_SCRIPT_REPLY
 *     script_spread_settle(node);                             // when woken: answers the clients
 */
#ifndef DUNLIN_NODE_SCRIPT_SPREAD_H
#define DUNLIN_NODE_SCRIPT_SPREAD_H

#include "engine/base/list.h"
#include "engine/node/coordinator/operation.h"

struct script_spread {
    struct link_id link;
    uint64_t tag, number;
    struct instant began;
    uint32_t awaited; /* members */
};

/* The zero value has none under way. */
struct script_spreads {
    LIST_OF(struct script_spread) under_way;
    uint64_t begun;
};

void script_spread_submit(struct node *node, const struct operation *operation);
void script_spread_answered(struct script_spreads *spreads, uint64_t number);
void script_spread_settle(struct node *node);

#endif
