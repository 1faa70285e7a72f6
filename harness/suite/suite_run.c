/* One run of the suite. */
#include "harness/suite/suite.h"

#include "harness/suite/junit_reader.h"

#include <sys/stat.h>

static uint64_t changed_at(const char *path) {
    struct stat status;
    if (path == NULL || stat(path, &status) != 0 || !S_ISREG(status.st_mode))
        return 0;
    return (uint64_t)status.st_ctim.tv_sec * SUITE_SECOND + (uint64_t)status.st_ctim.tv_nsec;
}

static void take_outcome(struct suite_run *run) {
    const struct run_result *result = &run->trial.result;
    const struct program_log *log = run->trial.log;
    struct suite_outcome *outcome = &run->outcome;
    const char *sentence = result->sentence;
    if (result->status == RUN_REFUSED)
        outcome->kind = OUTCOME_REFUSED;
    else if (result->status == RUN_PASSED)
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
}

/* A fault may end the runner before it writes its file. */
static void read_results(struct suite_run *run, const char *path, uint64_t before) {
    const char *problem = changed_at(path) == before ? "the program has not written this file"
                                                     : junit_read(path, &run->tests);
    if (problem == NULL || run->probe.fault != PROBE_NONE || run->outcome.kind == OUTCOME_REFUSED)
        return;
    run->outcome.kind = OUTCOME_BROKEN;
    (void)snprintf(run->outcome.sentence, sizeof run->outcome.sentence, "--results %s: %s", path,
                   problem);
}

void suite_run_begin(struct suite_run *run, const struct suite *suite, uint64_t seed) {
    const char *results = suite->options.results;
    uint64_t before = changed_at(results);
    suite->scenario->groups[0].program.has_virtual_time = !suite->options.has_wall_time;
    program_trial_probe(&run->trial, suite->scenario, seed, suite->scratch, &run->probe);
    take_outcome(run);
    const struct failed_tests *named = &run->trial.log->failed_tests;
    if (results != NULL)
        read_results(run, results, before);
    for (uint32_t i = 0; results == NULL && i < named->count; i++)
        *LIST_ADD(&run->tests) = named->items[i];
    if (run->probe.has_hit && run->outcome.kind >= OUTCOME_PASSED)
        run->target = &run->probe.accesses.items[run->probe.target];
}

void suite_run_end(struct suite_run *run) {
    if (run->trial.run != NULL)
        program_trial_end(&run->trial);
    probe_deinit(&run->probe);
    LIST_DEINIT(&run->tests);
}

bool suite_run_is_worse(const struct suite_run *run, const struct suite *suite,
                        struct failed_test *test) {
    for (uint32_t i = 0; i < run->tests.count; i++) {
        if (failed_tests_has(&suite->excluded, run->tests.items[i].name))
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
