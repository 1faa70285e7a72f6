/* map_copy: a second copy of the cluster map, in a file beside the store.
 *
 * A founder's file names only the founders. If damage took the map from its store, the founder
 * would go by that file, and could serve as a second cluster with a part of the keys. The engine
 * looks at the copy only if its store has no map.
 *
 *     uint64_t copied = map_copy_read(config, &bytes);     // before the start
 *     map_copy_follow(config, node, &copied);              // after each step
 */
#ifndef DUNLIN_SERVER_MAP_COPY_H
#define DUNLIN_SERVER_MAP_COPY_H

#include "server/daemon/config/server_config.h"

/* Appends the copy to `to`, and returns its version. Returns 0, and appends nothing, if there is no
 * sound copy, or if the map with which the node has joined is newer. */
uint64_t map_copy_read(const struct server_config *config, struct buffer *to);
/* Rewrites the file if the node's map is not of the version `copied`, and updates that. */
void map_copy_follow(const struct server_config *config, const struct node *node, uint64_t *copied);

#endif
