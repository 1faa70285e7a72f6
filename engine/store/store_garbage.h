/* store_garbage: the space in tables that no reader can see any more (work/dead_bytes.h).
 *
 *     uint64_t in_use = figures.table_bytes - store_garbage_bytes(store);
 */
#ifndef DUNLIN_STORE_STORE_GARBAGE_H
#define DUNLIN_STORE_STORE_GARBAGE_H

#include "engine/store/store.h"

/* An estimate, which follows the writes within about half a minute. */
uint64_t store_garbage_bytes(const struct store *store);
/* A survey that is due begins with the next pump, for a caller that waits for its results. */
void store_hurry_survey(struct store *store);

#endif
