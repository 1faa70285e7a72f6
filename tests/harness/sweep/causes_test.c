#include "harness/sweep/causes.h"

#include "engine/base/text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static struct run_report failure(enum oracle oracle, const char *format, uint64_t seed,
                                 uint64_t events) {
    struct run_report report = {
        .scenario = "one",
        .path = "one.yaml",
        .seed = seed,
        .result = {.status = RUN_FAILED, .violation.oracle = oracle, .events = events}};
    violation_take_rule(&report.result.violation, format);
    snprintf(report.result.sentence, sizeof report.result.sentence, "write #%d is gone", (int)seed);
    signature_add(&report.result.signature, &report.result.violation, report.result.sentence);
    return report;
}

static bool have_one_cause(const struct run_report *left, const struct run_report *right) {
    struct causes causes = {0};
    causes_add(&causes, left);
    bool is_new = causes_add(&causes, right);
    causes_deinit(&causes);
    return !is_new;
}

static void ids_keys_hosts_and_numbers_make_no_new_cause(void **state) {
    (void)state;
    struct run_report one = failure(ORACLE_LOST_WRITES, "write #%u to %.*s is gone", 1, 1);
    struct run_report other = failure(ORACLE_LOST_WRITES, "write #%u to %.*s is gone", 2, 1);
    assert_string_equal(one.result.violation.rule, "write #… to … is gone");
    assert_true(have_one_cause(&one, &other));
}

static void another_rule_makes_another_cause(void **state) {
    (void)state;
    struct run_report one = failure(ORACLE_LOST_WRITES, "write #%u is gone", 1, 1);
    struct run_report other = failure(ORACLE_LOST_WRITES, "the backup lacks #%u", 1, 1);
    assert_false(have_one_cause(&one, &other));
}

static void another_oracle_makes_another_cause(void **state) {
    (void)state;
    struct run_report one = failure(ORACLE_LOST_WRITES, "the same words", 1, 1);
    struct run_report other = failure(ORACLE_PLACEMENT, "the same words", 2, 1);
    assert_false(have_one_cause(&one, &other));
}

static struct run_report crash(const char *said) {
    return (struct run_report){.scenario = "one",
                               .path = "one.yaml",
                               .crashed = true,
                               .engine_checked = true,
                               .crash = bytes_of_text(said)};
}

static void a_check_is_known_by_its_place(void **state) {
    (void)state;
    struct run_report one = crash("link 7\ncheck failed: count > 0 (engine/node/peer.c:12)\n");
    struct run_report again = crash("link 8\ncheck failed: count > 0 (engine/node/peer.c:12)\n");
    struct run_report other = crash("link 7\ncheck failed: count > 0 (engine/node/peer.c:99)\n");
    struct run_report elsewhere = crash("check failed: count > 0 (/ci/engine/node/peer.c:12)\n");
    assert_true(have_one_cause(&one, &again));
    assert_true(have_one_cause(&one, &elsewhere));
    assert_false(have_one_cause(&one, &other));
}

static void a_cause_is_shown_by_its_shortest_run(void **state) {
    (void)state;
    struct causes causes = {0};
    struct buffer text = {0};
    for (uint64_t seed = 1; seed <= 9; seed++) {
        struct run_report report =
            failure(ORACLE_LOST_WRITES, "write #%u is gone", seed, seed == 5 ? 10 : 100 + seed);
        assert_int_equal(causes_want(&causes, &report), seed == 1 || seed == 5);
        causes_add(&causes, &report);
    }
    struct run_report passed = {.scenario = "one", .path = "one.yaml"};
    assert_false(causes_want(&causes, &passed));
    assert_false(causes_add(&causes, &passed));
    causes_append(&causes, &text);
    buffer_put_u8(&text, 0);
    const char *shown = (const char *)text.data;
    assert_non_null(strstr(shown, "lost_writes: 9 failures (one 9). The shortest is one, seed 5:"));
    assert_non_null(strstr(shown, "write #5 is gone"));
    assert_non_null(strstr(shown, " one.yaml --seed 5"));
    assert_null(strstr(shown, "#1"));
    buffer_deinit(&text);
    causes_deinit(&causes);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(ids_keys_hosts_and_numbers_make_no_new_cause),
        cmocka_unit_test(another_rule_makes_another_cause),
        cmocka_unit_test(another_oracle_makes_another_cause),
        cmocka_unit_test(a_check_is_known_by_its_place),
        cmocka_unit_test(a_cause_is_shown_by_its_shortest_run),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
