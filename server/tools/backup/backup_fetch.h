/* backup_fetch: the folders of a backup, as a target for the files that the members have pinned
 * (backup_target.h). A file is linked (backup_reuse.h) or copied, with a thread for each member.
 *
 *     struct backup_target target = {.context = &fetch, .open = open_directory, ...};
 *     backup_fetch_fill_target(&target);
 */
#ifndef DUNLIN_SERVER_BACKUP_FETCH_H
#define DUNLIN_SERVER_BACKUP_FETCH_H

#include "server/tools/backup/backup_absence.h"
#include "server/tools/backup/backup_survey.h"

/* What the thread of a member knows of one checkpoint. */
struct backup_copy {
    struct backup_fetch *fetch;
    uint32_t place; /* of the checkpoint in the index */
    struct backup_reading *reading;
    struct backup_file *file;
    struct backup_path path;
    int descriptor;
    bool is_surveyed; /* `survey` is open */
    struct backup_survey survey;
    struct backup_gaps gaps;
};

struct backup_fetch {
    struct backup_attempt *attempt;
    struct backup_copy *copies; /* by checkpoint, while they are copied */
    uint32_t number;            /* of the backup, once it is complete */
    struct backup_index index;
    struct backup_index previous; /* the newest complete backup; may be empty */
    /* Backups that broke off since `previous`, then `previous`. */
    LIST_OF(struct backup_path) earlier;
    struct transfer progress;
    bool reads_all; /* trust no table of the previous backup */
    _Atomic uint64_t copied_bytes, unread_bytes;
    _Atomic bool has_met_rot; /* in the previous backup */
    struct backup_gaps gaps;
};

/* Sets the target's functions from `begin_copy` to `end_copy`. Its context is the fetch. */
void backup_fetch_fill_target(struct backup_target *target);
void backup_fetch_advance(struct backup_fetch *fetch, uint64_t bytes);
/* True if the fetch has met damage, and has left tables unread that may be damaged too or must make
 * up for the damage. */
bool backup_fetch_is_in_doubt(const struct backup_fetch *fetch);

#endif
