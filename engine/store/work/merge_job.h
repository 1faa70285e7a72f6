/* merge_job: a slice of a flush or compaction, which runs within the step or as a job of the host.
 *
 *     step:  prepare --> run --> finish
 *     job:   prepare --EFFECT_JOB--> ... run, on another thread ... --its ticket--> finish
 *
 * `run` is pure (engine/base/job.h). It reads frozen memtables, the tables of a version and blocks
 * that have arrived, and writes its merge and its builders. All that touches the rest of the store
 * comes before or after it: file numbers, the time of day, quarantine, and operations of the disk.
 * No operation of a merge is under way while its job is.
 *
 *     merge_job_init(&flush->job, store, run_slice, finish_slice);
 *     if (!merge_job_is_out(&flush->job)) merge_job_start(&flush->job, slice, is_apart, effects);
 */
#ifndef DUNLIN_STORE_MERGE_JOB_H
#define DUNLIN_STORE_MERGE_JOB_H

#include "engine/base/job.h"
#include "engine/store/live/live.h"

/* A job takes the loop of its host three turns, with its reads and its write. So it is larger than
 * a slice, and comes less often. */
enum { MERGE_JOB_SLICES = 4 };

/* Returns how many bytes it has worked off. */
typedef uint64_t merge_job_run(struct store *store, uint64_t slice);
typedef void merge_job_finish(struct store *store, uint64_t worked, struct effects *effects);

struct merge_job {
    struct store *store;
    merge_job_run *run;
    merge_job_finish *finish;
    struct table_context context; /* for its codec, which no other thread uses */
    uint64_t slice, worked;
    uint64_t unreported; /* bytes worked off since store_job_run() last told */
    struct job job;
    struct disk_wait wait;
};

void merge_job_init(struct merge_job *job, struct store *store, merge_job_run *run,
                    merge_job_finish *finish);
void merge_job_deinit(struct merge_job *job);
/* Whether the next slice is to be a job. */
bool merge_job_is_wanted(const struct store *store);
void merge_job_start(struct merge_job *job, uint64_t slice, bool is_apart, struct effects *effects);
static inline bool merge_job_is_out(const struct merge_job *job) {
    return job->wait.pending;
}

#endif
