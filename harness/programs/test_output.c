/* Follows the tests of a runner without a hook through its output.
 *
 * Tests log into the same stream. So while one runner's test is open, no other runner's forms
 * count, and a result that belongs to no open test unlinks the run. */
#include "harness/programs/test_timeline.h"

#include <regex.h>
#include <stdlib.h>

enum form {
    FORM_GO_BEGIN,
    FORM_GO_END,
    FORM_UNITTEST_NAME,
    FORM_UNITTEST_RESULT,
    FORM_UNITTEST_END,
    FORM_GAP,
    FORM_NODE_SKIPS,
    FORM_CARGO_PASSES,
    FORM_PASSES,
    FORM_NODE_PASSES,
    FORM_UNITTEST_TOTAL,
    FORM_PHPUNIT_TOTAL,
    FORM_LABELLED_TOTAL,
    FORM_LEADING_TOTAL,
    FORM_LABELLED_SKIPS,
    FORM_SKIPS,
    FORMS
};

static const char *const PATTERNS[FORMS] = {
    [FORM_GO_BEGIN] = "^=== RUN +([^/ ]+)$",
    /* The test's own output may lack its last line break. */
    [FORM_GO_END] = "--- (PASS|FAIL|SKIP): ([^/ ]+) \\([0-9.]+s\\)$",
    [FORM_UNITTEST_NAME] = "^([^ ]+ \\([^ ]+\\))( [[(].*[])])?( \\.\\.\\.( .*)?)?$",
    [FORM_UNITTEST_RESULT] =
        "^(ok|FAIL|ERROR|unexpected success|expected failure|skipped ['\"].*)$",
    [FORM_UNITTEST_END] = "^={70}$|^Ran [0-9]+ tests? in ",
    [FORM_GAP] = "^\\.\\.\\. [0-9]+ bytes of output are left out \\.\\.\\.$",
    [FORM_NODE_SKIPS] = "^(ℹ|#) (skipped|todo) [1-9]|# EXPECTED FAILURE",
    [FORM_CARGO_PASSES] = "^test result: [A-Za-z]+\\. ([0-9]+) passed",
    [FORM_PASSES] = "\\<([0-9]+) pass(ed|ing)",
    [FORM_NODE_PASSES] = "^ℹ pass ([0-9]+)",
    [FORM_UNITTEST_TOTAL] = "^Ran ([0-9]+) test",
    [FORM_PHPUNIT_TOTAL] = "^OK \\(([0-9]+) test",
    [FORM_LABELLED_TOTAL] = "Tests[ run]*: ([0-9]+),",
    [FORM_LEADING_TOTAL] = "^([0-9]+) (examples?|runs|tests completed),",
    [FORM_LABELLED_SKIPS] = "[Ss]kipped[=:] ?([0-9]+)",
    [FORM_SKIPS] = "\\<([0-9]+) (skip|pending)",
};

struct groups {
    struct bytes first, second;
};

static bool matches(enum form form, const char *text, struct groups *groups) {
    static regex_t compiled[FORMS];
    static size_t ready;
    regmatch_t found[3];
    for (; ready < FORMS; ready++)
        CHECK(regcomp(&compiled[ready], PATTERNS[ready], REG_EXTENDED) == 0);
    if (regexec(&compiled[form], text, 3, found, 0) != 0)
        return false;
    *groups = (struct groups){output_line_group(text, found[1]), output_line_group(text, found[2])};
    return true;
}

/* Subtests and t.Log() are indented. A test fails with its subtests, so those need no section. */
static bool hear_go(struct test_timeline *tests, struct output_line line) {
    struct groups groups;
    if (line.indent == 0 && matches(FORM_GO_BEGIN, line.text, &groups)) {
        tests->follows_go = true;
        test_timeline_begin(tests, groups.first);
    } else if (line.indent == 0 && tests->follows_go && matches(FORM_GO_END, line.text, &groups)) {
        char name[TEST_TEXT_MAX] = "";
        uint8_t initial = groups.first.data[0];
        test_text_append(name, groups.second);
        tests->is_unlinked |= !test_timeline_is_in_test(tests) ||
                              strcmp(tests->items[tests->count - 1].test.name, name) != 0;
        test_timeline_end(tests,
                          initial == 'P'   ? TEST_PASSED
                          : initial == 'F' ? TEST_FAILED
                                           : TEST_SKIPPED,
                          groups.second);
        return true;
    }
    return test_timeline_is_in_test(tests);
}

static void hear_unittest_result(struct test_timeline *tests, const char *text) {
    struct groups groups;
    if (!matches(FORM_UNITTEST_RESULT, text, &groups))
        return;
    enum test_result result = text[0] == 'o'                     ? TEST_PASSED
                              : text[0] == 's' || text[0] == 'e' ? TEST_SKIPPED
                                                                 : TEST_FAILED;
    if (tests->unittest.phase == UNITTEST_RUNS)
        test_timeline_end(tests, result, bytes_of_text(tests->unittest.name));
    else
        tests->is_unlinked = true;
    tests->unittest.phase = UNITTEST_BETWEEN;
}

/* unittest prints "NAME (CLASS) ... ", runs the test, and prints its result. A docstring puts a
 * line break before the dots, and the test's own output comes between the dots and the result. A
 * subtest that fails repeats the name on an indented line. */
static bool hear_unittest(struct test_timeline *tests, struct output_line line) {
    struct groups groups;
    const char *dots = strstr(line.text, " ...");
    bool runs = tests->unittest.phase == UNITTEST_RUNS;
    bool has_name = (dots != NULL || !runs) && matches(FORM_UNITTEST_NAME, line.text, &groups);
    if (has_name) {
        tests->is_unlinked |= runs && line.indent == 0;
        tests->unittest.name[0] = 0;
        test_text_append(tests->unittest.name, groups.first);
        tests->unittest.phase = UNITTEST_NAMED;
    }
    if (tests->unittest.phase == UNITTEST_NAMED && dots != NULL) {
        tests->unittest.phase = UNITTEST_RUNS;
        hear_unittest_result(tests, dots + strspn(dots, " ."));
    } else if (tests->unittest.phase == UNITTEST_NAMED && !has_name) {
        tests->unittest.phase = UNITTEST_ABSENT;
    } else if (tests->unittest.phase >= UNITTEST_RUNS &&
               matches(FORM_UNITTEST_END, line.text, &groups)) {
        tests->is_unlinked |= runs;
        tests->unittest.phase = UNITTEST_ABSENT;
    } else if (tests->unittest.phase >= UNITTEST_RUNS) {
        hear_unittest_result(tests, line.text);
    }
    return tests->unittest.phase >= UNITTEST_RUNS;
}

static void hear_test(struct test_timeline *tests, struct output_line line) {
    struct tap_point point;
    if (!tests->tap.is_in_document && !tests->tap.is_in_yaml &&
        ((tests->unittest.phase != UNITTEST_RUNS && hear_go(tests, line)) ||
         hear_unittest(tests, line)))
        return;
    if (tap_read(&tests->tap, line, &point))
        test_timeline_end(tests, point.result, bytes_of_text(point.name));
    tests->is_unlinked |= tests->tap.is_disordered;
}

static uint32_t count_of(struct groups groups) {
    return (uint32_t)strtoul((const char *)groups.first.data, NULL, 10);
}

/* cargo prints a summary for each of its test programs. */
static void hear_summary(struct test_timeline *tests, const char *text) {
    struct groups groups;
    if (matches(FORM_CARGO_PASSES, text, &groups)) {
        tests->printed_passes += count_of(groups);
        return;
    }
    for (enum form form = FORM_PASSES; form < FORMS; form++) {
        uint32_t *count = form < FORM_UNITTEST_TOTAL   ? &tests->printed_passes
                          : form < FORM_LABELLED_SKIPS ? &tests->printed_total
                                                       : &tests->printed_skips;
        if (matches(form, text, &groups))
            *count = count_of(groups);
    }
}

void test_timeline_hear(struct test_timeline *tests, struct bytes line) {
    struct buffer plain = {0};
    struct groups groups;
    struct output_line heard = output_line_of(line, &plain);
    tests->has_gap |= matches(FORM_GAP, heard.text, &groups);
    if (!tests->is_reported) {
        hear_test(tests, heard);
        tests->has_skipped_sender |= matches(FORM_NODE_SKIPS, heard.text, &groups);
    }
    hear_summary(tests, heard.text);
    buffer_deinit(&plain);
}
