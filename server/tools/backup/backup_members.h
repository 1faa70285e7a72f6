/* backup_members: which members take part in a backup, and which have gone down meanwhile.
 *
 * A backup that loses a member pins the others again, so that they say what they vouch for without
 * it. A member that is back by then takes part again, but only once, so that the backup ends.
 *
 *     backup_members_connect(&members);                    // after member_links_open()
 *     while (!attempt(&members.links) && backup_members_regroup(&members)) ...
 *     backup_members_close(&members);
 */
#ifndef DUNLIN_SERVER_BACKUP_MEMBERS_H
#define DUNLIN_SERVER_BACKUP_MEMBERS_H

#include "engine/base/list.h"
#include "server/tools/backup/member_links.h"

struct backup_members {
    struct member_links links; /* those that take part have an `info` */
    LIST_OF(uint64_t) lost;    /* the id of a member for each time that it went down */
};

/* Names those that are down. */
void backup_members_connect(struct backup_members *members);
/* True when some have gone down or restarted since, and the links are those of a new attempt. */
MUST_USE bool backup_members_regroup(struct backup_members *members);
void backup_members_close(struct backup_members *members);

#endif
