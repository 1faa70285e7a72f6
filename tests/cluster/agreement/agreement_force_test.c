/* What an operator can rely on who forces a map; map_flock.h has the little world. */
#include "tests/cluster/support/map_flock.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { SEEDS = 20, LONG_ENOUGH = 3000 };

#define NODE(number) (1u << (number))
/* Those that are no members would carry maps from one side to the other. */
#define ALL_FROM(number) (~0u << (number))

static int outcome_of(struct flock *flock, uint32_t node, struct cluster_map *map) {
    assert_true(flock_propose(flock, node, map));
    flock_run(flock, LONG_ENOUGH);
    return flock->nodes[node].outcome;
}

static int rename_by(struct flock *flock, uint32_t node) {
    return outcome_of(flock, node, flock_new_name(flock, flock_map(flock, node)));
}

static int force_by(struct flock *flock, uint32_t node) {
    return outcome_of(flock, node, flock_force(flock, flock_map(flock, node), flock->lost));
}

static bool knows_newest(const struct flock *flock, uint32_t node) {
    return cluster_map_digest(flock_map(flock, node)) == cluster_map_digest(flock->newest);
}

static void the_map_changes_again_after_one_of_three_died_and_one_lost_its_disk(void **state) {
    (void)state;
    for (uint32_t round = 0; round < 4; round++) {
        struct flock *flock = flock_create(1, 3);
        if (round >= 2)
            assert_int_equal(rename_by(flock, 0), AGREEMENT_CHOSEN);
        flock_lose(flock, NODE(2), NODE(1));
        assert_int_equal(rename_by(flock, 0), AGREEMENT_UNAVAILABLE);
        assert_int_equal(force_by(flock, round % 2), AGREEMENT_CHOSEN);
        assert_int_equal(rename_by(flock, 1), AGREEMENT_CHOSEN);
        flock_destroy(flock);
    }
}

static void the_map_changes_again_when_all_answer_and_most_have_new_disks(void **state) {
    (void)state;
    struct flock *flock = flock_create(1, 3);
    assert_int_equal(rename_by(flock, 0), AGREEMENT_CHOSEN);
    flock_lose(flock, 0, NODE(1) | NODE(2));
    assert_int_equal(rename_by(flock, 0), AGREEMENT_UNAVAILABLE);
    assert_int_equal(force_by(flock, 0), AGREEMENT_CHOSEN);
    flock_crash(flock, 0);
    assert_int_equal(rename_by(flock, 1), AGREEMENT_CHOSEN);
    flock_destroy(flock);
}

/* Also one that is no voter: of ten members, seven vote. */
static void nothing_is_forced_while_any_member_that_stays_is_down(void **state) {
    (void)state;
    for (uint32_t down = 1; down < 9; down++) {
        struct flock *flock = flock_create(1, 10);
        flock_lose(flock, NODE(9), 0);
        flock_crash(flock, down);
        assert_int_equal(force_by(flock, 0), AGREEMENT_UNAVAILABLE);
        flock_start(flock, down);
        assert_int_equal(force_by(flock, 0), AGREEMENT_CHOSEN);
        flock_destroy(flock);
    }
}

static void no_forced_map_names_a_disk_that_was_lost_since(void **state) {
    (void)state;
    struct flock *flock = flock_create(1, 3);
    flock_lose(flock, NODE(2), 0);
    struct cluster_map *forced = flock_force(flock, flock_map(flock, 0), flock->lost);
    flock_wipe(flock, 1);
    assert_int_equal(outcome_of(flock, 0, forced), AGREEMENT_UNAVAILABLE);
    flock_destroy(flock);
}

/* n1 and n2 choose a map while n0 is cut off. n2 dies as soon as it knows; n1 has only voted. */
static void a_map_that_one_who_stays_has_voted_for_comes_before_a_forced_one(void **state) {
    (void)state;
    struct flock *flock = flock_create(1, 3);
    flock->side = NODE(1) | NODE(2);
    assert_true(flock_propose(flock, 2, flock_new_name(flock, flock_map(flock, 2))));
    while (flock->nodes[2].outcome == FLOCK_PENDING)
        flock_run(flock, 1);
    flock->side = NODE(2);
    flock_lose(flock, ALL_FROM(2), 0);
    assert_int_equal(force_by(flock, 0), AGREEMENT_LOST);
    assert_int_equal(cluster_map_digest(flock->newest), flock->new_name);
    assert_int_equal(force_by(flock, 0), AGREEMENT_CHOSEN);
    flock_destroy(flock);
}

/* n2, n3 and n4 are a majority, and have made maps of which n0 and n1 know nothing. They come back
 * when n0 knows that the forced map is chosen, and n1 does not yet. */
static void those_who_were_given_up_come_back_with_newer_maps_in_vain(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct flock *flock = flock_create(seed, 5);
        flock->side = NODE(0) | NODE(1);
        for (uint32_t i = 0; i < 3; i++)
            assert_int_equal(rename_by(flock, 2), AGREEMENT_CHOSEN);
        flock_lose(flock, ALL_FROM(2), 0);
        assert_true(flock_propose(flock, 0, flock_force(flock, flock_map(flock, 0), flock->lost)));
        while (flock->nodes[0].outcome == FLOCK_PENDING)
            flock_run(flock, 1);
        flock->side = NODE(0);
        for (uint32_t i = 2; i < 5; i++)
            flock_start(flock, i);
        assert_int_equal(rename_by(flock, 2), AGREEMENT_CHOSEN);
        flock_run(flock, LONG_ENOUGH);
        flock->side = 0;
        flock_run(flock, 10 * LONG_ENOUGH);
        for (uint32_t i = 0; i < 5; i++)
            assert_true(knows_newest(flock, i));
        assert_int_equal(cluster_map_contents(flock->newest)->version, 1 + MAP_FORCED_LEAP);
        flock_destroy(flock);
    }
}

static void no_map_that_the_lost_have_forced_brings_them_back(void **state) {
    (void)state;
    struct flock *flock = flock_create(1, 3);
    flock->side = NODE(0);
    flock_lose(flock, ALL_FROM(1), 0);
    assert_int_equal(force_by(flock, 0), AGREEMENT_CHOSEN);
    flock_start(flock, 2);
    struct cluster_map *forced = flock_force(flock, flock_map(flock, 2), NODE(0) | NODE(1));
    assert_int_equal(outcome_of(flock, 2, forced), AGREEMENT_CHOSEN);
    assert_int_equal(rename_by(flock, 2), AGREEMENT_CHOSEN);
    flock->side = 0;
    flock_run(flock, 10 * LONG_ENOUGH);
    assert_int_equal(cluster_map_contents(flock_map(flock, 0))->version, 1 + MAP_FORCED_LEAP);
    flock_destroy(flock);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_map_changes_again_after_one_of_three_died_and_one_lost_its_disk),
        cmocka_unit_test(the_map_changes_again_when_all_answer_and_most_have_new_disks),
        cmocka_unit_test(nothing_is_forced_while_any_member_that_stays_is_down),
        cmocka_unit_test(no_forced_map_names_a_disk_that_was_lost_since),
        cmocka_unit_test(a_map_that_one_who_stays_has_voted_for_comes_before_a_forced_one),
        cmocka_unit_test(those_who_were_given_up_come_back_with_newer_maps_in_vain),
        cmocka_unit_test(no_map_that_the_lost_have_forced_brings_them_back),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
