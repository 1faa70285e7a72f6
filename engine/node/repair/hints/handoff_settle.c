/* Finds the facts about a hint in a slot, and does what hint_fate() makes of them. */
#include "engine/base/hash.h"
#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/repair/handoff.h"
#include "engine/node/repair/heirs.h"
#include "engine/node/repair/hints/hint_fate.h"
#include "engine/node/repair/hints/hint_relay.h"
#include "engine/node/replica/replica.h"

struct settling {
    uint32_t member;
    struct hint_slot *slot;
    uint64_t waiter;
    struct bytes key;
    struct placement place;
};

struct entry_key handoff_key_of(const struct hint_slot *slot) {
    struct entry_key key;
    bool is_valid = entry_key_decode(buffer_bytes(&slot->entry), &key);
    CHECK(is_valid);
    return key;
}

/* Keeps the object for this owner of its key, which may be this node. STORE_OK: it is merged,
 * though nothing may be left of it, as when its key has been deleted since. STORE_FULL: it is
 * refused. It takes no job: a lack of those would send the hint back to its first heir. */
static enum store_status keep_for(struct node *node, const struct settling *hint, uint32_t owner,
                                  struct bytes object) {
    uint64_t heir = is_self(node, owner) ? 0 : node->member_ids[owner];
    struct replica_write write = {
        .key = hint->key, .object = object, .target = heir, .changes_hands = true};
    struct replica_answer kept = {0};
    enum attempt attempt = replica_try_write(node, &write, hint->waiter, &kept);
    /* An heir whose last pass left hints keeps its pause. That pass may be what gave this member
     * the hint, and the two would hand it back and forth without a rest. */
    if (heir != 0 && !handoff_at(node, owner)->pass.leaves_any)
        handoff_kick(node, owner);
    if (attempt != ATTEMPT_ANSWERED)
        return attempt == ATTEMPT_NEEDS_BLOCK ? STORE_NEED_BLOCK : STORE_BUSY;
    return kept.status == PEER_OK ? STORE_OK : STORE_FULL;
}

/* Goes on with the heir at which the last try has stopped. */
static enum store_status pass_on(struct node *node, const struct settling *hint) {
    struct hint_slot *slot = hint->slot;
    enum store_status status = STORE_OK;
    uint32_t heirs = heirs_of(node, hint->member, &hint->place);
    bool is_backlog = is_inherited(node, hint->member) || hints_have_backlog(node, hint->member);
    MARK(node, HINT_PASSED_TO_HEIRS, .member = hint->member);
    while (slot->owners_done < hint->place.n && status == STORE_OK) {
        uint32_t heir = hint->place.list[slot->owners_done];
        bool inherits = (heirs >> slot->owners_done & 1) != 0;
        if (inherits && is_backlog)
            hints_add_to_backlog(node, heir);
        if (inherits)
            status = keep_for(node, hint, heir, buffer_bytes(&slot->value));
        slot->owners_done = (uint8_t)(slot->owners_done + (status == STORE_OK));
    }
    if (status != STORE_NEED_BLOCK)
        buffer_deinit(&slot->value);
    return status;
}

static enum store_status remove_hint(struct node *node, const struct settling *hint) {
    struct store_batch batch = {.count = 1};
    batch.entries[0] =
        (struct store_entry){.key = buffer_bytes(&hint->slot->entry), .removed = true};
    uint64_t sequence;
    enum store_status status = replica_store_write(node, &batch, &sequence);
    handoff_at(node, hint->member)->cannot_remove = status == STORE_FULL;
    /* A leaving node is not ready until its old hints are gone from its disk. */
    if (status == STORE_FULL && is_inherited(node, node->self) &&
        hints_have_backlog(node, hint->member))
        hints_add_to_backlog(node, hint->member);
    if (status != STORE_OK)
        return status;
    MARK(node, HINT_REMOVED, .member = hint->member);
    hints_uncount(node, hint->member, hint->slot->size);
    node->figures.hints_delivered++;
    handoff_at(node, hint->member)->removed++;
    return STORE_OK;
}

static struct hint_facts facts_of(const struct node *node, const struct settling *hint,
                                  enum store_status status, struct bytes value) {
    /* Once a leaver's hints are passed on, later writes reach enough heirs by themselves. */
    bool heirs_have_it = is_inherited(node, hint->member) && !hints_are_old(node, hint->member);
    return (struct hint_facts){
        .copy = status != STORE_OK                  ? HINT_COPY_MISSING
                : hash64(value) == hint->slot->hash ? HINT_COPY_UNCHANGED
                                                    : HINT_COPY_CHANGED,
        .heirs = heirs_have_it ? HEIRS_HAVE_IT : HEIRS_LACK_IT,
        .member_has_it = hint->slot->member_has_it,
        .heirs_are_needed = hint->slot->heirs_are_needed,
        .heirs_may_change = heirs_may_change(node, hint->member, &hint->place),
    };
}

/* STORE_NEED_BLOCK and STORE_BUSY: it must be tried again. Otherwise it has met its `fate`. */
static enum store_status meet_fate(struct node *node, const struct settling *hint,
                                   enum hint_fate *fate) {
    /* One lookup at a time: with a small cache, two could evict each other's blocks for ever. */
    if (hint->slot->value.size > 0 && pass_on(node, hint) == STORE_NEED_BLOCK)
        return STORE_NEED_BLOCK;
    struct bytes value = {0};
    enum store_status status =
        replica_get(node, buffer_bytes(&hint->slot->entry), hint->waiter, &value);
    if (status == STORE_NEED_BLOCK || status == STORE_BUSY)
        return status;
    struct hint_facts facts = facts_of(node, hint, status, value);
    MARK_IF(node, facts.copy == HINT_COPY_CHANGED, HINT_CHANGED_IN_FLIGHT);
    while ((*fate = hint_fate(facts)) == HINT_PASS_ON) {
        buffer_append(&hint->slot->value, value);
        status = pass_on(node, hint);
        /* A leaver's hints stay, so another pass would repeat all of them for this one. */
        if (status == STORE_NEED_BLOCK || (status != STORE_OK && is_inherited(node, hint->member)))
            return STORE_NEED_BLOCK; /* handoff_serve_heirs() tries again */
        if (status == STORE_BUSY)
            return status;
        facts.heirs = status == STORE_OK ? HEIRS_HAVE_IT : HEIRS_REFUSE_IT;
    }
    if (*fate != HINT_REMOVE)
        return STORE_OK;
    CHECK(facts.copy == HINT_COPY_UNCHANGED);
    CHECK(facts.member_has_it || facts.heirs == HEIRS_HAVE_IT);
    return remove_hint(node, hint);
}

/* The companion has the object that was sent, so its own hint is judged as if that had been. */
static enum store_status settle_companion(struct node *node, const struct settling *sent,
                                          uint32_t companion) {
    struct entry_key key = handoff_key_of(sent->slot);
    struct hint_slot own = {
        .hash = sent->slot->hash,
        .size = sent->slot->size,
        .member_has_it = true,
    };
    if (heirs_are_needed(node, companion, &sent->place, 0))
        return STORE_OK;
    key.target = node->member_ids[companion];
    entry_key_encode(&key, &own.entry);
    struct settling hint = *sent;
    hint.member = companion;
    hint.slot = &own;
    enum hint_fate fate;
    hints_note_answer(node, companion, false);
    enum store_status status = meet_fate(node, &hint, &fate);
    buffer_deinit(&own.entry);
    return status;
}

/* False when it must be tried again, and `status` says why. */
static bool settle_companions(struct node *node, const struct settling *hint,
                              enum store_status *status) {
    uint32_t *left = &hint->slot->companions.have_it;
    for (; *left != 0; *left &= *left - 1) {
        uint32_t companion = hint_relay_first_companion(node, hint->slot, *left);
        *status = companion == MEMBER_NONE ? STORE_OK : settle_companion(node, hint, companion);
        if (*status == STORE_BUSY || *status == STORE_NEED_BLOCK)
            return false;
    }
    return true;
}

void handoff_settle(struct node *node, uint32_t member, struct hint_slot *slot) {
    struct settling hint = {.member = member,
                            .slot = slot,
                            .waiter = handoff_waiter(node, member, slot),
                            .key = handoff_key_of(slot).key};
    hint.place = placement_of(node, hint.key);
    enum hint_fate fate = HINT_RETRY;
    enum store_status status;
    if (settle_companions(node, &hint, &status))
        status = meet_fate(node, &hint, &fate);
    if (status == STORE_BUSY)
        replica_wait_for_room(node, hint.waiter);
    if (status == STORE_BUSY || status == STORE_NEED_BLOCK)
        return;
    hint_pass_release(&handoff_at(node, member)->pass, slot, fate != HINT_RETRY);
    handoff_go_on_later(node, member);
}
