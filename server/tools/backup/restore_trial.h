/* restore_trial: which keyspaces a restore would set, and whether it may. It works on maps that the
 * cluster never sees, so the command can also try other options before it recommends them.
 *
 *     struct restore_trial trial = {.flags = RESTORE_WEAKENS};
 *     if (restore_trial_run(&trial, saved, map)) ...        // trial.changes
 *     buffer_deinit(&trial.said);
 */
#ifndef DUNLIN_SERVER_RESTORE_TRIAL_H
#define DUNLIN_SERVER_RESTORE_TRIAL_H

#include "engine/cluster/map/cluster_map.h"

enum restore_flag { RESTORE_WEAKENS = 1, RESTORE_ELSEWHERE = 2, RESTORE_KEEPS = 4 };

struct restore_trial {
    uint32_t flags;
    struct map_change changes[MAP_KEYSPACES_MAX]; /* They borrow from both maps. */
    uint32_t count;
    struct buffer said; /* lines: warnings, and then the changes or why it may not */
};

MUST_USE bool restore_trial_run(struct restore_trial *trial, const struct map_contents *saved,
                                const struct cluster_map *map);
/* The map with the trial's changes as its plan, and that map committed. Null: see `problem`. */
struct cluster_map *restore_trial_plan(const struct cluster_map *map, const void *trial,
                                       struct buffer *problem);
struct cluster_map *restore_trial_commit(const struct cluster_map *map, const void *unused,
                                         struct buffer *problem);

#endif
