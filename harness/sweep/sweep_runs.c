#include "harness/sweep/sweep_runs.h"

#include "harness/base/breakdown.h"
#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/base/output.h"
#include "harness/explain/explained_run.h"
#include "harness/explain/story.h"
#include "harness/programs/programs.h"
#include "harness/real/comparison.h"
#include "harness/run/program_trial.h"
#include "harness/run/watchdog.h"
#include "harness/runner/runner.h"
#include "harness/scenario/scenario_programs.h"
#include "harness/sweep/failure_folder.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>

/* A child that has worked for so long ends after the run. The next one knows of newer causes, and
 * has none of the memory that a large run has left. */
enum { WORKING_NANOSECONDS_MAX = 2000000000 };

/* Parent and child each have their own. */
struct position {
    struct sweep_runs *runs;
    struct sweep_run run;
    uint64_t passed; /* runs, with that one */
};

/* A child's answer. The story follows it. */
struct run_message {
    struct run_result result;
    uint64_t cpu, wall;
    bool has_left;       /* a directory */
    bool is_broken;      /* a check has ended the run */
    bool engine_checked; /* ... one of the engine */
};

static void move_to(struct position *position, uint64_t job) {
    CHECK(position->passed <= job);
    for (; position->passed <= job; position->passed++) {
        bool has_next = sweep_next(position->runs->sweep, &position->run);
        CHECK(has_next);
    }
}

static const struct scenario_source *source_at(const struct position *position) {
    return position->runs->sweep->sources.items[position->run.source];
}

static uint64_t seed_at(const struct position *position) {
    return sweep_seed(position->runs->sweep, &position->run);
}

static struct run_report report_at(const struct position *position,
                                   const struct run_message *message) {
    struct run_report report = {.scenario = scenario_source_name(source_at(position)),
                                .path = scenario_source_path(source_at(position)),
                                .overrides = scenario_source_overrides(source_at(position)),
                                .seed = seed_at(position),
                                .result = message->result,
                                .timed_out = message->result.status == RUN_CUT_SHORT,
                                .crashed = message->is_broken,
                                .engine_checked = message->engine_checked,
                                .cpu_nanoseconds = message->cpu,
                                .wall_nanoseconds = message->wall,
                                .out = message->has_left ? position->runs->out : NULL};
    if (position->runs->signature != NULL)
        report.result.signature = *position->runs->signature;
    return report;
}

/* --- the child -------------------------------------------------------------------------------- */

/* One run: the scenario as its seed draws it. */
struct assignment {
    const struct child *child;
    const struct position *position;
    struct scenario *scenario;
    struct run_message message;
    const struct run *plain;
    struct program_recording recording;
    struct program_options programs;
    struct explained_run explained; /* the second run, with a recorder */
    struct comparison *comparison;
};

static void begin_programs(struct assignment *work) {
    const struct sweep_runs *runs = work->position->runs;
    program_recording_deinit(&work->recording);
    program_recording_begin(&work->recording, work->scenario, seed_at(work->position));
    work->recording.is_interactive = runs->is_interactive;
    work->programs =
        (struct program_options){.recording = &work->recording, .scratch = runs->scratch};
}

static void leave_recording(struct assignment *work) {
    const struct sweep_runs *runs = work->position->runs;
    struct run_report report = report_at(work->position, &work->message);
    struct buffer place = {0};
    if (!scenario_has_programs(work->scenario) ||
        (run_report_property(&report) == NULL && !runs->records_passes))
        return;
    report.out = runs->out;
    run_report_append_place(&report, &place);
    buffer_put_u8(&place, 0);
    work->recording.hash = report.result.hash;
    work->message.result.is_recorded = work->message.has_left =
        program_recording_save(&work->recording, work->scenario, (const char *)place.data);
    buffer_deinit(&place);
}

static void hand_over(const struct assignment *work, struct bytes story) {
    child_answer(work->child, bytes_of(&work->message, sizeof work->message), story);
}

static struct run_report report_so_far(const struct assignment *work, struct buffer *said) {
    struct run_report report = report_at(work->position, &work->message);
    if (report.crashed)
        child_append_said(work->child, said);
    report.crash = buffer_bytes(said);
    return report;
}

static bool is_story_wanted(const struct assignment *work) {
    const struct sweep_runs *runs = work->position->runs;
    if (runs->known == NULL)
        return false;
    struct buffer said = {0};
    struct run_report report = report_so_far(work, &said);
    report.is_known = runs->accepted != NULL && known_failures_match(runs->accepted, &report);
    /* A failure with programs may not come again, so each gets its whole directory. */
    bool is_wanted = causes_want(runs->known, &report) ||
                     (report.result.is_recorded && run_report_property(&report) != NULL);
    buffer_deinit(&said);
    return is_wanted;
}

/* What concerns the failure, from the second run. */
static void tell_story(struct assignment *work) {
    struct buffer story = {0}, said = {0};
    struct run_report report = report_so_far(work, &said);
    story_append_failure(&work->explained.recording, &story);
    report.story = buffer_bytes(&story);
    report.out = work->position->runs->out;
    work->message.has_left =
        report.out != NULL &&
        failure_folder_write(&work->explained.recording, &report, work->position->runs->has_index);
    hand_over(work, buffer_bytes(&story));
    buffer_deinit(&story);
    buffer_deinit(&said);
}

static void begin_second_run(struct assignment *work) {
    explained_run_begin_with(&work->explained, work->scenario, &work->recording);
    if (work->position->runs->out != NULL)
        recorder_observe(work->explained.recorder, KEY_NONE, (struct instant){0});
}

/* The second run has come to the same check. */
static void tell_breakdown(void *context, bool engine_checked) {
    struct assignment *work = context;
    (void)engine_checked;
    explained_run_stop(&work->explained);
    tell_story(work);
}

/* Runs it once more in what is left of this process: the check will end that run too. */
static void explain_breakdown(void *context, bool engine_checked) {
    struct assignment *work = context;
    work->message.is_broken = true;
    work->message.engine_checked = engine_checked;
    if (work->plain != NULL)
        work->message.result.events = world_event_count(run_world(work->plain));
    leave_recording(work);
    hand_over(work, (struct bytes){0});
    if (!engine_checked || !is_story_wanted(work))
        return;
    alarm(0);
    sigset_t watchdog;
    sigemptyset(&watchdog);
    sigaddset(&watchdog, SIGVTALRM); /* which may have brought us here */
    sigprocmask(SIG_UNBLOCK, &watchdog, NULL);
    int nowhere = open("/dev/null", O_WRONLY);
    if (nowhere >= 0)
        dup2(nowhere, STDERR_FILENO); /* it has been said */
    breakdown_listen(tell_breakdown, work);
    begin_second_run(work);
    watchdog_begin(work->explained.run);
    explained_run_execute(&work->explained, INSTANT_NEVER);
}

static struct scenario *draw_scenario(const struct position *position) {
    struct buffer problem = {0};
    struct scenario *scenario =
        scenario_source_draw(source_at(position), seed_at(position), &problem);
    if (scenario != NULL)
        return scenario;
    (void)fprintf(stderr, "%.*s\n", (int)problem.size, (const char *)problem.data);
    _exit(EXIT_PROGRAM_FAILED);
}

static void run_plain(struct assignment *work) {
    struct run_message *message = &work->message;
    uint64_t wall = wall_nanoseconds(), cpu = cpu_nanoseconds();
    breakdown_listen(explain_breakdown, work);
    bool compares = work->position->runs->compares;
    struct job_progress *progress = child_progress(work->child);
    progress->total = work->scenario->duration.nanoseconds;
    begin_programs(work);
    struct run_setup setup = {
        .programs = &work->programs, .keeps_log = compares, .reached = &progress->done};
    struct run *run = run_create_with(work->scenario, seed_at(work->position), &setup);
    work->plain = run;
    watchdog_begin(run);
    if (compares)
        comparison_simulate(work->comparison, run, &message->result);
    else
        run_execute(run, INSTANT_NEVER, &message->result);
    watchdog_end();
    run_destroy(run);
    progress->total = 0;
    breakdown_listen(NULL, NULL);
    message->cpu = cpu_nanoseconds() - cpu;
    message->wall = wall_nanoseconds() - wall;
}

/* --- real runs -------------------------------------------------------------------------------- */

static bool leave_comparison(const struct assignment *work, const char *place) {
    struct buffer text = {0};
    comparison_append_csv(work->comparison, &text);
    bool is_left = output_directory_make(place) && output_file_write(place, "compare.csv", &text);
    buffer_clear(&text);
    comparison_append_table(work->comparison, &text);
    is_left = is_left && output_file_write(place, "compare.txt", &text);
    buffer_deinit(&text);
    return is_left;
}

/* Those of an earlier run into the same directory give way, like its other files. */
static void leave_nodes(const char *directory, const char *place) {
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/nodes", place);
    output_directory_remove(path);
    if (!output_directory_make(place) || rename(directory, path) != 0)
        (void)fprintf(stderr, "dunlin-sim: cannot keep %s: %s\n", path, strerror(errno));
}

static void leave_real(struct assignment *work, const struct real *real, const char *directory) {
    const struct sweep_runs *runs = work->position->runs;
    enum run_status status = work->message.result.status;
    struct run_report report = report_at(work->position, &work->message);
    struct buffer place = {0};
    report.out = runs->out;
    run_report_append_place(&report, &place);
    buffer_put_u8(&place, 0);
    if (runs->compares) {
        comparison_add_real(work->comparison, real);
        work->message.has_left = leave_comparison(work, (const char *)place.data);
    }
    hand_over(work, (struct bytes){0});
    if (status == RUN_FAILED || status == RUN_NOT_CONVERGED || status == RUN_CUT_SHORT) {
        leave_nodes(directory, (const char *)place.data);
        recorder_finish(work->explained.recorder, &work->message.result,
                        &work->explained.recording);
        tell_story(work);
    }
    buffer_deinit(&place);
}

static void run_real(struct assignment *work, uint64_t job) {
    const struct sweep_runs *runs = work->position->runs;
    struct run_message *message = &work->message;
    uint64_t wall = wall_nanoseconds(), cpu = cpu_nanoseconds();
    char directory[PATH_MAX];
    (void)snprintf(directory, sizeof directory, "%s/%llu", runs->scratch, (unsigned long long)job);
    struct real_settings settings = *runs->real;
    begin_programs(work);
    settings.programs = &work->programs;
    struct real *real = real_create(work->scenario, seed_at(work->position), &settings, directory,
                                    &message->result);
    if (real == NULL) {
        hand_over(work, (struct bytes){0});
        return;
    }
    work->explained.recorder = recorder_attach(real_run_of(real));
    real_execute(real, &message->result);
    alarm(0);
    message->cpu = cpu_nanoseconds() - cpu;
    message->wall = wall_nanoseconds() - wall;
    leave_real(work, real, directory);
    real_destroy(real);
    output_directory_remove(directory);
}

/* --- a job ------------------------------------------------------------------------------------ */

/* Programs can depend on files, process ids or real time, so only a second run can tell. */
static void repeat_failed_programs(struct assignment *work) {
    const struct sweep_runs *runs = work->position->runs;
    struct run_report report = report_at(work->position, &work->message);
    if (!report.result.is_recorded || run_report_property(&report) == NULL || runs->is_interactive)
        return;
    alarm(runs->seconds_max);
    work->message.result.repeated =
        program_trial_repeat(work->scenario, report.seed, runs->scratch, &work->message.result);
    alarm(0);
}

static bool do_run(void *context, uint64_t job, struct child *child) {
    static struct assignment work;
    static struct comparison comparison;
    static uint64_t begun;
    struct position *position = context;
    begun = begun == 0 ? wall_nanoseconds() : begun;
    move_to(position, job);
    alarm(position->runs->seconds_max);
    work = (struct assignment){.child = child,
                               .position = position,
                               .scenario = draw_scenario(position),
                               .comparison = &comparison};
    if (position->runs->real == NULL || position->runs->compares)
        run_plain(&work);
    if (position->runs->real != NULL && work.message.result.status == RUN_PASSED) {
        run_real(&work, job);
        return false;
    }
    alarm(0);
    leave_recording(&work);
    /* First, so that the verdict stands whatever becomes of its story. */
    hand_over(&work, (struct bytes){0});
    if (work.message.result.status == RUN_PASSED) {
        scenario_destroy(work.scenario);
        program_recording_deinit(&work.recording);
        return wall_nanoseconds() - begun < WORKING_NANOSECONDS_MAX;
    }
    repeat_failed_programs(&work);
    if (is_story_wanted(&work)) {
        begin_second_run(&work);
        explained_run_execute(&work.explained, INSTANT_NEVER);
        tell_story(&work);
    }
    return false;
}

/* --- the parent ------------------------------------------------------------------------------- */

static bool take_run(void *context, const struct job_end *end) {
    struct position *position = context;
    struct run_message message = {.is_broken = end->signal != SIGALRM,
                                  .engine_checked = end->engine_checked};
    struct reader answer = reader_of(buffer_bytes(&end->answer));
    struct buffer crash = {0};
    bool has_message = answer.left >= sizeof message;
    if (has_message)
        memcpy(&message, reader_take(&answer, sizeof message).data, sizeof message);
    move_to(position, end->job);
    struct run_report report = report_at(position, &message);
    report.timed_out |= !has_message && end->signal == SIGALRM;
    report.story = reader_take(&answer, has_message ? answer.left : 0);
    if (!has_message && report.crashed && end->signal != 0)
        append_format(&crash, "it was ended by signal %d (%s)%s\n", end->signal,
                      strsignal(end->signal),
                      end->signal == SIGKILL ? ", as when the machine is out of memory" : "");
    if (report.crashed || report.timed_out)
        buffer_append(&crash, buffer_bytes(&end->said));
    else if (end->said.size > 0) /* for instance that its directory could not be written */
        (void)fwrite(end->said.data, 1, end->said.size, stderr);
    report.crash = buffer_bytes(&crash);
    position->runs->cpu_nanoseconds += end->cpu_nanoseconds;
    bool wants_more = position->runs->take(position->runs->context, &report);
    buffer_deinit(&crash);
    return wants_more;
}

static void wait_for_run(void *context, const struct job_progress *progress) {
    const struct sweep_runs *runs = ((const struct position *)context)->runs;
    uint64_t duration = progress->total;
    if (runs->wait != NULL && duration != 0)
        runs->wait(runs->context, progress->done, duration);
}

bool sweep_runs_do(struct sweep_runs *runs) {
    struct position position = {.runs = runs};
    return runner_run(
        &(struct runner_task){.context = &position,
                              .work = do_run,
                              .take = take_run,
                              .wait = wait_for_run,
                              .count = sweep_size(runs->sweep),
                              .at_once = sweep_jobs_that_fit(runs->sweep, runs->at_once),
                              .is_interruptible = runs->is_interruptible});
}
