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

/* Appends a line for each doubt. */
void scenario_append_doubts(const struct scenario *scenario, struct buffer *to);
/* Appends only the doubts about the simulated world. */
void scenario_append_world_doubts(const struct scenario *scenario, struct buffer *to);
/* Keeps the lines that another draw of the same file has too, whatever their numbers are. */
void scenario_keep_common_doubts(const struct scenario *other, struct buffer *doubts);
/* Whether the node has a data centre, and no earlier node has the same. */
bool scenario_is_first_of_datacentre(const struct scenario_cluster *cluster, uint32_t node);

#endif
