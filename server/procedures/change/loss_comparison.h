/* loss_comparison: which losses a view of the cluster has that an earlier view has not shown.
 *
 * Nodes of release 0.9 accept whatever they report, so the command must compare for them. It cannot
 * see a loss that arises between its last look and its request.
 *
 *     if (!losses_have_grown(&shown, &now, node)) ...
 */
#ifndef DUNLIN_SERVER_LOSS_COMPARISON_H
#define DUNLIN_SERVER_LOSS_COMPARISON_H

#include "server/procedures/view/cluster_view.h"

/* `node` and `keyspace` are numbers in the view. */
bool losses_meet_keyspace(const struct cluster_view *view, uint32_t node, uint32_t keyspace);
/* `node` is a number in `now`. A bad block that was shown may have become a lost range. */
bool losses_have_grown(const struct cluster_view *shown, const struct cluster_view *now,
                       uint32_t node);

#endif
