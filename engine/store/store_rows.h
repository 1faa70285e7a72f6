/* store_rows: a cache of whole entries in front of the tree, for an owner that serves requests.
 *
 * Writes go through it, so flush and compaction leave it as it is. Only keys that were asked for
 * with store_get_and_cache() enter, so the owner's background work evicts nothing. Scans and
 * snapshots never look into it. A range delete empties it, and it stays empty while keys are in
 * quarantine.
 *
 *     store_cache_rows(store, 75, seed);                    // before the start
 *     status = store_get_and_cache(store, key, waiter, &value, effects);
 */
#ifndef DUNLIN_STORE_ROWS_H
#define DUNLIN_STORE_ROWS_H

#include "engine/store/store.h"

struct row_figures {
    uint64_t bytes;
    uint64_t hits, misses; /* of store_get_and_cache() */
};

/* Rows may take this share of what indexes and filters leave of the cache. Blocks get what rows do
 * not use. `seed` keys the hash. */
void store_cache_rows(struct store *store, uint32_t percent, uint64_t seed);
/* While memory is short, the caches of rows and of blocks keep only a few megabytes. */
void store_shrink_caches(struct store *store, bool shrinks);
/* As store_get(), and the value becomes a row. If the key is absent, its next value does, provided
 * that it is written before the next such call. */
MUST_USE enum store_status store_get_and_cache(struct store *store, struct bytes key,
                                               uint64_t waiter, struct bytes *value,
                                               struct effects *effects);
struct row_figures store_row_figures(const struct store *store);

#endif
