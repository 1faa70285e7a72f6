/* The twins of many commands in two runs, each in a test or on a key of its own. A batch can clear
 * a command, but whatever looks like a finding must be confirmed alone. */
#include "harness/suite/suite.h"

#include "harness/suite/key_history.h"

struct batch {
    const struct suite *suite;
    struct suite_run run, control;
    uint32_t hits;
    bool is_blurred; /* Whether something has failed that no single fault accounts for. */
    /* Whether a test after the present member fails only with lost replies, and no key shows why.
     * Tests that share a fixture can fail by any earlier fault. */
    bool has_loose_failure;
};

static bool uses_key(const struct key_accesses *run, uint64_t key) {
    for (uint32_t i = 0; i < run->count; i++) {
        if (run->items[i].key == key)
            return true;
    }
    return false;
}

/* An earlier fault may have left the key in another state. Late output may have put the command of
 * another test in this place. Its key is then another one of the baseline, and no random name. */
static bool was_hit(const struct suite *suite, const struct suite_run *run,
                    const struct key_access *access) {
    const struct key_access *target = suite_run_target(run, access);
    if (target == NULL || target->place != access->place)
        return target != NULL;
    bool is_another = suite_links_by_output(suite) && target->key != access->key &&
                      uses_key(&suite->baseline, target->key);
    return !is_another && (target->before.value == 0) == (access->before.value == 0);
}

/* Returns a test of the baseline, from `first` until before `end`, that does worse in the run. */
static const struct test_section *
find_failure(const struct suite *suite, const struct suite_run *run, uint32_t first, uint32_t end) {
    for (const struct test_section *test = suite->tests.items + first;
         test < suite->tests.items + end; test++) {
        const struct test_section *now = test_timeline_find(&run->probe.tests, test->id);
        enum test_result result = now != NULL ? now->result : TEST_UNFINISHED;
        if ((test->result == TEST_PASSED && result != TEST_PASSED) ||
            (test->result == TEST_SKIPPED && result == TEST_FAILED))
            return test;
    }
    return NULL;
}

static bool was_retried(const struct suite_run *run, const struct key_access *access) {
    const struct key_access *target = suite_run_target(run, access);
    const struct key_access *next = key_next_write(&run->probe.accesses, target);
    return next != NULL && next->digest == target->digest && next->test == target->test;
}

/* The faults of a batch share one time limit, which the waits of earlier tests may have used up. */
static bool ends_before(const struct suite_run *run, const struct test_section *test) {
    const struct test_section *now = test_timeline_find(&run->probe.tests, test->id);
    return run->outcome.kind == OUTCOME_HUNG && (now == NULL || now->result == TEST_UNFINISHED);
}

/* The tests from the end of its own until `next_test` have no fault. */
static void judge_in_test(const struct batch *batch, struct twins *twins, struct finding *finding,
                          uint32_t next_test) {
    const struct suite *suite = batch->suite;
    struct experiment *experiment = &finding->experiment;
    uint32_t first = experiment->first->test, end = experiment->last->test + 1;
    const struct test_section *failed = find_failure(suite, &batch->run, first, end);
    twins->fails = failed != NULL;
    twins->control_fails = find_failure(suite, &batch->control, first, end) != NULL;
    if (failed != NULL)
        finding->test = failed->test;
    finding->verdict = twins_judge(twins, finding);
    experiment->needs_whole_suite = !twins->fails && !twins->control_fails &&
                                    find_failure(suite, &batch->run, end, next_test) != NULL &&
                                    find_failure(suite, &batch->control, end, next_test) == NULL;
    const struct test_section *last = &suite->tests.items[end - 1];
    /* If the program has recovered from this error, another fault may have failed the test. */
    bool may_blame_others = twins->control_fails && batch->hits > 1 &&
                            (was_retried(&batch->control, experiment->access) ||
                             ends_before(&batch->run, last) || ends_before(&batch->control, last));
    if (experiment->needs_whole_suite || may_blame_others)
        finding->retry = RETRY_ALONE;
}

/* Whether each fault has failed a test of its own, and the same one in both twins. */
static bool all_escape(const struct batch *batch) {
    const struct failed_tests *tests = &batch->run.tests;
    uint32_t fresh = 0;
    for (uint32_t i = 0; i < tests->count; i++) {
        if (!failed_tests_has(&batch->control.tests, &tests->items[i]))
            return false;
        fresh += !failed_tests_has(&batch->suite->excluded, &tests->items[i]);
    }
    return fresh == batch->hits;
}

/* With late output, the command may belong to a later test, which another fault fails anyway. */
static bool may_be_masked(const struct batch *batch, const struct experiment *experiment) {
    const struct suite *suite = batch->suite;
    return suite_links_by_output(suite) &&
           find_failure(suite, &batch->control, experiment->last->test + 1, suite->tests.count) !=
               NULL;
}

static void judge_member(struct batch *batch, struct finding *finding, uint32_t next_test) {
    struct twins twins = {batch->suite, &batch->run, &batch->control, .is_batch = true};
    bool may_be_cause = false;
    if (suite_test_of(batch->suite, finding->experiment.access) != NULL) {
        judge_in_test(batch, &twins, finding, next_test);
        may_be_cause = batch->has_loose_failure ||
                       (!twins.control_fails && may_be_masked(batch, &finding->experiment));
        batch->has_loose_failure |=
            finding->verdict == FINDING_MISTAKEN || finding->experiment.needs_whole_suite;
    } else {
        twins.fails = !batch->is_blurred && suite_run_is_worse(&batch->run, batch->suite, NULL);
        twins.control_fails = (twins.fails || batch->hits == 1) &&
                              suite_run_is_worse(&batch->control, batch->suite, NULL);
        finding->verdict = twins_judge(&twins, finding);
    }
    bool may_be_misplaced = suite_run_may_misplace(&batch->run, finding->experiment.access) ||
                            suite_run_may_misplace(&batch->control, finding->experiment.access);
    finding->experiment.needs_whole_suite |=
        batch->is_blurred || may_be_misplaced || (may_be_cause && finding->verdict < FINDING_TWICE);
    if (finding->verdict >= FINDING_TWICE || may_be_misplaced)
        finding->retry = RETRY_ALONE;
    else if (batch->is_blurred || (may_be_cause && finding->retry == RETRY_NONE))
        finding->retry = RETRY_WITH_FEWER;
}

static void run_batch(struct batch *batch, struct finding *findings, uint32_t count) {
    const struct suite *suite = batch->suite;
    for (uint32_t i = 0; i < count; i++) {
        id_map_put(&batch->run.probe.targets, findings[i].experiment.access->aim, batch);
        id_map_put(&batch->control.probe.targets, findings[i].experiment.access->aim, batch);
    }
    suite_run_with_fault(&batch->run, suite, PROBE_LOSE_REPLY, 0);
    suite_run_with_fault(&batch->control, suite, PROBE_LOSE_REQUEST, 0);
    for (uint32_t i = 0; i < count; i++)
        batch->hits += suite_run_target(&batch->run, findings[i].experiment.access) != NULL;
    bool is_explained = suite_test_of(suite, findings[0].experiment.access) != NULL
                            ? find_failure(suite, &batch->run, 0, suite->tests.count) != NULL
                            : batch->hits == 1 || all_escape(batch);
    batch->is_blurred = !is_explained && suite_run_is_worse(&batch->run, suite, NULL);
}

/* No fault comes before the first, so if that one misses, another batch would not help. */
void suite_judge_batch(const struct suite *suite, struct finding *findings, uint32_t count) {
    struct batch batch = {.suite = suite};
    uint32_t next_test = suite->tests.count;
    run_batch(&batch, findings, count);
    for (uint32_t i = count; i > 0; i--) {
        struct finding *finding = &findings[i - 1];
        const struct key_access *access = finding->experiment.access;
        if (was_hit(suite, &batch.run, access) && was_hit(suite, &batch.control, access))
            judge_member(&batch, finding, next_test);
        else
            finding->retry = i == 1 ? RETRY_ALONE : RETRY_LATER;
        if (suite_run_target(&batch.run, access) != NULL)
            next_test = access->test;
    }
    suite_run_end(&batch.control);
    suite_run_end(&batch.run);
}
