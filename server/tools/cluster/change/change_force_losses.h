/* change_force_losses: shows what giving members up would lose, before the map is proposed.
 *
 *     if (!change_force_losses_show(access, map, fates, &may_lose, &problem)) ...
 */
#ifndef DUNLIN_SERVER_CHANGE_FORCE_LOSSES_H
#define DUNLIN_SERVER_CHANGE_FORCE_LOSSES_H

#include "engine/cluster/map/cluster_map_change.h"
#include "server/client/client.h"

/* Asks the members that stay for their copies, and prints a line for each keyspace that may lose
 * acknowledged writes. False when they cannot tell. */
MUST_USE bool change_force_losses_show(const struct cluster_access *access,
                                       const struct map_contents *map, const struct map_fate *fates,
                                       bool *may_lose, struct buffer *problem);
/* Asks nobody, and names on standard error the keyspaces of which the given-up members alone make
 * a write quorum. True if there is one. */
MUST_USE bool change_force_losses_show_quorums(const struct map_contents *map,
                                               const struct map_fate *fates);

#endif
