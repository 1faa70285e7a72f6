#include "engine/node/replica/expiry.h"

#include "engine/base/mark.h"
#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

void expiry_deinit(struct expiry *expiry) {
    buffer_deinit(&expiry->cursor);
    buffer_deinit(&expiry->entry);
    buffer_deinit(&expiry->old_name);
    buffer_deinit(&expiry->new_name);
}

static uint64_t least(uint64_t left, uint64_t right) {
    return left < right ? left : right;
}

/* --- the index -------------------------------------------------------------------------------- */

enum { STEPS_IN_LIFETIME = 16, STEP_MILLISECONDS_MAX = 1 << 16 };

/* Rounds up by at most a sixteenth of the lifetime, and about a minute. So a key whose deadline is
 * pushed back all the time seldom moves its entry. */
static uint64_t round_deadline(uint64_t deadline, struct timestamp changed) {
    uint64_t written = changed.value >> TIMESTAMP_LOGICAL_BITS;
    uint64_t lifetime = deadline > written ? deadline - written : 0;
    uint64_t step = least(lifetime / STEPS_IN_LIFETIME, STEP_MILLISECONDS_MAX);
    return step == 0 ? deadline : deadline | (UINT64_MAX >> __builtin_clzll(step) >> 1);
}

uint64_t expiry_due(const struct object *object) {
    uint64_t due = 0;
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if (sibling_is_plain(sibling) || (sibling->flags & (SIBLING_TOMBSTONE | SIBLING_OVERTAKEN)))
            continue;
        uint64_t deadline = sibling_deadline(sibling);
        if (deadline == DEADLINE_NONE)
            continue;
        uint64_t rounded = round_deadline(deadline, sibling_last_change(sibling));
        due = due == 0 ? rounded : least(due, rounded);
    }
    return due;
}

static struct bytes name_entry(struct buffer *name, uint64_t due, const struct placement *place,
                               struct bytes key) {
    buffer_clear(name);
    entry_key_encode(&(struct entry_key){.space = ENTRY_DEADLINE,
                                         .at = due,
                                         .partition = place->partition,
                                         .leaf = place->leaf,
                                         .key = key},
                     name);
    return buffer_bytes(name);
}

void expiry_index(struct node *node, const struct placement *place, struct bytes key,
                  uint64_t due_before, const struct object *object, struct store_batch *batch) {
    struct expiry *expiry = &node->replica->expiry;
    uint64_t due = expiry_due(object);
    if (due == due_before)
        return;
    if (due_before != 0)
        batch->entries[batch->count++] = (struct store_entry){
            .key = name_entry(&expiry->old_name, due_before, place, key), .removed = true};
    if (due == 0)
        return;
    batch->entries[batch->count++] =
        (struct store_entry){.key = name_entry(&expiry->new_name, due, place, key)};
    expiry->first_due = least(expiry->first_due, due);
    expiry->first_left = least(expiry->first_left, due);
}

/* --- the cutoff ------------------------------------------------------------------------------- */

static struct wall_time wall_of(const struct node *node, uint32_t member) {
    return is_self(node, member) ? node->wall : node->peers->members[member]->skew.told;
}

/* The clock of a member that is away stands still. That of one never heard of is 0. */
static uint32_t slowest_member(const struct node *node) {
    uint32_t slowest = node->self;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (wall_of(node, member).milliseconds < wall_of(node, slowest).milliseconds)
            slowest = member;
    }
    return slowest;
}

/* What the node knows can shrink: by damage, or when it gains a partition. */
static bool is_known(const struct node *node, const struct expiry_cutoff *cutoff) {
    const struct horizon *horizon = &node->replica->horizon;
    struct timestamp known = timestamp_earlier(horizon->reached, horizon->known_least);
    return cutoff->wall.milliseconds != 0 && !timestamp_is_later(cutoff->noted_at, known);
}

bool expiry_has_passed(const struct node *node, const struct sibling *sibling) {
    const struct expiry_cutoff *passed = &node->replica->expiry.passed;
    return !sibling_is_plain(sibling) && sibling_has_expired(sibling, passed->wall) &&
           !timestamp_is_later(sibling_last_change(sibling), passed->noted_at) &&
           is_known(node, passed);
}

/* Clocks that were all ahead have been set back: what they showed then says nothing of now. */
static void follow_clocks_back(struct node *node, struct expiry_cutoff *cutoff,
                               struct wall_time slowest) {
    if (slowest.milliseconds == 0 || slowest.milliseconds >= cutoff->wall.milliseconds)
        return;
    MARK(node, EXPIRY_CUTOFF_SET_BACK);
    cutoff->wall = slowest;
}

static void begin_walk(struct node *node) {
    struct expiry *expiry = &node->replica->expiry;
    expiry->is_walking = true;
    expiry->is_removing = expiry->has_new_cutoff;
    expiry->has_new_cutoff = false;
    expiry->walks++;
    expiry->first_left = UINT64_MAX;
    /* Before this the store has only markers of removed entries to pass over. */
    (void)name_entry(&expiry->cursor, expiry->first_due > 0 ? expiry->first_due - 1 : 0,
                     &(struct placement){.partition = UINT16_MAX}, (struct bytes){0});
    reaper_kick(node);
}

void expiry_start(struct node *node) {
    if (store_was_born(node->store))
        node->replica->expiry.first_due = UINT64_MAX;
    else
        begin_walk(node);
}

void expiry_on_watermark(struct node *node) {
    struct expiry *expiry = &node->replica->expiry;
    struct wall_time slowest = wall_of(node, slowest_member(node));
    follow_clocks_back(node, &expiry->pending, slowest);
    follow_clocks_back(node, &expiry->passed, slowest);
    if (is_known(node, &expiry->pending)) {
        MARK(node, EXPIRY_CUTOFF_PASSED, .number = expiry->pending.wall.milliseconds);
        expiry->passed = expiry->pending;
        expiry->pending = (struct expiry_cutoff){0};
        expiry->has_new_cutoff = true;
    }
    if (expiry->pending.wall.milliseconds != 0)
        horizon_want(node, expiry->pending.noted_at);
    /* Without a new cutoff the walk only looks whether the first entry is still there. */
    if (!expiry->is_walking && expiry->first_due < node->wall.milliseconds)
        begin_walk(node);
}

/* A promise costs every member a durable write, so only an entry that is due asks for one. */
static void end_walk(struct node *node) {
    struct expiry *expiry = &node->replica->expiry;
    struct wall_time slowest = wall_of(node, slowest_member(node));
    expiry->is_walking = false;
    expiry->first_due = expiry->first_left;
    bool is_due = expiry->first_due < slowest.milliseconds;
    MARK_IF(node, !is_due && expiry_lag_milliseconds(node) > 0, EXPIRY_WAITS_FOR_CLOCK);
    if (!is_due || expiry->pending.wall.milliseconds != 0)
        return;
    expiry->pending.wall = slowest;
    expiry->pending.noted_at = logical_clock_tick(&node->clock, node->wall);
    horizon_want(node, expiry->pending.noted_at);
}

/* --- removal ---------------------------------------------------------------------------------- */

/* The reaper's own waiters have this bit clear. */
static uint64_t waiter_of(const struct expiry *expiry) {
    return (uint64_t)NUMBER_REAPER << 56 | (uint64_t)1 << 55 | expiry->walks;
}

/* What an expired generation hides is older than it, and goes with it. False if none has gone. */
static bool drop_expired(const struct node *node, struct object *object) {
    uint32_t kept = 0;
    bool has_dropped = false;
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if (object_is_forgettable(sibling, node->replica->expiry.passed.noted_at))
            continue;
        if (expiry_has_passed(node, sibling))
            has_dropped = true;
        else
            object->siblings[kept++] = *sibling;
    }
    object->sibling_count = kept;
    return has_dropped;
}

static enum store_status remove_stale_entry(struct node *node) {
    struct store_batch batch = {.count = 1};
    batch.entries[0] =
        (struct store_entry){.key = buffer_bytes(&node->replica->expiry.entry), .removed = true};
    uint64_t sequence;
    MARK(node, EXPIRY_ENTRY_STALE);
    return replica_store_collect(node, &batch, &sequence);
}

/* Stores what is left of an object, which borrows from the store until it is encoded. */
static enum store_status store_rest(struct node *node, const struct entry_key *entry,
                                    const struct object *rest, uint64_t digest_before) {
    struct expiry *expiry = &node->replica->expiry;
    struct placement place = placement_of(node, entry->key);
    struct buffer encoded = {0};
    if (rest->sibling_count > 0)
        object_encode(rest, &encoded);
    bool is_key_gone = object_live_count(rest) == 0;
    struct store_batch batch = {.count = 1, .has_tally = true};
    batch.entries[0] =
        (struct store_entry){.key = replica_entry(node->replica, &place, 0, entry->key),
                             .value = buffer_bytes(&encoded),
                             .removed = rest->sibling_count == 0};
    batch.tally = (struct tally_change){.tally = tally_of(node, &place),
                                        .digest = digest_before ^ object_digest(rest, entry->key),
                                        .count = -(int64_t)is_key_gone};
    expiry_index(node, &place, entry->key, entry->at, rest, &batch);
    if (expiry_due(rest) == entry->at)
        expiry->first_left = least(expiry->first_left, entry->at);
    /* From now on only what the node knows keeps out the values that the generation hid. */
    enum store_status status = horizon_note_removal(node, expiry->passed.noted_at);
    uint64_t sequence;
    if (status == STORE_OK)
        status = replica_store_collect(node, &batch, &sequence);
    if (status == STORE_OK) {
        MARK(node, EXPIRED_REMOVED, .key = entry->key, .number = expiry->passed.wall.milliseconds,
             .other = expiry->passed.noted_at.value);
        MARK_IF(node, !is_key_gone, EXPIRED_REMOVED_BESIDE_VALUE);
        expiry->removed += is_key_gone;
    }
    buffer_deinit(&encoded);
    return status;
}

static enum store_status visit(struct node *node, const struct entry_key *entry) {
    struct expiry *expiry = &node->replica->expiry;
    struct placement place = placement_of(node, entry->key);
    struct bytes found = {0};
    enum store_status status = replica_get(
        node, replica_entry(node->replica, &place, 0, entry->key), waiter_of(expiry), &found);
    if (status != STORE_OK && status != STORE_ABSENT)
        return status;
    struct object object;
    if (status == STORE_ABSENT || !object_decode(found, &object) ||
        expiry_due(&object) != entry->at)
        return remove_stale_entry(node);
    uint64_t digest = object_digest(&object, entry->key);
    if (drop_expired(node, &object))
        return store_rest(node, entry, &object, digest);
    MARK(node, EXPIRED_CHANGED_SINCE_CUTOFF);
    expiry->first_left = least(expiry->first_left, entry->at);
    return STORE_OK;
}

/* STORE_ABSENT when the walk is over. */
static enum store_status visit_next(struct node *node) {
    static const uint8_t PREFIX = ENTRY_DEADLINE;
    struct expiry *expiry = &node->replica->expiry;
    struct store_entry stored;
    enum store_status status =
        store_scan(node->store, bytes_of(&PREFIX, 1), buffer_bytes(&expiry->cursor), true,
                   waiter_of(expiry), &stored, node->effects);
    if (status != STORE_OK)
        return status;
    buffer_clear(&expiry->entry);
    buffer_append(&expiry->entry, stored.key);
    struct entry_key entry;
    if (!entry_key_decode(buffer_bytes(&expiry->entry), &entry))
        return remove_stale_entry(node);
    if (!expiry->is_removing || entry.at >= expiry->passed.wall.milliseconds ||
        !is_known(node, &expiry->passed)) {
        expiry->first_left = least(expiry->first_left, entry.at);
        return STORE_ABSENT;
    }
    /* So that the lag shrinks while a long walk goes on. */
    expiry->first_due = least(expiry->first_left, entry.at);
    status = visit(node, &entry);
    if (status == STORE_OK) {
        buffer_clear(&expiry->cursor);
        buffer_append(&expiry->cursor, buffer_bytes(&expiry->entry));
    }
    return status;
}

enum store_status expiry_walk(struct node *node) {
    if (!node->replica->expiry.is_walking)
        return STORE_ABSENT;
    enum store_status status = STORE_OK;
    for (uint32_t i = 0; i < REAPER_SLICE && status == STORE_OK; i++)
        status = visit_next(node);
    if (status == STORE_ABSENT)
        end_walk(node);
    return status;
}

/* --- for operators ---------------------------------------------------------------------------- */

uint64_t expiry_removed(const struct node *node) {
    return node->replica->expiry.removed;
}

uint64_t expiry_lag_milliseconds(const struct node *node) {
    uint64_t first = node->replica->expiry.first_due;
    return first == 0 || first >= node->wall.milliseconds ? 0 : node->wall.milliseconds - first;
}

/* With default settings a healthy cluster stays well below this. */
enum { LAG_USUAL_MILLISECONDS = 10 * 60 * 1000 };

void expiry_explain(struct node *node, struct buffer *to) {
    if (expiry_lag_milliseconds(node) == 0)
        return;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        enum member_status status = membership_status(node->membership, member);
        if (is_self(node, member) || status == MEMBER_ALIVE)
            continue;
        buffer_append(to, node->members[member].name);
        text_append(to, status == MEMBER_UNKNOWN ? " was never met" : " is away");
        return;
    }
    if (expiry_lag_milliseconds(node) < LAG_USUAL_MILLISECONDS)
        return;
    uint32_t slowest = slowest_member(node);
    if (wall_of(node, slowest).milliseconds > node->replica->expiry.first_due) {
        horizon_explain(node, to);
        return;
    }
    buffer_append(to, node->members[slowest].name);
    text_append(to, " has a clock that is behind, or does not reach this node");
}
