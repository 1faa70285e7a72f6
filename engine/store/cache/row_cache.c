#include "engine/store/cache/row_cache.h"

#include "engine/base/hash.h"
#include "engine/base/list.h"
#include "engine/base/min_max.h"
#include "engine/base/prefetch.h"
#include "engine/store/cache/row_index.h"

enum {
    ALIGNMENT = 8,
    OFFSET_BITS = 13, /* of an address, in units of ALIGNMENT; the chunk's number lies above */
    CHUNK_BYTES_MAX = ALIGNMENT << OFFSET_BITS,
    CHUNKS_MAX = 1 << (ROW_ADDRESS_BITS - OFFSET_BITS),
    CHUNKS_MIN = 8,
    ROWS_PER_CHUNK_MIN = 4,
    OPEN_MAX = 2,
    BYTES_PER_SHARD = 1 << 20,
    SPARE_BYTES = 4, /* an object grows a little as its counters do */
    LINE_BYTES = 64,
    LINES_FETCHED = 4,
    PREFETCH_MAX = 32,
    CHECKED_BYTES = 4096,
};

struct row {
    uint16_t size; /* with this header and the spare bytes */
    uint16_t key_size, value_size;
    bool is_indexed, was_used;
    uint8_t bytes[]; /* the key, then the value */
};

struct row_chunk {
    uint8_t *bytes;
    uint64_t era; /* its rows count only while this is the cache's */
    uint32_t used;
};

struct row_cache {
    uint64_t seed, budget, era;
    uint64_t live_bytes; /* of the rows that count */
    uint32_t chunk_bytes, hand;
    struct {
        struct row_chunk *items;
        uint32_t count, capacity;
    } chunks;
    uint32_t open[OPEN_MAX], open_count; /* chunks with room; the first is being filled */
    uint64_t index_needs;                /* bytes that the budget has denied the index */
    struct row_index index;
    bool first_bytes[UINT8_MAX + 1]; /* of all keys that have had a row, or were expected */
};

struct row_cache *row_cache_create(uint64_t bytes_max, uint64_t seed) {
    struct row_cache *rows = memory_allocate_zeroed(1, sizeof *rows);
    rows->seed = seed;
    rows->budget = min_u64(bytes_max, (uint64_t)CHUNKS_MAX * CHUNK_BYTES_MAX);
    rows->chunk_bytes = (uint32_t)min_u64(bytes_max / CHUNKS_MIN, CHUNK_BYTES_MAX);
    row_index_init(&rows->index, (uint32_t)(rows->budget / BYTES_PER_SHARD) + 1);
    return rows;
}

void row_cache_destroy(struct row_cache *rows) {
    if (rows == NULL)
        return;
    for (uint32_t i = 0; i < rows->chunks.count; i++)
        memory_release(rows->chunks.items[i].bytes);
    LIST_DEINIT(&rows->chunks);
    row_index_deinit(&rows->index);
    memory_release(rows);
}

struct row_key row_cache_key(const struct row_cache *rows, struct bytes key) {
    return (struct row_key){key, hash64_seeded(key, rows->seed)};
}

bool row_cache_may_have(const struct row_cache *rows, struct bytes key) {
    return key.size == 0 || rows->first_bytes[key.data[0]];
}

void row_cache_expect(struct row_cache *rows, struct bytes key) {
    if (key.size > 0)
        rows->first_bytes[key.data[0]] = true;
}

static uint64_t bytes_of_chunks(const struct row_cache *rows) {
    return (uint64_t)rows->chunks.count * rows->chunk_bytes;
}

uint64_t row_cache_bytes(const struct row_cache *rows) {
    return bytes_of_chunks(rows) + rows->index.bytes;
}

/* --- one row ---------------------------------------------------------------------------------- */

static uint64_t address_of(uint32_t chunk, uint32_t offset) {
    return (uint64_t)chunk << OFFSET_BITS | offset / ALIGNMENT;
}

static struct row *row_at(const struct row_cache *rows, uint64_t address) {
    uint8_t *chunk = rows->chunks.items[address >> OFFSET_BITS].bytes;
    return (void *)(chunk + address % (1 << OFFSET_BITS) * ALIGNMENT);
}

static bool is_current(const struct row_cache *rows, uint64_t address) {
    return rows->chunks.items[address >> OFFSET_BITS].era == rows->era;
}

static struct bytes key_of(const struct row *row) {
    return bytes_of(row->bytes, row->key_size);
}

static struct bytes value_of(const struct row *row) {
    return bytes_of(row->bytes + row->key_size, row->value_size);
}

static struct row *find(const struct row_cache *rows, struct row_key key) {
    uint64_t address;
    if (!row_index_find(&rows->index, key.hash, &address) || !is_current(rows, address))
        return NULL;
    struct row *row = row_at(rows, address);
    return bytes_equal(key_of(row), key.bytes) ? row : NULL;
}

bool row_cache_get(struct row_cache *rows, struct row_key key, bool is_use, struct bytes *value) {
    struct row *row = find(rows, key);
    if (row == NULL)
        return false;
    if (is_use && !row->was_used)
        row->was_used = true;
    *value = value_of(row);
    return true;
}

/* Frees the key's slot, even if another key or an earlier era has it. */
void row_cache_forget(struct row_cache *rows, struct row_key key) {
    uint64_t address;
    if (!row_index_find(&rows->index, key.hash, &address))
        return;
    struct row *row = row_at(rows, address);
    row->is_indexed = false;
    rows->live_bytes -= is_current(rows, address) ? row->size : 0;
    row_index_remove(&rows->index, key.hash);
}

void row_cache_clear(struct row_cache *rows) {
    rows->era++;
    rows->live_bytes = rows->open_count = 0;
}

/* Takes the next bytes of a chunk for the row with this hash. */
static struct row *claim(struct row_cache *rows, uint32_t number, uint64_t hash, uint16_t size) {
    struct row_chunk *chunk = &rows->chunks.items[number];
    uint64_t address = address_of(number, chunk->used);
    chunk->used += size;
    CHECK(chunk->used <= rows->chunk_bytes);
    rows->live_bytes += size;
    row_index_add(&rows->index, hash, address);
    return row_at(rows, address);
}

/* --- room ------------------------------------------------------------------------------------- */

static bool affords(const struct row_cache *rows, uint64_t bytes) {
    return row_cache_bytes(rows) + bytes <= rows->budget;
}

/* Keys that come and go must not make a cache of few rows take its whole budget. */
static bool may_grow(const struct row_cache *rows) {
    return affords(rows, rows->chunk_bytes + rows->index_needs) &&
           rows->chunks.count < CHUNKS_MAX &&
           bytes_of_chunks(rows) <= 2 * (rows->live_bytes + rows->chunk_bytes);
}

static void close_chunk(struct row_cache *rows, uint32_t number) {
    CHECK(rows->open_count <= OPEN_MAX);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < rows->open_count; i++) {
        if (rows->open[i] != number)
            rows->open[kept++] = rows->open[i];
    }
    rows->open_count = kept;
}

/* True when the index and the first open chunk have room for the row. */
static bool find_room(struct row_cache *rows, uint64_t hash, size_t size) {
    if (size > rows->chunk_bytes / ROWS_PER_CHUNK_MIN)
        return false;
    while (rows->open_count > 0 &&
           rows->chunks.items[rows->open[0]].used + size > rows->chunk_bytes)
        close_chunk(rows, rows->open[0]);
    rows->index_needs = row_index_growth(&rows->index, hash);
    if (!affords(rows, rows->index_needs))
        return false;
    if (rows->open_count == 0 && may_grow(rows)) {
        rows->open[rows->open_count++] = rows->chunks.count;
        *LIST_ADD(&rows->chunks) =
            (struct row_chunk){.bytes = memory_allocate(rows->chunk_bytes), .era = rows->era};
    }
    rows->index_needs = 0;
    return rows->open_count > 0;
}

void row_cache_put(struct row_cache *rows, struct row_key key, struct bytes value, bool admits) {
    struct row *row = find(rows, key);
    size_t size = sizeof *row + key.bytes.size + value.size;
    if (row == NULL && !admits)
        return;
    if (row == NULL || size > row->size || size < row->size / 4) {
        bool was_used = row != NULL && row->was_used;
        row_cache_forget(rows, key);
        size = (size + SPARE_BYTES + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
        if (!find_room(rows, key.hash, size))
            return;
        row = claim(rows, rows->open[0], key.hash, (uint16_t)size);
        *row = (struct row){.size = (uint16_t)size,
                            .key_size = (uint16_t)key.bytes.size,
                            .is_indexed = true,
                            .was_used = was_used};
        memcpy(row->bytes, key.bytes.data, key.bytes.size);
        row_cache_expect(rows, key.bytes);
    }
    row->value_size = (uint16_t)value.size;
    if (value.size > 0)
        memmove(row->bytes + row->key_size, value.data, value.size);
}

enum survivors { SURVIVORS_NONE, SURVIVORS_USED, SURVIVORS_ALL };

/* Evicts the rows of a chunk, and moves the survivors to its front. */
static void sweep(struct row_cache *rows, uint32_t number, enum survivors survivors) {
    struct row_chunk *chunk = &rows->chunks.items[number];
    uint32_t end = chunk->used;
    survivors = chunk->era == rows->era ? survivors : SURVIVORS_NONE;
    close_chunk(rows, number);
    chunk->used = 0;
    for (uint32_t at = 0; at < end;) {
        struct row *row = row_at(rows, address_of(number, at));
        at += row->size;
        if (!row->is_indexed)
            continue;
        struct row_key key = row_cache_key(rows, key_of(row));
        row_cache_forget(rows, key);
        if (survivors == SURVIVORS_NONE || (survivors == SURVIVORS_USED && !row->was_used))
            continue;
        row->is_indexed = true;
        row->was_used = false;
        memmove(claim(rows, number, key.hash, row->size), row, row->size);
    }
    chunk->era = rows->era;
}

void row_cache_make_room(struct row_cache *rows, uint64_t budget) {
    rows->budget = budget;
    if (!affords(rows, rows->index_needs) && rows->chunks.count > 0) {
        sweep(rows, rows->chunks.count - 1, SURVIVORS_NONE);
        memory_release(rows->chunks.items[--rows->chunks.count].bytes);
        return;
    }
    if (may_grow(rows))
        return;
    for (uint32_t i = rows->open_count; i < min_u32(OPEN_MAX, rows->chunks.count); i++) {
        uint32_t number = rows->hand % rows->chunks.count;
        rows->hand = number + 1;
        sweep(rows, number, affords(rows, rows->chunk_bytes) ? SURVIVORS_ALL : SURVIVORS_USED);
        rows->open[rows->open_count++] = number;
    }
}

/* --- several rows ----------------------------------------------------------------------------- */

uint32_t row_cache_prefetch(const struct row_cache *rows, const struct bytes *keys,
                            uint32_t count) {
    uint64_t hashes[PREFETCH_MAX], address;
    uint32_t missing = 0;
    CHECK(count <= PREFETCH_MAX);
    for (uint32_t i = 0; i < count; i++) {
        hashes[i] = row_cache_key(rows, keys[i]).hash;
        row_index_prefetch(&rows->index, hashes[i]);
    }
    for (uint32_t i = 0; i < count; i++) {
        if (!row_index_find(&rows->index, hashes[i], &address) || !is_current(rows, address)) {
            missing |= 1U << i;
            continue;
        }
        for (size_t line = 0; line < LINES_FETCHED; line++)
            prefetch((const uint8_t *)row_at(rows, address) + line * LINE_BYTES);
    }
    return missing;
}

void row_cache_check(const struct row_cache *rows, uint64_t turn, row_checker *check,
                     const void *context) {
    CHECK(rows->live_bytes <= bytes_of_chunks(rows) && rows->open_count <= OPEN_MAX);
    for (uint32_t i = 0; i < rows->open_count; i++)
        CHECK(rows->open[i] < rows->chunks.count && is_current(rows, address_of(rows->open[i], 0)));
    if (rows->chunks.count == 0)
        return;
    uint32_t number = (uint32_t)(turn % rows->chunks.count), at = 0;
    uint32_t used = is_current(rows, address_of(number, 0)) ? rows->chunks.items[number].used : 0;
    uint64_t part = turn / rows->chunks.count % (used / CHECKED_BYTES + 1);
    while (at < used) {
        const struct row *row = row_at(rows, address_of(number, at));
        CHECK(sizeof *row + row->key_size + row->value_size <= row->size);
        if (row->is_indexed && at / CHECKED_BYTES == part) {
            CHECK(find(rows, row_cache_key(rows, key_of(row))) == row);
            check(context, key_of(row), value_of(row));
        }
        at += row->size;
    }
    CHECK(at == used);
}
