/* job: a computation that the host may give to another thread.
 *
 *     step --EFFECT_JOB--> host: job_run(), on any thread, or not at all --EVENT_DISK_DONE--> step
 *
 * A job is pure. Until its ticket is back, the engine changes nothing that the job reads, and reads
 * nothing that it writes. So the result does not depend on when it runs. If the host has not run it
 * by then, the engine does. The simulator and a replay therefore only hand the ticket back.
 *
 * A host does not destroy the engine while a job runs.
 */
#ifndef DUNLIN_BASE_JOB_H
#define DUNLIN_BASE_JOB_H

struct job {
    void (*run)(void *owner);
    void *owner;
    bool has_run;
};

static inline void job_run(struct job *job) {
    if (!job->has_run)
        job->run(job->owner);
    job->has_run = true;
}

#endif
