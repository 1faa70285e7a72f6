#include "engine/node/replica/disk_forecast.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const uint64_t HOUR = 3600;

static uint64_t growth_at(struct disk_forecast *forecast, uint64_t second, uint64_t bytes,
                          uint64_t waited_seconds) {
    struct disk_sample sample = {{duration_of_seconds(second).nanoseconds}, bytes};
    return disk_forecast_growth(forecast, sample, duration_of_seconds(waited_seconds));
}

static void quiet_hours_before_the_wait_do_not_hide_the_growth(void **state) {
    (void)state;
    struct disk_forecast forecast = {0};
    for (uint64_t second = 0; second <= 5 * HOUR; second++)
        assert_int_equal(growth_at(&forecast, second, 1000, second % 60), 0);
    for (uint64_t waited = 1; waited < DISK_FORECAST_SECONDS_MIN; waited++)
        assert_int_equal(growth_at(&forecast, 5 * HOUR + waited, 1000 + 7 * waited, waited), 0);
    assert_int_equal(growth_at(&forecast, 5 * HOUR + 100, 1700, 100), 7);
}

static void a_long_wait_goes_by_its_last_two_hours(void **state) {
    (void)state;
    struct disk_forecast forecast = {0};
    uint64_t bytes = 0, growth = 0;
    for (uint64_t second = 1; second <= 12 * HOUR; second++) {
        bytes += second <= 10 * HOUR ? 5 : 300;
        growth = growth_at(&forecast, second, bytes, second);
    }
    assert_int_equal(growth, 300);
}

static void a_store_that_shrinks_has_no_growth(void **state) {
    (void)state;
    struct disk_forecast forecast = {0};
    assert_int_equal(growth_at(&forecast, 1, 9000, 1), 0);
    assert_int_equal(growth_at(&forecast, 100, 8000, 100), 0);
}

static void the_reserve_is_no_room(void **state) {
    (void)state;
    assert_int_equal(disk_forecast_seconds(10, 1000, 400), 60);
    assert_int_equal(disk_forecast_seconds(10, 300, 400), 0);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(quiet_hours_before_the_wait_do_not_hide_the_growth),
        cmocka_unit_test(a_long_wait_goes_by_its_last_two_hours),
        cmocka_unit_test(a_store_that_shrinks_has_no_growth),
        cmocka_unit_test(the_reserve_is_no_room),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
