/* forced_loss: where members that are given up by force may take acknowledged writes along.
 *
 *     n: {east: 3, west: 2}     east is given up
 *     linearizable              three of five are a majority, so a lock may be granted again
 *     w: local                  the last writes of east's clients may be gone
 *     w: each                   west has every write, also one by ballot
 *
 * A write is lost only if all who acknowledged it are given up or lack their data. This goes by
 * the keyspace's quorums, and not by a request that asked for less.
 *
 *     if (forced_loss_is_possible(map, keyspace, partition, copies)) ...
 */
#ifndef DUNLIN_CLUSTER_FORCED_LOSS_H
#define DUNLIN_CLUSTER_FORCED_LOSS_H

#include "engine/cluster/map/cluster_map.h"

enum forced_copy { FORCED_COPY_IS_WHOLE, FORCED_COPY_LACKS_DATA, FORCED_COPY_IS_GIVEN_UP };

/* `keyspace` is one of those in force, and `copies` has an entry for each member of the map. False
 * where no replica is given up: a loss there is reported, and the forced map does not accept it. */
bool forced_loss_is_possible(const struct map_contents *map, const struct keyspace_config *keyspace,
                             uint32_t partition, const enum forced_copy *copies);

#endif
