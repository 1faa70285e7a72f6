#include "engine/node/repair/handoff.h"

#include "engine/base/hash.h"
#include "engine/base/mark.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/heirs.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"

static struct handoff *handoff_at(struct node *node, uint32_t member) {
    return &node->repair->partners[member]->handoff;
}

/* --- passes ----------------------------------------------------------------------------------- */

static bool is_switched_off(const struct node *node) {
    return node->config.handoff_interval.nanoseconds == 0;
}

/* What has been passed on stays here until the heirs take over: others may take their place. */
static bool has_work(const struct node *node, uint32_t member) {
    return hints_are_kept(node, member) &&
           (!is_inherited(node, member) || node->moving.phase == MOVING_JOINT ||
            hints_are_old(node, member));
}

static void schedule(struct node *node, uint32_t member, struct duration after) {
    struct handoff *handoff = handoff_at(node, member);
    deadlines_set(&node->deadlines, &handoff->timer, instant_after(node->now, after));
}

static void go_on_later(struct node *node, uint32_t member) {
    scheduler_wake(&node->scheduler, &handoff_at(node, member)->task, GROUP_HINTS);
}

/* A change of the map waits for what is inherited. */
static struct duration pause_of(const struct node *node, uint32_t member) {
    bool is_awaited = is_inherited(node, member) && hints_are_old(node, member);
    return is_awaited ? duration_of_milliseconds(100) : node->config.handoff_interval;
}

/* What came in meanwhile, or could not be delivered, is for the next one. */
static void end_pass(struct node *node, uint32_t member) {
    struct handoff *handoff = handoff_at(node, member);
    handoff->phase = HANDOFF_IDLE;
    handoff->pass++;
    handoff->in_flight = 0;
    handoff->bytes_in_flight = 0;
    for (uint32_t i = 0; i < HANDOFF_WINDOW; i++)
        handoff->slots[i].state = HANDOFF_SLOT_FREE;
    if (handoff->delivered > 0)
        narrate_count(node, NOTE_INFO, "delivered", handoff->delivered, "hints to", member);
    handoff->delivered = 0;
    if (has_work(node, member))
        schedule(node, member, pause_of(node, member));
}

static bool may_begin(struct node *node, uint32_t member) {
    return !is_switched_off(node) && has_work(node, member) &&
           handoff_at(node, member)->phase == HANDOFF_IDLE && node->phase == NODE_SERVING;
}

void handoff_kick(struct node *node, uint32_t member) {
    if (may_begin(node, member) && (is_inherited(node, member) || peer_is_usable(node, member)))
        schedule(node, member, duration_of_milliseconds(1));
}

void handoff_look(struct node *node) {
    uint32_t member;
    while (hints_next_fresh(node, &member)) {
        if (may_begin(node, member) && handoff_at(node, member)->timer.position == 0)
            schedule(node, member, pause_of(node, member));
    }
    orphan_hints_look(node);
}

void handoff_stop(struct node *node, uint32_t member) {
    struct handoff *handoff = handoff_at(node, member);
    MARK_IF(node, handoff->phase == HANDOFF_RUNNING, HANDOFF_INTERRUPTED);
    if (handoff->phase == HANDOFF_RUNNING)
        end_pass(node, member);
    handoff->pace = (struct pace){0};
}

/* --- delivering ------------------------------------------------------------------------------- */

static uint64_t waiter_of(const struct handoff *handoff, uint32_t member, uint32_t place) {
    return number_of_member(NUMBER_HANDOFF, handoff->pass, member, place);
}

static uint32_t free_place(const struct handoff *handoff) {
    uint32_t place = 0;
    while (handoff->slots[place].state != HANDOFF_SLOT_FREE)
        place++;
    CHECK(place < HANDOFF_WINDOW);
    return place;
}

/* False when the peer cannot be sent to. What heirs get waits for pass_on(). */
static bool deliver(struct node *node, uint32_t member, const struct store_entry *entry,
                    const struct entry_key *key) {
    struct handoff *handoff = handoff_at(node, member);
    uint32_t place = free_place(handoff);
    bool inherited = is_inherited(node, member);
    struct peer_message message = {
        .kind = PEER_WRITE,
        .request = waiter_of(handoff, member, place),
        .key = key->key,
        .payload = entry->value,
        .flags = PEER_FLAG_DURABLE,
    };
    if (!inherited && (!peer_is_usable(node, member) || !peer_send(node, member, &message)))
        return false;
    MARK_IF(node, !inherited, HINT_SENT, .member = member);
    MARK_IF(node, node->moving.phase == MOVING_JOINT, HINT_SENT_IN_JOINT_PHASE);
    struct handoff_slot *slot = &handoff->slots[place];
    slot->state = inherited ? HANDOFF_SLOT_REMOVING : HANDOFF_SLOT_SENT;
    struct placement owners = placement_of(node, key->key);
    slot->changes_hands = heirs_are_needed(node, member, &owners, handoff->passed_map);
    slot->heirs = 0;
    buffer_clear(&slot->entry);
    buffer_append(&slot->entry, entry->key);
    slot->hash = hash64(entry->value);
    slot->size = hint_size(entry->key, entry->value);
    slot->sent_at = node->now;
    handoff->in_flight++;
    handoff->bytes_in_flight += slot->size;
    return true;
}

/* The store has none: what is still counted is lost. */
static void forget_lost_hints(struct node *node, uint32_t member) {
    uint64_t lost = hints_uncount_all(node, member);
    MARK_IF(node, lost > 0, HINTS_LOST);
    if (lost > 0)
        narrate_count(node, NOTE_WARNING, "has lost", lost, "hints for", member);
}

/* Fills the window, and ends the pass when there is nothing left. */
static void go_on(struct node *node, uint32_t member) {
    struct handoff *handoff = handoff_at(node, member);
    struct duration lately = {4 * node->config.request_timeout.nanoseconds};
    bool gives_way = peer_was_wanted(node->peers->members[member], lately, node->now);
    uint32_t window = gives_way ? 1 : HANDOFF_WINDOW;
    struct buffer prefix = {0};
    entry_key_hint_prefix(node->member_ids[member], &prefix);
    while (handoff->phase == HANDOFF_RUNNING && !handoff->exhausted &&
           handoff->in_flight < window &&
           pace_has_room(&handoff->pace, handoff->bytes_in_flight)) {
        struct store_entry entry;
        struct entry_key key;
        enum store_status status = replica_scan(
            node, buffer_bytes(&prefix), buffer_bytes(&handoff->cursor), handoff->cursor_is_taken,
            waiter_of(handoff, member, NUMBER_PLACE_NONE), &entry);
        if (status == STORE_NEED_BLOCK)
            break;
        if (status == STORE_ABSENT && !handoff->cursor_is_taken)
            forget_lost_hints(node, member);
        handoff->leaves_any |= status != STORE_OK && status != STORE_ABSENT;
        handoff->exhausted = status != STORE_OK || !entry_key_decode(entry.key, &key);
        if (!handoff->exhausted &&
            replica_is_unwritten(node, key.leaf, waiter_of(handoff, member, NUMBER_PLACE_NONE)))
            break;
        if (!handoff->exhausted && !deliver(node, member, &entry, &key))
            handoff->exhausted = handoff->leaves_any = true;
        if (handoff->exhausted)
            break;
        buffer_clear(&handoff->cursor);
        buffer_append(&handoff->cursor, entry.key);
        handoff->cursor_is_taken = true;
        if (is_inherited(node, member) || !scheduler_goes_on(&node->scheduler))
            go_on_later(node, member);
        if (!scheduler_goes_on(&node->scheduler))
            break;
    }
    buffer_deinit(&prefix);
    if (handoff->phase != HANDOFF_RUNNING || !handoff->exhausted || handoff->in_flight > 0)
        return;
    if (is_inherited(node, member) && !handoff->leaves_any) {
        hints_are_passed_on(node, member);
    } else if (!handoff->leaves_any) {
        handoff->passed_map = handoff->map;
        hints_pass_is_complete(node, member);
    }
    end_pass(node, member);
}

/* --- after the acknowledgement ---------------------------------------------------------------- */

static void free_slot(struct node *node, uint32_t member, struct handoff_slot *slot) {
    slot->state = HANDOFF_SLOT_FREE;
    handoff_at(node, member)->in_flight--;
    handoff_at(node, member)->bytes_in_flight -= slot->size;
    go_on_later(node, member);
}

/* Keeps the object for this owner of its key, which may be this node. STORE_OK: it is merged,
 * though nothing may be left of it, as when its key has been deleted since. */
static enum store_status keep_for(struct node *node, const struct placement *place, uint32_t owner,
                                  struct bytes key, struct bytes object, uint64_t waiter) {
    uint64_t heir = is_self(node, owner) ? 0 : node->member_ids[owner];
    struct replica_write write = {
        .key = key, .object = object, .target = heir, .changes_hands = true};
    struct bytes found;
    struct replica_answer kept = replica_write(node, &write);
    if (heir != 0)
        handoff_kick(node, owner);
    if (!kept.waits)
        return kept.status == PEER_OK ? STORE_OK : STORE_BUSY;
    /* If the write waits for a block, the same block wakes the caller. */
    enum store_status status =
        replica_get(node, replica_entry(node->replica, place, heir, key), waiter, &found);
    return status == STORE_NEED_BLOCK ? status : STORE_BUSY;
}

/* Keeps the member's hint for its heirs (heirs.h). It may be the last copy of a write. */
static enum store_status change_hands(struct node *node, uint32_t member, struct handoff_slot *slot,
                                      struct bytes value, uint64_t waiter) {
    struct entry_key key;
    bool valid = entry_key_decode(buffer_bytes(&slot->entry), &key);
    CHECK(valid);
    struct placement place = placement_of(node, key.key);
    struct buffer object = {0};
    buffer_append(&object, value);
    enum store_status status = STORE_OK;
    uint32_t heirs = heirs_of(node, member, &place);
    bool is_backlog = is_inherited(node, member) || hints_have_backlog(node, member);
    MARK(node, HINT_PASSED_TO_HEIRS, .member = member);
    while (slot->heirs < place.n && status == STORE_OK) {
        uint32_t heir = place.list[slot->heirs];
        bool inherits = (heirs >> slot->heirs & 1) != 0;
        if (inherits && is_backlog)
            hints_add_to_backlog(node, heir);
        if (inherits)
            status = keep_for(node, &place, heir, key.key, buffer_bytes(&object), waiter);
        slot->heirs = (uint8_t)(slot->heirs + (status == STORE_OK));
    }
    buffer_deinit(&object);
    return status;
}

static struct placement placement_of_hint(const struct node *node,
                                          const struct handoff_slot *slot) {
    struct entry_key key;
    bool valid = entry_key_decode(buffer_bytes(&slot->entry), &key);
    CHECK(valid);
    return placement_of(node, key.key);
}

static bool owns_hint(const struct node *node, uint32_t member, const struct handoff_slot *slot) {
    struct placement place = placement_of_hint(node, slot);
    return member_owns(node, place.partition, place.keyspace->key_class, member);
}

/* Removes a delivered hint, unless a newer write was merged into it meanwhile. The member has what
 * was sent all the same, so a key that is written all the time does not hold up the pass. */
static void remove_hint(struct node *node, uint32_t member, uint32_t place) {
    struct handoff *handoff = handoff_at(node, member);
    struct handoff_slot *slot = &handoff->slots[place];
    struct bytes entry = buffer_bytes(&slot->entry);
    struct bytes value = {0};
    uint64_t waiter = waiter_of(handoff, member, place);
    enum store_status status = replica_get(node, entry, waiter, &value);
    if (status == STORE_NEED_BLOCK)
        return;
    bool unchanged = status == STORE_OK && hash64(value) == slot->hash;
    bool is_delivered = unchanged || (status == STORE_OK && !is_inherited(node, member));
    MARK_IF(node, status == STORE_OK && !unchanged, HINT_CHANGED_IN_FLIGHT);
    /* Later writes have reached enough heirs by themselves. */
    bool heirs_have_it = is_inherited(node, member) && !hints_are_old(node, member);
    if (is_delivered && slot->changes_hands && !heirs_have_it) {
        enum store_status kept = change_hands(node, member, slot, value, waiter);
        /* For heirs it is tried again soon, by pass_on(): what is kept until they take over would
         * be passed on from the beginning otherwise. */
        if (kept == STORE_NEED_BLOCK || (kept != STORE_OK && is_inherited(node, member)))
            return;
        is_delivered = kept == STORE_OK;
    }
    struct placement owners = placement_of_hint(node, slot);
    if (unchanged && is_delivered && !heirs_may_change(node, member, &owners)) {
        struct store_batch batch = {.count = 1};
        batch.entries[0] = (struct store_entry){.key = entry, .removed = true};
        uint64_t sequence;
        status = replica_store_write(node, &batch, &sequence);
        if (status == STORE_OK) {
            MARK(node, HINT_REMOVED, .member = member);
            hints_uncount(node, member, slot->size);
            node->figures.hints_delivered++;
            handoff->delivered++;
        }
    }
    handoff->leaves_any |= !is_delivered;
    if (status == STORE_BUSY)
        replica_wait_for_room(node, waiter);
    else
        free_slot(node, member, slot);
}

/* What must wait stays in its slot, and is tried again soon. */
static void pass_on(struct node *node, uint32_t member) {
    struct handoff *handoff = handoff_at(node, member);
    for (uint32_t i = 0; i < HANDOFF_WINDOW && scheduler_goes_on(&node->scheduler); i++) {
        if (handoff->slots[i].state == HANDOFF_SLOT_REMOVING)
            remove_hint(node, member, i);
    }
    if (handoff->in_flight > 0)
        scheduler_wake_at(&node->scheduler, &handoff->task, GROUP_HINTS,
                          instant_after(node->now, duration_of_milliseconds(1)));
}

void handoff_continue(struct node *node, uint32_t member) {
    if (handoff_at(node, member)->phase != HANDOFF_RUNNING)
        return;
    if (is_inherited(node, member) && node->phase == NODE_SERVING)
        pass_on(node, member);
    go_on(node, member);
}

void handoff_on_timer(struct node *node, uint32_t member) {
    struct handoff *handoff = handoff_at(node, member);
    if (is_switched_off(node) || node->phase != NODE_SERVING)
        return;
    if (handoff->phase == HANDOFF_RUNNING || !has_work(node, member))
        return;
    if (!is_inherited(node, member) && !peer_is_usable(node, member)) {
        schedule(node, member, node->config.handoff_interval);
        return;
    }
    if (handoff->slots == NULL)
        handoff->slots = memory_allocate_zeroed(HANDOFF_WINDOW, sizeof *handoff->slots);
    handoff->phase = HANDOFF_RUNNING;
    handoff->map = node->map;
    hints_pass_begins(node, member);
    handoff->exhausted = handoff->leaves_any = false;
    handoff->cursor_is_taken = false;
    buffer_clear(&handoff->cursor);
    entry_key_hint_prefix(node->member_ids[member], &handoff->cursor);
    go_on_later(node, member);
}

void handoff_on_reply(struct node *node, uint32_t member, const struct peer_message *message) {
    struct handoff *handoff = handoff_at(node, member);
    uint32_t place = number_place(message->request);
    if (handoff->phase != HANDOFF_RUNNING || number_member(message->request) != member ||
        number_generation(message->request) != (handoff->pass & 0xffffff) ||
        place >= HANDOFF_WINDOW || handoff->slots[place].state != HANDOFF_SLOT_SENT)
        return;
    pace_answered(&handoff->pace, handoff->slots[place].size, handoff->slots[place].sent_at,
                  node->now);
    struct handoff_slot *slot = &handoff->slots[place];
    bool durable = message->status == PEER_OK && (message->flags & PEER_FLAG_DURABLE) != 0;
    bool is_no_owner = (message->status == PEER_REFUSED || message->status == PEER_OTHER_MAP) &&
                       !owns_hint(node, member, slot);
    MARK_IF(node, is_no_owner, HINT_TARGET_IS_NO_OWNER);
    if (durable || is_no_owner) {
        struct placement owners = placement_of_hint(node, slot);
        slot->changes_hands |= heirs_are_needed(node, member, &owners, handoff->passed_map);
        handoff->slots[place].state = HANDOFF_SLOT_REMOVING;
        remove_hint(node, member, place);
        return;
    }
    MARK(node, HINT_DELIVERY_REFUSED);
    /* It has trouble of its own: the rest can wait for the next pass. */
    handoff->exhausted = handoff->leaves_any = true;
    free_slot(node, member, &handoff->slots[place]);
}

static void use_block(struct node *node, uint64_t waiter) {
    uint32_t member = number_member(waiter);
    if (is_self(node, member))
        orphan_hints_continue(node);
    if (!is_member(node, member) || is_self(node, member))
        return;
    struct handoff *handoff = handoff_at(node, member);
    if (handoff->phase != HANDOFF_RUNNING ||
        number_generation(waiter) != (handoff->pass & 0xffffff))
        return;
    uint32_t place = number_place(waiter);
    if (place == NUMBER_PLACE_NONE)
        go_on(node, member);
    else if (place < HANDOFF_WINDOW && handoff->slots[place].state == HANDOFF_SLOT_REMOVING)
        remove_hint(node, member, place);
}

void handoff_wake(struct node *node, uint64_t waiter) {
    scheduler_enter(&node->scheduler, GROUP_HINTS);
    use_block(node, waiter);
    scheduler_leave(&node->scheduler);
}

void handoff_deinit(struct handoff *handoff) {
    buffer_deinit(&handoff->cursor);
    for (uint32_t i = 0; handoff->slots != NULL && i < HANDOFF_WINDOW; i++)
        buffer_deinit(&handoff->slots[i].entry);
    memory_release(handoff->slots);
}
