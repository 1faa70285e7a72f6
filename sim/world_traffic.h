/* world_traffic: what is on its way through the network. A segment keeps the latency that it left
 * with, so it may arrive long after a slow link was set right.
 *
 *     struct instant clear = world_last_arrival(world);
 */
#ifndef DUNLIN_SIM_WORLD_TRAFFIC_H
#define DUNLIN_SIM_WORLD_TRAFFIC_H

#include "sim/world.h"

/* When all that is in flight will have arrived; now, if nothing is. */
struct instant world_last_arrival(const struct world *world);
/* When the operations that the host's disk has under way will have completed. */
struct instant world_last_completion(const struct world *world, uint32_t host);
/* Without it the host answers nothing, not even a connect. */
bool world_host_has_power(const struct world *world, uint32_t host);
/* The host at the other end of a link that this host's program knows; else WORLD_NO_HOST. */
uint32_t world_host_beyond(const struct world *world, uint32_t host, struct link_id link);
/* How often the host's disk has corrupted a file, or made a part of it unreadable. */
struct disk_accidents world_disk_accidents(const struct world *world, uint32_t host);
/* Whether an accident has ever changed bytes of the file at or behind this offset, or made them
 * unreadable. A file with the number 0 stands for any of its kind. */
bool world_disk_has_spoilt(const struct world *world, uint32_t host, struct file_id file,
                           uint64_t offset);
/* Bytes in the files of the host's disk. */
uint64_t world_disk_used(const struct world *world, uint32_t host);
/* The number of reads of all disks so far. */
uint64_t world_disk_reads(const struct world *world);
/* For how long the host's disk has had anything under way. */
struct duration world_disk_time(const struct world *world, uint32_t host);
/* How often any link, or any disk, has lost, damaged, stalled or refused something. */
uint64_t world_link_mishaps(const struct world *world);
uint64_t world_disk_mishaps(const struct world *world);

/* From now on each link's stream of latencies begins anew at these calls, and no longer every
 * millisecond. With a call for each request, runs that differ in their quorums give the same
 * message the same latency: common random numbers. */
void world_redraw_latencies(struct world *world);

#endif
