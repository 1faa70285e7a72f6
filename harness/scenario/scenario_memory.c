#include "harness/scenario/scenario_memory.h"

/* Fitted to the peaks of runs with 100 to 500 nodes (docs/performance.md). */
enum { BYTES_PER_PAIR = 15000, BYTES_PER_NODE = 500000, BYTES_PER_NODE_AND_PARTITION = 800 };

static bool leaves_data_alone(const struct scenario_fault *fault) {
    static const enum fault_kind HARMLESS[] = {FAULT_PARTITION,
                                               FAULT_HEAL,
                                               FAULT_CUT,
                                               FAULT_FLAP,
                                               FAULT_LINK,
                                               FAULT_CRASH,
                                               FAULT_RESTART,
                                               FAULT_STOP,
                                               FAULT_PAUSE,
                                               FAULT_SUSPEND,
                                               FAULT_RESUME,
                                               FAULT_SLOW,
                                               FAULT_DISK,
                                               FAULT_CLOCK_STEP,
                                               FAULT_CLOCK_DRIFT,
                                               FAULT_CLOCK_FREEZE,
                                               FAULT_DATACENTRE_OUTAGE,
                                               FAULT_ROLLING_RESTART};
    uint64_t drawn = fault->kinds;
    bool is_harmless = fault->kind == FAULT_RANDOM;
    for (size_t i = 0; i < sizeof HARMLESS / sizeof HARMLESS[0]; i++) {
        drawn &= ~((uint64_t)1 << HARMLESS[i]);
        is_harmless |= fault->kind == HARMLESS[i];
    }
    return is_harmless && drawn == 0 && !disk_settings_harm(&fault->disk);
}

static bool may_walk(const struct client_group *group) {
    bool may = group->program.words != NULL;
    for (enum client_action action = 0; action < ACTION_COUNT; action++)
        may |= group->mix[action] > 0 && action_is(action, ACTION_WALKS);
    return may;
}

bool scenario_touches_all_keys(const struct scenario *scenario) {
    bool does = false;
    for (uint32_t i = 0; i < scenario->fault_count; i++)
        does |= !leaves_data_alone(&scenario->faults[i]);
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++)
        does |= disk_settings_harm(&scenario->cluster.nodes[i].disk);
    for (uint32_t i = 0; i < scenario->group_count; i++)
        does |= may_walk(&scenario->groups[i]);
    for (uint32_t i = 0; i < scenario->operation_count; i++)
        does |= action_is(scenario->operations[i].action, ACTION_WALKS);
    return does;
}

/* Simulated disks lie in memory, with each value in a log and in tables. Fitted to the peaks of
 * runs with values of 100 bytes and 1 KB. Stored values that repeat themselves compress. */
static uint64_t bytes_of_copy(const struct scenario *scenario, const struct client_group *group) {
    enum { FOLLOWED = 2300, UNUSED = 200, TIMES_STORED = 3, COMPRESSED_BY = 10 };
    uint64_t value = (group->value_size.low + group->value_size.high) / 2;
    if (group->preloads)
        return FOLLOWED + TIMES_STORED * value;
    if (!group->is_stored)
        return 0;
    return (scenario_touches_all_keys(scenario) ? FOLLOWED : UNUSED) +
           (group->has_random_values ? value : value / COMPRESSED_BY);
}

static uint64_t bytes_of_preloads(const struct scenario *scenario) {
    const struct scenario_cluster *cluster = &scenario->cluster;
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        bytes +=
            bytes_of_copy(scenario, group) * group->keys *
            scenario_replicas_of(cluster, scenario_keyspace_at(cluster, scenario_scope_of(group)));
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
                      "the %s needs about %.1f GB of memory, and the machine, its container "
                      "or ulimit allows %.1f GB: take fewer keys or smaller values",
                      scenario_has_stored_keys(scenario) ? "stored data" : "preload",
                      (double)needed / 1e9, (double)memory / 1e9);
    return needed <= memory;
}

uint64_t scenario_jobs_that_fit(const struct scenario *scenario, uint64_t memory, uint64_t wanted) {
    uint64_t fit = memory / (bytes_needed(scenario) + bytes_of_preloads(scenario));
    return fit == 0 ? 1 : fit < wanted ? fit : wanted;
}
