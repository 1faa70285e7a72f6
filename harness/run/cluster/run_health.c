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
                            record->holes_changed_at};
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

/* Notes what the verdict has promised, so that the oracle `margins` can hold it to that. */
static bool finds_health(struct run *run) {
    struct look look;
    struct copies copies;
    if (!look_take(&look, run) || !look_is_linked(&look) ||
        node_moves(run->nodes[look.seed].node) || !look_at_copies(&look, &copies))
        return false;
    const struct node *seed = run->nodes[look.seed].node;
    struct health_promise promise = {
        .serving = look.serving, .map = seed->map, .faults = run->history->figures[FIGURE_FAULTS]};
    bool is_at_risk = false;
    for (uint32_t i = 0; !is_at_risk && i < seed->keyspace_count; i++) {
        struct keyspace_verdict verdict = {.config = seed->keyspaces[i].config};
        verdict_judge(&verdict, &copies, FAILS_NODE);
        const struct tolerance *now = verdict.now[FAILS_NODE];
        is_at_risk = verdict_is_at_risk(&verdict, FAILS_NODE);
        if (now[LOSES_READS].failures > 1 && now[LOSES_WRITES].failures > 1)
            promise.keyspaces |= 1U << i;
    }
    copies_deinit(&copies);
    if (!is_at_risk)
        run->promise = promise;
    return !is_at_risk;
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
