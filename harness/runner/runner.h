/* runner: numbered jobs, some at once in child processes (child.h); their ends in order.
 *
 *     jobs       0 1 2 3 4 5 6 ...
 *     children  [0]     [4][5]         jobs 1 to 3 have ended, and wait until 0 has been taken
 *
 *     struct runner_task task = {.work = simulate, .take = count, .count = 20, .at_once = 2};
 *     if (!runner_run(&task)) return EXIT_PROGRAM_FAILED;
 */
#ifndef DUNLIN_HARNESS_RUNNER_H
#define DUNLIN_HARNESS_RUNNER_H

#include "harness/runner/child.h"

struct runner_task {
    void *context;
    child_work *work; /* each child gets its jobs in rising order */
    /* In the parent, from job 0 on. False: no more are wanted. */
    bool (*take)(void *context, const struct job_end *end);
    /* In the parent, now and then while it waits for the next job. May be null. */
    void (*wait)(void *context, const struct job_progress *progress);
    uint64_t count, at_once;
    /* An interrupt (machine.h) ends the jobs under way. Jobs that had ended are still taken, in
     * order, though an earlier job may be missing. */
    bool is_interruptible;
};

/* False when a process could not be started; stderr then says why. */
bool runner_run(const struct runner_task *task);
/* For work that is worthless unless all jobs are done: if the job is not done, ends this process in
 * the same way as the job's process ended. */
void runner_insist(const struct job_end *end);

#endif
