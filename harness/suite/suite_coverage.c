/* How many tests and shapes were judged, and whether that is enough for a pass. */
#include "harness/suite/suite.h"

#include "engine/base/min_max.h"

const struct test_section *suite_test_of(const struct suite *suite,
                                         const struct key_access *access) {
    const struct test_section *section = &suite->tests.items[access->test];
    return section->test.name[0] != 0 && !suite->tests.is_parallel ? section : NULL;
}

bool suite_test_passes(const struct suite *suite, const char *name) {
    unsigned results = 0;
    for (uint32_t i = 0; i < suite->tests.count && !suite->tests.is_parallel; i++) {
        if (strcmp(suite->tests.items[i].test.name, name) == 0)
            results |= 1U << suite->tests.items[i].result;
    }
    return (results & ~(1U << TEST_SKIPPED)) == 1U << TEST_PASSED;
}

static bool tests_fix(const struct suite_options *options) {
    return options->only != NULL && strchr(options->only, '-') != NULL;
}

/* A test is judged by a fault of its own, or once all its shapes were judged in other tests. Those
 * that send none of the shapes are not counted. */
static void count_passing_tests(const struct suite *suite, struct suite_coverage *coverage) {
    const struct key_accesses *run = &suite->baseline;
    for (uint32_t i = 0, end = 0; i < run->count; i = end) {
        const struct test_section *test = suite_test_of(suite, &run->items[i]);
        uint32_t shapes = 0, judged = 0;
        for (; end < run->count && run->items[end].test == run->items[i].test; end++) {
            shapes += id_map_get(&suite->shapes, run->items[end].id.shape) != NULL;
            judged += id_map_get(&suite->judged_shapes, run->items[end].id.shape) != NULL;
        }
        if (test == NULL || test->result != TEST_PASSED || shapes == 0)
            continue;
        coverage->tests++;
        coverage->judged_tests +=
            judged == shapes || id_map_get(&suite->judged_tests, run->items[i].test) != NULL;
    }
}

static bool has_commands_in_tests(const struct suite *suite) {
    for (uint32_t i = 0; i < suite->baseline.count; i++) {
        if (suite_test_of(suite, &suite->baseline.items[i]) != NULL)
            return true;
    }
    return false;
}

struct suite_coverage suite_count_coverage(const struct suite *suite) {
    struct suite_coverage coverage = {.shapes = (uint32_t)suite->shapes.count,
                                      .judged_shapes = (uint32_t)suite->judged_shapes.count};
    if (suite->options.test != NULL || tests_fix(&suite->options)) {
        coverage.tests = 1;
        coverage.judged_tests = coverage.judged_shapes > 0;
        return coverage;
    }
    coverage.failing_tests = max_u32(suite->excluded.count, suite->is_opaque);
    count_passing_tests(suite, &coverage);
    /* Without a link to their commands, tests count as judged in the same share as the shapes. */
    if (coverage.shapes == 0 || !has_commands_in_tests(suite) ||
        (coverage.tests == 0 && coverage.judged_shapes > 0)) {
        coverage.tests =
            max_u32(suite->outcome.passes, coverage.failing_tests == 0 && coverage.shapes > 0);
        coverage.judged_tests =
            coverage.shapes == 0 ? 0
                                 : (uint32_t)(((uint64_t)coverage.tests * coverage.judged_shapes +
                                               coverage.shapes - 1) /
                                              coverage.shapes);
    }
    coverage.tests += coverage.failing_tests;
    return coverage;
}

static void advise(struct suite *suite, const struct suite_coverage *coverage) {
    if (coverage->failing_tests > 0)
        suite_note(suite, "  %u of %u tests fail without faults. Fix them, or leave them out.",
                   coverage->failing_tests, coverage->tests);
    if (suite->counts[SUITE_UNPLACED] > 0)
        suite_note(suite, "  The runner does not say which test sends each command, so all tests "
                          "must pass. With unittest, add -v.");
    if (suite->counts[SUITE_RESENT_IN_VAIN] > 0)
        suite_note(suite, "  Some tests fail after any reconnection. --verbose names them.");
    if (suite->is_cut_short)
        suite_note(suite, "  The search was stopped. Raise --budget, or select fewer tests.");
    if (suite->counts[SUITE_UNJUDGED] + suite->counts[SUITE_UNREPEATED] > 0)
        suite_note(suite, "  Runs differ from each other. --verbose names their commands. If tests "
                          "share files or ports, add --jobs 1.");
}

bool suite_check_coverage(struct suite *suite, const struct suite_coverage *coverage) {
    uint64_t share = suite->options.min_judged;
    if (coverage->shapes == 0)
        return false;
    if (coverage->judged_shapes == 0 || suite->is_opaque)
        suite_note(suite, "No fault was judged inside a test that is known to pass.");
    else if (suite->unconfirmed > 0)
        suite_note(suite, "Possible findings that are not confirmed yet: %u.", suite->unconfirmed);
    else if (tests_fix(&suite->options) &&
             (suite->is_cut_short || coverage->judged_shapes < coverage->shapes))
        suite_note(suite, "A fix passes only if all its shapes are judged.");
    else if ((uint64_t)coverage->judged_shapes * SUITE_PERCENT < share * coverage->shapes ||
             (uint64_t)coverage->judged_tests * SUITE_PERCENT < share * coverage->tests)
        suite_note(suite,
                   "A pass needs %u%% of the tests and of the shapes to be judged (--min-judged).",
                   (uint32_t)share);
    else
        return true;
    advise(suite, coverage);
    return false;
}
