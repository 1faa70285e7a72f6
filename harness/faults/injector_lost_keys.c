/* docs/runbook.md, "Data is corrupt": what the operator does when a node waits for a decision.
 *
 * For `dunlin cluster accept-loss` this calls what the command calls. `dunlin store repair` gives
 * up what a stopped node cannot read; here the store of the starting node does that. */
#include "harness/faults/injector_internal.h"

#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"
#include "engine/store/store_unreadable.h"
#include "harness/judge/truth/truth_reports.h"

enum { PATIENCE_SECONDS = 3 };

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
        injector->nodes[index].gives_up &=
            !is_at_hand || store_next_damage(node->store, 0, &damage);
        return;
    }
    if (!instant_reached(now, instant_after(*since, duration_of_seconds(PATIENCE_SECONDS))))
        return;
    replica_samples_forget(injector->samples, index, now);
    truth_note_acceptance(injector->history, index, now.nanoseconds);
    healing_accept_losses(node);
    injector->nodes[index].gives_up = true;
}

void injector_give_up_lost_keys(struct injector *injector) {
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++)
        watch_node(injector, i);
}

bool injector_node_gives_up(const struct injector *injector, uint32_t node) {
    return injector->nodes[node].gives_up;
}
