/* Fresh keys, audits and the tolerable loss: what looks at a cluster while it is vulnerable. */
#include "harness/faults/schedule.h"
#include "harness/run/run.h"
#include "harness/shrink/shrink.h"
#include "tests/harness/support/scenario_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#define MILLISECONDS(count) ((uint64_t)(count) * 1000000)

/* Ten keys lie on n1 alone, and nothing but a read repairs them. */
#define ONE_COPY(audit)                                                                            \
    "name: audited\nduration: 5s\nconverge_within: 1s\n"                                           \
    "cluster: {keyspace: {n: 3, r: 2, w: 1, sloppy: false}, handoff_interval: 0,\n"                \
    "          anti_entropy_interval: 0}\n"                                                        \
    "clients: [{nodes: n1, start: 1500ms, stop: 2s, rate: 100, keys: 10,\n"                        \
    "           distribution: sequential, mix: {set: 1}}]\n"                                       \
    "faults: [{at: 1s, for: 1500ms, kind: stop, nodes: n2 n3}, {at: 4s, kind: audit" audit "}]\n"

static struct scenario *load(const char *text) {
    char problem[512];
    struct scenario *scenario = scenario_text_load(text, problem, sizeof problem);
    if (scenario == NULL)
        fail_msg("%s", problem);
    return scenario;
}

static struct run *pass(const struct scenario *scenario, uint64_t seed) {
    struct run_result result;
    struct run *run = run_create_with(scenario, seed, &(struct run_setup){.keeps_log = true});
    run_execute(run, INSTANT_NEVER, &result);
    if (result.status != RUN_PASSED)
        fail_msg("seed %d does not pass", (int)seed);
    return run;
}

static uint64_t of_auditors(const struct run *run, enum figure figure) {
    return run_history(run)->group_figures[run_scenario(run)->group_count - 1][figure];
}

static void an_audit_reads_each_key_through_the_quorum_that_misses_it(void **state) {
    (void)state;
    struct scenario *scenario = load(ONE_COPY("") "expect: {convergence: off}\n");
    for (uint64_t seed = 1; seed <= 4; seed++) {
        struct run *run = pass(scenario, seed);
        assert_int_equal(of_auditors(run, FIGURE_READS), 10);
        assert_int_equal(of_auditors(run, FIGURE_STALE_READS), 10);
        run_destroy(run);
    }
    scenario_destroy(scenario);
}

static void an_audit_sends_its_operation_and_a_walk_only_once(void **state) {
    (void)state;
    struct scenario *sets = load(ONE_COPY(", operation: set") "expect: {convergence: off}\n");
    struct scenario *walks = load(ONE_COPY(", operation: keys") "expect: {convergence: off}\n");
    struct run *run = pass(sets, 1);
    assert_int_equal(of_auditors(run, FIGURE_WRITES), 10);
    run_destroy(run);
    run = pass(walks, 1);
    assert_int_equal(of_auditors(run, FIGURE_OPERATIONS), 1);
    run_destroy(run);
    scenario_destroy(sets);
    scenario_destroy(walks);
}

static void check_number(void *context, struct instant at, const struct action *action) {
    (void)at;
    assert_in_range(action->fault, 0, *(const uint32_t *)context - 1);
}

/* The recorder of stories has one place for each. */
static void an_audit_adds_no_fault_to_the_schedule(void **state) {
    (void)state;
    struct scenario *scenario = load(ONE_COPY("") "expect: {convergence: off}\n");
    struct run *run = run_create(scenario, 1);
    struct run_result result;
    uint32_t count = run_schedule(run)->fault_count;
    run_watch_actions(run, &count, check_number);
    run_execute(run, INSTANT_NEVER, &result);
    assert_true(result.figures[FIGURE_FAULTS] > count);
    run_destroy(run);
    scenario_destroy(scenario);
}

static void what_an_audit_finds_shrinks_to_one_write_and_the_audit(void **state) {
    (void)state;
    struct scenario *scenario =
        load(ONE_COPY("") "expect: {convergence: off, stale_reads: checked}\n");
    struct shrinking shrinking = {.seed = 1, .cpu_seconds_max = 2, .is_repeatable = true};
    assert_true(shrink_begin(&shrinking, scenario));
    shrink(&shrinking);
    assert_true(shrinking.is_written);
    assert_int_equal(shrink_size(&shrinking).operations, 1);
    assert_true(tree_has_entry(shrinking.tree, "faults", "kind", "audit"));
    shrink_end(&shrinking);
    scenario_destroy(scenario);
}

static uint32_t count_begun(const struct run *run, uint64_t from, uint64_t until) {
    const struct operation_log *log = run_history(run)->log;
    uint32_t count = 0;
    for (uint32_t i = 0; i < log->count; i++)
        count += log->operations[i].begun >= from && log->operations[i].begun < until;
    return count;
}

static void fresh_keys_flow_beside_written_operations_and_follow_changes(void **state) {
    (void)state;
    struct scenario *scenario =
        load("name: flow\nduration: 20s\ncluster: {nodes: 5}\n"
             "clients: [{name: a, keys: 1},\n"
             "  {name: flow, count: 5, key_prefix: f, keys: 300, distribution: fresh, start: 1s,\n"
             "   think_time: {low: 2s}, after_changes: 2ms, mix: {set: 1}}]\n"
             "operations: [{at: 1s, client: a1, set: k0}]\n"
             "faults: [{at: 10s, kind: clock_step, nodes: n1, by: 1ms}, {at: 19s, kind: audit}]\n");
    struct run *run = pass(scenario, 1);
    const uint64_t *figures = run_history(run)->figures;
    assert_in_range(count_begun(run, MILLISECONDS(10000), MILLISECONDS(10002) + 1), 5, 15);
    assert_in_range(count_begun(run, MILLISECONDS(14000), MILLISECONDS(18000)), 5, 15);
    assert_in_range(figures[FIGURE_KEYS], figures[FIGURE_WRITES] * 2 / 3,
                    figures[FIGURE_WRITES] * 9 / 10);
    assert_in_range(of_auditors(run, FIGURE_READS), figures[FIGURE_KEYS] - 10,
                    figures[FIGURE_KEYS]);
    run_destroy(run);
    scenario_destroy(scenario);
}

static uint32_t count_hit(const struct run *run, enum action_kind kind) {
    const struct schedule *schedule = run_schedule(run);
    uint32_t count = 0;
    for (uint32_t i = 0; i < schedule->count; i++)
        count += schedule->items[i].kind == kind ? host_set_count(&schedule->items[i].from) : 0;
    return count;
}

static void a_tolerable_loss_takes_all_copies_but_one_and_no_write(void **state) {
    (void)state;
    static const struct {
        const char *cluster, *request;
        uint32_t wiped, killed;
    } CASES[] = {
        {"keyspace: {w: 1}", "{}", 0, 0},
        {"keyspace: {w: 2}", "{w: 3}", 1, 0},
        {"keyspace: {w: 1, dw: 0}", "{}", 0, 4},
        {"keyspace: {w: 3, dw: 0}", "{}", 2, 2},
        {"keyspace: {w: 3, dw: 0}", "{w: 2}", 1, 3},
        {"keyspace: {w: 2, dw: 2}", "{}", 1, 0},
        {"keyspace: {w: 2, dw: 2}", "{dw: 1}", 1, 3},
        {"keyspace: {dw: 0}, store: {sync: always}", "{}", 1, 0},
    };
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        char text[512];
        (void)snprintf(text, sizeof text,
                       "name: loss\nduration: 2s\ncluster: {nodes: 4, %s}\n"
                       "clients: [{start: 900ms, stop: 1s, distribution: fresh, request: %s}]\n"
                       "faults: [{at: 1s, for: 100ms, kind: tolerable_loss}]\n"
                       "expect: {durability: checked}\n",
                       CASES[i].cluster, CASES[i].request);
        struct scenario *scenario = load(text);
        struct run *run = pass(scenario, 1);
        assert_int_equal(count_hit(run, ACT_WIPE), CASES[i].wiped);
        assert_int_equal(count_hit(run, ACT_KILL), CASES[i].killed);
        assert_int_equal(count_hit(run, ACT_START), 4);
        run_destroy(run);
        scenario_destroy(scenario);
    }
}

static void what_cannot_go_together_is_refused(void **state) {
    (void)state;
    scenario_text_assert_refused("name: a\nclients: [{name: auditor}]\n"
                                 "faults: [{at: 1s, kind: audit}]\n",
                                 "file.yaml:3", "that name is taken");
    scenario_text_assert_refused("name: a\nclients: [{name: a, distribution: fresh}]\n"
                                 "operations: [{at: 1s, client: a1, set: k0}]\n",
                                 "file.yaml:3", "draws its own operations");
    scenario_text_assert_refused("name: a\nclients: [{rate: 5, after_changes: 1ms}]\n",
                                 "file.yaml:2", "closed loop");
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_audit_reads_each_key_through_the_quorum_that_misses_it),
        cmocka_unit_test(an_audit_sends_its_operation_and_a_walk_only_once),
        cmocka_unit_test(an_audit_adds_no_fault_to_the_schedule),
        cmocka_unit_test(what_an_audit_finds_shrinks_to_one_write_and_the_audit),
        cmocka_unit_test(fresh_keys_flow_beside_written_operations_and_follow_changes),
        cmocka_unit_test(a_tolerable_loss_takes_all_copies_but_one_and_no_write),
        cmocka_unit_test(what_cannot_go_together_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
