/* work: what a store does with its files while it serves, a slice at a time.
 *
 *     flush.h        frozen memtables --> level 0
 *     compaction.h   level 0 --> level 1 .. 6
 *     merge_job.h    a slice of either, in the step or on another thread
 *     sweep.h        a large level 0 in pieces
 *     reclaim.h      the space of deleted entries, and a reserve of space for deletes
 *     dead_bytes.h   how much space that is
 *     value_gc.h     the space of large values that were written over
 *     groups.h       tables that end where the owner's groups of keys do
 *     gathering.h    large values in the order of their keys
 *     trim.h         the space under removed ranges
 *     checkpoint.h   second names for all tables
 *     pacing.h       how much of that a step does, and when a writer has to wait
 *     backlog.h      how far all that is behind
 *     throttle.h     the rate of writers while it is
 *
 *     if (pacing_must_wait(store, full)) return STORE_BUSY;
 *     work_left = work_pump(store, now, effects);          // once a step
 */
#ifndef DUNLIN_STORE_WORK_H
#define DUNLIN_STORE_WORK_H

#include "engine/store/work/backlog.h"
#include "engine/store/work/checkpoint.h"
#include "engine/store/work/compaction.h"
#include "engine/store/work/flush.h"
#include "engine/store/work/gathering.h"
#include "engine/store/work/log_priority.h"
#include "engine/store/work/pacing.h"
#include "engine/store/work/reclaim.h"
#include "engine/store/work/throttle.h"
#include "engine/store/work/value_gc.h"

struct work {
    struct flush flush;
    struct compaction compaction;
    struct checkpoints checkpoints;
    struct reclaim reclaim;
    struct value_gc value_gc;
    struct groups groups;
    struct sweep sweep;
    struct backlog backlog;
    struct throttle throttle;
    uint64_t inline_bytes_max; /* store_separate_values(); UINT64_MAX: none are separated */
    store_summarizer *summarize;
    bool rests;                /* there was no write for a while: see pacing.h */
    uint64_t reads_seen;       /* read_count() at the last write */
    struct instant rest_due;
    struct instant merge_due; /* of a compaction that is held back */
    struct instant gives_way_until;
    struct instant turn_ends; /* while it gives way, a turn has room for one slice */
    uint64_t turn_bytes;
    struct log_priority log_priority;
    uint64_t slice_limit;  /* while the owner runs a slice (pacing.h); 0: none */
    bool is_left_to_owner; /* store_leave_jobs_to_owner() */
    uint32_t backup_pins;  /* of store_pin_open(), until they are closed */
};

struct work *work_create(const struct store_config *config, uint64_t piece_bytes_min);
void work_destroy(struct store *store);
/* True when work is left that waits for no I/O. */
bool work_pump(struct store *store, struct instant now, struct effects *effects);
/* True while the slices of flush and compaction come from store_job_run(). */
bool work_is_left_to_owner(const struct store *store);
/* When the next slice is due although no event will bring a step, but for entries that are to
 * expire; INSTANT_NEVER when none is. */
struct instant work_deadline(const struct store *store);
/* When to look for more work: a table of which much will have expired, or a survey. */
struct instant work_search_deadline(const struct store *store);
/* Checks that the inputs of all work under way still exist. */
void work_check(const struct store *store);

#endif
