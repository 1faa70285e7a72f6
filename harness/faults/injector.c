#include "harness/faults/injector_internal.h"

#include "engine/cluster/agreement/agreement.h"
#include "engine/node/core/core.h"
#include "harness/judge/truth/uptime.h"
#include "sim/world_load.h"
#include "sim/world_traffic.h"

#include <stdlib.h>

struct injector *injector_create(const struct scenario *scenario, struct world *world,
                                 struct history *history, struct replica_samples *samples) {
    struct injector *injector = calloc(1, sizeof *injector);
    CHECK(injector != NULL);
    injector->scenario = scenario;
    injector->nodes = memory_allocate_zeroed(scenario->cluster.node_count, sizeof *injector->nodes);
    injector->world = world;
    injector->history = history;
    injector->samples = samples;
    injector->host_count = scenario_host_count(scenario);
    injector->tools = operator_tools_create(scenario, world, injector_tool_watch(injector));
    world_stream(world, 0, "tool kills", &injector->tool_kills);
    injector->effects = calloc(scenario->fault_count + 1, sizeof *injector->effects);
    CHECK(injector->effects != NULL);
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++) {
        injector->clocks[i] = scenario->cluster.nodes[i].clock;
        injector->disk_of[i] = i;
        injector->stop_asked[i] = INSTANT_NEVER;
        injector->blank[i] = true;
        injector->nodes[i].has_mark = i < scenario->cluster.founder_count;
        injector->nodes[i].has_old_program = scenario->cluster.nodes[i].old_program;
        injector->history->serves_since[i] = INSTANT_NEVER;
    }
    return injector;
}

void injector_destroy(struct injector *injector) {
    if (injector == NULL)
        return;
    operator_tools_destroy(injector->tools);
    archivist_destroy(injector->archivist);
    mover_destroy(injector->mover);
    impostor_destroy(injector->impostor);
    stalled_readers_destroy(injector->readers);
    joiners_destroy(injector->joiners);
    LIST_DEINIT(&injector->identities);
    LIST_DEINIT(&injector->blocks);
    LIST_DEINIT(&injector->holds);
    free(injector->effects);
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++) {
        for (uint32_t tool = 0; tool < TOOLS_THAT_ACCEPT; tool++) {
            seen_losses_deinit(&injector->nodes[i].known[tool].described);
            seen_losses_deinit(&injector->nodes[i].known[tool].accepted);
        }
    }
    memory_release(injector->nodes);
    free(injector);
}

void injector_meet_administrators(struct injector *injector,
                                  struct administrator *const *administrators, struct roll *roll) {
    injector->administrators = administrators;
    injector->roll = roll;
}

void injector_watch_settings(struct injector *injector, void *context,
                             void (*change)(void *context, uint32_t node,
                                            const struct scenario_cluster *cluster)) {
    injector->settings_context = context;
    injector->change_settings = change;
}

struct program injector_archivist(struct injector *injector, void *context,
                                  bool (*keeps_no_hints)(void *context, uint32_t node),
                                  void (*check_checkpoint)(void *context, uint32_t node,
                                                           struct instant asked)) {
    injector->nodes_context = context;
    injector->keeps_no_hints = keeps_no_hints;
    injector->check_checkpoint = check_checkpoint;
    injector->archivist = archivist_create(injector);
    return archivist_program(injector->archivist);
}

/* A node that stops may take a while. One that is to run again by then is started as soon as it has
 * ended. */
static void watch_stop(struct injector *injector, uint32_t node) {
    struct instant asked = injector->stop_asked[node];
    bool ended = !world_host_is_up(injector->world, node);
    if (asked.nanoseconds == INSTANT_NEVER.nanoseconds)
        return;
    struct node_uptime *record = &injector->history->truth.uptime->nodes[node];
    /* An operation that a faulty disk has begun takes its time, also when the fault ends. */
    uint64_t completion = world_last_completion(injector->world, node).nanoseconds;
    if (injector_is_impaired(injector, node) && completion > record->impaired_until)
        record->impaired_until = completion;
    oracle_check_stop(injector->history, node, asked, ended, world_now(injector->world));
    if (!ended)
        return;
    /* A disk that refused may have kept the stop from syncing. */
    if (injector->history->refused_until[node] > asked.nanoseconds)
        injector_note_killed(injector, node, true);
    injector->stop_asked[node] = INSTANT_NEVER;
    if (!injector->meant_down[node])
        injector_start(injector, node);
}

/* Whether the node is down although it should run. Who is no member yet, or no more, need not. */
static bool has_halted(const struct injector *injector, uint32_t node) {
    return !world_host_is_up(injector->world, node) && !injector->meant_down[node] &&
           (injector->roll == NULL || roll_needs(injector->roll, node));
}

void injector_note_halt(struct injector *injector, uint32_t node) {
    if (has_halted(injector, node))
        injector_note_killed(injector, node, true);
}

void injector_perform(struct injector *injector, const struct action *action) {
    if (action->begins) {
        injector->history->figures[FIGURE_FAULTS]++;
        injector->history->faults_active++;
    }
    if (injector_note_effect(injector, action)) {
        injector_note_old_disks(injector, action);
        injector_apply_among_others(injector, action);
        injector_note_aftermath(injector, action);
    }
    if (action->ends && injector->history->faults_active > 0)
        injector->history->faults_active--;
}

void injector_watch(struct injector *injector) {
    uint64_t now = world_now(injector->world).nanoseconds;
    uint64_t after = injector->scenario->cluster.restart_after_halt.nanoseconds;
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++) {
        watch_stop(injector, i);
        if (!has_halted(injector, i))
            continue;
        if (injector->halted_at[i] == 0) {
            injector->halted_at[i] = now;
            injector_note_halt(injector, i);
            injector->history->figures[FIGURE_HALTS]++;
        }
        if (!injector_restart_outdated(injector, i) && after != 0 &&
            now - injector->halted_at[i] >= after)
            injector_start(injector, i);
    }
    injector_give_up_lost_keys(injector);
    injector_found_anew(injector);
    injector_empty_refused_disks(injector);
    injector_grade_nodes(injector);
    if (injector->mover != NULL && mover_is_busy(injector->mover) != injector->was_moving)
        injector_grade_links(injector);
}

void injector_let_in(struct injector *injector, uint32_t node) {
    /* A lost member is let in again when it cannot be given up. It may run again by then. */
    if (injector->meant_down[node] || world_host_is_up(injector->world, node))
        return;
    injector->started_at[node] = world_now(injector->world);
    injector->nodes[node].was_told_to_stop = false;
    world_start_host(injector->world, node);
}

static void note_synced_map(struct injector *injector, const struct node *running) {
    const struct agreement *agreement = node_agreement(running);
    const struct cluster_map *map = agreement == NULL ? NULL : agreement_map(agreement);
    if (injector->roll != NULL && map != NULL &&
        cluster_map_contents(map)->version == running->map_durable)
        roll_hear_synced(injector->roll, map);
}

static void note_serving(struct injector *injector, uint32_t node, bool serves, uint64_t map) {
    if (serves)
        injector_note_killed(injector, node, false);
    if (serves && map >= injector->nodes[node].lost_map)
        injector->nodes[node].lost_map = 0;
    if (!serves)
        injector->history->serves_since[node] = INSTANT_NEVER;
    else if (injector->history->serves_since[node].nanoseconds == INSTANT_NEVER.nanoseconds)
        injector->history->serves_since[node] = world_now(injector->world);
}

void injector_note_phase(struct injector *injector, uint32_t node, bool serves) {
    const struct node *running = *injector->nodes[node].running;
    injector_note_identity(injector, node);
    injector_note_founding(injector, node, node_awaits_mark(running),
                           node_is_durably_confirmed(running));
    if (serves) {
        injector->nodes[node].durable_map = running->map_durable;
        injector->nodes[node].last_map =
            node_agreement(running) == NULL ? 0 : node_map_version(running);
        note_synced_map(injector, running);
    }
    note_serving(injector, node, serves, serves ? node_map_version(running) : 0);
}

void injector_note_report(struct injector *injector, uint32_t node, bool serves, uint64_t map) {
    if (serves)
        injector->nodes[node].durable_map = injector->nodes[node].last_map = map;
    note_serving(injector, node, serves, map);
}

bool injector_has_own_disk(const struct injector *injector, uint32_t node) {
    return injector->disk_of[node] == node;
}

struct wrong_trees *injector_wrong_trees(struct injector *injector, uint32_t node) {
    return &injector->nodes[node].trees;
}

bool injector_node_lies(const struct injector *injector, uint32_t node) {
    return injector->lies[node];
}

static void end_wrong_trees(struct wrong_trees *trees) {
    if (!trees->has_end)
        return;
    trees->has_end = trees->loses_keys = trees->was_scrub_asked = false;
    trees->is_scrubbed = true;
}

void injector_end_all(struct injector *injector) {
    const struct scenario *scenario = injector->scenario;
    injector->holds.count = injector->tool_kills_due = 0;
    injector_heal(injector, NULL);
    injector_give_disks_back(injector);
    if (injector->impostor != NULL)
        impostor_end_copy(injector->impostor);
    if (injector->roll != NULL)
        roll_replace_lost(injector->roll);
    for (uint32_t i = 0; i < injector->host_count; i++) {
        for (uint32_t j = 0; j < injector->host_count; j++) {
            if (i != j)
                injector_set_link(injector, i, j, injector_configured_link(scenario, i, j));
        }
    }
    world_links_changed(injector->world);
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++) {
        const struct scenario_node *node = &scenario->cluster.nodes[i];
        injector_set_disk(injector, i, &node->disk);
        world_set_step_cost(injector->world, i, &node->step_cost);
        world_set_memory_short(injector->world, i, false);
        world_set_clock(injector->world, i, &node->clock);
        world_freeze_wall_clock(injector->world, i, false);
        injector->nodes[i].awaits_volume = false;
        end_wrong_trees(&injector->nodes[i].trees);
        injector_pause(injector, i, false);
        injector->lies[i] = injector->nodes[i].is_slowed = injector->nodes[i].lacks_memory = false;
        injector_start(injector, i);
    }
    injector_note_end_of_faults(injector);
    injector->history->faults_active = 0;
}
