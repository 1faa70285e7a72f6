/* store_prefetch: for an owner that knows which keys it will read next, as those of a pipeline.
 *
 *     store_prefetch(store, keys, count);
 *     status = store_get(store, keys[0], waiter, &value, effects);    // as without it, but sooner
 */
#ifndef DUNLIN_STORE_PREFETCH_H
#define DUNLIN_STORE_PREFETCH_H

#include "engine/base/bytes.h"

struct store;

enum { STORE_PREFETCH_MAX = 16 };

/* False while all that the store has fits into the processor's cache. */
bool store_gains_by_prefetch(const struct store *store);
/* Brings what lookups of these keys will touch into the processor's cache, and remembers their
 * blocks. It reads nothing from the disk, and changes no answer. */
void store_prefetch(struct store *store, const struct bytes *keys, uint32_t count);
/* The same for the digest, the count and the subtotals of a page of tallies. */
void store_prefetch_subtotals(const struct store *store, uint32_t page);

#endif
