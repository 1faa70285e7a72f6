#include "engine/store/work/log_priority.h"

#include "engine/base/min_max.h"

enum { MILLISECOND = 1000000, LATE = 50 * MILLISECOND, PAUSE_MAX = 500 * MILLISECOND };
enum { SLICE_BYTES_MIN = 32 * 1024 }; /* A smaller one holds up nothing. */

static uint64_t first_owed(const struct log_writer *log) {
    if (log->durable < log->wanted)
        return log->durable + 1;
    return log->written < log->sent ? log->written + 1 : 0;
}

void log_priority_note_slice(struct log_priority *priority, const struct log_writer *log,
                             uint64_t bytes, struct instant now) {
    if (bytes < SLICE_BYTES_MIN)
        return;
    uint64_t owed = first_owed(log), pause = priority->pause.nanoseconds;
    if (owed == 0 || owed != priority->awaited)
        priority->awaited_since = now;
    bool is_long = priority->write_bytes != 0 && priority->write_bytes < SLICE_BYTES_MIN;
    if (duration_between(priority->awaited_since, now).nanoseconds >= LATE ||
        (is_long && owed != 0))
        pause = 2 * max_u64(pause, duration_between(priority->sliced_at, now).nanoseconds);
    else
        pause = pause < MILLISECOND ? 0 : pause - pause / 16;
    priority->pause.nanoseconds = min_u64(pause, PAUSE_MAX);
    priority->awaited = owed;
    priority->sliced_at = now;
    priority->resumes_at_bytes = log->bytes_written + bytes;
}

void log_priority_note_write(struct log_priority *priority, uint64_t bytes, struct duration took) {
    if (bytes >= SLICE_BYTES_MIN)
        priority->write_bytes = bytes * LATE / max_u64(took.nanoseconds, 1);
}

uint64_t log_priority_write_bytes(const struct log_priority *priority) {
    return max_u64(priority->write_bytes, SLICE_BYTES_MIN);
}

struct instant log_priority_due(const struct log_priority *priority, const struct log_writer *log) {
    return priority->pause.nanoseconds == 0 || log->bytes_written >= priority->resumes_at_bytes
               ? (struct instant){0}
               : instant_after(priority->sliced_at, priority->pause);
}
