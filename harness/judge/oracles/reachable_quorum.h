/* reachable_quorum: whether one request has had all that it needs, in a cluster that was calm.
 *
 *     client --- n1 --- n2   x   n3        n = 3, w = 2: a write through n1 must succeed,
 *                                          and one through n3 only with a fallback on its side
 *
 * In a calm cluster (uptime.h) all nodes of a group reach the same replicas. So it does not matter
 * which of them coordinates, or whom the coordinator asks first, and nothing here knows how nodes
 * route.
 */
#ifndef DUNLIN_HARNESS_REACHABLE_QUORUM_H
#define DUNLIN_HARNESS_REACHABLE_QUORUM_H

#include "harness/judge/oracles/oracle.h"

enum quorum_reach {
    REACH_NONE,      /* too few of the key's replicas run, or are within reach */
    REACH_UNCERTAIN, /* enough replicas, but the cluster is not calm, or they are not in sync */
    REACH_CERTAIN,   /* the request must succeed */
};

enum quorum_reach quorum_reach_of(const struct history *history,
                                  const struct ended_request *request, struct instant now);
/* Whether the request was under way within one request_timeout after a fault began or ended. The
 * oracle then lets it fail, unless the scenario itself asks for that oracle. */
bool request_is_near_fault(const struct history *history, const struct ended_request *request,
                           enum oracle oracle);
/* Whether, since then, these nodes and the key's replicas have all been linked and in sync, and the
 * key has not moved. */
bool replicas_were_undisturbed(const struct history *history, uint32_t key, struct node_set nodes,
                               uint64_t since);
/* Like replicas_were_undisturbed(), for all members and partitions. `node` must be a member. */
bool cluster_was_undisturbed(const struct history *history, uint32_t node, uint64_t since);

#endif
