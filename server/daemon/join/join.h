/* join: a node comes to a cluster that is there already.
 *
 *     join: [10.0.0.1:7000] in its file, or --join 10.0.0.1:7000
 *         asks that node for the map --> is n4 a member?  yes: starts with the map
 *                                                         no:  plans to add it, and waits until an
 *                                                              operator has committed the plan
 *
 * It is refused when that member answers, or has another address.
 *
 * At later starts it asks nobody, because the node that it asked then may be gone: it has kept the
 * map beside its data, and hears of newer ones from the members. Nor does a founder with data ask.
 *
 *     if (!join_cluster(&config, &config.join, &problem)) ...
 */
#ifndef DUNLIN_SERVER_JOIN_H
#define DUNLIN_SERVER_JOIN_H

#include "engine/cluster/map/cluster_map.h"
#include "server/daemon/config/server_config.h"

/* In the node's directory: with this map, later starts ask nobody. */
#define JOINED_MAP_NAME "joined.map"

/* That map, or the store's if the file is damaged. Null: there is none. */
struct cluster_map *join_read_kept(const struct server_config *config);
/* From now on, this process logs in at other nodes with this node's secret. */
void join_log_in(const struct server_config *config);
/* Fills config->node.map, and what a node must know before it has read the map. */
MUST_USE bool join_cluster(struct server_config *config, const struct cluster_access *access,
                           struct buffer *problem);

#endif
