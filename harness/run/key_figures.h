/* key_figures: what people run a scenario to learn, over one run or many. Counts are summed. A rate
 * or a latency is given from the lowest run to the highest.
 *
 *     rate           598 to 611 answers a second, on average
 *     stale reads    140 of 1000 (14%), up to 9 ms old
 *
 *     key_figures_add(&figures, &result);                    // for each run
 *     if (key_figures_tell(&figures, row, &text))
 *         ... key_figures_label(row), text ...
 */
#ifndef DUNLIN_HARNESS_KEY_FIGURES_H
#define DUNLIN_HARNESS_KEY_FIGURES_H

#include "harness/run/run.h"

enum { KEY_FIGURE_ROWS = 9 };

/* Of the runs that have measured the figure. */
struct spread {
    double low, high;
    uint64_t runs;
};

/* The zero value has no runs. */
struct key_figures {
    uint64_t runs, stopped; /* all runs; the runs that an oracle stopped */
    uint64_t reads;
    uint64_t totals[FIGURE_COUNT];
    struct spread rate, read_p50, read_p99, write_p50, write_p99;
    struct spread ramp_met, ramp_saturated;
    uint64_t ramps_within_limit;
    bool ramp_hides_misses; /* a ramp's top rate met the objectives, but the whole run did not */
    bool has_objectives;
    struct ramp_result first_saturated; /* of the run that saturated at the lowest rate */
    struct busiest_resource busiest;
};

void key_figures_add(struct key_figures *figures, const struct run_result *result);
const char *key_figures_label(uint32_t row);
/* Replaces the text, which then ends with a zero. False if the runs have not measured the row. */
bool key_figures_tell(const struct key_figures *figures, uint32_t row, struct buffer *text);
/* A heading with the scenario's name, and a line for each row. */
void key_figures_append(const struct key_figures *figures, const char *name, struct buffer *to);
/* One line of a table of scenarios, with the worst figures of all runs and request kinds. */
void key_figures_append_heading(struct buffer *to);
void key_figures_append_line(const struct key_figures *figures, const char *name,
                             struct buffer *to);

#endif
