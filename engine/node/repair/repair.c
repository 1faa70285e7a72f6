#include "engine/node/repair/repair.h"

#include "engine/base/memory.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/heirs.h"
#include "engine/node/replica/replica.h"

/* Each has its own memory, because its timers must not move. */
static struct partner *partner_create(uint32_t member) {
    struct partner *partner = memory_allocate_zeroed(1, sizeof *partner);
    partner->handoff.timer = (struct deadline){.kind = TIMER_HANDOFF, .owner = member};
    partner->exchange.timer = (struct deadline){.kind = TIMER_EXCHANGE, .owner = member};
    partner->handoff.task.timer = (struct deadline){.kind = TASK_HANDOFF, .owner = member};
    partner->exchange.task.timer = (struct deadline){.kind = TASK_EXCHANGE, .owner = member};
    partner->reply.task.timer = (struct deadline){.kind = TASK_TREE_REPLY, .owner = member};
    return partner;
}

static void partner_destroy(struct partner *partner) {
    handoff_deinit(&partner->handoff);
    exchange_deinit(&partner->exchange);
    tree_reply_deinit(&partner->reply);
    memory_release(partner);
}

void repair_init(struct node *node) {
    struct repair *repair = node->repair;
    repair->partners = memory_allocate(node->member_places * sizeof *repair->partners);
    for (uint32_t i = 0; i < node->member_places; i++)
        repair->partners[i] = partner_create(i);
    orphan_hints_init(node);
    leftover_hints_init(node);
    hint_transfer_init(&repair->transfer);
    healing_init(node);
}

void repair_deinit(struct node *node) {
    for (uint32_t i = 0; members_next(node, &i); i++)
        partner_destroy(node->repair->partners[i]);
    memory_release(node->repair->partners);
    buffer_deinit(&node->repair->losses.accepted);
    orphan_hints_deinit(&node->repair->orphans);
    leftover_hints_deinit(&node->repair->leftover_hints);
    hint_transfer_deinit(&node->repair->transfer);
}

void repair_add_member(struct node *node, uint32_t member) {
    struct repair *repair = node->repair;
    repair->partners = memory_resize(repair->partners, (member + 1) * sizeof *repair->partners);
    repair->partners[member] = partner_create(member);
}

void repair_remove_member(struct node *node, uint32_t member) {
    struct partner *partner = node->repair->partners[member];
    deadlines_cancel(&node->deadlines, &partner->handoff.timer);
    deadlines_cancel(&node->deadlines, &partner->exchange.timer);
    scheduler_cancel(&node->scheduler, &partner->handoff.task);
    scheduler_cancel(&node->scheduler, &partner->exchange.task);
    scheduler_cancel(&node->scheduler, &partner->reply.task);
    partner_destroy(partner);
    node->repair->partners[member] = NULL;
    orphan_hints_restart(&node->repair->orphans);
    hint_transfer_restart(&node->repair->transfer);
}

/* Exchanges that began before count for nothing. */
void repair_owners_changed(struct node *node, bool heirs_stay) {
    if (!heirs_stay) {
        hints_owners_changed(node);
        hint_transfer_restart(&node->repair->transfer);
    }
    healing_kick(node);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (is_self(node, member))
            continue;
        exchange_stop(node, member);
        tree_reply_stop(node, member);
        exchange_kick(node, member);
        handoff_follow_map(node, member, true);
    }
}

void repair_members_changed(struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member))
            handoff_follow_map(node, member, false);
    }
}

/* --- what must hold between two steps --------------------------------------------------------- */

static void check_handoff(const struct node *node, uint32_t member) {
    const struct hint_pass *pass = &handoff_at(node, member)->pass;
    hint_pass_check(pass);
    CHECK(pass->phase == HINT_PASS_IDLE ||
          (pass->route == HINTS_TO_HEIRS) == is_inherited(node, member));
}

/* An idle exchange reads no batch. A batch that was left in use shows in the next exchange. */
static void check_exchange(const struct exchange *exchange) {
    uint32_t in_flight = 0;
    uint64_t bytes = 0;
    bool has_batches = exchange->phase != EXCHANGE_IDLE && exchange->batches != NULL;
    for (uint32_t i = 0; has_batches && i < EXCHANGE_WINDOW; i++) {
        in_flight += exchange->batches[i].in_use;
        bytes += exchange->batches[i].in_use ? exchange->batches[i].size : 0;
    }
    CHECK(in_flight == exchange->in_flight && bytes == exchange->bytes_in_flight);
    CHECK(in_flight == 0 || exchange->phase == EXCHANGE_PUSHING);
    CHECK(exchange->merging == 0 || exchange->phase == EXCHANGE_PUSHING ||
          exchange->phase == EXCHANGE_FETCHING);
    CHECK(exchange->tree_batch <= exchange->tree_next || exchange->phase == EXCHANGE_IDLE);
}

/* Work that no timer is set for would wait for ever, and other repairs would hide that. */
static void check_timers(const struct node *node, uint32_t member) {
    const struct partner *partner = node->repair->partners[member];
    const struct peer *peer = node->peers->members[member];
    CHECK(partner->exchange.phase == EXCHANGE_IDLE || partner->exchange.timer.position != 0);
    if (peer->phase != PEER_READY || peer->stops || is_inherited(node, member) ||
        !membership_is_usable(node->membership, member))
        return;
    if (node->config.anti_entropy_interval.nanoseconds > 0 &&
        replica_trust(node)->peers[member].shares)
        CHECK(partner->exchange.timer.position != 0);
    if (node->config.handoff_interval.nanoseconds > 0 && hints_are_kept(node, member))
        CHECK(hint_pass_is_running(&partner->handoff.pass) ||
              partner->handoff.timer.position != 0 ||
              replica_hints(node)->members[member].is_fresh);
}

void repair_check(const struct node *node) {
    hint_pass_check(&node->repair->transfer.pass);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        check_handoff(node, member);
        check_exchange(&node->repair->partners[member]->exchange);
        if (node->phase == NODE_SERVING && !is_self(node, member))
            check_timers(node, member);
    }
}
