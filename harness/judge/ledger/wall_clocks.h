/* wall_clocks: what the wall clock of each node has shown in each of its steps.
 *
 * A node sees the time only in a step. So these readings are all that a deadline can have been
 * computed from, or compared with, however the clocks drift, jump or freeze.
 *
 *     wall_clocks_note(&clocks, node, now, event->wall.milliseconds);
 *     struct wall_range shown = wall_clocks_range(&clocks, node, begun, ended);
 */
#ifndef DUNLIN_HARNESS_WALL_CLOCKS_H
#define DUNLIN_HARNESS_WALL_CLOCKS_H

#include "engine/base/list.h"
#include "harness/scenario/scenario.h"

/* Milliseconds since 1970. Where there was no reading, `least` is greater than `most`. */
struct wall_range {
    uint64_t least, most;
};

struct wall_reading {
    uint64_t from, until; /* virtual time of the first and the last step with this reading */
    uint64_t milliseconds;
};

/* The zero value has no readings. */
struct wall_clocks {
    LIST_OF(struct wall_reading) readings[SCENARIO_NODES_MAX];
    uint64_t highest[SCENARIO_NODES_MAX]; /* so far */
    uint64_t highest_of_all;
};

void wall_clocks_deinit(struct wall_clocks *clocks);
void wall_clocks_note(struct wall_clocks *clocks, uint32_t node, uint64_t now,
                      uint64_t milliseconds);
/* The reading in the node's last step; 0: the node has had no step. */
uint64_t wall_clocks_last(const struct wall_clocks *clocks, uint32_t node);
/* Whether the clock had shown this time of day, or a later one, by the virtual time `by`. */
bool wall_clocks_had_shown(const struct wall_clocks *clocks, uint32_t node, uint64_t milliseconds,
                           uint64_t by);
/* The range of readings between two virtual times, both included. */
struct wall_range wall_clocks_range(const struct wall_clocks *clocks, uint32_t node, uint64_t from,
                                    uint64_t until);
/* Widens `range` by the readings between the two times. The readings must be in order. */
void wall_range_widen(struct wall_range *range, const struct wall_reading *readings, uint32_t count,
                      uint64_t from, uint64_t until);

#endif
