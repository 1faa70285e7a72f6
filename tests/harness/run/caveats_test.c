/* What a run that passes admits: losses, requests that vanished, faults that did nothing. */
#include "harness/run/caveats.h"
#include "harness/run/run.h"
#include "tests/harness/support/recorded_history.h"
#include "tests/harness/support/scenario_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#define ONE_WRITE                                                                                  \
    "clients: [{name: c, count: 1}]\n"                                                             \
    "operations: [{at: 500ms, client: c1, node: n1, set: k0}]\n"

static struct run_result run_text(const char *more) {
    char text[2048], problem[512];
    struct run_result result;
    (void)snprintf(text, sizeof text, "name: test\nduration: 3s\n%s", more);
    struct scenario *scenario = scenario_text_load(text, problem, sizeof problem);
    if (scenario == NULL)
        fail_msg("%s", problem);
    struct run *run = run_create(scenario, 1);
    run_execute(run, INSTANT_NEVER, &result);
    run_destroy(run);
    scenario_destroy(scenario);
    return result;
}

static void assert_admits(const struct run_result *result, const char *words) {
    struct buffer text = {0};
    assert_int_equal(result->status, RUN_PASSED);
    assert_true(caveats_exist(result->figures));
    caveats_append(result->figures, result->fault_without_effect, &text);
    buffer_put_u8(&text, 0);
    if (strstr((const char *)text.data, words) == NULL)
        fail_msg("'%s' is missing in: %s", words, (const char *)text.data);
    buffer_deinit(&text);
}

static void a_loss_is_told_with_its_excuse_and_can_be_forbidden(void **state) {
    (void)state;
    static const struct {
        const char *scenario, *words;
    } CASES[] = {
        {ONE_WRITE "faults: [{at: 2s, kind: disk_wipe, nodes: all}]\n",
         "1 of 1 acknowledged writes lost (faults destroyed the disks"},
        {ONE_WRITE "faults: [{at: 2s, kind: crash, nodes: all, how: power}]\n"
                   "cluster: {keyspace: {dw: 0}, store: {sync: never}}\ndisk: {unsynced: lost}\n",
         "1 of 1 acknowledged writes lost (the power failed"},
        {"clients: [{name: c, count: 1}]\n"
         "operations: [{at: 500ms, client: c1, set: k0}, {at: 2s, client: c1, remove: k0}]\n"
         "faults: [{at: 1s, for: 100ms, kind: disk_snapshot, nodes: all},\n"
         "         {at: 2100ms, kind: disk_rollback, nodes: all}]\n",
         "1 acknowledged delete lost"},
    };
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        char demanding[1024];
        struct run_result result = run_text(CASES[i].scenario);
        assert_admits(&result, CASES[i].words);
        (void)snprintf(demanding, sizeof demanding, "%sexpect: {durability: checked}\n",
                       CASES[i].scenario);
        result = run_text(demanding);
        assert_int_equal(result.status, RUN_FAILED);
        assert_int_equal(result.violation.oracle, ORACLE_DURABILITY);
    }
}

static void a_run_that_lost_nothing_has_no_caveats(void **state) {
    (void)state;
    struct run_result result = run_text(ONE_WRITE "faults: [{at: 1s, kind: disk_wipe, nodes: n2}]\n"
                                                  "expect: {durability: checked}\n");
    assert_int_equal(result.status, RUN_PASSED);
    assert_false(caveats_exist(result.figures));
}

static void a_fault_that_does_nothing_is_named(void **state) {
    (void)state;
    static const struct {
        const char *faults, *words;
    } CASES[] = {
        {"{at: 1s, kind: partition, groups: [all, rest]}", "faults[0], partition: it parts nobody"},
        {"{at: 1s, kind: cut, from: n1, to: n1}", "faults[0], cut: it parts nobody"},
        {"{at: 1s, kind: heal}", "nothing was blocked"},
        {"{at: 1s, for: 1s, kind: crash, nodes: clients}", "it names no node"},
        {"{at: 1s, kind: restart, nodes: n1}", "its nodes were up"},
        {"{at: 1s, kind: crash, nodes: n2}, {at: 2s, for: 10ms, kind: pause, nodes: n2}",
         "1 fault did nothing (faults[1], pause: its nodes were down)"},
    };
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        char text[512];
        (void)snprintf(text, sizeof text, ONE_WRITE "faults: [%s]\n", CASES[i].faults);
        struct run_result result = run_text(text);
        assert_admits(&result, CASES[i].words);
    }
}

static void a_node_stays_down_until_its_last_fault_is_over(void **state) {
    (void)state;
#define OVERLAPPING                                                                                \
    "clients: [{name: c, count: 1, failover: false}]\nexpect: {activity: off}\n"                   \
    "operations: [{at: 2s, client: c1, node: n1, get: k0}]\n"                                      \
    "faults: [{at: 1s, for: 1500ms, kind: crash, nodes: n1},\n"                                    \
    "         {at: 1100ms, for: 100ms, kind: crash, nodes: n1}"
    assert_int_equal(run_text(OVERLAPPING "]\n").figures[FIGURE_READS], 0);
    assert_int_equal(
        run_text(OVERLAPPING ", {at: 1300ms, kind: restart, nodes: n1}]\n").figures[FIGURE_READS],
        1);
}

static void a_request_on_a_connection_from_before_a_power_loss_is_told(void **state) {
    (void)state;
    struct run_result result =
        run_text("clients: [{name: c, count: 1}]\n"
                 "operations: [{at: 500ms, client: c1, node: n1, get: k0},\n"
                 "             {at: 2s, client: c1, node: n1, set: k0}]\n"
                 "faults: [{at: 1s, for: 100ms, kind: crash, nodes: n1, how: power}]\n");
    assert_admits(&result, "1 of 2 requests failed (50.0%); 1 request went into a connection");
}

static void a_limit_on_a_maximum_holds_for_its_group_alone(void **state) {
    (void)state;
    static const char *const MAXIMA[] = {"staleness_versions_max", "staleness_milliseconds_max",
                                         "siblings_max"};
    for (size_t i = 0; i < 2 * sizeof MAXIMA / sizeof MAXIMA[0]; i++) {
        char text[1024];
        (void)snprintf(text, sizeof text,
                       "cluster: {keyspace: {r: 1, w: 1}}\n"
                       "clients: [{name: w, count: 1}, {name: r, count: 1}]\n"
                       "operations: [{at: 500ms, client: w1, node: n1, set: k0},\n"
                       "             {at: 1100ms, client: w1, node: n1, set: k0},\n"
                       "             {at: 1200ms, client: w1, node: n1, read: k1},\n"
                       "             {at: 1500ms, client: r1, node: n3, read: k0}]\n"
                       "faults: [{at: 1s, kind: partition, groups: [n3, rest]}]\n"
                       "expect: {figures: [{figure: %s, clients: %s, at_most: 0}]}\n",
                       MAXIMA[i / 2], i % 2 == 0 ? "w" : "r");
        assert_int_equal(run_text(text).status, i % 2 == 0 ? RUN_PASSED : RUN_FAILED);
    }
}

static void a_search_that_gives_up_is_counted(void **state) {
    (void)state;
    struct recorded recorded;
    struct run_result result = {.status = RUN_PASSED};
    recorded_begin(&recorded, RECORDED_PLAIN);
    uint32_t lone = recorded_put(&recorded, 0, 0, NULL, 0, 1, 2), last = 0;
    for (uint64_t i = 0; i < 20002; i++)
        last = recorded_write(&recorded, (struct write_request){.client = 1}, &last, last != 0,
                              10 + i, 11 + i, WRITE_IN_DOUBT);
    assert_true(history_may_cover(recorded.history, last, lone));
    memcpy(result.figures, recorded.history->figures, sizeof result.figures);
    assert_admits(&result, "1 search of the oracles gave up");
    recorded_end(&recorded);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_loss_is_told_with_its_excuse_and_can_be_forbidden),
        cmocka_unit_test(a_run_that_lost_nothing_has_no_caveats),
        cmocka_unit_test(a_fault_that_does_nothing_is_named),
        cmocka_unit_test(a_node_stays_down_until_its_last_fault_is_over),
        cmocka_unit_test(a_request_on_a_connection_from_before_a_power_loss_is_told),
        cmocka_unit_test(a_limit_on_a_maximum_holds_for_its_group_alone),
        cmocka_unit_test(a_search_that_gives_up_is_counted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
