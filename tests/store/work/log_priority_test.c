#include "engine/store/work/log_priority.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { SLICE = 256 * 1024, MILLISECOND = 1000000 };

static struct instant at(uint64_t milliseconds) {
    return (struct instant){milliseconds * MILLISECOND};
}

/* Two slices, 80 ms apart, beside one sync that a request waits for. */
static struct log_priority hold_up(const struct log_writer *log, uint64_t bytes) {
    struct log_priority priority = {0};
    log_priority_note_slice(&priority, log, bytes, at(1000));
    assert_int_equal(log_priority_due(&priority, log).nanoseconds, 0);
    log_priority_note_slice(&priority, log, bytes, at(1080));
    return priority;
}

static void slices_pause_only_if_they_may_hold_up_a_request(void **state) {
    (void)state;
    struct log_writer awaited = {.wanted = 5, .durable = 4}, unwritten = {.sent = 5, .written = 4};
    struct log_writer unsynced = {.sent = 5, .written = 5};
    struct log_priority priority = hold_up(&awaited, SLICE);
    assert_int_equal(log_priority_due(&priority, &awaited).nanoseconds, at(1240).nanoseconds);
    priority = hold_up(&unwritten, SLICE);
    assert_int_equal(log_priority_due(&priority, &unwritten).nanoseconds, at(1240).nanoseconds);
    priority = hold_up(&unsynced, SLICE);
    assert_int_equal(log_priority_due(&priority, &unsynced).nanoseconds, 0);
    priority = hold_up(&awaited, 1000);
    assert_int_equal(log_priority_due(&priority, &awaited).nanoseconds, 0);
}

static void a_pause_ends_when_the_log_has_written_as_much(void **state) {
    (void)state;
    struct log_writer log = {.wanted = 5, .durable = 4};
    struct log_priority priority = hold_up(&log, SLICE);
    log.bytes_written += SLICE - 1;
    assert_int_not_equal(log_priority_due(&priority, &log).nanoseconds, 0);
    log.bytes_written++;
    assert_int_equal(log_priority_due(&priority, &log).nanoseconds, 0);
}

static void pauses_are_bounded_and_fade_while_the_log_moves(void **state) {
    (void)state;
    struct log_writer log = {.wanted = 5, .durable = 4};
    struct log_priority priority = hold_up(&log, SLICE);
    log_priority_note_slice(&priority, &log, SLICE, at(9000));
    assert_int_equal(log_priority_due(&priority, &log).nanoseconds, at(9500).nanoseconds);
    for (uint64_t i = 1; i <= 100; i++) {
        log.durable = log.wanted++;
        log_priority_note_slice(&priority, &log, SLICE, at(9000 + 500 * i));
    }
    assert_int_equal(log_priority_due(&priority, &log).nanoseconds, 0);
}

static void a_table_is_written_in_pieces_that_the_disk_takes_in_a_moment(void **state) {
    (void)state;
    struct log_priority priority = {0};
    assert_int_equal(log_priority_write_bytes(&priority), 32 << 10);
    log_priority_note_write(&priority, 32 << 10, duration_of_milliseconds(5));
    assert_int_equal(log_priority_write_bytes(&priority), 320 << 10);
    log_priority_note_write(&priority, 100, duration_of_milliseconds(5)); /* the end of a table */
    assert_int_equal(log_priority_write_bytes(&priority), 320 << 10);
    log_priority_note_write(&priority, 320 << 10, duration_of_seconds(2));
    assert_int_equal(log_priority_write_bytes(&priority), 32 << 10);
}

static void slices_that_are_always_long_pause_although_the_log_moves(void **state) {
    (void)state;
    struct log_writer log = {.wanted = 5, .durable = 4}, idle = {0};
    struct log_priority priority = {0};
    log_priority_note_slice(&priority, &log, 32 << 10, at(1000));
    log_priority_note_write(&priority, 32 << 10, duration_of_milliseconds(160));
    struct log_priority beside_idle = priority;
    log.durable = log.wanted++;
    log_priority_note_slice(&priority, &log, 32 << 10, at(1160));
    assert_int_equal(log_priority_due(&priority, &log).nanoseconds, at(1480).nanoseconds);
    log_priority_note_slice(&beside_idle, &idle, 32 << 10, at(1160));
    assert_int_equal(log_priority_due(&beside_idle, &idle).nanoseconds, 0);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(slices_pause_only_if_they_may_hold_up_a_request),
        cmocka_unit_test(a_pause_ends_when_the_log_has_written_as_much),
        cmocka_unit_test(pauses_are_bounded_and_fade_while_the_log_moves),
        cmocka_unit_test(a_table_is_written_in_pieces_that_the_disk_takes_in_a_moment),
        cmocka_unit_test(slices_that_are_always_long_pause_although_the_log_moves),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
