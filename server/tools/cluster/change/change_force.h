/* change_force: `dunlin cluster give-up [NAME ...] --force`, the last resort when most voters or
 * their disks are lost for good (docs/internals/map.md).
 *
 *     if (change_client_read(&options.client)) code = change_force(&options, names, 2);
 */
#ifndef DUNLIN_SERVER_CHANGE_FORCE_H
#define DUNLIN_SERVER_CHANGE_FORCE_H

#include "server/tools/cluster/change/change_run.h"

/* Returns the exit code. */
int change_force(struct change_options *options, char **names, int count);

#endif
