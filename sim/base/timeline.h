/* timeline: what the network, the disks and the hosts of one world share: the present, the queue of
 * what happens next, memory for bytes, and the deliveries of the happening that is being performed.
 *
 * Every delay is at least TIMELINE_DELAY_MIN. So virtual time advances whatever a scenario says,
 * and no two programs can exchange messages for ever within one instant.
 */
#ifndef DUNLIN_SIM_TIMELINE_H
#define DUNLIN_SIM_TIMELINE_H

#include "sim/base/chunk.h"
#include "sim/base/delivery.h"
#include "sim/base/event_queue.h"
#include "sim/base/meter.h"
#include "sim/world.h"

#define TIMELINE_DELAY_MIN ((struct duration){1000}) /* one microsecond of virtual time */

typedef void saturation_watch(void *context, uint32_t host, enum resource resource,
                              const struct meter *meter);

struct timeline {
    uint64_t seed;
    struct instant now;
    struct instant free_until; /* as in world_defaults */
    /* How often a link or a disk has lost, damaged, stalled or refused something. */
    uint64_t link_mishaps, disk_mishaps;
    uint64_t disk_reads;
    uint64_t latency_round; /* see world_redraw_latencies(); 0: latencies go by the clock */
    saturation_watch *on_saturation; /* or null */
    void *saturation_context;
    struct event_queue queue;
    struct chunk_pool chunks;
    struct delivery_queue deliveries;
    const struct world_observer *observer; /* or null */
};

static inline struct instant instant_later(struct instant left, struct instant right) {
    return instant_before(left, right) ? right : left;
}

/* Call this after adding work to the meter. */
static inline void timeline_watch(const struct timeline *timeline, uint32_t host,
                                  enum resource resource, const struct meter *meter) {
    if (timeline->on_saturation != NULL && meter_is_saturated(meter))
        timeline->on_saturation(timeline->saturation_context, host, resource, meter);
}

#endif
