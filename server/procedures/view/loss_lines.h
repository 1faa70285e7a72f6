/* loss_lines: the losses that a view has, as `status` and the commands that accept them show them.
 *
 *     if (status_losses_print(stdout, &view)) ...
 */
#ifndef DUNLIN_SERVER_LOSS_LINES_H
#define DUNLIN_SERVER_LOSS_LINES_H

#include "server/procedures/view/cluster_view.h"

#include <stdio.h>

/* A line for each kind of loss that a node reports. False when there is none. */
bool status_losses_print(FILE *file, const struct cluster_view *view);
/* A line for each keyspace that may have lost writes. False when there is none. */
bool status_lost_keyspaces_print(FILE *file, const struct cluster_view *view);

#endif
