/* backup_files: reads, writes and checks the files of a backup. */
#ifndef DUNLIN_SERVER_BACKUP_FILES_H
#define DUNLIN_SERVER_BACKUP_FILES_H

#include "server/procedures/backup/backup_reading.h"
#include "server/tools/backup/backup_index.h"
#include "server/tools/backup/transfer.h"

/* Fills in size and checksum. False with errno. `progress` may be null. */
MUST_USE bool backup_measure_file(const char *path, struct backup_file *file,
                                  struct transfer *progress);
/* A number that changes when the file is written or replaced. 0 when it is absent or has another
 * size. */
uint64_t backup_stamp_file(const char *path, uint64_t size);

/* These functions print the reason when they return false. */

MUST_USE bool backup_read_whole(const char *path, struct buffer *to);
/* Creates a new file, and syncs it. */
MUST_USE bool backup_write_whole(const char *path, struct bytes bytes);
MUST_USE bool backup_sync_path(const char *path);
/* Both compare a file with its line in the index. The first does not read it. */
MUST_USE bool backup_check_size(const char *folder, const struct backup_file *listed);
MUST_USE bool backup_check_file(const char *folder, const struct backup_file *listed,
                                struct transfer *progress);

#endif
