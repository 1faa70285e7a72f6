/* pacing: how much work a step does, so that writers are slowed before they are stopped.
 *
 *     waiting work           slice of flush and compaction per step    a write is
 *     none, or a little      64 KiB                                    taken
 *     more and more          128, 256, 512 KiB                         taken; its step takes longer
 *     yet more               512 KiB                                   held to a rate (throttle.h)
 *     the bounds             512 KiB                                   answered BUSY
 *
 * There is no thread for this work: the steps of the writers that cause it do it. Even the largest
 * slice is a fraction of a millisecond, so no request waits for more than that.
 *
 * A store that gives way to requests (store_give_way()) does one slice in a millisecond, as long as
 * little waits. Slices without a pause would keep a processor and the disk from the requests.
 *
 * Compaction alone may be held to a rate, so that it leaves the disk to others; when it falls
 * behind, the rate no longer counts.
 *
 *     if (pacing_must_wait(store, full)) return STORE_BUSY;
 *     uint64_t bytes = pacing_slice_bytes(store);
 */
#ifndef DUNLIN_STORE_PACING_H
#define DUNLIN_STORE_PACING_H

#include "engine/store/store_rooms.h"

enum {
    PACING_SLICE_BYTES = 64 * 1024,
    PACING_TURN_MICROSECONDS = 1000,
    PACING_PRESSURE_MAX = 3, /* doublings of the slice */
    PACING_FROZEN_MAX = 4,   /* memtables that wait for their flush; one more write is BUSY */
    PACING_RUNS_MAX = 24,    /* with so many flushes at level 0, the next one waits */
    /* The same in a store whose writers are slowed, which only a failing disk brings so far. */
    PACING_RUNS_SLOWED_MAX = 64,
    PACING_MEMTABLE_SECONDS_MAX = 64,  /* in which the slowest rate of writers fills a memtable */
    PACING_LOG_BACKLOG_MAX = 16 << 20, /* bytes that wait for a log write */
    PACING_REST_READS = 16 * 1024,     /* with so many between two writes, the store rests */
};

/* `full`: the memtable must be frozen before it takes another write. */
bool pacing_must_wait(const struct store *store, bool full);
/* Level 0 must not grow faster than compaction takes it away. */
bool pacing_may_flush(const struct store *store);
uint64_t pacing_slice_bytes(const struct store *store);

/* False while compaction is ahead of its rate, and so little waits that no writer pays for that. */
bool pacing_may_merge(const struct store *store, struct instant now);
void pacing_note_merged(struct store *store, uint64_t bytes, struct instant now);
/* True while the store gives way, has done this turn's slice, and keeps up with the writes. */
bool pacing_pauses(const struct store *store);
/* For an owner's jobs: they leave the disk to the log (log_priority.h) as long as little waits. */
struct instant pacing_slice_due(const struct store *store);
/* As long as little waits, such a slice is no more than the disk writes in a moment. Else 0. */
uint64_t pacing_slice_limit(const struct store *store);
/* Of flush or compaction: what was worked off in this step. */
void pacing_note_slice(struct store *store, uint64_t bytes);

/* Notes a write of so many bytes: the store does not rest. */
void pacing_note_write(struct store *store, uint64_t bytes, struct instant now);
/* When the store comes to rest, as far as is known; INSTANT_NEVER when it rests already. Many reads
 * in a row count as a rest, too, because each of them passes through all runs that writers have
 * left. */
struct instant pacing_rest_due(const struct store *store);
/* Notes when the last write was long enough ago that the store rests. */
void pacing_note_time(struct store *store, struct instant now);

#endif
