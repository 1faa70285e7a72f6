#include "engine/store/log/sync_timing.h"

#include "engine/base/min_max.h"

enum { EQUAL_SYNCS = 3 }; /* Two can be equal by chance. */

static bool differs(uint64_t time, uint64_t first) {
    return max_u64(time, first) - min_u64(time, first) > time / 8;
}

/* A full cache holds the write up, and leaves each sync the same amount to do. On a saturated disk,
 * a long write and a short sync take as long as the reverse. So both times must stay the same. */
void sync_timing_note(struct sync_timing *timing, struct duration write, struct duration sync,
                      uint64_t bytes) {
    struct equal_syncs *equal = &timing->equal;
    uint64_t took = sync.nanoseconds, with_write = write.nanoseconds + took;
    if (differs(took, equal->sync) || differs(with_write, equal->with_write))
        *equal = (struct equal_syncs){0, bytes, bytes, took, with_write};
    equal->least_bytes = min_u64(equal->least_bytes, bytes);
    equal->most_bytes = max_u64(equal->most_bytes, bytes);
    bool is_fixed = ++equal->count >= EQUAL_SYNCS && equal->most_bytes >= 2 * equal->least_bytes;
    if (is_fixed || timing->least.nanoseconds == 0 || took < timing->least.nanoseconds)
        timing->least = sync;
}
