/* holdings: what a newer map of the cluster means for what this node holds.
 *
 *     the node is             then it
 *     an owner for the first  compares the partition with all others before its reads count
 *     time
 *     an owner of more keys   compares it, too; of its other keys, its reads go on to count
 *     an owner of fewer keys  clears away the others
 *     unaware of a past move  takes the partition for lost, with what it knew of it
 *     an owner no more        drops the partition
 *     to keep other promises  compares all that it holds: docs/internals/map.md says why
 *
 * Keys that the node has not itself handed over go only once they are hints (replica/leftovers.h).
 *
 *     ... the node goes by the newer map
 *     has_changed = holdings_follow(node, map, former_version, was_joint);
 */
#ifndef DUNLIN_NODE_HOLDINGS_H
#define DUNLIN_NODE_HOLDINGS_H

#include "engine/cluster/map/cluster_map.h"

struct node;

/* False when no owners have changed: many maps only have another life of a disk, or a plan. */
MUST_USE bool holdings_follow(struct node *node, const struct map_contents *map, uint64_t former,
                              bool was_joint);
/* At the start: what has to be compared before the change under way goes on. */
void holdings_begin(struct node *node, const struct map_contents *map);
/* At the start: drops the partitions that the last process had given away and could not drop,
 * because the store was full or busy. */
void holdings_clean_up(struct node *node);
/* Goes on with the leftovers that had to wait. */
void holdings_resume_clean_up(struct node *node);
/* The node starts on a backup without a map, and has been given a newer one. */
void holdings_doubt_backup(struct node *node);

#endif
