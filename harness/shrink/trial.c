#include "harness/shrink/trial.h"

#include "harness/base/exit_code.h"
#include "harness/base/kept_memory.h"
#include "harness/base/machine.h"
#include "harness/run/watchdog.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

extern char **environ;

enum { OPERATIONS_LOGGED_MAX = 1 << 20, TEXT_MAX = SCENARIO_MEBIBYTES_MAX << 20 };

/* What parent and child share. */
struct desk {
    struct trial trial;
    struct outcome outcome;
    struct written_operations log;
    struct scenario_operation operations[OPERATIONS_LOGGED_MAX];
    size_t text_size;
    char text[TEXT_MAX];
};

struct laboratory {
    pid_t child; /* 0: none */
    int channel; /* a word each way for each trial */
    int errors;  /* what the child says before it ends */
    uint64_t cpu_of_child;
    struct desk *desk;
};

/* --- interrupts ------------------------------------------------------------------------------- */

static volatile sig_atomic_t interrupted, child_at_work;

static void on_interrupt(int number) {
    interrupted = number;
    if (child_at_work != 0)
        kill(child_at_work, SIGKILL);
}

void trial_obey_interrupts(void) {
    struct sigaction action = {.sa_handler = on_interrupt, .sa_flags = SA_RESTART};
    CHECK(sigaction(SIGINT, &action, NULL) == 0 && sigaction(SIGTERM, &action, NULL) == 0);
}

bool trial_is_interrupted(void) {
    return interrupted != 0;
}

int trial_interrupt(void) {
    return interrupted;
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
    /* These two oracles have rules that are not the same failure in another shape. */
    if (outcome->reason.oracle == ORACLE_CONVERGENCE || outcome->reason.oracle == ORACLE_FIGURES)
        snprintf(outcome->reason.what, REASON_MAX, "%s", result->violation.rule);
    const struct broken_limit *limit = &result->violation.limit;
    if (limit->bound == BOUND_AT_MOST)
        outcome->excess = (struct excess){.figure = limit->value, .limit = limit->limit};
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
    struct run *run = observer == NULL
                          ? run_create(scenario, desk->trial.seed)
                          : run_create_with(scenario, desk->trial.seed, &observer->setup);
    if (observer != NULL)
        observer->begin(observer->context, run);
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

/* Until the parent has gone. */
static _Noreturn void serve(const struct laboratory *laboratory) {
    char word;
    child_at_work = 0;
    dup2(laboratory->errors, STDERR_FILENO);
    kept_memory_begin();
    while (read(laboratory->channel, &word, 1) == 1) {
        run_here(laboratory->desk);
        if (write(laboratory->channel, &word, 1) != 1)
            break;
    }
    _exit(EXIT_PASSED);
}

static void begin_child(struct laboratory *laboratory) {
    int ends[2];
    CHECK(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) == 0);
    fflush(NULL);
    laboratory->child = fork();
    CHECK(laboratory->child >= 0);
    laboratory->channel = ends[laboratory->child == 0];
    close(ends[laboratory->child != 0]);
    if (laboratory->child == 0)
        serve(laboratory);
    child_at_work = laboratory->child;
}

uint64_t trial_cpu_of(const struct rusage *usage) {
    return (uint64_t)(usage->ru_utime.tv_sec + usage->ru_stime.tv_sec) * 1000000000u +
           (uint64_t)(usage->ru_utime.tv_usec + usage->ru_stime.tv_usec) * 1000u;
}

static int end_child(struct laboratory *laboratory, uint64_t *cpu) {
    struct rusage usage = {0};
    int status = 0;
    child_at_work = 0;
    /* Children of other laboratories have inherited this end, so closing it would tell nothing. */
    shutdown(laboratory->channel, SHUT_RDWR);
    close(laboratory->channel);
    CHECK(wait4(laboratory->child, &status, 0, &usage) == laboratory->child);
    laboratory->child = 0;
    *cpu = trial_cpu_of(&usage);
    return status;
}

struct laboratory *laboratory_open(void) {
    struct laboratory *laboratory = calloc(1, sizeof *laboratory);
    CHECK(laboratory != NULL);
    laboratory->errors = memfd_create("stderr", MFD_CLOEXEC);
    laboratory->desk = mmap(NULL, sizeof *laboratory->desk, PROT_READ | PROT_WRITE,
                            MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    CHECK(laboratory->errors >= 0 && laboratory->desk != MAP_FAILED);
    return laboratory;
}

void laboratory_close(struct laboratory *laboratory) {
    uint64_t cpu;
    if (laboratory->child != 0)
        (void)end_child(laboratory, &cpu);
    close(laboratory->errors);
    munmap(laboratory->desk, sizeof *laboratory->desk);
    free(laboratory);
}

const struct written_operations *trial_operations(const struct laboratory *laboratory) {
    return &laboratory->desk->log;
}

/* "check failed: a < b (FILE:12)" names the check up to its place, which changes. */
static void note_check(int errors, int status, struct outcome *outcome) {
    char said[sizeof outcome->sentence] = "";
    ssize_t size = pread(errors, said, sizeof said - 1, 0);
    said[size < 0 ? 0 : size] = 0;
    said[strcspn(said, "\n")] = 0;
    if (said[0] == 0 && WIFSIGNALED(status))
        snprintf(said, sizeof said, "it was ended by a signal: %s", strsignal(WTERMSIG(status)));
    const char *place = strstr(said, " (");
    outcome->fails = outcome->reason.is_check = true;
    memcpy(outcome->sentence, said, sizeof said);
    snprintf(outcome->reason.what, REASON_MAX, "%.*s",
             place == NULL ? REASON_MAX - 1 : (int)(place - said), said);
}

static uint64_t cpu_of_process(pid_t process) {
    clockid_t clock;
    struct timespec time = {0};
    if (clock_getcpuclockid(process, &clock) == 0)
        (void)clock_gettime(clock, &time);
    return (uint64_t)time.tv_sec * 1000000000u + (uint64_t)time.tv_nsec;
}

/* Waits until the child answers, ends, or has used so much processor time since it began. */
static bool is_in_time(const struct laboratory *laboratory, uint64_t until) {
    enum { LOOK_EVERY_MILLISECONDS = 10 };
    struct pollfd channel = {.fd = laboratory->channel, .events = POLLIN};
    while (poll(&channel, 1, LOOK_EVERY_MILLISECONDS) <= 0) {
        if (cpu_of_process(laboratory->child) > until)
            return false;
    }
    return true;
}

int trial_start(struct laboratory *laboratory, const struct trial *trial, struct bytes text) {
    struct desk *desk = laboratory->desk;
    char word = 0;
    CHECK(text.size <= sizeof desk->text);
    memcpy(desk->text, text.data, text.size);
    desk->text_size = text.size;
    desk->trial = *trial;
    desk->outcome = (struct outcome){0};
    desk->log = (struct written_operations){.operations = desk->operations,
                                            .capacity = OPERATIONS_LOGGED_MAX};
    if (laboratory->child == 0)
        begin_child(laboratory);
    (void)send(laboratory->channel, &word, 1, MSG_NOSIGNAL); /* it fails if the child has ended */
    return laboratory->channel;
}

void trial_finish(struct laboratory *laboratory, struct outcome *outcome) {
    const struct desk *desk = laboratory->desk;
    char word;
    uint64_t most = desk->trial.cpu_nanoseconds_max;
    bool given_up = most > 0 && !is_in_time(laboratory, laboratory->cpu_of_child + most);
    if (given_up)
        kill(laboratory->child, SIGKILL);
    /* A child that ended answers nothing. */
    bool answered = !given_up && read(laboratory->channel, &word, 1) == 1;
    if (answered) {
        *outcome = desk->outcome;
        laboratory->cpu_of_child = cpu_of_process(laboratory->child);
        return;
    }
    uint64_t cpu;
    int status = end_child(laboratory, &cpu);
    *outcome = (struct outcome){.is_scenario = true};
    if (!given_up && !trial_is_interrupted())
        note_check(laboratory->errors, status, outcome);
    outcome->cpu_nanoseconds =
        cpu - (cpu < laboratory->cpu_of_child ? cpu : laboratory->cpu_of_child);
    laboratory->cpu_of_child = 0;
    outcome->engine_checked = WIFEXITED(status) && WEXITSTATUS(status) == EXIT_PROPERTY_FAILED;
    CHECK(!WIFEXITED(status) || WEXITSTATUS(status) != EXIT_PASSED);
    CHECK(ftruncate(laboratory->errors, 0) == 0 && lseek(laboratory->errors, 0, SEEK_SET) == 0);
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
    struct rusage usage = {0};
    posix_spawn_file_actions_t actions;
    pid_t child;
    int status = -1;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
    posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
    bool begun =
        posix_spawn(&child, program, &actions, NULL, (char **)(uintptr_t)words, environ) == 0;
    posix_spawn_file_actions_destroy(&actions);
    bool ended = begun && wait4(child, &status, 0, &usage) == child;
    *cpu += trial_cpu_of(&usage);
    return ended && WIFEXITED(status) && WEXITSTATUS(status) == EXIT_PASSED;
}
