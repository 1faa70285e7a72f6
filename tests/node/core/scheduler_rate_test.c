/* While a node answers requests, what it sends for repairs keeps to a rate; afterwards to none. */
#include "engine/base/setting.h"
#include "engine/node/core/scheduler.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { RATE = 8 << 20 };

struct sender {
    struct scheduler scheduler;
    struct instant now, asked_at;
    struct task task;
};

static void begin(struct sender *sender) {
    *sender = (struct sender){.now = {1000000000}};
    scheduler_init(&sender->scheduler, (struct scheduler_config){.patience = duration_of_seconds(1),
                                                                 .repair_rate = RATE});
    sender->scheduler.rate = RATE;
}

/* What goes out in one second, when a request comes every 100 ms at most, and each timeout is so
 * late as told. */
static uint64_t bytes_in_a_second(struct sender *sender, bool is_asked, struct duration late) {
    struct scheduler *scheduler = &sender->scheduler;
    struct instant end = instant_after(sender->now, duration_of_seconds(1));
    uint64_t sent = 0;
    while (instant_before(sender->now, end) && sent < (uint64_t)100 * RATE) {
        if (is_asked)
            sender->asked_at = sender->now;
        scheduler_begin_step(scheduler, sender->now, sender->asked_at, true);
        if (scheduler_next(scheduler) != NULL)
            scheduler_leave(scheduler);
        if (scheduler_delays_piece(scheduler, &sender->task, GROUP_STREAMING)) {
            sender->now = instant_after(scheduler_deadline(scheduler), late);
            continue;
        }
        scheduler_note_piece(scheduler, SCHEDULER_PIECE_BYTES);
        sent += SCHEDULER_PIECE_BYTES;
    }
    scheduler_deinit(scheduler);
    return sent;
}

static void requests_leave_repairs_so_many_bytes_a_second(void **state) {
    (void)state;
    struct sender sender;
    begin(&sender);
    uint64_t sent = bytes_in_a_second(&sender, true, (struct duration){0});
    assert_in_range(sent, RATE * 9 / 10, RATE * 11 / 10);
}

static void they_begin_slowly(void **state) {
    (void)state;
    struct sender sender;
    begin(&sender);
    sender.scheduler.rate = 0;
    uint64_t first = bytes_in_a_second(&sender, true, (struct duration){0});
    assert_in_range(first, RATE / 4, RATE / 2);
    assert_true(bytes_in_a_second(&sender, true, (struct duration){0}) > first);
}

static void a_second_after_the_last_request_only_a_set_rate_holds(void **state) {
    (void)state;
    struct sender sender;
    begin(&sender);
    (void)bytes_in_a_second(&sender, true, (struct duration){0});
    sender.now = instant_after(sender.asked_at, duration_of_seconds(1));
    assert_in_range(bytes_in_a_second(&sender, false, (struct duration){0}), RATE * 9 / 10,
                    RATE * 11 / 10);
    sender.scheduler.config.repair_rate = SETTING_AUTO;
    assert_int_equal(bytes_in_a_second(&sender, false, (struct duration){0}), 100ull * RATE);
}

static void a_pause_of_the_automatic_rate_ends_when_the_node_is_idle(void **state) {
    (void)state;
    struct sender sender;
    begin(&sender);
    struct scheduler *scheduler = &sender.scheduler;
    scheduler->config.repair_rate = SETTING_AUTO;
    scheduler_begin_step(scheduler, sender.now, sender.now, true);
    scheduler_note_piece(scheduler, 3ull * BULK_RATE_MIN);
    assert_true(scheduler_delays_piece(scheduler, &sender.task, GROUP_STREAMING));
    assert_int_equal(duration_between(sender.now, scheduler_deadline(scheduler)).nanoseconds,
                     duration_of_milliseconds(SCHEDULER_IDLE_MILLISECONDS).nanoseconds);
    scheduler_deinit(scheduler);
}

static void a_busy_machine_sends_a_quarter_and_recovers(void **state) {
    (void)state;
    struct sender sender;
    begin(&sender);
    for (int i = 0; i < 3; i++)
        (void)bytes_in_a_second(&sender, true, duration_of_milliseconds(5));
    uint64_t least = bytes_in_a_second(&sender, true, duration_of_milliseconds(5));
    assert_in_range(least, RATE / 4 * 19 / 20, RATE / 4 * 21 / 20);
    for (int i = 0; i < 60; i++)
        (void)bytes_in_a_second(&sender, true, (struct duration){0});
    assert_true(bytes_in_a_second(&sender, true, (struct duration){0}) > RATE * 9 / 10);
}

static void a_rate_below_a_piece_holds_on_average(void **state) {
    (void)state;
    enum { SECONDS = 80, LOW_RATE = SCHEDULER_PIECE_BYTES / 8 };
    struct sender sender;
    begin(&sender);
    sender.scheduler.config.repair_rate = LOW_RATE;
    uint64_t sent = 0;
    struct instant end = instant_after(sender.now, duration_of_seconds(SECONDS));
    while (instant_before(sender.now, end))
        sent += bytes_in_a_second(&sender, false, (struct duration){0});
    assert_in_range(sent, SECONDS * LOW_RATE, SECONDS * LOW_RATE + SCHEDULER_PIECE_BYTES);
}

static void no_limit_is_no_limit(void **state) {
    (void)state;
    struct sender sender;
    begin(&sender);
    sender.scheduler.config.repair_rate = 0;
    assert_int_equal(bytes_in_a_second(&sender, true, (struct duration){0}), 100ull * RATE);
}

static void the_automatic_rate_passes_any_default_unless_the_machine_is_busy(void **state) {
    (void)state;
    struct sender sender;
    begin(&sender);
    sender.scheduler.config.repair_rate = SETTING_AUTO;
    for (int i = 0; i < 4; i++)
        (void)bytes_in_a_second(&sender, true, (struct duration){0});
    assert_true(bytes_in_a_second(&sender, true, (struct duration){0}) > 8ull * BULK_RATE_MIN);
    /* This machine has let the rate reach its maximum, from which it falls for 24 rounds. */
    struct instant end = instant_after(sender.now, duration_of_seconds(3));
    while (instant_before(sender.now, end))
        (void)bytes_in_a_second(&sender, true, duration_of_milliseconds(2));
    assert_in_range(bytes_in_a_second(&sender, true, duration_of_milliseconds(2)),
                    BULK_RATE_MIN / 20 * 19, BULK_RATE_MIN / 20 * 21);
}

static void the_automatic_rate_keeps_few_bytes_on_a_short_link(void **state) {
    (void)state;
    enum { WELCOME = 8 << 20 };
    struct sender sender;
    begin(&sender);
    struct scheduler *scheduler = &sender.scheduler;
    scheduler_begin_step(scheduler, sender.now, sender.now, true);
    struct duration near = duration_of_microseconds(300), far = duration_of_milliseconds(100);
    assert_int_equal(scheduler_window(scheduler, WELCOME, near), WELCOME);
    scheduler->config.repair_rate = SETTING_AUTO;
    assert_in_range(scheduler_window(scheduler, WELCOME, near), 2 * SCHEDULER_PIECE_BYTES,
                    BULK_RATE_MIN / 100);
    assert_true(scheduler_window(scheduler, WELCOME, far) >= BULK_RATE_MIN / 10);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(requests_leave_repairs_so_many_bytes_a_second),
        cmocka_unit_test(they_begin_slowly),
        cmocka_unit_test(a_second_after_the_last_request_only_a_set_rate_holds),
        cmocka_unit_test(a_pause_of_the_automatic_rate_ends_when_the_node_is_idle),
        cmocka_unit_test(a_busy_machine_sends_a_quarter_and_recovers),
        cmocka_unit_test(a_rate_below_a_piece_holds_on_average),
        cmocka_unit_test(no_limit_is_no_limit),
        cmocka_unit_test(the_automatic_rate_passes_any_default_unless_the_machine_is_busy),
        cmocka_unit_test(the_automatic_rate_keeps_few_bytes_on_a_short_link),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
