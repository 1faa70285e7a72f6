#include "engine/node/replica/reaper.h"

#include "engine/base/mark.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

enum { COUNTED_IN_STEP = 512, RETRY_MILLISECONDS = 100 };

void reaper_init(struct node *node) {
    node->replica->reaper = (struct reaper){.timer = {.kind = TIMER_REAPER}};
}

void reaper_deinit(struct reaper *reaper) {
    buffer_deinit(&reaper->cursor);
    buffer_deinit(&reaper->grave);
    buffer_deinit(&reaper->entry);
    *reaper = (struct reaper){0};
}

static void schedule(struct node *node, struct duration after) {
    deadlines_set(&node->deadlines, &node->replica->reaper.timer, instant_after(node->now, after));
}

void reaper_kick(struct node *node) {
    if (node->replica->reaper.timer.position == 0)
        schedule(node, duration_of_microseconds(REAPER_PAUSE_MICROSECONDS));
}

/* Another one for each walk: what a former one waited for is not gone on with. */
static uint64_t waiter_of(const struct reaper *reaper) {
    return (uint64_t)NUMBER_REAPER << 56 | reaper->walks;
}

static void begin_anew(struct reaper *reaper) {
    buffer_clear(&reaper->cursor);
    reaper->walks++;
}

/* While it waits for a block it may have passed removed entries, and does not look back. */
static bool is_passed(const struct node *node, struct bytes grave) {
    const struct reaper *reaper = &node->replica->reaper;
    return bytes_compare(grave, buffer_bytes(&reaper->cursor)) <= 0 ||
           bytes_compare(grave, store_scan_position(node->store, waiter_of(reaper))) < 0;
}

/* --- digging ---------------------------------------------------------------------------------- */

struct timestamp reaper_newest_tombstone(const struct object *object) {
    struct timestamp newest = {0};
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if ((sibling->flags & SIBLING_TOMBSTONE) != 0 && sibling->at.value > newest.value)
            newest = sibling->at;
    }
    return newest;
}

void reaper_add_grave(struct node *node, const struct placement *place, struct bytes key,
                      const struct object *object, struct timestamp before,
                      struct store_batch *batch, struct buffer *grave) {
    struct timestamp newest = reaper_newest_tombstone(object);
    if (newest.value == 0 || newest.value == before.value)
        return;
    entry_key_encode(&(struct entry_key){.space = ENTRY_GRAVE,
                                         .at = newest.value,
                                         .partition = place->partition,
                                         .leaf = place->leaf,
                                         .key = key},
                     grave);
    batch->entries[batch->count++] = (struct store_entry){.key = buffer_bytes(grave)};
    /* Where clocks differ, what it deleted may have a later timestamp than the delete itself, but
     * not than this clock. */
    horizon_want(node, newest);
    horizon_want(node, node->clock.last);
}

const struct store_entry *reaper_grave_in(const struct store_batch *batch) {
    for (uint32_t i = 0; i < batch->count; i++) {
        if (batch->entries[i].key.data[0] == ENTRY_GRAVE)
            return &batch->entries[i];
    }
    return NULL;
}

void reaper_note_write(struct node *node, const struct store_batch *batch) {
    struct reaper *reaper = &node->replica->reaper;
    const struct store_entry *grave = reaper_grave_in(batch);
    if (grave == NULL || grave->removed)
        return;
    bool is_left_out = is_passed(node, grave->key);
    reaper->graves += reaper->is_counted || is_left_out;
    MARK_IF(node, reaper->is_counted && is_left_out, TOMBSTONE_BEHIND_CURSOR);
    if (reaper->is_counted && is_left_out)
        begin_anew(reaper);
}

enum store_status reaper_dig_again(struct node *node, struct bytes key,
                                   const struct object *object) {
    struct placement place = placement_of(node, key);
    struct store_batch batch = {0};
    struct buffer grave = {0};
    reaper_add_grave(node, &place, key, object, (struct timestamp){0}, &batch, &grave);
    expiry_index(node, &place, key, 0, object, &batch);
    uint64_t sequence;
    enum store_status status =
        batch.count == 0 ? STORE_OK : replica_store_write(node, &batch, &sequence);
    buffer_deinit(&grave);
    return status;
}

void reaper_count_again(struct node *node) {
    struct reaper *reaper = &node->replica->reaper;
    reaper->is_counted = false;
    reaper->graves = 0;
    begin_anew(reaper);
    reaper_kick(node);
}

/* --- walking ---------------------------------------------------------------------------------- */

/* The first grave after the cursor. */
static enum store_status next_grave(struct node *node, struct store_entry *entry) {
    static const uint8_t PREFIX = ENTRY_GRAVE;
    struct bytes prefix = bytes_of(&PREFIX, 1);
    struct bytes cursor = buffer_bytes(&node->replica->reaper.cursor);
    return store_scan(node->store, prefix, cursor.size == 0 ? prefix : cursor, cursor.size > 0,
                      waiter_of(&node->replica->reaper), entry, node->effects);
}

static void pass(struct reaper *reaper, struct bytes grave) {
    buffer_clear(&reaper->cursor);
    buffer_append(&reaper->cursor, grave);
}

/* STORE_ABSENT when all are counted. */
static enum store_status count_graves(struct node *node) {
    enum store_status status = STORE_OK;
    for (uint32_t i = 0; i < COUNTED_IN_STEP && status == STORE_OK; i++) {
        struct store_entry entry;
        status = next_grave(node, &entry);
        if (status != STORE_OK)
            break;
        node->replica->reaper.graves++;
        pass(&node->replica->reaper, entry.key);
    }
    return status;
}

/* --- removing --------------------------------------------------------------------------------- */

/* Takes the tombstones out that the horizon has passed. */
static uint32_t drop_tombstones(struct object *object, struct timestamp horizon) {
    uint32_t kept = 0;
    uint32_t count = object->sibling_count;
    for (uint32_t i = 0; i < count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if (!object_is_forgettable(sibling, horizon))
            object->siblings[kept++] = *sibling;
    }
    object->sibling_count = kept;
    return count - kept;
}

/* What is left of the object that a grave points at goes into the batch. */
static enum store_status add_rest(struct node *node, const struct entry_key *grave,
                                  struct bytes found, struct timestamp horizon,
                                  struct store_batch *batch, struct buffer *rest) {
    struct object object;
    if (found.size == 0 || !object_decode(found, &object))
        return STORE_OK;
    uint64_t digest = object_digest(&object, grave->key);
    uint32_t dropped = drop_tombstones(&object, horizon);
    bool is_gone = object.sibling_count == 0;
    if (dropped == 0)
        return STORE_OK;
    uint64_t rest_digest = object_digest(&object, grave->key);
    /* Encoded before anything is written: the object's values are borrowed from the store. */
    if (!is_gone)
        object_encode(&object, rest);
    enum store_status status = horizon_note_removal(node, (struct timestamp){grave->at});
    if (status != STORE_OK)
        return status;
    struct placement place = placement_of(node, grave->key);
    batch->entries[batch->count++] =
        (struct store_entry){.key = buffer_bytes(&node->replica->reaper.entry),
                             .value = buffer_bytes(rest),
                             .removed = is_gone};
    batch->has_tally = true;
    batch->tally.tally = tally_of(node, &place);
    batch->tally.digest = digest ^ rest_digest;
    MARK(node, TOMBSTONE_COLLECTED, .key = grave->key, .number = horizon.value);
    MARK_IF(node, !is_gone, TOMBSTONE_COLLECTED_BESIDE_VALUE);
    node->replica->reaper.removed += dropped;
    return STORE_OK;
}

/* Removes the grave and its tombstones in one batch. STORE_CORRUPT: both must stay for now. */
static enum store_status bury(struct node *node, const struct entry_key *grave,
                              struct timestamp horizon) {
    struct reaper *reaper = &node->replica->reaper;
    struct entry_key data = *grave;
    data.space = ENTRY_DATA;
    buffer_clear(&reaper->entry);
    entry_key_encode(&data, &reaper->entry);
    struct bytes found = {0};
    struct placement place = placement_of(node, grave->key);
    enum store_status status =
        replica_get_to_collect(node, &place, grave->key, waiter_of(reaper), &found);
    if (status != STORE_OK && status != STORE_ABSENT)
        return status;
    struct store_batch batch = {0};
    struct buffer rest = {0};
    uint64_t removed = reaper->removed;
    if (status == STORE_OK)
        status = add_rest(node, grave, found, horizon, &batch, &rest);
    else
        status = STORE_OK;
    batch.entries[batch.count++] =
        (struct store_entry){.key = buffer_bytes(&reaper->grave), .removed = true};
    uint64_t sequence;
    if (status == STORE_OK)
        status = replica_store_write(node, &batch, &sequence);
    if (status != STORE_OK)
        reaper->removed = removed;
    buffer_deinit(&rest);
    return status;
}

/* STORE_ABSENT when no grave is left that the horizon has passed. */
static enum store_status reap_next(struct node *node, struct timestamp horizon) {
    struct reaper *reaper = &node->replica->reaper;
    struct store_entry entry;
    enum store_status status = next_grave(node, &entry);
    if (status == STORE_ABSENT)
        reaper->graves = 0; /* some were counted twice, or lost with a part of the disk */
    if (status != STORE_OK)
        return status;
    buffer_clear(&reaper->grave);
    buffer_append(&reaper->grave, entry.key);
    struct entry_key grave;
    bool is_grave = entry_key_decode(buffer_bytes(&reaper->grave), &grave);
    CHECK(is_grave);
    if (grave.at > horizon.value)
        return STORE_ABSENT;
    status = bury(node, &grave, horizon);
    if (status != STORE_OK && status != STORE_CORRUPT)
        return status;
    reaper->graves -= status == STORE_OK && reaper->graves > 0;
    pass(reaper, buffer_bytes(&reaper->grave));
    return STORE_OK;
}

/* Not beyond what this node knows itself: while a part of its disk is lost that is nothing. */
static enum store_status reap(struct node *node) {
    struct timestamp horizon = node->replica->horizon.reached;
    MARK_IF(node, horizon.value > node->replica->horizon.known_least.value,
            GC_LIMITED_BY_KNOWLEDGE);
    if (horizon.value > node->replica->horizon.known_least.value)
        horizon = node->replica->horizon.known_least;
    enum store_status status = STORE_OK;
    for (uint32_t i = 0; i < REAPER_SLICE && status == STORE_OK; i++)
        status = reap_next(node, horizon);
    return status;
}

static enum store_status walk_graves(struct node *node) {
    struct reaper *reaper = &node->replica->reaper;
    enum store_status status = reaper->is_counted ? reap(node) : count_graves(node);
    if (status == STORE_ABSENT && !reaper->is_counted) {
        reaper->is_counted = true;
        if (reaper->graves == 0)
            horizon_want_nothing(node);
        begin_anew(reaper);
        status = STORE_OK;
    }
    return status;
}

static bool has_failed(enum store_status status) {
    return status != STORE_OK && status != STORE_ABSENT && status != STORE_NEED_BLOCK;
}

void reaper_on_timer(struct node *node) {
    if (node->phase != NODE_SERVING)
        return;
    enum store_status graves = walk_graves(node);
    enum store_status deadlines = expiry_walk(node);
    if (graves == STORE_OK || deadlines == STORE_OK)
        schedule(node, duration_of_microseconds(REAPER_PAUSE_MICROSECONDS));
    else if (has_failed(graves) || has_failed(deadlines))
        schedule(node, duration_of_milliseconds(RETRY_MILLISECONDS));
}
