#include "harness/sweep/worker_child.h"

#include "harness/base/breakdown.h"
#include "harness/base/exit_code.h"
#include "harness/base/kept_memory.h"
#include "harness/base/output.h"
#include "harness/explain/explained_run.h"
#include "harness/explain/page.h"
#include "harness/explain/story.h"
#include "harness/export/history_file.h"
#include "harness/export/trace_file.h"
#include "harness/run/watchdog.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <unistd.h>

/* A process that has worked for so long ends after the run, so that its reports come out. */
enum { WORKING_NANOSECONDS_MAX = 2000000000 };

/* One of the child's runs: the scenario as its seed draws it. */
struct assignment {
    const struct worker *worker;
    const struct worker_task *task; /* the run is the first of its stretch */
    struct scenario *scenario;
    uint64_t seed;
    off_t place; /* of its message */
    struct worker_message message;
    const struct run *plain;
    struct explained_run explained; /* the second run, with a recorder */
};

static void run_plain(struct assignment *work) {
    struct worker_message *message = &work->message;
    uint64_t wall = wall_nanoseconds(), cpu = cpu_nanoseconds();
    struct run *run = run_create(work->scenario, work->seed);
    work->plain = run;
    watchdog_begin(run);
    run_execute(run, INSTANT_NEVER, &message->result);
    watchdog_end();
    run_destroy(run);
    message->cpu = cpu_nanoseconds() - cpu;
    message->wall = wall_nanoseconds() - wall;
}

static bool write_file(const char *directory, const char *name, const struct buffer *text) {
    char path[1200];
    snprintf(path, sizeof path, "%s/%s", directory, name);
    FILE *stream = output_file_open(path);
    return stream != NULL && output_file_close(stream, path, text);
}

/* The run for other programs. */
static bool write_exports(const char *directory, const struct recording *recording,
                          const struct story_options *options) {
    char history_path[1200], trace_path[1200];
    snprintf(history_path, sizeof history_path, "%s/history.jsonl", directory);
    snprintf(trace_path, sizeof trace_path, "%s/trace.json", directory);
    FILE *history = output_file_open(history_path);
    if (history == NULL)
        return false;
    history_file_write(recording->history, options, HISTORY_JSON, history);
    FILE *trace = output_file_end(history, history_path) ? output_file_open(trace_path) : NULL;
    if (trace == NULL)
        return false;
    trace_file_write(recording, options, trace);
    return output_file_end(trace, trace_path);
}

/* Everything that is needed to see the failure again: the scenario as it was drawn, the story, the
 * page. */
static bool leave_directory(const struct assignment *work, const struct run_report *report) {
    struct story_options whole = {.key = KEY_NONE, .node = HOST_NONE, .until = NOT_YET};
    const struct recording *recording = &work->explained.recording;
    struct buffer directory = {0}, text = {0};
    run_report_append_place(report, &directory);
    buffer_put_u8(&directory, 0);
    const char *place = (const char *)directory.data;
    buffer_append(&text, buffer_bytes(&work->scenario->text));
    release_stamp_append_line(&text);
    bool is_left = output_directory_make(place) && write_file(place, "scenario.yaml", &text);
    buffer_clear(&text);
    story_append(recording, &whole, &text);
    is_left = is_left && write_file(place, "story.txt", &text);
    buffer_clear(&text);
    page_append(recording, &text);
    is_left =
        is_left && write_file(place, "page.html", &text) && write_exports(place, recording, &whole);
    buffer_clear(&text);
    run_report_append_line(report, &text);
    run_report_append_failure(report, &text);
    is_left = is_left && write_file(place, "report.txt", &text);
    buffer_deinit(&text);
    buffer_deinit(&directory);
    return is_left;
}

static bool write_all(int file, const void *bytes, size_t size) {
    const char *from = bytes;
    while (size > 0) {
        ssize_t wrote = write(file, from, size);
        if (wrote < 0 && errno == EINTR)
            continue;
        if (wrote <= 0)
            return false;
        from += wrote;
        size -= (size_t)wrote;
    }
    return true;
}

static bool hand_over(const struct assignment *work, struct bytes story) {
    int file = work->worker->report_file;
    lseek(file, work->place, SEEK_SET);
    return write_all(file, &work->message, sizeof work->message) &&
           write_all(file, story.data, story.size);
}

/* What concerns the failure, from the second run. */
static bool tell_story(struct assignment *work, struct run_report report) {
    struct buffer story = {0};
    story_append_failure(&work->explained.recording, &story);
    report.story = buffer_bytes(&story);
    report.out = work->task->out;
    work->message.has_left = report.out != NULL && leave_directory(work, &report);
    bool is_written = hand_over(work, buffer_bytes(&story));
    buffer_deinit(&story);
    return is_written;
}

/* --- a run that a check ends ------------------------------------------------------------------ */

static struct run_report broken_report(const struct assignment *work, struct buffer *said) {
    struct run_report report = worker_report(work->task, &work->message);
    worker_read(work->worker->error_file, WORKER_CRASH_BYTES_MAX, said);
    report.crash = buffer_bytes(said);
    return report;
}

/* The second run has come to the same check. */
static void tell_breakdown(void *context, bool engine_checked) {
    struct assignment *work = context;
    struct buffer said = {0};
    (void)engine_checked;
    explained_run_stop(&work->explained);
    tell_story(work, broken_report(work, &said));
    buffer_deinit(&said);
}

/* Runs it once more in what is left of this process: the check will end that run too. */
static void explain_breakdown(void *context, bool engine_checked) {
    struct assignment *work = context;
    struct buffer said = {0};
    work->message.is_broken = work->message.is_last = true;
    work->message.engine_checked = engine_checked;
    if (work->plain != NULL)
        work->message.result.events = world_event_count(run_world(work->plain));
    hand_over(work, (struct bytes){0});
    struct run_report report = broken_report(work, &said);
    bool is_wanted = engine_checked && causes_want(work->task->known, &report);
    buffer_deinit(&said);
    if (!is_wanted)
        return;
    alarm(0);
    sigset_t watchdog;
    sigemptyset(&watchdog);
    sigaddset(&watchdog, SIGVTALRM); /* which may have brought us here */
    sigprocmask(SIG_UNBLOCK, &watchdog, NULL);
    dup2(open("/dev/null", O_WRONLY), STDERR_FILENO); /* it has been said */
    breakdown_listen(tell_breakdown, work);
    explained_run_begin(&work->explained, work->scenario, work->seed);
    watchdog_begin(work->explained.run);
    explained_run_execute(&work->explained, INSTANT_NEVER);
}

/* --- the child -------------------------------------------------------------------------------- */

static struct scenario *draw_scenario(const struct worker_task *task) {
    struct buffer problem = {0};
    const struct sweep_run *run = &task->stretch.first;
    struct scenario *scenario =
        scenario_source_draw(task->sweep->sources.items[run->source], run->seed, &problem);
    if (scenario != NULL)
        return scenario;
    fprintf(stderr, "%.*s\n", (int)problem.size, (const char *)problem.data);
    _exit(EXIT_PROGRAM_FAILED);
}

/* The run once more, with a recorder. The process ends after that: it has much memory now. */
static _Noreturn void explain(struct assignment *work, const struct run_report *report) {
    bool is_written = true;
    if (causes_want(work->task->known, report)) {
        explained_run_begin(&work->explained, work->scenario, work->seed);
        explained_run_execute(&work->explained, INSTANT_NEVER);
        is_written = tell_story(work, *report);
    }
    _exit(is_written ? 0 : EXIT_PROGRAM_FAILED);
}

/* Returns when the next run may come. */
static void do_run(struct assignment *work) {
    const struct worker_task *task = work->task;
    alarm(task->seconds_max);
    work->seed = task->stretch.first.seed;
    work->scenario = draw_scenario(task);
    breakdown_listen(explain_breakdown, work);
    run_plain(work);
    breakdown_listen(NULL, NULL);
    alarm(0);
    work->message.is_last = work->message.result.status != RUN_PASSED;
    /* First, so that the verdict stands whatever becomes of its story. */
    if (!hand_over(work, (struct bytes){0}))
        _exit(EXIT_PROGRAM_FAILED);
    struct run_report report = worker_report(task, &work->message);
    if (work->message.is_last)
        explain(work, &report);
    scenario_destroy(work->scenario);
}

_Noreturn void worker_child_run(const struct worker *worker) {
    static struct assignment work;
    struct worker_task task = worker->task;
    uint64_t begun = wall_nanoseconds();
    dup2(worker->error_file, STDERR_FILENO);
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    kept_memory_begin();
    for (off_t place = 0; task.stretch.count > 0; place += (off_t)sizeof work.message) {
        work = (struct assignment){.worker = worker, .task = &task, .place = place};
        do_run(&work);
        if (wall_nanoseconds() - begun > WORKING_NANOSECONDS_MAX)
            break;
        stretch_advance(task.sweep, &task.stretch);
    }
    _exit(0);
}
