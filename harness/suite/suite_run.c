/* One run of the suite. */
#include "harness/suite/suite.h"

#include "engine/base/min_max.h"
#include "harness/base/output.h"
#include "harness/programs/preload/time_protocol.h"
#include "harness/programs/program_output.h"
#include "harness/programs/tracer/private_files.h"
#include "harness/suite/junit_reader.h"
#include "harness/suite/key_history.h"
#include "harness/suite/runner_hooks.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum { VIRTUAL_GRACE_SECONDS = 120, WALL_GRACE_SECONDS = 15, SLOWDOWN_MAX = 3 };
static const char UNFINISHED[] = "it does not finish";

static uint64_t changed_at(const char *path) {
    struct stat status;
    if (path == NULL || stat(path, &status) != 0 || !S_ISREG(status.st_mode))
        return 0;
    return (uint64_t)status.st_ctim.tv_sec * SUITE_SECOND + (uint64_t)status.st_ctim.tv_nsec;
}

/* Refusals advise options of `run` and keys of scenarios, which this command does not take. */
static void drop_advice(char *sentence) {
    static const char *const SPANS[][2] = {{". " USE_WALL_TIME, ". If it is"},
                                           {". To take that risk", ". Its last"}};
    for (size_t i = 0; i < sizeof SPANS / sizeof SPANS[0]; i++) {
        char *begin = strstr(sentence, SPANS[i][0]);
        const char *rest = begin != NULL ? strstr(begin, SPANS[i][1]) : NULL;
        if (rest != NULL)
            memmove(begin, rest, strlen(rest) + 1);
        else if (begin != NULL)
            *begin = 0;
    }
}

static void take_outcome(struct suite_run *run) {
    const struct run_result *result = &run->trial.result;
    const struct program_log *log = run->trial.log;
    struct suite_outcome *outcome = &run->outcome;
    const char *sentence = result->sentence;
    if (result->status == RUN_REFUSED)
        outcome->kind = OUTCOME_REFUSED;
    else if (result->status == RUN_PASSED || (run->probe.is_stopped && log->failed.is_named))
        outcome->kind = OUTCOME_PASSED;
    else if (log->failed.is_named)
        outcome->kind = log->exit_status == -1 ? OUTCOME_HUNG : OUTCOME_FAILED;
    if (log->events.count > 0)
        outcome->ended = log->events.items[log->events.count - 1].at;
    bool is_of_program = bytes_start_with(bytes_of_text(sentence), bytes_of_text("app1 "));
    sentence += is_of_program ? strlen("app1 ") : 0;
    (void)snprintf(outcome->sentence, sizeof outcome->sentence, "%s%s",
                   is_of_program ? "the program " : "",
                   outcome->kind == OUTCOME_HUNG ? "does not end" : sentence);
    (void)snprintf(outcome->notes, sizeof outcome->notes, "%s", result->program_notes);
    drop_advice(outcome->sentence);
    outcome->is_cut = run->probe.pace.is_cut;
    outcome->startup = run->probe.pace.startup;
    outcome->omitted = run->probe.tests.omitted;
    outcome->flushes_in_tests = run->probe.flushes_in_tests;
}

/* A fault may end the runner before it writes its file. Only an exit code that says so counts. */
static void read_results(struct suite_run *run, const char *path, uint64_t before,
                         const char *layer) {
    char copy[PATH_MAX];
    struct test_timeline *tests = &run->probe.tests;
    const char *file = layer != NULL && private_files_locate(layer, path, copy) ? copy : path;
    const char *problem = changed_at(file) == before
                              ? "the program has not written this file"
                              : junit_read(file, &run->tests, &tests->printed_total);
    tests->printed_passes = tests->printed_skips = 0;
    if (problem == NULL)
        return;
    run->tests.count = 0;
    if (run->outcome.kind == OUTCOME_REFUSED || run->probe.fault == PROBE_KILL ||
        (run->probe.fault != PROBE_NONE && run->outcome.kind != OUTCOME_PASSED))
        return;
    run->outcome.kind = OUTCOME_BROKEN;
    (void)snprintf(run->outcome.sentence, sizeof run->outcome.sentence, "--results %s: %s", path,
                   problem);
}

static void add_unfinished(struct suite_run *run, struct failed_test test) {
    memcpy(test.reason, UNFINISHED, sizeof UNFINISHED);
    failed_tests_put(&run->tests, &test);
}

/* The timeline tells namesakes apart. The rest of the output has reasons, and further failures. */
static void add_printed_failure(struct suite_run *run, const struct failed_test *printed) {
    for (uint32_t i = 0; i < run->tests.count; i++) {
        if (strcmp(run->tests.items[i].name, printed->name) == 0) {
            memcpy(run->tests.items[i].reason, printed->reason, sizeof printed->reason);
            return;
        }
    }
    *LIST_ADD(&run->tests) = *printed;
}

/* If the runner dies, the test that has no result must not hide behind one that fails anyway. */
static void add_missing_test(struct suite_run *run, const struct suite *suite) {
    for (uint32_t i = 0; i < suite->tests.count; i++) {
        const struct test_section *test = &suite->tests.items[i];
        const struct test_section *now = test_timeline_find(&run->probe.tests, test->id);
        if (test->result == TEST_PASSED &&
            (now != NULL ? now->result == TEST_UNFINISHED : suite->selected == NULL)) {
            add_unfinished(run, test->test);
            return;
        }
    }
}

/* A pipe can hide the exit code. Tests that overlap still report that one of them has failed. */
static void add_hidden_failure(struct suite_run *run) {
    const struct test_timeline *tests = &run->probe.tests;
    for (uint32_t i = 0; i < tests->count && run->tests.count == 0; i++) {
        if (tests->items[i].result == TEST_FAILED)
            failed_tests_add(&run->tests, bytes_of_text("one of the tests that overlap"),
                             bytes_of_text(tests->items[i].test.reason));
    }
}

/* A run that is stopped early prints no summary, so a hook's reports come before the output. */
static void name_failures(struct suite_run *run, const struct suite *suite, bool is_unlinked) {
    const struct test_timeline *tests = &run->probe.tests;
    const struct failed_tests *printed = &run->trial.log->failed_tests;
    bool is_reported =
        (tests->is_reported || run->probe.pace.is_cut || run->probe.pace.horizon != 0) &&
        !is_unlinked;
    for (uint32_t i = 0; !is_unlinked && i < tests->count; i++) {
        const struct test_section *section = &tests->items[i];
        if (section->result == TEST_FAILED)
            failed_tests_put(&run->tests, &section->test);
        else if (section->result == TEST_UNFINISHED && !run->probe.is_stopped)
            add_unfinished(run, section->test);
    }
    for (uint32_t i = 0; !is_reported && i < printed->count; i++)
        add_printed_failure(run, &printed->items[i]);
    if (is_unlinked && tests->is_reported && run->outcome.kind == OUTCOME_PASSED)
        add_hidden_failure(run);
    if (!is_unlinked && !tests->is_reported && !run->probe.is_stopped &&
        run->probe.fault != PROBE_NONE && run->probe.fault != PROBE_KILL)
        add_missing_test(run, suite);
}

/* Output that was left out may have had results in it. A runner that names no test needs none. */
static void refuse_gap(struct suite_run *run) {
    const struct test_timeline *tests = &run->probe.tests;
    bool is_needed =
        run->outcome.kind == OUTCOME_FAILED ||
        (run->outcome.kind == OUTCOME_PASSED && !tests->is_unlinked && tests->count > 1);
    if (!tests->has_gap || !is_needed || (tests->is_reported && !tests->is_unlinked))
        return;
    run->outcome.kind = OUTCOME_BROKEN;
    (void)snprintf(run->outcome.sentence, sizeof run->outcome.sentence,
                   "the program prints more than the %d MiB in which results are looked for. Let "
                   "it log less, or add --results",
                   RESULTS_OUTPUT_MEBIBYTES);
}

static void count_tests(struct suite_run *run) {
    const struct test_timeline *tests = &run->probe.tests;
    struct suite_outcome *outcome = &run->outcome;
    bool is_refused = run->probe.lacks > 0;
    for (uint32_t i = 0; i < tests->count; i++) {
        outcome->passes += tests->items[i].result == TEST_PASSED;
        is_refused |= tests->items[i].has_refusal && tests->items[i].result != TEST_PASSED;
    }
    if (outcome->passes == 0)
        outcome->passes = tests->printed_passes;
    if (outcome->passes == 0)
        outcome->passes = tests->printed_total -
                          min_u32(tests->printed_total, tests->printed_skips + run->tests.count);
    bool is_paced = run->probe.pace.is_cut || run->probe.pace.horizon != 0;
    outcome->lacks_commands =
        is_refused && (outcome->kind != OUTCOME_PASSED || run->tests.count > 0 ||
                       (run->probe.is_stopped && !is_paced));
}

/* A run that is stopped writes no results, and does not clean up an outside database. */
static bool must_end_by_itself(const struct suite_options *options) {
    return options->results != NULL || options->has_wall_time;
}

static const char *name_file(const char *variable, const char *directory) {
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/%s", directory, variable);
    unlink(path);
    CHECK(setenv(variable, path, true) == 0);
    return getenv(variable);
}

/* The first run of a part leaves out the tests of earlier parts, and has a slice of time. */
static void set_pace(struct suite_run *run, const struct suite *suite) {
    struct test_pace *pace = &run->probe.pace;
    bool must_end = must_end_by_itself(&suite->options) || suite->options.keeps_files;
    struct buffer skipped = {0};
    pace->running = &suite->watch->running[suite->job];
    pace->began = wall_nanoseconds();
    pace->horizon = must_end ? 0 : suite->part.horizon;
    if (!run->is_first)
        return;
    pace->slowest = suite->watch->slowest;
    pace->slice = suite->progress.slice;
    if (must_end && pace->slice != 0)
        pace->stop_file = name_file("DUNLIN_TEST_STOP", suite->scratch);
    buffer_append(&skipped, buffer_bytes(&suite->progress.seen));
    buffer_append(&skipped, buffer_bytes(&suite->progress.slow));
    if (skipped.size > 0)
        CHECK(output_file_write(suite->scratch,
                                basename(name_file("DUNLIN_TEST_SKIP", suite->scratch)), &skipped));
    buffer_deinit(&skipped);
}

static void run_program(struct suite_run *run, const struct suite *suite, uint64_t seed,
                        struct program_options options) {
    char log[PATH_MAX];
    (void)snprintf(log, sizeof log, "%s/tests-XXXXXX", suite->scratch);
    int descriptor = mkstemp(log);
    CHECK(descriptor >= 0);
    run->probe.tests.reports = fdopen(descriptor, "r");
    CHECK(run->probe.tests.reports != NULL && setenv("DUNLIN_TEST_LOG", log, true) == 0);
    if (!suite->options.has_no_hooks)
        runner_hooks_enable(suite->scratch, suite->selected);
    suite->scenario->groups[0].program.has_virtual_time = !suite->options.has_wall_time;
    set_pace(run, suite);
    program_trial_probe(&run->trial, suite->scenario, seed, options);
    (void)fclose(run->probe.tests.reports);
    run->probe.pace.running->name[0] = 0;
    unlink(log);
    take_outcome(run);
}

void suite_run_begin(struct suite_run *run, const struct suite *suite, uint64_t seed) {
    const char *results = suite->options.results;
    uint64_t before = changed_at(results);
    char first[PATH_MAX], own[PATH_MAX];
    struct program_options options = {.scratch = suite->scratch,
                                      .probe = &run->probe,
                                      .server = suite->options.server,
                                      .keeps_files = suite->options.keeps_files};
    if (suite->layers != NULL) {
        (void)snprintf(first, sizeof first, "%s/first", suite->layers);
        (void)snprintf(own, sizeof own, "%s/%d", suite->layers, (int)getpid());
        options.layer = run->is_first ? first : own;
        options.base_layer = run->is_first || suite->starts_cold ? NULL : first;
        output_directory_remove(options.layer);
        CHECK(output_directory_make(options.layer));
    }
    run->probe.tests.is_unlinked = suite->drops_links;
    run_program(run, suite, seed, options);
    bool is_unlinked =
        run->probe.fault == PROBE_NONE ? run->probe.tests.is_unlinked : suite->tests.is_unlinked;
    for (uint32_t i = 0; is_unlinked && i < run->probe.accesses.count; i++)
        run->probe.accesses.items[i].test = 0;
    if (results != NULL) {
        read_results(run, results, before, options.layer);
    } else {
        name_failures(run, suite, is_unlinked);
        refuse_gap(run);
    }
    count_tests(run);
    run->outcome.shares_files = options.layer == NULL || !private_files_were_covered(options.layer);
    if (options.layer == own)
        output_directory_remove(own);
}

bool suite_can_stop_runs(const struct suite *suite) {
    return suite->tests.is_reported && !must_end_by_itself(&suite->options);
}

void suite_run_with_fault(struct suite_run *run, const struct suite *suite, enum probe_fault fault,
                          uint64_t pause) {
    uint64_t grace = suite->options.has_wall_time ? WALL_GRACE_SECONDS : VIRTUAL_GRACE_SECONDS;
    run->probe.fault = fault;
    run->probe.pause = pause;
    run->probe.excluded = &suite->excluded;
    run->probe.ends_at = SLOWDOWN_MAX * suite->outcome.ended + pause + grace * SUITE_SECOND;
    if (!suite_can_stop_runs(suite))
        run->probe.last_test = 0;
    suite_run_begin(run, suite, suite->options.seed);
}

const struct key_access *suite_run_target(const struct suite_run *run,
                                          const struct key_access *access) {
    const struct key_access *target = probe_find(
        &run->probe, run->probe.fault == PROBE_LOSE_REQUEST ? access->aim : access->place);
    return run->outcome.kind >= OUTCOME_PASSED && target != NULL && target->is_hit ? target : NULL;
}

/* A runner's output can come later than the commands that follow it, as when `go test ./...` passes
 * it on. A test that seems to pass without reacting to a loss may not be the one that had it. Nor
 * may a test whose lost command seems to be resent by a later one. */
bool suite_run_may_misplace(const struct suite_run *run, const struct key_access *access) {
    const struct test_timeline *tests = &run->probe.tests;
    const struct key_access *hit = suite_run_target(run, access),
                            *end = run->probe.accesses.items + run->probe.accesses.count;
    if (hit == NULL || tests->is_reported || tests->is_unlinked || hit->test + 1 == tests->count ||
        tests->items[hit->test].result == TEST_FAILED)
        return false;
    struct key_accesses as_one_test = run->probe.accesses;
    as_one_test.ignores_tests = true;
    const struct key_access *resend = access_find_resend(&as_one_test, hit);
    if (resend != NULL && resend->test != hit->test)
        return true;
    for (const struct key_access *at = hit; at < end && at->test == hit->test; at++) {
        if (at->event != hit->event && at->sent_at >= hit->answered_at)
            return false;
    }
    return true;
}

void suite_run_end(struct suite_run *run) {
    if (run->trial.run != NULL)
        program_trial_end(&run->trial);
    probe_deinit(&run->probe);
    LIST_DEINIT(&run->tests);
}

bool suite_run_is_out_of_time(const struct suite_run *run, const struct suite *suite) {
    for (uint32_t i = 0; i < run->tests.count; i++) {
        const struct failed_test *test = &run->tests.items[i];
        if (!failed_tests_has(&suite->excluded, test) && strcmp(test->reason, UNFINISHED) != 0)
            return false;
    }
    return run->outcome.kind == OUTCOME_HUNG;
}

bool suite_run_is_worse(const struct suite_run *run, const struct suite *suite,
                        struct failed_test *test) {
    for (uint32_t i = 0; i < run->tests.count; i++) {
        if (failed_tests_has(&suite->excluded, &run->tests.items[i]))
            continue;
        if (test != NULL)
            *test = run->tests.items[i];
        return true;
    }
    bool is_explained = suite->is_opaque || (run->tests.count > 0 && suite->has_failed);
    bool is_worse =
        run->outcome.kind == OUTCOME_HUNG || (run->outcome.kind == OUTCOME_FAILED && !is_explained);
    if (is_worse && test != NULL)
        (void)snprintf(test->name, sizeof test->name, "%.*s", TEST_TEXT_MAX - 1,
                       run->outcome.sentence);
    return is_worse;
}
