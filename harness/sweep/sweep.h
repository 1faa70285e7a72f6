/* sweep: every scenario on every seed, or one shard of that.
 *
 *              a  b  c  d
 *     seed 1   1  2  3  1        which of 3 shards has the run: each gets a part of every scenario,
 *     seed 2   2  3  1  2        so that all take about as long
 *     seed 3   3  1  2  3
 *
 *     struct sweep sweep = {.first_seed = 1, .last_seed = 100, .shard = 1, .shards = 1};
 *     if (sweep_open(&sweep, paths, count))
 *         for (struct sweep_run run = {0}; sweep_next(&sweep, &run);)
 *             ... sweep.sources.items[run.source], sweep_seed(&sweep, &run) ...
 *     sweep_close(&sweep);
 */
#ifndef DUNLIN_HARNESS_SWEEP_H
#define DUNLIN_HARNESS_SWEEP_H

#include "engine/base/list.h"
#include "harness/scenario/scenario_source.h"

enum { SWEEP_FILES_MAX = 1024 };

/* Files that cannot be run. A problem may have many lines. */
struct bad_files {
    struct bad_file {
        char *path, *problem;
    } * items;
    uint32_t count, capacity;
};

struct sweep {
    struct bad_files bad_files;
    LIST_OF(struct scenario_source *) sources;
    struct scenario_overrides overrides; /* for each file; the sweep frees the list */
    uint64_t first_seed, last_seed;
    bool uses_failing_seeds; /* no seed was given: scenario_source_failing_seed() */
    uint64_t shard, shards; /* the first is 1 */
};

/* The zero value stands before the first run. */
struct sweep_run {
    bool is_one;
    uint64_t seed;
    uint32_t source;
};

/* Also prints the problem on standard error. Does nothing if the path is there already. */
void bad_files_add(struct bad_files *files, const char *path, struct bytes problem);
void bad_files_deinit(struct bad_files *files);

/* A path is a file or a directory. False when a file is wrong or two scenarios have one name; says
 * so on standard error. Must be closed either way. */
bool sweep_open(struct sweep *sweep, char *const *paths, int count);
void sweep_close(struct sweep *sweep);

/* How many runs fit into memory at once, from 1 to `wanted`, if all are like those of seed 1. */
uint64_t sweep_jobs_that_fit(const struct sweep *sweep, uint64_t wanted);

/* False after the last run. */
bool sweep_next(const struct sweep *sweep, struct sweep_run *run);
uint64_t sweep_seed(const struct sweep *sweep, const struct sweep_run *run);
/* How many runs the shard has. */
uint64_t sweep_size(const struct sweep *sweep);
/* The same for all shards of a sweep, and different for another sweep. */
uint64_t sweep_digest(const struct sweep *sweep);

#endif
