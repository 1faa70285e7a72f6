/* change_force_accept: after a forced map, accepts the losses that its command has named.
 *
 * The map itself waives only what the given-up members had. Where members that stay had lost their
 * disks too, they go on to report a loss, which stops the move. That report is accepted only in the
 * keyspaces and partitions that were named, and only while no copy lacks more than it did then.
 *
 *     AWAIT(change_force_accept(tool, access, &named, forced_version, patience));
 */
#ifndef DUNLIN_SERVER_CHANGE_FORCE_ACCEPT_H
#define DUNLIN_SERVER_CHANGE_FORCE_ACCEPT_H

#include "server/procedures/change/change_force_losses.h"

/* Ends when the named incomplete ranges are closed, or after `patience` (0: no limit). Shows the
 * losses that stay reported. */
void change_force_accept(struct tool *tool, const struct cluster_access *access,
                         const struct named_losses *named, uint64_t map_version,
                         struct duration patience);

#endif
