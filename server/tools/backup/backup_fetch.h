/* backup_fetch: brings the files that the members have pinned into the folders of a backup, with a
 * thread for each member. A file is linked (backup_reuse.h) or copied (backup_copy.h).
 *
 *     ok = backup_fetch_all(&fetch, &links) && !backup_fetch_is_in_doubt(&fetch);
 */
#ifndef DUNLIN_SERVER_BACKUP_FETCH_H
#define DUNLIN_SERVER_BACKUP_FETCH_H

#include "server/tools/backup/backup_absence.h"
#include "server/tools/backup/backup_survey.h"
#include "server/tools/backup/member_links.h"

struct backup_fetch {
    /* For each checkpoint of the new backup, the connection that pins it. */
    LIST_OF(struct member_link) pins;
    uint64_t pinned; /* when the leases of the pins began, in milliseconds */
    uint32_t number; /* of the backup, once it is complete */
    struct backup_index index;
    struct backup_index previous; /* the newest complete backup; may be empty */
    /* Backups that broke off since `previous`, then `previous`. */
    LIST_OF(struct backup_path) earlier;
    struct transfer progress;
    bool reads_all; /* trust no table of the previous backup */
    uint64_t limit; /* bytes a second that are read from each member; 0: none */
    _Atomic uint64_t copied_bytes, unread_bytes;
    _Atomic bool has_met_rot; /* in the previous backup */
    struct backup_gaps gaps;
    struct backup_absence absence;
};

/* Fetches each checkpoint of the index, fills in its checksums, verifies its new blocks, tells the
 * node of damage, and releases the pin. False after a message. */
MUST_USE bool backup_fetch_all(struct backup_fetch *fetch, const struct member_links *links);
/* True if the fetch has met damage, and has left tables unread that may be damaged too or must make
 * up for the damage. */
bool backup_fetch_is_in_doubt(const struct backup_fetch *fetch);

#endif
