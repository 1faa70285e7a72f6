/* The row cache as readers and writers use it: see store_rows.h. */
#include "engine/base/hash.h"
#include "engine/base/min_max.h"
#include "engine/store/read/read_state.h"

enum { INDEX_BITS_PER_KEY = 10, SMALL_ENTRY_BYTES_MAX = 1024 };
enum { APART_PER_KEY_BYTE_MIN = 4, LEAST_BUDGET_DIVISOR = 4 };

static struct data_size data_size_of(const struct version *version) {
    struct data_size size = {0};
    for (uint32_t level = 0; level < VERSION_ALL_LEVELS; level++) {
        for (uint32_t i = 0; i < version->levels[level].count; i++) {
            const struct table *table = version->levels[level].tables[i]->table;
            if (table == NULL)
                continue;
            const struct table_properties *facts = table_properties(table);
            uint64_t bytes = facts->key_bytes + facts->value_bytes;
            size.all += bytes;
            size.apart += facts->holds_values ? bytes : 0;
            size.small += bytes / SMALL_ENTRY_BYTES_MAX < facts->entry_count ? bytes : 0;
        }
    }
    return size;
}

/* A cached block of keys saves one read for each of its large values, and a row of its size saves
 * two reads for only a few of them. So the rows give way, except for a part for the hot keys. */
static uint64_t leave_room_for_keys(uint64_t budget, uint64_t left, struct data_size data) {
    uint64_t keys = data.all - data.apart;
    if (data.apart / APART_PER_KEY_BYTE_MIN < keys)
        return budget;
    return min_u64(budget, max_u64(left - min_u64(keys, left), budget / LEAST_BUDGET_DIVISOR));
}

/* Every key without a row needs filters and indexes, so those come first. */
static void find_budget(struct store *store) {
    const struct cache *cache = store->cache;
    uint64_t bits = store->config.filter_bits_per_key + INDEX_BITS_PER_KEY;
    uint64_t needed =
        max_u64(cache->tables.pinned_bytes, version_entries(store->live->version) * bits / 8);
    uint64_t left = cache->bytes_max - min_u64(needed, cache->bytes_max);
    store->read->rows.data = data_size_of(store->live->version);
    store->read->rows.budget =
        leave_room_for_keys(left / 100 * store->read->rows.percent, left, store->read->rows.data);
    store->read->rows.installs = store->live->installs;
}

void store_cache_rows(struct store *store, uint32_t percent, uint64_t seed) {
    CHECK(store->live->phase == STORE_PHASE_NEW && store->cache->rows == NULL && percent <= 100);
    store->read->rows.percent = percent;
    find_budget(store);
    if (store->read->rows.budget > 0)
        cache_add_rows(store->cache, store->read->rows.budget, seed);
}

void store_shrink_caches(struct store *store, bool shrinks) {
    cache_shrink(store->cache, shrinks);
}

/* Most steps touch no entry, and then the rows need no room. */
void read_pump(struct store *store) {
    struct row_use *use = &store->read->rows;
    bool is_settled = use->entries_touched == store->entries_touched && !store->cache->is_shrunk;
    if (is_settled || store->cache->rows == NULL || store->live->phase != STORE_PHASE_SERVING)
        return;
    use->entries_touched = store->entries_touched;
    if (use->installs != store->live->installs)
        find_budget(store);
    cache_make_room_for_rows(store->cache, use->budget, use->data);
}

struct row_figures store_row_figures(const struct store *store) {
    return (struct row_figures){store->cache->row_bytes, store->read->rows.hits,
                                store->read->rows.misses};
}

/* Null while keys are in quarantine: repair has to see what the disk has lost. */
static struct row_cache *usable_rows(const struct store *store) {
    bool is_sound =
        store->live->phase == STORE_PHASE_SERVING && store->live->quarantine.damages.count == 0;
    return is_sound ? store->cache->rows : NULL;
}

static bool take_row(struct store *store, struct row_key key, bool is_use, uint64_t waiter,
                     struct bytes *value) {
    if (!row_cache_get(store->cache->rows, key, is_use, value))
        return false;
    store->entries_touched++;
    if (store->read->lookups.oldest != NULL)
        lookup_notes_forget(&store->read->lookups, waiter);
    TRACE_LOOKUP(store, TRACED_ROW, .yes = true, .key_hash = hash64(key.bytes), .waiter = waiter);
    TRACE_LOOKUP(store, TRACED_END, .yes = true, .key_hash = hash64(key.bytes), .waiter = waiter,
                 .key = key.bytes);
    return true;
}

enum store_status store_get(struct store *store, struct bytes key, uint64_t waiter,
                            struct bytes *value, struct effects *effects) {
    const struct row_cache *rows = usable_rows(store);
    if (rows != NULL && take_row(store, row_cache_key(rows, key), false, waiter, value))
        return STORE_OK;
    return store_get_from_tree(store, key, waiter, value, effects);
}

/* A block of a value table has nothing but this value, so the row replaces it. */
static void admit(struct store *store, struct row_key key, struct bytes *value) {
    const struct value_reference *followed = &store->read->followed;
    row_cache_put(store->cache->rows, key, *value, true);
    if (followed->table != 0 && row_cache_get(store->cache->rows, key, false, value))
        cache_forget_block(store->cache, followed->table, followed->block.offset);
}

enum store_status store_get_and_cache(struct store *store, struct bytes key, uint64_t waiter,
                                      struct bytes *value, struct effects *effects) {
    struct row_cache *rows = usable_rows(store);
    if (rows == NULL)
        return store_get_from_tree(store, key, waiter, value, effects);
    struct row_key row_key = row_cache_key(rows, key);
    if (take_row(store, row_key, true, waiter, value)) {
        store->read->rows.hits++;
        return STORE_OK;
    }
    store->read->followed.table = 0;
    store->read->gave_summary = false;
    enum store_status status = store_get_from_tree(store, key, waiter, value, effects);
    store->read->rows.misses += status == STORE_OK || status == STORE_ABSENT;
    store->read->rows.wanted_hash = row_key.hash;
    row_cache_expect(rows, key);
    if (status == STORE_OK && !store->read->gave_summary && !store_has_expiring(store))
        admit(store, row_key, value);
    return status;
}

void read_on_write(struct store *store, const struct store_batch *batch) {
    struct row_cache *rows = usable_rows(store);
    for (uint32_t i = 0; rows != NULL && i < batch->count; i++) {
        const struct store_entry *entry = &batch->entries[i];
        if (!row_cache_may_have(rows, entry->key))
            continue;
        struct row_key key = row_cache_key(rows, entry->key);
        if (entry->removed || entry->expires.milliseconds != 0)
            row_cache_forget(rows, key);
        else
            row_cache_put(rows, key, entry->value, key.hash == store->read->rows.wanted_hash);
    }
}

/* --- the invariant: a row is what the tree would answer --------------------------------------- */

/* Each of these two checks one source, and returns whether older ones have the answer. */
static bool check_memtable(struct memtable *memtable, struct bytes key, struct bytes value) {
    const struct memtable_entry *entry = memtable == NULL ? NULL : memtable_find(memtable, key);
    if (entry == NULL)
        CHECK(memtable == NULL || removed_ranges_find(&memtable->removed, key) == NULL);
    else
        CHECK(!entry->removed && !entry->expires &&
              bytes_equal(memtable_entry_value(entry), value));
    return entry == NULL;
}

/* A check must not read the disk, so it ends at a block that is not in the cache. */
static bool check_table(const struct cache *cache, const struct table_file *file, struct bytes key,
                        struct bytes value) {
    struct block_handle handle;
    uint32_t position;
    if (file == NULL ||
        table_may_contain(file->table, key, hash64(key), &handle) == TABLE_FILTER_EXCLUDES)
        return true;
    if (cache->kept == NULL || file->lost_count > 0 ||
        table_find_block(file->table, &(struct table_window){0}, key, &position, &handle) !=
            TABLE_HAS_BLOCK)
        return false;
    struct bytes stored, block = block_cache_peek(cache->kept, file->number, handle.offset);
    struct wall_time expires;
    bool removed;
    if (block.size > 0 && block_find(block, key, &stored, &removed, &expires) == BLOCK_FIND_PRESENT)
        CHECK(!removed && bytes_equal(stored, value));
    return false;
}

static void check_row(const void *context, struct bytes key, struct bytes value) {
    const struct store *store = context;
    struct store_view view = store_view(store);
    CHECK(store->live->quarantine.damages.count == 0);
    bool is_older = check_memtable(view.newest, key, value);
    for (uint32_t i = view.frozen_count; is_older && i-- > 0;)
        is_older = check_memtable(view.frozen[i], key, value);
    for (uint32_t i = 0; is_older && i < view.version->all_runs; i++)
        is_older =
            check_table(store->cache, table_run_find(&view.version->runs[i], key), key, value);
    CHECK(!is_older);
}

void read_check_rows(const struct store *store) {
    if (store->cache->rows != NULL)
        row_cache_check(store->cache->rows,
                        hash_mix(store->entries_touched, store->now.nanoseconds), check_row, store);
}
