/* scenario_doubts: what a file says and cannot mean, although it runs. Earlier releases took most
 * of it in silence, so it gets a warning and no error.
 *
 *     faults[0].for: ends at 86405 s, but all faults end with the duration, at 20 s: ...
 *
 *     scenario_append_doubts(scenario, &lines);
 */
#ifndef DUNLIN_HARNESS_SCENARIO_DOUBTS_H
#define DUNLIN_HARNESS_SCENARIO_DOUBTS_H

#include "harness/scenario/scenario.h"

/* A line for each. */
void scenario_append_doubts(const struct scenario *scenario, struct buffer *to);
/* The part of them that is about the simulated world. */
void scenario_append_world_doubts(const struct scenario *scenario, struct buffer *to);

#endif
