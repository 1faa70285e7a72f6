/* cache: blocks of tables that are in memory, or on their way there.
 *
 *     a reader asks --> kept:  what was asked for often (block_cache.h)
 *                   \-> reads: what has just come, and what is being read (block_reads.h)
 *
 * Open tables keep parts of their indexes and filters in memory, which are paid for from the same
 * budget, up to half of it. What a table cannot do without, its top-level index, stays in memory
 * beyond that half too. Rows (row_cache.h) share the budget as well, and `kept` has what is left.
 *
 *     if (!cache_find(cache, file, offset, &lent)) block_reads_ask(&cache->reads, ...);
 */
#ifndef DUNLIN_STORE_CACHE_H
#define DUNLIN_STORE_CACHE_H

#include "engine/store/cache/block_reads.h"
#include "engine/store/cache/row_cache.h"

enum { CACHE_SHRUNK_BYTES = 4 << 20 };

struct cache {
    uint64_t bytes_max;          /* of all that it holds */
    struct table_context tables; /* what open tables share */
    struct block_pool pool;
    struct block_cache *kept; /* null until a block was read */
    struct block_reads reads;
    struct row_cache *rows; /* null: the owner wants none */
    uint64_t row_bytes;     /* as charged to the budget, at the end of the last step */
    uint64_t block_bytes_max; /* that are of use beside the rows */
    bool is_shrunk;           /* Blocks and rows get at most CACHE_SHRUNK_BYTES each. */
};

/* `complete` takes the reads that come back. */
struct cache *cache_create(uint64_t bytes_max, uint32_t waiters_max, struct tickets *tickets,
                           disk_completion *complete);
/* Every table is closed. */
void cache_destroy(struct cache *cache);
/* What open tables and rows leave for blocks. */
uint64_t cache_block_budget(const struct cache *cache);
/* The cache, with that budget. */
struct block_cache *cache_kept(struct cache *cache);
/* False when the block is not in memory. */
MUST_USE bool cache_find(struct cache *cache, uint64_t file, uint64_t offset,
                         struct lent_block *lent);
void cache_add_rows(struct cache *cache, uint64_t budget, uint64_t seed);
/* Bytes of keys and values: in all tables, and in those whose entries easily fit into rows. Of
 * all, `apart` lie in value tables. */
struct data_size {
    uint64_t all, small, apart;
};
void cache_make_room_for_rows(struct cache *cache, uint64_t budget, struct data_size data);
/* Evicts blocks at once. Rows follow with each cache_make_room_for_rows(). */
void cache_shrink(struct cache *cache, bool shrinks);
void cache_forget_rows(struct cache *cache);
/* The block has served its purpose. What was lent of it is void. */
void cache_forget_block(struct cache *cache, uint64_t file, uint64_t offset);
/* The file is gone. */
void cache_forget_file(struct cache *cache, uint64_t file);
/* Checks that counts are right and lists are linked both ways. */
void cache_check(const struct cache *cache);

#endif
