/* backup_reuse: hard-links a table that an earlier backup already has, instead of copying it.
 *
 * A matching name and size only make a table a candidate, because a node that was wiped or restored
 * uses the same names again. The checksum of the earlier copy must equal that of the node's table.
 *
 * The previous index is trusted for that checksum if it calls the table sound, and the file was
 * neither written nor replaced since. A medium can rot without a sign, so each backup also reads an
 * eighth of those tables, in turn. All other candidates are read.
 *
 *     if (backup_reuse(&job) == REUSE_NONE) ...       // the file must be copied
 */
#ifndef DUNLIN_SERVER_BACKUP_REUSE_H
#define DUNLIN_SERVER_BACKUP_REUSE_H

#include "server/tools/backup/backup_fetch.h"

/* REUSE_FAILED comes after a message. */
MUST_USE enum reuse backup_reuse(struct backup_copy *job);

#endif
