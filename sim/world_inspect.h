/* world_inspect: what faults have done to hosts and links. Asking changes nothing, whereas
 * world_link() creates the link that it is asked for. */
#ifndef DUNLIN_SIM_WORLD_INSPECT_H
#define DUNLIN_SIM_WORLD_INSPECT_H

#include "sim/world.h"

bool world_host_is_paused(const struct world *world, uint32_t host);
bool world_link_is_blocked(const struct world *world, uint32_t from, uint32_t to);

#endif
