#include "harness/scenario/scenario_memory.h"

/* Fitted to the peaks of runs with 100 to 500 nodes (docs/performance.md). */
enum { BYTES_PER_PAIR = 10000, BYTES_PER_NODE = 500000, BYTES_PER_NODE_AND_PARTITION = 800 };

/* Simulated disks lie in memory, with each value in a log and in tables. Fitted to the peaks of
 * runs with values of 100 bytes and 1 KB. */
static uint64_t bytes_of_preloads(const struct scenario *scenario) {
    enum { BYTES_PER_COPY = 2300, TIMES_STORED = 3 };
    const struct scenario_cluster *cluster = &scenario->cluster;
    uint64_t bytes = 0;
    for (uint32_t i = 0; scenario->edition >= 2 && i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        uint64_t value = (group->value_size.low + group->value_size.high) / 2;
        if (group->preloads)
            bytes += (BYTES_PER_COPY + TIMES_STORED * value) * group->keys *
                     scenario_replicas_of(cluster,
                                          scenario_keyspace_at(cluster, scenario_scope_of(group)));
    }
    return bytes;
}

static uint64_t bytes_needed(const struct scenario *scenario) {
    uint64_t nodes = scenario->cluster.node_count;
    uint64_t partitions = scenario->cluster.node.partition_count;
    if (nodes <= SCENARIO_NODES_FEW)
        return 1;
    return nodes *
           (BYTES_PER_NODE + nodes * BYTES_PER_PAIR + partitions * BYTES_PER_NODE_AND_PARTITION);
}

bool scenario_fits_memory(const struct scenario *scenario, uint64_t memory,
                          struct config_problem *problem) {
    uint64_t needed = bytes_needed(scenario);
    if (needed > memory)
        config_refuse(problem, buffer_bytes(&scenario->text), "cluster.nodes",
                      "%u nodes with %u partitions need about %.1f GB of memory, and the machine, "
                      "its container or ulimit allows %.1f GB: take fewer nodes",
                      scenario->cluster.node_count, scenario->cluster.node.partition_count,
                      (double)needed / 1e9, (double)memory / 1e9);
    needed += bytes_of_preloads(scenario);
    if (needed > memory)
        config_refuse(problem, buffer_bytes(&scenario->text), "clients",
                      "the preload needs about %.1f GB of memory, and the machine, its container "
                      "or ulimit allows %.1f GB: take fewer keys or smaller values",
                      (double)needed / 1e9, (double)memory / 1e9);
    return needed <= memory;
}

uint64_t scenario_jobs_that_fit(const struct scenario *scenario, uint64_t memory, uint64_t wanted) {
    uint64_t fit = memory / (bytes_needed(scenario) + bytes_of_preloads(scenario));
    return fit == 0 ? 1 : fit < wanted ? fit : wanted;
}
