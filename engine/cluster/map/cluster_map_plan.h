/* cluster_map_plan: what the staged changes make of members and keyspaces. Only the modules of the
 * map use this.
 *
 *     if (!map_draft_apply_staged(&draft, &problem)) ...      // "member n9: it is no member"
 */
#ifndef DUNLIN_CLUSTER_CLUSTER_MAP_PLAN_H
#define DUNLIN_CLUSTER_CLUSTER_MAP_PLAN_H

#include "engine/cluster/map/cluster_map.h"

/* Applies all of them in their order, and leaves them staged. The draft is then arranged, and its
 * terms are valid. Partitions have no new owners yet. */
MUST_USE bool map_draft_apply_staged(struct map_contents *draft, struct buffer *problem);

#endif
