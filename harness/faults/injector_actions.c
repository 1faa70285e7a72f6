/* What the injector does to nodes: the functions that the rows of NODE_ACTIONS name. */
#include "harness/faults/injector_internal.h"

#include "harness/judge/truth/truth_reports.h"
#include "harness/judge/truth/truth_witnesses.h"
#include "harness/judge/truth/uptime.h"
#include "sim/world_load.h"

/* --- processes -------------------------------------------------------------------------------- */

void injector_pause(struct injector *injector, uint32_t node, bool paused) {
    if (!world_host_is_up(injector->world, node) || injector->paused[node] == paused)
        return;
    injector->stop_asked[node] = INSTANT_NEVER;
    injector->paused[node] = paused;
    if (!injector->killed[node])
        history_note_pause(injector->history, node, paused, world_now(injector->world));
    if (paused) {
        injector->nodes[node].paused_at = world_now(injector->world);
        world_pause_host(injector->world, node);
        return;
    }
    struct duration lasted =
        duration_between(injector->nodes[node].paused_at, world_now(injector->world));
    if (injector->nodes[node].is_suspended)
        injector->history->truth.uptime->nodes[node].suspended_for += lasted.nanoseconds;
    injector->nodes[node].is_suspended = false;
    history_note_woken(injector->history, injector->world, node, lasted);
    world_resume_host(injector->world, node);
}

static void pause_node(struct injector *injector, const struct action *action, uint32_t node) {
    injector_pause(injector, node, action->kind == ACT_PAUSE);
}

static void suspend_node(struct injector *injector, const struct action *action, uint32_t node) {
    (void)action;
    injector_pause(injector, node, true);
    injector->nodes[node].is_suspended = true;
    world_suspend_host(injector->world, node);
}

/* A node that has served for a while has made its disk its own, whatever happens next. */
static void note_whose(struct injector *injector, uint32_t node) {
    struct instant since = injector->history->serves_since[node];
    if (since.nanoseconds != INSTANT_NEVER.nanoseconds &&
        instant_reached(world_now(injector->world), instant_after(since, duration_of_seconds(1))))
        injector->blank[node] = false;
}

void injector_note_killed(struct injector *injector, uint32_t node, bool killed) {
    if (injector->killed[node] != killed)
        history_note_pause(injector->history, node, killed, world_now(injector->world));
    injector->killed[node] = killed;
}

/* What a process had only in memory is gone, even when it had shown it to others. A node that has
 * stopped gracefully has synced all, so a loss of power excuses nothing then. */
static void crash(struct injector *injector, uint32_t node, enum crash_kind kind) {
    note_whose(injector, node);
    injector_note_halt(injector, node);
    injector->meant_down[node] = true;
    injector->halted_at[node] = 0;
    injector->stop_asked[node] = INSTANT_NEVER;
    bool is_up = world_host_is_up(injector->world, node);
    if (!is_up && kind == CRASH_KILL)
        return;
    truth_witnesses_note_crash(injector->history, injector->disk_of[node], kind == CRASH_POWER,
                               world_now(injector->world).nanoseconds);
    replica_samples_forget(injector->samples, node, world_now(injector->world));
    injector_pause(injector, node, false);
    injector->history->serves_since[node] = INSTANT_NEVER;
    world_crash_host(injector->world, node, kind);
    if (kind == CRASH_POWER)
        truth_note_power_loss(injector->history, injector->disk_of[node],
                              !is_up && !injector->killed[node] && injector->disk_of[node] == node,
                              world_now(injector->world).nanoseconds);
    injector_note_killed(injector, node, kind == CRASH_KILL);
}

static void end_node(struct injector *injector, const struct action *action, uint32_t node) {
    crash(injector, node, action->kind == ACT_KILL ? CRASH_KILL : CRASH_POWER);
}

void injector_start(struct injector *injector, uint32_t node) {
    injector->meant_down[node] = false;
    injector->halted_at[node] = 0;
    if (world_host_is_up(injector->world, node) ||
        (injector->roll != NULL && !roll_lets_run(injector->roll, node)))
        return;
    /* A stop that ended between two looks is over. */
    injector->stop_asked[node] = INSTANT_NEVER;
    injector->nodes[node].was_told_to_stop = false;
    injector->started_at[node] = world_now(injector->world);
    injector->history->figures[FIGURE_RESTARTS]++;
    replica_samples_forget(injector->samples, node, world_now(injector->world));
    world_start_host(injector->world, node);
}

static void change_map(struct injector *injector, const struct action *action, uint32_t node) {
    enum map_change_kind kind = action->kind == ACT_JOIN    ? MAP_ADD
                                : action->kind == ACT_LEAVE ? MAP_REMOVE
                                                            : MAP_WEIGHT;
    administrator_ask(injector->administrators[injector->orders++ % ADMINISTRATORS], kind, node);
}

static void plan_leave(struct injector *injector, const struct action *action, uint32_t node) {
    (void)action;
    administrator_ask_to_plan(injector->administrators[injector->orders++ % ADMINISTRATORS],
                              MAP_REMOVE, node);
}

static void change_pair(struct injector *injector, const struct action *action) {
    uint32_t count = injector->scenario->cluster.node_count, from = 0, to = 0;
    while (from < count && !host_set_has(&action->from, from))
        from++;
    while (to < count && !host_set_has(&action->to, to))
        to++;
    if (from < count && to < count)
        (action->kind == ACT_PLACE ? administrator_ask_place : administrator_ask_replace)(
            injector->administrators[injector->orders++ % ADMINISTRATORS], from, to);
}

/* One administrator has all of these, so they come in their order. */
static void change_keyspaces(struct injector *injector, const struct action *action) {
    administrator_ask_keyspaces(injector->administrators[0], action->settings->cluster);
}

static void start_node(struct injector *injector, const struct action *action, uint32_t node) {
    (void)action;
    injector_start(injector, node);
}

static void stop_node(struct injector *injector, const struct action *action, uint32_t node) {
    (void)action;
    note_whose(injector, node);
    injector->meant_down[node] = true;
    if (!world_host_is_up(injector->world, node) || injector->paused[node])
        return;
    injector->stop_asked[node] = world_now(injector->world);
    injector->nodes[node].was_told_to_stop = true;
    world_stop_listening(injector->world, node);
    world_stop_host(injector->world, node);
}

static void change_settings(struct injector *injector, const struct action *action, uint32_t node) {
    /* A process that was paused when it should have stopped has not heard of it. */
    if (world_host_is_up(injector->world, node) &&
        injector->stop_asked[node].nanoseconds == INSTANT_NEVER.nanoseconds)
        crash(injector, node, CRASH_KILL);
    truth_note_settings(injector->history, action->settings->cluster,
                        world_now(injector->world).nanoseconds);
    injector->change_settings(injector->settings_context, node, action->settings->cluster);
}

static void set_step_cost(struct injector *injector, const struct action *action, uint32_t node) {
    static const struct distribution CRAWL = {
        .kind = DISTRIBUTION_UNIFORM, .low = 100000, .high = 5000000};
    const struct distribution *cost = &injector->scenario->cluster.nodes[node].step_cost;
    if (action->kind == ACT_STEP_COST)
        cost = action->settings->kind == FAULT_RANDOM ? &CRAWL : &action->settings->step_cost;
    injector->nodes[node].is_slowed = action->kind == ACT_STEP_COST;
    world_set_step_cost(injector->world, node, cost);
}

static void shorten_memory(struct injector *injector, const struct action *action, uint32_t node) {
    injector->nodes[node].lacks_memory = action->kind == ACT_SHORT_MEMORY;
    world_set_memory_short(injector->world, node, injector->nodes[node].lacks_memory);
}

static void let_lie(struct injector *injector, const struct action *action, uint32_t node) {
    injector->lies[node] = action->kind == ACT_LIE;
}

/* --- disks ------------------------------------------------------------------------------------ */

/* What a node shows meanwhile may be in its memory alone. */
static void note_refusals(struct injector *injector, uint32_t node,
                          const struct disk_settings *disk) {
    uint64_t *until = &injector->history->refused_until[node];
    if (disk->write_error_per_million > 0 || disk->sync_error_per_million > 0 ||
        disk->refusal_per_million > 0 || disk->capacity > 0)
        *until = UINT64_MAX;
    else if (*until == UINT64_MAX)
        *until = world_now(injector->world).nanoseconds;
}

void injector_set_disk(struct injector *injector, uint32_t node, const struct disk_settings *disk) {
    *world_disk(injector->world, node) = *disk;
    note_refusals(injector, node, disk);
    truth_note_disk_settings(injector->history, node, disk, world_now(injector->world).nanoseconds);
    replica_samples_forget(injector->samples, node, world_now(injector->world));
}

static void change_disk(struct injector *injector, const struct action *action, uint32_t node) {
    injector_set_disk(injector, node,
                      action->kind == ACT_DISK ? &action->settings->disk
                                               : &injector->scenario->cluster.nodes[node].disk);
}

static void wipe_disk(struct injector *injector, const struct action *action, uint32_t node) {
    injector->nodes[node].awaits_volume = action->fault_kind == FAULT_DISK_ABSENT;
    injector->nodes[node].has_former_volume = injector->nodes[node].has_snapshot;
    truth_note_wipe(injector->history, node, world_now(injector->world).nanoseconds);
    replica_samples_forget(injector->samples, node, world_now(injector->world));
    world_wipe_disk(injector->world, node);
    injector->nodes[node].has_mark = false;
    injector->blank[node] = true;
}

/* Machine and disk are gone for good, unless the cluster cannot do without them (roll.h). */
static void lose_machine(struct injector *injector, const struct action *action, uint32_t node) {
    if (!roll_needs(injector->roll, node))
        return;
    crash(injector, node, CRASH_POWER);
    wipe_disk(injector, action, node);
    roll_lose(injector->roll, node);
    node_set_add(&injector->history->truth.destroyed, node);
    if (action->fault_kind == FAULT_FORCE_OUT)
        roll_force_out(injector->roll, node);
    else
        administrator_ask(injector->administrators[injector->orders++ % ADMINISTRATORS],
                          MAP_GIVE_UP, node);
}

static void copy_disk(struct injector *injector, const struct action *action, uint32_t node) {
    (void)action;
    world_snapshot_disk(injector->world, node);
    truth_witnesses_note_snapshot(injector->history, injector->disk_of[node]);
    injector->nodes[node].snapshot_has_mark = injector->nodes[node].has_mark;
    injector->nodes[node].has_former_volume = false;
}

static void roll_back_disk(struct injector *injector, const struct action *action, uint32_t node) {
    bool keeps_disk = action->fault_kind == FAULT_DISK_MIXUP;
    truth_note_rollback(injector->history, node, injector->nodes[node].has_former_volume,
                        world_now(injector->world).nanoseconds);
    injector->nodes[node].awaits_volume = keeps_disk && !injector->nodes[node].awaits_volume;
    injector->nodes[node].has_former_volume = keeps_disk;
    (keeps_disk ? world_exchange_disk : world_rollback_disk)(injector->world, node);
    bool had_mark = injector->nodes[node].has_mark;
    injector->nodes[node].has_mark = injector->nodes[node].snapshot_has_mark;
    if (!keeps_disk)
        return;
    injector->nodes[node].snapshot_has_mark = had_mark;
    truth_witnesses_note_snapshot(injector->history, node);
}

static void damage_disk(struct injector *injector, const struct action *action, uint32_t node) {
    const struct scenario_fault *fault = action->settings;
    replica_samples_forget(injector->samples, node, world_now(injector->world));
    if (action->kind == ACT_ROT)
        world_rot_disk(injector->world, node, fault->file_kinds, fault->bits);
    else
        world_wear_disk(injector->world, node, fault->file_kinds);
}

/* After a loss of power a node cannot know what it had synced last. */
static void spoil_log(struct injector *injector, const struct action *action, uint32_t node) {
    enum log_harm harm = action->fault_kind == FAULT_LOG_MISSING     ? LOG_IS_REMOVED
                         : action->fault_kind == FAULT_LOG_SHORTENED ? LOG_IS_SHORTENED
                                                                     : LOG_IS_GARBLED;
    replica_samples_forget(injector->samples, node, world_now(injector->world));
    if (world_spoil_log(injector->world, node, harm))
        truth_note_spoilt_log(injector->history, node,
                              injector->killed[node] && injector->history->refused_until[node] == 0,
                              world_now(injector->world).nanoseconds);
}

static void spoil_trees(struct injector *injector, const struct action *action, uint32_t node) {
    struct wrong_trees *trees = &injector->nodes[node].trees;
    trees->loses_keys = action->kind == ACT_HIDE_KEYS;
    trees->has_end = trees->loses_keys && action->settings->last.high != 0;
    trees->is_scrubbed = action->kind == ACT_SCRUB;
    trees->was_scrub_asked = false;
}

/* Both nodes are down. What each had promised lies with the other. */
static void swap_pair(struct injector *injector, uint32_t left, uint32_t right) {
    uint32_t kept = injector->disk_of[left];
    injector->disk_of[left] = injector->disk_of[right];
    injector->disk_of[right] = kept;
    /* What a power loss took shows only when the disk is back, and no sync can come before. */
    struct instant now = world_now(injector->world);
    history_note_refusals(injector->history, left, injector->disk_of[left] != left, now);
    history_note_refusals(injector->history, right, injector->disk_of[right] != right, now);
    replica_samples_forget(injector->samples, left, world_now(injector->world));
    replica_samples_forget(injector->samples, right, world_now(injector->world));
    world_swap_disks(injector->world, left, right);
}

static bool says_whose(const struct injector *injector, uint32_t node) {
    return !injector->blank[node] && !injector->damaged[node];
}

/* A node that finds a disk which does not say whose it is makes it its own for good, and the former
 * owner, which gets it back, rightly refuses it. So no such disk is swapped, and a swapped one is
 * neither emptied nor damaged. */
static void swap_disks(struct injector *injector, const struct action *action) {
    uint32_t pair[2], found = 0;
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count && found < 2; i++) {
        if (host_set_has(&action->from, i))
            pair[found++] = i;
    }
    if (found < 2 || !says_whose(injector, pair[0]) || !says_whose(injector, pair[1]))
        return;
    swap_pair(injector, pair[0], pair[1]);
}

void injector_give_disks_back(struct injector *injector) {
    uint32_t count = injector->scenario->cluster.node_count;
    for (uint32_t i = 0; i < count; i++) {
        if (injector->disk_of[i] != i)
            crash(injector, i, CRASH_POWER);
    }
    for (uint32_t i = 0; i < count; i++) {
        while (injector->disk_of[i] != i)
            swap_pair(injector, i, injector->disk_of[i]);
    }
}

/* --- clocks ----------------------------------------------------------------------------------- */

static void step_clock(struct injector *injector, const struct action *action, uint32_t node) {
    world_step_wall_clock(injector->world, node, action->milliseconds);
}

static void let_clock_drift(struct injector *injector, const struct action *action, uint32_t node) {
    int32_t drift = action->kind == ACT_CLOCK_DRIFT
                        ? action->settings->drift_per_million
                        : injector->scenario->cluster.nodes[node].clock.drift_per_million;
    struct clock_settings *clock = &injector->clocks[node];
    clock->drift_per_million = drift;
    world_set_clock(injector->world, node, clock);
}

static void freeze_clock(struct injector *injector, const struct action *action, uint32_t node) {
    world_freeze_wall_clock(injector->world, node, action->kind == ACT_FREEZE);
}

/* --- what an action calls --------------------------------------------------------------------- */

static const struct {
    void (*on_pairs)(struct injector *injector, const struct action *action);
    void (*on_node)(struct injector *injector, const struct action *action, uint32_t node);
} ACTIONS[] = {
#define ON_PAIRS(enumerator, function, ...) [ACT_##enumerator] = {.on_pairs = function},
#define ON_NODE(enumerator, function, ...) [ACT_##enumerator] = {.on_node = function},
    PAIR_ACTIONS(ON_PAIRS) NODE_ACTIONS(ON_NODE)};

/* Whether it may take from a disk what says whose it is. */
static bool may_erase(const struct action *action) {
    return action_has(action->kind, ERASES) ||
           (action->kind == ACT_DISK && disk_settings_harm(&action->settings->disk));
}

void injector_apply(struct injector *injector, const struct action *action) {
    if (ACTIONS[action->kind].on_pairs != NULL) {
        ACTIONS[action->kind].on_pairs(injector, action);
        return;
    }
    bool erases = may_erase(action);
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++) {
        if (!host_set_has(&action->from, i) || (erases && injector->disk_of[i] != i))
            continue;
        injector->damaged[i] |= erases && action->kind != ACT_WIPE;
        ACTIONS[action->kind].on_node(injector, action, i);
    }
}
