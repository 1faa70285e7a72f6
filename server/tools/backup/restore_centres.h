/* restore_centres: what a restore does about the data centres that a backup's keyspaces name.
 *
 *     struct keyspace_config keyspace = restore_centres_fit(map, saved, own, &said);
 *     if (!restore_centres_are_allowed(saved_map, map, is_allowed, &said)) ...
 *
 * Each function adds its messages to `said`, as lines.
 */
#ifndef DUNLIN_SERVER_RESTORE_CENTRES_H
#define DUNLIN_SERVER_RESTORE_CENTRES_H

#include "engine/cluster/map/cluster_map.h"

/* The saved keyspace. If the cluster lacks hosts in a data centre that it names, it gets the
 * replicas of `own`, the cluster's keyspace for its keys. */
struct keyspace_config restore_centres_fit(const struct map_contents *map,
                                           const struct keyspace_config *saved,
                                           const struct keyspace_config *own, struct buffer *said);
/* Names each keyspace of `map` that would store keys outside the data centres that the backup has
 * for them. False if there is one, unless that `is_allowed`. */
MUST_USE bool restore_centres_are_allowed(const struct map_contents *saved,
                                          const struct map_contents *map, bool is_allowed,
                                          struct buffer *said);
/* Whether some keys belong to both `from`, a keyspace of `saved`, and `to`, one of `map`. */
bool restore_keyspaces_meet(const struct map_contents *saved, const struct keyspace_config *from,
                            const struct map_contents *map, const struct keyspace_config *to);

#endif
