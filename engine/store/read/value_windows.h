/* value_windows: tells when a scan should read the values of a value table many at a time.
 *
 *     value table    | a | d | . | k | m | p | . | s | t | ...      in key order, like the scan
 *     windows        |---- 32 KiB ----|---- 32 KiB ----|
 *
 * Neighbouring keys have their values in different tables, but a long scan goes through each of
 * these from front to back. A window is worth its read once scans have used a few values in it, or
 * in the one before. The counts belong to the store, as streaming opens a cursor for each page.
 *
 *     if (value_window_is_worth_reading(&windows, &reference)) ... value_window_of(...)
 *     value_windows_note_use(&windows, &reference);
 */
#ifndef DUNLIN_STORE_VALUE_WINDOWS_H
#define DUNLIN_STORE_VALUE_WINDOWS_H

#include "engine/store/cache/cache.h"

enum { VALUE_WINDOW_BYTES = 32 * 1024, VALUE_WINDOW_COUNTERS = 4096 };

/* The zero value has seen no scan. */
struct value_windows {
    uint32_t *counters; /* by hash: more bits of the hash, and the uses in the lowest two */
};

void value_windows_deinit(struct value_windows *windows);
void value_windows_note_use(struct value_windows *windows, const struct value_reference *reference);
bool value_window_is_worth_reading(const struct value_windows *windows,
                                   const struct value_reference *reference);
/* Returns the window in which the value begins, as a raw block (block_reads.h). */
struct block_handle value_window_of(const struct table_file *file,
                                    const struct value_reference *reference);
/* Unpacks the value's block from the bytes of its window. False when it is not there, or not sound:
 * then it has to be read alone. */
MUST_USE bool value_window_unpack(struct bytes window, const struct table_file *file,
                                  const struct value_reference *reference, struct buffer *contents);
bool value_ends_its_window(const struct value_reference *reference);

#endif
