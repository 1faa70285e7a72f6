/* change_force_losses: shows what giving members up would lose, before the map is proposed.
 *
 *     AWAIT(is_shown = change_force_losses_show(tool, access, map, fates, &named, &problem));
 */
#ifndef DUNLIN_SERVER_CHANGE_FORCE_LOSSES_H
#define DUNLIN_SERVER_CHANGE_FORCE_LOSSES_H

#include "engine/cluster/map/cluster_map_change.h"
#include "server/procedures/view/cluster_view.h"

/* What the operator has been shown. */
struct named_losses {
    bool any;
    struct cluster_view view;
    /* For each keyspace of the view that was named, by partition and node: the copy lacked data, in
     * a partition that was counted. Null for the other keyspaces. */
    bool *lacking[NODE_KEYSPACES_MAX];
};

/* The number of the view's keyspace for these keys; `keyspace_count` when there is none. */
uint32_t named_losses_find(const struct named_losses *named, struct key_scope scope);
/* Leaves it empty, and ready for another use. */
void named_losses_clear(struct named_losses *named);

/* Asks the members that stay for their copies, and prints a line for each keyspace that may lose
 * acknowledged writes. False when they cannot tell. */
MUST_USE bool change_force_losses_show(struct tool *tool, const struct cluster_access *access,
                                       const struct map_contents *map, const struct map_fate *fates,
                                       struct named_losses *named, struct buffer *problem);
/* Asks nobody, and names on standard error the keyspaces of which the given-up members alone make
 * a write quorum. True if there is one. */
MUST_USE bool change_force_losses_show_quorums(const struct tool *tool,
                                               const struct map_contents *map,
                                               const struct map_fate *fates);

#endif
