/* block: the plain contents of one block, never changed, which cache, arrivals and cursors share.
 *
 *     read --> buffer --block_create--> [ block | references ] <-- cache       until it is evicted
 *                 ^                            ^   ^
 *                 |                  arrivals -/   \- a cursor                 until it goes on
 *                 \--- memory of a block that was released
 *
 * Readers do not copy blocks. A block that leaves the cache while a cursor stands in it lives until
 * the cursor goes on. The pool counts all blocks, so it tells how much memory is lent beyond the
 * cache's budget: a cursor holds at most one block and one partition of an index for each of its
 * sources.
 *
 *     struct buffer contents = block_pool_spare(&pool, size);   // empty, but it may have memory
 *     status = table_block_unpack(table, &handle, raw, &contents);
 *     struct block *block = block_create(&pool, &contents);   // takes the memory over
 *     block_acquire(block); ... block_release(block);         // the last release frees it
 */
#ifndef DUNLIN_STORE_BLOCK_H
#define DUNLIN_STORE_BLOCK_H

#include "engine/base/bytes.h"

enum { BLOCK_SPARES_MAX = 32, BLOCK_SPARE_BYTES_MAX = 16 * 1024 };
/* What a block's memory may be larger than its contents. */
enum { BLOCK_SLACK = 64 };

/* The zero value is empty. It outlives its blocks. */
struct block_pool {
    uint64_t count, bytes; /* of all blocks, the bytes as their contents have them */
    struct buffer spares[BLOCK_SPARES_MAX];
    uint32_t spare_count;
};

struct block {
    struct buffer contents; /* never changed, and never moved */
    struct block_pool *pool;
    uint32_t references;
};

/* A block and its contents, for a reader that looks at once: borrowed until the next call, or until
 * block_acquire(). To read the contents, it need not touch the block itself. */
struct lent_block {
    struct block *block;
    struct bytes contents;
    bool just_read; /* it is not in the cache, and may be gone the next time */
};

/* No block is held any more. */
void block_pool_deinit(struct block_pool *pool);
/* Memory of a released block that fits `size` bytes as it is, if there is any. */
struct buffer block_pool_spare(struct block_pool *pool, size_t size);
struct block *block_create(struct block_pool *pool, struct buffer *contents);
void block_free(struct block *block);

static inline struct block *block_acquire(struct block *block) {
    block->references++;
    return block;
}

/* `block` may be null. */
static inline void block_release(struct block *block) {
    if (block == NULL)
        return;
    CHECK(block->references > 0);
    if (--block->references == 0)
        block_free(block);
}

static inline struct lent_block block_lend(struct block *block) {
    return (struct lent_block){.block = block, .contents = buffer_bytes(&block->contents)};
}

#endif
