#include "engine/store/cache/block.h"

#include "engine/base/memory.h"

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

struct buffer block_pool_spare(struct block_pool *pool, size_t size) {
    for (uint32_t i = pool->spare_count; i-- > 0;) {
        size_t capacity = pool->spares[i].capacity;
        if (capacity >= size && capacity - size <= BLOCK_SLACK)
            return take_spare(pool, i);
    }
    return (struct buffer){0};
}

/* Gives back the memory that the buffer does not need. From here on nothing may move it. */
static void trim(struct buffer *contents) {
    if (contents->capacity - contents->size <= BLOCK_SLACK || contents->size == 0)
        return;
    contents->data = memory_resize(contents->data, contents->size);
    contents->capacity = contents->size;
}

struct block *block_create(struct block_pool *pool, struct buffer *contents) {
    struct block *block = memory_allocate(sizeof *block);
    trim(contents);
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
    keep_spare(pool, &block->contents);
    memory_release(block);
}
