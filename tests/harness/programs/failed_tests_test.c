#include "harness/programs/failed_tests.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static const struct {
    const char *output, *name;
} RUNNERS[] = {
    {"FAILED t.py::T::pays[a b] - assert 2 == 1\n", "t.py::T::pays[a b]"},
    {"FAIL: test_pays (t.T)\nERROR: no link\nFAILED (failures=1)\n", "test_pays (t.T)"},
    {"    --- FAIL: TestPay/once (0.01s)\nFAIL\n", "TestPay/once"},
    {"  1) pays\n  1 failing\n\n  1) shop\n   cart\n    pays:\n  Error: 2\n", "shop cart pays"},
    {"  ● Console\n\033[1m  ● shop › pays\033[22m\r\n  ● shop › pays\n", "shop › pays"},
    {" FAIL  a.test.js > pays\n", "a.test.js > pays"},
    {"not ok 3 - pays\nnot ok 4 - later # TODO\n", "pays"},
    {"not ok 1 - a \\#b\n  ---\n  error: |-\n    not ok 2 - c\n    ● d\n  ...\n", "a #b"},
    {"{\"Action\":\"fail\",\"Package\":\"a\",\"Test\":\"TestPay\",\"Elapsed\":0}\n", "TestPay"},
    {"✖ pays (1.5ms)\n✖ failing tests:\n", "pays"},
    {"✖ pays (1.5ms) # EXPECTED FAILURE\n⚠ later (1ms) # TODO\n", "pays"},
    {"Failures:\n  1) shop pays\nrspec ./a_spec.rb:4 # shop pays\n", "shop pays"},
    {"  1) Failure:\nShop#test_pays [a.rb:4]:\n", "Shop#test_pays"},
    {"There was 1 error:\n\n1) A::pays\nThere was 1 skipped test:\n1) A::later\n", "A::pays"},
    {"test shop::pays ... FAILED\ntest result: FAILED. 0 passed\n", "shop::pays"},
    {"Shop > pays() FAILED\n> Task :test FAILED\n", "Shop > pays()"},
    {"[ERROR] Shop.pays -- Time elapsed: 0.1 s <<< FAILURE!\n", "Shop.pays"},
};

static void each_runner_names_its_one_failed_test(void **state) {
    (void)state;
    for (size_t i = 0; i < sizeof RUNNERS / sizeof RUNNERS[0]; i++) {
        struct failed_tests tests = {0};
        for (const char *at = RUNNERS[i].output; *at != 0; at += strcspn(at, "\n") + 1)
            failed_tests_hear(&tests, bytes_of(at, strcspn(at, "\n")));
        assert_string_equal(tests.count == 1 ? tests.items[0].name : "", RUNNERS[i].name);
        LIST_DEINIT(&tests);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_runner_names_its_one_failed_test)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
