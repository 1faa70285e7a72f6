/* store_disk_watch: notices a disk that does not answer. Such a disk reports no error.
 *
 *     struct duration waited = store_watch_disk(store, interval);     // once in every interval
 *     if (store_condition(store) == STORE_CONDITION_STALLED) ...
 *
 * Time is counted in looks, so a process that was paused does not blame its disk.
 */
#ifndef DUNLIN_STORE_STORE_DISK_WATCH_H
#define DUNLIN_STORE_STORE_DISK_WATCH_H

#include "engine/store/store.h"

/* Returns for how long, at least, a write or a sync of the log has been waiting. */
struct duration store_watch_disk(struct store *store, struct duration interval);
/* False when even the reserve is gone, so that removals are refused too. */
bool store_has_any_space(const struct store *store);
/* False when the disk is stalled, or has not even a reserve for what is in the memtables. */
bool store_can_flush(const struct store *store);

#endif
