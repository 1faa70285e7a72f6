/* The two runs without faults. The first fills caches, and its other seed exposes flaky tests. */
#include "harness/suite/suite.h"

#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/runner/runner.h"

enum { BASELINE_RUNS = 2, TESTS_LISTED = 10, LINES_SHOWN = 10 };

struct baseline {
    struct suite *suite;
    struct failed_tests tests[BASELINE_RUNS], refusals;
    struct buffer output;
    struct suite_outcome outcomes[BASELINE_RUNS];
    uint32_t run;                     /* The one that is under way. */
    bool is_empty;                    /* Whether this is a part in which no test uses a key. */
    const char *spare_server;         /* A server on the PATH that may replace the node, or null. */
    struct failed_tests failed_first; /* The first run's failures, as its timeline names them. */
};

static void put_last_output(const struct program_log *log, struct buffer *to) {
    uint32_t at = log->events.count;
    for (uint32_t lines = 0; at > 0 && lines < LINES_SHOWN; at--)
        lines += log->events.items[at - 1].kind == PROGRAM_OUTPUT;
    for (; at < log->events.count; at++) {
        if (log->events.items[at].kind == PROGRAM_OUTPUT)
            append_format(to, "\n  | %s", log->events.items[at].text);
    }
}

static bool names_overlay_error(const struct program_log *log) {
    for (uint32_t i = 0; i < log->events.count; i++) {
        const char *text = log->events.items[i].text;
        if (strcasestr(text, "too large for defined data type") != NULL ||
            strcasestr(text, "cross-device link") != NULL)
            return true;
    }
    return false;
}

static bool run_in_child(void *context, uint64_t job, struct child *child) {
    const struct baseline *baseline = context;
    const struct suite *suite = baseline->suite;
    struct suite_run run = {.is_first = baseline->run == 0,
                            .probe.stops_if_refused = baseline->spare_server != NULL};
    const struct test_timeline *tests = &run.probe.tests;
    (void)job;
    struct buffer answer = {0};
    const struct key_accesses *accesses = &run.probe.accesses;
    suite_run_begin(&run, suite, suite->options.seed + BASELINE_RUNS - 1 - baseline->run);
    failed_tests_encode(&run.tests, &answer);
    failed_tests_encode(&run.probe.refusals, &answer);
    buffer_put_bytes(&answer, bytes_of(accesses->items, accesses->count * sizeof *accesses->items));
    buffer_put_u8(&answer, tests->is_reported);
    buffer_put_u8(&answer, tests->has_hook);
    buffer_put_u8(&answer, tests->is_unlinked);
    buffer_put_u8(&answer, tests->has_skipped_sender);
    buffer_put_bytes(&answer, bytes_of(tests->items, tests->count * sizeof *tests->items));
    put_last_output(run.trial.log, &answer);
    run.outcome.blames_copies = names_overlay_error(run.trial.log);
    child_answer(child, bytes_of(&run.outcome, sizeof run.outcome), buffer_bytes(&answer));
    buffer_deinit(&answer);
    suite_run_end(&run);
    return false;
}

static bool has_ended(const struct suite_outcome *outcome) {
    return outcome->kind == OUTCOME_PASSED || outcome->kind == OUTCOME_FAILED;
}

/* A test passes only if it does so in both runs. */
static void take_timeline(struct baseline *baseline, struct reader *answer) {
    struct test_timeline *tests = &baseline->suite->tests;
    tests->count = 0;
    tests->is_reported = reader_u8(answer) != 0;
    tests->has_hook = reader_u8(answer) != 0;
    tests->is_unlinked = reader_u8(answer) != 0;
    tests->has_skipped_sender = reader_u8(answer) != 0;
    struct bytes sections = reader_bytes(answer);
    if (baseline->run == 0)
        baseline->failed_first.count = 0;
    for (size_t at = 0; at < sections.size; at += sizeof(struct test_section)) {
        struct test_section *section = memcpy(LIST_ADD(tests), sections.data + at, sizeof *section);
        if (baseline->run == 0 && section->result == TEST_FAILED)
            *LIST_ADD(&baseline->failed_first) = section->test;
        else if (failed_tests_has(&baseline->failed_first, &section->test))
            section->result = TEST_FAILED;
    }
}

static bool take_run(void *context, const struct job_end *end) {
    struct baseline *baseline = context;
    struct suite *suite = baseline->suite;
    struct suite_outcome *outcome = &suite->outcome;
    struct reader answer = reader_of(buffer_bytes(&end->answer));
    if (answer.left < sizeof *outcome) {
        outcome->kind = OUTCOME_BROKEN;
        suite->problem = EXIT_PROGRAM_FAILED;
        (void)snprintf(outcome->sentence, sizeof outcome->sentence, "the simulator failed: %.*s",
                       (int)end->said.size, (const char *)end->said.data);
        return false;
    }
    memcpy(outcome, reader_take(&answer, sizeof *outcome).data, sizeof *outcome);
    failed_tests_decode(&baseline->tests[baseline->run], &answer);
    failed_tests_decode(&baseline->refusals, &answer);
    struct bytes accesses = reader_bytes(&answer);
    suite->baseline.count = 0;
    for (size_t at = 0; at < accesses.size; at += sizeof(struct key_access))
        memcpy(LIST_ADD(&suite->baseline), accesses.data + at, sizeof(struct key_access));
    take_timeline(baseline, &answer);
    buffer_clear(&baseline->output);
    buffer_append(&baseline->output, reader_take(&answer, answer.left));
    baseline->outcomes[baseline->run] = *outcome;
    return true;
}

/* False if the command must end. */
static bool run_once(struct baseline *baseline, uint32_t run) {
    baseline->run = run;
    if (machine_interrupt() == 0 && !runner_run(&(struct runner_task){.context = baseline,
                                                                      .work = run_in_child,
                                                                      .take = take_run,
                                                                      .count = 1,
                                                                      .at_once = 1,
                                                                      .is_interruptible = true}))
        baseline->suite->problem = EXIT_PROGRAM_FAILED;
    return machine_interrupt() == 0 && baseline->suite->problem == 0;
}

static void list(struct suite *suite, const struct failed_tests *tests, const char *heading) {
    uint32_t most = suite->options.is_verbose ? UINT32_MAX : TESTS_LISTED;
    if (tests->count > 0)
        suite_note(suite, "%s", heading);
    for (uint32_t i = 0; i < tests->count && i < most; i++) {
        const struct failed_test *test = &tests->items[i];
        suite_note(suite, "  %s%s%s", test->name, test->reason[0] != 0 ? ": " : "", test->reason);
    }
    if (tests->count > most)
        suite_note(suite, "  and %u more, which --verbose lists", tests->count - most);
}

static const char *find_server(const struct suite_options *options) {
    char path[PATH_MAX];
    if (options->server != NULL || options->stays_simulated || options->file != NULL ||
        options->config != NULL)
        return NULL;
    return machine_find_program("valkey-server", path)  ? "valkey-server"
           : machine_find_program("redis-server", path) ? "redis-server"
                                                        : NULL;
}

/* A hook is not found if the test command replaces PYTHONPATH, for example. */
static bool may_fail_by_hooks(const struct baseline *baseline) {
    static const char NAME[] = "dunlin_tests";
    const struct suite *suite = baseline->suite;
    return suite->outcome.kind != OUTCOME_PASSED && !suite->tests.is_reported &&
           !suite->options.has_no_hooks && baseline->output.size > 0 &&
           memmem(baseline->output.data, baseline->output.size, NAME, strlen(NAME)) != NULL;
}

/* Changes how the suite is run, if its latest run shows that this is needed. */
static bool adapt(struct baseline *baseline) {
    struct suite *suite = baseline->suite;
    bool needs_server = suite->outcome.lacks_commands && baseline->spare_server != NULL;
    if (suite->outcome.kind == OUTCOME_REFUSED && !needs_server && !suite->options.has_wall_time) {
        suite_note(suite, "Falling back to wall time, which is slower. In virtual time, %s.",
                   suite->outcome.sentence);
        suite->options.has_wall_time = true;
        return true;
    }
    if (may_fail_by_hooks(baseline)) {
        suite_note(suite, "The runner cannot load the hook that follows its tests, so it runs with "
                          "--no-hooks. Does the command replace PYTHONPATH or RUBYLIB?");
        suite->options.has_no_hooks = true;
        return true;
    }
    if (!needs_server)
        return false;
    list(suite, &baseline->refusals, "Tests fail on the simulated node, which refused:");
    suite_note(suite, "Using a private %s instead. To begin with it, add --server %s.",
               baseline->spare_server, baseline->spare_server);
    suite->options.server = baseline->spare_server;
    baseline->spare_server = NULL;
    return true;
}

static uint32_t count_failures(const struct baseline *baseline, uint32_t run) {
    const struct suite_outcome *outcome = &baseline->outcomes[run];
    uint32_t named = baseline->tests[run].count;
    return outcome->kind == OUTCOME_PASSED || (has_ended(outcome) && named > 0) ? named
                                                                                : UINT32_MAX;
}

/* The second run starts from the files of the first, unless those make tests fail. */
static bool run_both(struct baseline *baseline) {
    struct suite *suite = baseline->suite;
    suite_part_clear(suite);
    baseline->is_empty = false;
    if (!run_once(baseline, 0))
        return false;
    if (!has_ended(&suite->outcome) || may_fail_by_hooks(baseline) ||
        (suite->outcome.lacks_commands && baseline->spare_server != NULL))
        return true;
    baseline->is_empty = !suite_part_choose(suite);
    if (baseline->is_empty)
        return true;
    if (!run_once(baseline, 1))
        return false;
    uint32_t failures = count_failures(baseline, 1);
    if (suite->outcome.shares_files || suite->starts_cold ||
        failures <= count_failures(baseline, 0))
        return true;
    suite->starts_cold = true;
    bool goes_on = run_once(baseline, 1);
    suite->starts_cold = count_failures(baseline, 1) < failures;
    return goes_on;
}

static void exclude_failures(const struct baseline *baseline) {
    struct suite *suite = baseline->suite;
    struct failed_tests failing = {0}, flaky = {0};
    uint32_t failures = 0;
    for (int run = 0; run < BASELINE_RUNS; run++) {
        bool has_failed = baseline->outcomes[run].kind == OUTCOME_FAILED;
        failures += has_failed;
        suite->is_opaque |= has_failed && baseline->tests[run].count == 0;
        for (uint32_t i = 0; i < baseline->tests[run].count; i++) {
            const struct failed_test *test = &baseline->tests[run].items[i];
            failed_tests_put(failed_tests_has(&baseline->tests[1 - run], test) ? &failing : &flaky,
                             test);
            failed_tests_put(&suite->excluded, test);
        }
    }
    suite->has_failed = failures > 0 || (suite->part.is_partial && suite->excluded.count > 0);
    list(suite, &failing, "These tests fail without faults, so their results are ignored:");
    list(suite, &flaky,
         "The suite is flaky. These tests failed in one of two runs without faults, so their "
         "results are ignored:");
    if (suite->is_opaque)
        suite_note(suite,
                   "The suite %s without faults, and names no failed test, so only its keys are "
                   "checked. --results reads the names from a JUnit file.",
                   failures == 1 ? "is flaky: it failed in one of two runs" : "fails");
    if (suite->part.is_partial)
        suite_note(suite,
                   "The suite is slow, so it is searched in parts. Passing tests in this part: %u.",
                   suite->outcome.passes);
    else if (!suite->has_failed && suite->excluded.count == 0)
        suite_note(suite, "The suite passes without faults.");
    LIST_DEINIT(&failing);
    LIST_DEINIT(&flaky);
}

static void explain_refusals(const struct baseline *baseline) {
    struct suite *suite = baseline->suite;
    list(suite, &baseline->refusals,
         suite->options.server != NULL ? "The server answered these commands with errors:"
                                       : "The cluster answered these commands with errors:");
    if (suite->outcome.lacks_commands && suite->options.server == NULL)
        suite_note(suite, "For commands that Dunlin lacks, install Valkey or Redis (`apt install "
                          "redis-server`), and add --server redis-server.");
}

static bool has_wanted_tests(struct suite *suite) {
    const struct suite_options *options = &suite->options;
    if (options->test != NULL && !suite_test_passes(suite, options->test))
        suite_note(suite,
                   "The test that --test names did not run, or did not pass without faults: %s",
                   options->test);
    else if (suite->outcome.passes < options->min_tests)
        suite_note(suite, "Only %u tests pass without faults, but --min-tests asks for %u.",
                   suite->outcome.passes, (uint32_t)options->min_tests);
    else
        return true;
    return false;
}

static void explain_links(struct suite *suite) {
    for (uint32_t i = 0; i < suite->tests.count && !suite->tests.is_unlinked; i++) {
        if (suite->tests.items[i].test.name[0] != 0)
            return;
    }
    if (suite->tests.is_unlinked)
        suite_note(
            suite,
            "Note: tests run in parallel, or their own output hides their results, so "
            "commands are not linked to tests. The search is quicker if they run one at a time.");
    else if (suite->tests.has_hook)
        suite_note(suite, "Note: the hook was loaded into the runner, but found no tests.");
    else if (!suite->options.has_no_hooks)
        suite_note(
            suite,
            "Note: the hooks found no tests, so commands are not linked to tests. They follow "
            "pytest, unittest, RSpec, Minitest, Mocha, Jest, AVA, node:test and go test.");
}

static bool examine(const struct baseline *baseline) {
    struct suite *suite = baseline->suite;
    bool is_usable = has_ended(&suite->outcome) && suite->baseline.count > 0;
    if (suite->outcome.notes[0] != 0)
        suite_note(suite, "Note: %s.", suite->outcome.notes);
    if (has_ended(&suite->outcome))
        exclude_failures(baseline);
    else
        suite_note(suite, "The run without faults gives no result: %s.", suite->outcome.sentence);
    if (suite->outcome.kind == OUTCOME_PASSED && !has_wanted_tests(suite))
        return false;
    if (has_ended(&suite->outcome))
        explain_links(suite);
    if (suite->has_failed && suite->outcome.blames_copies && !suite->outcome.shares_files)
        suite_note(suite, "The cause may be the simulator's private copies of files, which cannot "
                          "serve all renames, or all files of other owners. Add --keep-files.");
    if (suite->has_failed || suite->outcome.kind == OUTCOME_HUNG)
        explain_refusals(baseline);
    else if (suite->options.server == NULL)
        list(suite, &baseline->refusals,
             "Note: these commands got errors. To judge those that only Dunlin refuses, add "
             "--server redis-server.");
    if (is_usable && suite->outcome.shares_files && !suite->options.keeps_files)
        suite_note(suite, "Note: all runs share the files of this directory. Private copies need "
                          "virtual time and overlay mounts.");
    if (has_ended(&suite->outcome) && !is_usable && !suite->outcome.lacks_commands)
        suite_note(
            suite,
            "It used no key at REDIS_URL or on port 6379. For another port, add --map-port.");
    if ((!is_usable || suite->is_opaque) && baseline->output.size > 0)
        suite_note(suite, "Its last output:%.*s", (int)baseline->output.size,
                   (const char *)baseline->output.data);
    return has_ended(&suite->outcome) && has_wanted_tests(suite) && is_usable;
}

bool suite_run_baseline(struct suite *suite) {
    struct baseline baseline = {.suite = suite, .spare_server = find_server(&suite->options)};
    suite->excluded.count = suite->plan.count = 0;
    suite->is_opaque = false;
    while (run_both(&baseline) && adapt(&baseline))
        continue;
    bool is_usable = machine_interrupt() == 0 && !baseline.is_empty && examine(&baseline);
    for (int run = 0; run < BASELINE_RUNS; run++)
        LIST_DEINIT(&baseline.tests[run]);
    LIST_DEINIT(&baseline.refusals);
    LIST_DEINIT(&baseline.failed_first);
    buffer_deinit(&baseline.output);
    return is_usable;
}
