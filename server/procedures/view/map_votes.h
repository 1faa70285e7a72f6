/* map_votes: whether the nodes that answer could agree on a change of the cluster's map.
 *
 *     map_votes_judge(view);
 *     if (view->map_is_stuck) ...
 */
#ifndef DUNLIN_SERVER_MAP_VOTES_H
#define DUNLIN_SERVER_MAP_VOTES_H

#include "server/procedures/view/cluster_view.h"

/* Sets `map_is_stuck` and `map_awaits_voter`. Both are false when the nodes cannot tell: before the
 * first change they do not count incarnations. */
void map_votes_judge(struct cluster_view *view);

#endif
