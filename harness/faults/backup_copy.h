/* backup_copy: a backup of a simulated cluster in memory, and the judgement of what a restore would
 * make of it.
 *
 *     struct copied_checkpoint *checkpoint = LIST_ADD(&copy.checkpoints);     // and fill it
 *     if (backup_copy_judge(&copy, history, now)) ...       // false: its files are damaged
 *     backup_copy_deinit(&copy);
 */
#ifndef DUNLIN_HARNESS_BACKUP_COPY_H
#define DUNLIN_HARNESS_BACKUP_COPY_H

#include "engine/base/list.h"
#include "engine/cluster/map/cluster_map.h"
#include "harness/judge/history.h"

struct copied_checkpoint {
    uint32_t node;
    struct buffer knowledge;
    LIST_OF(struct file_entry) files;
    LIST_OF(struct buffer) contents; /* of the files, in their order */
    uint32_t verified;               /* so many of the files */
};

struct backup_copy {
    struct instant began;
    const struct cluster_map *map;
    const bool *marked; /* for each partition, whether the backup calls it at risk; null: none */
    LIST_OF(struct copied_checkpoint) checkpoints;
};

/* Merges the copies of each key that clients have written, and asks the oracles about it. False
 * when a checkpoint cannot be read, which only harm to its node's disk excuses. */
MUST_USE bool backup_copy_judge(const struct backup_copy *copy, struct history *history,
                                struct instant now);
bool backup_copy_has_quarantine(const struct backup_copy *copy,
                                const struct copied_checkpoint *checkpoint);
/* Removes the checkpoints. */
void backup_copy_deinit(struct backup_copy *copy);

#endif
