/* cluster_map_draft: a copy of a map's contents that a change works on. Only the modules of the map
 * use this.
 *
 *     struct map_contents draft = map_draft_of(map);      // of the next version
 *     draft.members[draft.member_count++] = newcomer; // there is room for all that is staged
 *     map_draft_arrange(&draft);                          // in order again; partitions follow
 *     struct cluster_map *next = cluster_map_make(&draft, &problem);
 *     map_draft_deinit(&draft);
 */
#ifndef DUNLIN_CLUSTER_CLUSTER_MAP_DRAFT_H
#define DUNLIN_CLUSTER_CLUSTER_MAP_DRAFT_H

#include "engine/cluster/map/cluster_map.h"

/* The texts stay in the map. The lists have room for one more staged change, and for what all
 * staged changes add. */
struct map_contents map_draft_of(const struct cluster_map *map);
void map_draft_deinit(struct map_contents *draft);

/* Sorts members by id and keyspaces by prefix. */
void map_draft_arrange(struct map_contents *draft);
/* After moves have begun or ended: newcomers that are there, own something and wait for nothing
 * more serve. Leavers that own nothing any more are gone, and their ids banned: at once when
 * they are lost, else when moves end, which have waited for their hints. */
void map_draft_settle(struct map_contents *draft, bool moves_end);

#endif
