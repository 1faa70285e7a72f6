#include "engine/base/prng.h"
#include "reports/visibility.h"

#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { RUNS = 12, READS = 2500, TRIALS = 200, RARE = 1000 };

/* Reads of which fewer and fewer miss the write: `first` per million at once, and e times fewer
 * after each `fall`. Each run's write is slower or quicker by up to `unlike` percent. */
struct curve {
    double first, fall;
    uint32_t unlike;
};

static double moment_of(const struct curve *curve) {
    return curve->fall * log(curve->first / (1e6 / RARE));
}

static struct interval measure(const struct curve *curve, struct prng *prng) {
    struct series reads = {0};
    for (uint32_t run = 0; run < RUNS; run++) {
        uint32_t percent = 100 - curve->unlike + prng_below(prng, 2 * curve->unlike + 1);
        for (uint32_t i = 0; i < READS; i++) {
            uint64_t since = prng_below(prng, 100000);
            double stale = curve->first * exp(-(double)since / (curve->fall * percent / 100));
            *LIST_ADD(&reads.values) =
                visibility_read(since, prng_below(prng, 1000000) < (uint32_t)stale);
        }
        series_end_run(&reads);
    }
    series_sort(&reads);
    struct interval moment = visibility_moment(&reads, RARE);
    series_deinit(&reads);
    return moment;
}

static uint32_t count_held(const struct curve *curve) {
    struct prng prng;
    uint32_t held = 0;
    prng_init(&prng, 3, 1);
    for (uint32_t trial = 0; trial < TRIALS; trial++) {
        struct interval moment = measure(curve, &prng);
        assert_true(moment.low <= moment.value && moment.value <= moment.high);
        held += moment.low <= moment_of(curve) && moment.high >= moment_of(curve);
    }
    return held;
}

static void intervals_hold_the_moment_in_95_of_100_cases(void **state) {
    (void)state;
    assert_in_range(count_held(&(struct curve){80000, 8000, 0}), TRIALS * 94 / 100, TRIALS);
}

static void they_also_do_when_runs_are_unlike_each_other(void **state) {
    (void)state;
    assert_in_range(count_held(&(struct curve){80000, 8000, 30}), TRIALS * 94 / 100, TRIALS);
}

static void without_a_stale_read_the_moment_is_0_and_may_be_soon_after(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 4, 1);
    struct interval moment = measure(&(struct curve){0, 8000, 0}, &prng);
    assert_true(moment.value == 0 && moment.low == 0);
    /* 3.3 % of reads would be a thousand, which can hardly all be fresh by chance. */
    assert_true(moment.high > 3300 && moment.high < 10000);
}

static void no_reads_have_no_moment(void **state) {
    (void)state;
    struct series none = {0};
    series_sort(&none);
    assert_true(visibility_moment(&none, RARE).high == 0);
    series_deinit(&none);
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(intervals_hold_the_moment_in_95_of_100_cases),
        cmocka_unit_test(they_also_do_when_runs_are_unlike_each_other),
        cmocka_unit_test(without_a_stale_read_the_moment_is_0_and_may_be_soon_after),
        cmocka_unit_test(no_reads_have_no_moment),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
