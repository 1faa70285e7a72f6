/* docs/runbook.md, "Data is corrupt": what the operator does when a node waits for a decision.
 *
 * The operator runs `dunlin cluster accept-loss`, whose screen holds it up for a moment, so that
 * more can be lost between its look and its acceptance. `dunlin store repair` gives up what a
 * stopped node cannot read; here the store of the starting node does that. */
#include "harness/faults/injector_internal.h"

#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"
#include "engine/store/store_unreadable.h"
#include "harness/judge/truth/truth_reports.h"

/* Both count from when the node began to wait. */
enum { LOOK_SECONDS = 2, ACCEPT_SECONDS = 3 };
enum { AGAIN_MILLISECONDS = 100 };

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

static void note_acceptance(struct injector *injector, uint32_t index) {
    struct instant now = world_now(injector->world);
    replica_samples_forget(injector->samples, index, now);
    truth_note_acceptance(injector->history, index, now.nanoseconds);
    injector->nodes[index].gives_up = true;
}

/* A description counts as seen only if the screen of `accept-loss` comes after it. A forced map
 * shows what it may lose before that is lost, so its command describes later. */
static void hear_description(struct injector *injector, const struct tool_exchange *exchange) {
    const struct node *node = *injector->nodes[exchange->node].running;
    struct known_losses *known = &injector->nodes[exchange->node].known[exchange->tool];
    if (exchange->reply == NULL || exchange->reply->type != REDIS_REPLY_STRING || node == NULL ||
        node_phase(node) != NODE_SERVING ||
        (exchange->has_printed && exchange->tool == TOOL_OF_LOSSES))
        return;
    seen_losses_take(&known->described, node, injector->started_at[exchange->node]);
    known->is_described = true;
}

/* An acceptance without a reply may have been carried out. */
static void hear_acceptance(struct injector *injector, const struct tool_exchange *exchange) {
    struct known_losses *known = &injector->nodes[exchange->node].known[exchange->tool];
    const redisReply *reply = exchange->reply;
    if (exchange->has_ended) {
        if (reply == NULL || bytes_equal(reply_bytes(reply), bytes_of_text("OK")))
            note_acceptance(injector, exchange->node);
    } else if (known->is_described && exchange->has_printed) {
        struct seen_losses former = known->accepted;
        *known = (struct known_losses){.described = former, .accepted = known->described};
    }
}

void injector_hear_of_losses(struct injector *injector, const struct tool_exchange *exchange) {
    if (tool_exchange_is(exchange, "DLOSS", "DESCRIBE"))
        hear_description(injector, exchange);
    else if (tool_exchange_is(exchange, "DLOSS", "ACCEPT"))
        hear_acceptance(injector, exchange);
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
        injector->nodes[index].gives_up &=
            !is_at_hand || store_next_damage(node->store, 0, &damage);
        return;
    }
    if (has_waited(injector, index, LOOK_SECONDS) && !injector_awaits_volume(injector) &&
        instant_reached(now, injector->accepts_again_at) &&
        !operator_tools_are_accepting(injector->tools)) {
        operator_tools_accept_loss(injector->tools, index,
                                   duration_of_seconds(ACCEPT_SECONDS - LOOK_SECONDS));
        *since = now; /* so that the next command goes through another node that waits */
    }
}

/* The operator accepts nothing while a disk is known to come back. */
void injector_give_up_lost_keys(struct injector *injector) {
    if (operator_tools_are_accepting(injector->tools)) {
        injector->accepts_again_at =
            instant_after(world_now(injector->world), duration_of_milliseconds(AGAIN_MILLISECONDS));
        if (injector_awaits_volume(injector))
            operator_tools_interrupt_acceptance(injector->tools);
    }
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++)
        watch_node(injector, i);
}

bool injector_node_gives_up(const struct injector *injector, uint32_t node) {
    return injector->nodes[node].gives_up;
}

void injector_check_acceptance(struct injector *injector, uint32_t node,
                               const struct mark_hit *hit) {
    const char *unseen = "";
    for (uint32_t tool = 0; unseen != NULL && tool < TOOLS_THAT_ACCEPT; tool++)
        unseen = seen_losses_miss(&injector->nodes[node].known[tool].accepted,
                                  *injector->nodes[node].running, injector->started_at[node], hit);
    note_acceptance(injector, node); /* One that meets a new loss may still end the others. */
    if (unseen != NULL)
        history_fail(injector->history,
                     VIOLATION(ORACLE_MARGINS, world_now(injector->world), .node = named(node),
                               .rule = "a loss is accepted unseen"),
                     "%s accepts %s, which the operator has not seen",
                     injector->scenario->cluster.nodes[node].name, unseen);
}
