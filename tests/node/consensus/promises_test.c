#include "engine/node/consensus/promises.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static struct timestamp at(uint64_t value) {
    return (struct timestamp){value};
}

/* All have the same hash. */
static struct hashed_key key(size_t number) {
    return (struct hashed_key){bytes_of(&"0123456789"[number], 1), 42};
}

static void give(struct promises *promises, size_t number, uint64_t ballot, uint64_t turn_ends) {
    promises_give(promises, key(number), &(struct promise){at(ballot), 1, {turn_ends}, false});
}

static struct promises restarted(struct promises *before) {
    struct promises after = {0};
    struct buffer saved = {0};
    promises_encode(before, &saved);
    promises_encode_non_votes(before, &saved);
    promises_load(&after, buffer_bytes(&saved));
    buffer_deinit(&saved);
    promises_deinit(before);
    return after;
}

static void a_promise_outlasts_its_turn_and_ends_with_a_value_as_late(void **state) {
    (void)state;
    struct promises promises = {.ceiling = {100}};
    give(&promises, 7, 10, 5);
    assert_non_null(promises_turn(&promises, key(7), (struct instant){4}));
    assert_null(promises_turn(&promises, key(7), (struct instant){5}));
    promises_fulfil(&promises, key(7), at(9));
    assert_int_equal(promises_of(&promises, key(7)).value, 10);
    assert_int_equal(promises_of(&promises, key(8)).value, 0);
    promises_fulfil(&promises, key(7), at(10));
    assert_int_equal(promises.by_key.count, 0);
    promises_deinit(&promises);
}

static void a_full_table_forgets_no_promise_and_fails_no_round_under_way(void **state) {
    (void)state;
    struct promises promises = {.ceiling = {100}};
    give(&promises, 1, 10, 5);
    give(&promises, 2, 20, 5);
    give(&promises, 3, 30, 50);
    assert_true(promises_make_room(&promises, 3, (struct instant){6}));
    assert_int_equal(promises_of(&promises, key(1)).value, 20);
    assert_int_equal(promises_of(&promises, key(3)).value, 30);
    assert_false(promises_make_room(&promises, 1, (struct instant){7}));
    assert_true(promises_make_room(&promises, 1, (struct instant){50}));
    assert_int_equal(promises_of(&promises, key(3)).value, 30);
    promises_deinit(&promises);
}

static void keys_with_the_same_hash_have_their_own_promises(void **state) {
    (void)state;
    for (size_t fulfilled = 1; fulfilled <= 3; fulfilled++) {
        struct promises promises = {.ceiling = {100}};
        for (size_t i = 1; i <= 3; i++)
            give(&promises, i, 10 - i, 5);
        promises_fulfil(&promises, key(fulfilled), at(50));
        for (size_t i = 1; i <= 3; i++)
            assert_int_equal(promises_of(&promises, key(i)).value, i == fulfilled ? 0 : 10 - i);
        promises_deinit(&promises);
    }
}

static void long_keys_fill_the_table_sooner(void **state) {
    (void)state;
    static uint8_t name[PROMISES_KEY_BYTES_MAX];
    struct promises promises = {.ceiling = {100}};
    promises_give(&promises, (struct hashed_key){bytes_of(name, sizeof name), 1},
                  &(struct promise){at(10), 1, {5}, false});
    assert_false(promises_make_room(&promises, 100, (struct instant){4}));
    assert_true(promises_make_room(&promises, 100, (struct instant){5}));
    promises_deinit(&promises);
}

static void after_a_start_every_key_is_promised_up_to_the_ceiling(void **state) {
    (void)state;
    struct promises promises = {.ceiling = {100}, .is_whole = true};
    give(&promises, 1, 10, 5);
    promises = restarted(&promises);
    assert_int_equal(promises_of(&promises, key(2)).value, 100);
    assert_int_equal(promises.blanket_of_absent.value, 0);
    assert_true(promises.is_whole);
}

static void a_removal_under_an_open_promise_is_remembered(void **state) {
    (void)state;
    struct promises promises = {.ceiling = {100}};
    give(&promises, 1, 10, 5);
    give(&promises, 2, 20, 5);
    assert_false(promises_note_removal(&promises, key(1), at(15)));
    assert_true(promises_note_removal(&promises, key(2), at(15)));
    assert_int_equal(restarted(&promises).blanket_of_absent.value, 20);
}

static void only_a_replica_in_doubt_takes_the_ceilings_of_others(void **state) {
    (void)state;
    struct promises promises = {.ceiling = {100}, .is_whole = true};
    promises_hear(&promises, at(300));
    assert_int_equal(promises_of(&promises, key(1)).value, 0);
    promises_doubt(&promises);
    assert_int_equal(promises_of(&promises, key(1)).value, 300);
    promises_hear(&promises, at(400));
    promises_hear(&promises, at(200));
    promises = restarted(&promises);
    assert_int_equal(promises_of(&promises, key(1)).value, 400);
    assert_false(promises.is_whole);
}

static void a_record_that_is_cut_counts_as_lost(void **state) {
    (void)state;
    struct buffer saved = {0};
    promises_encode(&(struct promises){.ceiling = {100}, .is_whole = true}, &saved);
    for (size_t size = 0; size < saved.size; size++) {
        struct promises promises = {0};
        promises_load(&promises, bytes_of(saved.data, size));
        assert_false(promises.is_whole);
    }
    buffer_deinit(&saved);
}

static void only_values_before_the_first_non_vote_are_votes(void **state) {
    (void)state;
    struct promises promises = {.ceiling = {100}, .is_whole = true};
    assert_true(promises_note_non_vote(&promises, at(40), at(0)));
    assert_false(promises_note_non_vote(&promises, at(60), at(99)));
    promises = restarted(&promises);
    assert_true(promises_is_vote(&promises, at(39), at(39)));
    assert_false(promises_is_vote(&promises, at(40), at(99)));
    assert_true(promises_is_vote(&promises, at(40), at(100)));
    promises.ceiling = at(200);
    assert_true(promises_note_non_vote(&promises, at(150), at(100)));
    assert_true(promises_is_vote(&promises, at(40), at(100)));
    /* This record is also that of a release which did not tell votes from other values. */
    assert_true(promises_note_non_vote(&promises, at(0), at(100)));
    promises = restarted(&promises);
    assert_false(promises_is_vote(&promises, at(1), at(199)));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_promise_outlasts_its_turn_and_ends_with_a_value_as_late),
        cmocka_unit_test(only_values_before_the_first_non_vote_are_votes),
        cmocka_unit_test(a_full_table_forgets_no_promise_and_fails_no_round_under_way),
        cmocka_unit_test(keys_with_the_same_hash_have_their_own_promises),
        cmocka_unit_test(long_keys_fill_the_table_sooner),
        cmocka_unit_test(after_a_start_every_key_is_promised_up_to_the_ceiling),
        cmocka_unit_test(a_removal_under_an_open_promise_is_remembered),
        cmocka_unit_test(only_a_replica_in_doubt_takes_the_ceilings_of_others),
        cmocka_unit_test(a_record_that_is_cut_counts_as_lost),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
