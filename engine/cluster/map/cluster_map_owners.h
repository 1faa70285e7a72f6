/* cluster_map_owners: gives every partition of a draft the owners that it is to have. Only the
 * modules of the map use this.
 *
 *     map_draft_place(&draft, before);     // partitions[i].next: where i moves, or nothing
 */
#ifndef DUNLIN_CLUSTER_CLUSTER_MAP_OWNERS_H
#define DUNLIN_CLUSTER_CLUSTER_MAP_OWNERS_H

#include "engine/cluster/map/cluster_map.h"

/* The draft is arranged and its terms are valid (cluster_map_rules.h). `before` is the map that is
 * changed; null for the first one. */
void map_draft_place(struct map_contents *draft, const struct map_contents *before);

#endif
