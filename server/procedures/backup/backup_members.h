/* backup_members: which members take part in a backup, and which have gone down meanwhile.
 *
 * A backup that loses a member pins the others again, so that they say what they vouch for without
 * that member. A member that is back by then takes part again, but only once, so that the backup
 * ends. After a connection alone has broken, the backup retries for as long as it makes progress.
 *
 *     AWAIT(backup_members_connect(tool, &members));       // after member_links_open()
 *     AWAIT(goes_on = backup_members_regroup(tool, &members, broken));   // after a failed attempt
 *     backup_members_close(&members);
 */
#ifndef DUNLIN_SERVER_BACKUP_MEMBERS_H
#define DUNLIN_SERVER_BACKUP_MEMBERS_H

#include "engine/base/list.h"
#include "server/procedures/backup/member_links.h"

struct backup_members {
    struct member_links links; /* members that take part have an `info` */
    LIST_OF(uint64_t) lost;    /* the id of a member for each time that it went down */
    uint64_t least_left;       /* fewest bytes left to copy after any attempt that was cut */
    uint32_t fruitless;        /* cut attempts in a row that made no progress */
};

/* How an attempt has failed. */
struct backup_break {
    bool is_cut;         /* a connection has broken, or more must be read */
    uint64_t bytes_left; /* 0: the attempt had not begun to copy */
};

/* Connects to all members at once, and names the members that are down. */
void backup_members_connect(struct tool *tool, struct backup_members *members);
/* True when another attempt may succeed. `links` is then ready for that attempt. */
MUST_USE bool backup_members_regroup(struct tool *tool, struct backup_members *members,
                                     struct backup_break broken);
void backup_members_close(struct backup_members *members);

#endif
