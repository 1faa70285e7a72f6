/* backup_copy: reads one file that a node has pinned, or only its checksum.
 *
 *     struct backup_copy job = {.fetch = fetch, .place = place, .link = link, ...};
 *     ok = backup_copy_renew(&job, NULL) && backup_copy_file(&job);
 */
#ifndef DUNLIN_SERVER_BACKUP_COPY_H
#define DUNLIN_SERVER_BACKUP_COPY_H

#include "server/tools/backup/backup_fetch.h"

/* What the thread of one member works on. */
struct backup_copy {
    struct backup_fetch *fetch;
    uint64_t renewed; /* when the member's leases were last renewed, in milliseconds */
    uint64_t due;     /* when the limit allows the next read, in microseconds */
    uint32_t place;   /* of the checkpoint in the index */
    struct member_link *link;
    struct backup_file *file;
    struct backup_path path;
};

void backup_copy_advance(struct backup_copy *job, uint64_t bytes);

/* These functions print the reason when they return false. */

/* Renews the member's pins. `busy` is a link with requests under way, and may be null. */
MUST_USE bool backup_copy_renew(struct backup_copy *job, const struct member_link *busy);
/* Both set the file's checksum. */
MUST_USE bool backup_copy_file(struct backup_copy *job);
MUST_USE bool backup_copy_checksum(struct backup_copy *job);

#endif
