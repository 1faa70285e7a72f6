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
    uint32_t failures;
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

static bool run_in_child(void *context, uint64_t job, struct child *child) {
    const struct suite *suite = ((struct baseline *)context)->suite;
    struct suite_run run = {0};
    struct buffer answer = {0};
    const struct key_accesses *accesses = &run.probe.accesses;
    suite_run_begin(&run, suite, suite->options.seed + BASELINE_RUNS - 1 - job);
    failed_tests_encode(&run.tests, &answer);
    failed_tests_encode(&run.probe.refusals, &answer);
    buffer_put_bytes(&answer, bytes_of(accesses->items, accesses->count * sizeof *accesses->items));
    put_last_output(run.trial.log, &answer);
    child_answer(child, bytes_of(&run.outcome, sizeof run.outcome), buffer_bytes(&answer));
    buffer_deinit(&answer);
    suite_run_end(&run);
    return false;
}

static bool has_ended(const struct suite_outcome *outcome) {
    return outcome->kind == OUTCOME_PASSED || outcome->kind == OUTCOME_FAILED;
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
    failed_tests_decode(&baseline->tests[end->job], &answer);
    failed_tests_decode(&baseline->refusals, &answer);
    struct bytes accesses = reader_bytes(&answer);
    suite->baseline.count = 0;
    for (size_t at = 0; at < accesses.size; at += sizeof(struct key_access))
        memcpy(LIST_ADD(&suite->baseline), accesses.data + at, sizeof(struct key_access));
    buffer_clear(&baseline->output);
    buffer_append(&baseline->output, reader_take(&answer, answer.left));
    baseline->failures += outcome->kind == OUTCOME_FAILED;
    suite->is_opaque |= outcome->kind == OUTCOME_FAILED && baseline->tests[end->job].count == 0;
    return has_ended(outcome);
}

static void run_both(struct baseline *baseline) {
    baseline->failures = 0;
    baseline->suite->is_opaque = false;
    if (!runner_run(&(struct runner_task){.context = baseline,
                                          .work = run_in_child,
                                          .take = take_run,
                                          .count = BASELINE_RUNS,
                                          .at_once = 1,
                                          .is_interruptible = true}))
        baseline->suite->problem = EXIT_PROGRAM_FAILED;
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

static void exclude_failures(const struct baseline *baseline) {
    struct suite *suite = baseline->suite;
    struct failed_tests failing = {0}, flaky = {0};
    for (int run = 0; run < BASELINE_RUNS; run++) {
        for (uint32_t i = 0; i < baseline->tests[run].count; i++) {
            const struct failed_test *test = &baseline->tests[run].items[i];
            struct bytes name = bytes_of_text(test->name), reason = bytes_of_text(test->reason);
            failed_tests_add(failed_tests_has(&baseline->tests[1 - run], test->name) ? &failing
                                                                                     : &flaky,
                             name, reason);
            failed_tests_add(&suite->excluded, name, reason);
        }
    }
    suite->has_failed = baseline->failures > 0;
    list(suite, &failing, "These tests fail without faults, so their results are ignored:");
    list(suite, &flaky,
         "The suite is flaky. These tests failed in one of two runs without faults, so their "
         "results are ignored:");
    if (suite->is_opaque)
        suite_note(suite,
                   "The suite %s without faults, and names no failed test, so only its keys are "
                   "checked. --results reads the names from a JUnit file.",
                   baseline->failures == 1 ? "is flaky: it failed in one of two runs" : "fails");
    if (suite->has_failed)
        list(suite, &baseline->refusals, "The cluster answered these commands with errors:");
    else if (suite->excluded.count == 0)
        suite_note(suite, "The suite passes without faults.");
    LIST_DEINIT(&failing);
    LIST_DEINIT(&flaky);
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
    if (has_ended(&suite->outcome) && !is_usable)
        suite_note(
            suite,
            "It used no key at REDIS_URL or on port 6379. For another port, add --map-port.");
    if ((!is_usable || suite->is_opaque) && baseline->output.size > 0)
        suite_note(suite, "Its last output:%.*s", (int)baseline->output.size,
                   (const char *)baseline->output.data);
    return is_usable;
}

bool suite_run_baseline(struct suite *suite) {
    struct baseline baseline = {.suite = suite};
    run_both(&baseline);
    if (suite->outcome.kind == OUTCOME_REFUSED && !suite->options.has_wall_time) {
        suite_note(suite, "Falling back to wall time, which is slower. In virtual time, %s",
                   suite->outcome.sentence);
        suite->options.has_wall_time = true;
        run_both(&baseline);
    }
    if (machine_interrupt() != 0)
        suite_note(
            suite,
            "Stopped during the two runs without faults. Raise --budget, or select fewer tests.");
    bool is_usable = machine_interrupt() == 0 && examine(&baseline);
    for (int run = 0; run < BASELINE_RUNS; run++)
        LIST_DEINIT(&baseline.tests[run]);
    LIST_DEINIT(&baseline.refusals);
    buffer_deinit(&baseline.output);
    return is_usable;
}
