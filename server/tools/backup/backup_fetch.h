/* backup_fetch: copies the files that a node has pinned into a folder of the backup.
 *
 * A table that an earlier backup has gets a hard link instead. Its name and size only make it a
 * candidate, because a node that was wiped or restored uses the same names again. The checksum of
 * the earlier copy, as it is on disk now, must equal that of the node's table.
 */
#ifndef DUNLIN_SERVER_BACKUP_FETCH_H
#define DUNLIN_SERVER_BACKUP_FETCH_H

#include "server/tools/backup/backup_absence.h"
#include "server/tools/backup/backup_survey.h"
#include "server/tools/backup/member_links.h"

struct backup_fetch {
    /* For each checkpoint of the new backup, the connection that pins it. */
    LIST_OF(struct member_link) pins;
    uint64_t renewed; /* when their leases were, in milliseconds */
    struct backup_index index;
    struct backup_index previous;        /* the newest complete backup; may be empty */
    LIST_OF(struct backup_path) earlier; /* where candidates are looked for */
    struct transfer progress;
    uint64_t copied_bytes;
    struct backup_gaps gaps;
    struct backup_absence absence;
};

/* Fetches one checkpoint of the index, fills in its checksums, verifies its blocks, tells the node
 * of damage, and releases the pin. False after a message. */
MUST_USE bool backup_fetch_checkpoint(struct backup_fetch *fetch, uint32_t place);

#endif
