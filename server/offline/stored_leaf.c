#include "server/offline/stored_leaf.h"

#include "engine/data/entry_key.h"
#include "engine/data/keyspace_config.h"
#include "engine/data/object/object.h"

static bool add_entries(struct store_view *view, struct bytes prefix, uint64_t *digest) {
    struct store_cursor *cursor =
        store_cursor_open(store_view_store(view), &(struct store_range){.prefix = prefix}, NULL);
    struct store_entry entry;
    struct entry_key key;
    struct object object;
    enum store_status status;
    while ((status = store_view_step(view, cursor, &entry)) == STORE_OK &&
           entry_key_decode(entry.key, &key) && object_decode(entry.value, &object))
        *digest ^= object_digest(&object, key.key);
    store_cursor_close(cursor);
    return status == STORE_ABSENT;
}

bool stored_leaf_matches(struct store_view *view, uint32_t partition_count, uint16_t partition,
                         uint8_t leaf) {
    uint64_t difference = 0;
    for (uint32_t key_class = 0; key_class < KEYSPACE_CLASSES_MAX; key_class++) {
        const uint64_t *leaves =
            store_tally_digests(store_view_store(view), key_class * partition_count + partition);
        difference ^= leaves != NULL ? leaves[leaf] : 0;
    }
    struct buffer prefix = {0};
    entry_key_leaf_prefix(partition, leaf, &prefix);
    bool is_read = add_entries(view, buffer_bytes(&prefix), &difference);
    buffer_deinit(&prefix);
    return is_read && difference == 0;
}
