/* What small clusters cost and buy. */
#include "engine/base/prng.h"
#include "engine/base/text.h"
#include "harness/sweep/progress.h"
#include "reports/tradeoff_files.h"
#include "server/text/quoting.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static const char SCENARIO[] =
    "name: small\n"
    "duration: 12s\n"
    "cluster: {nodes: 4}\n"
    "clients: [{count: 20, nodes: n1 n2 n3, rate: 300, start: 1s, keys: 8,\n"
    "           mix: {read: 1, set: 1}}]\n"
    "faults: [{at: 4s, for: 6s, kind: partition, groups: [n1 n2 n3 client, n4]}]\n"
    "tradeoff: {faults_mean: n4 is cut off}\n";

enum { FAST, DEFAULT, SAFE, SETTINGS_COUNT };
static const struct tradeoff_setting SETTINGS[] = {[FAST] = {.n = 3, .r = 1, .w = 1},
                                                   [DEFAULT] = {.n = 3, .r = 2, .w = 2},
                                                   [SAFE] = {.n = 3, .r = 3, .w = 3}};

static struct scenario *scenario;
static struct tradeoff *measured;

static struct tradeoff *measure(uint32_t runs) {
    struct progress progress;
    struct tradeoff *tradeoff = tradeoff_create(scenario, SETTINGS, SETTINGS_COUNT);
    progress_begin(&progress, 0);
    tradeoff_want(tradeoff, runs);
    tradeoff_measure(tradeoff, 1, &progress);
    tradeoff_sum_up(tradeoff);
    return tradeoff;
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
    assert_int_equal(rows[FAST].linearizable_times[A_WRITE].values.count, 0);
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
    rows[1].reads[AT_999] = (struct interval){.value = 2e9, .low = 1e9, .high = 3e9};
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

static void with_clients_on_both_sides_a_setting_answers_or_is_fresh(void **state) {
    (void)state;
    const struct split_figures *fast = &measured->rows[FAST].in_split[SLOPPY];
    const struct split_figures *sure = &measured->rows[DEFAULT].in_split[STRICT];
    assert_true(fast->answered.low > sure->answered.high + 0.2);
    assert_true(fast->stale.low > 0.2);
    /* Without fallbacks there are no hints, so repair takes a while. */
    const struct split_figures *unhinted = &measured->rows[FAST].in_split[STRICT];
    assert_true(unhinted->last_stale > 0 && unhinted->stale_after.value > 0);
    assert_true(unhinted->stale_after.value < unhinted->stale.value);
    assert_true(sure->stale.requests > 100 && sure->stale.value == 0 && sure->last_stale == 0);
}

static double answered_during(const char *fault, const char *failover) {
    struct buffer text = {0}, problem = {0};
    struct progress progress;
    append_format(&text,
                  "name: down\nduration: 16s\nfaults: [{at: 2s, for: 12s, %s}]\n"
                  "clients: [{count: 20, node: any, rate: 10, start: 1s, failover: %s}]\n",
                  fault, failover);
    struct scenario *down = scenario_load_bytes(buffer_bytes(&text), "down.yaml", &problem);
    assert_non_null(down);
    struct tradeoff *tradeoff = tradeoff_create(down, &SETTINGS[FAST], 1);
    progress_begin(&progress, 0);
    tradeoff_want(tradeoff, 1);
    tradeoff_measure(tradeoff, 1, &progress);
    tradeoff_sum_up(tradeoff);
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

/* Of all settings with up to four copies, which answer as many requests as one another. */
static void each_use_gets_the_quickest_setting_that_keeps_its_promise(void **state) {
    (void)state;
    enum { COPIES = 4, DRAWS = 200 };
    struct tradeoff_row rows[COPIES * COPIES * COPIES];
    struct prng prng;
    prng_init(&prng, 1, 1);
    for (uint32_t draw = 0; draw < DRAWS; draw++) {
        struct tradeoff tradeoff = {.scenario = scenario, .rows = rows};
        const struct tradeoff_row *quickest[TRADEOFF_USES] = {0};
        for (uint8_t n = 1; n <= COPIES; n++) {
            for (uint32_t i = 0; i < (uint32_t)n * n; i++) {
                struct tradeoff_row *row = &rows[tradeoff.count++];
                *row = (struct tradeoff_row){
                    .setting = {.n = n, .r = (uint8_t)(1 + i / n), .w = (uint8_t)(1 + i % n)}};
                row->reads[AT_999].value = prng_below(&prng, 1000000);
                for (uint32_t use = 0; use < TRADEOFF_USES; use++) {
                    bool keeps = use == USE_SESSIONS || row->setting.r + row->setting.w > n;
                    if (keeps && row->setting.w > 1 &&
                        (quickest[use] == NULL ||
                         row->reads[AT_999].value < quickest[use]->reads[AT_999].value))
                        quickest[use] = row;
                }
            }
        }
        for (uint32_t use = 0; use < TRADEOFF_USES; use++)
            assert_ptr_equal(tradeoff_choose(&tradeoff, use), quickest[use]);
    }
}

/* During a fault that leaves no quorum no read is answered, and none is stale. */
static void what_was_not_read_is_not_called_stale(void **state) {
    (void)state;
    struct tradeoff_row row = measured->rows[SAFE];
    const struct tally tallies[] = {{.hits = 1, .all = 2}, {0}};
    for (uint32_t i = 0; i < 2; i++) {
        struct buffer sentence = {0};
        row.in_faults[STRICT].stale = share_of(&tallies[i], 1);
        tradeoff_append_sentence(measured, &row, &sentence);
        buffer_put_u8(&sentence, 0);
        assert_int_equal(strstr((const char *)sentence.data, "of reads stale") != NULL,
                         tallies[i].all > 0);
        buffer_deinit(&sentence);
    }
}

static void the_same_seeds_give_the_same_figures(void **state) {
    (void)state;
    struct tradeoff *once = measure(2), *again = measure(2);
    for (uint32_t i = 0; i < SETTINGS_COUNT; i++) {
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
    struct tradeoff_row row = {.setting = {.n = 3, .r = 1, .w = 1},
                               .fresh_after = {.value = 2.04e6}};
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
                        "requests are answered, 2.0 % of reads stale (100 % with strict quorums).");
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

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(greater_quorums_take_longer),
        cmocka_unit_test(linearizable_writes_take_longer),
        cmocka_unit_test(quorums_that_overlap_are_fresh_at_once),
        cmocka_unit_test(sloppy_quorums_answer_more_during_faults),
        cmocka_unit_test(only_a_setting_that_is_worse_in_something_and_better_in_nothing_is_beaten),
        cmocka_unit_test(no_measurement_outweighs_a_guarantee),
        cmocka_unit_test(with_clients_on_both_sides_a_setting_answers_or_is_fresh),
        cmocka_unit_test(a_request_that_succeeds_after_failover_is_answered),
        cmocka_unit_test(each_use_gets_a_setting_whose_writes_have_two_copies),
        cmocka_unit_test(each_use_gets_the_quickest_setting_that_keeps_its_promise),
        cmocka_unit_test(what_was_not_read_is_not_called_stale),
        cmocka_unit_test(each_column_has_what_its_name_says),
        cmocka_unit_test(the_same_seeds_give_the_same_figures),
        cmocka_unit_test(only_rows_that_want_more_runs_get_them_and_at_most_as_many_as_they_had),
        cmocka_unit_test(a_sentence_says_what_a_setting_costs_and_buys),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
