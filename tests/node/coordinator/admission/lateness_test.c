#include "engine/node/coordinator/admission/lateness.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* The default request_timeout and suspect_after: 125 ms more than the quickest answer are late. */
static const struct lateness_rules RULES = {{2000000000}, {2000000000}};

struct timed_member {
    struct lateness lateness;
    struct instant now;
    uint64_t request;
};

static void wait_for(struct timed_member *member, uint64_t milliseconds) {
    member->now = instant_after(member->now, duration_of_milliseconds(milliseconds));
}

/* One after the other. True when the last one was late. */
static bool answer(struct timed_member *member, uint32_t count, uint64_t milliseconds) {
    bool is_late = false;
    for (uint32_t i = 0; i < count; i++) {
        lateness_ask(&member->lateness, ++member->request, member->now);
        wait_for(member, milliseconds);
        is_late = lateness_hear(&member->lateness, &RULES, member->request, member->now);
    }
    return is_late;
}

static void lateness_lasts_after_three_patiences(void **state) {
    (void)state;
    struct timed_member member = {0};
    assert_false(answer(&member, 1, 1));
    assert_true(answer(&member, 29, 200));
    assert_false(lateness_lasts(&member.lateness, &RULES));
    assert_true(answer(&member, 1, 200));
    assert_true(lateness_lasts(&member.lateness, &RULES));
}

static void distance_is_no_lateness(void **state) {
    (void)state;
    struct timed_member member = {0};
    assert_false(answer(&member, 100, 300));
    assert_false(answer(&member, 100, 400));
    assert_false(lateness_is_notable(&member.lateness, &RULES));
    assert_true(answer(&member, 1, 450));
}

static void a_member_that_is_slow_from_the_start_is_late(void **state) {
    (void)state;
    struct timed_member member = {0};
    assert_true(answer(&member, 6, 1000));
    assert_true(lateness_lasts(&member.lateness, &RULES));
}

static void pauses_between_quick_answers_never_last(void **state) {
    (void)state;
    struct timed_member member = {0};
    for (uint32_t i = 0; i < 10; i++) {
        assert_false(answer(&member, 200, 10));
        assert_true(answer(&member, 1, 60000));
        assert_false(lateness_lasts(&member.lateness, &RULES));
    }
}

static void a_quick_answer_now_and_then_does_not_hide_lateness(void **state) {
    (void)state;
    struct timed_member member = {0};
    for (uint32_t i = 0; i < 7; i++) {
        assert_false(answer(&member, 1, 20));
        assert_true(answer(&member, 2, 500));
    }
    assert_true(lateness_lasts(&member.lateness, &RULES));
}

static void a_question_that_is_never_answered_counts_once(void **state) {
    (void)state;
    struct timed_member member = {.request = 1};
    assert_false(answer(&member, 1, 1));
    lateness_ask(&member.lateness, 1, member.now);
    assert_false(answer(&member, 12, 10));
    assert_false(lateness_is_overdue(&member.lateness, &RULES, member.now));
    assert_false(answer(&member, 187, 10));
    assert_true(lateness_is_overdue(&member.lateness, &RULES, member.now));
    assert_true(answer(&member, 1, 10));
    assert_false(answer(&member, 1, 10));
}

static void old_answers_say_nothing_of_the_present(void **state) {
    (void)state;
    struct timed_member member = {0};
    assert_false(lateness_is_known(&member.lateness, &RULES, member.now));
    assert_false(answer(&member, 1, 1));
    wait_for(&member, 6000);
    assert_true(lateness_is_known(&member.lateness, &RULES, member.now));
    wait_for(&member, 1);
    assert_false(lateness_is_known(&member.lateness, &RULES, member.now));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(lateness_lasts_after_three_patiences),
        cmocka_unit_test(distance_is_no_lateness),
        cmocka_unit_test(a_member_that_is_slow_from_the_start_is_late),
        cmocka_unit_test(pauses_between_quick_answers_never_last),
        cmocka_unit_test(a_quick_answer_now_and_then_does_not_hide_lateness),
        cmocka_unit_test(a_question_that_is_never_answered_counts_once),
        cmocka_unit_test(old_answers_say_nothing_of_the_present),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
