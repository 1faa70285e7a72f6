/* node_map: the cluster's map, as tools ask for it and change it.
 *
 *     OPERATION_MAP            completes with the map's bytes
 *     OPERATION_MAP_PROPOSE    proposes the map in `value`, and completes when the members have
 *                              agreed on it or on another one. One waits at a time
 *
 *     node_map_submit(node, &operation);
 *     node_map_settle(node);                       // when woken: answers the client that waits
 */
#ifndef DUNLIN_NODE_NODE_MAP_H
#define DUNLIN_NODE_NODE_MAP_H

#include "engine/node/coordinator/operation.h"

struct node_map {
    bool is_awaited; /* by the operation of this link and tag */
    struct link_id link;
    uint64_t tag;
};

void node_map_submit(struct node *node, const struct operation *operation);
void node_map_settle(struct node *node);

#endif
