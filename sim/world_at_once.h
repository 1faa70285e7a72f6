/* world_at_once: the work of a host's disk, done between two of its steps and in no time.
 *
 *     if (world_disk_rests(world, host))
 *         world_perform_at_once(world, host, &effect, context, take_outcome);
 */
#ifndef DUNLIN_SIM_WORLD_AT_ONCE_H
#define DUNLIN_SIM_WORLD_AT_ONCE_H

#include "sim/world.h"

/* Whether the host's program has heard the outcome of every disk operation and job. */
bool world_disk_rests(const struct world *world, uint32_t host);
/* Performs a disk effect or a job, which fails only for lack of space. The outcome is borrowed. */
void world_perform_at_once(struct world *world, uint32_t host, const struct effect *effect,
                           void *context,
                           void (*take)(void *context, const struct disk_done *done));

#endif
