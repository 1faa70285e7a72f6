#include "engine/node/coordinator/admission/credit.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { MILLISECOND = 1000000, TIMEOUT = 2000, IN_FLIGHT_MAX = 4096, ASKERS_MAX = 2 };

/* One replica that serves its questions in order, and the nodes that ask as much as they may. */
struct model {
    uint64_t now, free_at;     /* milliseconds */
    uint64_t service, latency; /* only the first makes a queue */
    uint32_t user_count;
    struct user {
        struct credit credit;
        struct lane *lane;
        uint64_t answers;
    } users[ASKERS_MAX];
    struct question {
        struct credit_tickets tickets;
        struct user *user;
        uint64_t asked_at, answered_at;
    } questions[IN_FLIGHT_MAX];
    uint64_t first, next, slowest;
};

static struct instant at(uint64_t milliseconds) {
    return (struct instant){(1 + milliseconds) * MILLISECOND};
}

static void add_user(struct model *model, struct lane_path path) {
    struct user *user = &model->users[model->user_count++];
    user->credit.timeout = duration_of_milliseconds(TIMEOUT);
    user->lane = &credit_open(&user->credit, 0, 1, &path)[LANE_WRITE];
}

static void ask(struct model *model, struct user *user) {
    struct question *question = &model->questions[model->next++ % IN_FLIGHT_MAX];
    model->free_at = max_u64(model->free_at, model->now) + model->service;
    question->user = user;
    question->asked_at = model->now;
    question->answered_at = model->free_at + model->latency;
    credit_take(&user->credit, &question->tickets, user->lane, 0, model->next, at(model->now));
}

static void answer_those_due(struct model *model) {
    for (; model->first < model->next; model->first++) {
        struct question *question = &model->questions[model->first % IN_FLIGHT_MAX];
        if (question->answered_at > model->now)
            return;
        credit_return(&question->user->credit, &question->tickets, question->tickets.items, true,
                      at(model->now));
        question->user->answers++;
        model->slowest = max_u64(model->slowest, model->now - question->asked_at);
    }
}

/* The counts are those of this run alone. */
static void run(struct model *model, uint64_t milliseconds) {
    model->slowest = model->users[0].answers = model->users[1].answers = 0;
    for (uint64_t end = model->now + milliseconds; model->now < end; model->now++) {
        answer_those_due(model);
        for (struct user *user = model->users; user < model->users + model->user_count; user++) {
            while (!user->lane->is_full && model->next - model->first < IN_FLIGHT_MAX)
                ask(model, user);
        }
    }
}

static int set_up(void **state) {
    *state = memory_allocate_zeroed(1, sizeof(struct model));
    return 0;
}

static int tear_down(void **state) {
    struct model *model = *state;
    for (uint32_t i = 0; i < IN_FLIGHT_MAX; i++)
        LIST_DEINIT(&model->questions[i].tickets);
    for (uint32_t i = 0; i < model->user_count; i++)
        credit_deinit(&model->users[i].credit);
    memory_release(model);
    return 0;
}

static void a_replica_stays_at_work_behind_a_short_queue(void **state) {
    struct model *model = *state;
    model->service = 2;
    add_user(model, (struct lane_path){0});
    run(model, 3000);
    assert_in_range(model->slowest, 0, TIMEOUT / 4);
    run(model, 10000);
    assert_in_range(model->users[0].answers, 4999, 5001);
    assert_in_range(model->slowest, TIMEOUT / 16, TIMEOUT / 7);
}

static void the_queue_shrinks_when_the_replica_slows_down(void **state) {
    struct model *model = *state;
    model->service = 2;
    add_user(model, (struct lane_path){0});
    run(model, 5000);
    model->service = 10;
    run(model, 4000);
    run(model, 5000);
    assert_in_range(model->users[0].answers, 499, 501);
    assert_in_range(model->slowest, 0, TIMEOUT / 6);
}

static void a_latecomer_gets_an_equal_share(void **state) {
    struct model *model = *state;
    model->service = 5;
    add_user(model, (struct lane_path){0});
    run(model, 5000);
    add_user(model, (struct lane_path){0});
    run(model, 20000);
    run(model, 10000);
    assert_in_range(model->users[1].answers, 800, 1200);
    assert_in_range(model->slowest, 0, TIMEOUT / 4);
}

static void a_first_answer_from_a_queue_is_not_taken_for_distance(void **state) {
    struct model *model = *state;
    model->service = 5;
    model->free_at = 900;
    add_user(model, (struct lane_path){0});
    run(model, 5000);
    run(model, 5000);
    assert_in_range(model->slowest, 0, TIMEOUT / 4);
}

static void distance_does_not_limit_the_rate(void **state) {
    struct model *model = *state;
    model->service = 1;
    model->latency = 400;
    struct duration trip = duration_of_milliseconds(400);
    add_user(model, (struct lane_path){.trip = trip, .longest_trip = trip, .is_far = true});
    run(model, 2000);
    run(model, 5000);
    assert_in_range(model->users[0].answers, 4999, 5001);
}

static void a_slow_sync_does_not_limit_the_rate(void **state) {
    struct model *model = *state;
    model->latency = 1200; /* one sync that is under way, and its own */
    add_user(model, (struct lane_path){.sync = duration_of_milliseconds(600)});
    run(model, 2500);
    assert_in_range(model->users[0].lane->limit, 200 * LANE_UNIT, UINT32_MAX);
}

static void a_way_that_becomes_longer_is_learnt(void **state) {
    struct model *model = *state;
    model->service = 1;
    add_user(model, (struct lane_path){0});
    run(model, 2000);
    model->latency = 300;
    run(model, 20000);
    run(model, 5000);
    assert_in_range(model->users[0].answers, 2500, 5001);
}

static void a_light_load_is_served_on_a_way_that_has_become_longer(void **state) {
    struct model *model = *state;
    add_user(model, (struct lane_path){0});
    struct user *user = model->users;
    uint64_t waiting = 0;
    for (; model->now < 10000; model->now++) {
        model->latency = model->now < 1000 ? 1 : 280;
        answer_those_due(model);
        for (waiting += model->now % 5 == 0; waiting > 0 && !user->lane->is_full; waiting--)
            ask(model, user);
    }
    assert_int_equal(waiting, 0);
}

static void a_way_of_most_of_the_timeout_is_not_taken_for_a_queue(void **state) {
    struct model *model = *state;
    model->latency = TIMEOUT * 7 / 10;
    add_user(model, (struct lane_path){.trip = duration_of_milliseconds(model->latency)});
    run(model, 20000);
    assert_in_range(model->users[0].lane->limit, 50 * LANE_UNIT, UINT32_MAX);
}

static void a_queue_that_was_taken_for_distance_gets_short_again(void **state) {
    struct model *model = *state;
    model->service = 10;
    add_user(model, (struct lane_path){0});
    run(model, 3000);
    model->service = 100;
    run(model, 20000);
    assert_in_range(model->users[0].lane->threshold, (uint64_t)TIMEOUT / 4 * MILLISECOND,
                    UINT32_MAX);
    /* It gets quicker so gradually that its queue is never empty. */
    for (; model->service > 10; model->service -= 5)
        run(model, 3000);
    run(model, 10000);
    run(model, 5000);
    assert_in_range(model->slowest, 0, TIMEOUT / 6);
}

static void a_crowded_out_lane_that_overdraws_raises_its_threshold(void **state) {
    struct model *model = *state;
    model->latency = TIMEOUT / 4; /* the queue of other lanes */
    add_user(model, (struct lane_path){0});
    struct user *user = model->users;
    uint64_t first = user->lane->threshold, greatest = 0;
    for (; model->now < 20000; model->now++) {
        if (model->now % 20 == 0) /* whatever the limit, as beside a silent replica */
            ask(model, user);
        answer_those_due(model);
        greatest = model->now < 10000 ? 0 : max_u64(greatest, user->lane->threshold);
    }
    assert_in_range(greatest, first + first / 4, UINT32_MAX);
}

static void only_lanes_in_use_lose_their_unused_credit(void **state) {
    struct model *model = *state;
    add_user(model, (struct lane_path){0});
    struct user *user = model->users;
    const struct lane *unused = user->lane - LANE_WRITE + LANE_READ;
    for (uint32_t i = 0; i < 3; i++)
        ask(model, user);
    assert_false(user->lane->is_full);
    credit_withdraw_unused(&user->credit, LANE_FORWARD);
    assert_false(user->lane->is_full);
    credit_withdraw_unused(&user->credit, LANE_READ);
    assert_true(user->lane->is_full);
    assert_int_equal(user->lane->limit, credit_held(&user->credit));
    assert_int_equal(unused->limit, LANE_FIRST);
}

static void a_lane_is_not_idle_while_it_is_silent_or_has_had_a_queue(void **state) {
    struct model *model = *state;
    add_user(model, (struct lane_path){0});
    struct user *user = &model->users[0];
    model->latency = 1;
    ask(model, user);
    model->now = 1;
    answer_those_due(model);
    model->latency = 599;
    ask(model, user);
    assert_true(lane_is_idle(user->lane, at(100)));
    assert_false(lane_is_idle(user->lane, at(200)));
    assert_false(lane_is_silent(user->lane, user->lane->threshold, at(200)));
    assert_true(lane_is_silent(user->lane, user->lane->threshold, at(300)));
    model->now = 600;
    answer_those_due(model);
    assert_false(lane_is_silent(user->lane, user->lane->threshold, at(600)));
    assert_false(lane_is_idle(user->lane, at(1500)));
    assert_true(lane_is_idle(user->lane, at(1700)));
}

static void credit_counts_bytes_and_a_question_replaces_its_reservation(void **state) {
    struct model *model = *state;
    add_user(model, (struct lane_path){0});
    struct credit *credit = &model->users[0].credit;
    struct credit_tickets *tickets = &model->questions[0].tickets;
    struct lane *lane = model->users[0].lane;
    credit_take(credit, tickets, lane, LANE_FIRST, 0, at(0));
    assert_true(lane->is_full && lane->asked == 0 && credit->full == 1);
    credit_take(credit, tickets, lane, 100, 7, at(1));
    assert_int_equal(credit_held(credit), LANE_UNIT + 100);
    assert_true(!lane->is_full && lane->asked == LANE_UNIT + 100 && tickets->count == 1);
    assert_null(credit_find(tickets, 1, LANE_READ));
    credit_return(credit, tickets, credit_find(tickets, 1, LANE_WRITE), false, at(2));
    assert_int_equal(credit_held(credit), 0);
}

static void questions_that_time_out_cut_the_limit_before_any_answer(void **state) {
    struct model *model = *state;
    model->latency = 10 * (uint64_t)TIMEOUT;
    add_user(model, (struct lane_path){0});
    run(model, 1);
    for (struct question *one = model->questions; one < model->questions + model->next; one++)
        credit_return(&one->user->credit, &one->tickets, one->tickets.items, false, at(TIMEOUT));
    assert_in_range(model->users[0].lane->limit, LANE_FLOOR, LANE_FIRST / 3);
}

int main(void) {
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_replica_stays_at_work_behind_a_short_queue),
        TEST(the_queue_shrinks_when_the_replica_slows_down),
        TEST(a_latecomer_gets_an_equal_share),
        TEST(a_first_answer_from_a_queue_is_not_taken_for_distance),
        TEST(distance_does_not_limit_the_rate),
        TEST(a_slow_sync_does_not_limit_the_rate),
        TEST(a_way_that_becomes_longer_is_learnt),
        TEST(a_light_load_is_served_on_a_way_that_has_become_longer),
        TEST(a_way_of_most_of_the_timeout_is_not_taken_for_a_queue),
        TEST(a_queue_that_was_taken_for_distance_gets_short_again),
        TEST(a_crowded_out_lane_that_overdraws_raises_its_threshold),
        TEST(only_lanes_in_use_lose_their_unused_credit),
        TEST(a_lane_is_not_idle_while_it_is_silent_or_has_had_a_queue),
        TEST(credit_counts_bytes_and_a_question_replaces_its_reservation),
        TEST(questions_that_time_out_cut_the_limit_before_any_answer),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
