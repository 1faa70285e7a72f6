/* backup_files: reads, writes and checks the files of a backup.
 *
 * A file's checksum is built from the hashes of its chunks, so a node can tell it without sending
 * the bytes, and without keeping anything between two requests:
 *
 *     checksum = 0;  for each chunk: checksum = backup_checksum_add(checksum, hash64(chunk));
 */
#ifndef DUNLIN_SERVER_BACKUP_FILES_H
#define DUNLIN_SERVER_BACKUP_FILES_H

#include "engine/base/hash.h"
#include "server/tools/backup/backup_index.h"
#include "server/tools/backup/transfer.h"

static inline uint64_t backup_checksum_add(uint64_t checksum, uint64_t chunk_hash) {
    return hash_mix(checksum, chunk_hash);
}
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
