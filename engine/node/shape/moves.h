/* moves: when the partitions that move go one phase further (core/moving.h).
 *
 * All members apply the rules of move_quorum.h to what others say with their heartbeats.
 * The first of those that live proposes; should two do so, one of them is too late, and nothing is
 * lost.
 *
 *     struct cluster_map *next = moves_next_map(node, map);     // null: nothing to do now
 */
#ifndef DUNLIN_NODE_MOVES_H
#define DUNLIN_NODE_MOVES_H

#include "engine/cluster/map/cluster_map.h"

struct node;

MUST_USE struct cluster_map *moves_next_map(const struct node *node, const struct cluster_map *map);
/* Appends for whom the present phase waits, and why: "n3: it has yet to report ...". */
void moves_explain(const struct node *node, struct buffer *to);

#endif
