#include "engine/node/repair/hints/hint_transfer.h"

#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/core/residency.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/hints/hint_copies.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"

enum { RETRY_MILLISECONDS = 100 };

static const uint8_t ALL_HINTS = ENTRY_HINT;

void hint_transfer_init(struct hint_transfer *transfer) {
    *transfer = (struct hint_transfer){.task.timer.kind = TASK_HINT_TRANSFER};
}

void hint_transfer_deinit(struct hint_transfer *transfer) {
    hint_pass_deinit(&transfer->pass);
    LIST_DEINIT(&transfer->holders);
}

void hint_transfer_restart(struct hint_transfer *transfer) {
    hint_pass_abandon(&transfer->pass);
    transfer->holders.count = 0;
}

static bool is_needed(struct node *node) {
    return node->phase == NODE_SERVING && readiness_hints_lack_space(node);
}

static void schedule(struct node *node, uint32_t milliseconds) {
    scheduler_wake_at(&node->scheduler, &node->repair->transfer.task, GROUP_HINTS,
                      instant_after(node->now, duration_of_milliseconds(milliseconds)));
}

void hint_transfer_wake(struct node *node) {
    schedule(node, 0);
}

void hint_transfer_look(struct node *node) {
    if (is_needed(node))
        schedule(node, 0);
}

static bool may_receive(struct node *node, const struct hint_transfer *transfer, uint32_t member) {
    for (uint32_t i = 0; i < transfer->holders.count; i++) {
        if (transfer->holders.items[i] == member)
            return false;
    }
    return is_member(node, member) && !is_self(node, member) &&
           member_parting(node, member) == MEMBER_STAYS && peer_is_usable(node, member);
}

/* Members take turns from the last to the first, because the newest are likely to have room. */
static uint32_t next_receiver(struct node *node, const struct hint_transfer *transfer) {
    for (uint32_t i = 1; i <= node->member_places; i++) {
        uint32_t member = (transfer->receiver + node->member_places - i) % node->member_places;
        if (may_receive(node, transfer, member))
            return member;
    }
    return MEMBER_NONE;
}

static void begin_or_resume(struct node *node, struct hint_transfer *transfer) {
    bool is_suspended = transfer->pass.phase == HINT_PASS_SUSPENDED;
    bool has_accepted = is_suspended && transfer->window == HINT_WINDOW;
    uint32_t receiver = has_accepted && may_receive(node, transfer, transfer->receiver)
                            ? transfer->receiver
                            : next_receiver(node, transfer);
    if (receiver == MEMBER_NONE)
        return;
    /* A new receiver must also get the earlier hints, if they will count on it. */
    bool resumes = is_suspended && (receiver == transfer->receiver || !transfer->lacks_copies);
    transfer->receiver = receiver;
    transfer->window = 1;
    if (resumes) {
        hint_pass_resume(&transfer->pass);
        return;
    }
    hint_pass_abandon(&transfer->pass);
    hint_pass_begin(&transfer->pass, HINTS_TO_REPLICA, bytes_of(&ALL_HINTS, 1), node->map);
    transfer->lacks_copies = false;
    if (transfer->holders.count == 0) {
        transfer->begun = node->now;
        transfer->stored_before = node->figures.hints_stored;
    }
}

static uint64_t number_of(const struct hint_transfer *transfer, uint32_t place) {
    return number_of_member(NUMBER_HINT_TRANSFER, transfer->pass.number, transfer->receiver, place);
}

static void send_hint(struct node *node, struct hint_transfer *transfer,
                      const struct store_entry *entry, struct bytes key) {
    struct hint_slot *slot = hint_pass_take(&transfer->pass, entry->key, entry->value, node->now);
    struct peer_message message = {
        .kind = PEER_WRITE,
        .request = number_of(transfer, hint_pass_place(&transfer->pass, slot)),
        .member = node->member_ids[transfer->receiver],
        .key = key,
        .payload = entry->value,
        .flags = PEER_FLAG_HINT | PEER_FLAG_DURABLE,
    };
    bool is_sent = peer_send(node, transfer->receiver, &message);
    CHECK(is_sent); /* the peer is usable */
}

static bool has_enough_copies(const struct node *node, const struct hint_transfer *transfer,
                              struct bytes key) {
    return hint_copies_suffice(node, key, transfer->holders.items, transfer->holders.count);
}

static void take_hint(struct node *node, struct hint_transfer *transfer,
                      const struct store_entry *entry, struct bytes key) {
    bool has_enough = has_enough_copies(node, transfer, key);
    if (has_enough || !residency_allows(node, keyspace_of(node, key), transfer->receiver)) {
        transfer->lacks_copies |= !has_enough;
        hint_pass_skip(&transfer->pass, entry->key);
        return;
    }
    *LIST_ADD(&transfer->holders) = transfer->receiver;
    transfer->lacks_copies |= !has_enough_copies(node, transfer, key);
    transfer->holders.count--; /* until the pass is complete */
    send_hint(node, transfer, entry, key);
}

/* False when the pass must wait for the store. */
static bool read_next(struct node *node, struct hint_transfer *transfer) {
    struct hint_pass *pass = &transfer->pass;
    struct store_entry entry;
    struct entry_key key;
    enum store_status status = handoff_read(node, pass, bytes_of(&ALL_HINTS, 1),
                                            number_of(transfer, NUMBER_PLACE_NONE), &entry, &key);
    if (status == STORE_NEED_BLOCK)
        return false;
    if (status == STORE_OK && peer_is_usable(node, transfer->receiver))
        take_hint(node, transfer, &entry, key.key);
    else
        handoff_stop_reading(pass, status);
    return true;
}

static void finish(struct node *node, struct hint_transfer *transfer) {
    if (!hint_pass_finish(&transfer->pass)) {
        schedule(node, RETRY_MILLISECONDS);
        return;
    }
    if (transfer->lacks_copies) {
        *LIST_ADD(&transfer->holders) = transfer->receiver;
        schedule(node, 0);
        return;
    }
    transfer->holders.count = 0;
    MARK(node, HINTS_TRANSFERRED, .member = transfer->receiver);
    narrate(node, NOTE_INFO, "has made sure that the move needs none of its hints to be delivered");
    hints_note_transfer(node, transfer->begun,
                        transfer->stored_before == node->figures.hints_stored);
}

void hint_transfer_continue(struct node *node) {
    struct hint_transfer *transfer = &node->repair->transfer;
    bool is_leaving = member_parting(node, node->self) != MEMBER_STAYS;
    if (transfer->is_leaving != is_leaving)
        hint_transfer_restart(transfer);
    transfer->is_leaving = is_leaving;
    if (!hint_pass_is_running(&transfer->pass) && is_needed(node))
        begin_or_resume(node, transfer);
    while (node->phase == NODE_SERVING && hint_pass_has_room(&transfer->pass, transfer->window) &&
           read_next(node, transfer)) {
        if (!scheduler_goes_on(&node->scheduler)) {
            schedule(node, 0);
            break;
        }
    }
    if (hint_pass_is_drained(&transfer->pass))
        finish(node, transfer);
}

void hint_transfer_lose_member(struct node *node, uint32_t member) {
    struct hint_transfer *transfer = &node->repair->transfer;
    if (member != transfer->receiver || !hint_pass_is_running(&transfer->pass))
        return;
    hint_pass_lose_link(&transfer->pass);
    schedule(node, RETRY_MILLISECONDS);
}

void hint_transfer_on_reply(struct node *node, uint32_t member,
                            const struct peer_message *message) {
    struct hint_transfer *transfer = &node->repair->transfer;
    if (member != transfer->receiver)
        return;
    struct hint_slot *slot =
        hint_pass_answered(&transfer->pass, number_generation(message->request),
                           number_place(message->request), node->now);
    if (slot == NULL)
        return;
    if (message->status != PEER_OK || (message->flags & PEER_FLAG_DURABLE) == 0) {
        hint_transfer_lose_member(node, member);
        return;
    }
    hint_pass_release(&transfer->pass, slot, true);
    node->figures.hints_transferred++;
    transfer->window = HINT_WINDOW;
    schedule(node, 0);
}
