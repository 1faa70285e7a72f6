/* byte_probe: finds out whether one byte of the store's tables is still needed.
 *
 *     the byte --> its table --> the key of its entry --> memtables, then runs from young to old
 *
 * The walk ends at the *holder*: the table of keys that has the entry, or the reference to it. The
 * byte is hidden if the walk has met the key before, or a removed range, or if it has expired.
 *
 * A probe reads one block at a time, past the cache. It changes nothing: what it cannot read counts
 * as needed, and is left for a reader or a compaction to report.
 *
 *     byte_probe_begin(&probe, store, position);
 *     while (byte_probe_advance(&probe, store, effects) == BYTE_UNKNOWN) ...   // a read is out
 *     byte_probe_end(&probe, store);
 */
#ifndef DUNLIN_STORE_BYTE_PROBE_H
#define DUNLIN_STORE_BYTE_PROBE_H

#include "engine/store/live/live.h"

enum byte_fate {
    BYTE_UNKNOWN,
    BYTE_NEEDED,
    BYTE_HIDDEN,
    /* Of a removed entry, or below a table that is being swept (sweep.h). Rewriting its table
     * may keep the former, and would make the sweep begin again and write the latter once more. */
    BYTE_AWAITS_MERGE,
    BYTE_UNREFERENCED, /* in a value table, whose garbage value_gc.h counts exactly */
};

struct byte_probe {
    struct version *version; /* referenced; null between probes */
    const struct table_file *origin;
    uint64_t offset;   /* in the origin's data blocks */
    struct buffer key; /* Empty until the byte's key is known. */
    uint32_t run;      /* the next one to ask */
    bool is_hidden, is_under_sweep;
    uint64_t holder;          /* its number, once the fate is known, */
    struct wall_time expires; /* and when the entry expires */

    struct disk_wait wait;
    const struct table_file *file; /* of the last read */
    struct block_handle handle;
    bool has_failed;
    struct buffer contents, index;
    struct table_window window; /* shows `index` */
};

/* `position` is below version_bytes(), and counts through all tables. */
void byte_probe_begin(struct byte_probe *probe, struct store *store, uint64_t position);
enum byte_fate byte_probe_advance(struct byte_probe *probe, struct store *store,
                                  struct effects *effects);
/* Leaves the zero value. */
void byte_probe_end(struct byte_probe *probe, struct store *store);

#endif
