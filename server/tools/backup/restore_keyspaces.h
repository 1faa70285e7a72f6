/* restore_keyspaces: gives a running cluster the keyspaces of a backup. Where the cluster's own
 * settings guarantee more, those settings stay, unless the operator allows otherwise.
 *
 *     if (restore_keyspaces(options, cluster_map_contents(index.map))) ...     // then the keys
 */
#ifndef DUNLIN_SERVER_RESTORE_KEYSPACES_H
#define DUNLIN_SERVER_RESTORE_KEYSPACES_H

#include "server/tools/backup/backup_commands.h"

/* Waits until the change is complete. False after a message: no key may be restored. With
 * --keep-keyspaces it changes nothing, and only checks where and how keys would be stored. */
MUST_USE bool restore_keyspaces(const struct backup_options *options,
                                const struct map_contents *saved);

#endif
