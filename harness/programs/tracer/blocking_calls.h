/* blocking_calls: what the arguments of a call that may block say about its wait.
 *
 *     uint64_t deadline = blocking_deadline(row, tracee, &clock);
 *     if (!blocking_may_proceed(row, tracee)) ...
 */
#ifndef DUNLIN_HARNESS_BLOCKING_CALLS_H
#define DUNLIN_HARNESS_BLOCKING_CALLS_H

#include "harness/programs/tracer/call_table.h"
#include "harness/programs/tracer/virtual_clock.h"

/* 0 if the kernel will not wait, because the timeout is zero or invalid. */
uint64_t blocking_deadline(const struct call_row *row, const struct tracee *tracee,
                           const struct virtual_clock *clock);
/* At an entry: the deadline by SO_RCVTIMEO or SO_SNDTIMEO. */
uint64_t blocking_socket_deadline(const struct call_row *row, const struct tracee *tracee,
                                  const struct virtual_clock *clock);
/* False if, without a signal, the call would certainly block again. That saves an attempt. */
bool blocking_may_proceed(const struct call_row *row, const struct tracee *tracee);
/* For a call that must transfer all its bytes: makes the call for the next part after `done` bytes.
 * False if nothing is left, or for any other call. */
bool blocking_next_part(const struct tracee *tracee, uint64_t done, struct system_call *next);
/* Empties the sets of a select() that has timed out. */
void blocking_clear_sets(const struct tracee *tracee);

#endif
