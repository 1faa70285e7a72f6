/* The walk over the index of deadlines. The objects lie all over the store, so most visits wait for
 * a block. One at a time would not keep up with the clients that write them. */
#include "engine/node/replica/expiry.h"

#include "engine/base/mark.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"

/* A waiter is the reaper's, with this bit, the place of a visit and the number of the walk. */
enum { WAITER_BIT = 55, WAITER_PLACE_AT = 40, PLACE_OF_SCAN = EXPIRY_VISITS_MAX };
enum { SLICE_MAX = 8 * REAPER_SLICE, SLICE_AFTER_BLOCK = 2 };

static uint64_t waiter_of(const struct expiry_walk *walk, uint64_t place) {
    return (uint64_t)NUMBER_REAPER << 56 | (uint64_t)1 << WAITER_BIT | place << WAITER_PLACE_AT |
           walk->number;
}

static void leave(struct expiry_walk *walk, uint64_t due) {
    walk->first_left = due < walk->first_left ? due : walk->first_left;
}

/* --- one entry -------------------------------------------------------------------------------- */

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

static enum store_status remove_stale_entry(struct node *node, struct bytes name) {
    struct store_batch batch = {.count = 1};
    batch.entries[0] = (struct store_entry){.key = name, .removed = true};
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
        leave(&expiry->walk, entry->at);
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

/* The object may have changed since the entry was read, so only the object counts. */
static enum store_status visit_entry(struct node *node, struct bytes name, uint64_t waiter) {
    struct entry_key entry;
    if (!entry_key_decode(name, &entry))
        return remove_stale_entry(node, name);
    struct placement place = placement_of(node, entry.key);
    struct bytes found = {0};
    enum store_status status = replica_get_to_collect(node, &place, entry.key, waiter, &found);
    if (status != STORE_OK && status != STORE_ABSENT)
        return status == STORE_CORRUPT ? STORE_OK : status;
    struct object object;
    if (status == STORE_ABSENT || !object_decode(found, &object) || expiry_due(&object) != entry.at)
        return remove_stale_entry(node, name);
    uint64_t digest = object_digest(&object, entry.key);
    if (drop_expired(node, &object))
        return store_rest(node, &entry, &object, digest);
    MARK(node, EXPIRED_CHANGED_SINCE_CUTOFF);
    leave(&node->replica->expiry.walk, entry.at);
    return STORE_OK;
}

/* --- the walk --------------------------------------------------------------------------------- */

void expiry_walk_begin(struct node *node) {
    struct expiry *expiry = &node->replica->expiry;
    struct expiry_walk *walk = &expiry->walk;
    walk->phase = WALK_SCANNING;
    walk->removes = expiry->has_new_cutoff;
    expiry->has_new_cutoff = false;
    walk->number++;
    walk->first_left = UINT64_MAX;
    /* Before the first entry the store has only markers of removed ones to pass over. */
    walk->reached = expiry->first_due;
    buffer_clear(&walk->cursor);
    entry_key_encode(&(struct entry_key){.space = ENTRY_DEADLINE,
                                         .at = walk->reached - (walk->reached > 0),
                                         .partition = UINT16_MAX},
                     &walk->cursor);
    reaper_kick(node);
}

/* Gives the next entry to a free visit, or ends the scan. */
static enum store_status scan_next(struct node *node, struct expiry_visit *visit) {
    static const uint8_t PREFIX = ENTRY_DEADLINE;
    struct expiry *expiry = &node->replica->expiry;
    struct expiry_walk *walk = &expiry->walk;
    struct store_entry stored;
    enum store_status status =
        store_scan(node->store, bytes_of(&PREFIX, 1), buffer_bytes(&walk->cursor), true,
                   waiter_of(walk, PLACE_OF_SCAN), &stored, node->effects);
    if (status == STORE_NEED_BLOCK)
        walk->phase = WALK_SCAN_WAITS;
    if (status == STORE_ABSENT)
        walk->phase = WALK_FINISHING;
    if (status != STORE_OK)
        return status == STORE_ABSENT || status == STORE_NEED_BLOCK ? STORE_OK : status;
    struct entry_key entry = {.at = walk->reached};
    if (entry_key_decode(stored.key, &entry) &&
        (!walk->removes || entry.at >= expiry->passed.wall.milliseconds ||
         !expiry_knows(node, &expiry->passed))) {
        leave(walk, entry.at);
        walk->phase = WALK_FINISHING;
        return STORE_OK;
    }
    visit->state = VISIT_READY;
    visit->due = walk->reached = entry.at;
    buffer_clear(&visit->entry);
    buffer_append(&visit->entry, stored.key);
    buffer_clear(&walk->cursor);
    buffer_append(&walk->cursor, buffer_bytes(&visit->entry));
    return STORE_OK;
}

/* Visits entries in one place until it must wait, or the budget is used up. */
static enum store_status work(struct node *node, uint32_t place, uint64_t *budget) {
    struct expiry_walk *walk = &node->replica->expiry.walk;
    struct expiry_visit *visit = &walk->visits[place];
    for (; *budget > 0; --*budget) {
        enum store_status status = STORE_OK;
        if (visit->state == VISIT_FREE && walk->phase == WALK_SCANNING)
            status = scan_next(node, visit);
        if (visit->state != VISIT_READY)
            return status;
        status = visit_entry(node, buffer_bytes(&visit->entry), waiter_of(walk, place));
        if (status != STORE_OK && status != STORE_NEED_BLOCK)
            return status;
        visit->state = status == STORE_OK ? VISIT_FREE : VISIT_WAITS;
    }
    return STORE_OK;
}

/* So that the lag shrinks while a long walk goes on. False when nothing is left to do. */
static bool note_progress(struct expiry *expiry) {
    const struct expiry_walk *walk = &expiry->walk;
    bool goes_on = walk->phase != WALK_FINISHING;
    uint64_t first = goes_on && walk->reached < walk->first_left ? walk->reached : walk->first_left;
    for (uint32_t i = 0; i < EXPIRY_VISITS_MAX; i++) {
        if (walk->visits[i].state == VISIT_FREE)
            continue;
        first = walk->visits[i].due < first ? walk->visits[i].due : first;
        goes_on = true;
    }
    expiry->first_due = first;
    return goes_on;
}

enum store_status expiry_walk(struct node *node) {
    struct expiry *expiry = &node->replica->expiry;
    struct expiry_walk *walk = &expiry->walk;
    /* However busy the node is, it removes more than its clients add. */
    uint64_t budget = walk->added < SLICE_MAX / 2 ? REAPER_SLICE + 2 * walk->added : SLICE_MAX;
    walk->added = 0;
    if (walk->phase == WALK_IDLE)
        return STORE_ABSENT;
    enum store_status status = STORE_OK;
    for (uint32_t place = 0; place < EXPIRY_VISITS_MAX && status == STORE_OK; place++)
        status = work(node, place, &budget);
    if (note_progress(expiry))
        return status == STORE_OK && budget > 0 ? STORE_NEED_BLOCK : status;
    walk->phase = WALK_IDLE;
    expiry_note_cutoff(node);
    return STORE_ABSENT;
}

void expiry_wake(struct node *node, uint64_t waiter) {
    struct expiry_walk *walk = &node->replica->expiry.walk;
    uint32_t place = (uint8_t)(waiter >> WAITER_PLACE_AT);
    if (place > PLACE_OF_SCAN || waiter != waiter_of(walk, place))
        return;
    if (place == PLACE_OF_SCAN && walk->phase == WALK_SCAN_WAITS)
        walk->phase = WALK_SCANNING;
    if (place == PLACE_OF_SCAN || walk->visits[place].state != VISIT_WAITS)
        return;
    walk->visits[place].state = VISIT_READY;
    /* At once, while the block is at hand. What fails is tried again on the timer. */
    uint64_t budget = SLICE_AFTER_BLOCK;
    if (node->phase == NODE_SERVING)
        (void)work(node, place, &budget);
}
