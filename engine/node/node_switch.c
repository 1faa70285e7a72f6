#include "engine/node/node_switch.h"

#include "engine/node/client/clients.h"
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "engine/node/dispatch/dispatch.h"
#include "engine/node/listing/listing.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"
#include "engine/node/shape/shape.h"

enum { TIMERS_PER_STEP_MAX = 4096, READY_PER_STEP_MAX = 4096 };

/* --- links ------------------------------------------------------------------------------------ */

void switch_changes(struct node *node) {
    struct peer_change change;
    while (peers_next_change(node, &change)) {
        if (change.kind == PEER_ASKS_NO_MORE) {
            tree_reply_stop(node, change.member);
            switch_taken(node, change.member);
            continue;
        }
        handoff_lose_link(node, change.member);
        hint_transfer_lose_member(node, change.member);
        exchange_lose_link(node, change.member);
        if (change.kind == PEER_LOST) {
            rollback_save(node); /* The member's last position may never be told again. */
            dispatch_member_lost(node, change.member);
        } else {
            address_book_dial_failed(node, change.member);
        }
    }
}

/* --- answers and waiters ---------------------------------------------------------------------- */

static void switch_answer(struct node *node, struct replica_answer answer) {
    switch (answer.origin.kind) {
    case ORIGIN_REQUEST:
    case ORIGIN_MINTED:
        coordinator_answered(node, &answer);
        break;
    case ORIGIN_EXCHANGE:
        exchange_on_merged(node, &answer);
        break;
    case ORIGIN_SYNC:
        tree_reply_synced(node, &answer);
        break;
    case ORIGIN_NONE:
    case ORIGIN_PEER:
    case ORIGIN_WAITER:
        break;
    }
}

/* Continues what waited for this number. */
static void wake(struct node *node, uint64_t number) {
    switch (number_kind(number)) {
    case NUMBER_NOBODY:
    case NUMBER_PROBE:
    case NUMBER_START:
        break; /* the start is awake until it is done */
    case NUMBER_REQUEST:
        dispatch_wake(node, number);
        break;
    case NUMBER_JOB:
        switch_answer(node, replica_wake(node, number));
        break;
    case NUMBER_EXCHANGE:
        exchange_wake(node, number);
        break;
    case NUMBER_HANDOFF:
        handoff_wake(node, number);
        break;
    case NUMBER_HINT_TRANSFER:
        hint_transfer_wake(node);
        break;
    case NUMBER_TREE_REPLY:
        tree_reply_wake(node, number);
        break;
    case NUMBER_RECOUNT:
        healing_wake(node);
        break;
    case NUMBER_DATABASE_COUNTS:
        database_counts_look(node);
        break;
    case NUMBER_SET_ASIDE:
        break;
    case NUMBER_SCRUB:
        scrub_wake(node, number);
        break;
    case NUMBER_INDEX_WALK:
        gc_wake_walks(node, number);
        break;
    }
}

/* A write goes to the other replicas as soon as this node's log has it. */
static size_t bytes_set_free(struct node *node, struct origin origin) {
    const struct request *request =
        origin.kind == ORIGIN_MINTED ? request_find(node, origin.number) : NULL;
    return request == NULL ? 0 : request->object.size;
}

void switch_answers(struct node *node, enum answers answers) {
    enum { BYTES_PER_CALL_MAX = 256 << 10 };
    struct replica_answer answer;
    size_t bytes = 0;
    while (bytes < BYTES_PER_CALL_MAX && replica_next_answer(node, answers, &answer)) {
        bytes += answers == ANSWERS_RELEASED ? 0 : bytes_set_free(node, answer.origin);
        if (answer.origin.kind == ORIGIN_WAITER)
            wake(node, answer.origin.number);
        else
            switch_answer(node, answer);
    }
    if (bytes < BYTES_PER_CALL_MAX)
        return;
    replica_answer_soon(node);
}

void switch_ready(struct node *node) {
    uint64_t waiter;
    for (uint32_t i = 0; i < READY_PER_STEP_MAX && store_next_ready(node->store, &waiter); i++)
        wake(node, waiter);
}

/* Tries what waits for room, in order, until something must wait again. That one stays first, or
 * the room would go to whoever happens to be first when it comes. What a long step leaves goes on
 * when the disk has done that step's work. */
static void serve_queue(struct node *node, enum room room) {
    uint64_t waiter;
    for (size_t left = replica_count_for_room(node, room); left > 0; left--) {
        if ((room == ROOM_TO_WRITE && store_delays_writes(node->store, node->now)) ||
            !replica_next_for_room(node, room, &waiter))
            return;
        size_t before = replica_count_for_room(node, room);
        wake(node, waiter);
        bool waits_again = replica_count_for_room(node, room) > before;
        if (waits_again)
            replica_keep_place(node, room, waiter);
        if (waits_again || scheduler_step_is_long(&node->scheduler))
            return;
    }
}

void switch_room(struct node *node) {
    serve_queue(node, ROOM_TO_READ);
    serve_queue(node, ROOM_TO_WRITE);
}

void switch_taken(struct node *node, uint32_t member) {
    uint64_t waiter;
    while (replica_next_for_link(node, member, &waiter))
        wake(node, waiter);
}

/* --- timers ----------------------------------------------------------------------------------- */

static void fire(struct node *node, const struct deadline *deadline) {
    switch ((enum timer_kind)deadline->kind) {
    case TIMER_REQUEST:
        dispatch_on_timer(node, deadline->owner);
        switch_answers(node, ANSWERS_RELEASED);
        break;
    case TIMER_PEER:
        peer_on_timer(node, (uint32_t)deadline->owner);
        switch_changes(node);
        break;
    case TIMER_HANDOFF:
        handoff_on_timer(node, (uint32_t)deadline->owner);
        break;
    case TIMER_EXCHANGE:
        exchange_on_timer(node, (uint32_t)deadline->owner);
        break;
    case TIMER_STRANGERS:
        strangers_on_timer(node);
        break;
    case TIMER_DELAY:
        clients_on_delay_timer(node, deadline->owner);
        break;
    case TIMER_UNKNOWN_PEERS:
        unknown_peers_on_timer(node);
        break;
    case TIMER_HORIZON:
        horizon_on_timer(node);
        break;
    case TIMER_CLIENTS:
        clients_on_timer(node);
        break;
    case TIMER_SESSION:
        clients_on_session_timer(node, deadline->owner);
        break;
    case TIMER_SLICES:
        clients_on_slice_timer(node);
        break;
    case TIMER_SHAPE:
        shape_on_timer(node);
        break;
    case TIMER_FLUSH:
        key_flush_on_timer(node, deadline->owner);
        break;
    case TIMER_SENTINEL:
        sentinel_on_timer(node);
        break;
    case TIMER_STOP:
    case TIMER_ADMISSION:
    case TIMER_ANSWERS:
    case TIMER_OPENING:
        break; /* its module is awake, and only needs a step */
    }
}

void switch_timers(struct node *node) {
    struct deadline *due;
    for (uint32_t i = 0; i < TIMERS_PER_STEP_MAX; i++) {
        due = deadlines_pop(&node->deadlines, node->now);
        if (due == NULL)
            break;
        fire(node, due);
    }
}
