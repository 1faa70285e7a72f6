/* docs/runbook.md, "Data is corrupt": the operator gives lost keys up when something waits for it.
 *
 * `dunlin store repair --give-up` ends the quarantine of a stopped node's store. Here the running
 * node's store does that, and the node is restarted afterwards. */
#include "harness/faults/injector_internal.h"

#include "engine/node/replica/replica.h"

enum { PATIENCE_SECONDS = 3 };

static bool waits_for_operator(const struct node *node) {
    struct store_damage damage;
    return only_copy_blocks_move(node) ||
           (node->replica->has_refused_lost_key && store_next_damage(node->store, 0, &damage));
}

/* The command refuses a store whose trees still count what is lost. */
static bool may_give_up(const struct node *node) {
    return node->replica->recount.left == 0 && !replica_has_unsaved_records(node);
}

static void give_up(struct injector *injector, uint32_t index, struct node *node) {
    struct store_damage damage = {0};
    while (store_next_damage(node->store, damage.id, &damage))
        store_heal(node->store, damage.id);
    injector->nodes[index].gives_up = true;
}

void injector_restart(struct injector *injector, uint32_t index) {
    struct action action = {.kind = ACT_STOP};
    host_set_add(&action.from, index);
    injector_apply(injector, &action);
    injector_start(injector, index);
    injector->nodes[index].gives_up = false;
}

static void watch_node(struct injector *injector, uint32_t index) {
    struct node *node = *injector->nodes[index].running;
    struct instant now = world_now(injector->world);
    struct instant *since = &injector->nodes[index].waits_since;
    bool is_at_hand = node != NULL && node_phase(node) == NODE_SERVING &&
                      injector->history->faults_active == 0 && !injector->meant_down[index];
    if (!is_at_hand || !waits_for_operator(node)) {
        *since = now;
        if (is_at_hand && injector->nodes[index].gives_up)
            injector_restart(injector, index);
        return;
    }
    if (!instant_reached(now, instant_after(*since, duration_of_seconds(PATIENCE_SECONDS))) ||
        !may_give_up(node))
        return;
    replica_samples_forget(injector->samples, index, now);
    give_up(injector, index, node);
}

void injector_give_up_lost_keys(struct injector *injector) {
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++)
        watch_node(injector, i);
}

bool injector_node_gives_up(const struct injector *injector, uint32_t node) {
    return injector->nodes[node].gives_up;
}
