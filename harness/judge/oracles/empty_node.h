/* empty_node: whether a node that is new, emptied, restored or damaged must have caught up by now.
 *
 *     starts empty --passes the gate--> informed --compares the partition--> in sync
 *                                       serves the key                       its reads count
 *
 * Each holds once the node says so, and at the latest when it has had the time (uptime.h). A node
 * that has nothing to learn is both informed and in sync.
 *
 *     struct placed_request request = {history, key, begun, &place, owners, readers, false};
 *     if (!empty_node_is_in_sync(&request, node)) ...      // its answer cannot be demanded
 */
#ifndef DUNLIN_HARNESS_EMPTY_NODE_H
#define DUNLIN_HARNESS_EMPTY_NODE_H

#include "harness/judge/oracles/oracle.h"
#include "harness/judge/truth/uptime.h"

/* One request, by one placement of its key. */
struct placed_request {
    const struct history *history;
    uint32_t key;
    uint64_t begun;
    const struct key_replicas *place;
    struct node_set owners, readers; /* with those that only coordinate */
    bool takes_ballot;               /* although its keyspace need not be linearizable */
};

bool empty_node_may_have_to_learn(const struct history *history, uint32_t node);
/* A node's reads count once it has compared the partition with all other replicas. A key whose only
 * copy may be lost answers with an error. */
bool empty_node_is_in_sync(const struct placed_request *request, uint32_t node);
/* A node serves a key once it has met a confirmed replica, or all replicas; all members if the
 * placement is balanced or the map has changed. If none is confirmed, one must be marked. */
bool empty_node_is_informed(const struct placed_request *request, uint32_t node, bool writes);
/* The secrets that seal contexts go with a lost disk. The key's replicas may have lost them too, so
 * the node has them again only once it is confirmed, or has met all members. */
bool empty_node_can_check_contexts(const struct placed_request *request, uint32_t node);

#endif
