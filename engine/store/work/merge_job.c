#include "engine/store/work/merge_job.h"

#include "engine/base/mark.h"

bool merge_job_is_wanted(const struct store *store) {
    return store->merges_in_jobs && store->live->closing == CLOSE_NOT_ASKED;
}

static void run(void *owner) {
    struct merge_job *job = owner;
    job->worked = job->run(job->store, job->slice);
}

static void finish(struct merge_job *job, struct effects *effects) {
    job_run(&job->job);
    job->unreported += job->worked;
    job->finish(job->store, job->worked, effects);
}

static void on_done(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                    struct effects *effects) {
    struct merge_job *job = wait->owner;
    CHECK(done->status == DISK_OK);
    finish(job, effects);
    store->bytes_in_jobs += job->worked;
}

void merge_job_init(struct merge_job *job, struct store *store, merge_job_run *run_slice,
                    merge_job_finish *finish_slice) {
    job->store = store;
    job->run = run_slice;
    job->finish = finish_slice;
    job->wait = (struct disk_wait){.complete = on_done, .owner = job};
}

void merge_job_deinit(struct merge_job *job) {
    block_codec_deinit(&job->context.codec);
}

void merge_job_start(struct merge_job *job, uint64_t slice, bool is_apart,
                     struct effects *effects) {
    CHECK(!merge_job_is_out(job));
    job->slice = slice;
    job->job = (struct job){.run = run, .owner = job};
    MARK_IF(job->store, is_apart, MERGE_JOB_BEGUN);
    if (is_apart)
        effects_job(effects, tickets_draw(&job->store->tickets, &job->wait), &job->job, slice);
    else
        finish(job, effects);
}
