#include "engine/node/replica/empty_leaf.h"

#include "engine/data/entry_key.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

/* Larger objects gain nothing by a common write. */
enum { OBJECT_BYTES_MAX = 4096 };

static void begin_batch(const struct node *node, struct empty_leaf *leaf) {
    leaf->batch.count = 0;
    leaf->batch.has_tally = true;
    leaf->batch.tally = (struct tally_change){.tally = tally_of(node, &leaf->place)};
}

bool empty_leaf_begin(const struct node *node, const struct placement *place,
                      struct empty_leaf *leaf) {
    const uint64_t *digests =
        store_tally_digests(node->store, tally_of(node, place) / STORE_TALLIES_PER_PAGE);
    struct store_damage damage;
    /* After a damage, and until a recount is over, digests do not tell what is there. */
    if ((digests != NULL && digests[place->leaf] != 0) || recount_is_due(node, place->partition) ||
        store_next_damage(node->store, 0, &damage))
        return false;
    leaf->place = *place;
    leaf->known = horizon_known(node, place);
    leaf->has_last = false;
    begin_batch(node, leaf);
    return true;
}

static bool comes_next(const struct node *node, const struct empty_leaf *leaf, struct bytes key) {
    return merkle_leaf_of_key(key) == leaf->place.leaf &&
           partition_of_key(node, key) == leaf->place.partition &&
           keyspace_of(node, key)->key_class == leaf->place.keyspace->key_class &&
           (!leaf->has_last || bytes_compare(full_key_stored(key), leaf->last) > 0);
}

/* A batch changes the count of one database (database_counts.h). */
static bool has_same_database(const struct empty_leaf *leaf, struct bytes key) {
    return leaf->batch.count == 0 ||
           full_key_split(key).database ==
               full_key_split_stored(leaf->place.leaf, leaf->last).database;
}

/* One value. A delete and a deadline need an index entry, and what is older than all that is known
 * here was deleted. */
static bool is_plain(const struct empty_leaf *leaf, const struct object *object) {
    return object->sibling_count == 1 && object_live_count(object) == 1 &&
           gc_entries_of(object).due == 0 &&
           timestamp_is_later(object->siblings[0].at, leaf->known);
}

bool empty_leaf_add(struct node *node, struct empty_leaf *leaf, struct bytes key,
                    struct bytes object) {
    struct store_batch *batch = &leaf->batch;
    struct object decoded;
    if (batch->count == STORE_BATCH_MAX || object.size > OBJECT_BYTES_MAX ||
        !comes_next(node, leaf, key) || !has_same_database(leaf, key) ||
        !object_decode(object, &decoded) || !is_plain(leaf, &decoded))
        return false;
    horizon_prepare_fold(node, &decoded);
    batch->entries[batch->count++] =
        (struct store_entry){.key = full_key_stored(key), .value = object};
    batch->tally.digest ^= object_digest(&decoded, key);
    batch->tally.count++;
    leaf->last = full_key_stored(key);
    leaf->has_last = true;
    return true;
}

/* Gives the entries the keys that they have in the store. */
static void name_entries(struct replica *replica, struct empty_leaf *leaf) {
    struct store_batch *batch = &leaf->batch;
    struct buffer *names = &replica->entry;
    size_t size = 0;
    buffer_clear(names);
    entry_key_leaf_prefix(leaf->place.partition, leaf->place.leaf, names);
    CHECK(names->size == ENTRY_LEAF_PREFIX_SIZE);
    for (uint32_t i = 0; i < batch->count; i++)
        size += ENTRY_LEAF_PREFIX_SIZE + batch->entries[i].key.size;
    uint8_t *to = buffer_reserve(names, size);
    for (uint32_t i = 0; i < batch->count; i++) {
        struct bytes *key = &batch->entries[i].key;
        memcpy(to, names->data, ENTRY_LEAF_PREFIX_SIZE);
        if (key->size > 0)
            memcpy(to + ENTRY_LEAF_PREFIX_SIZE, key->data, key->size);
        *key = bytes_of(to, ENTRY_LEAF_PREFIX_SIZE + key->size);
        to += key->size;
    }
    names->size += size;
}

bool empty_leaf_write(struct node *node, struct empty_leaf *leaf, const struct origin *origin) {
    uint64_t sequence;
    name_entries(node->replica, leaf);
    if (leaf->batch.count == 0 || replica_store_write(node, &leaf->batch, &sequence) != STORE_OK)
        return false;
    replica_note_change(node, &leaf->place, sequence);
    replica_acknowledge(node, origin, sequence);
    begin_batch(node, leaf);
    return true;
}
