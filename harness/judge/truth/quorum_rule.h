/* quorum_rule: what the manual means by a quorum, apart from how nodes count.
 *
 *     struct quorum_rule rule = {cluster, replicas, keyspace->r, keyspace->r_place, coordinator};
 *     if (!quorum_rule_may_hold(&rule, answered)) ...      // an answer was wrong
 *     if (quorum_rule_must_hold(&rule, reachable)) ...     // a failure was wrong
 *
 * The two functions differ where `local` is asked in a data centre without replicas, and may mean
 * any other.
 */
#ifndef DUNLIN_HARNESS_QUORUM_RULE_H
#define DUNLIN_HARNESS_QUORUM_RULE_H

#include "harness/judge/record/node_set.h"

struct quorum_rule {
    const struct scenario_cluster *cluster;
    struct node_set replicas;
    uint32_t number; /* capped at the number of replicas */
    enum quorum_place place;
    uint32_t coordinator;
};

/* Fallbacks may be among `nodes`. */
bool quorum_rule_may_hold(const struct quorum_rule *rule, struct node_set nodes);
bool quorum_rule_must_hold(const struct quorum_rule *rule, struct node_set nodes);
/* Nodes of one host fail together, so they count once for a quorum. */
struct node_set quorum_rule_one_per_host(const struct scenario_cluster *cluster,
                                         struct node_set nodes);
/* The nodes in the same data centre as this one. */
struct node_set quorum_rule_centre(const struct scenario_cluster *cluster, uint32_t node);

#endif
