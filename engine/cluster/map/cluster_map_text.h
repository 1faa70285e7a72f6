/* cluster_map_text: parts of a cluster map, and the difference of two maps, in words.
 *
 *     map_describe_difference(before, after, &line);
 *         -> "n4 joins; streaming phase: 768 of 1024 partitions move"
 *
 * Each function appends one line without a newline. Users' text is quoted.
 */
#ifndef DUNLIN_CLUSTER_CLUSTER_MAP_TEXT_H
#define DUNLIN_CLUSTER_CLUSTER_MAP_TEXT_H

#include "engine/cluster/map/cluster_map.h"

/* "default: n 5, r 3, w 3" */
void map_describe_keyspace(const struct keyspace_config *keyspace, struct buffer *to);
/* "weight of n2: 4" */
void map_describe_change(const struct map_change *change, struct buffer *to);
/* ", host a, rack b, data centre c" */
void map_describe_place(const struct map_member *member, struct buffer *to);

/* `after` may be any later map of the same cluster. A long list ends in "and 30 more". */
void map_describe_difference(const struct map_contents *before, const struct map_contents *after,
                             struct buffer *to);

#endif
