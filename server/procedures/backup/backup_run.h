/* backup_run: `dunlin backup create`. It pins every member's store, and copies the files.
 *
 * A write that was acknowledged lies in a member's data or in a hint. Data leaves a member only
 * when a move ends, so all pins must be of one map. A hint leaves when it is delivered, perhaps
 * after its target was pinned and before its keeper is. So members that keep hints are pinned
 * twice: once before all others, and once with them.
 *
 * If some members do not answer, the others say what they vouch for (backup_risk.h). If one goes
 * down meanwhile, or its connection breaks, the backup pins them again (backup_members.h).
 *
 *     AWAIT(code = backup_run(tool, &access, 0, &target));
 */
#ifndef DUNLIN_SERVER_BACKUP_RUN_H
#define DUNLIN_SERVER_BACKUP_RUN_H

#include "server/procedures/backup/backup_target.h"

/* `limit`: bytes a second that are read from each member; 0: none. Returns the exit code. */
int backup_run(struct tool *tool, const struct cluster_access *access, uint64_t limit,
               const struct backup_target *target);

#endif
