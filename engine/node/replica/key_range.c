#include "engine/node/replica/key_range.h"

#include "engine/data/entry_key.h"
#include "engine/data/object/generation.h"
#include "engine/data/object/revision.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"
#include "engine/store/store_summary.h"

/* Tombstones cost time, and add nothing to the list. */
enum { EXAMINED_MAX = 4096 };

int key_place_compare(struct key_place left, struct key_place right) {
    if (left.position != right.position)
        return left.position < right.position ? -1 : 1;
    return bytes_compare(left.key, right.key);
}

void key_mark_set(struct key_mark *mark, struct key_place place) {
    mark->position = place.position;
    buffer_clear(&mark->key);
    buffer_append(&mark->key, place.key);
}

uint32_t key_range_partitions(const struct key_range *range) {
    return (range->to - 1) / MERKLE_LEAVES - range->from.position / MERKLE_LEAVES + 1;
}

bool key_range_is_valid(const struct node *node, const struct key_range *range) {
    return range->from.position < range->to &&
           range->to <= node->config.partition_count * MERKLE_LEAVES &&
           key_range_partitions(range) <= KEY_RANGE_PARTITIONS_MAX;
}

/* --- entries ---------------------------------------------------------------------------------- */

void key_range_put_entry(struct buffer *to, const struct key_range_entry *entry) {
    buffer_put_varint(to, entry->place.position);
    buffer_put_bytes(to, entry->place.key);
    buffer_put_u64(to, entry->digest);
    buffer_put_varint(to, entry->deadline);
}

bool key_range_take_entry(struct reader *from, struct key_range_entry *entry) {
    if (from->left == 0)
        return false;
    uint64_t position = reader_varint(from);
    entry->place.position = (uint32_t)position;
    entry->place.key = reader_bytes(from);
    entry->digest = reader_u64(from);
    entry->deadline = reader_varint(from);
    if (position > UINT32_MAX || entry->place.key.size > PEER_KEY_MAX)
        from->failed = true;
    return !from->failed;
}

/* --- the walk --------------------------------------------------------------------------------- */

uint8_t key_range_classes_in_sync(const struct node *node, uint16_t partition) {
    uint32_t classes = 0;
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        const struct keyspace *keyspace = &node->keyspaces[i];
        struct placement place = placement_in(node, keyspace, partition);
        if (place.self_is_reader && !node->members[node->self].only_coordinates &&
            replica_may(node, DUTY_READ, partition, keyspace))
            classes |= 1u << keyspace->key_class;
    }
    return (uint8_t)classes;
}

void key_range_begin(struct node *node, struct key_range_walk *walk,
                     const struct key_range *range) {
    struct duration quarter = {node->config.request_timeout.nanoseconds / 4};
    *walk = (struct key_range_walk){.at.position = range->from.position,
                                    .first_partition = range->from.position / MERKLE_LEAVES,
                                    .to = range->to,
                                    .wanted = range->wanted,
                                    .wants_timestamps = range->wants_timestamps,
                                    .until = instant_after(node->now, quarter)};
    entry_key_leaf_prefix((uint16_t)walk->first_partition, (uint8_t)range->from.position,
                          &walk->entry);
    buffer_append(&walk->entry, range->from.key);
    buffer_append(&walk->prefix, range->prefix);
    for (uint32_t i = 0; i < key_range_partitions(range); i++)
        buffer_put_u8(&walk->list,
                      key_range_classes_in_sync(node, (uint16_t)(walk->first_partition + i)));
}

void key_range_deinit(struct key_range_walk *walk) {
    buffer_deinit(&walk->at.key);
    buffer_deinit(&walk->entry);
    buffer_deinit(&walk->prefix);
    buffer_deinit(&walk->list);
}

/* A round of consensus may store a value again, which makes it no newer. */
static struct timestamp written_at(const struct node *node, struct key_place place,
                                   const struct object *object) {
    struct key_name name = full_key_split_stored((uint8_t)place.position, place.key);
    return keyspace_at(node, key_scope_of(name))->config.linearizable
               ? revision_of(object, (struct timestamp){0})
               : object_newest_value(object);
}

/* An object that cannot be decoded is listed too: its key must not be skipped. */
static void take_object(struct node *node, struct key_range_walk *walk, struct key_place place,
                        struct bytes encoded) {
    struct key_range_entry entry = {.place = place};
    struct object object;
    if (object_decode(encoded, &object)) {
        struct key_view view;
        object_view(&object, (struct wall_time){0}, &view);
        if (view.value_count == 0)
            return;
        if (walk->wants_timestamps) {
            entry.written = written_at(node, place, &object);
        } else {
            entry.digest = object_digest_hashed(&object, hash64(place.key));
            entry.deadline = view.deadline;
        }
    } else {
        replica_note_unreadable(node, encoded);
    }
    key_range_put_entry(&walk->list, &entry);
    walk->found++;
}

/* A partition counts only if it was in sync both before and after the walk. */
static void end_at(struct node *node, struct key_range_walk *walk, struct key_place end) {
    key_mark_set(&walk->at, end);
    uint32_t last = (walk->to - 1) / MERKLE_LEAVES;
    for (uint32_t partition = walk->first_partition; partition <= last; partition++)
        walk->list.data[partition - walk->first_partition] &=
            key_range_classes_in_sync(node, (uint16_t)partition);
}

/* True when the list ends before this entry. It ends between two leaves where it can, because a
 * client's cursor can name no place within one. */
static bool ends_before(struct node *node, struct key_range_walk *walk, struct key_place next) {
    if (next.position >= walk->to) {
        end_at(node, walk, (struct key_place){.position = walk->to});
        return true;
    }
    bool is_new_leaf = next.position != walk->at.position;
    bool must_end = walk->examined >= EXAMINED_MAX || walk->list.size >= KEY_RANGE_BYTES_MAX ||
                    instant_reached(node->now, walk->until);
    if (walk->examined == 0 || !(must_end || (is_new_leaf && walk->found >= walk->wanted)))
        return false;
    end_at(node, walk, is_new_leaf ? (struct key_place){.position = next.position} : next);
    return true;
}

enum store_status key_range_continue(struct node *node, struct key_range_walk *walk,
                                     uint64_t waiter) {
    static const uint8_t PREFIX = ENTRY_DATA;
    /* Ends: ends_before() bounds the entries. */
    for (;;) {
        struct store_entry stored;
        struct entry_key key;
        enum store_status status =
            store_scan_summaries(node->store, bytes_of(&PREFIX, 1), buffer_bytes(&walk->entry),
                                 walk->examined > 0, waiter, &stored, node->effects);
        if (status == STORE_ABSENT) {
            end_at(node, walk, (struct key_place){.position = walk->to});
            return STORE_OK;
        }
        if (status != STORE_OK)
            return status;
        if (!entry_key_decode(stored.key, &key))
            return STORE_CORRUPT;
        struct key_place place = {(uint32_t)key.partition * MERKLE_LEAVES + key.leaf,
                                  full_key_stored(key.key)};
        if (ends_before(node, walk, place))
            return STORE_OK;
        if (walk->prefix.size == 0 ||
            bytes_start_with(full_key_split(key.key).name, buffer_bytes(&walk->prefix)))
            take_object(node, walk, place, stored.value);
        walk->examined++;
        walk->at.position = place.position;
        buffer_clear(&walk->entry);
        buffer_append(&walk->entry, stored.key);
    }
}
