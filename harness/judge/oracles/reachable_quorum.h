/* reachable_quorum: whether one request has had all that it needs, whatever else was wrong.
 *
 *     client --- n1 --- n2   x   n3        n = 3, w = 2: a write through n1 must succeed,
 *                                          and one through n3 only with a fallback on its side
 *
 * It asks uptime.h about the node that was asked and the key's replicas, from the request's
 * beginning until now. A node that is no replica forwards a write, and an update goes to the first
 * replica, so the view of that replica counts too.
 */
#ifndef DUNLIN_HARNESS_REACHABLE_QUORUM_H
#define DUNLIN_HARNESS_REACHABLE_QUORUM_H

#include "harness/judge/oracles/oracle.h"

enum quorum_reach {
    REACH_NONE,      /* too few of the key's replicas run, or are within reach */
    REACH_UNCERTAIN, /* enough are, but the nodes may not know yet, or may wait for another */
    REACH_CERTAIN,   /* the request must succeed */
};

enum quorum_reach quorum_reach_of(const struct history *history,
                                  const struct ended_request *request, struct instant now);
/* Whether, since then, these nodes and the key's replicas have all been linked and in sync, and the
 * key has not moved. */
bool replicas_were_undisturbed(const struct history *history, uint32_t key, struct node_set nodes,
                               uint64_t since);
/* The same for all members, of which this node is one, and all partitions. */
bool cluster_was_undisturbed(const struct history *history, uint32_t node, uint64_t since);

#endif
