/* simulator_line: the tracer's end of time_protocol.h.
 *
 *     struct time_answer answer = simulator_wait(until);
 *     simulator_refuse("calls %s()", name);
 */
#ifndef DUNLIN_HARNESS_SIMULATOR_LINE_H
#define DUNLIN_HARNESS_SIMULATOR_LINE_H

#include "harness/programs/preload/time_protocol.h"

#include <errno.h>
#include <string.h>

/* Lets the world run until `until`, or until the world has news for the program. */
struct time_answer simulator_wait(uint64_t until);
/* Sends a request that has no answer, with a copy of `descriptor` unless that is -1. */
void simulator_tell(struct time_request request, int descriptor);
/* Ends the run. The text continues a sentence whose subject is the program. */
[[noreturn]] __attribute__((format(printf, 1, 2))) void simulator_refuse(const char *format, ...);
/* Refuses with errno unless a step of the tracer's own has succeeded. It is inline so that the
 * path analyzer sees that it does not return then. */
static inline void simulator_require(bool has_succeeded, const char *step) {
    if (!has_succeeded)
        simulator_refuse("cannot be traced: %s: %s. " USE_WALL_TIME, step, strerror(errno));
}

#endif
