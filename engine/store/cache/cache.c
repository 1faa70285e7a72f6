#include "engine/store/cache/cache.h"

#include "engine/base/memory.h"
#include "engine/base/min_max.h"

enum { PINNED_DIVISOR = 2 }; /* of the budget, what open tables may keep at most */
enum { BLOCK_BYTES_ALWAYS_USEFUL = 16 << 20 };

struct cache *cache_create(uint64_t bytes_max, uint32_t waiters_max, struct tickets *tickets,
                           disk_completion *complete) {
    struct cache *cache = memory_allocate_zeroed(1, sizeof *cache);
    cache->bytes_max = cache->block_bytes_max = bytes_max;
    cache->tables.pinned_bytes_max = bytes_max / PINNED_DIVISOR;
    block_reads_init(&cache->reads, tickets, &cache->pool, complete);
    if (waiters_max != 0)
        cache->reads.waiters_max = waiters_max;
    return cache;
}

void cache_destroy(struct cache *cache) {
    block_reads_deinit(&cache->reads);
    row_cache_destroy(cache->rows);
    if (cache->kept != NULL)
        block_cache_destroy(cache->kept);
    block_pool_deinit(&cache->pool);
    block_codec_deinit(&cache->tables.codec);
    memory_release(cache);
}

static uint64_t allowed_of(const struct cache *cache, uint64_t budget) {
    return cache->is_shrunk ? min_u64(budget, CACHE_SHRUNK_BYTES) : budget;
}

uint64_t cache_block_budget(const struct cache *cache) {
    uint64_t pinned = cache->tables.pinned_bytes;
    uint64_t most = cache->tables.pinned_bytes_max;
    uint64_t budget = cache->bytes_max - (pinned < most ? pinned : most);
    budget -= min_u64(cache->row_bytes, budget);
    return allowed_of(cache, min_u64(budget, cache->block_bytes_max));
}

struct block_cache *cache_kept(struct cache *cache) {
    uint64_t budget = cache_block_budget(cache);
    if (cache->kept == NULL)
        cache->kept = block_cache_create(budget);
    block_cache_set_budget(cache->kept, budget);
    return cache->kept;
}

bool cache_find(struct cache *cache, uint64_t file, uint64_t offset, struct lent_block *lent) {
    return block_cache_get(cache_kept(cache), file, offset, lent) ||
           block_reads_find(&cache->reads, file, offset, lent);
}

void cache_add_rows(struct cache *cache, uint64_t budget, uint64_t seed) {
    cache->rows = row_cache_create(budget, seed);
}

/* A large cache would hold all data twice. So blocks get only as much as the rows will lack of it,
 * and an eighth for indexes and bookkeeping. Blocks that gave way to rows only later would leave
 * holes in the heap, too small for a chunk of rows. */
void cache_make_room_for_rows(struct cache *cache, uint64_t budget, struct data_size data) {
    uint64_t before = cache->row_bytes;
    row_cache_make_room(cache->rows, allowed_of(cache, budget));
    cache->row_bytes = row_cache_bytes(cache->rows);
    uint64_t in_rows = max_u64(min_u64(cache->row_bytes, data.all), min_u64(budget, data.small));
    cache->block_bytes_max = BLOCK_BYTES_ALWAYS_USEFUL + data.all / 8 + data.all - in_rows;
    if (cache->row_bytes > before && cache->kept != NULL)
        (void)cache_kept(cache);
}

void cache_shrink(struct cache *cache, bool shrinks) {
    cache->is_shrunk = shrinks;
    if (cache->kept != NULL)
        (void)cache_kept(cache);
}

void cache_forget_rows(struct cache *cache) {
    if (cache->rows != NULL)
        row_cache_clear(cache->rows);
}

void cache_forget_block(struct cache *cache, uint64_t file, uint64_t offset) {
    block_cache_forget_block(cache_kept(cache), file, offset);
    block_reads_forget_block(&cache->reads, file, offset);
}

void cache_forget_file(struct cache *cache, uint64_t file) {
    if (cache->kept != NULL)
        block_cache_forget_file(cache->kept, file);
    block_reads_forget_file(&cache->reads, file);
}

void cache_check(const struct cache *cache) {
    block_reads_check(&cache->reads);
    if (cache->kept == NULL)
        return;
    block_cache_check(cache->kept);
    CHECK(block_cache_bytes(cache->kept) + cache->row_bytes <= cache->bytes_max);
}
