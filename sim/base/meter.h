/* meter: the utilization of a server with a FIFO queue, such as a processor or a link.
 *
 *     work     |--|   |--|--|--|--|--|--|--|--|--|--|      |--|
 *                     |<--- no pause --->| saturated |
 *
 * A server is saturated when its queue has stayed non-empty both for a long time and for many
 * pieces of work, or for twice as long and a tenth as many. One long piece is only slow.
 *
 *     struct instant done = meter_add(&meter, now, takes);
 *     if (meter_is_saturated(&meter)) ...          // from meter.since to meter.until
 */
#ifndef DUNLIN_SIM_METER_H
#define DUNLIN_SIM_METER_H

#include "engine/base/event.h"

enum resource { RESOURCE_PROCESSOR, RESOURCE_DISK, RESOURCE_NETWORK, RESOURCES };

/* The zero value is idle. */
struct meter {
    struct instant since, until; /* the latest busy period */
    uint64_t pieces;             /* pieces of work in that period */
    struct duration worked;      /* up to `until` */
};

/* Returns when the work is done. */
struct instant meter_add(struct meter *meter, struct instant arrives, struct duration takes);
/* For work that overlaps other work, and so does not wait for it. */
void meter_cover(struct meter *meter, struct instant from, struct instant until);
bool meter_is_saturated(const struct meter *meter);
/* The time of work up to now, since the last restart. */
struct duration meter_worked(const struct meter *meter, struct instant now);
void meter_restart(struct meter *meter, struct instant now);

#endif
