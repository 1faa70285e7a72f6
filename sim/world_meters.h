/* world_meters: how busy each host's processor, disk and network are.
 *
 *     world_restart_meters(world);
 *     world_run_until(world, end);
 *     struct duration busy = world_busy_time(world, host, RESOURCE_DISK);
 */
#ifndef DUNLIN_SIM_WORLD_METERS_H
#define DUNLIN_SIM_WORLD_METERS_H

#include "sim/base/timeline.h"

void world_restart_meters(struct world *world);
/* Time of the resource's busiest part. A host's network is its interface and outgoing links. */
struct duration world_busy_time(const struct world *world, uint32_t host, enum resource resource);
uint64_t world_bytes_sent(const struct world *world, uint32_t from, uint32_t to);
/* `watch` is called whenever a saturated part gets more work. */
void world_watch_saturation(struct world *world, void *context, saturation_watch *watch);

#endif
