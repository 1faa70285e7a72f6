#include "engine/store/log/sync_timing.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* Times are milliseconds. Returns the estimate. */
static uint64_t note(struct sync_timing *timing, uint64_t write, uint64_t sync, uint64_t bytes) {
    sync_timing_note(timing, duration_of_milliseconds(write), duration_of_milliseconds(sync),
                     bytes);
    return timing->least.nanoseconds / 1000000;
}

static void a_quicker_sync_lowers_the_estimate_and_one_slow_sync_does_not_raise_it(void **state) {
    (void)state;
    struct sync_timing timing = {0};
    assert_int_equal(note(&timing, 0, 50, 1000), 50);
    assert_int_equal(note(&timing, 0, 5, 1000), 5);
    assert_int_equal(note(&timing, 0, 1200, 1000), 5);
}

static void equal_times_for_unequal_bytes_raise_it(void **state) {
    (void)state;
    struct sync_timing timing = {0};
    note(&timing, 0, 5, 1000);
    assert_int_equal(note(&timing, 0, 200, 1000), 5);
    assert_int_equal(note(&timing, 0, 210, 9000), 5);
    assert_int_equal(note(&timing, 0, 205, 5000), 205);
}

static void a_saturated_disk_does_not_raise_it(void **state) {
    (void)state;
    static const uint64_t SYNCS[][3][3] = {
        {{0, 200, 40000}, {0, 200, 40000}, {0, 200, 40000}},      /* equal batches */
        {{0, 200, 40000}, {200, 200, 80000}, {400, 200, 120000}}, /* a full cache */
        {{52, 183, 39000}, {124, 99, 25000}, {15, 240, 52000}},   /* equal sums */
    };
    for (size_t row = 0; row < sizeof SYNCS / sizeof *SYNCS; row++) {
        struct sync_timing timing = {0};
        note(&timing, 0, 5, 1000);
        for (size_t i = 0; i < 3; i++)
            assert_int_equal(note(&timing, SYNCS[row][i][0], SYNCS[row][i][1], SYNCS[row][i][2]),
                             5);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_quicker_sync_lowers_the_estimate_and_one_slow_sync_does_not_raise_it),
        cmocka_unit_test(equal_times_for_unequal_bytes_raise_it),
        cmocka_unit_test(a_saturated_disk_does_not_raise_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
