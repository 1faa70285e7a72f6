/* stored_map: the cluster map that a stopped node has in its store, or a checkpoint of one.
 *
 *     struct cluster_map *map = stored_map_read(&stopped);
 *     cluster_map_destroy(map);
 */
#ifndef DUNLIN_SERVER_STORED_MAP_H
#define DUNLIN_SERVER_STORED_MAP_H

#include "engine/cluster/map/cluster_map.h"
#include "server/offline/stopped_store.h"

/* Null if the store has no map, or the map is damaged. Other damage in the store is ignored. */
struct cluster_map *stored_map_read(const struct stopped_store *stopped);
/* Whether the store has the identity of its cluster. */
bool stored_cluster_is_settled(const struct stopped_store *stopped);

#endif
