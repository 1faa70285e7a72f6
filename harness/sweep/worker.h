/* worker: some runs of a sweep, one after the other in a process of their own, so that whatever
 * breaks there breaks nothing else.
 *
 *     parent --fork--> child: run 1, run 2, run 3 ...        (worker_child.h)
 *        ^                |      |      |
 *        +----------- a message each, in memory shared as a file; what it said on stderr in another
 *
 * A new process costs more than most runs, because it must be given all its memory again. So the
 * child goes on to the next run, until it has worked for half a second, or a run fails. The
 * runs that are left go to another process. The child ends with its parent, and ignores the signals
 * that the parent waits for.
 *
 *     struct worker worker;
 *     worker_start(&worker, &task);
 *     ... waitpid ... worker_collect(&worker, wait_status);
 *     while (worker_next_report(&worker, &report, &memory)) ...
 *     worker_release(&worker);
 */
#ifndef DUNLIN_HARNESS_WORKER_H
#define DUNLIN_HARNESS_WORKER_H

#include "harness/base/machine.h"
#include "harness/sweep/causes.h"
#include "harness/sweep/sweep.h"

#include <sys/types.h>

/* Some runs of a sweep that follow each other. */
struct stretch {
    struct sweep_run first;
    uint64_t index; /* of the first, counted over the sweep */
    uint32_t count;
};

struct worker_task {
    const struct sweep *sweep;
    struct stretch stretch;
    const char *out; /* directory for what a failed run leaves; null: none */
    /* Failures so far: a run is explained when it shows its cause better than these. */
    const struct causes *known;
    /* of real time, then the run is cut short, without a verdict; 0: no limit */
    unsigned seconds_max;
};

struct worker {
    pid_t process; /* 0: free */
    int report_file, error_file;
    struct worker_task task;
    /* After the process has ended. */
    int wait_status;
    struct buffer messages;
    size_t taken; /* bytes of them */
    bool is_over; /* the process ended with the run that was reported last */
};

bool worker_start(struct worker *worker, const struct worker_task *task);
/* The process has ended. */
void worker_collect(struct worker *worker, int wait_status);
/* The runs that have ended, in order; task.stretch keeps those that are left. `memory` holds what
 * the report borrows. */
bool worker_next_report(struct worker *worker, struct run_report *report, struct buffer *memory);
void worker_release(struct worker *worker);

/* Ends the runs, if there are any. */
void worker_stop(struct worker *worker);

/* The stretch loses its first run. */
void stretch_advance(const struct sweep *sweep, struct stretch *stretch);

#endif
