/* What small clusters cost and buy. */
#include "engine/base/text.h"
#include "harness/base/progress.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "reports/tradeoff/tradeoff_words.h"
#include "server/text/quoting.h"

#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

/* scenarios/tradeoff.yaml */
extern const char TRADEOFF_SCENARIO[];

static const char SCENARIO[] =
    "name: small\n"
    "duration: 12s\n"
    "cluster: {nodes: 4}\n"
    "clients: [{count: 20, nodes: n1 n2 n3, rate: 60, start: 1s, keys: 8,\n"
    "           mix: {read: 1, set: 1}}]\n"
    "faults: [{at: 4s, for: 6s, kind: partition, groups: [n1 n2 n3 client, n4]}]\n"
    "tradeoff: {faults_mean: n4 is cut off}\n";

enum { FAST, DEFAULT, SAFE, SETTINGS_COUNT };
static const struct tradeoff_setting SETTINGS[] = {[FAST] = {.n = 3, .r = 1, .w = 1},
                                                   [DEFAULT] = {.n = 3, .r = 2, .w = 2},
                                                   [SAFE] = {.n = 3, .r = 3, .w = 3}};

static struct scenario *scenario;
static struct tradeoff *measured;

static struct tradeoff *measure_on(const struct scenario *on,
                                   const struct tradeoff_setting *settings, uint32_t count,
                                   uint32_t runs) {
    struct progress progress;
    struct tradeoff *tradeoff = tradeoff_create(on, settings, count);
    progress_begin(&progress, 0);
    tradeoff_want(tradeoff, runs);
    tradeoff_measure(tradeoff, 1, &progress);
    tradeoff_sum_up(tradeoff);
    return tradeoff;
}

static struct tradeoff *measure(uint32_t runs) {
    return measure_on(scenario, SETTINGS, SETTINGS_COUNT, runs);
}

static int set_up(void **state) {
    (void)state;
    struct buffer problem = {0};
    scenario = scenario_load_bytes(bytes_of_text(SCENARIO), "small.yaml", &problem);
    assert_non_null(scenario);
    buffer_deinit(&problem);
    measured = measure(5);
    return 0;
}

static int tear_down(void **state) {
    (void)state;
    tradeoff_destroy(measured);
    scenario_destroy(scenario);
    return 0;
}

static const struct fault_figures *figures_of(const struct tradeoff_row *row,
                                              enum keyspace_mode mode, enum during during) {
    return &row->as[mode]->during[during];
}

static void greater_quorums_take_longer(void **state) {
    (void)state;
    const struct tradeoff_row *rows = measured->rows;
    for (int i = AT_500; i <= AT_990; i++) {
        assert_true(rows[FAST].reads[i].high < rows[SAFE].reads[i].low);
        assert_true(rows[FAST].writes[i].high < rows[SAFE].writes[i].low);
    }
}

static void strict_writes_take_longer(void **state) {
    (void)state;
    const struct tradeoff_row *rows = measured->rows;
    assert_true(rows[DEFAULT].as[MODE_STRICT]->writes[AT_500].low >
                rows[DEFAULT].writes[AT_500].high);
    assert_null(rows[FAST].as[MODE_STRICT]);
}

static void consensus_is_measured_where_quorums_are_majorities(void **state) {
    (void)state;
    const struct tradeoff_row *usual = &measured->rows[DEFAULT];
    const struct tradeoff_row *consensus = usual->as[MODE_LINEARIZABLE];
    assert_null(measured->rows[FAST].as[MODE_LINEARIZABLE]);
    assert_null(measured->rows[SAFE].as[MODE_LINEARIZABLE]);
    assert_true(consensus->writes[AT_500].low > usual->writes[AT_500].high);
    /* Half of the clients are on the side without a majority. */
    assert_true(consensus->during[DURING_PARTITION].answered.value < 0.9);
    assert_true(consensus->during[DURING_PARTITION].answered.value > 0.2);
    assert_true(consensus->during[DURING_PARTITION].stale.value == 0);
}

static void quorums_that_overlap_are_fresh_at_once(void **state) {
    (void)state;
    assert_true(measured->rows[DEFAULT].fresh_after.value == 0);
    assert_true(measured->rows[SAFE].fresh_after.value == 0);
}

static void sloppy_quorums_answer_more_during_faults(void **state) {
    (void)state;
    const struct tradeoff_row *safe = &measured->rows[SAFE];
    struct interval before, during, stale;
    assert_true(figures_of(safe, MODE_SLOPPY, DURING_OWN_FAULTS)->answered.value >
                figures_of(safe, MODE_NOT_SLOPPY, DURING_OWN_FAULTS)->answered.value + 0.1);
    tradeoff_shares_at(safe->as[MODE_NOT_SLOPPY], DURING_OWN_FAULTS, MOMENTS / 4, &before, &stale);
    tradeoff_shares_at(safe->as[MODE_NOT_SLOPPY], DURING_OWN_FAULTS, MOMENTS / 2, &during, &stale);
    assert_true(before.value == 1);
    assert_true(during.value < 0.9);
}

static void
only_a_setting_that_is_worse_in_something_and_better_in_nothing_is_beaten(void **state) {
    (void)state;
    assert_null(measured->rows[FAST].beaten_by);
    assert_null(measured->rows[DEFAULT].beaten_by);
    assert_null(measured->rows[SAFE].beaten_by);
}

/* Both have the same answers in faults, and the first is quicker. */
static bool quicker_beats(struct tradeoff_setting quick, struct tradeoff_setting slow) {
    struct tradeoff *pair = tradeoff_create(scenario, (struct tradeoff_setting[]){quick, slow}, 2);
    for (uint32_t i = 0; i < pair->count; i++)
        pair->rows[i].reads[pair->lead] = interval_exactly(i == 1 ? 2e6 : 1e6);
    tradeoff_compare(pair);
    assert_null(pair->rows[0].beaten_by);
    bool beats = pair->rows[1].beaten_by == &pair->rows[0];
    tradeoff_destroy(pair);
    return beats;
}

static void no_measurement_outweighs_a_guarantee(void **state) {
    (void)state;
    const struct tradeoff_setting one = {.n = 3, .r = 1, .w = 1}, two = {.n = 3, .r = 2, .w = 1};
    assert_true(quicker_beats(one, two));
    assert_false(quicker_beats(two, (struct tradeoff_setting){.n = 3, .r = 3, .w = 1}));
    assert_false(quicker_beats(one, (struct tradeoff_setting){.n = 3, .r = 1, .w = 2}));
    assert_false(quicker_beats(one, (struct tradeoff_setting){.n = 3, .r = 1, .w = 1, .dw = 1}));
    assert_false(quicker_beats(one, (struct tradeoff_setting){.n = 4, .r = 1, .w = 1}));
}

/* The first is quicker, and so few of its reads were seen that its interval covers everything. */
static void a_wide_interval_does_not_pass_stale_reads_off_as_no_worse(void **state) {
    (void)state;
    struct tradeoff_row rows[] = {measured->rows[FAST], measured->rows[FAST]};
    struct tradeoff pair = {.scenario = scenario, .rows = rows, .count = 2};
    rows[1].reads[pair.lead] = (struct interval){.value = 2e9, .low = 1e9, .high = 3e9};
    rows[0].during[DURING_OWN_FAULTS].stale = rows[1].during[DURING_OWN_FAULTS].stale =
        (struct interval){.high = 1, .requests = SHARE_REQUESTS_MIN};
    tradeoff_compare(&pair);
    assert_ptr_equal(rows[1].beaten_by, &rows[0]);
    assert_string_equal(rows[1].beaten_in, "has faster reads");
    rows[0].during[DURING_OWN_FAULTS].stale.value = 1;
    tradeoff_compare(&pair);
    assert_null(rows[1].beaten_by);
    rows[0].during[DURING_OWN_FAULTS].stale.value = 0;
    rows[0].traffic.bytes *= 2;
    tradeoff_compare(&pair);
    assert_null(rows[1].beaten_by);
}

static double ways(uint32_t of, uint32_t chosen) {
    double count = 1;
    for (uint32_t i = 0; i < chosen; i++)
        count *= ((double)of - i) / (i + 1);
    return count;
}

/* The share of keys that have a quorum on `up` of 6 nodes: the hypergeometric distribution. */
static double share_with_quorum(uint32_t up, uint32_t n, uint32_t quorum) {
    double share = 0;
    for (uint32_t near = quorum; near <= n; near++)
        share += ways(up, near) * ways(6 - up, n - near) / ways(6, n);
    return share;
}

/* Four standard errors, of the requests and of how the 1,024 partitions fell on the nodes. */
static void assert_share(struct interval share, double expected) {
    double error = sqrt(expected * (1 - expected) * (1 / (double)share.requests + 1.0 / 1024));
    assert_true(share.requests > 200);
    if (fabs(share.value - expected) > 4 * error)
        fail_msg("%.3f are answered, and the formula says %.3f", share.value, expected);
}

static void the_shipped_workload_is_answered_as_the_closed_formula_says(void **state) {
    (void)state;
    static const struct tradeoff_setting QUORUMS_TRIED[] = {
        {.n = 3, .r = 3, .w = 1}, {.n = 3, .r = 2, .w = 1}, {.n = 5, .r = 1, .w = 4}};
    struct buffer problem = {0};
    struct scenario *shipped =
        scenario_load_bytes(bytes_of_text(TRADEOFF_SCENARIO), "tradeoff.yaml", &problem);
    assert_non_null(shipped);
    struct tradeoff *tradeoff = measure_on(shipped, QUORUMS_TRIED, 3, 1);
    for (uint32_t i = 0; i < tradeoff->setting_count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        const struct fault_figures *own = figures_of(row, MODE_NOT_SLOPPY, DURING_OWN_FAULTS);
        double reads = share_with_quorum(4, row->setting.n, row->setting.r);
        assert_share(own->by_kind[A_READ], reads);
        assert_share(own->by_kind[A_WRITE], share_with_quorum(4, row->setting.n, row->setting.w));
        assert_share(figures_of(row, MODE_NOT_SLOPPY, DURING_NODE_DOWN)->by_kind[A_READ],
                     share_with_quorum(5, row->setting.n, row->setting.r));
        /* Half of the requests send 100 bytes to the other replicas. */
        assert_true(traffic_per_request(row->traffic) > 50 * (row->setting.n - 1));
        /* A fallback answers only for keys written during the fault: a seventh at most. */
        assert_true(row->during[DURING_OWN_FAULTS].by_kind[A_READ].value <=
                    own->by_kind[A_READ].value + (1 - reads) / 7);
    }
    /* With clients on both sides, R = N finds all replicas for a fifth of the keys, on one side. */
    assert_true(tradeoff->rows[0].during[DURING_PARTITION].answered.value < 0.6);
    tradeoff_destroy(tradeoff);
    scenario_destroy(shipped);
    buffer_deinit(&problem);
}

static void with_clients_on_both_sides_a_setting_answers_or_is_fresh(void **state) {
    (void)state;
    const struct fault_figures *fast = &measured->rows[FAST].during[DURING_PARTITION];
    const struct fault_figures *sure =
        figures_of(&measured->rows[DEFAULT], MODE_NOT_SLOPPY, DURING_PARTITION);
    assert_true(fast->answered.low > sure->answered.high + 0.2);
    assert_true(fast->stale.low > 0.2);
    /* Without fallbacks the replicas keep the hints, so staleness ends with the split too. */
    const struct fault_figures *unsloppy =
        figures_of(&measured->rows[FAST], MODE_NOT_SLOPPY, DURING_PARTITION);
    assert_true(unsloppy->stale_after.value < unsloppy->stale.value / 10);
    assert_true(sure->stale.requests > 100 && sure->stale.value == 0 && sure->last_stale == 0);
}

static double answered_during(const char *fault, const char *failover) {
    struct buffer text = {0}, problem = {0};
    append_format(&text,
                  "name: down\nduration: 16s\nfaults: [{at: 2s, for: 12s, %s}]\n"
                  "clients: [{count: 20, node: any, rate: 10, start: 1s, failover: %s}]\n",
                  fault, failover);
    struct scenario *down = scenario_load_bytes(buffer_bytes(&text), "down.yaml", &problem);
    assert_non_null(down);
    struct tradeoff *tradeoff = measure_on(down, &SETTINGS[FAST], 1, 1);
    struct interval answered = tradeoff->rows[0].during[DURING_OWN_FAULTS].answered;
    assert_true(answered.requests >= 15);
    tradeoff_destroy(tradeoff);
    scenario_destroy(down);
    buffer_deinit(&text);
    buffer_deinit(&problem);
    return answered.value;
}

static void a_request_that_succeeds_after_failover_is_answered(void **state) {
    (void)state;
    assert_true(answered_during("kind: crash, nodes: n3, how: kill", "true") == 1);
    assert_true(answered_during("kind: partition, groups: [n3, n1 n2 client]", "true") == 1);
    assert_true(answered_during("kind: crash, nodes: n3, how: kill", "false") < 0.85);
    assert_true(answered_during("kind: partition, groups: [all, client]", "true") == 0);
}

static void the_same_seeds_give_the_same_figures(void **state) {
    (void)state;
    struct tradeoff *once = measure_on(scenario, SETTINGS, 1, 2);
    struct tradeoff *again = measure_on(scenario, SETTINGS, 1, 2);
    for (uint32_t i = 0; i < once->count; i++) {
        assert_int_equal(once->rows[i].operations, again->rows[i].operations);
        assert_memory_equal(once->rows[i].reads, again->rows[i].reads, sizeof once->rows[i].reads);
        assert_memory_equal(once->rows[i].during, again->rows[i].during,
                            sizeof once->rows[i].during);
    }
    tradeoff_destroy(once);
    tradeoff_destroy(again);
}

static void only_rows_that_want_more_runs_get_them_and_at_most_as_many_as_they_had(void **state) {
    (void)state;
    struct progress progress;
    struct tradeoff *tradeoff = measure(1);
    assert_false(tradeoff_is_certain(tradeoff));
    tradeoff_want(tradeoff, 1);
    assert_true(tradeoff_is_certain(tradeoff));
    tradeoff->rows[FAST].wanted = 100;
    progress_begin(&progress, 0);
    tradeoff_measure(tradeoff, 1, &progress);
    assert_int_equal(tradeoff->rows[FAST].runs, 2);
    assert_int_equal(tradeoff->rows[SAFE].runs, 1);
    assert_false(tradeoff_is_certain(tradeoff));
    tradeoff_destroy(tradeoff);
}

static void a_sentence_says_what_a_setting_costs_and_buys(void **state) {
    (void)state;
    struct tradeoff *tradeoff = tradeoff_create(scenario, SETTINGS, 1);
    struct tradeoff_row *row = tradeoff->rows;
    struct buffer text = {0};
    tradeoff_sum_up(tradeoff);
    tradeoff->lead = AT_999;
    row->fresh_after = interval_exactly(2.04e6);
    row->reads[AT_999] = interval_exactly(0.7e6);
    row->writes[AT_999] = interval_exactly(12.34e6);
    row->during[DURING_NODE_DOWN].answered = interval_exactly(1);
    row->during[DURING_OWN_FAULTS].answered = interval_exactly(0.99899); /* never rounded up */
    row->during[DURING_OWN_FAULTS].stale = interval_exactly(0.02);
    tradeoff_append_measured(tradeoff, row, &text);
    buffer_put_u8(&text, 0);
    assert_string_equal(
        (const char *)text.data,
        "99.9 % of reads take at most 0.70 ms, of writes 12.3 ms; 99.9 % of reads are fresh 2.0 ms "
        "after the write. While one node is down, 100 % of requests are answered. With clients on "
        "both sides while 1 of 4 nodes is cut off, there are too few samples. While n4 is cut off, "
        "99.8 % of requests are answered, and 2 % of reads are stale a second after a write.");
    buffer_deinit(&text);
    tradeoff_destroy(tradeoff);
}

/* No two figures are the same number, so that none comes under another's name. */
static void each_column_has_what_its_name_says(void **state) {
    (void)state;
    char directory[] = "/tmp/dunlin-tradeoff-XXXXXX", path[64], lines[2][8192];
    struct tradeoff *one = tradeoff_create(scenario, SETTINGS, 1);
    struct tradeoff_row *row = one->rows;
    struct fault_figures *sloppy = &row->during[DURING_OWN_FAULTS];
    struct fault_figures *strict = &row->as[MODE_NOT_SLOPPY]->during[DURING_OWN_FAULTS];
    tradeoff_sum_up(one);
    struct {
        const char *name;
        struct interval *figure;
        double unit;
    } columns[] = {{"read_p999_ms", &row->reads[AT_999], 1e6},
                   {"write_p999_ms", &row->writes[AT_999], 1e6},
                   {"fresh_after_ms", &row->fresh_after, 1e6},
                   {"sloppy_answered", &sloppy->answered, 1},
                   {"sloppy_reads", &sloppy->by_kind[A_READ], 1},
                   {"sloppy_writes", &sloppy->by_kind[A_WRITE], 1},
                   {"sloppy_stale", &sloppy->stale, 1},
                   {"strict_answered", &strict->answered, 1},
                   {"strict_reads", &strict->by_kind[A_READ], 1},
                   {"strict_writes", &strict->by_kind[A_WRITE], 1},
                   {"strict_stale", &strict->stale, 1},
                   {"node_down_sloppy_answered", &row->during[DURING_NODE_DOWN].answered, 1},
                   {"partition_sloppy_stale", &row->during[DURING_PARTITION].stale, 1}};
    enum { COLUMNS = sizeof columns / sizeof columns[0] };
    for (uint32_t i = 0; i < COLUMNS; i++)
        *columns[i].figure = (struct interval){.value = (10 * i + 1) * columns[i].unit,
                                               .low = (10 * i + 2) * columns[i].unit,
                                               .high = (10 * i + 3) * columns[i].unit};
    assert_non_null(mkdtemp(directory));
    assert_true(tradeoff_write_tables(one, directory));
    tradeoff_destroy(one);
    snprintf(path, sizeof path, "%s/settings.csv", directory);
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    for (int i = 0; i < 2; i++)
        assert_non_null(fgets(lines[i], sizeof lines[i], file));
    fclose(file);
    char *names = lines[0], *values = lines[1], *name, *value;
    uint32_t found = 0;
    while ((name = strsep(&names, ",\n")) != NULL && (value = strsep(&values, ",\n")) != NULL) {
        for (uint32_t i = 0; i < 3 * COLUMNS; i++) {
            static const char *const ENDS[] = {"", "_low", "_high"};
            char wanted[64];
            snprintf(wanted, sizeof wanted, "%s%s", columns[i / 3].name, ENDS[i % 3]);
            if (strcmp(name, wanted) != 0)
                continue;
            assert_int_equal(atoi(value), 10 * (i / 3) + 1 + i % 3);
            found++;
        }
    }
    assert_int_equal(found, 3 * COLUMNS);
    snprintf(path, sizeof path, "rm -r %s", directory);
    assert_int_equal(system(path), 0);
}

/* The figures are borrowed: it is the number of settings that shapes a plot. */
static void every_plot_is_drawn_for_every_n(void **state) {
    (void)state;
    enum { N_MAX = 9 };
    struct tradeoff_setting settings[N_MAX * N_MAX];
    char directory[] = "/tmp/tradeoff_test.XXXXXX", command[64];
    assert_non_null(mkdtemp(directory));
    for (uint8_t n = 1; n <= N_MAX; n++) {
        for (uint32_t i = 0; i < (uint32_t)n * n; i++)
            settings[i] = (struct tradeoff_setting){
                .n = n, .r = (uint8_t)(i / n + 1), .w = (uint8_t)(i % n + 1)};
        struct tradeoff *all = tradeoff_create(scenario, settings, (uint32_t)n * n);
        for (struct tradeoff_row *row = all->rows; row < all->rows + all->count; row++) {
            uint32_t like = (row->guarantees & GUARANTEE_BIT(OVERLAP)) != 0 ? SAFE : FAST;
            memcpy(row->sources, measured->rows[like].sources, sizeof row->sources);
        }
        tradeoff_sum_up(all);
        assert_true(tradeoff_write(all, directory));
        tradeoff_destroy(all);
    }
    snprintf(command, sizeof command, "rm -r %s", directory);
    assert_int_equal(system(command), 0);
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(greater_quorums_take_longer),
        cmocka_unit_test(strict_writes_take_longer),
        cmocka_unit_test(consensus_is_measured_where_quorums_are_majorities),
        cmocka_unit_test(quorums_that_overlap_are_fresh_at_once),
        cmocka_unit_test(sloppy_quorums_answer_more_during_faults),
        cmocka_unit_test(only_a_setting_that_is_worse_in_something_and_better_in_nothing_is_beaten),
        cmocka_unit_test(no_measurement_outweighs_a_guarantee),
        cmocka_unit_test(with_clients_on_both_sides_a_setting_answers_or_is_fresh),
        cmocka_unit_test(a_request_that_succeeds_after_failover_is_answered),
        cmocka_unit_test(a_wide_interval_does_not_pass_stale_reads_off_as_no_worse),
        cmocka_unit_test(the_shipped_workload_is_answered_as_the_closed_formula_says),
        cmocka_unit_test(each_column_has_what_its_name_says),
        cmocka_unit_test(every_plot_is_drawn_for_every_n),
        cmocka_unit_test(the_same_seeds_give_the_same_figures),
        cmocka_unit_test(only_rows_that_want_more_runs_get_them_and_at_most_as_many_as_they_had),
        cmocka_unit_test(a_sentence_says_what_a_setting_costs_and_buys),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
