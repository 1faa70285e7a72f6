/* The terms and replies of operations that a scenario writes out. */
#include "harness/scenario/expected_reply.h"
#include "tests/harness/support/scenario_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void expected_replies_are_words_codes_and_ranges(void **state) {
    (void)state;
    assert_true(expected_reply_matches("-2..5", "-2") && expected_reply_matches("7", "7"));
    assert_true(expected_reply_matches("error", "BUSY") && expected_reply_matches("no", "no"));
    assert_false(expected_reply_matches("-2..5", "6") || expected_reply_matches("0", "nil"));
    assert_false(expected_reply_matches("error", "no") || expected_reply_matches("FULL", "BUSY"));
}

#define WITH(terms) "name: x\nclients: [{name: a}]\noperations: [{at: 1s, client: a1, " terms "}]\n"

static void terms_that_make_no_sense_are_refused(void **state) {
    (void)state;
    scenario_text_assert_refused(WITH("get: k0, ttl: 1s"), "", "does not go with get");
    scenario_text_assert_refused(WITH("set: k0, by: 2"), "", "does not go with set");
    scenario_text_assert_refused(WITH("get: k0, ttl_form: ex"), "", "does not go with get");
    scenario_text_assert_refused(WITH("getex: k0, expire_if: gt"), "", "does not go with getex");
    scenario_text_assert_refused(WITH("set: k0, ttl: 0"), "", "is below 1ms");
    scenario_text_assert_refused(WITH("set: k0, ttl: 1s..2s"), "", "is a range");
    scenario_text_assert_refused(WITH("set: k0, reply: OK"), "", "is none of ok, no");
    scenario_text_assert_refused(WITH("incr: k0, reply: 5..3"), "", "is none of ok, no");
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(expected_replies_are_words_codes_and_ranges),
        cmocka_unit_test(terms_that_make_no_sense_are_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
