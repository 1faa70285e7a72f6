/* throttle: holds writers to the rate that flush and compaction can sustain.
 *
 *     rate of writes = bytes worked off in the last second / price
 *     price          = 32 * pressure / (1 - pressure)
 *
 * The price is what a written byte must pay in work. It grows without bound with the pressure, so
 * the backlog settles where the price equals the store's write amplification, whatever that is and
 * however quick the machine. A pause of the disk lowers the rate gradually. Writers draw on a token
 * bucket, and those that find it empty are told to come back a millisecond later.
 *
 *     throttle_pass_time(&throttle, pressure, now);
 *     if (!throttle_admits(&throttle, now)) return STORE_BUSY;    // until throttle.resumes_at
 *     throttle_note_written(&throttle, bytes);
 */
#ifndef DUNLIN_STORE_THROTTLE_H
#define DUNLIN_STORE_THROTTLE_H

#include "engine/base/bytes.h"
#include "engine/base/units.h"

enum { THROTTLE_PRESSURE_FULL = 1000 };

struct throttle {
    uint64_t rate_min; /* bytes a second, also while nothing is worked off */
    uint64_t rate;     /* bytes a second; 0 without pressure */
    uint64_t worked;   /* bytes, each of which fades over about a second */
    int64_t balance;   /* bytes that may be written; below 0, that were written ahead */
    struct instant counted_at;
    struct instant resumes_at; /* of a writer that was refused; INSTANT_NEVER without one */
};

void throttle_init(struct throttle *throttle, uint64_t rate_min);
/* `pressure`: from 0, which lets all writes pass, to THROTTLE_PRESSURE_FULL. */
void throttle_pass_time(struct throttle *throttle, uint32_t pressure, struct instant now);
static inline void throttle_note_worked(struct throttle *throttle, uint64_t bytes) {
    throttle->worked += bytes;
}
MUST_USE bool throttle_admits(struct throttle *throttle, struct instant now);
void throttle_note_written(struct throttle *throttle, uint64_t bytes);

#endif
