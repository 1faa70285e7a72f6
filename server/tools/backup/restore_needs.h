/* restore_needs: whether a cluster can take every key of a backup, before anything is written.
 *
 *     if (restore_needs_are_met(options, cluster_map_contents(index.map), reader)) ...
 */
#ifndef DUNLIN_SERVER_RESTORE_NEEDS_H
#define DUNLIN_SERVER_RESTORE_NEEDS_H

#include "server/tools/backup/backup_commands.h"
#include "server/tools/backup/backup_reader.h"

/* Reads all keys, and rewinds the reader. False after a message for each need that is not met. */
MUST_USE bool restore_needs_are_met(const struct backup_options *options,
                                    const struct map_contents *saved, struct backup_reader *reader);

#endif
