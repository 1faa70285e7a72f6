#include "engine/node/consensus/ballot_round.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const struct quorum STAYING = {.list = {0, 1, 2}, .n = 3, .r = 2, .w = 2, .readers = 7};
/* Member 3 takes the place of member 2. */
static const struct quorum MOVING = {
    .list = {0, 1, 2, 3}, .n = 4, .r = 2, .w = 3, .readers = 7, .sides = {{7, 2}, {11, 2}}};
static const struct quorum MOVED = {.list = {0, 1, 3}, .n = 3, .r = 2, .w = 2, .readers = 7};

/* A letter for each place: Object, Given, outBid, Deferred, None, or a dot for no answer yet. */
static enum ballot_verdict judge(const struct quorum *quorum, bool prepares, const char *answers) {
    static const char LETTERS[] = "OGBDN";
    struct ballot_round round = {.prepares = prepares, .awaited = quorum_owners(quorum)};
    for (uint32_t place = 0; place < quorum->n; place++) {
        const char *letter = strchr(LETTERS, answers[place]);
        if (letter != NULL)
            assert_true(ballot_round_take(&round, 1U << place, (enum vote)(letter - LETTERS)));
    }
    return ballot_round_judge(&round, quorum);
}

static void a_prepare_needs_the_promises_and_objects_of_a_majority(void **state) {
    (void)state;
    assert_int_equal(judge(&STAYING, true, "O.."), BALLOT_OPEN);
    assert_int_equal(judge(&STAYING, true, "OBO"), BALLOT_MET);
    assert_int_equal(judge(&STAYING, true, "OB."), BALLOT_TOO_LOW);
    assert_int_equal(judge(&STAYING, true, "OBD"), BALLOT_TOO_SOON);
    assert_int_equal(judge(&STAYING, true, "OGN"), BALLOT_TOO_SOON);
    assert_int_equal(judge(&STAYING, true, "ONN"), BALLOT_LOST);
}

static void an_accept_is_not_tried_again(void **state) {
    (void)state;
    assert_int_equal(judge(&STAYING, false, "GN."), BALLOT_OPEN);
    assert_int_equal(judge(&STAYING, false, "GNG"), BALLOT_MET);
    assert_int_equal(judge(&STAYING, false, "GBD"), BALLOT_LOST);
}

static void in_a_move_both_rounds_need_both_sides(void **state) {
    (void)state;
    assert_int_equal(judge(&MOVING, true, "O.O."), BALLOT_OPEN);
    assert_int_equal(judge(&MOVING, true, "O.OG"), BALLOT_MET);
    assert_int_equal(judge(&MOVING, true, "ONNG"), BALLOT_LOST);
    assert_int_equal(judge(&MOVING, false, "GNGN"), BALLOT_LOST);
    assert_int_equal(judge(&MOVING, false, "GG.."), BALLOT_MET);
}

static void an_answer_counts_once(void **state) {
    (void)state;
    struct ballot_round round = {.awaited = 7};
    assert_true(ballot_round_take(&round, 2, VOTE_NONE));
    assert_false(ballot_round_take(&round, 2, VOTE_GIVEN));
    assert_int_equal(round.given, 0);
}

static void votes_outlast_the_beginning_of_a_move_but_not_its_end(void **state) {
    (void)state;
    assert_true(ballot_round_keeps_votes(&STAYING, &MOVING));
    assert_true(ballot_round_keeps_votes(&MOVING, &MOVING));
    assert_false(ballot_round_keeps_votes(&MOVING, &MOVED));
    assert_false(ballot_round_keeps_votes(&STAYING, &MOVED));
    assert_int_equal(ballot_round_votes_among(&(struct ballot_round){.given = 13}, &MOVING, &MOVED),
                     5);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_prepare_needs_the_promises_and_objects_of_a_majority),
        cmocka_unit_test(an_accept_is_not_tried_again),
        cmocka_unit_test(in_a_move_both_rounds_need_both_sides),
        cmocka_unit_test(an_answer_counts_once),
        cmocka_unit_test(votes_outlast_the_beginning_of_a_move_but_not_its_end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
