#include "harness/judge/oracles/command_order.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define TEXT(id) ((struct shown){.exists = true, .write = (id)})
#define NUMBER(total) ((struct shown){.exists = true, .is_number = true, .sum = (total)})
#define ABSENT ((struct shown){0})
#define DOUBT ORDER_IN_DOUBT

/* Moments and times are the same here. */
#define COMMAND(a, b, ...)                                                                         \
    {.from = (a), .until = (b), .begun = (a), .ended = (b) == DOUBT ? UINT64_MAX : (b), __VA_ARGS__}
#define FINDS(value) .need = NEEDS_VALUE, .found = (value)
#define LEAVES(value) .effect = LEAVES_VALUE, .left = (value)
#define GET(a, b, value) COMMAND(a, b, FINDS(value))
#define SET(a, b, id) COMMAND(a, b, LEAVES(TEXT(id)), .deadline_effect = CLEARS_DEADLINE)
#define CAS(a, b, old, id) COMMAND(a, b, FINDS(old), LEAVES(TEXT(id)))
#define INCR(a, b, by, total)                                                                      \
    COMMAND(a, b, .need = NEEDS_SUMMAND, .found = NUMBER((total) - (by)), LEAVES(NUMBER(total)),   \
            .amount = (by))
#define INCR_IN_DOUBT(a, by) COMMAND(a, DOUBT, .effect = ADDS_AMOUNT, .amount = (by))
#define LEASE(a, b, id, first, last)                                                               \
    COMMAND(a, b, LEAVES(TEXT(id)), .deadline_effect = SETS_DEADLINE, .expiry = {first, last})

static bool has_order(struct ordered_command *commands, size_t size) {
    struct order_conflict conflict;
    enum order_verdict verdict =
        command_order_find(commands, (uint32_t)(size / sizeof *commands), &conflict);
    assert_int_not_equal(verdict, ORDER_UNDECIDED);
    return verdict == ORDER_FOUND;
}
#define HAS_ORDER(...)                                                                             \
    has_order((struct ordered_command[]){__VA_ARGS__},                                             \
              sizeof((struct ordered_command[]){__VA_ARGS__}))

static void only_one_of_two_comparisons_with_one_value_wins(void **state) {
    (void)state;
    assert_false(HAS_ORDER(CAS(0, 2, ABSENT, 1), CAS(1, 3, ABSENT, 2)));
    assert_true(HAS_ORDER(CAS(0, 2, TEXT(2), 1), CAS(1, 3, ABSENT, 2), GET(4, 5, TEXT(1))));
    assert_false(HAS_ORDER(CAS(0, 1, TEXT(2), 1), CAS(2, 3, ABSENT, 2)));
}

static void a_failed_comparison_has_read_the_key(void **state) {
    (void)state;
    assert_false(
        HAS_ORDER(SET(0, 1, 1), COMMAND(2, 3, .need = NEEDS_OTHER_VALUE, .found = TEXT(1))));
    assert_false(HAS_ORDER(SET(0, 1, 1), SET(2, DOUBT, 2),
                           COMMAND(3, 4, .need = NEEDS_OTHER_VALUE, .found = TEXT(1)),
                           GET(5, 6, TEXT(1))));
}

static void a_command_in_doubt_takes_effect_late_or_never_but_not_twice(void **state) {
    (void)state;
    assert_true(HAS_ORDER(SET(0, DOUBT, 1), SET(1, 2, 2), GET(3, 4, TEXT(2)), GET(5, 6, TEXT(1))));
    assert_false(HAS_ORDER(SET(0, DOUBT, 1), GET(1, 2, TEXT(1)), SET(3, 4, 2), GET(5, 6, TEXT(1))));
    assert_true(HAS_ORDER(INCR_IN_DOUBT(0, 5), INCR(1, 2, 1, 1), INCR(3, 4, 2, 8)));
    assert_false(HAS_ORDER(INCR_IN_DOUBT(0, 5), INCR(1, 2, 1, 6), INCR(3, 4, 2, 13)));
}

static void a_key_expires_between_the_fastest_clock_and_the_slowest_and_for_good(void **state) {
    (void)state;
    assert_false(HAS_ORDER(LEASE(0, 1, 1, 10, 20), GET(2, 3, ABSENT)));
    assert_true(HAS_ORDER(LEASE(0, 1, 1, 3, 20), GET(2, 3, TEXT(1)), GET(4, 5, ABSENT)));
    assert_false(HAS_ORDER(LEASE(0, 1, 1, 2, 20), GET(2, 3, ABSENT), GET(4, 5, TEXT(1))));
    assert_false(HAS_ORDER(LEASE(0, 1, 1, 1, 2), GET(2, 3, ABSENT), GET(4, 5, TEXT(1))));
}

static void a_transaction_runs_only_if_nothing_has_changed_since_its_watch(void **state) {
    (void)state;
    struct ordered_command watch = COMMAND(0, 1, FINDS(ABSENT), .watches = true, .client = 1);
    assert_true(
        HAS_ORDER(watch, COMMAND(2, 3, .need = NEEDS_NO_CHANGE, LEAVES(TEXT(2)), .client = 1)));
    assert_false(HAS_ORDER(watch, SET(2, 3, 1), COMMAND(4, 5, LEAVES(ABSENT)),
                           COMMAND(6, 7, .need = NEEDS_NO_CHANGE, LEAVES(TEXT(2)), .client = 1)));
}

static void clearing_a_deadline_is_a_change_only_if_there_is_one(void **state) {
    (void)state;
    struct ordered_command watch = COMMAND(2, 3, FINDS(TEXT(1)), .watches = true, .client = 1);
    struct ordered_command getex =
        COMMAND(4, 5, FINDS(TEXT(1)), .deadline_effect = CLEARS_DEADLINE);
    struct ordered_command exec =
        COMMAND(6, 7, .need = NEEDS_NO_CHANGE, LEAVES(TEXT(2)), .client = 1);
    assert_true(HAS_ORDER(SET(0, 1, 1), watch, getex, exec));
    assert_false(HAS_ORDER(LEASE(0, 1, 1, 90, 99), watch, getex, exec));
}

static void a_comparison_in_doubt_may_leave_the_deadline_that_a_later_value_keeps(void **state) {
    (void)state;
    struct ordered_command keeps_deadline = COMMAND(3, 4, LEAVES(TEXT(3)));
    struct ordered_command lease =
        COMMAND(2, DOUBT, FINDS(TEXT(1)), LEAVES(TEXT(2)), .deadline_effect = SETS_DEADLINE);
    assert_true(HAS_ORDER(SET(0, 1, 1), lease, keeps_deadline, GET(5, 6, ABSENT)));
    lease.found = TEXT(4);
    assert_false(HAS_ORDER(SET(0, 1, 1), lease, keeps_deadline, GET(5, 6, ABSENT)));
}

static void a_plain_write_explains_nothing_once_it_has_lapsed(void **state) {
    (void)state;
    struct ordered_command delete = COMMAND(0, DOUBT, LEAVES(ABSENT));
    assert_true(HAS_ORDER(delete, CAS(1, 2, ABSENT, 1), CAS(3, 4, ABSENT, 2)));
    delete.lapses_at = 2;
    assert_false(HAS_ORDER(delete, CAS(1, 2, ABSENT, 1), CAS(3, 4, ABSENT, 2)));
    delete.lapses_at = 4;
    assert_true(HAS_ORDER(delete, CAS(1, 2, ABSENT, 1), CAS(3, 4, ABSENT, 2)));
    assert_false(
        HAS_ORDER(delete, CAS(1, 2, ABSENT, 1), CAS(3, 4, ABSENT, 2), CAS(5, 6, ABSENT, 3)));
}

static void an_increment_that_lapses_uses_up_no_change_of_a_deadline(void **state) {
    (void)state;
    struct ordered_command increment = INCR_IN_DOUBT(0, 1);
    struct ordered_command expire = COMMAND(3, DOUBT, .deadline_effect = SETS_DEADLINE);
    increment.lapses_at = 2;
    assert_true(HAS_ORDER(increment, SET(1, 2, 1), expire, CAS(4, 5, ABSENT, 2)));
    assert_false(HAS_ORDER(increment, SET(1, 2, 1), CAS(4, 5, ABSENT, 2)));
}

static void a_lease_in_doubt_takes_only_a_free_key(void **state) {
    (void)state;
    struct ordered_command lease =
        COMMAND(0, DOUBT, FINDS(ABSENT), LEAVES(TEXT(9)), .deadline_effect = SETS_DEADLINE);
    assert_true(HAS_ORDER(lease, COMMAND(1, 2, .need = NEEDS_PRESENCE), CAS(3, 4, ABSENT, 1)));
    assert_false(HAS_ORDER(lease, CAS(1, 2, ABSENT, 1), CAS(3, 4, ABSENT, 2)));
    struct ordered_command keeps_deadline = COMMAND(1, 2, LEAVES(TEXT(1)));
    assert_true(HAS_ORDER(lease, keeps_deadline, CAS(3, 4, ABSENT, 2)));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_one_of_two_comparisons_with_one_value_wins),
        cmocka_unit_test(a_failed_comparison_has_read_the_key),
        cmocka_unit_test(a_command_in_doubt_takes_effect_late_or_never_but_not_twice),
        cmocka_unit_test(a_key_expires_between_the_fastest_clock_and_the_slowest_and_for_good),
        cmocka_unit_test(a_transaction_runs_only_if_nothing_has_changed_since_its_watch),
        cmocka_unit_test(clearing_a_deadline_is_a_change_only_if_there_is_one),
        cmocka_unit_test(a_comparison_in_doubt_may_leave_the_deadline_that_a_later_value_keeps),
        cmocka_unit_test(a_plain_write_explains_nothing_once_it_has_lapsed),
        cmocka_unit_test(an_increment_that_lapses_uses_up_no_change_of_a_deadline),
        cmocka_unit_test(a_lease_in_doubt_takes_only_a_free_key),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
