/* joiners: nodes that were started with `join`, and wait to be let in, as the daemon does.
 *
 *     any node:  DMAP --> is it a member?   yes: the node starts (roll.h)
 *                         is it planned?    yes: DMAP JOINING name
 *                                           no:  DMAP PROPOSE, with itself added to the plan
 *
 * Joiners commit nothing. A joiner is silent while a fault keeps its node down.
 */
#ifndef DUNLIN_HARNESS_JOINERS_H
#define DUNLIN_HARNESS_JOINERS_H

#include "engine/cluster/map/cluster_map.h"
#include "sim/world.h"

struct injector;

/* Creates the injector's joiners, and returns the program of their host. */
struct program injector_joiners(struct injector *injector, uint32_t host);
bool injector_joiner_waits(const struct injector *injector, uint32_t node);
/* How often the joiner has said that it waits. */
uint64_t injector_joiner_signs(const struct injector *injector, uint32_t node);
/* Whether the map's plan has the node, or could take it. */
bool injector_joiner_fits(const struct injector *injector, uint32_t node,
                          const struct cluster_map *map);
/* The joiner stops waiting, and an administrator adds the node. */
void injector_add_joiner_by_hand(struct injector *injector, uint32_t node);

struct joiners;
/* `joiners` may be null. */
void joiners_destroy(struct joiners *joiners);

#endif
