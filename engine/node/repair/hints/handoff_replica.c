/* The driver of a pass for a member that stays: each hint is sent to it, and settled by its
 * answer. */
#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/handoff.h"
#include "engine/node/repair/heirs.h"
#include "engine/node/repair/hints/hint_relay.h"
#include "engine/node/replica/replica.h"

/* Asked before and after the hint travels, because the map may change meanwhile. */
static void note_owners(struct node *node, uint32_t member, struct hint_slot *slot,
                        const struct placement *place) {
    slot->heirs_are_needed |=
        heirs_are_needed(node, member, place, handoff_at(node, member)->passed_map);
}

static void send_hint(struct node *node, uint32_t member, const struct store_entry *entry,
                      const struct entry_key *key) {
    struct hint_pass *pass = &handoff_at(node, member)->pass;
    struct hint_slot *slot = hint_pass_take(pass, entry->key, entry->value, node->now);
    struct placement place = placement_of(node, key->key);
    note_owners(node, member, slot, &place);
    /* Without space the hint could not be removed, and every pass would send it again. */
    if (slot->heirs_are_needed && !handoff_has_space_for_heirs(node)) {
        hint_pass_withhold(pass, slot);
        return;
    }
    struct peer_message message = {
        .kind = PEER_WRITE,
        .request = handoff_waiter(node, member, slot),
        .key = key->key,
        .payload = entry->value,
        .flags = PEER_FLAG_DURABLE,
    };
    hint_relay_plan(node, member, slot, &place, &message);
    bool is_sent = peer_send(node, member, &message);
    CHECK(is_sent); /* the peer is usable */
    MARK(node, HINT_SENT, .member = member);
    MARK_IF(node, node->moving.phase == MOVING_JOINT, HINT_SENT_IN_JOINT_PHASE);
}

void handoff_take_answer(struct node *node, uint32_t member, uint32_t number, uint32_t place,
                         struct hint_answer answer) {
    enum peer_status status = answer.status;
    struct hint_pass *pass = &handoff_at(node, member)->pass;
    struct hint_slot *slot = hint_pass_answered(pass, number, place, node->now);
    if (slot == NULL)
        return;
    handoff_at(node, member)->heard_at = node->now;
    /* Answers to what was sent along with a refused hint do not say that there is space again. */
    if (status == PEER_NO_SPACE || pass->phase == HINT_PASS_READING)
        hints_note_answer(node, member, status == PEER_NO_SPACE);
    struct placement owners = placement_of(node, handoff_key_of(slot).key);
    bool is_no_owner = (status == PEER_REFUSED || status == PEER_OTHER_MAP) &&
                       !member_owns(node, owners.partition, owners.keyspace->key_class, member);
    MARK_IF(node, is_no_owner, HINT_TARGET_IS_NO_OWNER);
    slot->member_has_it = answer.has_it;
    slot->heirs_are_needed |= answer.is_for_all;
    if (slot->member_has_it || is_no_owner) {
        note_owners(node, member, slot, &owners);
        handoff_settle(node, member, slot);
        return;
    }
    MARK(node, HINT_DELIVERY_REFUSED);
    /* It has trouble of its own: the rest can wait for the next pass. */
    hint_pass_give_up(pass);
    hint_pass_release(pass, slot, false);
    handoff_go_on_later(node, member);
}

void handoff_on_reply(struct node *node, uint32_t member, const struct peer_message *message) {
    bool has_it = message->status == PEER_OK && (message->flags & PEER_FLAG_DURABLE) != 0;
    struct hint_answer answer = {.status = message->status,
                                 .has_it = has_it,
                                 .is_for_all = (message->flags & PEER_FLAG_FOR_ALL) != 0};
    if (hint_relay_is_answer(message))
        hint_relay_on_reply(node, member, message->request, answer);
    else if (number_member(message->request) == member)
        handoff_take_answer(node, member, number_generation(message->request),
                            number_place(message->request), answer);
}

static void note_delivered(struct node *node, uint32_t member) {
    struct handoff *handoff = handoff_at(node, member);
    handoff->passed_map = handoff->pass.map;
    hints_note_answer(node, member, false);
    hints_pass_is_complete(node, member);
}

const struct handoff_driver HANDOFF_TO_REPLICA = {
    .has_work = hints_are_kept,
    .is_open = peer_is_usable,
    .take = send_hint,
    .complete = note_delivered,
};
