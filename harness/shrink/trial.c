#include "harness/shrink/trial.h"

#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/run/watchdog.h"
#include "harness/runner/child.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

extern char **environ;

enum { OPERATIONS_LOGGED_MAX = 1 << 20, TEXT_MAX = SCENARIO_MEBIBYTES_MAX << 20 };

/* What parent and child share. */
struct desk {
    struct trial trial;
    struct outcome outcome;
    struct trial_marks marks;
    struct written_operations log;
    struct scenario_operation operations[OPERATIONS_LOGGED_MAX];
    size_t text_size;
    char text[TEXT_MAX];
};

struct laboratory {
    struct child *child;
    int channel; /* of the trial under way */
    struct desk *desk;
};

void trial_obey_interrupts(void) {
    machine_note_interrupt(SIGINT);
    machine_note_interrupt(SIGTERM);
}

/* --- the child -------------------------------------------------------------------------------- */

static void slow_down(struct scenario *scenario, struct duration more) {
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++) {
        struct distribution *cost = &scenario->cluster.nodes[i].step_cost;
        cost->low += more.nanoseconds;
        cost->high += cost->high > 0 ? more.nanoseconds : 0;
    }
}

static void note_reason(struct outcome *outcome) {
    const struct run_result *result = &outcome->result;
    outcome->fails = result->status == RUN_FAILED || result->status == RUN_NOT_CONVERGED;
    outcome->reason.oracle = result->violation.oracle;
    memcpy(outcome->sentence, result->sentence, sizeof outcome->sentence);
    /* The signature of a bound has the limit, which shrinking may change. */
    bool is_bound = oracle_class(outcome->reason.oracle) == CLASS_BOUND;
    const char *what = is_bound ? result->violation.rule : result->signature.failures;
    snprintf(outcome->reason.what, REASON_MAX, "%.*s", (int)strcspn(what, "\n"), what);
    const struct broken_limit *limit = &result->violation.limit;
    if (limit->bound == BOUND_AT_MOST)
        outcome->excess = (struct excess){.figure = limit->value, .limit = limit->limit};
}

static void count_mark(void *context, struct instant at, uint32_t host,
                       const struct mark_hit *hit) {
    struct trial_marks *marks = context;
    (void)host;
    marks->hits[hit->mark]++;
    marks->last_at[hit->mark] = at;
}

/* The child's part. */
static void run_here(struct desk *desk) {
    struct outcome *outcome = &desk->outcome;
    struct buffer problem = {0};
    uint64_t cpu = cpu_nanoseconds();
    struct scenario *scenario =
        scenario_load_bytes(bytes_of(desk->text, desk->text_size), "case", &problem);
    if (scenario == NULL) {
        snprintf(outcome->sentence, sizeof outcome->sentence, "%.*s", (int)problem.size,
                 (const char *)problem.data);
        buffer_deinit(&problem);
        outcome->cpu_nanoseconds = cpu_nanoseconds() - cpu;
        return;
    }
    outcome->is_scenario = true;
    slow_down(scenario, desk->trial.more_step_cost);
    uint64_t patience = desk->trial.patience.nanoseconds;
    if (patience > 0 && patience < scenario->converge_within.nanoseconds)
        scenario->converge_within = desk->trial.patience;
    const struct trial_observer *observer = desk->trial.observer;
    struct run *run = run_create(scenario, desk->trial.seed);
    if (observer != NULL)
        observer->begin(observer->context, run);
    if (desk->trial.counts_marks)
        run_watch_marks(run, &desk->marks, count_mark);
    run_log_operations(run, &desk->log);
    watchdog_begin(run);
    if (desk->trial.anew_seed != 0 && run_go_to(run, desk->trial.anew_from))
        run_draw_anew(run, desk->trial.anew_seed);
    run_execute(run, INSTANT_NEVER, &outcome->result);
    watchdog_end();
    note_reason(outcome);
    if (observer != NULL)
        observer->end(observer->context, run, &outcome->result);
    run_destroy(run);
    scenario_destroy(scenario);
    outcome->cpu_nanoseconds = cpu_nanoseconds() - cpu;
}

static bool do_trial(void *context, uint64_t job, struct child *child) {
    (void)job;
    (void)child;
    run_here(context);
    return true;
}

/* --- the parent ------------------------------------------------------------------------------- */

struct laboratory *laboratory_open(void) {
    struct laboratory *laboratory = calloc(1, sizeof *laboratory);
    CHECK(laboratory != NULL);
    laboratory->desk = mmap(NULL, sizeof *laboratory->desk, PROT_READ | PROT_WRITE,
                            MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    CHECK(laboratory->desk != MAP_FAILED);
    laboratory->child = child_create(do_trial, laboratory->desk);
    return laboratory;
}

void laboratory_close(struct laboratory *laboratory) {
    child_destroy(laboratory->child);
    munmap(laboratory->desk, sizeof *laboratory->desk);
    free(laboratory);
}

const struct written_operations *trial_operations(const struct laboratory *laboratory) {
    return &laboratory->desk->log;
}

const struct trial_marks *trial_marks(const struct laboratory *laboratory) {
    return &laboratory->desk->marks;
}

/* "check failed: a < b (FILE:12)" names the check up to its place, which changes. */
static void note_check(const struct job_end *end, struct outcome *outcome) {
    char said[sizeof outcome->sentence] = "";
    if (end->said.size > 0)
        snprintf(said, sizeof said, "%.*s", (int)end->said.size, (const char *)end->said.data);
    said[strcspn(said, "\n")] = 0;
    if (said[0] == 0 && end->signal != 0)
        snprintf(said, sizeof said, "it was ended by a signal: %s", strsignal(end->signal));
    const char *place = strstr(said, " (");
    outcome->fails = outcome->reason.is_check = true;
    memcpy(outcome->sentence, said, sizeof said);
    snprintf(outcome->reason.what, REASON_MAX, "%.*s",
             place == NULL ? REASON_MAX - 1 : (int)(place - said), said);
}

/* Waits until the child answers or ends, or the trial is to be given up. */
static bool is_in_time(const struct laboratory *laboratory) {
    enum { LOOK_EVERY_MILLISECONDS = 10 };
    uint64_t most = laboratory->desk->trial.cpu_nanoseconds_max;
    struct pollfd channel = {.fd = laboratory->channel, .events = POLLIN};
    while (poll(&channel, 1, LOOK_EVERY_MILLISECONDS) <= 0) {
        if (machine_interrupt() != 0 ||
            (most > 0 && child_cpu_nanoseconds(laboratory->child) > most))
            return false;
    }
    return true;
}

int trial_start(struct laboratory *laboratory, const struct trial *trial, struct bytes text) {
    struct desk *desk = laboratory->desk;
    CHECK(text.size <= sizeof desk->text);
    memcpy(desk->text, text.data, text.size);
    desk->text_size = text.size;
    desk->trial = *trial;
    desk->outcome = (struct outcome){0};
    desk->marks = (struct trial_marks){0};
    desk->log = (struct written_operations){.operations = desk->operations,
                                            .capacity = OPERATIONS_LOGGED_MAX};
    laboratory->channel = child_ask(laboratory->child, 0);
    CHECK(laboratory->channel >= 0);
    return laboratory->channel;
}

void trial_finish(struct laboratory *laboratory, struct outcome *outcome) {
    struct job_end end = {0};
    bool is_given_up = !is_in_time(laboratory);
    if (is_given_up)
        child_kill(laboratory->child);
    child_finish(laboratory->child, &end);
    if (end.is_done && !is_given_up) {
        *outcome = laboratory->desk->outcome;
    } else {
        *outcome = (struct outcome){.is_scenario = true,
                                    .engine_checked = end.engine_checked,
                                    .cpu_nanoseconds = end.cpu_nanoseconds};
        if (!is_given_up && machine_interrupt() == 0)
            note_check(&end, outcome);
    }
    job_end_deinit(&end);
}

void trial_run(struct laboratory *laboratory, const struct trial *trial, struct bytes text,
               struct outcome *outcome) {
    (void)trial_start(laboratory, trial, text);
    trial_finish(laboratory, outcome);
}

bool reason_equals(const struct reason *left, const struct reason *right) {
    return left->is_check == right->is_check && left->oracle == right->oracle &&
           strcmp(left->what, right->what) == 0;
}

const char *reason_name(const struct reason *reason) {
    return reason->is_check ? "a check of the engine" : oracle_name(reason->oracle);
}

bool trial_passes_with(const char *program, const char *path, uint64_t seed, uint32_t seeds,
                       uint64_t *cpu) {
    char range[48];
    snprintf(range, sizeof range, "%llu..%llu", (unsigned long long)seed,
             (unsigned long long)(seed + seeds - 1));
    const char *const words[] = {program,  "run", path,      "--seeds",     range,
                                 "--jobs", "1",   "--quiet", "--fail-fast", NULL};
    posix_spawn_file_actions_t actions;
    pid_t child;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
    posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
    bool begun =
        posix_spawn(&child, program, &actions, NULL, (char **)(uintptr_t)words, environ) == 0;
    posix_spawn_file_actions_destroy(&actions);
    int status = begun ? machine_wait_for(child, cpu) : -1;
    return begun && WIFEXITED(status) && WEXITSTATUS(status) == EXIT_PASSED;
}
