/* held_bounds: the values that bounded metrics had in the runs of a sweep.
 *
 *     met     cart: siblings_max is 2 to 4, at most 10 expected
 *
 * A bound that some run has broken is left out, because the failure names its value.
 */
#ifndef DUNLIN_HARNESS_HELD_BOUNDS_H
#define DUNLIN_HARNESS_HELD_BOUNDS_H

#include "engine/base/list.h"
#include "harness/run/run_report.h"

struct held_bound {
    char *scenario;
    struct bound_result bound;
    uint64_t lowest, highest;
    bool is_broken;
};

struct held_bounds {
    LIST_OF(struct held_bound) all;
};

void held_bounds_add(struct held_bounds *bounds, const struct run_report *report);
/* Output for people only. If the bounds do not fit on a screen, they need --verbose. */
void held_bounds_append(const struct held_bounds *bounds, struct buffer *to);
void held_bounds_deinit(struct held_bounds *bounds);

#endif
