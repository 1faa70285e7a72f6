/* row_cache: the newest value of a key, found by its hash, within a budget of bytes.
 *
 *     index --> | row row . row | row . . row | row row       |      chunks of equal size
 *                 ^ hand                        ^ open: new rows go here
 *
 * The cache grows a chunk at a time. When it may not grow, or half of it is dead, the hand sweeps
 * the chunks in turn (CLOCK): a row that was asked for since the last sweep gets a second chance,
 * and the room of the others is used again.
 *
 * Rows move only in row_cache_make_room(), so a value that was lent stays as it is until then, or
 * until its own key is put. A put that finds no room leaves the key out.
 *
 *     struct row_key key = row_cache_key(rows, bytes);
 *     if (!row_cache_get(rows, key, true, &value)) ... look it up, then
 *     row_cache_put(rows, key, value, true);
 *     row_cache_make_room(rows, budget);          // once a step
 */
#ifndef DUNLIN_STORE_ROW_CACHE_H
#define DUNLIN_STORE_ROW_CACHE_H

#include "engine/base/bytes.h"

struct row_cache;

struct row_key {
    struct bytes bytes;
    uint64_t hash;
};

/* No later budget exceeds `bytes_max`. Clients must not know the seed. */
struct row_cache *row_cache_create(uint64_t bytes_max, uint64_t seed);
/* Null is allowed. */
void row_cache_destroy(struct row_cache *rows);
struct row_key row_cache_key(const struct row_cache *rows, struct bytes key);

/* False only for a key whose first byte no row and no expected key has had. An owner's indexes are
 * such keys, and their writes need not wait for the memory of the hash table. */
bool row_cache_may_have(const struct row_cache *rows, struct bytes key);
void row_cache_expect(struct row_cache *rows, struct bytes key);

/* `is_use`: the row earns its second chance. */
bool row_cache_get(struct row_cache *rows, struct row_key key, bool is_use, struct bytes *value);
/* Replaces the key's row. A key that has none gets one only with `admits`. */
void row_cache_put(struct row_cache *rows, struct row_key key, struct bytes value, bool admits);
void row_cache_forget(struct row_cache *rows, struct row_key key);
/* Forgets all keys, in constant time. */
void row_cache_clear(struct row_cache *rows);
/* Sweeps or frees a few chunks, as far as new rows or a smaller budget need that. */
void row_cache_make_room(struct row_cache *rows, uint64_t budget);

/* Has the processor fetch the rows of up to 32 keys. Returns a bit for each key without one. */
uint32_t row_cache_prefetch(const struct row_cache *rows, const struct bytes *keys, uint32_t count);
/* Returns the bytes of chunks and index. */
uint64_t row_cache_bytes(const struct row_cache *rows);

typedef void row_checker(const void *context, struct bytes key, struct bytes value);
/* Checks the counts, and gives `check` some dozen rows, which `turn` chooses. */
void row_cache_check(const struct row_cache *rows, uint64_t turn, row_checker *check,
                     const void *context);

#endif
