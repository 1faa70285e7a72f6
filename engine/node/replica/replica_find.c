/* The way out of the store: entries by key and in order, counted as work. */
#include "engine/base/prefetch.h"
#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/narration.h"
#include "engine/node/replica/replica_state.h"
#include "engine/store/store_prefetch.h"
#include "engine/store/store_rows.h"
#include "engine/store/store_summary.h"
#include "engine/store/store_unreadable.h"

void replica_note_unreadable(struct node *node, struct bytes value) {
    if (node->replica->unreadable++ > 0)
        return;
    struct buffer line = {0};
    text_append(&line, "it claims format ");
    text_append_u64(&line, object_format(value));
    text_append(&line, "; `dunlin store check` counts such objects");
    narrate_bytes(node, NOTE_ERROR, "cannot read a stored object", buffer_bytes(&line));
    buffer_deinit(&line);
}

static uint64_t work_of_read(enum store_status status, const struct bytes *value) {
    return status == STORE_OK ? value->size : status == STORE_NEED_BLOCK ? SCHEDULER_BLOCK_WORK : 0;
}

enum store_status replica_scan(struct node *node, struct bytes prefix, struct bytes from,
                               bool after, uint64_t waiter, struct store_entry *entry) {
    enum store_status status =
        store_scan(node->store, prefix, from, after, waiter, entry, node->effects);
    scheduler_count(&node->scheduler, SCHEDULER_SCAN_WORK + work_of_read(status, &entry->value));
    return status;
}

enum store_status replica_scan_summaries(struct node *node, struct bytes prefix, struct bytes from,
                                         bool after, uint64_t waiter, struct store_entry *entry) {
    enum store_status status =
        store_scan_summaries(node->store, prefix, from, after, waiter, entry, node->effects);
    scheduler_count(&node->scheduler, SCHEDULER_SCAN_WORK + work_of_read(status, &entry->value));
    return status;
}

/* A job reads for a request that another node coordinates. */
static bool serves_client(uint64_t waiter) {
    return number_kind(waiter) == NUMBER_REQUEST || number_kind(waiter) == NUMBER_JOB;
}

/* Reads pass an object on without decoding it, so its format is looked at here. */
enum store_status replica_find_entry(struct node *node, struct bytes entry, bool is_for_client,
                                     uint64_t waiter, struct bytes *value) {
    uint64_t refusals = store_unreadable_refusals(node->store);
    enum store_status status =
        is_for_client && entry.data[0] == ENTRY_DATA
            ? store_get_and_cache(node->store, entry, waiter, value, node->effects)
            : store_get(node->store, entry, waiter, value, node->effects);
    scheduler_count(&node->scheduler, SCHEDULER_ENTRY_WORK + work_of_read(status, value));
    if (status == STORE_OK && !object_format_is_known(object_format(*value)))
        replica_note_unreadable(node, *value);
    /* A request does not wait for a disk that may never read the block again. */
    if (status == STORE_BUSY && serves_client(waiter) &&
        store_unreadable_refusals(node->store) != refusals)
        return STORE_FAILED;
    return status;
}

enum store_status replica_take_older(enum store_status status, struct bytes value) {
    if (status != STORE_CORRUPT)
        return status;
    return value.size > 0 ? STORE_OK : STORE_ABSENT;
}

enum store_status replica_get(struct node *node, struct bytes entry, uint64_t waiter,
                              struct bytes *value) {
    enum store_status status =
        replica_find_entry(node, entry, serves_client(waiter), waiter, value);
    return replica_take_older(status, *value);
}

struct bytes replica_entry(struct replica *replica, const struct placement *place, uint64_t target,
                           struct bytes key) {
    struct entry_key entry = {
        .space = target == 0 ? ENTRY_DATA : ENTRY_HINT,
        .target = target,
        .partition = place->partition,
        .leaf = place->leaf,
        .key = key,
    };
    buffer_clear(&replica->entry);
    entry_key_encode(&entry, &replica->entry);
    return buffer_bytes(&replica->entry);
}

enum store_status replica_find(struct node *node, const struct placement *place, uint64_t target,
                               struct bytes key, uint64_t waiter, struct bytes *value) {
    struct bytes entry = replica_entry(node->replica, place, target, key);
    return replica_find_entry(node, entry, serves_client(waiter), waiter, value);
}

void replica_prefetch(struct node *node, uint8_t database, const struct bytes *names,
                      uint32_t count, struct placement *places) {
    struct buffer *encoded = &node->replica->prefetched, full = {0};
    struct bytes entries[STORE_PREFETCH_MAX];
    CHECK(count <= STORE_PREFETCH_MAX);
    uint32_t held = 0;
    buffer_clear(encoded);
    for (uint32_t i = 0; i < count; i++) {
        buffer_clear(&full);
        full_key_append((struct key_name){names[i], database}, &full);
        struct bytes key = buffer_bytes(&full);
        struct placement place = places[i] = placement_of(node, key);
        if (!place.self_is_owner)
            continue;
        prefetch(&node->replica->trust.partitions[place.partition].replicas.self);
        prefetch(&node->replica->trust.partitions[place.partition].gap);
        size_t from = encoded->size;
        entry_key_leaf_prefix(place.partition, place.leaf, encoded);
        buffer_append(encoded, full_key_stored(key));
        entries[held++].size = encoded->size - from;
    }
    buffer_deinit(&full);
    struct reader reader = reader_of(buffer_bytes(encoded));
    for (uint32_t i = 0; i < held; i++)
        entries[i] = reader_take(&reader, entries[i].size);
    store_prefetch(node->store, entries, held);
}

bool replica_has_all(const struct node *node, const struct placement *place) {
    return !only_copy_is_here(node, place) &&
           replica_may(node, DUTY_READ, place->partition, place->keyspace);
}

bool replica_decode(struct bytes stored, struct object *object) {
    object_clear(object);
    return stored.size == 0 || object_decode(stored, object);
}

uint64_t replica_digest(struct bytes key, struct bytes stored) {
    struct object object;
    return replica_decode(stored, &object) ? object_digest(&object, key) : 0;
}
