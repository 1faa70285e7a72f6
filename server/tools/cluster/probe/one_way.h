/* one_way: how long messages take one way, when only round trips were measured.
 *
 *     round trips   86  95 109 549 ...     \   two draws of the one ways
 *     one ways      41  47  57 290 ...     /   make round trips again
 *
 * Half of each round trip would be wrong: a rare delay of 500 us happens on one of the two ways,
 * and not half of it on each. Clocks of two machines differ by more than a message takes, so their
 * times cannot be compared either.
 */
#ifndef DUNLIN_SERVER_ONE_WAY_H
#define DUNLIN_SERVER_ONE_WAY_H

#include <stdint.h>

enum { ONE_WAYS = 1000 };

/* All sorted, in the same unit. `count` is not 0. */
void one_way_find(const double *round_trips, uint32_t count, double one_ways[ONE_WAYS]);
/* A delay that turns the `plain` times into the `delayed` ones when it is drawn and added to them.
 * All sorted; neither count is 0. */
void one_way_find_delay(const double *plain, uint32_t plain_count, const double *delayed,
                        uint32_t delayed_count, double delays[ONE_WAYS]);

#endif
