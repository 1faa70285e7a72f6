/* world_load: what a host runs short of: processor time and memory.
 *
 *     world_spend(world, host, duration_of_microseconds(40));      // within its program's step
 *     world_set_memory_short(world, host, true);
 */
#ifndef DUNLIN_SIM_WORLD_LOAD_H
#define DUNLIN_SIM_WORLD_LOAD_H

#include "sim/world.h"

/* Adds `time` to the drawn cost of the step that is under way. */
void world_spend(struct world *world, uint32_t host, struct duration time);
/* Every event tells the program whether memory is short, also after a restart. */
void world_set_memory_short(struct world *world, uint32_t host, bool is_short);
/* Events that the host's program has yet to take. */
uint64_t world_events_waiting(const struct world *world, uint32_t host);

#endif
