/* child: a process that does jobs for its parent, one at a time, so that whatever breaks in a
 * simulation breaks nothing else.
 *
 *     parent --number of a job--> child: work() --"done"--> parent --the next--> the same child ...
 *
 * A new process costs more than most runs, because it must be given all its memory again. So a
 * child stays until its work() says otherwise or a check ends it; the next job then starts another.
 * It sees the parent's memory as it was at that start, and ends with its parent. Its answer and its
 * standard error lie in files in memory, and so outlast it.
 *
 *     struct child *child = child_create(work, context);
 *     if (child_ask(child, 7) >= 0)
 *         child_finish(child, &end);           // end.answer is what work() gave child_answer()
 *     child_destroy(child);
 */
#ifndef DUNLIN_HARNESS_CHILD_H
#define DUNLIN_HARNESS_CHILD_H

#include "engine/base/bytes.h"

struct child;

/* Runs in the child. False: the process ends with this job. */
typedef bool child_work(void *context, uint64_t job, struct child *child);

/* The zero value is ready for child_finish(). */
struct job_end {
    uint64_t job, cpu_nanoseconds;
    bool is_done;        /* work() has returned */
    bool engine_checked; /* or else: a check of the engine has ended the process */
    int signal;          /* or else: this signal has ended it; 0: none */
    struct buffer answer, said;
};

/* How far the job under way is, in a unit of its own. Parent and child share it. */
struct job_progress {
    volatile uint64_t done, total; /* 0: the job has not reported */
};

void job_end_deinit(struct job_end *end);

struct child *child_create(child_work *work, void *context);
/* Ends the job under way, if there is one. */
void child_destroy(struct child *child);

/* Returns a descriptor that becomes readable when child_finish() need not wait; -1 with errno: no
 * process could be started. */
int child_ask(struct child *child, uint64_t job);
void child_finish(struct child *child, struct job_end *end);
/* Both are for the job under way. child_finish() must still follow. */
uint64_t child_cpu_nanoseconds(const struct child *child);
void child_kill(const struct child *child);

/* For both sides, once a job was asked. */
struct job_progress *child_progress(const struct child *child);

/* --- in the child */

/* Replaces an earlier answer to this job. Ends the process if the answer cannot be written. */
void child_answer(const struct child *child, struct bytes head, struct bytes rest);
/* Appends the beginning of what this job has written to standard error. */
void child_append_said(const struct child *child, struct buffer *to);

#endif
