/* founders_maps: the cluster maps by which the other founders run now.
 *
 * No directory stores the first map: each founder makes it from its file at every start. So only a
 * member that runs can tell whether a file still says what the cluster has.
 *
 *     struct founders_maps maps = founders_maps_ask(&config);
 *     for (uint32_t i = 0; i < maps.count; i++)
 *         compare(cluster_map_contents(maps.items[i]));
 *     founders_maps_deinit(&maps);
 */
#ifndef DUNLIN_SERVER_FOUNDERS_MAPS_H
#define DUNLIN_SERVER_FOUNDERS_MAPS_H

#include "engine/cluster/map/cluster_map.h"
#include "server/daemon/config/server_config.h"

struct founders_maps {
    struct cluster_map **items;
    uint32_t count;
};

/* Only the newest of the maps, one from each founder that has it. A founder is left out unless it
 * answers at its `client_address`, and has met its cluster. */
struct founders_maps founders_maps_ask(const struct server_config *config);
void founders_maps_deinit(struct founders_maps *maps);

#endif
