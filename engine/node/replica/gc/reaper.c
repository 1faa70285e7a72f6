#include "engine/node/replica/gc/reaper.h"

#include "engine/base/mark.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

void reaper_deinit(struct reaper *reaper) {
    index_walk_deinit(&reaper->walk);
    buffer_deinit(&reaper->entry);
}

static struct timestamp limit_of(const struct node *node) {
    return horizon_removal_limit(&node->replica->horizon);
}

/* No further than necessary, because the skipped graves of a long outage are many. */
static void step_back(struct reaper *reaper, uint64_t to) {
    uint64_t earliest = index_walk_earliest(&reaper->walk);
    earliest = reaper->walk.reached < earliest ? reaper->walk.reached : earliest;
    index_walk_rewind(&reaper->walk, to < earliest ? to : earliest);
}

void reaper_kick(struct node *node) {
    struct reaper *reaper = &node->replica->reaper;
    if (reaper->is_counted && reaper->first_skipped <= limit_of(node).value) {
        step_back(reaper, reaper->first_skipped);
        reaper->first_skipped = UINT64_MAX;
    }
    index_walk_resume(node, &reaper->walk);
}

void reaper_revisit(struct node *node, struct timestamp from) {
    struct reaper *reaper = &node->replica->reaper;
    if (reaper->is_counted && reaper->first_skipped != UINT64_MAX)
        step_back(reaper, from.value);
    reaper_kick(node);
}

static void rewind_walk(struct node *node) {
    index_walk_rewind(&node->replica->reaper.walk, 0);
    reaper_kick(node);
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

/* Collection writes before it frees, so tombstones that had taken all of the reserve would stay. */
bool gc_admits_delete(struct node *node, struct bytes key, size_t old_size, size_t size) {
    enum { TOMBSTONE_BYTES = 64 /* beside the key, here and in its grave */, RESERVE_ONE_IN = 4 };
    uint64_t cost = 2 * key.size + TOMBSTONE_BYTES;
    uint64_t waiting = node->replica->reaper.graves * cost;
    return old_size >= size + cost ||
           waiting <= store_reserve_bytes(node->store) / RESERVE_ONE_IN ||
           store_admits_data(node->store);
}

const struct store_entry *gc_tombstone_entry_in(const struct store_batch *batch) {
    for (uint32_t i = 0; i < batch->count; i++) {
        if (batch->entries[i].key.data[0] == ENTRY_GRAVE)
            return &batch->entries[i];
    }
    return NULL;
}

void gc_on_write(struct node *node, const struct store_batch *batch) {
    struct reaper *reaper = &node->replica->reaper;
    const struct store_entry *grave = gc_tombstone_entry_in(batch);
    if (grave == NULL || grave->removed)
        return;
    bool is_left_out = index_walk_has_passed(node, &reaper->walk, grave->key);
    reaper->graves += reaper->is_counted || is_left_out;
    MARK_IF(node, reaper->is_counted && is_left_out, TOMBSTONE_BEHIND_CURSOR);
    bool rewinds = reaper->is_counted && is_left_out;
    struct entry_key late;
    if (rewinds && reaper->first_skipped != UINT64_MAX && entry_key_decode(grave->key, &late))
        step_back(reaper, late.at);
    else if (rewinds)
        index_walk_rewind(&reaper->walk, 0);
    bool has_met_end = reaper->walk.scan_has_ended && reaper->walk.ended_at == UINT64_MAX;
    if (reaper->walk.is_running && (rewinds || has_met_end))
        reaper_kick(node);
}

enum store_status gc_on_rescan(struct node *node, struct bytes key, const struct object *object) {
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

void gc_on_rescan_end(struct node *node) {
    struct reaper *reaper = &node->replica->reaper;
    reaper->is_counted = false;
    reaper->graves = 0;
    rewind_walk(node);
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
    enum store_status status = replica_save_watermark(node, (struct timestamp){grave->at});
    if (status != STORE_OK)
        return status;
    struct placement place = placement_of(node, grave->key);
    horizon_check_removal(node, &place, horizon);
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
static enum store_status bury(struct node *node, struct bytes name, const struct entry_key *grave,
                              struct timestamp horizon, uint64_t waiter) {
    struct reaper *reaper = &node->replica->reaper;
    struct entry_key data = *grave;
    data.space = ENTRY_DATA;
    buffer_clear(&reaper->entry);
    entry_key_encode(&data, &reaper->entry);
    struct bytes found = {0};
    struct placement place = placement_of(node, grave->key);
    enum store_status status = replica_get_to_collect(node, &place, grave->key, waiter, &found);
    if (status != STORE_OK && status != STORE_ABSENT)
        return status;
    struct store_batch batch = {0};
    struct buffer rest = {0};
    uint64_t removed = reaper->removed;
    if (status == STORE_OK)
        status = add_rest(node, grave, found, horizon, &batch, &rest);
    else
        status = STORE_OK;
    batch.entries[batch.count++] = (struct store_entry){.key = name, .removed = true};
    uint64_t sequence;
    if (status == STORE_OK)
        status = replica_store_write(node, &batch, &sequence);
    if (status != STORE_OK)
        reaper->removed = removed;
    buffer_deinit(&rest);
    return status;
}

/* --- walking ---------------------------------------------------------------------------------- */

static bool is_due(struct node *node, uint64_t at) {
    return !node->replica->reaper.is_counted || at <= limit_of(node).value ||
           at <= node->replica->partition_horizon.most.at.value;
}

static enum store_status visit_grave(struct node *node, struct bytes name, uint64_t waiter) {
    struct reaper *reaper = &node->replica->reaper;
    if (!reaper->is_counted) {
        reaper->graves++;
        return STORE_OK;
    }
    struct entry_key grave;
    bool is_grave = entry_key_decode(name, &grave);
    CHECK(is_grave);
    if (!is_due(node, grave.at)) {
        reaper->has_left_grave = true;
        return STORE_OK;
    }
    struct placement place = placement_of(node, grave.key);
    struct timestamp limit = timestamp_later(limit_of(node), partition_horizon_of(node, &place));
    if (grave.at > limit.value) {
        reaper->first_skipped = grave.at < reaper->first_skipped ? grave.at : reaper->first_skipped;
        return STORE_OK;
    }
    enum store_status status = bury(node, name, &grave, limit, waiter);
    reaper->graves -= status == STORE_OK && reaper->graves > 0;
    return status == STORE_CORRUPT ? STORE_OK : status;
}

void reaper_init(struct node *node) {
    struct index_rules rules = {
        .space = ENTRY_GRAVE, .group = GROUP_TOMBSTONES, .is_due = is_due, .visit = visit_grave};
    index_walk_init(&node->replica->reaper.walk, rules, TASK_TOMBSTONES);
    node->replica->reaper.first_skipped = UINT64_MAX;
}

void reaper_continue(struct node *node) {
    struct reaper *reaper = &node->replica->reaper;
    MARK_IF(node, reaper->is_counted && limit_of(node).value < node->replica->horizon.reached.value,
            GC_LIMITED_BY_KNOWLEDGE);
    if (!index_walk_slice(node, &reaper->walk))
        return;
    if (!reaper->is_counted && reaper->graves == 0)
        horizon_want_nothing(node);
    if (!reaper->is_counted || reaper->has_left_grave)
        rewind_walk(node);
    else if (reaper->walk.ended_at == UINT64_MAX && reaper->first_skipped == UINT64_MAX)
        reaper->graves = 0; /* some were counted twice, or lost with a part of the disk */
    reaper->is_counted = true;
    reaper->has_left_grave = false;
}
