#include "harness/judge/truth/quorum_rule.h"

struct node_set quorum_rule_centre(const struct scenario_cluster *cluster, uint32_t node) {
    struct node_set centre = {0};
    for (uint32_t i = 0; i < cluster->node_count; i++)
        node_set_put(&centre, i,
                     strcmp(cluster->nodes[i].datacentre, cluster->nodes[node].datacentre) == 0);
    return centre;
}

struct node_set quorum_rule_one_per_host(const struct scenario_cluster *cluster,
                                         struct node_set nodes) {
    if (cluster->machine_count == cluster->node_count)
        return nodes;
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        const char *host = cluster->nodes[i].host;
        for (uint32_t j = 0; j < i && host[0] != 0 && node_set_has(nodes, i); j++) {
            if (node_set_has(nodes, j) && strcmp(cluster->nodes[j].host, host) == 0)
                node_set_put(&nodes, i, false);
        }
    }
    return nodes;
}

static bool holds(const struct quorum_rule *rule, struct node_set nodes, bool any_centre_will_do) {
    if (rule->place == QUORUM_ANYWHERE)
        return node_set_count(nodes) >= rule->number ||
               node_set_count(nodes) >= node_set_count(rule->replicas);
    struct node_set own =
        node_set_common(rule->replicas, quorum_rule_centre(rule->cluster, rule->coordinator));
    struct node_set left =
        rule->place == QUORUM_LOCAL && !node_set_is_empty(own) ? own : rule->replicas;
    bool in_any = false, in_all = true;
    while (!node_set_is_empty(left)) {
        struct node_set centre = quorum_rule_centre(rule->cluster, node_set_lowest(left));
        bool has_most = node_set_count(node_set_common(nodes, centre)) >=
                        most_of(node_set_count(node_set_common(rule->replicas, centre)));
        in_any |= has_most;
        in_all &= has_most;
        left = node_set_minus(left, centre);
    }
    return in_all || (in_any && any_centre_will_do);
}

bool quorum_rule_may_hold(const struct quorum_rule *rule, struct node_set nodes) {
    nodes = quorum_rule_one_per_host(rule->cluster, nodes);
    return holds(rule, nodes, rule->place == QUORUM_LOCAL);
}

bool quorum_rule_must_hold(const struct quorum_rule *rule, struct node_set nodes) {
    return holds(rule, nodes, false);
}
