/* scenario_memory: whether this machine has room for a scenario's cluster. Each simulated node
 * keeps links and state for every other, so memory grows with the square of the nodes. A run that
 * cannot fit is refused before it begins, and not killed minutes later.
 *
 *     if (!scenario_fits_memory(scenario, machine_memory(), &problem)) ...
 *     uint64_t jobs = scenario_jobs_that_fit(scenario, machine_memory(), processors);
 */
#ifndef DUNLIN_HARNESS_SCENARIO_MEMORY_H
#define DUNLIN_HARNESS_SCENARIO_MEMORY_H

#include "harness/scenario/scenario.h"

/* Whether the cluster, without the clients' data, fits in `memory` bytes. Small ones always do. */
MUST_USE bool scenario_fits_memory(const struct scenario *scenario, uint64_t memory,
                                   struct config_problem *problem);
/* How many runs fit at once: from 1 to `wanted`. */
uint64_t scenario_jobs_that_fit(const struct scenario *scenario, uint64_t memory, uint64_t wanted);
/* Whether the checker must follow all stored keys from the start: copies of them may get lost or
 * move, or a command covers them all. */
bool scenario_touches_all_keys(const struct scenario *scenario);

#endif
