/* Several keys at once, as far as memory has what they need: see table_queries.h. A key whose way
 * leads past a removed range, a lost block or one that is not cached is left to store_get(). */
#include "engine/base/prefetch.h"
#include "engine/base/hash.h"
#include "engine/store/read/read_state.h"
#include "engine/store/store_prefetch.h"

enum { MEMTABLE_CACHED_BYTES = 512 << 10 };
static_assert((int)STORE_PREFETCH_MAX <= (int)TABLE_QUERIES_MAX &&
                  (int)STORE_PREFETCH_MAX <= (int)RADIX_PREFETCH_MAX,
              "the keys go through each stage together");

bool store_gains_by_prefetch(const struct store *store) {
    return store->live->phase == STORE_PHASE_SERVING &&
           (store->live->version->all_runs > 0 ||
            (store->memtables->open != NULL &&
             memtable_bytes(store->memtables->open) > MEMTABLE_CACHED_BYTES));
}

static void add(struct table_queries *queries, struct table_query *query) {
    queries->items[queries->count++] = query;
}

/* Leaves out the queries whose block is not cached. store_get() counts the use of a data block. */
static void fetch_blocks(struct store *store, struct table_queries *queries) {
    struct block_cache *cache = cache_kept(store->cache);
    struct table_queries needy = {0};
    uint32_t count = queries->count;
    queries->count = 0;
    for (uint32_t i = 0; i < count; i++)
        add(queries->items[i]->block.size > 0 ? &needy : queries, queries->items[i]);
    for (uint32_t i = 0; i < needy.count; i++)
        block_cache_expect_later(cache, needy.items[i]->file->number, needy.items[i]->block.offset);
    for (uint32_t i = 0; i < needy.count; i++)
        block_cache_expect(cache, needy.items[i]->file->number, needy.items[i]->block.offset);
    for (uint32_t i = 0; i < needy.count; i++) {
        struct table_query *query = needy.items[i];
        struct lent_block lent = {0};
        if (query->block.kind == BLOCK_DATA)
            lent.contents = block_cache_peek(cache, query->file->number, query->block.offset);
        else
            store->figures.cache_hits +=
                block_cache_get(cache, query->file->number, query->block.offset, &lent);
        if (lent.contents.size == 0)
            continue;
        query->contents = lent.contents;
        prefetch(lent.contents.data);
        prefetch(lent.contents.data + lent.contents.size - 1);
        add(queries, query);
    }
}

/* Moves the queries that pass the run's filter to `passed`. */
static void ask_run(struct store *store, const struct table_run *run, struct table_queries *open,
                    struct table_queries *passed) {
    struct table_queries asked = {0};
    uint32_t count = open->count;
    for (uint32_t i = 0; i < count; i++) {
        struct table_file *file = open->items[i]->file = table_run_find(run, open->items[i]->key);
        if (file != NULL) {
            prefetch(&file->range_count);
            prefetch(&file->table);
            prefetch(&file->lost_count);
        }
    }
    open->count = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct table_file *file = open->items[i]->file;
        if (file == NULL)
            add(open, open->items[i]);
        else if (file->range_count == 0 && file->lost_count == 0)
            add(&asked, open->items[i]);
    }
    table_queries_locate(&asked);
    fetch_blocks(store, &asked);
    table_queries_filter(&asked);
    for (uint32_t i = 0; i < asked.count; i++) {
        store->figures.filter_skips += !asked.items[i]->passes;
        TRACE_LOOKUP(store, TRACED_FILTER, .yes = asked.items[i]->passes,
                     .key_hash = asked.items[i]->hash, .table = asked.items[i]->file->number);
        add(asked.items[i]->passes ? passed : open, asked.items[i]);
    }
}

static void ask_tables(struct store *store, struct table_queries *open) {
    const struct version *version = store->live->version;
    struct table_queries passed = {0};
    for (uint32_t i = 0; i < version->all_runs && open->count > 0; i++)
        ask_run(store, &version->runs[i], open, &passed);
    for (uint32_t i = 0; i < open->count; i++)
        open->items[i]->file = NULL;
    fetch_blocks(store, &passed);
    table_queries_find_blocks(&passed);
    for (uint32_t i = 0; i < passed.count; i++)
        add(open, passed.items[i]);
    fetch_blocks(store, &passed);
    for (uint32_t i = 0; i < passed.count; i++)
        block_prefetch_restarts(passed.items[i]->contents);
    for (uint32_t i = 0; i < passed.count; i++)
        block_prefetch_entries(passed.items[i]->contents, passed.items[i]->key);
}

static bool are_ascending(const struct bytes *keys, uint32_t count) {
    for (uint32_t i = 1; i < count; i++) {
        if (bytes_compare(keys[i - 1], keys[i]) >= 0)
            return false;
    }
    return count == STORE_PREFETCH_MAX;
}

/* Returns a bit for each key that has no row and that no memtable has. A key with a row needs the
 * open memtable only if it is written, which is likely when the last ones were. Keys that come in
 * order, as those of a flush do, find the tree's nodes in the processor's cache. */
static uint32_t ask_memory(struct store *store, const struct bytes *keys, uint32_t count) {
    struct store_view view = store_view(store);
    const struct row_cache *rows = store->cache->rows;
    uint32_t all = (1U << count) - 1;
    uint32_t missing = rows == NULL ? all : row_cache_prefetch(rows, keys, count);
    bool expects_writes =
        store->read->prefetched.writes != store->memtables->writes && !are_ascending(keys, count);
    store->read->prefetched.writes = store->memtables->writes;
    if (view.newest != NULL)
        missing &= radix_tree_prefetch(&view.newest->tree, keys, expects_writes ? all : missing);
    for (uint32_t i = view.frozen_count; i-- > 0;)
        missing = radix_tree_prefetch(&view.frozen[i]->tree, keys, missing);
    return missing;
}

void store_prefetch(struct store *store, const struct bytes *keys, uint32_t count) {
    CHECK(count <= STORE_PREFETCH_MAX);
    struct prefetched *prefetched = &store->read->prefetched;
    prefetched->located.count = 0;
    if (store->live->phase != STORE_PHASE_SERVING)
        return;
    prefetched->generation = store->live->version->generation;
    arena_clear(&prefetched->keys);
    for (uint32_t left = ask_memory(store, keys, count); left != 0; left &= left - 1) {
        int i = __builtin_ctz(left);
        prefetched->queries[i].key = arena_copy(&prefetched->keys, keys[i]);
        prefetched->queries[i].hash = hash64(keys[i]);
        add(&prefetched->located, &prefetched->queries[i]);
    }
    if (prefetched->located.count > 0)
        ask_tables(store, &prefetched->located);
}

const struct table_query *store_take_prefetched(struct store *store, const struct version *version,
                                                struct bytes key, uint64_t hash) {
    struct table_queries *located = &store->read->prefetched.located;
    for (uint32_t i = 0; i < located->count; i++) {
        const struct table_query *query = located->items[i];
        if (query->hash != hash || !bytes_equal(query->key, key))
            continue;
        located->items[i] = located->items[--located->count];
        bool still_holds = version->generation == store->read->prefetched.generation &&
                           (query->file == NULL || query->file->lost_count == 0);
        return still_holds ? query : NULL;
    }
    return NULL;
}

void store_prefetch_subtotals(const struct store *store, uint32_t page) {
    const struct tallies *tallies = &store->memtables->tallies;
    CHECK(page < tallies->page_count);
    const struct tally_page *known = tallies->pages == NULL ? NULL : tallies->pages[page];
    if (known == NULL)
        return;
    prefetch(&known->digest);
    prefetch(&known->subtotals[STORE_SUBTOTALS / 2]);
    prefetch(&known->subtotals[STORE_SUBTOTALS - 1]);
}
