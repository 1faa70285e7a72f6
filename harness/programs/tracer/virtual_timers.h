/* virtual_timers: alarm(), setitimer(), POSIX timers and timerfds on the virtual clock.
 *
 * The kernel never learns of these timers. In place of a timerfd, the program gets an eventfd,
 * which is read and polled in the same way, and the tracer adds the expirations to it.
 *
 *     tracee_return(tracee, virtual_timers_answer(&timers, &clock, tracee));
 *     virtual_clock_wait(&clock, virtual_timers_next(&timers));
 *     virtual_timers_expire(&timers, clock.world);
 */
#ifndef DUNLIN_HARNESS_VIRTUAL_TIMERS_H
#define DUNLIN_HARNESS_VIRTUAL_TIMERS_H

#include "engine/base/list.h"
#include "harness/programs/tracer/virtual_clock.h"

/* A list. The zero value has no timers. */
struct virtual_timers {
    struct virtual_timer *items;
    uint32_t count, capacity;
    int last_id;
};

/* At the entry of a call of the kind CALL_USES_TIMER. Returns its result. */
long virtual_timers_answer(struct virtual_timers *timers, const struct virtual_clock *clock,
                           const struct tracee *tracee);
uint64_t virtual_timers_next(const struct virtual_timers *timers);
/* True if any timer has expired. */
bool virtual_timers_expire(struct virtual_timers *timers, uint64_t now);
/* Deletes the timers of a process that has ended, or else those that do not survive its exec. */
void virtual_timers_forget(struct virtual_timers *timers, pid_t process, bool has_ended);

#endif
