/* store_turns: one write of the log for all the requests that a host has found at once.
 *
 * Otherwise the first request would get a write and a sync of its own, and the others would wait
 * for the next sync.
 *
 *     store_hold_log(store, true);   ... store_write(), store_pump(), again and again
 *     store_hold_log(store, false);
 *     if (store_has_held_log(store)) store_pump(store, now, effects);
 */
#ifndef DUNLIN_STORE_TURNS_H
#define DUNLIN_STORE_TURNS_H

#include "engine/store/store.h"

/* While the log is held, a write of it begins only when 64 KiB wait. Syncs go on. */
void store_hold_log(struct store *store, bool holds);
/* Whether a pump has put a write off, which no event will bring about. */
bool store_has_held_log(const struct store *store);
/* How long a sync of the log takes even for few bytes. 0: none has ended yet. */
struct duration store_sync_time(const struct store *store);

#endif
