#include "engine/store/memtable/memtable.h"

#include "engine/base/memory.h"

/* Chunks that are freed at a time: a fifth of a millisecond's work. */
enum { RELEASE_CHUNKS = 8 };

/* Inner nodes come in slabs: large ones, but so that a small budget has room for many. */
enum { SLAB_MAX = 16384, SLABS_MIN = 256 };

struct memtable *memtable_create(uint64_t budget) {
    struct memtable *table = memory_allocate_zeroed(1, sizeof *table);
    table->budget = budget;
    table->references = 1;
    /* Even the smallest budget leaves the arena a target. */
    table->arena.target = budget > sizeof *table ? (size_t)budget - sizeof *table : 1;
    table->tree.space.arena = &table->arena;
    table->tree.space.slab_size =
        budget / SLABS_MIN < SLAB_MAX ? (size_t)budget / SLABS_MIN : SLAB_MAX;
    return table;
}

void memtable_release(struct memtable *table) {
    if (table == NULL)
        return;
    CHECK(table->references > 0);
    if (--table->references > 0)
        return;
    arena_deinit(&table->arena);
    removed_ranges_deinit(&table->removed);
    memory_release(table);
}

void memtable_release_later(struct memtable_queue *queue, struct memtable *table) {
    CHECK(table->references > 0);
    if (table->references > 1) {
        table->references--;
        return;
    }
    table->next = queue->first;
    queue->first = table;
}

bool memtable_queue_release_some(struct memtable_queue *queue) {
    struct memtable *table = queue->first;
    if (table != NULL && arena_release_some(&table->arena, RELEASE_CHUNKS)) {
        queue->first = table->next;
        memtable_release(table);
    }
    return queue->first == NULL;
}

void memtable_queue_deinit(struct memtable_queue *queue) {
    while (!memtable_queue_release_some(queue)) {
    }
}

/* A descent changes nothing; the caller may change what it finds. */
static bool descend(const struct memtable *table, struct bytes key, struct radix_place *place) {
    return radix_tree_descend((struct radix_tree *)&table->tree, key, place);
}

/* The entry next to a key that the tree does not have; null when there are no entries. */
struct nearest {
    struct memtable_entry *entry;
    bool key_is_after;
    bool is_own; /* the key is a follower's, and this is its entry */
};

/* From the tree's entry towards the key, as far as followers lie between them. */
static void pass_followers(struct nearest *nearest, struct bytes key) {
    while (!nearest->is_own) {
        struct memtable_entry *further =
            nearest->key_is_after ? nearest->entry->next : nearest->entry->previous;
        if (further == NULL || !further->is_follower)
            return;
        int order = bytes_compare(key, memtable_entry_key(further));
        if (nearest->key_is_after ? order < 0 : order > 0)
            return;
        nearest->entry = further;
        nearest->is_own = order == 0;
    }
}

static inline struct nearest find_nearest(const struct memtable *table,
                                          const struct radix_place *place, struct bytes key) {
    struct nearest nearest = {0};
    nearest.entry = radix_tree_neighbour(place, key, &nearest.key_is_after);
    if (table->has_followers)
        pass_followers(&nearest, key);
    return nearest;
}

const struct memtable_entry *memtable_find(struct memtable *table, struct bytes key) {
    struct radix_place place;
    if (descend(table, key, &place))
        return table->found = place.entry;
    if (!table->has_followers)
        return NULL;
    struct nearest nearest = find_nearest(table, &place, key);
    return nearest.is_own ? nearest.entry : NULL;
}

const struct memtable_entry *memtable_seek(const struct memtable *table, struct bytes key) {
    struct radix_place place;
    if (descend(table, key, &place))
        return place.entry;
    struct nearest nearest = find_nearest(table, &place, key);
    return nearest.key_is_after && !nearest.is_own ? nearest.entry->next : nearest.entry;
}

const struct memtable_entry *memtable_seek_below(const struct memtable *table, struct bytes key) {
    const struct memtable_entry *entry = memtable_seek(table, key);
    return entry == NULL ? table->last : entry->previous;
}

/* `size`: of the value and of its expiry. */
static void set_value(struct memtable *table, struct memtable_entry *entry, struct bytes value,
                      size_t size, bool removed) {
    if (size > entry->value_capacity) {
        entry->value = arena_allocate(&table->arena, size);
        entry->value_capacity = (uint32_t)size;
    }
    if (value.size > 0)
        memcpy(entry->value, value.data, value.size);
    entry->value_size = (uint32_t)value.size;
    entry->removed = removed;
    entry->expires = false;
}

/* Entry, key and value come from one allocation. */
static struct memtable_entry *make_entry(struct memtable *table, struct bytes key,
                                         struct bytes value, size_t size, bool removed,
                                         bool is_follower) {
    size_t head = offsetof(struct memtable_entry, key);
    struct memtable_entry *entry = arena_allocate(&table->arena, head + key.size + size);
    *entry = (struct memtable_entry){
        .value = entry->key + key.size,
        .value_capacity = (uint32_t)size,
        .value_size = (uint32_t)value.size,
        .key_size = (uint16_t)key.size,
        .removed = removed,
        .is_follower = is_follower,
    };
    memcpy(entry->key, key.data, key.size);
    if (value.size > 0)
        memcpy(entry->key + key.size, value.data, value.size);
    return entry;
}

static void link_between(struct memtable *table, struct memtable_entry *before,
                         struct memtable_entry *entry, struct memtable_entry *after) {
    entry->previous = before;
    entry->next = after;
    if (before == NULL)
        table->first = entry;
    else
        before->next = entry;
    if (after == NULL)
        table->last = entry;
    else
        after->previous = entry;
}

static struct memtable_entry *put(struct memtable *table, struct bytes key, struct bytes value,
                                  size_t size, bool removed) {
    CHECK(key.size > 0 && key.size <= MEMTABLE_KEY_MAX && size <= UINT32_MAX);
    struct radix_place place;
    place.entry = table->found;
    if ((place.entry != NULL && bytes_equal(memtable_entry_key(place.entry), key)) ||
        radix_tree_descend(&table->tree, key, &place)) {
        set_value(table, place.entry, value, size, removed);
        return place.entry;
    }
    struct nearest nearest = find_nearest(table, &place, key);
    struct memtable_entry *neighbour = nearest.entry;
    if (nearest.is_own) {
        set_value(table, neighbour, value, size, removed);
        return neighbour;
    }
    struct memtable_entry *entry = make_entry(table, key, value, size, removed, false);
    if (neighbour == NULL)
        link_between(table, NULL, entry, NULL);
    else if (nearest.key_is_after)
        link_between(table, neighbour, entry, neighbour->next);
    else
        link_between(table, neighbour->previous, entry, neighbour);
    radix_tree_add(&table->tree, &place, entry);
    table->count++;
    return entry;
}

void memtable_put(struct memtable *table, struct bytes key, struct bytes value, bool removed) {
    (void)put(table, key, value, value.size, removed);
}

void memtable_put_expiring(struct memtable *table, struct bytes key, struct bytes value,
                           struct wall_time expires) {
    CHECK(expires.milliseconds != 0);
    table->has_expiring = true;
    size_t size = value.size + sizeof expires.milliseconds;
    struct memtable_entry *entry = put(table, key, value, size, false);
    memcpy(entry->value + value.size, &expires.milliseconds, sizeof expires.milliseconds);
    entry->expires = true;
}

/* --- batches ---------------------------------------------------------------------------------- */

static bool may_have_followers(const struct store_batch *batch) {
    if (batch->count < MEMTABLE_FOLLOWED_MIN)
        return false;
    for (uint32_t i = 0; i < batch->count; i++) {
        const struct store_entry *entry = &batch->entries[i];
        if (entry->expires.milliseconds != 0 ||
            (i > 0 && bytes_compare(entry[-1].key, entry->key) >= 0))
            return false;
    }
    return true;
}

/* New followers never touch older ones, or a search might have to pass any number of them. */
static bool has_room_behind(const struct memtable_entry *entry, struct bytes up_to) {
    const struct memtable_entry *next = entry->next;
    return !entry->is_follower &&
           (next == NULL ||
            (!next->is_follower && bytes_compare(up_to, memtable_entry_key(next)) < 0));
}

/* Returns how many entries it has put: the first one, or all. */
static uint32_t put_rising(struct memtable *table, const struct store_batch *batch) {
    const struct store_entry *from = batch->entries, *last = from + batch->count - 1;
    struct memtable_entry *before =
        put(table, from->key, from->value, from->value.size, from->removed);
    if (!has_room_behind(before, last->key))
        return 1;
    while (from++ < last) {
        CHECK(from->key.size <= MEMTABLE_KEY_MAX && from->value.size <= UINT32_MAX);
        struct memtable_entry *entry =
            make_entry(table, from->key, from->value, from->value.size, from->removed, true);
        link_between(table, before, entry, before->next);
        before = entry;
    }
    table->count += batch->count - 1;
    table->has_followers = true;
    return batch->count;
}

void memtable_put_batch(struct memtable *table, const struct store_batch *batch) {
    uint32_t done = may_have_followers(batch) ? put_rising(table, batch) : 0;
    for (uint32_t i = done; i < batch->count; i++) {
        const struct store_entry *entry = &batch->entries[i];
        if (entry->expires.milliseconds == 0)
            memtable_put(table, entry->key, entry->value, entry->removed);
        else
            memtable_put_expiring(table, entry->key, entry->value, entry->expires);
    }
}
