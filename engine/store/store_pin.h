/* store_pin: the files of a checkpoint, readable without making one on disk.
 *
 *     open --> the memtable is flushed --> ready: tables and a manifest can be read --> close
 *
 * A pin holds a reference to the tables of one version, so compaction does not remove their files.
 * It lives in memory only: a crash leaves nothing to clean up. A directory with a copy of all its
 * files is a checkpoint (engine/store/work/checkpoint.h).
 *
 *     status = store_pin_open(store, &pin);
 *     while (!store_pin_is_ready(pin)) ...                        // in later steps
 *     store_pin_read(pin, store_pin_file(pin, 0).file, 0, 4096, effects);
 *     while (!store_pin_outcome(pin, &disk_status, &bytes)) ...   // in later steps
 *     store_pin_close(pin);
 */
#ifndef DUNLIN_STORE_STORE_PIN_H
#define DUNLIN_STORE_STORE_PIN_H

#include "engine/store/store.h"

struct store_pin;

/* The pin will hold every write made so far. Fails as store_snapshot_acquire() does. */
MUST_USE enum store_status store_pin_open(struct store *store, struct store_pin **pin);
/* Not while a read is under way, unless the store is destroyed next. */
void store_pin_close(struct store_pin *pin);

/* The first call that returns true fixes the pin's files. */
MUST_USE bool store_pin_is_ready(struct store_pin *pin);
/* True when a ready pin also holds writes that came after store_pin_open(). */
bool store_pin_has_later_writes(const struct store_pin *pin);
/* The tables, then the manifest. */
uint32_t store_pin_file_count(const struct store_pin *pin);
struct file_entry store_pin_file(const struct store_pin *pin, uint32_t index);

/* Begins to read up to `size` bytes; one read at a time. False when the pin has no such file, or
 * the offset is past its end. */
MUST_USE bool store_pin_read(struct store_pin *pin, struct file_id file, uint64_t offset,
                             uint64_t size, struct effects *effects);
/* How much of the file follows the last read. 0 after a scrub. */
uint64_t store_pin_bytes_left(const struct store_pin *pin);
/* After a read that has succeeded and left some bytes: adds up to `size` of them to its outcome. */
void store_pin_read_more(struct store_pin *pin, uint64_t size, struct effects *effects);
/* In place of a read: reads the table's index and data blocks from the disk, whatever is cached,
 * and quarantines those that fail twice. Its outcome has no bytes. False when the pin has no such
 * table. */
MUST_USE bool store_pin_scrub(struct store_pin *pin, struct file_id file, struct effects *effects);
/* Pins the tables as they are, without a flush, and begins to scrub the newest that is older than
 * `table`, which then names that one. Null when there is none. */
struct store_pin *store_pin_scrub_older(struct store *store, struct file_entry *table,
                                        struct effects *effects);
/* False while the read is under way. The bytes are borrowed until the next read. */
MUST_USE bool store_pin_outcome(const struct store_pin *pin, enum disk_status *status,
                                struct bytes *bytes);

#endif
