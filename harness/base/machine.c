#include "harness/base/machine.h"

#include <sched.h>
#include <time.h>

static uint64_t clock_nanoseconds(clockid_t clock) {
    struct timespec time;
    clock_gettime(clock, &time);
    return (uint64_t)time.tv_sec * 1000000000U + (uint64_t)time.tv_nsec;
}

uint64_t wall_nanoseconds(void) {
    return clock_nanoseconds(CLOCK_MONOTONIC);
}

/* A run has one thread. While the watchdog's timer runs, the clock of the process moves
 * only in ticks of some milliseconds. */
uint64_t cpu_nanoseconds(void) {
    return clock_nanoseconds(CLOCK_THREAD_CPUTIME_ID);
}

uint64_t machine_count_processors(void) {
    cpu_set_t set;
    int count = sched_getaffinity(0, sizeof set, &set) == 0 ? CPU_COUNT(&set) : 1;
    return count < JOBS_MAX ? (uint64_t)count : JOBS_MAX;
}
