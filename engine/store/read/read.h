/* read: what the store holds, one key at a time or in order, now or as it was.
 *
 *     store_get            \
 *     store_scan, cursors   >  memtables, the youngest first --> tables of the version
 *     store_snapshot_get   /                                       \-> NEED_BLOCK: a read is out
 *
 * Between two calls only snapshots hold anything. A lookup that waits for a block begins anew when
 * the block has come, with notes of what it learnt before (lookup_notes.h). A cursor stays where it
 * is in a merge of all sources (merge.h) until the version changes. This room implements what
 * store.h says of reads.
 *
 *     recovery reads the tallies' pages before the store serves:
 *     status = store_scan_all(store, prefix, from, after, BLOCK_WAITER_OWN, &entry, effects);
 */
#ifndef DUNLIN_STORE_READ_H
#define DUNLIN_STORE_READ_H

#include "engine/store/live/live.h"
#include "engine/store/read/merge.h"
#include "engine/store/store_rooms.h"

struct read *read_create(void);
/* No cursor is open and no snapshot held. */
void read_destroy(struct store *store);
/* So many reads so far, a seek counting as several. */
uint64_t read_count(const struct store *store);

/* store_scan() that also walks over the store's own keys, and before the store serves. */
MUST_USE enum store_status store_scan_all(struct store *store, struct bytes prefix,
                                          struct bytes from, bool after, uint64_t waiter,
                                          struct store_entry *entry, struct effects *effects);
/* Brings the row cache up to date with a batch that the memtable has taken. */
void read_on_write(struct store *store, const struct store_batch *batch);
/* Makes room in the row cache for the next step. */
void read_pump(struct store *store);
void read_repeat_refused(struct store *store, struct effects *effects);
/* Lets go of what scans hold. */
void store_scans_deinit(struct store *store);
/* What readers hold is linked both ways, and they hold no more than they need. */
void read_check(const struct store *store);
/* Takes a block that was read: see block_reads_init(). */
disk_completion read_on_block;
/* The version has changed, or a block of it is lost: cursors without a snapshot let go of it, and
 * look again. */
live_listener read_on_change;

#endif
