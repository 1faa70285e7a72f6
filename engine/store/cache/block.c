#include "engine/store/cache/block.h"

#include "engine/base/memory.h"
#include "engine/store/table/tables.h"

static_assert(sizeof(struct block) <= BLOCK_ROOM_BEHIND, "unpacked contents need not move");

void block_pool_deinit(struct block_pool *pool) {
    CHECK(pool->count == 0 && pool->bytes == 0);
    for (uint32_t i = 0; i < pool->spare_count; i++)
        buffer_deinit(&pool->spares[i]);
    *pool = (struct block_pool){0};
}

static struct buffer take_spare(struct block_pool *pool, uint32_t index) {
    struct buffer spare = pool->spares[index];
    pool->spare_count--;
    memmove(pool->spares + index, pool->spares + index + 1,
            (pool->spare_count - index) * sizeof spare);
    return spare;
}

static size_t aligned(size_t size) {
    return (size + alignof(struct block) - 1) / alignof(struct block) * alignof(struct block);
}

static bool fits(size_t capacity, size_t size) {
    size_t needed = aligned(size) + sizeof(struct block);
    return capacity >= needed && capacity - needed <= BLOCK_SLACK;
}

struct buffer block_pool_spare(struct block_pool *pool, size_t size) {
    for (uint32_t i = pool->spare_count; i-- > 0;) {
        if (fits(pool->spares[i].capacity, size))
            return take_spare(pool, i);
    }
    return (struct buffer){0};
}

/* A block lies behind its contents. As an allocation of its own it would be reused apart from them,
 * and would keep the holes of evicted neighbours from joining. */
struct block *block_create(struct block_pool *pool, struct buffer *contents) {
    if (!fits(contents->capacity, contents->size)) {
        contents->capacity = aligned(contents->size) + sizeof(struct block);
        contents->data = memory_resize(contents->data, contents->capacity);
    }
    struct block *block = (void *)(contents->data + aligned(contents->size));
    *block = (struct block){.contents = *contents, .pool = pool, .references = 1};
    *contents = (struct buffer){0};
    pool->count++;
    pool->bytes += block->contents.size;
    return block;
}

static void keep_spare(struct block_pool *pool, struct buffer *contents) {
    if (contents->capacity > BLOCK_SPARE_BYTES_MAX) {
        buffer_deinit(contents);
        return;
    }
    if (pool->spare_count == BLOCK_SPARES_MAX) {
        struct buffer oldest = take_spare(pool, 0);
        buffer_deinit(&oldest);
    }
    buffer_clear(contents);
    pool->spares[pool->spare_count++] = *contents;
}

void block_free(struct block *block) {
    struct block_pool *pool = block->pool;
    pool->count--;
    pool->bytes -= block->contents.size;
    struct buffer contents = block->contents;
    keep_spare(pool, &contents);
}
