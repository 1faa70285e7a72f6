/* Flush and compaction as jobs, for an owner with a scheduler of its own. */
#include "engine/store/memtable/memtables.h"
#include "engine/store/work/work.h"

void store_leave_jobs_to_owner(struct store *store) {
    store->work->is_left_to_owner = true;
}

struct instant store_job_due(const struct store *store, enum store_job job) {
    const struct work *work = store->work;
    if (store->live->phase != STORE_PHASE_SERVING || !work_is_left_to_owner(store))
        return INSTANT_NEVER;
    if (job == STORE_JOB_FLUSH)
        return flush_slice_is_left(&work->flush) ? (struct instant){0} : INSTANT_NEVER;
    if (!compaction_slice_is_left(&work->compaction))
        return INSTANT_NEVER;
    return pacing_may_merge(store, store->now) ? (struct instant){0} : work->merge_due;
}

uint64_t store_job_run(struct store *store, enum store_job job, uint64_t bytes, struct instant now,
                       struct effects *effects) {
    CHECK(bytes > 0);
    store->now = now;
    if (!instant_reached(now, store_job_due(store, job)))
        return 0;
    uint64_t before = store->figures.worked_bytes;
    /* store_job_due() tells whether more is left. */
    if (job == STORE_JOB_FLUSH)
        (void)flush_pump(store, bytes, effects);
    else
        (void)compaction_pump(store, bytes, now, effects);
    return store->figures.worked_bytes - before;
}

uint32_t store_job_backlog(const struct store *store, enum store_job job) {
    bool is_flush = job == STORE_JOB_FLUSH;
    uint32_t waiting = is_flush ? store->memtables->frozen_count : store->live->version->run_count;
    uint32_t usual = is_flush ? 1 : COMPACTION_RUNS;
    uint32_t most = is_flush ? PACING_FROZEN_MAX : PACING_RUNS_MAX;
    if (waiting >= most)
        return STORE_BACKLOG_FULL;
    return waiting <= usual ? 0 : (waiting - usual) * STORE_BACKLOG_FULL / (most - usual);
}
