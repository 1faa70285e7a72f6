#include "harness/run/cluster/run_health.h"

#include "engine/base/hash.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "harness/judge/truth/truth_notes.h"
#include "harness/judge/truth/uptime.h"

enum { ASK_EVERY_MILLISECONDS = 100 };

static const struct node *serving_node(const struct run *run, uint32_t index) {
    const struct node *node = run->nodes[index].node;
    bool serves = node != NULL && node_phase(node) == NODE_SERVING &&
                  !run->history->truth.uptime->nodes[index].is_still;
    return serves ? node : NULL;
}

static bool find_seed(struct look *look) {
    const struct node *seed = NULL;
    for (uint32_t i = 0; i < look->run->scenario->cluster.node_count; i++) {
        const struct node *node = serving_node(look->run, i);
        if (node == NULL || (seed != NULL && node_map_version(node) <= node_map_version(seed)))
            continue;
        seed = node;
        look->seed = i;
    }
    return seed != NULL;
}

bool look_take(struct look *look, struct run *run) {
    *look = (struct look){.run = run};
    if (!find_seed(look))
        return false;
    const struct node *seed = run->nodes[look->seed].node;
    look->digest = node_map_version(seed);
    for (uint32_t member = 0; members_next(seed, &member); member++) {
        uint32_t index = truth_node_of(run->history, seed->member_ids[member]);
        if (index >= run->scenario->cluster.node_count)
            return false;
        const struct node *node = serving_node(run, index);
        const struct node_uptime *record = &run->history->truth.uptime->nodes[index];
        node_set_add(&look->members, index);
        if (node == NULL)
            continue;
        if (record->has_other_files || node->layout_digest != seed->layout_digest ||
            (node->map == 1 &&
             run->nodes[index].config.keyspaces != run->nodes[look->seed].config.keyspaces))
            return false;
        node_set_add(&look->serving, index);
        uint64_t words[] = {index, record->whole_since, record->replanned_at, record->doubted_at,
                            record->incomplete_changed_at};
        look->digest = hash64_seeded(bytes_of(words, sizeof words), look->digest);
    }
    return true;
}

bool look_at_copies(const struct look *look, struct copies *copies) {
    const struct node *seed = look->run->nodes[look->seed].node;
    if (!copies_init_as_node(copies, seed))
        return false;
    for (uint32_t place = 0; place < copies->member_count; place++) {
        uint32_t index = run_node_of_member(look->run, seed, members_at(seed, place));
        struct copies_member *member = &copies->members[place];
        if (!node_set_has(look->serving, index))
            continue;
        member->serves = member->takes_writes = member->takes_hints = true;
        copies_describe_node(copies, place, look->run->nodes[index].node);
    }
    return true;
}

bool look_is_linked(const struct look *look) {
    for (uint32_t index = 0; node_set_next(look->serving, &index); index++) {
        struct node *node = look->run->nodes[index].node;
        if (!node->takes_clients || node->map != look->run->nodes[look->seed].node->map)
            return false;
        for (uint32_t member = 0; members_next(node, &member); member++) {
            if (!is_self(node, member) &&
                node_set_has(look->serving, run_node_of_member(look->run, node, member)) &&
                !(node_neighbour(node, member).is_reached && write_floor_is_heard(node, member)))
                return false;
        }
    }
    return true;
}

/* --- await_health ----------------------------------------------------------------------------- */

static void check_map_can_change(struct run *run) {
    if (run->was_stuck_at_check && run_map_is_stuck(run))
        history_fail(run->history,
                     VIOLATION(ORACLE_MARGINS, world_now(run->world),
                               .rule = "health is found while the map cannot change"),
                     "`health --wait` exits with 0, although most voters have lost their disks "
                     "and the cluster map cannot change");
}

/* Notes what the command has promised, so that the oracle `margins` can hold it to that. A verdict
 * counts only if no fault has begun since the command did. An operator also waits for the moves. */
static bool finds_health(struct run *run) {
    struct operator_tools *tools = injector_tools(run->injector);
    uint64_t faults = run->history->figures[FIGURE_FAULTS];
    struct health_verdict verdict;
    struct look look;
    bool has_look = look_take(&look, run);
    const struct node *seed = run->nodes[look.seed].node;
    if (operator_tools_are_checking(tools) || node_set_is_empty(look.serving) || node_moves(seed))
        return false;
    if (operator_tools_take_health(tools, &verdict) && verdict.may_lose_a_node &&
        run->faults_at_check == faults && run->checked_at >= run->waits_since) {
        check_map_can_change(run);
        run->promise = (struct health_promise){.serving = look.serving,
                                               .map = seed->map,
                                               .faults = faults,
                                               .keyspaces = has_look ? verdict.keyspaces : 0};
        return true;
    }
    run->checked_at = world_now(run->world).nanoseconds;
    run->faults_at_check = faults;
    run->was_stuck_at_check = run_map_is_stuck(run);
    operator_tools_check_health(tools, look.seed);
    return false;
}

static bool may_go_on(struct run *run) {
    for (uint32_t i = 0; run->roll != NULL && i < ADMINISTRATORS; i++) {
        if (!administrator_is_done(run->administrators[i]))
            return false;
    }
    const struct real_nodes *real = run->setup.real;
    return real == NULL ? finds_health(run) : real->find_health(real->context, run->waits_since);
}

bool run_awaits_health(struct run *run) {
    struct action *wait = &run->schedule.items[run->next_action];
    CHECK(wait->kind == ACT_AWAIT_HEALTH);
    if (run->waits_since == 0)
        run->waits_since = world_now(run->world).nanoseconds;
    if (wait->milliseconds <= 0 || may_go_on(run)) {
        run->waits_since = 0;
        return false;
    }
    wait->milliseconds -= ASK_EVERY_MILLISECONDS;
    for (uint32_t i = run->next_action; i < run->schedule.count; i++)
        run->schedule.items[i].at += duration_of_milliseconds(ASK_EVERY_MILLISECONDS).nanoseconds;
    return true;
}
