#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/records.h"
#include "engine/node/replica/replica_state.h"

/* The record, as docs/formats/node_state.md describes it:
 *
 *     promised u64, number of keyspaces u8
 *     then, for each keyspace: prefix bytes
 *         and for each run of partitions that are known equally far: count varint, known u64
 */

void horizon_init(struct node *node) {
    struct horizon *horizon = &node->replica->horizon;
    horizon->timer.kind = TIMER_HORIZON;
    horizon->known = memory_allocate_zeroed(node->config.partition_count, sizeof *horizon->known);
    gc_on_map(node, GC_MAP_INSTALLED);
}

void horizon_deinit(struct horizon *horizon) {
    memory_release(horizon->known);
    *horizon = (struct horizon){0};
}

/* --- saving ----------------------------------------------------------------------------------- */

static void encode_runs(const struct timestamp *known, uint32_t partitions, struct buffer *to) {
    for (uint32_t first = 0; first < partitions;) {
        uint32_t next = first + 1;
        while (next < partitions && known[next].value == known[first].value)
            next++;
        buffer_put_varint(to, next - first);
        buffer_put_u64(to, known[first].value);
        first = next;
    }
}

static void encode(const struct node *node, struct buffer *to) {
    const struct horizon *horizon = &node->replica->horizon;
    uint32_t partitions = node->config.partition_count;
    buffer_put_u64(to, horizon->promising.value);
    buffer_put_u8(to, (uint8_t)horizon->keys.count);
    for (uint32_t i = 0; i < horizon->keys.count; i++) {
        key_scope_put(to, horizon->keys.scopes[i]);
        encode_runs(horizon->known + (size_t)i * partitions, partitions, to);
    }
}

void horizon_stage(struct node *node) {
    struct horizon *horizon = &node->replica->horizon;
    if (!horizon->unsaved)
        return;
    struct buffer value = {0};
    encode(node, &value);
    records_stage(&node->replica->records, NODE_RECORD_HORIZON, buffer_bytes(&value));
    buffer_deinit(&value);
    horizon->unsaved = horizon->knows_more_than_saved = false;
    horizon->saved = horizon->known_least;
}

/* --- loading ---------------------------------------------------------------------------------- */

struct loaded {
    struct timestamp promised;
    struct known_keys keys;
    struct timestamp *known;
};

/* Fills so many partitions, and returns the next one. */
static uint32_t fill(struct timestamp *known, uint32_t partitions, uint32_t first, uint64_t count,
                     struct timestamp with) {
    for (; count > 0 && first < partitions; count--)
        known[first++] = with;
    return first;
}

static bool decode(struct reader *from, uint32_t partitions, struct loaded *loaded) {
    loaded->promised.value = reader_u64(from);
    loaded->keys.count = reader_u8(from);
    if (loaded->keys.count == 0 || loaded->keys.count > NODE_KEYSPACES_MAX)
        return false;
    loaded->known =
        memory_allocate_zeroed((size_t)loaded->keys.count * partitions, sizeof *loaded->known);
    for (uint32_t i = 0; i < loaded->keys.count; i++) {
        loaded->keys.scopes[i] = key_scope_take(from);
        for (uint32_t partition = 0; partition < partitions && !from->failed;) {
            uint64_t count = reader_varint(from);
            partition = fill(loaded->known + (size_t)i * partitions, partitions, partition, count,
                             (struct timestamp){reader_u64(from)});
        }
    }
    return reader_finished(from);
}

/* As releases 0.1 and 0.2 summed up what decides which keys a node owns. */
static uint64_t settings_hash(const struct node *node) {
    size_t size = (size_t)node->ring.partition_count * node->ring.list_size * sizeof(uint16_t);
    uint64_t hash = hash64(bytes_of(node->ring.preference, size));
    for (uint32_t i = 0; members_next(node, &i); i++)
        hash = hash_mix(hash, node->member_ids[i]);
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        struct key_class n = node->classes[node->keyspaces[i].key_class];
        hash = hash_mix(hash, hash64(node->keyspaces[i].config.prefix));
        hash = hash_mix(hash, (uint64_t)(n.before ^ n.after) << 8 | n.before);
    }
    return hash;
}

/* Version 0 does not name the keys that it is about. Under other settings it counts only for
 * partitions of which this node owned every key. */
static bool decode_version_0(const struct node *node, struct reader *from, struct loaded *loaded) {
    uint32_t partitions = node->config.partition_count;
    if (reader_u8(from) != 1)
        return false;
    loaded->promised.value = reader_u64(from);
    bool same = reader_u64(from) == settings_hash(node);
    loaded->keys.count = 1; /* the empty prefix */
    loaded->known = memory_allocate_zeroed(partitions, sizeof *loaded->known);
    for (uint32_t partition = 0; !from->failed && from->left > 0;) {
        uint64_t count = reader_varint(from);
        bool counts = reader_u8(from) != 0 || same;
        uint64_t known = reader_u64(from);
        partition = fill(loaded->known, partitions, partition, count,
                         (struct timestamp){counts ? known : 0});
    }
    return !from->failed;
}

/* The record may be older than the map. Keys that are on their way here may have been this node's
 * then, and been dropped since. */
static void forget_awaited_keys(struct node *node) {
    uint32_t partitions = node->config.partition_count;
    for (uint32_t i = 0; node->moving.phase == MOVING_FILLING && i < node->keyspace_count; i++) {
        uint32_t key_class = node->keyspaces[i].key_class;
        for (uint16_t partition = 0; partition < partitions; partition++) {
            const struct moving_list *list = moving_list_of(&node->moving, partition, key_class);
            struct timestamp *known = &node->replica->horizon.known[i * partitions + partition];
            if (list == NULL || owner_place(node, partition, key_class, node->self) < list->before)
                continue;
            node->replica->horizon.unsaved |= known->value != 0;
            known->value = 0;
        }
    }
}

void horizon_load(struct node *node, struct node_record saved) {
    struct horizon *horizon = &node->replica->horizon;
    struct reader reader = reader_of(saved.body);
    struct loaded loaded = {0};
    if (saved.version == 0 ? decode_version_0(node, &reader, &loaded)
                           : decode(&reader, node->config.partition_count, &loaded)) {
        horizon->unsaved |= saved.version == 0;
        horizon_carry_over(node, &loaded.keys, loaded.known);
        forget_awaited_keys(node);
        horizon->promised = horizon->promising = loaded.promised;
        logical_clock_raise_floor(&node->clock, loaded.promised);
    }
    memory_release(loaded.known);
}

void horizon_check(const struct node *node) {
    const struct horizon *horizon = &node->replica->horizon;
    CHECK(horizon->promised.value <= horizon->promising.value);
    CHECK(horizon->saved.value <= horizon->known_least.value);
    CHECK(horizon->keys.count == node->keyspace_count);
    CHECK(horizon->known_least.value <= horizon_least_known(node, horizon->known_least).value);
}

bool horizon_is_unsaved(const struct node *node) {
    return node->replica->horizon.unsaved;
}

void horizon_save_again(struct node *node) {
    node->replica->horizon.unsaved = true;
}

struct timestamp horizon_as_saved(const struct node *node) {
    return node->replica->horizon.saved;
}

bool horizon_is_saved_for(const struct node *node, struct timestamp removed) {
    const struct horizon *horizon = &node->replica->horizon;
    return !timestamp_is_later(removed, horizon->saved) || !horizon->knows_more_than_saved;
}
