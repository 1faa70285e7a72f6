/* As interleavings_test.c, with bounds that take too long for the quick tests. */
#include "tests/node/support/consensus_world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void a_second_attempt_is_safe_whichever_node_restarts(void **state) {
    (void)state;
    assert_true(
        consensus_holds((struct consensus_bound){{"w", "w"}, {2, 1}, .restarts = 1, .skew = 1}));
    assert_true(
        consensus_holds((struct consensus_bound){{"w", "w"}, {2, 1}, .restarts = 1, .skew = 0}));
}

static void a_read_that_needs_a_round_is_safe_whichever_node_restarts(void **state) {
    (void)state;
    assert_true(
        consensus_holds((struct consensus_bound){{"w", "r"}, {1, 2}, .restarts = 1, .skew = 1}));
}

static void commands_that_share_a_round_keep_their_order(void **state) {
    (void)state;
    assert_true(
        consensus_holds((struct consensus_bound){{"wr", "w"}, {1, 1}, .restarts = 1, .skew = 1}));
}

/* TIER deep */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_second_attempt_is_safe_whichever_node_restarts),
        cmocka_unit_test(a_read_that_needs_a_round_is_safe_whichever_node_restarts),
        cmocka_unit_test(commands_that_share_a_round_keep_their_order),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
