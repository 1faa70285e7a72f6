/* A window in front of a server that does one request after the other, at some distance. */
#include "engine/node/coordinator/admission/window.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const uint64_t MILLISECOND = 1000000;
enum { FLIGHTS = 1 << 16, LIMIT_MIN = 4, LIMIT_FIRST = 256 };

struct server {
    struct window window;
    uint64_t now, free_at, cost, distance; /* nanoseconds */
    struct {
        struct window_ticket ticket;
        uint64_t ends;
    } flights[FLIGHTS];
    uint32_t first, last;
};

struct outcome {
    uint64_t done, slowest, kept_waiting;
};

static struct server server;

static void begin(uint64_t cost, uint64_t distance) {
    server.now = server.free_at = 1000ull * MILLISECOND;
    server.first = server.last = 0;
    server.cost = cost;
    server.distance = distance;
    window_init(&server.window, &(struct window_rules){.target = duration_of_milliseconds(250),
                                                       .threshold_max = duration_of_seconds(1),
                                                       .timeout = duration_of_seconds(2),
                                                       .limit_min = LIMIT_MIN,
                                                       .limit_first = LIMIT_FIRST});
}

static void enter(struct instant now) {
    server.free_at = (server.free_at > server.now ? server.free_at : server.now) + server.cost;
    server.flights[server.last % FLIGHTS].ticket = window_enter(&server.window, now);
    server.flights[server.last++ % FLIGHTS].ends = server.free_at + server.distance;
    assert_true(server.last - server.first < FLIGHTS);
}

/* What finds no room is dropped. */
static struct outcome offer(uint32_t per_millisecond, uint32_t milliseconds) {
    struct outcome outcome = {0};
    for (; milliseconds > 0; milliseconds--, server.now += MILLISECOND) {
        struct instant now = {server.now};
        for (; server.first < server.last &&
               server.flights[server.first % FLIGHTS].ends <= server.now;
             server.first++) {
            struct window_ticket ticket = server.flights[server.first % FLIGHTS].ticket;
            uint64_t took = server.now - ticket.at.nanoseconds;
            window_leave(&server.window, ticket, now);
            outcome.slowest = took > outcome.slowest ? took : outcome.slowest;
            outcome.done++;
        }
        for (uint32_t i = 0; i < per_millisecond; i++) {
            if (window_has_room(&server.window, now))
                enter(now);
            else
                outcome.kept_waiting++;
        }
    }
    return outcome;
}

static void below_capacity_nothing_waits(void **state) {
    (void)state;
    begin(MILLISECOND / 10, 20 * MILLISECOND);
    assert_int_equal(offer(9, 5000).kept_waiting, 0);
}

static void under_overload_the_server_is_busy_and_requests_are_timely(void **state) {
    (void)state;
    begin(MILLISECOND / 10, MILLISECOND);
    struct outcome outcome = offer(30, 10000);
    assert_true(outcome.done > 99000);
    assert_in_range(outcome.slowest, 100 * MILLISECOND, 300 * MILLISECOND);
}

static void the_limit_follows_a_server_that_slows_down_and_recovers(void **state) {
    (void)state;
    begin(MILLISECOND, MILLISECOND);
    (void)offer(3, 2000);
    server.cost = 10 * MILLISECOND;
    (void)offer(3, 8000);
    struct outcome slow = offer(3, 5000);
    assert_true(slow.done > 490 && slow.slowest < 500 * MILLISECOND);
    server.cost = MILLISECOND / 10;
    (void)offer(3, 500);
    assert_int_equal(offer(3, 1000).kept_waiting, 0);
}

/* The least limit, admitted anew in every other round, would be three times what it can do. */
static void a_server_that_is_too_slow_for_the_least_limit_works_off_its_queue(void **state) {
    (void)state;
    begin(MILLISECOND, MILLISECOND);
    (void)offer(3, 2000);
    server.cost = 400 * MILLISECOND;
    (void)offer(3, 900000);
    struct outcome slow = offer(3, 20000);
    assert_true(slow.done >= 40 && slow.slowest < 4000 * MILLISECOND);
    server.cost = MILLISECOND / 10;
    (void)offer(3, 5000);
    assert_int_equal(offer(3, 1000).kept_waiting, 0);
}

static void distance_is_not_taken_for_a_queue(void **state) {
    (void)state;
    begin(MILLISECOND / 100, 400 * MILLISECOND);
    (void)offer(2, 8000);
    assert_int_equal(offer(2, 5000).kept_waiting, 0);
}

static void the_first_answer_tells_the_distance(void **state) {
    (void)state;
    begin(MILLISECOND / 100, 1200 * MILLISECOND);
    (void)offer(2, 7000);
    assert_int_equal(offer(2, 2000).kept_waiting, 0);
}

static void a_first_request_that_times_out_tells_no_distance(void **state) {
    (void)state;
    begin(0, 2000 * MILLISECOND);
    (void)offer(10, 6000);
    assert_in_range(server.window.count, 1, LIMIT_MIN);
}

static void after_timeouts_a_longer_way_gets_more_than_probes(void **state) {
    (void)state;
    begin(0, MILLISECOND);
    (void)offer(10, 1000);
    server.distance = 2000 * MILLISECOND;
    (void)offer(10, 5000);
    server.distance = 400 * MILLISECOND;
    (void)offer(10, 3000);
    assert_true(offer(10, 4000).done >= 9ull * LIMIT_MIN);
}

static void requests_that_hang_make_room_and_jam_the_window(void **state) {
    (void)state;
    begin(0, 100000ull * MILLISECOND);
    (void)offer(10, 200);
    assert_int_equal(server.window.count, LIMIT_FIRST);
    assert_false(window_is_behind(&server.window, (struct instant){server.now}));
    (void)offer(10, 1800);
    assert_in_range(server.window.count, LIMIT_FIRST + 1, LIMIT_FIRST + 4); /* probes */
    assert_true(window_is_behind(&server.window, (struct instant){server.now}));
    assert_true(window_is_jammed(&server.window, (struct instant){server.now}));
}

static void a_free_path_holds_for_the_end_of_its_round_and_no_longer(void **state) {
    (void)state;
    begin(0, 100000ull * MILLISECOND);
    (void)offer(10, 2000);
    window_note_free_path(&server.window);
    for (int round = 0; round < 2; round++) {
        struct instant next = window_round_ends(&server.window);
        (void)window_has_room(&server.window, next);
        assert_int_equal(server.window.pace, round == 0 ? PACE_TIMELY : PACE_LATE);
    }
}

/* An answer can shorten the round, so that it ends in the instant in which another has entered. */
static void a_request_belongs_to_the_round_that_it_entered(void **state) {
    (void)state;
    begin(0, 0);
    struct instant now = {server.now};
    struct window_ticket ticket = window_enter(&server.window, now);
    server.window.round_began.nanoseconds -= 500 * MILLISECOND;
    assert_true(window_has_room(&server.window, now));
    window_abandon(&server.window, ticket);
    assert_int_equal(server.window.fresh + server.window.recent, 0);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(below_capacity_nothing_waits),
        cmocka_unit_test(under_overload_the_server_is_busy_and_requests_are_timely),
        cmocka_unit_test(the_limit_follows_a_server_that_slows_down_and_recovers),
        cmocka_unit_test(a_server_that_is_too_slow_for_the_least_limit_works_off_its_queue),
        cmocka_unit_test(distance_is_not_taken_for_a_queue),
        cmocka_unit_test(the_first_answer_tells_the_distance),
        cmocka_unit_test(a_first_request_that_times_out_tells_no_distance),
        cmocka_unit_test(after_timeouts_a_longer_way_gets_more_than_probes),
        cmocka_unit_test(a_request_belongs_to_the_round_that_it_entered),
        cmocka_unit_test(requests_that_hang_make_room_and_jam_the_window),
        cmocka_unit_test(a_free_path_holds_for_the_end_of_its_round_and_no_longer),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
