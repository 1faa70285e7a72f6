/* Work, volume and backlogs, as whole runs show them. */
#include "harness/judge/record/trend.h"
#include "harness/run/run.h"
#include "tests/harness/support/scenario_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#define ALONE "nodes: 1, keyspace: {n: 1, r: 1, w: 1}"
#define SMALL_STORE "store: {memtable: 32KiB, table: 32KiB, log_segment: 32KiB}"

__attribute__((format(printf, 1, 2))) static struct run_result run_of(const char *format, ...) {
    char text[1024] = "name: load\n", problem[256];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text + strlen(text), sizeof text - strlen(text), format, arguments);
    va_end(arguments);
    struct scenario *scenario = scenario_text_load(text, problem, sizeof problem);
    if (scenario == NULL)
        fail_msg("%s", problem);
    struct run_result result;
    struct run *run = run_create(scenario, 1);
    run_execute(run, INSTANT_NEVER, &result);
    run_destroy(run);
    scenario_destroy(scenario);
    return result;
}

static void assert_passed(struct run_result result) {
    if (result.status != RUN_PASSED)
        fail_msg("%s", result.sentence);
}

static void assert_failed(struct run_result result, enum oracle oracle, const char *words) {
    assert_int_equal(result.status, RUN_FAILED);
    assert_int_equal(result.violation.oracle, oracle);
    if (strstr(result.sentence, words) == NULL)
        fail_msg("%s", result.sentence);
}

static void a_step_takes_the_time_of_its_work_and_may_be_bounded(void **state) {
    (void)state;
#define WORKING                                                                                    \
    "duration: 1s\ncluster: {" ALONE ", work_cost: {%s}}\nexpect: {longest_step: %s}\n"            \
    "clients: [{value_size: 16KiB, mix: {set: 1}}]\n"
    struct run_result quick = run_of(WORKING, "entry: 1us", "1ms");
    struct run_result slow = run_of(WORKING, "kibibyte: 100us", "1s");
    assert_passed(quick);
    assert_passed(slow);
    assert_in_range(quick.figures[FIGURE_STEP_MICROSECONDS_MAX], 2, 1000);
    /* The value is received, and written to the log. */
    assert_in_range(slow.figures[FIGURE_WRITE_MICROSECONDS_P50] -
                        quick.figures[FIGURE_WRITE_MICROSECONDS_P50],
                    3000, 3500);
    assert_failed(run_of(WORKING, "kibibyte: 100us", "3ms"), ORACLE_STEP_TIME, "a step of n1");
    scenario_text_assert_refused("name: a\nclients: [{}]\nexpect: {longest_step: 1ms}\n"
                                 "cluster: {work_cost: {entry: 0, kibibyte: 0, socket: 0}}\n",
                                 "", "needs cluster.work_cost");
}

static void a_disk_takes_no_more_than_its_bandwidth(void **state) {
    (void)state;
    struct run_result result =
        run_of("duration: 2s\ncluster: {" ALONE "}\ndisk: {bandwidth: 1MiB}\n"
               "clients: [{value_size: 16KiB, think_time: {low: 0}, mix: {set: 1}}]\n");
    assert_passed(result);
    assert_in_range(result.figures[FIGURE_WRITES], 115, 140);
}

static void preloading_writes_each_key_once_and_knows_no_limits(void **state) {
    (void)state;
#define PRELOADED                                                                                  \
    "duration: 1s\ncluster: {" ALONE ", " SMALL_STORE ", work_cost: {entry: 5ms}}\n"               \
    "disk: {bandwidth: 100KiB}\n"                                                                  \
    "clients: [{preload: true, count: 7, keys: 1000, value_size: 1KiB, values: %s},\n"             \
    "          {start: 900ms, keys: 1, mix: {get: 1}}]\n"
    struct run_result random = run_of(PRELOADED, "random");
    assert_passed(random);
    assert_int_equal(random.figures[FIGURE_WRITES], 1000);
    assert_int_equal(random.figures[FIGURE_KEYS], 1000);
    assert_true(random.figures[FIGURE_READ_MICROSECONDS_P50] >= 5000);
    assert_true(random.figures[FIGURE_DISK_BYTES_MAX] > 1000 * 1024ull);
    assert_true(run_of(PRELOADED, "repeating").figures[FIGURE_DISK_BYTES_MAX] < 700 * 1024ull);
}

static void backlogs_that_nothing_works_off_are_found(void **state) {
    (void)state;
#define STEADY                                                                                     \
    "duration: 16s\ncluster: {anti_entropy_interval: 200ms, gossip_interval: 100ms, "              \
    "request_timeout: 300ms, %s}\nexpect: {backlogs: checked}\nfaults: [%s]\n"                     \
    "clients: [{nodes: n1, rate: 60, keys: 1000, distribution: sequential, %s}]\n"
    static const char DOWN[] = "{at: 1s, kind: crash, nodes: n3}";
    static const char STRICT[] = "handoff_interval: 0, keyspace: {sloppy: false}";
    static const char DELETES[] = "mix: {remove: 1}", EXPIRING[] = "ttl: 100ms, mix: {set: 1}";
    assert_passed(run_of(STEADY, STRICT, "", DELETES));
    assert_passed(run_of(STEADY, STRICT, "", EXPIRING));
    assert_failed(run_of(STEADY, "", DOWN, "mix: {set: 1}"), ORACLE_BACKLOGS, "the hints of n1");
    assert_failed(run_of(STEADY, STRICT, DOWN, DELETES), ORACLE_BACKLOGS, "the tombstones of n1");
    assert_failed(run_of(STEADY, STRICT, DOWN, EXPIRING), ORACLE_BACKLOGS, "expired values of n1");
    assert_int_equal(run_of("duration: 2s\nclients: [{}]\nexpect: {backlogs: checked}\n").status,
                     RUN_NOT_JUDGED);
}

static void waves_and_a_rise_that_ends_are_no_growth(void **state) {
    (void)state;
    enum { COUNT = 64 };
    uint64_t waves[COUNT], levelling[COUNT], rising[COUNT];
    for (uint64_t i = 0; i < COUNT; i++) {
        waves[i] = 100 * (i % 23);
        levelling[i] = 100 * (i < 36 ? i : 36);
        rising[i] = 100 * (i + i % 7);
    }
    assert_false(trend_of(waves, COUNT, 0).grows);
    assert_false(trend_of(levelling, COUNT, 0).grows);
    assert_true(trend_of(rising, COUNT, 0).grows);
    assert_false(trend_of(rising, COUNT, 2000).grows);
}

static void note_read(void *context, struct instant at, uint32_t host, const struct event *event) {
    size_t *largest = context;
    (void)at;
    if (host == 0 && event->role == LINK_CLIENT && event->bytes.size > *largest)
        *largest = event->bytes.size;
}

static size_t largest_read(const char *flow_control) {
    char text[512], problem[256];
    (void)snprintf(text, sizeof text,
                   "name: flow\nduration: 100ms\ncluster: {" ALONE ", flow_control: %s}\n"
                   "clients: [{count: 3, keys: 2, value_size: 1MiB, mix: {set: 1, get: 1}}]\n",
                   flow_control);
    struct scenario *scenario = scenario_text_load(text, problem, sizeof problem);
    struct run *run = run_create(scenario, 1);
    struct run_result result;
    size_t largest = 0;
    world_observe(run_world(run),
                  &(struct world_observer){.context = &largest, .event = note_read});
    run_execute(run, INSTANT_NEVER, &result);
    assert_passed(result);
    assert_true(result.figures[FIGURE_WRITES] > 0);
    run_destroy(run);
    scenario_destroy(scenario);
    return largest;
}

static void with_flow_control_a_node_gets_no_more_than_it_wants(void **state) {
    (void)state;
    assert_true(largest_read("false") > 1 << 20);
    assert_true(largest_read("true") < 1 << 20);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_step_takes_the_time_of_its_work_and_may_be_bounded),
        cmocka_unit_test(a_disk_takes_no_more_than_its_bandwidth),
        cmocka_unit_test(preloading_writes_each_key_once_and_knows_no_limits),
        cmocka_unit_test(backlogs_that_nothing_works_off_are_found),
        cmocka_unit_test(waves_and_a_rise_that_ends_are_no_growth),
        cmocka_unit_test(with_flow_control_a_node_gets_no_more_than_it_wants),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
