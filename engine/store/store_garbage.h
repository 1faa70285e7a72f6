/* store_garbage: the space in value tables that no key refers to any more (work/value_gc.h).
 *
 *     uint64_t in_use = figures.table_bytes - store_garbage_bytes(store);
 */
#ifndef DUNLIN_STORE_STORE_GARBAGE_H
#define DUNLIN_STORE_STORE_GARBAGE_H

#include "engine/store/store.h"

/* A value that was overwritten counts once compaction has dropped its reference. */
uint64_t store_garbage_bytes(const struct store *store);

#endif
