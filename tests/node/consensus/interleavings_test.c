/* Every order of events for two proposers and three acceptors, within small bounds. */
#include "tests/node/support/consensus_world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void two_writes_have_one_order_whichever_node_restarts(void **state) {
    (void)state;
    assert_true(
        consensus_holds((struct consensus_bound){{"w", "w"}, {1, 1}, .restarts = 1, .skew = 1}));
}

static void of_two_equal_ballots_only_one_is_chosen(void **state) {
    (void)state;
    assert_true(
        consensus_holds((struct consensus_bound){{"w", "w"}, {1, 1}, .restarts = 1, .skew = 0}));
}

static void a_second_attempt_neither_repeats_a_write_nor_answers_for_a_lost_one(void **state) {
    (void)state;
    assert_true(
        consensus_holds((struct consensus_bound){{"w", "w"}, {2, 1}, .restarts = 0, .skew = 1}));
}

static void a_read_shows_only_what_is_final(void **state) {
    (void)state;
    assert_true(
        consensus_holds((struct consensus_bound){{"w", "r"}, {1, 1}, .restarts = 1, .skew = 1}));
    assert_true(
        consensus_holds((struct consensus_bound){{"w", "r"}, {1, 2}, .restarts = 0, .skew = 1}));
    assert_true(
        consensus_holds((struct consensus_bound){{"w", "rr"}, {1, 1}, .restarts = 0, .skew = 1}));
}

/* These acceptors take no turns, and lose no disk. */
static void the_searches_above_have_met_every_other_action(void **state) {
    (void)state;
    uint32_t others = 1U << PROPOSER_IS_DEFERRED | 1U << PROPOSER_LACKS_OWN_PROMISE;
    assert_int_equal(consensus_actions_seen | others, (2U << PROPOSER_HAS_CHOSEN) - 1);
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(two_writes_have_one_order_whichever_node_restarts),
        cmocka_unit_test(of_two_equal_ballots_only_one_is_chosen),
        cmocka_unit_test(a_second_attempt_neither_repeats_a_write_nor_answers_for_a_lost_one),
        cmocka_unit_test(a_read_shows_only_what_is_final),
        cmocka_unit_test(the_searches_above_have_met_every_other_action),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
