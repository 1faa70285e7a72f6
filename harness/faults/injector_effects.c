/* Whether each fault of the scenario did anything. A run that passes proves nothing about a fault
 * that parted nobody, or paused a node that was down. So such faults are counted, and named. */
#include "harness/faults/injector_internal.h"
#include "harness/scenario/scenario_file.h"
#include "harness/scenario/scenario_programs.h"
#include "sim/world_traffic.h"

#include <stdio.h>

/* Whether the fault is about this action, which is neither its preparation nor its end. */
static bool is_essential(const struct action *action) {
    enum fault_kind fault = action->fault_kind;
    enum action_kind kind = action->kind;
    if (kind == ACT_KILL || kind == ACT_POWER)
        return fault_has(fault, IS_OUTAGE);
    if (kind == ACT_STOP)
        return fault != FAULT_UPGRADE && fault != FAULT_DOWNGRADE;
    if (kind == ACT_START || kind == ACT_RESUME)
        return fault_has(fault, ENDS_OTHERS);
    return action->begins || !action->ends;
}

/* Clients do not talk to each other, so one of the two must be a node. */
static bool has_pair(const struct injector *injector, const struct action *action) {
    for (uint32_t node = 0; node < injector->scenario->cluster.node_count; node++) {
        bool sends = host_set_has(&action->from, node), receives = host_set_has(&action->to, node);
        if ((sends && host_set_count(&action->to) > receives) ||
            (receives && host_set_count(&action->from) > sends))
            return true;
    }
    return false;
}

/* Null when the action does something to the node. */
static const char *why_not_to_node(const struct injector *injector, enum action_kind kind,
                                   uint32_t node) {
    const struct roll *roll = injector->roll;
    bool is_up = world_host_is_up(injector->world, node);
    bool is_swapped = injector->disk_of[node] != node;
    if (kind == ACT_JOIN || kind == ACT_ARRIVE)
        return roll_has_member(roll, node) ? "its nodes were members already" : NULL;
    /* A node that has yet to join may still meet the fault. */
    if (node_set_has(injector->history->nodes_removed, node) && !is_up)
        return "its nodes had left";
    if (kind == ACT_LOSE && !roll_needs(roll, node))
        return "its nodes were no members";
    if (kind == ACT_UPGRADE || kind == ACT_DOWNGRADE)
        return injector->nodes[node].has_old_program == (kind == ACT_UPGRADE)
                   ? NULL
                   : "its nodes had that program already";
    if (kind == ACT_START)
        return is_up && !injector->meant_down[node] ? "its nodes were up" : NULL;
    if (kind == ACT_RESUME)
        return injector->paused[node] ? NULL : "its nodes were not paused";
    if (action_has(kind, NEEDS_RUNNING_NODE))
        return is_up ? NULL : "its nodes were down";
    if (action_has(kind, ERASES))
        return is_swapped ? "its disks were swapped" : NULL;
    return NULL;
}

static const char *why_no_replacement(const struct injector *injector,
                                      const struct action *action) {
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++) {
        if (host_set_has(&action->from, i) && !roll_has_member(injector->roll, i))
            return "the old node was no member";
        if (host_set_has(&action->to, i) && roll_has_member(injector->roll, i))
            return "the new node was a member already";
    }
    return has_pair(injector, action) ? NULL : "it names no two nodes";
}

static const char *why_not(const struct injector *injector, const struct action *action) {
    const char *why = "it names no node";
    if (action_has(action->kind, ON_CLUSTER) ||
        fault_hits_clients(injector->scenario, action->fault_kind, &action->from))
        return NULL;
    if (action->kind == ACT_REPLACE)
        return why_no_replacement(injector, action);
    if (action->kind == ACT_HEAL)
        return injector->blocks.count > 0 ? NULL : "nothing was blocked";
    if (action->kind == ACT_UNBLOCK || action->kind == ACT_LINK_BACK)
        return "it parts nobody";
    if (action_has(action->kind, ON_LINKS))
        return has_pair(injector, action) ? NULL : "it parts nobody";
    for (uint32_t i = 0; why != NULL && i < injector->scenario->cluster.node_count; i++) {
        if (!host_set_has(&action->from, i))
            continue;
        if (action->kind == ACT_SWAP && (injector->blank[i] || injector->damaged[i]))
            return "an empty or damaged disk is not swapped";
        why = why_not_to_node(injector, action->kind, i);
    }
    return action->kind == ACT_SWAP ? NULL : why;
}

/* If all members go back to before a node was removed, they wait for that node for ever. */
static bool forgets_a_removal(const struct injector *injector, const struct action *action) {
    for (uint32_t i = 0; injector->roll != NULL && i < injector->scenario->cluster.node_count;
         i++) {
        bool forgets = host_set_has(&action->from, i) && injector->nodes[i].has_snapshot &&
                       !node_set_equal(injector->nodes[i].removed_at_snapshot,
                                       injector->history->nodes_removed);
        if (roll_needs(injector->roll, i) && !forgets)
            return false;
    }
    return injector->roll != NULL;
}

/* The version on the node's disk after a rollback or a restore; 0: none. */
static uint64_t map_after(const struct injector *injector, const struct action *action,
                          uint32_t node) {
    if (!host_set_has(&action->from, node))
        return injector->nodes[node].last_map;
    if (action->kind == ACT_ROLLBACK)
        return injector->nodes[node].map_at_snapshot;
    const struct kept_checkpoint *kept = archivist_kept(injector->archivist, node);
    return kept->exists ? kept->own_map : 0;
}

/* If every member has an older map on its disk, the present one is gone: a saved map wins over the
 * one that a node is given at its start. */
static bool destroys_the_map(const struct injector *injector, const struct action *action) {
    for (uint32_t i = 0; injector->roll != NULL && i < injector->scenario->cluster.node_count;
         i++) {
        if (action->kind == ACT_LOSE && host_set_has(&action->from, i))
            continue;
        uint64_t saved = map_after(injector, action, i);
        if (roll_needs(injector->roll, i) && (saved == 0 || saved >= roll_version(injector->roll)))
            return false;
    }
    return injector->roll != NULL;
}

/* Otherwise the votes for that map remain, and bring it back. */
static bool has_lost_the_map_before(const struct injector *injector) {
    for (uint32_t i = 0; injector->roll != NULL && i < injector->scenario->cluster.node_count;
         i++) {
        if (injector->nodes[i].lost_map > 1 &&
            injector->nodes[i].lost_map >= roll_version(injector->roll))
            return true;
    }
    return false;
}

/* Any member that has met a temporary disk notices when the original returns. Only other replicas
 * can make up for a rollback. */
static bool sets_back_last_replica(const struct injector *injector, const struct action *action) {
    const struct history *history = injector->history;
    struct node_set sound = {0};
    if (action->kind != ACT_ROLLBACK)
        return false;
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++)
        node_set_put(&sound, i,
                     (injector->roll == NULL || roll_needs(injector->roll, i)) &&
                         !injector->nodes[i].had_old_disk && !host_set_has(&action->from, i));
    bool is_last = node_set_is_empty(sound);
    for (uint32_t key = 0; action->fault_kind == FAULT_DISK_ROLLBACK && key < history->key_count;
         key++)
        is_last |= !node_set_meets(history_owners_of(history, key), sound);
    return is_last;
}

static bool lacks_former_volume(const struct injector *injector, const struct action *action) {
    bool lacks = false;
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++)
        lacks |= host_set_has(&action->from, i) && !injector->nodes[i].has_former_volume;
    return lacks;
}

/* What no cluster could recover from is left out. */
static const char *why_impossible(const struct injector *injector, const struct action *action) {
    if (action->kind == ACT_ROLLBACK && action->fault_kind == FAULT_DISK_MIXUP &&
        lacks_former_volume(injector, action))
        return "not all its nodes were wiped since a snapshot";
    if (injector->scenario->expect.beyond_model == BEYOND_MODEL_PREVENTED &&
        sets_back_last_replica(injector, action))
        return "outside the fault model: no replica of some keys would be left to notice it";
    if (action->kind == ACT_ROLLBACK && forgets_a_removal(injector, action))
        return "impossible to survive: no member would know that a node was removed";
    if (action->kind == ACT_RESTORE && !injector_restore_keeps_map(injector, action))
        return "impossible to survive: not every checkpoint has the present map";
    bool may_destroy = action_has(action->kind, BRINGS_OLD_DISK) ||
                       (action->kind == ACT_LOSE && has_lost_the_map_before(injector));
    if (may_destroy && destroys_the_map(injector, action))
        return "impossible to survive: no member would have the present map";
    return NULL;
}

/* For a fault that slows reads, each read is one. */
static uint64_t count_mishaps(const struct injector *injector, uint32_t index) {
    const struct scenario *scenario = injector->scenario;
    if (index == scenario->fault_count) /* a program has placed it */
        return 0;
    if (scenario->faults[index].kind == FAULT_LINK)
        return world_link_mishaps(injector->world);
    const struct disk_file *disk =
        scenario->faults[index].kind == FAULT_DISK ? scenario->file->faults[index].disk : NULL;
    bool slows_reads = disk != NULL && (disk->read_latency || disk->queue_depth);
    return world_disk_mishaps(injector->world) +
           (slows_reads ? world_disk_reads(injector->world) : 0);
}

/* Whether it does something only where a chance, a file or a read is hit. */
static bool needs_mishap(const struct injector *injector, uint32_t index) {
    enum fault_kind kind = injector->scenario->faults[index].kind;
    if (kind == FAULT_LINK) {
        const struct link_file *link = injector->scenario->file->faults[index].link;
        return !link->latency && !link->messages && !link->bandwidth && !link->segment &&
               (link->loss || link->flip || link->stall_chance);
    }
    if (kind == FAULT_DISK) {
        const struct disk_file *disk = injector->scenario->file->faults[index].disk;
        return !disk->write_latency && !disk->sync_latency && !disk->bandwidth && !disk->iops &&
               !disk->slow_factor && !disk->unsynced && !disk->sector &&
               !injector->scenario->faults[index].disk.reports_free_space;
    }
    return (kind == FAULT_BIT_ROT || kind == FAULT_BAD_SECTOR) && !injector->history->truth.is_real;
}

/* A fault that only holds requests up does nothing where there are none. Listed operations and
 * changes of topology are about what happens between requests. */
static bool misses_load(const struct injector *injector, uint32_t index) {
    const struct scenario *scenario = injector->scenario;
    const struct scenario_fault *fault = &scenario->faults[index];
    const struct fault_effect *effect = &injector->effects[index];
    struct value_range load = scenario_load_time(scenario);
    bool only_delays = fault->kind == FAULT_PARTITION || fault->kind == FAULT_FLAP ||
                       fault->kind == FAULT_LINK || fault->kind == FAULT_PAUSE ||
                       fault->kind == FAULT_SLOW;
    bool is_outage = fault->kind == FAULT_STOP || fault_has(fault->kind, IS_OUTAGE);
    bool is_early = effect->until != 0 && effect->until < load.low;
    return (only_delays || (is_outage && scenario->expect.objective_count > 0)) &&
           scenario->operation_count == 0 && injector->roll == NULL &&
           (effect->from > load.high || is_early);
}

/* Of a fault that has happened; null: it has struck something. */
static const char *why_in_vain(const struct injector *injector, uint32_t index) {
    const struct fault_effect *effect = &injector->effects[index];
    uint64_t mishaps =
        effect->until > effect->from ? effect->mishaps_after : count_mishaps(injector, index);
    if (needs_mishap(injector, index) && mishaps == effect->mishaps_before)
        return "it struck no operation";
    if (injector->scenario->faults[index].kind == FAULT_KILL_TOOL &&
        injector->history->figures[FIGURE_TOOLS_KILLED] == 0)
        return "it struck no command of the operator";
    return misses_load(injector, index) ? "no client was active meanwhile" : NULL;
}

bool injector_note_effect(struct injector *injector, const struct action *action) {
    const struct scenario *scenario = injector->scenario;
    struct fault_effect *effect = action->settings->is_placed
                                      ? &injector->effects[scenario->fault_count]
                                      : &injector->effects[action->settings - scenario->faults];
    const char *impossible = why_impossible(injector, action);
    uint64_t mishaps = count_mishaps(injector, (uint32_t)(effect - injector->effects));
    if (!effect->happened && is_essential(action)) {
        effect->why_not = impossible != NULL ? impossible : why_not(injector, action);
        effect->happened = effect->why_not == NULL;
        effect->from = world_now(injector->world).nanoseconds;
        effect->mishaps_before = mishaps;
    }
    effect->until = action->ends ? world_now(injector->world).nanoseconds : 0;
    effect->mishaps_after = mishaps;
    injector->history->truth.is_beyond_model |=
        impossible == NULL && scenario->expect.beyond_model == BEYOND_MODEL_EXCUSED &&
        sets_back_last_replica(injector, action);
    return impossible == NULL;
}

bool injector_has_effect(const struct injector *injector, const struct action *action) {
    return is_essential(action) && why_not(injector, action) == NULL;
}

void injector_count_ineffective(struct injector *injector) {
    injector->workload_end = world_now(injector->world).nanoseconds;
    for (uint32_t i = 0; i < injector->scenario->fault_count; i++) {
        struct fault_effect *effect = &injector->effects[i];
        if (effect->happened) {
            effect->why_not = why_in_vain(injector, i);
            effect->happened = effect->why_not == NULL;
        }
        injector->history->figures[FIGURE_FAULTS_WITHOUT_EFFECT] += !effect->happened;
    }
}

void injector_name_ineffective(const struct injector *injector, char *text, size_t size) {
    uint32_t first = 0;
    text[0] = 0;
    if (injector->history->figures[FIGURE_FAULTS_WITHOUT_EFFECT] == 0)
        return;
    while (injector->effects[first].happened)
        first++;
    enum fault_kind kind = injector->scenario->faults[first].kind;
    const char *why = injector->effects[first].why_not;
    if (why == NULL && injector->scenario->faults[first].when.command != NULL)
        why = "it struck no command";
    if (why == NULL && injector->scenario->faults[first].at.high >= injector->workload_end)
        why = "the programs had ended before it";
    if (why == NULL && injector->scenario->faults[first].when.is_set)
        why = "its mark did not come in time";
    if (why == NULL)
        why = kind == FAULT_RANDOM ? "it drew nothing" : "it parts nobody";
    (void)snprintf(text, size, "faults[%u], %s: %s", first, fault_kind_name(kind), why);
}
