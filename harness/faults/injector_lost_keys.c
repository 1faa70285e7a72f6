/* docs/runbook.md, "Data is corrupt": what the operator does when a node waits for a decision.
 *
 * For `dunlin cluster accept-loss` this calls what the command calls: it looks at one moment, and
 * accepts at a later one, whatever has happened to the node since. `dunlin store repair` gives up
 * what a stopped node cannot read; here the store of the starting node does that. */
#include "harness/faults/injector_internal.h"

#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"
#include "engine/store/store_unreadable.h"
#include "harness/judge/truth/truth_reports.h"

/* Both count from when the node began to wait. */
enum { LOOK_SECONDS = 2, ACCEPT_SECONDS = 3 };

bool injector_node_awaits_volume(const struct injector *injector, uint32_t node) {
    return injector->nodes[node].awaits_volume;
}

bool injector_awaits_volume(const struct injector *injector) {
    bool awaits = false;
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++)
        awaits |= injector->nodes[i].awaits_volume;
    return awaits;
}

/* Lost keys with one replica are left to the clients, until something else waits for them. */
static bool waits_for_operator(const struct injector *injector, const struct node *node) {
    if (losses_are_reported(node))
        return !injector_awaits_volume(injector);
    return injector->history->faults_active == 0 &&
           (only_copy_blocks_move(node) ||
            (only_copy_has_refused(node) && healing_count_beyond(node) > 0));
}

void injector_restart(struct injector *injector, uint32_t index) {
    struct action action = {.kind = ACT_STOP};
    host_set_add(&action.from, index);
    injector_apply(injector, &action);
    injector_start(injector, index);
}

/* Nobody repairs a store while its whole disk fails. */
static void watch_start(struct injector *injector, uint32_t index, struct node *node) {
    bool repairs = node_phase(node) == NODE_RECOVERING && store_start_is_stuck(node->store) &&
                   world_disk(injector->world, index)->read_error_per_million == 0;
    store_set_patience(node->store, repairs ? STORE_GIVES_UP_WHEN_BAD : STORE_GIVES_UP_WHEN_TOLD);
}

static void look(struct injector *injector, uint32_t index, const struct node *node) {
    acceptance_describe(node, &injector->nodes[index].description);
    seen_losses_take(&injector->nodes[index].seen, node, injector->started_at[index]);
}

static void note_acceptance(struct injector *injector, uint32_t index) {
    struct instant now = world_now(injector->world);
    replica_samples_forget(injector->samples, index, now);
    truth_note_acceptance(injector->history, index, now.nanoseconds);
    injector->nodes[index].gives_up = true;
}

/* As the command does, the operator repeats the acceptance until a new loss appears. */
static void accept(struct injector *injector, uint32_t index, struct node *node) {
    struct instant now = world_now(injector->world);
    struct buffer *seen = &injector->nodes[index].description;
    if (losses_accept(node, buffer_bytes(seen), UINT32_MAX) == ACCEPT_COVERS_ALL) {
        note_acceptance(injector, index);
        return;
    }
    buffer_clear(seen);
    injector->nodes[index].waits_since.nanoseconds =
        now.nanoseconds - duration_of_seconds(LOOK_SECONDS - 1).nanoseconds;
}

static bool has_waited(const struct injector *injector, uint32_t index, uint32_t seconds) {
    struct instant since = injector->nodes[index].waits_since;
    return instant_reached(world_now(injector->world),
                           instant_after(since, duration_of_seconds(seconds)));
}

static void watch_node(struct injector *injector, uint32_t index) {
    struct node *node = *injector->nodes[index].running;
    struct instant now = world_now(injector->world);
    struct instant *since = &injector->nodes[index].waits_since;
    struct store_damage damage;
    if (node != NULL)
        watch_start(injector, index, node);
    bool is_at_hand = node != NULL && node_phase(node) == NODE_SERVING &&
                      !injector->meant_down[index] && !injector->paused[index];
    if (!is_at_hand || !waits_for_operator(injector, node)) {
        *since = now;
        if (is_at_hand && !losses_are_reported(node) && replica_holes(node)->count == 0)
            buffer_clear(&injector->nodes[index].description);
        injector->nodes[index].gives_up &=
            !is_at_hand || store_next_damage(node->store, 0, &damage);
        return;
    }
    struct buffer *seen = &injector->nodes[index].description;
    if (seen->size > 0 && has_waited(injector, index, ACCEPT_SECONDS))
        accept(injector, index, node);
    else if (seen->size == 0 && has_waited(injector, index, LOOK_SECONDS))
        look(injector, index, node);
}

void injector_give_up_lost_keys(struct injector *injector) {
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++)
        watch_node(injector, i);
}

bool injector_node_gives_up(const struct injector *injector, uint32_t node) {
    return injector->nodes[node].gives_up;
}

void injector_check_acceptance(struct injector *injector, uint32_t node,
                               const struct mark_hit *hit) {
    const char *unseen =
        seen_losses_miss(&injector->nodes[node].seen, *injector->nodes[node].running,
                         injector->started_at[node], hit);
    note_acceptance(injector, node); /* One that meets a new loss may still end the others. */
    if (unseen != NULL)
        history_fail(injector->history,
                     VIOLATION(ORACLE_MARGINS, world_now(injector->world), .node = named(node),
                               .rule = "a loss is accepted unseen"),
                     "%s accepts %s, which the operator has not seen",
                     injector->scenario->cluster.nodes[node].name, unseen);
}
