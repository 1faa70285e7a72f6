/* cluster_map_rules: what makes a map valid. Only the modules of the map use this.
 *
 *     if (!map_contents_are_valid(&contents, &problem)) ...   // "member n4: it needs an address"
 */
#ifndef DUNLIN_CLUSTER_CLUSTER_MAP_RULES_H
#define DUNLIN_CLUSTER_CLUSTER_MAP_RULES_H

#include "engine/cluster/map/cluster_map.h"

/* Counts may be anything, and partitions may name members that are not there. */
MUST_USE bool map_contents_are_valid(const struct map_contents *contents, struct buffer *problem);
/* The same without the partitions: what must hold before they can be given owners. */
MUST_USE bool map_terms_are_valid(const struct map_contents *contents, struct buffer *problem);
/* The hosts of those members in the data centre that do not leave. */
uint32_t map_hosts_in(const struct map_contents *contents, struct bytes centre);

#endif
