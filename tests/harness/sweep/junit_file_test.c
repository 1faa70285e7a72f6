/* Build servers believe the counts at the head of the file: they are those of its cases. */
#include "harness/sweep/junit_file.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

enum { TEXT_SIZE = 1 << 14 };

static const struct run_report REPORTS[] = {
    {.result = {.status = RUN_PASSED}},
    {.result = {.status = RUN_FAILED, .violation.oracle = ORACLE_LOST_WRITES}},
    {.result = {.status = RUN_FAILED, .violation.oracle = ORACLE_PLACEMENT}},
    {.result = {.status = RUN_NOT_CONVERGED, .violation.oracle = ORACLE_CONVERGENCE}},
    {.result = {.status = RUN_OUT_OF_DATE}},
    {.result = {.status = RUN_PASSED}, .timed_out = true},
    {.crashed = true},
    {.crashed = true, .engine_checked = true},
};
enum { REPORT_COUNT = sizeof REPORTS / sizeof REPORTS[0] };

static uint64_t count(const char *text, const char *words) {
    uint64_t found = 0;
    for (const char *at = text; (at = strstr(at, words)) != NULL; at += strlen(words))
        found++;
    return found;
}

static uint64_t number_behind(const char *text, const char *words) {
    const char *found = strstr(text, words);
    assert_non_null(found);
    return strtoull(found + strlen(words), NULL, 10);
}

static void read_whole(const char *path, char text[TEXT_SIZE]) {
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    text[fread(text, 1, TEXT_SIZE - 1, file)] = 0;
    fclose(file);
}

/* After each run, because a sweep may be ended at any time. */
static void the_head_counts_what_the_file_has(void **state) {
    (void)state;
    char path[] = "/tmp/dunlin-junit-XXXXXX", text[TEXT_SIZE];
    struct junit_file junit;
    close(mkstemp(path));
    assert_true(junit_file_open(&junit, path));
    for (size_t i = 0; i < REPORT_COUNT; i++) {
        struct run_report report = REPORTS[i];
        report.scenario = "one";
        report.path = "one.yaml";
        report.seed = i;
        junit_file_add(&junit, &report);
        read_whole(path, text);
        assert_int_equal(number_behind(text, "tests=\""), i + 1);
        assert_int_equal(count(text, "<testcase "), i + 1);
        assert_int_equal(number_behind(text, "failures=\""), count(text, "<failure "));
        assert_int_equal(number_behind(text, "errors=\""), count(text, "<error "));
        assert_int_equal(number_behind(text, "skipped=\""), count(text, "<skipped "));
        assert_int_equal(count(text, "</testsuite>"), 1);
    }
    assert_int_equal(count(text, "<failure "), 3);
    assert_int_equal(count(text, "<error "), 3);
    assert_int_equal(count(text, "<skipped "), 1);
    assert_true(junit_file_close(&junit));
    unlink(path);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_head_counts_what_the_file_has),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
