/* backup_reading: brings the files of one member's pins to the target, and keeps their leases.
 *
 *     struct backup_reading reading = {.attempt = attempt, .pin = 0, .renewed = attempt->pinned};
 *     AWAIT(is_copied = backup_read_pin(tool, &reading, target));
 *
 * A file's checksum is built from the hashes of its chunks, so a node can tell it without sending
 * the bytes, and without keeping anything between two requests:
 *
 *     checksum = 0;  for each chunk: checksum = backup_checksum_add(checksum, hash64(chunk));
 */
#ifndef DUNLIN_SERVER_BACKUP_READING_H
#define DUNLIN_SERVER_BACKUP_READING_H

#include "engine/base/hash.h"
#include "server/procedures/backup/backup_target.h"

static inline uint64_t backup_checksum_add(uint64_t checksum, uint64_t chunk_hash) {
    return hash_mix(checksum, chunk_hash);
}

/* Both print the reason when they return false. */

/* Copies or reuses each file, has the tables verified, tells the node of damage, and releases the
 * pin. */
MUST_USE bool backup_read_pin(struct tool *tool, struct backup_reading *reading,
                              const struct backup_target *target);
/* Asks only for the checksum of the present file. */
MUST_USE bool backup_read_checksum(struct tool *tool, struct backup_reading *reading);

#endif
