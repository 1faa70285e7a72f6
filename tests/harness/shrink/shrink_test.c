#include "harness/scenario/scenario_source.h"
#include "harness/shrink/shrink.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

/* With one copy read and one written, reads are stale now and then. */
static const char STALE[] =
    "name: stale\nduration: 4s\ncluster: {nodes: 5, keyspace: {n: 3, r: 1, w: 1}}\n"
    "clients: [{count: 3, node: any, rate: 300, start: 500ms, keys: 10, in_flight: 1,\n"
    "           mix: {read: 1, put: 2}}]\n"
    "faults:\n"
    "  - {at: 1s..2s, for: 500ms, kind: partition, groups: [\"pick:1\", rest]}\n"
    "  - {at: 2s..3s, for: 300ms, kind: crash, nodes: random}\n"
    "expect: {stale_reads: checked}\n";

static struct scenario *load(const char *text) {
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load_bytes(bytes_of_text(text), "test.yaml", &problem);
    if (scenario == NULL)
        print_error("%.*s\n", (int)problem.size, (const char *)problem.data);
    assert_non_null(scenario);
    buffer_deinit(&problem);
    return scenario;
}

static void a_failure_shrinks_to_what_it_needs_and_stays_the_same(void **state) {
    (void)state;
    struct scenario *scenario = load(STALE);
    struct shrinking shrinking = {.seed = 3, .cpu_seconds_max = 60, .is_repeatable = true};
    assert_true(shrink_begin(&shrinking, scenario));
    assert_true(shrinking.before.operations > 100);
    struct reason reason = shrinking.outcome.reason;
    assert_int_equal(reason.oracle, ORACLE_STALE_READS);
    shrink(&shrinking);
    struct run_size size = shrink_size(&shrinking);
    assert_true(size.operations <= 5); /* writes, and a read that misses one */
    assert_true(size.faults <= 1);
    assert_true(size.clients <= 2);
    assert_true(reason_equals(&shrinking.outcome.reason, &reason));
    assert_null(tree_find(shrinking.tree, "expect.marks")); /* other settings would miss them */
    shrink_end(&shrinking);
    scenario_destroy(scenario);
}

/* With a second, the budget ends the search. */
static void a_repeatable_search_is_the_same_each_time(void **state) {
    (void)state;
    struct scenario *scenario = load(STALE);
    struct buffer texts[2] = {{0}};
    uint64_t runs[2];
    for (size_t i = 0; i < 2; i++) {
        struct shrinking shrinking = {.seed = 3, .cpu_seconds_max = 1, .is_repeatable = true};
        assert_true(shrink_begin(&shrinking, scenario));
        shrink(&shrinking);
        runs[i] = shrinking.runs;
        tree_write(shrinking.tree, &texts[i]);
        shrink_end(&shrinking);
    }
    assert_int_equal(runs[0], runs[1]);
    assert_true(bytes_equal(buffer_bytes(&texts[0]), buffer_bytes(&texts[1])));
    buffer_deinit(&texts[0]);
    buffer_deinit(&texts[1]);
    scenario_destroy(scenario);
}

/* No operation is needed, and a run without any would fail by `activity` when the bug is mended. */
static void a_case_without_operations_passes_once_its_reason_is_gone(void **state) {
    (void)state;
    struct scenario *scenario = load("name: restarts\nduration: 500ms\nclients: [{rate: 50}]\n"
                                     "faults: [{at: 200ms, for: 100ms, kind: crash, nodes: n1}]\n"
                                     "expect: {figures: [{figure: restarts, at_most: 0}]}\n");
    struct shrinking shrinking = {.seed = 1, .cpu_seconds_max = 60, .is_repeatable = true};
    assert_true(shrink_begin(&shrinking, scenario));
    shrink(&shrinking);
    assert_int_equal(shrink_size(&shrinking).operations, 0);
    struct outcome outcome;
    tree_set(shrinking.tree, "expect.figures", NULL);
    (void)shrink_fails_alike(&shrinking, shrinking.tree, &outcome);
    assert_true(outcome.is_scenario);
    assert_int_equal(outcome.result.status, RUN_PASSED);
    shrink_end(&shrinking);
    scenario_destroy(scenario);
}

static void a_case_of_a_broken_promise_is_out_of_date_without_its_fault(void **state) {
    (void)state;
    struct scenario *scenario =
        load("name: apart\nduration: 1s\nconverge_within: 3s\n"
             "cluster: {nodes: 3, handoff_interval: 0, anti_entropy_interval: 0}\n"
             "clients: [{rate: 20, nodes: n1, mix: {set: 1}}]\n"
             "faults: [{at: 300ms, kind: crash, nodes: n3}]\n");
    struct shrinking shrinking = {.seed = 1, .cpu_seconds_max = 5, .is_repeatable = true};
    assert_true(shrink_begin(&shrinking, scenario));
    shrink(&shrinking);
    assert_in_range(tree_count(shrinking.tree, "expect.marks"), 1, 3);
    struct outcome outcome;
    tree_set(shrinking.tree, "faults", NULL);
    tree_set(shrinking.tree, "reaches", NULL);
    (void)shrink_fails_alike(&shrinking, shrinking.tree, &outcome);
    assert_int_equal(outcome.result.status, RUN_OUT_OF_DATE);
    shrink_end(&shrinking);
    scenario_destroy(scenario);
}

/* The last test here: nothing is tried after an interrupt. */
static void an_interrupt_leaves_a_case_that_still_fails(void **state) {
    (void)state;
    struct scenario *scenario = load(STALE);
    struct shrinking shrinking = {.seed = 3, .cpu_seconds_max = 60, .is_repeatable = true};
    assert_true(shrink_begin(&shrinking, scenario));
    trial_obey_interrupts();
    assert_int_equal(raise(SIGINT), 0);
    uint64_t runs = shrinking.runs;
    shrink(&shrinking);
    assert_true(shrinking.runs == runs);
    assert_int_equal(shrinking.outcome.reason.oracle, ORACLE_STALE_READS);
    assert_true(shrink_size(&shrinking).operations > 100);
    shrink_end(&shrinking);
    scenario_destroy(scenario);
}

static void a_run_that_passes_is_left_alone(void **state) {
    (void)state;
    struct scenario *scenario = load("name: passes\nduration: 1s\nclients: [{rate: 20}]\n");
    struct shrinking shrinking = {.seed = 1, .cpu_seconds_max = 60, .is_repeatable = true};
    assert_false(shrink_begin(&shrinking, scenario));
    shrink_end(&shrinking);
    scenario_destroy(scenario);
}

/* --- cases ------------------------------------------------------------------------------------ */

static void run(const char *text, struct run_result *result) {
    struct scenario *scenario = load(text);
    struct run *run = run_create(scenario, 1);
    run_execute(run, INSTANT_NEVER, result);
    run_destroy(run);
    scenario_destroy(scenario);
}

#define CASE                                                                                       \
    "name: case\nduration: 100ms\nclients: [{name: a}]\n"                                          \
    "operations: [{at: 10ms, client: a1, node: n2, set: k0}, {at: 20ms, client: a1, get: k0}]\n"

static void clients_do_what_is_written_and_nothing_else(void **state) {
    (void)state;
    struct run_result result;
    run(CASE, &result);
    assert_int_equal(result.status, RUN_PASSED);
    assert_int_equal(result.figures[FIGURE_WRITES], 1);
    assert_int_equal(result.figures[FIGURE_READS], 1);
}

static void a_case_that_does_not_reach_its_state_is_out_of_date_and_passes_not(void **state) {
    (void)state;
    struct run_result result;
    run(CASE "reaches: [{figure: writes, at_least: 1}]\n", &result);
    assert_int_equal(result.status, RUN_PASSED);
    run(CASE "reaches: [{figure: hints_stored, at_least: 1}]\n", &result);
    assert_int_equal(result.status, RUN_OUT_OF_DATE);
    assert_non_null(strstr(result.sentence, "hints_stored is 0"));
}

static void wrong_operations_are_refused_with_their_place(void **state) {
    (void)state;
    static const struct {
        const char *operation, *problem;
    } WRONG[] = {
        {"{client: a1, set: k0}", "needs at and client"},
        {"{at: 1ms, client: a1}", "needs one of get, read, put"},
        {"{at: 1ms, client: a1, set: k0, get: k0}", "needs one of get, read, put"},
        {"{at: 1ms, client: a2, set: k0}", "a2"},
        {"{at: 1ms, client: n1, set: k0}", "names no single client"},
        {"{at: 1ms, client: a1, node: n9, set: k0}", "n9"},
        {"{at: 1ms, client: a1, set: k100}", "none of the keys k0 to k99"},
        {"{at: 1ms, client: a1, set: k0, size: 3}", "is not from 16 bytes"},
    };
    for (size_t i = 0; i < sizeof WRONG / sizeof WRONG[0]; i++) {
        char text[512];
        struct buffer problem = {0};
        snprintf(text, sizeof text, "name: case\nclients: [{name: a}]\noperations: [%s]\n",
                 WRONG[i].operation);
        assert_null(scenario_load_bytes(bytes_of_text(text), "case.yaml", &problem));
        buffer_put_u8(&problem, 0);
        assert_non_null(strstr((const char *)problem.data, "operations[0]"));
        assert_non_null(strstr((const char *)problem.data, WRONG[i].problem));
        buffer_deinit(&problem);
    }
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_failure_shrinks_to_what_it_needs_and_stays_the_same),
        cmocka_unit_test(a_repeatable_search_is_the_same_each_time),
        cmocka_unit_test(a_case_of_a_broken_promise_is_out_of_date_without_its_fault),
        cmocka_unit_test(a_case_without_operations_passes_once_its_reason_is_gone),
        cmocka_unit_test(a_run_that_passes_is_left_alone),
        cmocka_unit_test(clients_do_what_is_written_and_nothing_else),
        cmocka_unit_test(a_case_that_does_not_reach_its_state_is_out_of_date_and_passes_not),
        cmocka_unit_test(wrong_operations_are_refused_with_their_place),
        cmocka_unit_test(an_interrupt_leaves_a_case_that_still_fails),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
