/* reach: which keys this node could read and write now, as far as it knows who answers.
 *
 * A slot counts as the worst of its keyspaces does:
 *
 *     whole       each of its owners can be reached
 *     served      some cannot, but its keys can be read and written as their keyspace wants it
 *     unserved    a read or a write of some key would be answered with UNAVAILABLE
 *
 *     struct node_reach reach;
 *     node_reach(node, &reach);
 *     if (reach.slots_unserved > 0) ...
 */
#ifndef DUNLIN_NODE_REACH_H
#define DUNLIN_NODE_REACH_H

#include "engine/node/node.h"

struct node_reach {
    uint32_t slots_whole, slots_served, slots_unserved; /* together all slots */
};

void node_reach(struct node *node, struct node_reach *reach);
/* No slot is unserved. It stops at the first that is, since a start asks at every step. */
bool node_serves_all(struct node *node);

/* Whether the request would fail here for a reason that other nodes need not have. */
bool node_refuses_key(struct node *node, struct bytes key, bool writes);
/* Whether the node reaches fewer than half of the members, and for that reason is not ready. */
bool node_is_cut_off(struct node *node);

/* Whether clients should be sent to this node: it takes them, can store or knows no node that can,
 * and serves more than half of the default keyspace. Otherwise appends the reason.
 *
 * Every node sees a dead member alike. If a few unavailable keys, or one demanding keyspace, made a
 * node unready, a load balancer would drop all nodes and stop the keys that still work. */
bool node_is_ready(struct node *node, struct buffer *why_not);
/* Whether the node is in sync, and votes, wherever quorums count on it. Until then no other replica
 * can be spared. */
bool node_has_its_data(const struct node *node, struct buffer *why_not);

/* For a host that replaces links one at a time: how many members requests can be sent to, and
 * whether a request that began before `time` still waits for its quorum. */
uint32_t node_count_usable(struct node *node);

#endif
