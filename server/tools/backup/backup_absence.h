/* backup_absence: the members that a backup lacks, and the partitions that this puts at risk
 * (engine/cluster/backup_risk.h). It records both in the index, and explains them to the operator.
 *
 *     backup_absence_record(&index, attempt);
 *     if (index.at_risk.count > 0) backup_absence_explain(&attempt->risk, &index);
 */
#ifndef DUNLIN_SERVER_BACKUP_ABSENCE_H
#define DUNLIN_SERVER_BACKUP_ABSENCE_H

#include "server/procedures/backup/backup_target.h"
#include "server/tools/backup/backup_index.h"

#include <jansson.h>

/* Sets the index's absent members and its partitions at risk. */
void backup_absence_record(struct backup_index *index, const struct backup_attempt *attempt);
/* Prints on standard error which members count as missing, and which keyspaces lack too many. */
void backup_absence_explain(const struct backup_risk *risk, const struct backup_index *index);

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
