/* backup_gaps: the ranges of keys that a backup's checkpoints cannot give, and whether other
 * replicas make up for them.
 *
 *     n1   ----xx----------------xx---      A key is lacking where all its replicas have a gap.
 *     n2   ---------xx-----------xx---
 *     n3   ---------xx------xx---xx---
 *                                ^^
 *
 * A replica that was absent or out of sync makes up for no gap.
 *
 * What a node's disk had lost, the cluster had lost too. A gap that the backup's own medium has
 * made since is worse: with `w` replicas gone there, an acknowledged write may be gone too. Members
 * that were absent count as gone then.
 *
 *     backup_gaps_add(&gaps, place, &damage, false);
 *     if (backup_gaps_report(&gaps, &index) > 0) ...
 *     backup_gaps_deinit(&gaps);
 */
#ifndef DUNLIN_SERVER_BACKUP_GAPS_H
#define DUNLIN_SERVER_BACKUP_GAPS_H

#include "engine/store/store.h"
#include "server/tools/backup/backup_index.h"

struct backup_gap {
    uint32_t checkpoint;    /* the checkpoint's place in the index */
    struct file_id file;    /* the damaged file */
    struct buffer from, to; /* keys of the store, both included; an empty `to` is the end of all */
    bool is_later;          /* the gap arose after the backup was made */
    bool is_quarantined;    /* the node knew of the damage */
};
struct backup_gaps {
    struct backup_gap *items;
    uint32_t count, capacity;
};

void backup_gaps_add(struct backup_gaps *gaps, uint32_t checkpoint,
                     const struct store_damage *damage, bool is_later);
void backup_gaps_deinit(struct backup_gaps *gaps);
bool backup_gaps_cover(const struct backup_gaps *gaps, uint32_t checkpoint, struct bytes key);
bool backup_gaps_name_file(const struct backup_gaps *gaps, uint32_t checkpoint,
                           struct file_id file);
/* Returns how many partitions may lack keys, and names the first few on standard error. */
uint32_t backup_gaps_report(const struct backup_gaps *gaps, const struct backup_index *index);

#endif
