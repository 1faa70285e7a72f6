/* shared_clock: the clock of a traced program, in a file that the tracer and all its processes map.
 * Only one of them runs at a time, so the clock needs no lock.
 *
 *     uint64_t nanoseconds = shared_clock_read(clock, CLOCK_REALTIME);
 */
#ifndef DUNLIN_HARNESS_SHARED_CLOCK_H
#define DUNLIN_HARNESS_SHARED_CLOCK_H

#include <stdint.h>
#include <time.h>

#define CLOCK_FILE_VARIABLE "DUNLIN_CLOCK"
#define CLOCK_SECOND UINT64_C(1000000000)
/* What monotonic clocks show when a run begins. */
#define CLOCK_UPTIME (1000 * CLOCK_SECOND)

struct shared_clock {
    uint64_t now, epoch; /* nanoseconds since the run began; from 1970 until then */
};

/* False for clocks of processor time. */
static inline bool shared_clock_serves(clockid_t id) {
    return id >= 0 && id <= CLOCK_TAI && id != CLOCK_PROCESS_CPUTIME_ID &&
           id != CLOCK_THREAD_CPUTIME_ID;
}

/* A read takes a microsecond, because programs use times as unique names. */
static inline uint64_t shared_clock_read(struct shared_clock *clock, clockid_t id) {
    bool is_of_day = id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE || id == CLOCK_TAI;
    clock->now += 1000;
    return clock->now + (is_of_day ? clock->epoch : CLOCK_UPTIME);
}

#endif
