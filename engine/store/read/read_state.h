/* read_state: what the parts of the room share; see read.h for the whole.
 *
 *     read.c            the room's state, and blocks that come back
 *     store_read.c      one key
 *     read_rows.c       the row cache in front of that
 *     prefetch.c        several keys, ahead of their lookups
 *     store_cursor.c    keys in order;  store_scan.c  the same without a cursor to keep
 *     store_feed.c      where a cursor's blocks come from
 *     store_value.c     values that lie apart from their keys
 *     store_snapshot.c  the store as it was
 */
#ifndef DUNLIN_STORE_READ_STATE_H
#define DUNLIN_STORE_READ_STATE_H

#include "engine/store/cache/cache.h"
#include "engine/store/live/live.h"
#include "engine/store/memtable/memtables.h"
#include "engine/store/read/lookup_notes.h"
#include "engine/store/read/lookup_trace.h"
#include "engine/store/read/read.h"
#include "engine/store/read/read_ahead.h"
#include "engine/store/read/value_windows.h"
#include "engine/store/store_rows.h"
#include "engine/store/store_summary.h"

enum {
    STORE_SEEK_READS = 16,      /* so many reads a seek is worth: it needs a block of every run */
    STORE_SCANS_KEPT = 4,       /* that have answered */
    STORE_SCANS_MAX = 64,       /* with those that wait for a block */
    STORE_SCAN_SKIP_MAX = 4096, /* removed entries that one call walks over */
    STORE_FROZEN_SNAPSHOTS_MAX = 64, /* with so many memtables, a snapshot may not freeze another */
};

/* What a reader looks into: sources by age. Those of the store itself, or of a snapshot. */
struct store_view {
    struct memtable *newest;        /* null when there is none */
    struct memtable *const *frozen; /* oldest first */
    uint32_t frozen_count;
    struct version *version;
    struct wall_time wall; /* what has expired by then is not there */
};
struct store_snapshot {
    uint32_t references;
    struct store *store;
    struct memtable **memtables; /* referenced, oldest first */
    uint32_t memtable_count;
    struct version *version; /* referenced */
    struct wall_time wall;   /* when it was acquired */
};

/* How a source of a cursor has come by its blocks. */
struct cursor_feed {
    struct block_row row;
    struct read_ahead *ahead; /* null until it is time to read ahead */
};

/* Between calls it stands on an entry of its merge, waits for a block, or, detached from all
 * sources, only knows its floor. */
struct store_cursor {
    struct store *store;
    struct store_snapshot *snapshot;      /* referenced; null */
    struct store_cursor *next, *previous; /* of the open ones */
    struct buffer lower, upper;           /* keys >= lower and < upper; no bound when empty */
    bool reverse;
    bool takes_summaries; /* in the present call */
    bool from_end; /* in reverse, nothing was met yet and there is no upper bound */
    bool ended;
    bool sought; /* the floor is a new one: the merge is to go there */
    bool attached;
    struct version *version;  /* referenced while attached */
    uint64_t writes, changes; /* of the memtables, when they were last looked into */
    struct buffer floor;      /* where to go on when attached or sought: as that of a merge */
    struct buffer spare;      /* memory for the next floor */
    struct buffer begun;      /* where the present call began */
    bool passed_damage;       /* it no longer knows what comes after its last answer */
    struct merge merge;
    struct cursor_feed *feeds; /* of each source of the merge; null until one needs a block */
    struct block *value;       /* of the last answer, if that lies in a value table; referenced */
    struct buffer unpacked;    /* the same, if it came from a window */
    uint32_t values_met;       /* since the last seek */
};

/* A scan that has stopped somewhere and may be continued. */
struct scan_state {
    struct store_cursor *cursor; /* null when there is none */
    bool waits;                  /* for a block: the next call repeats `from` and `after` */
    uint64_t waiter;             /* who asked last */
    bool after;
    uint64_t used;                    /* the larger, the later */
    struct buffer prefix, from, last; /* `last`: the key of the last answer */
};

/* What the last store_prefetch() has found out. */
struct prefetched {
    uint64_t generation; /* of the version for which it holds */
    struct table_query queries[TABLE_QUERIES_MAX];
    struct table_queries located;
    struct arena keys;
    uint64_t writes; /* of the memtables until then */
};

struct row_use {
    uint32_t percent;
    uint64_t budget;
    struct data_size data;
    uint64_t installs;    /* of the version that those two were found for */
    uint64_t entries_touched; /* when room was last made */
    uint64_t wanted_hash; /* of the last key that had no row */
    uint64_t hits, misses;
};

struct read {
    uint64_t count;
    struct lookup_trace *trace; /* null: the host wants none */
    struct prefetched prefetched;
    struct row_use rows;
    struct value_windows windows;
    struct value_reference followed; /* by the last lookup that did */
    const struct summary_test *summary_test; /* Null if lookups must give whole values. */
    bool gave_summary;
    struct lookup_notes lookups; /* that wait for blocks */
    struct scan_state *scans;    /* null until the first scan */
    uint32_t scans_used;         /* No later one has ever had a cursor. */
    struct buffer scan_from;     /* what was asked for last */
    uint64_t scan_uses;
    struct store_cursor *cursors; /* that are open, linked */
    struct read_ahead *abandoned; /* whose read is still out, linked */
    struct read_ahead_pool aheads;
    struct store_snapshot *snapshot; /* the youngest, if it is still held; not referenced */
};

/* store_read.c */
/* The block there cannot be read. STORE_NEED_BLOCK: the waiter is to ask again. */
MUST_USE enum store_status store_lose_block(struct store *store, struct table_file *file,
                                            const struct block_handle *handle, uint64_t waiter,
                                            struct effects *effects);
/* The block, when it is in memory. */
MUST_USE bool store_block_at_hand(struct store *store, const struct table_file *file,
                                  const struct block_handle *handle, struct lent_block *lent);
/* The same, or what stands in the way. */
MUST_USE enum store_status store_block(struct store *store, struct table_file *file,
                                       const struct block_handle *handle, uint64_t waiter,
                                       struct lent_block *lent, struct effects *effects);
struct store_view store_view(const struct store *store);
/* store_get() past the row cache. */
MUST_USE enum store_status store_get_from_tree(struct store *store, struct bytes key,
                                               uint64_t waiter, struct bytes *value,
                                               struct effects *effects);

/* read_rows.c */
void read_check_rows(const struct store *store);

/* prefetch.c */
/* Null, or the youngest table and its block that can have the key. Without a file, none can. */
const struct table_query *store_take_prefetched(struct store *store, const struct version *version,
                                                struct bytes key, uint64_t hash);

/* store_cursor.c */
/* Bounds that may reach into the store's own keys. */
struct store_cursor *store_cursor_open_within(struct store *store, struct bytes lower,
                                              struct bytes upper, bool reverse);
/* What the cursor is to answer next lies behind. */
struct bytes store_cursor_position(const struct store_cursor *cursor);

/* store_feed.c */
/* Hands the cursor's sources the blocks that they wait for, and asks for those that are not
 * there. */
MUST_USE enum store_status store_feed(struct store_cursor *cursor, uint64_t waiter,
                                      struct effects *effects);
void store_drop_read_ahead(struct store_cursor *cursor);
void store_abandoned_deinit(struct store *store);

/* store_value.c */
/* STORE_OK: the value, borrowed from `lent`. STORE_ABSENT: it is lost. STORE_NEED_BLOCK: nothing
 * has been done, and store_ask_for_value() is to follow. */
MUST_USE enum store_status store_value_at_hand(struct store *store, struct version *version,
                                               struct bytes key,
                                               const struct value_reference *reference,
                                               struct lent_block *lent, struct bytes *value);
/* STORE_NEED_BLOCK or STORE_BUSY. It may find the value lost, which detaches cursors. */
MUST_USE enum store_status store_ask_for_value(struct store *store, struct version *version,
                                               struct bytes key,
                                               const struct value_reference *reference,
                                               uint64_t waiter, struct effects *effects);
/* The cursor's merge stands on a reference. STORE_OK: it has the value in its place. STORE_ABSENT:
 * that is lost. Otherwise the cursor has stepped back, and will meet the entry again. */
MUST_USE enum store_status store_cursor_follow(struct store_cursor *cursor, uint64_t waiter,
                                               struct effects *effects);

/* store_snapshot.c */
struct store_view store_snapshot_view(const struct store_snapshot *snapshot);
/* Reads a block that is not at hand. STORE_CORRUPT: this waiter's last read has shown that it is
 * lost. `key` is that of a value's block, and else empty. */
MUST_USE enum store_status store_ask_for_block(struct store *store, struct table_file *file,
                                               const struct block_handle *handle, struct bytes key,
                                               uint64_t waiter, struct effects *effects);

#endif
