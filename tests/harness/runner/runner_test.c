/* Jobs in several processes give the results of jobs in one, whatever ends a process. */
#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/runner/runner.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <unistd.h>

#include <cmocka.h>

enum { JOBS = 64, CHECKED = 5, KILLED = 9, LAST_OF_CHILD = 20 };

struct results {
    uint64_t count, wanted;
    pid_t processes[JOBS];
};

/* Those that begin first are done last. */
static bool work(void *context, uint64_t job, struct child *child) {
    pid_t process = getpid();
    (void)context;
    usleep((useconds_t)(JOBS - job) * 20);
    child_answer(child, bytes_of_text("an answer that is longer than the last"), bytes_of("", 0));
    child_answer(child, bytes_of(&job, sizeof job), bytes_of(&process, sizeof process));
    (void)fprintf(stderr, "%c", (char)('0' + job));
    if (job == CHECKED)
        _exit(EXIT_PROPERTY_FAILED);
    if (job == KILLED)
        (void)raise(SIGKILL);
    return job != LAST_OF_CHILD;
}

static bool take(void *context, const struct job_end *end) {
    struct results *results = context;
    uint64_t job = results->count++;
    assert_int_equal(end->job, job);
    assert_int_equal(end->answer.size, sizeof job + sizeof(pid_t));
    assert_int_equal(load_u64(end->answer.data), job);
    memcpy(&results->processes[job], end->answer.data + sizeof job, sizeof(pid_t));
    assert_int_equal(end->said.size, 1);
    assert_int_equal(end->said.data[0], '0' + job);
    assert_int_equal(end->is_done, job != CHECKED && job != KILLED);
    assert_int_equal(end->engine_checked, job == CHECKED);
    assert_int_equal(end->signal, job == KILLED ? SIGKILL : 0);
    return results->count != results->wanted;
}

static struct results run(uint64_t count, uint64_t at_once, uint64_t wanted) {
    struct results results = {.wanted = wanted};
    assert_true(runner_run(&(struct runner_task){
        .context = &results, .work = work, .take = take, .count = count, .at_once = at_once}));
    return results;
}

static void ends_come_in_the_order_of_the_jobs(void **state) {
    (void)state;
    assert_int_equal(run(JOBS, 4, JOBS).count, JOBS);
    assert_int_equal(run(0, 4, JOBS).count, 0);
}

static void a_child_stays_until_a_job_ends_it(void **state) {
    (void)state;
    struct results results = run(JOBS, 1, JOBS);
    for (uint64_t job = 0; job + 1 < JOBS; job++)
        assert_int_equal(results.processes[job] != results.processes[job + 1],
                         job == CHECKED || job == KILLED || job == LAST_OF_CHILD);
}

static void nothing_is_taken_after_the_caller_has_enough(void **state) {
    (void)state;
    assert_int_equal(run(JOBS, 4, 1).count, 1);
}

/* Job 0 never ends. Job 2 begins only when job 1 has ended in the other child. */
static bool work_until_interrupted(void *context, uint64_t job, struct child *child) {
    (void)context;
    (void)child;
    if (job == 2)
        kill(getppid(), SIGTERM);
    if (job == 1)
        return true;
    for (;;)
        pause();
}

static bool note_job(void *context, const struct job_end *end) {
    *(uint64_t *)context |= UINT64_C(1) << end->job;
    return true;
}

static void an_interrupt_ends_the_jobs_under_way_and_keeps_those_that_are_done(void **state) {
    (void)state;
    uint64_t taken = 0;
    machine_note_interrupt(SIGTERM);
    assert_true(runner_run(&(struct runner_task){.context = &taken,
                                                 .work = work_until_interrupted,
                                                 .take = note_job,
                                                 .count = JOBS,
                                                 .at_once = 2,
                                                 .is_interruptible = true}));
    assert_int_equal(taken, 1 << 1);
    assert_int_equal(machine_interrupt(), SIGTERM);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(ends_come_in_the_order_of_the_jobs),
        cmocka_unit_test(a_child_stays_until_a_job_ends_it),
        cmocka_unit_test(nothing_is_taken_after_the_caller_has_enough),
        cmocka_unit_test(an_interrupt_ends_the_jobs_under_way_and_keeps_those_that_are_done),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
