#include "harness/judge/truth/keyspace_guarantees.h"

#include "harness/judge/record/keyspace_promises.h"
#include "harness/judge/truth/quorum_rule.h"

bool keyspace_may_use(const struct keyspace_config *keyspace, const struct scenario_node *node) {
    return !node->only_coordinates &&
           (keyspace->centres.count == 0 ||
            centres_n(&keyspace->centres, bytes_of_text(node->datacentre)) > 0);
}

bool keyspace_has_spare_nodes(const struct scenario_cluster *cluster,
                              const struct keyspace_config *keyspace) {
    uint32_t nodes = 0;
    bool has_spare = false;
    for (uint32_t i = 0; i < cluster->node_count && !has_spare; i++) {
        const struct scenario_node *node = &cluster->nodes[i];
        uint32_t near = centres_n(&keyspace->centres, bytes_of_text(node->datacentre));
        nodes += node->only_coordinates || keyspace_may_use(keyspace, node);
        has_spare = nodes > keyspace->n ||
                    (near > 0 && node_set_count(quorum_rule_centre(cluster, i)) > near);
    }
    return has_spare;
}

/* The replicas of a key that has as many as it can in the data centre of `first`. Under a plain n,
 * placement gives every data centre one replica before any gets a second. */
static struct node_set replicas_near(const struct scenario_cluster *cluster,
                                     const struct keyspace_config *keyspace, struct node_set hosts,
                                     uint32_t first) {
    struct node_set replicas = node_set_of(first), near = quorum_rule_centre(cluster, first);
    enum { ONE_IN_EACH, NEAR, ANYWHERE, ROUNDS };
    for (int round = 0; round < ROUNDS; round++) {
        for (uint32_t i = 0; node_set_count(replicas) < keyspace->n && node_set_next(hosts, &i);
             i++) {
            uint32_t has =
                node_set_count(node_set_common(replicas, quorum_rule_centre(cluster, i)));
            bool is_due = round == ANYWHERE || has == 0 || (round == NEAR && node_set_has(near, i));
            if (keyspace->centres.count > 0)
                is_due = has <
                         centres_n(&keyspace->centres, bytes_of_text(cluster->nodes[i].datacentre));
            if (is_due)
                node_set_add(&replicas, i);
        }
    }
    return replicas;
}

/* A write survives a loss if the nodes that are lost cannot acknowledge it by themselves. */
static uint32_t durability_of(const struct scenario_cluster *cluster,
                              const struct keyspace_config *keyspace) {
    struct node_set hosts = {0};
    bool survives_disk = true, survives_centre = true;
    for (uint32_t i = 0; i < cluster->founder_count; i++)
        node_set_put(&hosts, i, keyspace_may_use(keyspace, &cluster->nodes[i]));
    hosts = quorum_rule_one_per_host(cluster, hosts);
    for (struct node_set left = hosts; !node_set_is_empty(left);) {
        uint32_t node = node_set_lowest(left);
        struct node_set centre = quorum_rule_centre(cluster, node);
        struct quorum_rule rule = {cluster, replicas_near(cluster, keyspace, hosts, node),
                                   keyspace->w, keyspace->w_place, node};
        survives_disk &= !quorum_rule_may_hold(&rule, node_set_of(node));
        survives_centre &= !quorum_rule_may_hold(
            &rule, node_set_common(centre, keyspace->sloppy ? hosts : rule.replicas));
        left = node_set_minus(left, centre);
    }
    bool syncs = keyspace->dw > 0 || cluster->node.store.sync == STORE_SYNC_ALWAYS;
    return (syncs ? GUARANTEE_BIT(SURVIVES_POWER_LOSS) : 0) |
           (survives_disk ? GUARANTEE_BIT(SURVIVES_DISK_LOSS) : 0) |
           (survives_centre ? GUARANTEE_BIT(SURVIVES_DATACENTRE_LOSS) : 0);
}

uint32_t keyspace_guarantees(const struct scenario_cluster *cluster,
                             const struct keyspace_config *keyspace) {
    bool meet = keyspace_quorums_meet(keyspace, false);
    bool meet_locally = keyspace_quorums_meet(keyspace, true);
    bool has_fallbacks = keyspace->sloppy && keyspace_has_spare_nodes(cluster, keyspace);
    const bool holds[GUARANTEE_COUNT] = {
        [GUARANTEE_FRESH_READS] = meet && !has_fallbacks,
        [GUARANTEE_FRESH_LOCAL_READS] = meet_locally && !has_fallbacks,
        [GUARANTEE_OVERLAP] = meet,
        [GUARANTEE_LOCAL_OVERLAP] = meet_locally,
        [GUARANTEE_MONOTONIC_LOCAL_READS] = meet_locally && keyspace_keeps_reads(keyspace),
        [GUARANTEE_ORDERED_WRITES] = keyspace_orders_writes(keyspace),
        [GUARANTEE_LINEARIZABLE] = keyspace_promises_order(keyspace),
        [GUARANTEE_LINEARIZABLE_UPDATES] = keyspace->linearizable,
    };
    uint32_t guarantees = durability_of(cluster, keyspace);
    for (uint32_t i = 0; i < GUARANTEE_COUNT; i++)
        guarantees |= (uint32_t)holds[i] << i;
    return guarantees;
}
