/* Marks tell what a run has reached, and faults and operations wait for them. */
#include "harness/faults/schedule.h"
#include "harness/run/cluster/coverage.h"
#include "harness/run/run.h"
#include "harness/shrink/written_run.h"
#include "tests/harness/support/scenario_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { N1, N2, N3, MILLISECOND = 1000000, TEXT_SIZE = 2048, OPERATIONS_MAX = 16 };

/* Each write is minted by the node that is asked. */
#define CLUSTER                                                                                    \
    "name: marks\nduration: 2s\n"                                                                  \
    "cluster: {nodes: 3, partitions: 8, store: {log_segment: 16KiB}}\n"                            \
    "clients: [{name: c, count: 2, keys: 3}]\n"
#define WRITES                                                                                     \
    CLUSTER "operations:\n"                                                                        \
            "  - {at: 200ms, client: c1, node: n1, set: k0}\n"                                     \
            "  - {at: 400ms, client: c1, node: n2, set: k1}\n"                                     \
            "  - {at: 600ms, client: c1, node: n3, set: k2}\n"

struct trial {
    struct scenario *scenario;
    struct run *run;
    struct run_result result;
    struct scenario_operation operations[OPERATIONS_MAX];
    struct written_operations log;
    struct action first; /* that was performed */
    char told[TEXT_SIZE];
    uint64_t last_effect[3]; /* when each node's were last performed, up to one second */
};

static void note_action(void *context, struct instant at, const struct action *action) {
    struct trial *trial = context;
    struct buffer text = {0};
    if (trial->first.settings != NULL)
        return;
    trial->first = *action;
    assert_int_equal(at.nanoseconds, action->at);
    action_describe(action, trial->scenario, &text);
    (void)snprintf(trial->told, sizeof trial->told, "%.*s", (int)text.size, (char *)text.data);
    buffer_deinit(&text);
}

static void note_effect(void *context, struct instant at, uint32_t host,
                        const struct effect *effect) {
    struct trial *trial = context;
    (void)effect;
    if (host <= N3 && at.nanoseconds < duration_of_seconds(1).nanoseconds)
        trial->last_effect[host] = at.nanoseconds;
}

static void run_text(struct trial *trial, const char *text) {
    char problem[TEXT_SIZE];
    *trial = (struct trial){.scenario = scenario_text_load(text, problem, sizeof problem)};
    assert_string_equal(problem, "");
    trial->log =
        (struct written_operations){.capacity = OPERATIONS_MAX, .operations = trial->operations};
    trial->run = run_create(trial->scenario, 1);
    run_log_operations(trial->run, &trial->log);
    run_watch_actions(trial->run, trial, note_action);
    world_observe(run_world(trial->run),
                  &(struct world_observer){.context = trial, .effect = note_effect});
    run_execute(trial->run, INSTANT_NEVER, &trial->result);
}

static void end(struct trial *trial) {
    run_destroy(trial->run);
    scenario_destroy(trial->scenario);
}

static struct coverage_hit hit_of(const struct trial *trial, enum mark mark, uint32_t occurrence) {
    const struct coverage *coverage = run_coverage(trial->run);
    for (uint32_t i = 0; i < coverage->hit_count; i++) {
        if (coverage->hits[i].mark == mark && coverage->hits[i].occurrence == occurrence)
            return coverage->hits[i];
    }
    fail_msg("no hit %u of %s", occurrence, mark_name(mark));
    return (struct coverage_hit){0};
}

/* --- what a run reports ----------------------------------------------------------------------- */

static void a_hit_has_its_node_and_time(void **state) {
    (void)state;
    struct trial trial;
    run_text(&trial, WRITES);
    for (uint32_t node = N1; node <= N3; node++) {
        struct coverage_hit hit = hit_of(&trial, MARK_WRITE_MINTED, node + 1);
        assert_int_equal(hit.node, node);
        assert_in_range(hit.at / MILLISECOND, 200 * (node + 1), 200 * (node + 1) + 5);
    }
    assert_int_equal(run_coverage(trial.run)->counts[MARK_STARTED_EMPTY], 3);
    assert_int_equal(run_coverage(trial.run)->counts[MARK_RESTARTED], 0);
    end(&trial);
}

static void a_run_that_misses_a_demanded_mark_is_out_of_date(void **state) {
    (void)state;
    struct trial trial;
    run_text(&trial, WRITES "expect: {marks: [write_minted]}\n");
    assert_int_equal(trial.result.status, RUN_PASSED);
    end(&trial);
    run_text(&trial, WRITES "expect: {marks: [write_minted, hint_stored]}\n");
    assert_int_equal(trial.result.status, RUN_OUT_OF_DATE);
    assert_non_null(strstr(trial.result.sentence, "hint_stored"));
    end(&trial);
}

/* --- faults ----------------------------------------------------------------------------------- */

static void assert_strikes(const char *keys, uint32_t node, uint64_t delay, const char *told) {
    char text[TEXT_SIZE];
    struct trial trial;
    (void)snprintf(text, sizeof text,
                   WRITES "faults: [{kind: pause, nodes: marked, for: 10ms, %s}]\n", keys);
    run_text(&trial, text);
    assert_int_equal(trial.result.status, RUN_PASSED);
    assert_int_equal(trial.first.from.words[0], 1 << node);
    assert_int_equal(trial.first.at, hit_of(&trial, MARK_WRITE_MINTED, node + 1).at + delay);
    assert_string_equal(trial.told, told);
    end(&trial);
}

static void a_fault_strikes_at_the_hit_that_it_names(void **state) {
    (void)state;
    assert_strikes("when: {mark: write_minted}", N1, 0, "pauses n1, as n1 reaches write_minted");
    assert_strikes("when: {mark: write_minted, occurrence: 2, delay: 3ms}", N2,
                   (uint64_t)3 * MILLISECOND, "pauses n2, 3ms after n2 reached write_minted");
    assert_strikes("when: {mark: write_minted, node: n3}", N3, 0,
                   "pauses n3, as n3 reaches write_minted");
    assert_strikes("at: 300ms, when: {mark: write_minted, occurrence: 2}", N3, 0,
                   "pauses n3, as n3 reaches write_minted");
}

static void without_delay_nothing_of_the_step_leaves_the_node(void **state) {
    (void)state;
    static const char *const KINDS[] = {"crash", "crash, how: power", "pause"};
    for (size_t i = 0; i < sizeof KINDS / sizeof KINDS[0]; i++) {
        char text[TEXT_SIZE];
        struct trial trial;
        (void)snprintf(text, sizeof text,
                       WRITES "faults: [{when: {mark: write_acknowledged, node: n3}, for: 500ms, "
                              "nodes: marked, kind: %s}]\n",
                       KINDS[i]);
        run_text(&trial, text);
        assert_int_equal(trial.result.status, RUN_PASSED);
        assert_true(trial.last_effect[N3] < trial.first.at);
        /* A pause only keeps the answer back. */
        assert_int_equal(trial.result.figures[FIGURE_WRITES], i == 2 ? 3 : 2);
        end(&trial);
    }
}

static void the_marked_node_is_not_among_the_rest(void **state) {
    (void)state;
    struct trial trial;
    run_text(&trial, WRITES "faults: [{when: {mark: write_minted, occurrence: 2}, kind: partition, "
                            "groups: [marked, rest]}]\n");
    assert_int_equal(trial.first.from.words[0], 1 << N2);
    assert_int_equal(trial.first.to.words[0], 1 << N1 | 1 << N3);
    assert_int_equal(trial.result.status, RUN_PASSED); /* the end of the run heals it */
    end(&trial);
}

static void a_fault_whose_mark_does_not_come_has_done_nothing(void **state) {
    (void)state;
    struct trial trial;
    /* After the workload the run writes through each node once more. */
    run_text(&trial,
             WRITES "faults: [{at: 1s, when: {mark: write_minted}, kind: crash, nodes: n1}]");
    assert_true(run_coverage(trial.run)->counts[MARK_WRITE_MINTED] > 3);
    assert_null(trial.first.settings);
    assert_string_equal(trial.result.fault_without_effect,
                        "faults[0], crash: its mark did not come in time");
    end(&trial);
}

static void written_out_a_fault_needs_no_earlier_hits(void **state) {
    (void)state;
    struct trial drawn, written;
    struct buffer text = {0};
    run_text(&drawn,
             WRITES "faults: [{when: {mark: write_minted, node: all, occurrence: 3, delay: 1ms}, "
                    "for: 10ms..90ms, kind: crash, nodes: marked}]\n"
                    "expect: {marks: [write_minted]}\n");
    struct tree *tree = written_run(drawn.scenario, 1, &drawn.log, INSTANT_NEVER);
    tree_remove(tree_find(tree, "operations"), 0);
    tree_write(tree, &text);
    buffer_put_u8(&text, 0);
    run_text(&written, (const char *)text.data);
    assert_string_equal(written.told, "kills n3, 1ms after n3 reached write_minted");
    assert_int_equal(written.scenario->expect.mark_count, 0);
    tree_free(tree);
    buffer_deinit(&text);
    end(&drawn);
    end(&written);
}

static void a_fault_goes_on_waiting_when_the_future_is_drawn_again(void **state) {
    (void)state;
    char problem[TEXT_SIZE];
    struct run_result result;
    struct scenario *scenario = scenario_text_load(
        WRITES "faults:\n"
               "  - {when: {mark: write_minted, delay: 1s}, for: 9ms, kind: crash, nodes: marked}\n"
               "  - {when: {mark: write_minted, node: n3}, for: 9ms, kind: crash, nodes: marked}\n",
        problem, sizeof problem);
    struct run *run = run_create(scenario, 1);
    assert_true(run_go_to(run, (struct instant){(uint64_t)300 * MILLISECOND}));
    run_draw_anew(run, 2);
    run_execute(run, INSTANT_NEVER, &result);
    assert_int_equal(result.figures[FIGURE_RESTARTS], 2);
    run_destroy(run);
    scenario_destroy(scenario);
}

/* --- operations ------------------------------------------------------------------------------- */

static void an_operation_waits_for_its_mark(void **state) {
    (void)state;
    struct trial trial;
    run_text(&trial,
             WRITES "  - {when: {mark: write_minted, occurrence: 2, delay: 1ms}, client: c2, "
                    "node: marked, get: k1}\n");
    assert_int_equal(trial.result.status, RUN_PASSED);
    assert_int_equal(trial.operations[2].action, ACTION_GET);
    assert_int_equal(trial.operations[2].node, N2);
    assert_int_equal(trial.operations[2].at.nanoseconds,
                     hit_of(&trial, MARK_WRITE_MINTED, 2).at + MILLISECOND);
    end(&trial);
    run_text(&trial, WRITES "  - {when: {mark: hint_stored}, client: c2, get: k1}\n");
    assert_int_equal(trial.result.status, RUN_OUT_OF_DATE);
    assert_non_null(strstr(trial.result.sentence, "never sent"));
    end(&trial);
}

static void mistakes_are_named(void **state) {
    (void)state;
    static const char *const CASES[][2] = {
        {"faults: [{when: {mark: map_learned}, kind: heal}]", "did you mean map_learnt?"},
        {"expect: {marks: [HINT-STORED]}", "did you mean hint_stored?"},
        {"faults: [{when: {node: n1}, kind: heal}]", "needs mark"},
        {"faults: [{when: {mark: restarted, node: c1}, kind: heal}]", "must name nodes"},
        {"faults: [{when: {mark: restarted, node: marked}, kind: heal}]", "'marked' is the node"},
        {"faults: [{when: {mark: restarted, occurrence: 0}, kind: heal}]", "when.occurrence"},
        {"faults: [{when: {mark: restarted, delay: 2s}, kind: heal}]", "when.delay"},
        {"faults: [{at: 1s, kind: crash, nodes: marked}]", "goes with `when`"},
        {"faults: [{when: {mark: restarted}, kind: disk_swap, nodes: marked n1}]", "name both"},
        {"faults: [{kind: heal}]", "kind and when"},
        {"operations: [{at: 1s, client: c1, node: marked, get: k0}]", "names no single node"},
    };
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        char text[TEXT_SIZE];
        (void)snprintf(text, sizeof text, CLUSTER "%s\n", CASES[i][0]);
        scenario_text_assert_refused(text, "file.yaml:5:", CASES[i][1]);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_hit_has_its_node_and_time),
        cmocka_unit_test(a_run_that_misses_a_demanded_mark_is_out_of_date),
        cmocka_unit_test(a_fault_strikes_at_the_hit_that_it_names),
        cmocka_unit_test(without_delay_nothing_of_the_step_leaves_the_node),
        cmocka_unit_test(the_marked_node_is_not_among_the_rest),
        cmocka_unit_test(a_fault_whose_mark_does_not_come_has_done_nothing),
        cmocka_unit_test(written_out_a_fault_needs_no_earlier_hits),
        cmocka_unit_test(a_fault_goes_on_waiting_when_the_future_is_drawn_again),
        cmocka_unit_test(an_operation_waits_for_its_mark),
        cmocka_unit_test(mistakes_are_named),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
