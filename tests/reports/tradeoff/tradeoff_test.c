/* What small clusters cost and buy. */
#include "engine/base/text.h"
#include "harness/base/progress.h"
#include "harness/run/run.h"
#include "reports/tradeoff/tradeoff_files.h"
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

static void greater_quorums_take_longer(void **state) {
    (void)state;
    const struct tradeoff_row *rows = measured->rows;
    for (int i = AT_500; i <= AT_990; i++) {
        assert_true(rows[FAST].reads[i].high < rows[SAFE].reads[i].low);
        assert_true(rows[FAST].writes[i].high < rows[SAFE].writes[i].low);
    }
}

static void linearizable_writes_take_longer(void **state) {
    (void)state;
    const struct tradeoff_row *rows = measured->rows;
    assert_true(rows[DEFAULT].linearizable[A_WRITE][AT_500].low >
                rows[DEFAULT].writes[AT_500].high);
    assert_int_equal(rows[FAST].linearizable_times.count, 0);
}

static void consensus_is_measured_where_quorums_are_majorities(void **state) {
    (void)state;
    const struct tradeoff_row *usual = &measured->rows[DEFAULT], *consensus = usual->consensus;
    assert_null(measured->rows[FAST].consensus);
    assert_null(measured->rows[SAFE].consensus);
    assert_true(consensus->writes[AT_500].low > usual->writes[AT_500].high);
    /* Half of the clients are on the side without a majority. */
    assert_true(consensus->in_split[STRICT].answered.value < 0.9);
    assert_true(consensus->in_split[STRICT].answered.value > 0.2);
    assert_true(consensus->in_split[STRICT].stale.value == 0);
}

static void quorums_that_overlap_are_fresh_at_once(void **state) {
    (void)state;
    assert_true(measured->rows[DEFAULT].fresh_after.value == 0);
    assert_true(measured->rows[SAFE].fresh_after.value == 0);
}

static void sloppy_quorums_answer_more_during_faults(void **state) {
    (void)state;
    const struct tradeoff_row *safe = &measured->rows[SAFE];
    assert_true(safe->in_faults[SLOPPY].answered.value >
                safe->in_faults[STRICT].answered.value + 0.1);
    assert_true(tradeoff_answered(safe, STRICT, MOMENTS / 4).value == 1);
    assert_true(tradeoff_answered(safe, STRICT, MOMENTS / 2).value < 0.9);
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
    struct tradeoff_row rows[] = {measured->rows[FAST], measured->rows[FAST]};
    struct tradeoff pair = {.scenario = scenario, .rows = rows, .count = 2};
    rows[0].setting = quick;
    rows[1].setting = slow;
    rows[1].reads[rows->lead] = (struct interval){.value = 2e9, .low = 1e9, .high = 3e9};
    tradeoff_compare(&pair);
    assert_null(rows[0].beaten_by);
    return rows[1].beaten_by == &rows[0];
}

static void no_measurement_outweighs_a_guarantee(void **state) {
    (void)state;
    const struct tradeoff_setting one = {.n = 3, .r = 1, .w = 1}, two = {.n = 3, .r = 2, .w = 1};
    assert_true(quicker_beats(one, two));
    assert_false(quicker_beats(two, (struct tradeoff_setting){.n = 3, .r = 3, .w = 1}));
    assert_false(quicker_beats(one, (struct tradeoff_setting){.n = 3, .r = 1, .w = 2}));
    assert_false(quicker_beats(one, (struct tradeoff_setting){.n = 3, .r = 1, .w = 1, .dw = 1}));
    assert_false(quicker_beats(one, (struct tradeoff_setting){.n = 5, .r = 1, .w = 1}));
}

/* The first is quicker, and so few of its reads were seen that its interval covers everything. */
static void a_wide_interval_does_not_pass_stale_reads_off_as_no_worse(void **state) {
    (void)state;
    struct tradeoff_row rows[] = {measured->rows[FAST], measured->rows[FAST]};
    struct tradeoff pair = {.scenario = scenario, .rows = rows, .count = 2};
    rows[1].reads[rows->lead] = (struct interval){.value = 2e9, .low = 1e9, .high = 3e9};
    rows[0].in_faults[SLOPPY].stale = rows[1].in_faults[SLOPPY].stale =
        (struct interval){.high = 1, .requests = SHARE_REQUESTS_MIN};
    tradeoff_compare(&pair);
    assert_ptr_equal(rows[1].beaten_by, &rows[0]);
    assert_string_equal(rows[1].beaten_in, "has faster reads");
    rows[0].in_faults[SLOPPY].stale.value = 1;
    tradeoff_compare(&pair);
    assert_null(rows[1].beaten_by);
    rows[0].in_faults[SLOPPY].stale.value = 0;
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

/* The share of keys that have a quorum on 4 of 6 nodes: the hypergeometric distribution. */
static double share_with_quorum(uint32_t n, uint32_t quorum) {
    double share = 0;
    for (uint32_t near = quorum; near <= n; near++)
        share += ways(4, near) * ways(2, n - near) / ways(6, n);
    return share;
}

/* Four standard errors, of the requests and of how the 1,024 partitions fell on the nodes. */
static void assert_share(struct interval share, double expected) {
    double error = sqrt(expected * (1 - expected) * (1 / (double)share.requests + 1.0 / 1024));
    assert_true(share.requests > 300);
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
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        double reads = share_with_quorum(row->setting.n, row->setting.r);
        assert_share(row->in_faults[STRICT].by_kind[A_READ], reads);
        assert_share(row->in_faults[STRICT].by_kind[A_WRITE],
                     share_with_quorum(row->setting.n, row->setting.w));
        /* Half of the requests send 100 bytes to the other replicas. */
        assert_true(traffic_per_request(row->traffic) > 50 * (row->setting.n - 1));
        /* A fallback answers only for keys written during the fault: a seventh at most. */
        assert_true(row->in_faults[SLOPPY].by_kind[A_READ].value <=
                    row->in_faults[STRICT].by_kind[A_READ].value + (1 - reads) / 7);
    }
    /* With clients on both sides, R = N finds all replicas for a fifth of the keys, on one side. */
    assert_true(tradeoff->rows[0].in_split[SLOPPY].answered.value < 0.6);
    tradeoff_destroy(tradeoff);
    scenario_destroy(shipped);
    buffer_deinit(&problem);
}

static void with_clients_on_both_sides_a_setting_answers_or_is_fresh(void **state) {
    (void)state;
    const struct split_figures *fast = &measured->rows[FAST].in_split[SLOPPY];
    const struct split_figures *sure = &measured->rows[DEFAULT].in_split[STRICT];
    assert_true(fast->answered.low > sure->answered.high + 0.2);
    assert_true(fast->stale.low > 0.2);
    /* Without fallbacks the replicas keep the hints, so staleness ends with the split too. */
    const struct split_figures *unsloppy = &measured->rows[FAST].in_split[STRICT];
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
    struct interval answered = tradeoff->rows[0].in_faults[SLOPPY].answered;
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

static void each_use_gets_a_setting_whose_writes_have_two_copies(void **state) {
    (void)state;
    for (uint32_t use = 0; use < TRADEOFF_USES; use++)
        assert_ptr_equal(tradeoff_choose(measured, use), &measured->rows[DEFAULT]);
    struct tradeoff only_fast = *measured;
    only_fast.count = 1;
    assert_null(tradeoff_choose(&only_fast, USE_SESSIONS));
}

static struct tradeoff_row answering_all(uint8_t n, uint8_t r, uint8_t w, double time) {
    struct tradeoff_row row = {
        .setting = {.n = n, .r = r, .w = w}, .traffic = {500, 1}, .lead = AT_999};
    row.reads[AT_999] = row.linearizable[A_READ][AT_999] = (struct interval){time, time, time, 1};
    for (int i = 0; i < QUORUMS * REQUEST_KINDS; i++)
        row.in_faults[i / 2].by_kind[i % 2] = (struct interval){1, 1, 1, 1000};
    return row;
}

static void each_use_gets_the_cheapest_setting_that_meets_its_need(void **state) {
    (void)state;
    enum { FIVE, MAJORITY, ONE_READ, WIDE_READ, ROWS };
    struct tradeoff_row rows[ROWS] = {[FIVE] = answering_all(5, 3, 3, 2),
                                      [MAJORITY] = answering_all(3, 2, 2, 4),
                                      [ONE_READ] = answering_all(3, 1, 2, 3),
                                      [WIDE_READ] = answering_all(5, 4, 2, 1)};
    struct tradeoff tradeoff = {.scenario = scenario, .rows = rows, .count = ROWS};
    /* Five copies are quicker, and not worth their disks. */
    assert_ptr_equal(tradeoff_choose(&tradeoff, USE_CART), &rows[MAJORITY]);
    assert_ptr_equal(tradeoff_choose(&tradeoff, USE_SESSIONS), &rows[ONE_READ]);
    assert_ptr_equal(tradeoff_choose(&tradeoff, USE_ORDERS), &rows[MAJORITY]);
    /* A difference within the intervals is no reason to leave the default. */
    rows[MAJORITY].is_default = true;
    rows[MAJORITY].reads[AT_999].low = 3;
    assert_ptr_equal(tradeoff_choose(&tradeoff, USE_SESSIONS), &rows[MAJORITY]);
    rows[MAJORITY].reads[AT_999].low = 4;
    rows[ONE_READ].traffic.bytes *= 2;
    assert_ptr_equal(tradeoff_choose(&tradeoff, USE_SESSIONS), &rows[MAJORITY]);
    /* They are once three are shown to miss the need, and not before. */
    struct interval *writes = &rows[MAJORITY].in_faults[SLOPPY].by_kind[A_WRITE];
    *writes = (struct interval){0.98, 0.9, 0.995, 1000};
    assert_ptr_equal(tradeoff_choose(&tradeoff, USE_CART), &rows[MAJORITY]);
    writes->high = 0.985;
    assert_ptr_equal(tradeoff_choose(&tradeoff, USE_CART), &rows[WIDE_READ]);
    /* Two writes of two in five need not meet, so that is not linearizable. */
    rows[MAJORITY].setting.w = 1;
    assert_ptr_equal(tradeoff_choose(&tradeoff, USE_ORDERS), &rows[FIVE]);
}

static void a_cart_needs_the_read_before_its_write(void **state) {
    (void)state;
    struct tradeoff_row rows[] = {answering_all(3, 2, 2, 1), answering_all(5, 3, 3, 2)};
    struct tradeoff tradeoff = {.scenario = scenario, .rows = rows, .count = 2};
    rows[0].in_faults[SLOPPY].by_kind[A_READ] = (struct interval){0.8, 0.75, 0.85, 1000};
    assert_ptr_equal(tradeoff_choose(&tradeoff, USE_CART), &rows[1]);
}

static void the_order_book_has_a_point_of_its_own_at_its_own_latency(void **state) {
    (void)state;
    struct tradeoff_row row = answering_all(3, 2, 2, 1e6);
    struct tradeoff tradeoff = {.scenario = scenario, .rows = &row, .count = 1};
    struct buffer text = {0};
    row.linearizable[A_WRITE][AT_999] = (struct interval){7e6, 7e6, 7e6, 1};
    tradeoff_points_table(&tradeoff, &text);
    buffer_put_u8(&text, 0);
    assert_non_null(strstr((const char *)text.data,
                           ",1.000000,1,1,3,1,R=2 W=2: cart + sessions\n"
                           "R=2 W=2,0.000000,0.000000,0.000000,8.000000,8.000000,8.000000,"
                           "8.000000,1,1,3,1,R=2 W=2 strict: orders\n"));
    buffer_deinit(&text);
}

static void the_advised_order_book_keeps_a_write_through_a_power_loss(void **state) {
    (void)state;
    struct buffer keyspaces = {0}, text = {0}, problem = {0};
    struct run_result result;
    tradeoff_append_keyspaces(measured, &keyspaces);
    text_append(&text, "name: orders\nduration: 6s\ndisk: {unsynced: lost}\n"
                       "clients: [{name: shop, key_prefix: \"order:\", retries: 3}]\n"
                       "faults: [{at: 2210ms, for: 1s, kind: crash, how: power, nodes: all}]\n"
                       "operations:\n"
                       "  - {at: 2200ms, client: shop1, set: \"order:1\", reply: ok}\n"
                       "  - {at: 5s, client: shop1, get: \"order:1\", reply: value}\n"
                       "cluster:\n  keyspaces:\n");
    buffer_put_u8(&keyspaces, 0);
    text_append(&text, strstr((const char *)keyspaces.data, "  - {name: orders"));
    struct scenario *orders = scenario_load_bytes(buffer_bytes(&text), "orders.yaml", &problem);
    if (orders == NULL)
        fail_msg("%.*s", (int)problem.size, (const char *)problem.data);
    struct run *run = run_create(orders, 1);
    run_execute(run, INSTANT_NEVER, &result);
    if (result.status != RUN_PASSED)
        fail_msg("%s", result.sentence);
    run_destroy(run);
    scenario_destroy(orders);
    buffer_deinit(&keyspaces);
    buffer_deinit(&text);
    buffer_deinit(&problem);
}

/* During a fault that leaves no quorum hardly a read is answered, and one is not "100 %". */
static void what_was_not_read_is_not_called_stale(void **state) {
    (void)state;
    struct tradeoff_row row = measured->rows[SAFE];
    const struct tally tallies[] = {{.hits = 20, .all = 40}, {.hits = 1, .all = 1}};
    for (uint32_t i = 0; i < 2; i++) {
        struct buffer sentence = {0};
        row.in_faults[STRICT].stale = share_of(&tallies[i], 1);
        tradeoff_append_sentence(measured, &row, &sentence);
        buffer_put_u8(&sentence, 0);
        assert_int_equal(strstr((const char *)sentence.data, "of reads stale") != NULL, i == 0);
        buffer_deinit(&sentence);
    }
}

static void the_same_seeds_give_the_same_figures(void **state) {
    (void)state;
    struct tradeoff *once = measure_on(scenario, SETTINGS, 1, 2);
    struct tradeoff *again = measure_on(scenario, SETTINGS, 1, 2);
    for (uint32_t i = 0; i < once->count; i++) {
        assert_int_equal(once->rows[i].operations, again->rows[i].operations);
        assert_memory_equal(once->rows[i].reads, again->rows[i].reads, sizeof once->rows[i].reads);
        assert_memory_equal(once->rows[i].in_faults, again->rows[i].in_faults,
                            sizeof once->rows[i].in_faults);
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
    struct tradeoff_row row = {
        .setting = {.n = 3, .r = 1, .w = 1}, .lead = AT_999, .fresh_after = {.value = 2.04e6}};
    struct tradeoff tradeoff = {.scenario = scenario, .rows = &row, .count = 1};
    struct buffer text = {0};
    row.reads[AT_999].value = 0.7e6;
    row.writes[AT_999].value = 12.34e6;
    row.in_faults[SLOPPY].answered.value = 0.99899; /* never rounded up */
    row.in_faults[SLOPPY].stale = (struct interval){.value = 0.02, .requests = 50};
    row.in_faults[STRICT].answered.value = 1;
    tradeoff_append_name(&tradeoff, &row, &text);
    text_append(&text, ": ");
    tradeoff_append_sentence(&tradeoff, &row, &text);
    buffer_put_u8(&text, 0);
    assert_string_equal((const char *)text.data,
                        "R=1 W=1: 99.9 % of reads take at most 0.70 ms, of writes 12.3 ms; 99.9 % "
                        "of reads are fresh 2.0 ms after the write; while n4 is cut off, 99.8 % of "
                        "requests are answered, 2.0 % of reads stale (100 % with sloppy: false).");
    buffer_deinit(&text);
}

/* No two figures are the same number, so that none comes under another's name. */
static void each_column_has_what_its_name_says(void **state) {
    (void)state;
    char directory[] = "/tmp/dunlin-tradeoff-XXXXXX", path[64], lines[2][4096];
    struct tradeoff_row row = {.setting = {.n = 3, .r = 1, .w = 2}, .operations = 5};
    struct tradeoff one = {.scenario = scenario, .rows = &row, .count = 1};
    struct {
        const char *name;
        struct interval *figure;
        double unit;
    } columns[] = {{"read_p999_ms", &row.reads[AT_999], 1e6},
                   {"write_p999_ms", &row.writes[AT_999], 1e6},
                   {"fresh_after_ms", &row.fresh_after, 1e6},
                   {"sloppy_answered", &row.in_faults[SLOPPY].answered, 1},
                   {"sloppy_reads", &row.in_faults[SLOPPY].by_kind[A_READ], 1},
                   {"sloppy_writes", &row.in_faults[SLOPPY].by_kind[A_WRITE], 1},
                   {"sloppy_stale", &row.in_faults[SLOPPY].stale, 1},
                   {"strict_answered", &row.in_faults[STRICT].answered, 1},
                   {"strict_reads", &row.in_faults[STRICT].by_kind[A_READ], 1},
                   {"strict_writes", &row.in_faults[STRICT].by_kind[A_WRITE], 1},
                   {"strict_stale", &row.in_faults[STRICT].stale, 1}};
    enum { COLUMNS = sizeof columns / sizeof columns[0] };
    for (uint32_t i = 0; i < COLUMNS; i++)
        *columns[i].figure = (struct interval){.value = (10 * i + 1) * columns[i].unit,
                                               .low = (10 * i + 2) * columns[i].unit,
                                               .high = (10 * i + 3) * columns[i].unit};
    assert_non_null(mkdtemp(directory));
    assert_true(tradeoff_write_tables(&one, directory));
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
    static struct tradeoff_row rows[N_MAX * N_MAX];
    char directory[] = "/tmp/tradeoff_test.XXXXXX", command[64];
    assert_non_null(mkdtemp(directory));
    for (uint8_t n = 1; n <= N_MAX; n++) {
        struct tradeoff all = {.scenario = scenario, .rows = rows, .count = (uint32_t)n * n};
        for (uint32_t i = 0; i < all.count; i++) {
            struct tradeoff_setting setting = {
                .n = n, .r = (uint8_t)(i / n + 1), .w = (uint8_t)(i % n + 1)};
            rows[i] = measured->rows[tradeoff_setting_has_majorities(&setting) ? DEFAULT
                                     : tradeoff_setting_overlaps(&setting)     ? SAFE
                                                                               : FAST];
            rows[i].setting = setting;
        }
        tradeoff_compare(&all);
        assert_true(tradeoff_write(&all, directory));
    }
    snprintf(command, sizeof command, "rm -r %s", directory);
    assert_int_equal(system(command), 0);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(greater_quorums_take_longer),
        cmocka_unit_test(linearizable_writes_take_longer),
        cmocka_unit_test(consensus_is_measured_where_quorums_are_majorities),
        cmocka_unit_test(quorums_that_overlap_are_fresh_at_once),
        cmocka_unit_test(sloppy_quorums_answer_more_during_faults),
        cmocka_unit_test(only_a_setting_that_is_worse_in_something_and_better_in_nothing_is_beaten),
        cmocka_unit_test(no_measurement_outweighs_a_guarantee),
        cmocka_unit_test(with_clients_on_both_sides_a_setting_answers_or_is_fresh),
        cmocka_unit_test(a_request_that_succeeds_after_failover_is_answered),
        cmocka_unit_test(each_use_gets_a_setting_whose_writes_have_two_copies),
        cmocka_unit_test(each_use_gets_the_cheapest_setting_that_meets_its_need),
        cmocka_unit_test(a_cart_needs_the_read_before_its_write),
        cmocka_unit_test(the_order_book_has_a_point_of_its_own_at_its_own_latency),
        cmocka_unit_test(the_advised_order_book_keeps_a_write_through_a_power_loss),
        cmocka_unit_test(a_wide_interval_does_not_pass_stale_reads_off_as_no_worse),
        cmocka_unit_test(the_shipped_workload_is_answered_as_the_closed_formula_says),
        cmocka_unit_test(what_was_not_read_is_not_called_stale),
        cmocka_unit_test(each_column_has_what_its_name_says),
        cmocka_unit_test(every_plot_is_drawn_for_every_n),
        cmocka_unit_test(the_same_seeds_give_the_same_figures),
        cmocka_unit_test(only_rows_that_want_more_runs_get_them_and_at_most_as_many_as_they_had),
        cmocka_unit_test(a_sentence_says_what_a_setting_costs_and_buys),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
