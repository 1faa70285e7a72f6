/* founding: the first map, from the members and keyspaces in the nodes' files.
 *
 * Every member makes the same one, because greetings have compared what it is made of. Partitions
 * stay where they are: their owners are those that the ring has given them.
 *
 *     struct cluster_map *map = founding_map(node, &problem);
 */
#ifndef DUNLIN_NODE_FOUNDING_H
#define DUNLIN_NODE_FOUNDING_H

#include "engine/cluster/map/cluster_map.h"

struct node;

/* Null when the settings cannot be those of a map; says why. */
MUST_USE struct cluster_map *founding_map(const struct node *node, struct buffer *problem);
/* Acts on what handshakes have told of the first placement
 * (peers/first_placement.h). True when partitions have other owners now. */
MUST_USE bool founding_settle_placement(struct node *node);

#endif
