/* join: a node comes to a cluster that is there already.
 *
 *     dunlin serve --node n4 --join 10.0.0.1:7000
 *         asks that node for the map --> is n4 a member?  yes: starts with the map
 *                                                         no:  plans to add it, and waits until an
 *                                                              operator has committed the plan
 *
 * It is refused when that member answers, or has another address.
 *
 * At later starts it asks nobody, because the node that it asked then may be gone: it has kept the
 * map beside its data, and hears of newer ones from the members.
 *
 *     if (!join_cluster(&config, "10.0.0.1:7000", &problem)) ...
 */
#ifndef DUNLIN_SERVER_JOIN_H
#define DUNLIN_SERVER_JOIN_H

#include "server/daemon/server_config.h"

/* In the node's directory: with this map, later starts ask nobody. */
#define JOINED_MAP_NAME "joined.map"

/* Fills config->node.map, and what a node must know before it has read the map. */
MUST_USE bool join_cluster(struct server_config *config, const char *address,
                           struct buffer *problem);

#endif
