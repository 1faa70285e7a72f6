/* reported_loss: whether a backup or an export lacks writes that its cluster has lost. The verdict
 * is that of `dunlin cluster status`.
 *
 *     if (reported_loss_find(&links) > 0) ...      // mark what is being saved
 */
#ifndef DUNLIN_SERVER_REPORTED_LOSS_H
#define DUNLIN_SERVER_REPORTED_LOSS_H

#include "server/procedures/backup/member_links.h"

/* Returns the number of partitions that may lack writes, after naming their keyspaces on standard
 * error. Asks the members only if some member was incomplete when it was connected. */
uint64_t reported_loss_find(struct tool *tool, const struct member_links *links);

#endif
