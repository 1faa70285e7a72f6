/* clock_bounds: after a run, when the fastest wall clock had reached a time, and the slowest.
 *
 *     struct clock_bounds *clocks = clock_bounds_create(history);
 *     uint64_t may_expire_from = clock_bounds_first(clocks, deadline);
 */
#ifndef DUNLIN_HARNESS_CLOCK_BOUNDS_H
#define DUNLIN_HARNESS_CLOCK_BOUNDS_H

#include "harness/judge/history.h"

struct clock_bounds;

/* Null where the clocks were not seen: then a deadline may pass at any time, or never. */
struct clock_bounds *clock_bounds_create(const struct history *history);
void clock_bounds_destroy(struct clock_bounds *bounds);
/* Both return a virtual time: of the first step in which any node's clock showed at least
 * `milliseconds`, and of the last step in which any showed at most that. */
uint64_t clock_bounds_first(const struct clock_bounds *bounds, uint64_t milliseconds);
uint64_t clock_bounds_last(const struct clock_bounds *bounds, uint64_t milliseconds);

#endif
