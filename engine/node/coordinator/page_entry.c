#include "engine/node/coordinator/page_entry.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"
#include "engine/store/store_prefetch.h"

bool page_routes_equal(const struct page_route *left, const struct page_route *right) {
    return left->count == right->count && left->minter == right->minter &&
           left->keyspace == right->keyspace && left->is_durable == right->is_durable &&
           memcmp(left->owners, right->owners, left->count * sizeof *left->owners) == 0;
}

void page_entry_put(struct buffer *to, const struct page_entry *entry) {
    full_key_put(to, entry->key);
    if (entry->object.size == 0) {
        buffer_put_u64(to, entry->cutoff.value);
        return;
    }
    buffer_put_u64(to, entry->dot.actor);
    buffer_put_u64(to, entry->dot.counter);
    buffer_put_bytes(to, entry->object);
}

static void take_after_key(struct reader *from, bool has_object, struct page_entry *entry) {
    if (has_object) {
        entry->dot.actor = reader_u64(from);
        entry->dot.counter = reader_u64(from);
        entry->object = reader_bytes(from);
    } else {
        entry->cutoff.value = reader_u64(from);
    }
    from->failed |= entry->key.size > PEER_KEY_MAX ||
                    (has_object ? entry->object.size == 0 : entry->cutoff.value == 0);
}

/* Returns how many entries it has looked at. They are taken to be of the first one's database. */
static uint32_t prefetch(struct node *node, const struct page_reader *reader) {
    struct reader rest = reader->rest;
    struct bytes names[STORE_PREFETCH_MAX];
    struct placement places[STORE_PREFETCH_MAX];
    uint8_t database = 0;
    uint32_t count = 0;
    while (count < STORE_PREFETCH_MAX && rest.left > 0) {
        bool lacks_leaf;
        struct page_entry entry = {.key = full_key_take_sent(&rest, &lacks_leaf)};
        take_after_key(&rest, reader->has_objects, &entry);
        if (rest.failed || lacks_leaf)
            break;
        struct key_name key = full_key_split(entry.key);
        database = count == 0 ? key.database : database;
        names[count++] = key.name;
    }
    if (count > 1 && node->phase == NODE_SERVING && store_gains_by_prefetch(node->store))
        replica_prefetch(node, database, names, count, places);
    return count;
}

bool page_reader_next(struct node *node, struct page_reader *reader, struct page_entry *entry) {
    if (reader->rest.failed || reader->rest.left == 0)
        return false;
    if (node != NULL && reader->prefetched == 0)
        reader->prefetched = prefetch(node, reader);
    reader->prefetched -= reader->prefetched > 0;
    *entry = (struct page_entry){.key = full_key_take(&reader->rest, &reader->key)};
    take_after_key(&reader->rest, reader->has_objects, entry);
    return !reader->rest.failed;
}

void page_reader_deinit(struct page_reader *reader) {
    buffer_deinit(&reader->key);
}
