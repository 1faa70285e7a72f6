/* restore_centres: keeps restored keys in the data centres that the backup's keyspaces name.
 *
 *     if (!restore_centres_are_allowed(options, saved, planned)) ...     // nothing is restored
 */
#ifndef DUNLIN_SERVER_RESTORE_CENTRES_H
#define DUNLIN_SERVER_RESTORE_CENTRES_H

#include "server/tools/backup/backup_commands.h"

/* Names each keyspace of the backup whose keys a cluster with this map may store elsewhere. False,
 * after the steps to take, if there is one and the operator has not allowed that. */
MUST_USE bool restore_centres_are_allowed(const struct backup_options *options,
                                          const struct map_contents *saved,
                                          const struct map_contents *map);

#endif
