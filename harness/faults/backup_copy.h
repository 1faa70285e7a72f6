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
    uint32_t node, member; /* `member` is the node's place in the map */
    struct buffer map, knowledge, statement;
    LIST_OF(struct file_entry) files;
    LIST_OF(struct buffer) contents; /* of the files that were begun, in their order */
};

struct backup_copy {
    struct instant began;
    struct cluster_map *map;
    struct node_set absent; /* members that did not answer */
    LIST_OF(struct copied_checkpoint) checkpoints;
};

/* Merges the copies of each key that clients have written, and asks the oracles about it. False
 * when a checkpoint cannot be read, which only harm to its node's disk excuses. */
MUST_USE bool backup_copy_judge(const struct backup_copy *copy, struct history *history,
                                struct instant now);
void backup_copy_deinit(struct backup_copy *copy);

#endif
