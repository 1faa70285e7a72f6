#include "engine/base/prng.h"
#include "reports/series.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { RUNS = 12, REQUESTS = 400, TRIALS = 2000 };

static void intervals_of_shares_hold_the_truth_in_95_of_100_cases(void **state) {
    (void)state;
    struct prng prng;
    uint32_t held = 0;
    prng_init(&prng, 1, 1);
    for (uint32_t trial = 0; trial < TRIALS; trial++) {
        struct tally runs[RUNS];
        for (uint32_t i = 0; i < RUNS; i++) {
            /* A run has a share of its own, from 80 to 100 %. */
            uint32_t permille = 800 + prng_below(&prng, 201);
            runs[i] = (struct tally){.all = REQUESTS};
            for (uint32_t j = 0; j < REQUESTS; j++)
                runs[i].hits += prng_below(&prng, 1000) < permille;
        }
        struct interval share = share_of(runs, RUNS);
        held += share.low <= 0.9 && share.high >= 0.9;
    }
    assert_in_range(held, TRIALS * 93 / 100, TRIALS * 98 / 100);
}

static void a_share_of_all_is_less_certain_the_fewer_there_were(void **state) {
    (void)state;
    struct interval few = share_of(&(struct tally){.hits = 10, .all = 10}, 1);
    struct interval many = share_of(&(struct tally){.hits = 100000, .all = 100000}, 1);
    struct interval none = share_of(&(struct tally){0}, 1);
    assert_true(few.value == 1 && few.high == 1 && few.low < 0.8);
    assert_true(many.value == 1 && many.low > 0.999 && many.low < 1);
    assert_true(none.low == 0 && none.high == 1);
}

static void percentiles_are_exact_and_their_intervals_hold_the_truth(void **state) {
    (void)state;
    struct prng prng;
    uint32_t held = 0;
    prng_init(&prng, 2, 1);
    for (uint32_t trial = 0; trial < TRIALS / 4; trial++) {
        struct series series = {0};
        for (uint32_t i = 0; i < RUNS; i++) {
            for (uint32_t j = 0; j < REQUESTS; j++)
                *LIST_ADD(&series.values) = 1 + prng_below(&prng, 1000);
            series_end_run(&series);
        }
        series_sort(&series);
        struct interval percentile = series_percentile(&series, 0.9);
        held += percentile.low <= 900 && percentile.high >= 900;
        series_deinit(&series);
    }
    assert_in_range(held, TRIALS / 4 * 93 / 100, TRIALS / 4 * 99 / 100);

    struct series hundred = {0};
    for (uint32_t i = 100; i > 0; i--)
        *LIST_ADD(&hundred.values) = 1000003 * i;
    series_end_run(&hundred);
    series_sort(&hundred);
    assert_true(series_percentile(&hundred, 0.5).value == 50 * 1000003);
    assert_true(series_percentile(&hundred, 0.95).value == 95 * 1000003);
    assert_false(interval_is_known(series_percentile(&hundred, 0.99)));
    series_deinit(&hundred);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(intervals_of_shares_hold_the_truth_in_95_of_100_cases),
        cmocka_unit_test(a_share_of_all_is_less_certain_the_fewer_there_were),
        cmocka_unit_test(percentiles_are_exact_and_their_intervals_hold_the_truth),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
