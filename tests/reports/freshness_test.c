/* The engine in the simulator behaves as Probabilistically Bounded Staleness predicts, and the
 * prediction is the published one. */
#include "reports/freshness.h"
#include "reports/visibility.h"

#include "harness/base/progress.h"
#include "harness/scenario/scenario_source.h"
#include "tests/reports/support/wars.h"
#include "tests/support/source_path.h"

#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

enum { SETTINGS = 3, TRIALS = 200000 };
/* As the groups of clients in each scenario have them. */
static const struct { uint32_t r, w; } QUORUMS[SETTINGS] = {{1, 1}, {1, 2}, {2, 1}};

/* What chance does to a right figure in one of some million cases. */
static const double ERRORS_MAX = 5;

/* --- the model against the paper -------------------------------------------------------------- */

/* The published value lies within so much of a figure whose share is known to some errors. */
static void assert_published(const double *sorted, double published, double tolerance) {
    double rare = 0.001, error = ERRORS_MAX * sqrt(rare / TRIALS);
    double low = wars_quantile(sorted, TRIALS, 1 - rare - error);
    double high = wars_quantile(sorted, TRIALS, 1 - rare + error);
    if (published < low * (1 - tolerance) || published > high * (1 + tolerance))
        fail_msg("%f was published, and the model says %f to %f", published, low, high);
}

static void the_model_says_what_was_published(void **state) {
    (void)state;
    static const struct {
        enum wars_model model;
        double published[SETTINGS][3]; /* 99.9 % of reads, of writes, and fresh after */
    } ROWS[] = {
        {WARS_SSD, {{0.65, 0.66, 1.99}, {0.65, 1.63, 1.87}, {1.63, 0.66, 0}}},
        {WARS_DISK, {{0.65, 10.98, 51.5}, {0.65, 20.97, 47.7}, {1.63, 10.98, 14.2}}},
        {WARS_YMMR, {{5.58, 10.83, 1364}, {5.61, 427.12, 1352}, {32.6, 10.73, 202}}},
        {WARS_WAN, {{3.4, 55.12, 113}, {3.4, 167.64, 0}, {151.3, 56.36, 30.2}}},
    };
    for (size_t i = 0; i < sizeof ROWS / sizeof ROWS[0]; i++) {
        for (uint32_t j = 0; j < SETTINGS; j++) {
            struct wars wars;
            wars_draw(&wars, ROWS[i].model, QUORUMS[j].r, QUORUMS[j].w, TRIALS);
            assert_published(wars.reads, ROWS[i].published[j][0], 0.03);
            assert_published(wars.writes, ROWS[i].published[j][1], 0.03);
            assert_published(wars.fresh_after, ROWS[i].published[j][2], 0.1);
            wars_forget(&wars);
        }
    }
}

/* --- the moment from which on reads are fresh ------------------------------------------------- */

/* One in 1,000 is stale after 50 ms. */
static void the_interval_of_the_moment_holds_the_truth_in_95_of_100_cases(void **state) {
    (void)state;
    enum { CASES = 200, READS = 100000, TRUTH = 50000000 };
    struct series reads = {0};
    struct prng prng;
    uint32_t held = 0;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < CASES; i++) {
        reads.values.count = reads.ends.count = 0;
        for (uint32_t j = 0; j < READS; j++) {
            uint64_t age = (uint64_t)2 * TRUTH * j / READS;
            double share = 0.001 * exp(4 - 4 * (double)age / TRUTH);
            *LIST_ADD(&reads.values) = visibility_read(age, prng_u32(&prng) < share * 4294967296.0);
        }
        series_end_run(&reads);
        series_sort(&reads);
        struct interval moment = freshness_moment(&reads, 1000);
        held += moment.low <= TRUTH && moment.high >= TRUTH;
        assert_true(moment.value > TRUTH / 2 && moment.value < 2.0 * TRUTH);
    }
    series_deinit(&reads);
    /* Within three standard errors of so many cases. */
    assert_in_range(held, CASES * 90 / 100, CASES);
}

/* --- the engine against the model ------------------------------------------------------------- */

/* Journeys of clients and writes of logs take a microsecond each, which the model does not have. */
static const double READ_COST = 0.002, WRITE_COST = 0.005;

/* As many lie below each quantile of the model as chance allows. */
static void assert_times(const struct series *times, const double *model, double cost) {
    static const double SHARES[] = {0.1, 0.5, 0.9, 0.99, 0.999};
    uint32_t count = times->values.count;
    assert_true(count > 1000);
    for (size_t i = 0; i < sizeof SHARES / sizeof SHARES[0]; i++) {
        double share = SHARES[i], below = 0, limit = wars_quantile(model, TRIALS, share) + cost;
        for (uint32_t j = 0; j < count; j++)
            below += (double)times->values.items[j] / 1e6 <= limit;
        double error = sqrt(share * (1 - share) * (1.0 / count + 1.0 / TRIALS));
        /* One more or less is no error of the engine. */
        if (fabs(below / count - share) > ERRORS_MAX * error + 1.0 / count)
            fail_msg("%f of the requests are within %f ms, and not %f", below / count, limit,
                     share);
    }
}

/* Each read misses the write with the probability that the model has for its age. */
static void assert_staleness(const struct series *reads, const double *model) {
    double stale = 0, expected = 0, variance = 0;
    for (uint32_t i = 0; i < reads->values.count; i++) {
        double age = (double)visibility_since(reads->values.items[i]) / 1e6;
        double share = wars_share_beyond(model, TRIALS, age);
        stale += visibility_is_stale(reads->values.items[i]);
        expected += share;
        variance += share * (1 - share);
    }
    if (fabs(stale - expected) > ERRORS_MAX * sqrt(variance) + 1)
        fail_msg("%f reads are stale, and not %f", stale, expected);
}

/* With few trials, and reads from the moment of the answer on, when many are stale. */
static void measure(const char *name, enum wars_model model, struct duration duration,
                    const struct duration *latest) {
    const char *path = source_path("scenarios/pbs/%s.yaml", name);
    struct buffer problem = {0};
    struct progress progress;
    struct scenario *scenario = scenario_load(path, 1, &problem);
    assert_non_null(scenario);
    assert_int_equal(scenario->group_count, SETTINGS);
    scenario->duration = duration;
    for (uint32_t i = 0; i < SETTINGS; i++)
        scenario->groups[i].read_after =
            (struct distribution){.kind = DISTRIBUTION_UNIFORM, .high = latest[i].nanoseconds};
    struct freshness *freshness = freshness_create(scenario);
    freshness->is_passive = true;
    progress_begin(&progress, 1);
    freshness_measure(freshness, 1, 1, &progress);
    assert_int_equal(freshness->failed, 0);
    for (uint32_t i = 0; i < SETTINGS; i++) {
        struct wars wars;
        wars_draw(&wars, model, QUORUMS[i].r, QUORUMS[i].w, TRIALS);
        assert_times(&freshness->groups[i].read_times, wars.reads, READ_COST);
        assert_times(&freshness->groups[i].write_times, wars.writes, WRITE_COST);
        assert_staleness(&freshness->groups[i].reads, wars.fresh_after);
        wars_forget(&wars);
    }
    freshness_destroy(freshness);
    scenario_destroy(scenario);
}

static void replicas_on_ssds_are_as_quick_and_as_stale_as_the_model(void **state) {
    (void)state;
    const struct duration latest[] = {{1000000}, {1000000}, {500000}};
    measure("lnkd_ssd", WARS_SSD, duration_of_milliseconds(3250), latest);
}

static void replicas_on_disks_are_as_quick_and_as_stale_as_the_model(void **state) {
    (void)state;
    const struct duration latest[] = {{25000000}, {25000000}, {10000000}};
    measure("lnkd_disk", WARS_DISK, duration_of_seconds(8), latest);
}

static void replicas_with_a_long_tail_are_as_quick_and_as_stale_as_the_model(void **state) {
    (void)state;
    const struct duration latest[] = {{500000000}, {500000000}, {100000000}};
    measure("ymmr", WARS_YMMR, duration_of_seconds(160), latest);
}

static void replicas_in_three_data_centres_are_as_quick_and_as_stale_as_the_model(void **state) {
    (void)state;
    const struct duration latest[] = {{100000000}, {10000000}, {30000000}};
    measure("wan", WARS_WAN, duration_of_seconds(27), latest);
}

/* TIER deep */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_model_says_what_was_published),
        cmocka_unit_test(the_interval_of_the_moment_holds_the_truth_in_95_of_100_cases),
        cmocka_unit_test(replicas_on_ssds_are_as_quick_and_as_stale_as_the_model),
        cmocka_unit_test(replicas_on_disks_are_as_quick_and_as_stale_as_the_model),
        cmocka_unit_test(replicas_with_a_long_tail_are_as_quick_and_as_stale_as_the_model),
        cmocka_unit_test(replicas_in_three_data_centres_are_as_quick_and_as_stale_as_the_model),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
