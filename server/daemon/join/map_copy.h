/* map_copy: a second copy of the cluster map, in a file beside the store.
 *
 * A founder's file names only the founders. If damage took the map from its store, the founder
 * would go by that file, and could serve as a second cluster with a part of the keys. The engine
 * looks at the copy only if its store has no map.
 *
 *     if (map_copy_read(&copy, config, &bytes)) ...     // before the start
 *     map_copy_follow(&copy, config, node, now);        // after each step
 */
#ifndef DUNLIN_SERVER_MAP_COPY_H
#define DUNLIN_SERVER_MAP_COPY_H

#include "engine/cluster/map/cluster_map.h"
#include "server/daemon/config/server_config.h"

#define MAP_COPY_NAME "cluster.map"

struct map_copy {
    uint64_t version;        /* of the map in the file; 0: there is none */
    struct instant retry_at; /* after a write has failed */
};

/* Appends the copy to `to`. False if there is no sound copy, or if the map with which the node has
 * joined is newer. */
MUST_USE bool map_copy_read(struct map_copy *copy, const struct server_config *config,
                            struct buffer *to);
/* Rewrites the file if the node has another map. */
void map_copy_follow(struct map_copy *copy, const struct server_config *config,
                     const struct node *node, struct instant now);
/* Replaces the copy in this directory. The first map follows from a node's file, so it removes the
 * copy, as null does. False with errno set. */
MUST_USE bool map_copy_write(const char *directory, const struct cluster_map *map);

#endif
