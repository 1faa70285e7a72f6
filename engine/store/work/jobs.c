/* Flush and compaction as jobs, for an owner with a scheduler of its own. */
#include "engine/store/work/work.h"

void store_leave_jobs_to_owner(struct store *store) {
    store->work->is_left_to_owner = true;
}

struct instant store_job_due(const struct store *store, enum store_job job) {
    const struct work *work = store->work;
    if (store->live->phase != STORE_PHASE_SERVING || !work_is_left_to_owner(store))
        return INSTANT_NEVER;
    if (job == STORE_JOB_FLUSH)
        return flush_slice_is_left(&work->flush) ? pacing_slice_due(store) : INSTANT_NEVER;
    if (!compaction_slice_is_left(&work->compaction))
        return INSTANT_NEVER;
    struct instant due = pacing_slice_due(store);
    return pacing_may_merge(store, store->now) || instant_before(work->merge_due, due)
               ? due
               : work->merge_due;
}

uint64_t store_job_run(struct store *store, enum store_job job, uint64_t bytes, struct instant now,
                       struct effects *effects) {
    CHECK(bytes > 0);
    store->now = now;
    if (!instant_reached(now, store_job_due(store, job)))
        return 0;
    struct work *work = store->work;
    work->slice_limit = pacing_slice_limit(store);
    /* store_job_due() tells whether more is left. */
    if (job == STORE_JOB_FLUSH)
        (void)flush_pump(store, bytes, effects);
    else
        (void)compaction_pump(store, bytes, now, effects);
    work->slice_limit = 0;
    struct merge_job *merge = job == STORE_JOB_FLUSH ? &work->flush.job : &work->compaction.job;
    uint64_t worked = merge->unreported;
    merge->unreported = 0;
    return worked;
}
