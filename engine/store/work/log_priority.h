/* log_priority: flush and compaction leave the disk to the log, which clients wait for.
 *
 * At full speed they keep the queue of a slow disk full, and each write of the log waits behind
 * it. So they pause after each slice once the log has stood still beside them for 50 ms. The pause
 * doubles while that recurs, and shrinks by a sixteenth with each other slice. It ends early when
 * the log has written as much as the slice, so a flush keeps up with the writers.
 *
 * One long write would hold the log up too. So a slice is no more than the disk has lately written
 * in those 50 ms, and the first one is small. Where even the least slice takes longer, the log
 * counts as held up whenever it waits.
 *
 *     log_priority_note_slice(&priority, &log, bytes, now);
 *     if (instant_reached(now, log_priority_due(&priority, &log))) ...
 */
#ifndef DUNLIN_STORE_LOG_PRIORITY_H
#define DUNLIN_STORE_LOG_PRIORITY_H

#include "engine/store/log/log.h"

/* The zero value does not pause. */
struct log_priority {
    uint64_t awaited;             /* the first batch that the log owed at the last slice; 0: none */
    struct instant awaited_since; /* the first slice that found it owed */
    struct instant sliced_at;
    struct duration pause;
    uint64_t resumes_at_bytes; /* of the log */
    uint64_t write_bytes;      /* that the disk has lately taken in a moment; 0: not known yet */
};

void log_priority_note_slice(struct log_priority *priority, const struct log_writer *log,
                             uint64_t bytes, struct instant now);
/* A write of a table has ended. */
void log_priority_note_write(struct log_priority *priority, uint64_t bytes, struct duration took);
/* How much of a table may be written at once, so that the log does not wait long behind it. */
uint64_t log_priority_write_bytes(const struct log_priority *priority);
/* When the next slice may begin. */
struct instant log_priority_due(const struct log_priority *priority, const struct log_writer *log);

#endif
