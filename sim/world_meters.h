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
/* The same of a disk's read queue, `iops` and bandwidth, without the time in writes and syncs. */
struct duration world_disk_capacity_used(const struct world *world, uint32_t host);
/* To which of the first `hosts` the host's busiest link leads. WORLD_NO_HOST: its interface is
 * busier than each. */
uint32_t world_busiest_link(const struct world *world, uint32_t host, uint32_t hosts);
uint64_t world_bytes_sent(const struct world *world, uint32_t from, uint32_t to);
/* `watch` is called whenever a saturated part gets more work. */
void world_watch_saturation(struct world *world, void *context, saturation_watch *watch);

#endif
