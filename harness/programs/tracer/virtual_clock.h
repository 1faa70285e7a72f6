/* virtual_clock: the time and the random numbers of a traced program.
 *
 * Each read moves the program's clock on, so it can be a little ahead of the world. Timeouts count
 * from the program's clock, and expire by the world's. Times are nanoseconds since the run began.
 *
 *     virtual_clock_init(&clock, path);
 *     virtual_clock_wait(&clock, virtual_clock_deadline(&clock, timeout, false));
 */
#ifndef DUNLIN_HARNESS_VIRTUAL_CLOCK_H
#define DUNLIN_HARNESS_VIRTUAL_CLOCK_H

#include "engine/base/prng.h"
#include "harness/programs/preload/shared_clock.h"
#include "harness/programs/tracer/tracee.h"

#define NO_DEADLINE UINT64_MAX
/* The unit of the second field of a struct timespec or timeval. */
enum time_unit { IN_TIMESPEC = 1, IN_TIMEVAL = 1000 };

struct virtual_clock {
    struct shared_clock *program;
    uint64_t world, processor;
    struct prng bytes, schedule;
};

void virtual_clock_init(struct virtual_clock *clock, const char *path);
/* Lets the world run until `until`, or until the world has news for the program. */
void virtual_clock_wait(struct virtual_clock *clock, uint64_t until);
/* Whether the world must catch up before the program goes on. */
bool virtual_clock_is_ahead(const struct virtual_clock *clock);
uint64_t virtual_clock_deadline(const struct virtual_clock *clock, uint64_t time, bool is_absolute);
uint64_t virtual_clock_left(const struct virtual_clock *clock, uint64_t deadline);
/* Both return the result of the call. */
long virtual_clock_answer(struct virtual_clock *clock, const struct tracee *tracee);
long virtual_clock_draw(struct virtual_clock *clock, const struct tracee *tracee, uint64_t to,
                        uint64_t size);
/* After an exec: hides the vDSO, so that reading the time takes a call, and fills AT_RANDOM. */
void virtual_clock_prepare_image(struct virtual_clock *clock, const struct tracee *tracee);

/* False if there is no valid time at that address. */
bool tracee_read_time(const struct tracee *tracee, uint64_t from, enum time_unit unit,
                      uint64_t *time);
bool tracee_write_time(const struct tracee *tracee, uint64_t to, enum time_unit unit,
                       uint64_t time);

#endif
