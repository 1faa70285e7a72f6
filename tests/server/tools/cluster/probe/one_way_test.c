#include "engine/base/prng.h"
#include "server/tools/cluster/probe/one_way.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

enum { MEASURED = 20000 };

/* From 40 to 60, and one in 50 up to 1,000 more. */
static double draw(struct prng *prng) {
    double way = 40 + prng_below(prng, 20000) / 1000.0;
    return prng_below(prng, 50) == 0 ? way + prng_below(prng, 1000) : way;
}

static int compare(const void *left, const void *right) {
    double a = *(const double *)left, b = *(const double *)right;
    return (a > b) - (a < b);
}

static void assert_near(double value, double wanted, double percent) {
    assert_true(value > wanted * (1 - percent / 100) && value < wanted * (1 + percent / 100));
}

static void two_ways_make_the_round_trips_that_were_measured(void **state) {
    (void)state;
    static double round_trips[MEASURED], again[MEASURED], ways[ONE_WAYS];
    struct prng prng;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < MEASURED; i++)
        round_trips[i] = draw(&prng) + draw(&prng);
    qsort(round_trips, MEASURED, sizeof(double), compare);
    one_way_find(round_trips, MEASURED, ways);
    for (uint32_t i = 0; i < MEASURED; i++)
        again[i] = ways[prng_below(&prng, ONE_WAYS)] + ways[prng_below(&prng, ONE_WAYS)];
    qsort(again, MEASURED, sizeof(double), compare);
    assert_near(again[MEASURED / 2], round_trips[MEASURED / 2], 1);
    assert_near(again[MEASURED * 9 / 10], round_trips[MEASURED * 9 / 10], 2);
    assert_near(again[MEASURED * 99 / 100], round_trips[MEASURED * 99 / 100], 10);
    /* A rare delay is on one way as long as in the round trip, not half as long. */
    assert_true(ways[ONE_WAYS - 1] > 800);
}

static void a_delay_is_found_from_times_with_it_and_times_without(void **state) {
    (void)state;
    static double plain[MEASURED], delayed[MEASURED], delays[ONE_WAYS];
    struct prng prng;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < MEASURED; i++) {
        plain[i] = draw(&prng);
        delayed[i] = draw(&prng) + (prng_below(&prng, 20) == 0 ? 330 : 30);
    }
    qsort(plain, MEASURED, sizeof(double), compare);
    qsort(delayed, MEASURED, sizeof(double), compare);
    one_way_find_delay(plain, MEASURED, delayed, MEASURED, delays);
    assert_near(delays[ONE_WAYS / 2], 30, 5);
    assert_near(delays[ONE_WAYS * 97 / 100], 330, 5);
    assert_true(delays[ONE_WAYS * 94 / 100] < 60);

    one_way_find_delay(plain, MEASURED, plain, MEASURED, delays);
    assert_true(delays[ONE_WAYS * 99 / 100] < 1);
}

static void one_measurement_is_enough_to_go_on_with(void **state) {
    (void)state;
    double ways[ONE_WAYS], round_trip = 100;
    one_way_find(&round_trip, 1, ways);
    assert_near(ways[0], 50, 1);
    assert_near(ways[ONE_WAYS - 1], 50, 1);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(two_ways_make_the_round_trips_that_were_measured),
        cmocka_unit_test(a_delay_is_found_from_times_with_it_and_times_without),
        cmocka_unit_test(one_measurement_is_enough_to_go_on_with),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
