/* comparison: what clients saw of one scenario in both worlds, over time.
 *
 *     comparison_simulate(&comparison, run, &result);
 *     comparison_add_real(&comparison, real);
 *     comparison_append_csv(&comparison, &text);
 */
#ifndef DUNLIN_HARNESS_COMPARISON_H
#define DUNLIN_HARNESS_COMPARISON_H

#include "harness/real/real_run.h"

enum { COMPARISON_POINTS_MAX = 80 };

/* Figures of the requests that were due in a stretch of time, and the most hints kept in it. */
struct compared_point {
    uint64_t failed, p50, p99, hints;
};

struct compared_world {
    struct compared_point points[COMPARISON_POINTS_MAX];
    uint64_t figures[FIGURE_COUNT];
};

struct comparison {
    uint64_t step; /* nanoseconds */
    uint32_t count;
    bool has_fault[COMPARISON_POINTS_MAX];
    struct compared_world simulated, real;
};

/* Executes the run, which must have been created with `keeps_log`. */
void comparison_simulate(struct comparison *comparison, struct run *run, struct run_result *result);
void comparison_add_real(struct comparison *comparison, const struct real *real);
void comparison_append_csv(const struct comparison *comparison, struct buffer *to);
/* A few figures side by side, for people. */
void comparison_append_table(const struct comparison *comparison, struct buffer *to);

#endif
