/* old_directory: lets a node start on a directory from below cluster version 13 only on request.
 *
 * The start migrates it (engine/node/migration.h), and there is no way back. So the upgrade of a
 * package and a restart must not be enough. The request is the file `migrate` beside the store. A
 * copy that the operator has just restored or repaired needs none.
 *
 *     if (!old_directory_may_start(&config, &problem)) ...       // nothing has changed
 */
#ifndef DUNLIN_SERVER_OLD_DIRECTORY_H
#define DUNLIN_SERVER_OLD_DIRECTORY_H

#include "server/daemon/config/server_config.h"

/* Also true when the directory cannot be read, because the start itself reports that. */
MUST_USE bool old_directory_may_start(const struct server_config *config, struct buffer *problem);
/* `dunlin serve --migrate`. Prints what it has done, and returns the exit code. */
int old_directory_request_migration(const struct server_config *config, struct buffer *problem);

#endif
