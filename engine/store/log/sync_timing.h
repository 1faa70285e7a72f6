/* sync_timing: how long a sync takes however little it covers. Admission takes that time for the
 * disk's own, and anything longer for a queue.
 *
 * A quicker sync lowers the estimate at once. It rises only when several syncs in a row take
 * equally long, although one covers twice the bytes of another: then the time is not that of the
 * bandwidth.
 *
 *     sync_timing_note(&timing, write_took, sync_took, bytes);
 *     ... timing.least
 */
#ifndef DUNLIN_STORE_SYNC_TIMING_H
#define DUNLIN_STORE_SYNC_TIMING_H

#include "engine/base/units.h"

/* The zero value has seen no sync. */
struct sync_timing {
    struct duration least;
    struct equal_syncs { /* the last ones in a row that have taken equally long */
        uint64_t count, least_bytes, most_bytes;
        uint64_t sync, with_write; /* nanoseconds of the first of them */
    } equal;
};

/* `write`: the time of the last write before the sync. `bytes`: what the sync has covered. */
void sync_timing_note(struct sync_timing *timing, struct duration write, struct duration sync,
                      uint64_t bytes);

#endif
