/* backup_absence: the members that a backup lacks, and the partitions that this puts at risk
 * (engine/cluster/backup_risk.h). It records both in the index, and explains them to the operator.
 *
 *     backup_absence_take(&absence, member, reply);            // of each member that is pinned
 *     backup_absence_judge(&absence, &index, &gaps);
 *     if (index.at_risk.count > 0) backup_absence_explain(&absence, &index);
 *     backup_absence_deinit(&absence);
 */
#ifndef DUNLIN_SERVER_BACKUP_ABSENCE_H
#define DUNLIN_SERVER_BACKUP_ABSENCE_H

#include "engine/cluster/backup_risk.h"
#include "server/client/client.h"
#include "server/tools/backup/backup_gaps.h"

#include <jansson.h>

struct pin_reply {
    uint32_t member; /* the member's index in the map */
    redisReply *reply;
};

/* The zero value has no replies. */
struct backup_absence {
    LIST_OF(struct pin_reply) replies;
    struct backup_risk risk;
};

/* Takes over the reply to DBACKUP BEGIN. */
void backup_absence_take(struct backup_absence *absence, uint32_t member, redisReply *reply);
/* Sets the index's absent members and its partitions at risk. A member with gaps vouches for
 * nothing. */
void backup_absence_judge(struct backup_absence *absence, struct backup_index *index,
                          const struct backup_gaps *gaps);
/* Prints on standard error which members count as missing, and which keyspaces lack too many. */
void backup_absence_explain(const struct backup_absence *absence, const struct backup_index *index);
void backup_absence_deinit(struct backup_absence *absence);

/* --- of any backup */

/* Names the partitions at risk on standard error, if there are any. True when there are none. */
bool backup_absence_warn(const struct backup_index *index);
/* The exit code of a restore that has ended with `code`. Also warns if the backup is at risk. */
int backup_absence_exit_code(const struct backup_index *index, int code);
/* Prints ", without n3, n4", or nothing. */
void backup_absence_print(const struct backup_index *index);
/* Adds "absent_members" and "partitions_at_risk", and returns the object. */
json_t *backup_absence_describe(const struct backup_index *index, json_t *object);

#endif
