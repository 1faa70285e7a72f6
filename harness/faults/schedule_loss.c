/* The greatest loss that every acknowledged write must survive (docs/guarantees.md, "Durability"):
 * all its copies but one, and whatever the other nodes have only in memory. */
#include "harness/faults/schedule_internal.h"

static bool syncs_every_copy(const struct scenario *scenario,
                             const struct scenario_cluster *cluster) {
    bool syncs = true;
    for (uint32_t i = 0; i < cluster->node.keyspace_count; i++) {
        const struct keyspace_config *keyspace = &cluster->keyspaces[i];
        syncs &= keyspace->dw >= keyspace->w;
        for (uint32_t j = 0; j < scenario->group_count; j++) {
            const struct client_group *group = &scenario->groups[j];
            uint8_t w = group->w != 0 ? group->w : keyspace->w;
            syncs &= (group->dw != 0 ? group->dw : keyspace->dw_is_w ? w : keyspace->dw) >= w;
        }
    }
    return syncs || cluster->node.store.sync == STORE_SYNC_ALWAYS;
}

static bool survives_power_loss(const struct scenario *scenario) {
    bool survives = syncs_every_copy(scenario, &scenario->cluster);
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].cluster != NULL)
            survives &= syncs_every_copy(scenario, scenario->faults[i].cluster);
    }
    return survives;
}

/* A write has one copy on each machine at most, and few may serve before the others have joined. */
static uint32_t count_spare_copies(const struct scenario *scenario) {
    const struct scenario_cluster *cluster = &scenario->cluster;
    uint32_t copies = schedule_fewest_copies(scenario);
    uint32_t machines = scenario_count_founding_machines(cluster);
    return (copies < machines ? copies : machines) - 1;
}

void plan_tolerable_loss(struct planner *planner, const struct fault_instance *instance) {
    const struct scenario *scenario = planner->scenario;
    struct host_set wiped = {0}, others = {0};
    uint32_t order[SCENARIO_NODES_MAX], spare = count_spare_copies(scenario);
    name_set_shuffle(scenario, planner->prng, order);
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++)
        host_set_add(i < spare ? &wiped : &others, order[i]);
    uint64_t lasting =
        instance->until != 0 ? instance->until - instance->at : duration_of_seconds(1).nanoseconds;
    struct fault_instance wipe = planner_begin(planner, instance->fault, instance->at, lasting);
    struct fault_instance crash = planner_begin(planner, instance->fault, instance->at, lasting);
    wipe.kind = FAULT_DISK_WIPE;
    crash.kind = FAULT_CRASH;
    if (spare > 0)
        planner_do_kind(planner, &wipe, FAULT_DISK_WIPE, &wiped);
    planner_do(planner, &crash, &others, survives_power_loss(scenario) ? ACT_POWER : ACT_KILL);
}
