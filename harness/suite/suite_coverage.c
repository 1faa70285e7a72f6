/* How many tests and shapes were judged, and whether that is enough for a pass. */
#include "harness/suite/suite.h"

#include "engine/base/hash.h"
#include "engine/base/min_max.h"

const struct test_section *suite_test_of(const struct suite *suite,
                                         const struct key_access *access) {
    const struct test_section *section = &suite->tests.items[access->test];
    return section->test.name[0] != 0 && !suite->tests.is_unlinked ? section : NULL;
}

bool suite_links_by_output(const struct suite *suite) {
    const struct test_timeline *tests = &suite->tests;
    return !tests->is_reported && !tests->is_unlinked &&
           (tests->count > 1 || tests->items[0].test.name[0] != 0);
}

/* A runner may hold its output back. The commands of several tests then seem to be those of the
 * first, and the others seem to send none. */
bool suite_may_hide_failure(const struct suite *suite, const struct key_access *access) {
    const struct key_access *next = access, *end = suite->baseline.items + suite->baseline.count;
    if (suite_test_of(suite, access) == NULL)
        return suite->has_failed || suite->excluded.count > 0;
    while (next < end && next->test == access->test)
        next++;
    uint32_t next_test = next < end ? next->test : suite->tests.count;
    for (uint32_t i = access->test + 1; i < next_test && !suite->tests.is_reported; i++) {
        if (suite->tests.items[i].result == TEST_FAILED)
            return true;
    }
    return false;
}

bool suite_test_passes(const struct suite *suite, const char *name) {
    unsigned results = 0;
    for (uint32_t i = 0; i < suite->tests.count && !suite->tests.is_unlinked; i++) {
        if (strcmp(suite->tests.items[i].test.name, name) == 0)
            results |= 1U << suite->tests.items[i].result;
    }
    return (results & ~(1U << TEST_SKIPPED)) == 1U << TEST_PASSED;
}

bool suite_tests_fix(const struct suite_options *options) {
    return options->only != NULL && strchr(options->only, '-') != NULL;
}

/* A test is judged by a fault of its own, or once all its shapes were judged in other tests. Those
 * that send none of the shapes are not counted. */
void suite_tally_tests(struct suite *suite) {
    const struct key_accesses *run = &suite->baseline;
    for (uint32_t i = 0; i < suite->excluded.count; i++) {
        const struct failed_test *test = &suite->excluded.items[i];
        suite_add(suite, SET_FAILING_TESTS,
                  hash_mix(hash64(bytes_of_text(test->name)), test->namesakes));
    }
    for (uint32_t i = 0, end = 0; i < run->count; i = end) {
        const struct test_section *test = suite_test_of(suite, &run->items[i]);
        uint32_t shapes = 0, judged = 0;
        for (; end < run->count && run->items[end].test == run->items[i].test; end++) {
            shapes += suite_has(suite, SET_SHAPES, run->items[end].id.shape);
            judged += suite_has(suite, SET_JUDGED_SHAPES, run->items[end].id.shape);
        }
        if (test == NULL || test->result != TEST_PASSED || shapes == 0)
            continue;
        suite_add(suite, SET_TESTS, test->id);
        if (judged == shapes)
            suite_add(suite, SET_JUDGED_TESTS, test->id);
    }
}

static uint32_t count_common(const struct suite *suite, enum progress_set one,
                             enum progress_set other) {
    uint32_t count = 0;
    uint64_t id;
    for (size_t at = 0; id_map_next(&suite->progress.sets[one], &at, &id) != NULL;)
        count += suite_has(suite, other, id);
    return count;
}

static bool has_commands_in_tests(const struct suite *suite) {
    for (uint32_t i = 0; i < suite->baseline.count; i++) {
        if (suite_test_of(suite, &suite->baseline.items[i]) != NULL)
            return true;
    }
    return false;
}

struct suite_coverage suite_count_coverage(const struct suite *suite) {
    const struct id_map *sets = suite->progress.sets;
    struct suite_coverage coverage = {
        .tests = (uint32_t)sets[SET_TESTS].count,
        .judged_tests = count_common(suite, SET_TESTS, SET_JUDGED_TESTS),
        .shapes = (uint32_t)sets[SET_SHAPES].count,
        .judged_shapes = count_common(suite, SET_SHAPES, SET_JUDGED_SHAPES)};
    if (suite->options.test != NULL || suite_tests_fix(&suite->options)) {
        coverage.tests = 1;
        coverage.judged_tests = coverage.judged_shapes > 0;
        return coverage;
    }
    coverage.failing_tests = max_u32((uint32_t)sets[SET_FAILING_TESTS].count, suite->is_opaque);
    /* Without a link to their commands, tests count as judged in the same share as the shapes. */
    if (coverage.tests == 0 &&
        (coverage.shapes == 0 || !has_commands_in_tests(suite) || coverage.judged_shapes > 0)) {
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
    if (suite->counts[SUITE_UNPLACED] > 0 &&
        (!suite->tests.is_reported || suite->tests.is_unlinked))
        suite_note(suite, "  The runner does not say which test sends each command, so all tests "
                          "must pass.");
    if (suite->counts[SUITE_IN_SKIPPED_TEST] > 0)
        suite_note(suite, "  Some writes seem to come from skipped tests. Let those tests run, or "
                          "leave them out.");
    if (suite->counts[SUITE_RESENT_IN_VAIN] > 0)
        suite_note(suite, "  Some tests fail after any reconnection. --verbose names them.");
    if (suite->counts[SUITE_OUT_OF_TIME] > 0)
        suite_note(suite, "  Some tests do not end after an error. --verbose names them. Give them "
                          "shorter timeouts and retry delays.");
    if (suite->is_cut_short)
        suite_note(
            suite,
            "  The search was stopped. Go on with the command above, or select fewer tests.");
    if (suite->counts[SUITE_UNJUDGED] + suite->counts[SUITE_UNREPEATED] > 0)
        suite_note(suite, "  Runs differ from each other. --verbose names their commands. If tests "
                          "share files or ports, add --jobs 1.");
}

/* Another fault may have confirmed the same finding. */
static bool has_unrepeated_finding(const struct suite *suite) {
    uint64_t identity;
    for (size_t at = 0;
         id_map_next(&suite->progress.sets[SET_UNREPEATED], &at, &identity) != NULL;) {
        if (suite_find_report(suite, identity) == NULL)
            return true;
    }
    return false;
}

bool suite_check_coverage(struct suite *suite, const struct suite_coverage *coverage) {
    uint64_t share = suite->options.min_judged;
    if (coverage->shapes == 0)
        return false;
    if (suite->counts[FINDING_OTHER_DATABASE] + suite->counts[SUITE_OTHER_DATABASE] > 0 &&
        coverage->judged_shapes == 0)
        suite_note(suite, "No write can be judged while resends land in another database.");
    else if (has_unrepeated_finding(suite))
        suite_note(suite, "A suspicion that did not repeat prevents a pass. The program may have "
                          "the bug only at times, or a test may be flaky.");
    else if (coverage->judged_shapes == 0 || suite->is_opaque)
        suite_note(suite, "No fault was judged inside a test that is known to pass.");
    else if (suite->unconfirmed > 0)
        suite_note(suite, "Possible findings that are not confirmed yet: %u.", suite->unconfirmed);
    else if (!suite->progress.has_met_all_tests)
        suite_note(suite, "A pass needs all tests to be reached.");
    else if (suite->progress.needs_whole_run)
        suite_note(suite, "A pass needs a run of the whole suite, because tests share a name, or "
                          "look for the keys of earlier ones.");
    else if (suite_tests_fix(&suite->options) &&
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
