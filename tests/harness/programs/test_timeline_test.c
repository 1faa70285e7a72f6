#include "harness/programs/test_timeline.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

struct sample {
    const char *output;
    /* Each test with a sign for its result, and a "'" for each earlier namesake. */
    const char *tests;
};

static void append_tests(const struct test_timeline *tests, struct buffer *to) {
    for (uint32_t i = 0; i < tests->count; i++) {
        const struct test_section *section = &tests->items[i];
        append_format(to, "%s%c%s%.*s", i > 0 ? "|" : "", "?+-~"[section->result],
                      section->test.name, (int)section->test.namesakes, "'''");
    }
}

static void check(const struct sample *samples, size_t count) {
    for (const struct sample *sample = samples; sample < samples + count; sample++) {
        struct test_timeline tests = {0};
        struct buffer told = {0};
        for (const char *at = sample->output; *at != 0; at += strcspn(at, "\n") + 1)
            test_timeline_hear(&tests, bytes_of(at, strcspn(at, "\n")));
        if (tests.is_unlinked)
            text_append(&told, "unlinked");
        else
            append_tests(&tests, &told);
        buffer_put_u8(&told, 0);
        assert_string_equal((const char *)told.data, sample->tests);
        buffer_deinit(&told);
        LIST_DEINIT(&tests);
    }
}

static void tap_is_read_by_its_specification(void **state) {
    static const struct sample SAMPLES[] = {
        {"not ok 1 - Cart \\#total\nok 2 - Cart \\#pay\r\n", "-Cart #total|+Cart #pay"},
        {"ok 1 a \\# SKIP\nok 2 b \\\\# todo\nok 3 c\\d\n", "+a # SKIP|~b \\|+c\\d"},
        {"not ok 1 a # ToDo\nok 2 b # Skipped: no\nok 3 - #SkIp\n", "~a|~b|~test 3"},
        {"not ok 1 a#skip\nnot ok 2 a #skipAll\nok 3 a # b # todo\n",
         "-a#skip|-a #skipAll|+a # b # todo"},
        {"ok 1 - a # EXPECTED FAILURE bug 12\nnot ok 2 - b # EXPECTED FAILURE\n", "~a|-b"},
        {"ok 1 - a # time=3ms\nok 2 - -1 is refused\n", "+a|+-1 is refused"},
        {"ok\nokay 1\nok  \tshop\t0.1s\n1..3\nnot ok\nok - a\nok 3rd\nok\n", "-test 1|+a|+3rd"},
        {"not ok 1 a\nok 2 a\nnot ok 3 a\n", "-a|+a'|-a''"},
        {"TAP version 14\n# Subtest: a\n    not ok 1 - b\n    1..1\nnot ok 1 - a\n1..1\n", "-b|-a"},
        {"not ok 1 a\n  ---\n  error: |-\n    ok 9 b\n\n    ...\n    ok 9 c\n  ...\n    ok 1 d\n",
         "-a|+d"},
        {"1..1\n# ok 1 a\n  ok 1 b\n=== RUN   TestA\ntest (a) ... ok\nok 1 c\n", "+c"},
        {"1..2\nok 1 a\nBail out! no link\n", "+a|-Bail out! no link"},
        {"1..1\nok 1 a\n1..1\nok 1 b\nok 1 c\n1..1\nok 1 d\n1..1\n", "+a|+b|+c|+d"},
        {"1..2\nok 2 b\nok 1 a\n", "unlinked"},
        {"ok 1 logged\nnot ok 1 a\n1..1\n", "unlinked"},
    };
    (void)state;
    check(SAMPLES, sizeof SAMPLES / sizeof SAMPLES[0]);
}

static void the_logs_of_go_tests_are_no_results(void **state) {
    static const struct sample SAMPLES[] = {
        {"=== RUN   TestA\nok 1 a\nlink ... ok\n    --- PASS: TestA (0s)\n--- FAIL: TestA (0.1s)\n",
         "-TestA"},
        {"=== RUN   TestA\nno line break--- FAIL: TestA (0s)\n", "-TestA"},
        {"=== RUN   TestA\n=== RUN   TestA/b\n--- PASS: TestA (0s)\n    --- SKIP: TestA/b (0s)\n"
         "=== RUN   TestA\n--- SKIP: TestA (0s)\n",
         "+TestA|~TestA'"},
        {"--- FAIL: TestA (0s)\n", ""},
        {"=== RUN   TestA\n--- PASS: TestB (0s)\n", "unlinked"},
        {"=== RUN   TestA\n--- PASS: TestA (0s)\n--- FAIL: TestA (0s)\n", "unlinked"},
        {"=== RUN   TestA\n=== PAUSE TestA\n=== RUN   TestB\n", "unlinked"},
    };
    (void)state;
    check(SAMPLES, sizeof SAMPLES / sizeof SAMPLES[0]);
}

static void unittest_is_followed_through_logs_and_subtests(void **state) {
    static const struct sample SAMPLES[] = {
        {"a (T)\nPays. ... ok\nb (T)\nPays. ... skipped 'no'\n", "+a (T)|~b (T)"},
        {"a (T) ... link ... ok\nok 1 b\nretry (1)\nFAIL\nb (T) ... hello\nok\n", "-a (T)|+b (T)"},
        {"a (T) ... \n  a (T) (i=2) ... FAIL\nb (T) ... unexpected success\n", "-a (T)|-b (T)"},
        {"a (T) ... expected failure\nRan 1 test in 0.1s\nok\n", "~a (T)"},
        {"a (T) ... hello\nok\nFAIL\n", "unlinked"},
        {"a (T) ... hellook\nb (T) ... ok\n", "unlinked"},
        {"a (T) ... hellook\nRan 1 test in 0.1s\n", "unlinked"},
        /* cargo runs its tests side by side. */
        {"test a ... ok\ntest b ... FAILED\n", ""},
    };
    (void)state;
    check(SAMPLES, sizeof SAMPLES / sizeof SAMPLES[0]);
}

static void the_summaries_of_cargo_add_up(void **state) {
    struct test_timeline tests = {0};
    (void)state;
    test_timeline_hear(&tests, bytes_of_text("test result: ok. 3 passed; 0 failed"));
    test_timeline_hear(&tests, bytes_of_text("test result: ok. 0 passed; 0 failed"));
    assert_int_equal(tests.printed_passes, 3);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(tap_is_read_by_its_specification),
        cmocka_unit_test(the_logs_of_go_tests_are_no_results),
        cmocka_unit_test(unittest_is_followed_through_logs_and_subtests),
        cmocka_unit_test(the_summaries_of_cargo_add_up)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
