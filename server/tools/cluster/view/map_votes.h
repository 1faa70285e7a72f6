/* map_votes: whether the nodes that answer could agree on a change of the cluster's map.
 *
 *     view->map_is_stuck = map_votes_are_too_few(view);
 */
#ifndef DUNLIN_SERVER_MAP_VOTES_H
#define DUNLIN_SERVER_MAP_VOTES_H

#include "server/tools/cluster/view/cluster_view.h"

/* False also when the nodes cannot tell: before the first change they keep no count of lives. */
bool map_votes_are_too_few(const struct cluster_view *view);

#endif
