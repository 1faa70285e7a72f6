/* cluster_map_keyspaces: from what keyspaces promise now to what they are to promise. Only the
 * modules of the map use the draft's functions.
 *
 *     keyspaces        "" n 3 r 2 w 2       what reads and writes have gone by so far
 *     next_keyspaces   "" n 5 r 3 w 3       and what they will go by once partitions have moved
 *
 * Names, and what is done with concurrent values, need no such care: they change at once.
 *
 * Sums over keys are filed by class: keys with the same owners, now and later, are in one
 * (engine/node/core/key_class.h). A keyspace keeps its class when its places change, unless another
 * one in the class gets other places than it does: then all keys are filed anew.
 *
 *     map_draft_set_keyspace(&draft, &change->keyspace);
 *     if (!map_draft_settle_keyspaces(&draft, &problem)) ...
 */
#ifndef DUNLIN_CLUSTER_CLUSTER_MAP_KEYSPACES_H
#define DUNLIN_CLUSTER_CLUSTER_MAP_KEYSPACES_H

#include "engine/cluster/map/cluster_map.h"

void map_draft_set_keyspace(struct map_contents *draft, const struct keyspace_config *keyspace);
/* After the last of these. False when keyspaces would differ in too many ways at once. The next
 * ones then have their new places, and still their former classes. */
MUST_USE bool map_draft_settle_keyspaces(struct map_contents *draft, struct buffer *problem);
/* All partitions have moved: what was to come is there. */
void map_draft_take_next_keyspaces(struct map_contents *draft);
/* Unless there are next keyspaces, those in force become the next ones too. */
void map_draft_begin_next_keyspaces(struct map_contents *draft);

#endif
