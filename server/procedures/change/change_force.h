/* change_force: `dunlin cluster give-up [NAME ...] --force`, the last resort when most voters or
 * their disks are lost for good (docs/internals/map.md).
 *
 *     AWAIT(code = change_force(tool, &options, names, 2));        // options.client has the map
 */
#ifndef DUNLIN_SERVER_CHANGE_FORCE_H
#define DUNLIN_SERVER_CHANGE_FORCE_H

#include "server/procedures/change/change_run.h"

/* Returns the exit code. */
int change_force(struct tool *tool, struct change_options *options, char **names, int count);

#endif
