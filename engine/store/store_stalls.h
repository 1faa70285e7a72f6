/* store_stalls: for a writer that reads its key first, and need not while writers are held back.
 *
 *     if (store_turns_writer_away(store, now)) return BUSY;   // as store_write() would
 *     store_get(store, key, ...);
 *     store_write(store, &batch, now, &sequence);
 */
#ifndef DUNLIN_STORE_STORE_STALLS_H
#define DUNLIN_STORE_STORE_STALLS_H

#include "engine/store/store.h"

/* As store_delays_writes(), but cheaper while nobody is delayed, and counted as a stall. */
MUST_USE bool store_turns_writer_away(struct store *store, struct instant now);

#endif
