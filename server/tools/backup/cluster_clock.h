/* cluster_clock: the time of day as a cluster has it.
 *
 * The nodes decide when a key expires, so a tool must not date or judge keys by its own machine.
 * It takes the median of the members' clocks, and carries that on by its monotonic clock.
 *
 *     struct cluster_clock clock;
 *     if (cluster_clock_read(&clock, &links))
 *         deadline = cluster_clock_now(&clock).milliseconds + lifetime;
 */
#ifndef DUNLIN_SERVER_CLUSTER_CLOCK_H
#define DUNLIN_SERVER_CLUSTER_CLOCK_H

#include "engine/base/units.h"
#include "server/procedures/backup/member_links.h"

struct cluster_clock {
    int64_t offset; /* from this machine's monotonic clock, in milliseconds */
};

/* Asks the members that it can connect to. False after a message if none tells its time. */
MUST_USE bool cluster_clock_read(struct cluster_clock *clock, struct member_links *links);
struct wall_time cluster_clock_now(const struct cluster_clock *clock);

#endif
