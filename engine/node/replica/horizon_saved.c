#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/records.h"
#include "engine/node/replica/replica.h"

/* Saved as
 *
 *     version u8, promised u64, settings u64
 *     then, for each run of equal partitions: count varint, owns all u8, known u64
 */
enum { HORIZON_VERSION = 1 };

/* --- what this node owns ---------------------------------------------------------------------- */

bool horizon_owns(const struct node *node, uint32_t partition) {
    return member_owns(node, (uint16_t)partition, KEYS_ANY, node->self);
}

/* True when every key of the partition is the member's, whatever its keyspace. */
bool horizon_owns_all(const struct node *node, uint32_t partition, uint32_t member) {
    return member_owns(node, (uint16_t)partition, KEYS_ALL, member);
}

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

void horizon_init(struct node *node) {
    struct horizon *horizon = &node->replica->horizon;
    horizon->timer.kind = TIMER_HORIZON;
    horizon->partners = memory_allocate_zeroed(node->member_places, sizeof *horizon->partners);
    horizon->known = memory_allocate_zeroed(node->config.partition_count, sizeof *horizon->known);
    horizon->gains = memory_allocate_zeroed(node->config.partition_count, sizeof *horizon->gains);
    horizon_owners_changed(node);
}

void horizon_owners_changed(struct node *node) {
    struct horizon *horizon = &node->replica->horizon;
    horizon->settings = settings_hash(node);
    for (uint32_t member = 0; members_next(node, &member); member++)
        horizon->partners[member].shares = false;
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
        struct preference preference = preference_of(node, (uint16_t)partition, KEYS_ANY);
        for (uint32_t i = 0; horizon_owns(node, partition) && i < preference.owners; i++)
            horizon->partners[preference.list[i]].shares = !is_self(node, preference.list[i]);
    }
}

void horizon_add(struct node *node, uint32_t member) {
    struct horizon *horizon = &node->replica->horizon;
    bool is_new = node->phase == NODE_SERVING; /* else a saved map brings it */
    horizon->partners = memory_resize(horizon->partners, (member + 1) * sizeof *horizon->partners);
    horizon->partners[member] =
        (struct horizon_partner){.was_seen = is_new, .is_caught_up = is_new};
}

void horizon_remove(struct node *node, uint32_t member) {
    node->replica->horizon.partners[member] = (struct horizon_partner){0};
}

void horizon_deinit(struct horizon *horizon) {
    memory_release(horizon->partners);
    memory_release(horizon->known);
    memory_release(horizon->gains);
    *horizon = (struct horizon){0};
}

/* --- saving ----------------------------------------------------------------------------------- */

static void encode(const struct node *node, struct buffer *to) {
    const struct horizon *horizon = &node->replica->horizon;
    uint32_t partitions = node->config.partition_count;
    buffer_put_u8(to, HORIZON_VERSION);
    buffer_put_u64(to, horizon->promising.value);
    buffer_put_u64(to, horizon->settings);
    for (uint32_t first = 0; first < partitions;) {
        bool all = horizon_owns_all(node, first, node->self);
        uint32_t next = first + 1;
        while (next < partitions && horizon->known[next].value == horizon->known[first].value &&
               horizon_owns_all(node, next, node->self) == all)
            next++;
        buffer_put_varint(to, next - first);
        buffer_put_u8(to, all);
        buffer_put_u64(to, horizon->known[first].value);
        first = next;
    }
}

enum store_status horizon_save(struct node *node, uint64_t *sequence) {
    struct buffer value = {0};
    encode(node, &value);
    enum store_status status =
        record_save(node, NODE_RECORD_HORIZON, buffer_bytes(&value), sequence);
    if (status == STORE_OK) {
        node->replica->horizon.unsaved = false;
        node->replica->horizon.saved = node->replica->horizon.known_least;
    }
    buffer_deinit(&value);
    return status;
}

/* Under other settings a partition may have keys that were not this node's: what was known of it
 * then counts only where all its keys were. */
void horizon_load(struct node *node, struct bytes saved) {
    struct horizon *horizon = &node->replica->horizon;
    struct reader reader = reader_of(saved);
    if (reader_u8(&reader) != HORIZON_VERSION)
        return;
    struct timestamp promised = {reader_u64(&reader)};
    bool same = reader_u64(&reader) == horizon->settings;
    uint32_t partition = 0;
    while (!reader.failed && reader.left > 0) {
        uint64_t count = reader_varint(&reader);
        bool all = reader_u8(&reader) != 0;
        struct timestamp known = {reader_u64(&reader)};
        for (; !reader.failed && count > 0 && partition < node->config.partition_count; count--)
            horizon->known[partition++] = same || all ? known : (struct timestamp){0};
    }
    if (reader.failed)
        return;
    horizon->promised = horizon->promising = promised;
    if (timestamp_is_later(promised, node->clock.last))
        node->clock.last = promised;
}

enum store_status horizon_note_removal(struct node *node, struct timestamp removed) {
    uint64_t sequence;
    const struct horizon *horizon = &node->replica->horizon;
    bool is_said = !timestamp_is_later(removed, horizon->saved) ||
                   !timestamp_is_later(horizon->known_least, horizon->saved);
    return is_said ? STORE_OK : horizon_save(node, &sequence);
}

/* --- what is lost ----------------------------------------------------------------------------- */

void horizon_forget(struct node *node) {
    node->replica->horizon.is_forgetful = true;
}

/* What was compared before counts again once this node holds the partition again (know() in
 * horizon_progress.c): by then every other owner has given back what it has. */
void horizon_doubt(struct node *node, uint16_t partition) {
    struct horizon *horizon = &node->replica->horizon;
    horizon->unsaved = horizon->unsaved || horizon->known[partition].value != 0;
    horizon->known[partition] = horizon->learned = (struct timestamp){0};
    horizon->known_least = horizon->saved = (struct timestamp){0};
}

void horizon_check(const struct node *node) {
    const struct horizon *horizon = &node->replica->horizon;
    CHECK(horizon->promised.value <= horizon->promising.value);
    CHECK(horizon->saved.value <= horizon->known_least.value);
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++)
        CHECK(horizon->known_least.value <= horizon->known[partition].value ||
              !horizon_owns(node, partition));
}
