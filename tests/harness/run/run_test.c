#include "engine/node/replica/trees.h"
#include "harness/run/run_internal.h"
#include "harness/scenario/scenario_source.h"
#include "tests/support/source_path.h"

#include <glob.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static const char LIVELY[] =
    "name: lively\nduration: 4s\n"
    "cluster: {nodes: 4, keyspace: {n: 3, r: 2, w: 2}, gossip_interval: 200ms, store: {memtable: "
    "16KiB}}\n"
    "clients: [{count: 3, node: any, rate: 60, keys: 10, mix: {read: 2, put: 3, delete: 1, set: 1, "
    "get: 1}}]\n"
    "faults: [{at: 1s, for: 2s, kind: random, every: 200ms..500ms, lasting: 100ms..1s,\n"
    "          kinds: [crash, partition, pause, cut, clock_step]}]\n";

static struct scenario *load(const char *text) {
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load_bytes(bytes_of_text(text), "run.yaml", &problem);
    if (scenario == NULL)
        print_error("%.*s\n", (int)problem.size, (const char *)problem.data);
    assert_non_null(scenario);
    buffer_deinit(&problem);
    return scenario;
}

static struct run_result run_once(const struct scenario *scenario, uint64_t seed) {
    struct run_result result;
    struct run *run = run_create(scenario, seed);
    run_execute(run, INSTANT_NEVER, &result);
    run_destroy(run);
    return result;
}

static void the_same_seed_gives_the_same_run(void **state) {
    (void)state;
    struct scenario *scenario = load(LIVELY);
    for (uint64_t seed = 1; seed <= 3; seed++) {
        struct run_result first = run_once(scenario, seed), again = run_once(scenario, seed);
        assert_true(first.status == RUN_PASSED);
        assert_int_equal(first.hash, again.hash);
        assert_int_equal(first.events, again.events);
        assert_memory_equal(first.figures, again.figures, sizeof first.figures);
    }
    scenario_destroy(scenario);
}

static void another_seed_gives_another_run(void **state) {
    (void)state;
    struct scenario *scenario = load(LIVELY);
    assert_int_not_equal(run_once(scenario, 1).hash, run_once(scenario, 2).hash);
    scenario_destroy(scenario);
}

static void a_run_that_goes_on_in_pieces_is_the_same_run(void **state) {
    (void)state;
    struct scenario *scenario = load(LIVELY);
    struct run_result whole = run_once(scenario, 4), piece;
    struct run *run = run_create(scenario, 4);
    for (uint64_t milliseconds = 700; milliseconds < 4000; milliseconds += 700) {
        run_execute(run, (struct instant){milliseconds * 1000000}, &piece);
        assert_true(piece.status == RUN_CUT_SHORT);
        assert_int_equal(piece.ended.nanoseconds, milliseconds * 1000000);
    }
    run_execute(run, INSTANT_NEVER, &piece);
    assert_int_equal(piece.hash, whole.hash);
    run_destroy(run);
    scenario_destroy(scenario);
}

/* Runs it with one limit of one group of clients, or of the whole run. */
static void assert_limit(const char *clients, const char *figure, const char *limit, uint64_t value,
                         bool is_kept) {
    char text[400];
    snprintf(text, sizeof text,
             "name: limit\nduration: 2s\n"
             "clients: [{name: few, rate: 20, mix: {get: 1, set: 1}}, {name: many, rate: 90}]\n"
             "expect: {figures: [{figure: %s, %s%s%s%s: %llu}]}\n",
             figure, clients[0] == 0 ? "" : "clients: ", clients, clients[0] == 0 ? "" : ", ",
             limit, (unsigned long long)value);
    struct scenario *scenario = load(text);
    struct run_result result = run_once(scenario, 1);
    if ((result.status == RUN_PASSED) != is_kept)
        fail_msg("%s\n%s", is_kept ? result.sentence : "it passes", text);
    assert_true(is_kept || strstr(result.sentence, figure) != NULL);
    scenario_destroy(scenario);
}

/* Each by one: what is just allowed passes, and the next number does not. */
static void a_figure_beyond_its_limit_fails_the_run(void **state) {
    (void)state;
    static const char *const CLIENTS[] = {"", "few", "many"};
    static const enum figure FIGURES[] = {FIGURE_OPERATIONS, FIGURE_READS,
                                          FIGURE_READ_MICROSECONDS_P99};
    struct scenario *scenario =
        load("name: limit\nduration: 2s\n"
             "clients: [{name: few, rate: 20, mix: {get: 1, set: 1}}, {name: many, rate: 90}]\n");
    struct run *run = run_create(scenario, 1);
    struct run_result result;
    run_execute(run, INSTANT_NEVER, &result);
    for (size_t i = 0; i < 9; i++) {
        const char *clients = CLIENTS[i / 3], *figure = figure_name(FIGURES[i % 3]);
        uint64_t value = i < 3 ? result.figures[FIGURES[i]]
                               : run_history(run)->group_figures[i / 3 - 1][FIGURES[i % 3]];
        assert_true(value > 0);
        assert_limit(clients, figure, "at_most", value, true);
        assert_limit(clients, figure, "at_most", value - 1, false);
        assert_limit(clients, figure, "at_least", value, true);
        assert_limit(clients, figure, "at_least", value + 1, false);
    }
    run_destroy(run);
    scenario_destroy(scenario);
}

/* From 2 to 8 s, n1 halts at each start. */
static uint64_t count_restarts(const char *restart_after_halt) {
    char text[500];
    snprintf(text, sizeof text,
             "name: halts\nduration: 10s\ncluster: {nodes: 3, restart_after_halt: %s}\n"
             "clients: [{rate: 20, nodes: n2}]\n"
             "faults: [{at: 1s, kind: settings, nodes: n1, cluster: {partitions: 128}},\n"
             "         {at: 7s, kind: settings, nodes: n1, cluster: {partitions: 1024}}]\n",
             restart_after_halt);
    struct scenario *scenario = load(text);
    struct run_result result = run_once(scenario, 1);
    assert_true(result.status == RUN_PASSED);
    scenario_destroy(scenario);
    return result.figures[FIGURE_RESTARTS];
}

static void a_node_that_halts_starts_again_when_it_is_time(void **state) {
    (void)state;
    assert_int_equal(count_restarts("0"), 2); /* both by the faults */
    assert_in_range(count_restarts("2s"), 4, 5);
    assert_in_range(count_restarts("500ms"), 7, 14);
}

/* Nothing can repair what a partition kept apart: no hints, no trees, no reads. */
static void replicas_that_cannot_agree_are_not_converged(void **state) {
    (void)state;
    struct scenario *scenario = load(
        "name: apart\nduration: 4s\nconverge_within: 3s\n"
        "cluster: {nodes: 3, keyspace: {n: 3, r: 1, w: 1, sloppy: false}, read_repair: false,\n"
        "          anti_entropy_interval: 0, handoff_interval: 0, request_timeout: 200ms}\n"
        "network: {connection_timeout: 500ms}\n"
        "clients: [{rate: 40, nodes: n1, start: 2s, keys: 5, context: last, mix: {put: 1}}]\n"
        "faults: [{at: 1s, for: 3s, kind: partition, groups: [n3, rest]}]\n");
    struct run_result result = run_once(scenario, 1);
    assert_true(result.status == RUN_NOT_CONVERGED);
    assert_true(result.violation.oracle == ORACLE_CONVERGENCE);
    assert_non_null(strstr(result.sentence, "their replicas differ on k"));
    scenario_destroy(scenario);
}

/* The test makes one leaf wrong, as a node would that forgets to count a write. */
static void a_key_that_a_tree_does_not_sum_up_is_named(void **state) {
    (void)state;
    struct scenario *scenario = load("name: one\nduration: 2s\ncluster: {nodes: 3}\n"
                                     "clients: [{rate: 20, keys: 1, mix: {set: 1}}]\n");
    struct run_result result;
    struct run *run = run_create(scenario, 1);
    run_execute(run, (struct instant){1800000000}, &result);
    const struct node *node = run->nodes[0].node;
    uint32_t tree = 0, leaf = 0;
    while (!tree_is_valid(node, tree) || tree_leaves(node, tree) == NULL)
        tree++;
    uint64_t *leaves = (uint64_t *)(uintptr_t)tree_leaves(node, tree);
    while (leaves[leaf] == 0)
        leaf++;
    struct buffer text = {0};
    run_name_unsummed(run, 0, partition_of_tree(tree), &text);
    assert_int_equal(text.size, 0);
    leaves[leaf] ^= 1;
    run_name_unsummed(run, 0, partition_of_tree(tree), &text);
    buffer_put_u8(&text, 0);
    assert_string_equal((const char *)text.data,
                        "; the tree of n1 does not sum up what it has of k0");
    buffer_deinit(&text);
    run_destroy(run);
    scenario_destroy(scenario);
}

static void a_change_that_is_still_asked_for_is_named(void **state) {
    (void)state;
    struct scenario *scenario =
        load("name: late\nduration: 2s\nconverge_within: 10ms\ncluster: {nodes: 3}\n"
             "clients: [{rate: 20, keys: 1, mix: {set: 1}}]\n"
             "faults: [{at: 1999ms, kind: reweigh, nodes: n2}]\n");
    struct run_result result = run_once(scenario, 1);
    assert_true(result.status == RUN_NOT_CONVERGED);
    if (strstr(result.sentence, "an administrator still asks for another weight of n2") == NULL)
        fail_msg("%s", result.sentence);
    scenario_destroy(scenario);
}

static void assert_run_fails(const char *text, enum oracle oracle, const char *says) {
    struct scenario *scenario = load(text);
    struct run_result result = run_once(scenario, 1);
    assert_true(result.status == RUN_FAILED);
    assert_string_equal(oracle_name(result.violation.oracle), oracle_name(oracle));
    if (strstr(result.sentence, says) == NULL)
        print_error("%s\n", result.sentence);
    assert_non_null(strstr(result.sentence, says));
    scenario_destroy(scenario);
}

static void a_run_in_which_nothing_happened_fails(void **state) {
    (void)state;
    assert_run_fails("name: silent\nduration: 2s\n", ORACLE_ACTIVITY, "no clients");
    assert_run_fails("name: late\nduration: 2s\nclients: [{rate: 20, start: 5s}]\n",
                     ORACLE_ACTIVITY, "no client came to send anything");
    assert_run_fails("name: dead\nduration: 2s\nclients: [{rate: 20}]\n"
                     "faults: [{at: 0s, kind: crash, nodes: all}]\n",
                     ORACLE_ACTIVITY, "not one was answered");
}

/* Nothing can repair the node that was away, and the scenario expects no agreement. All else is
 * judged as always. */
static void a_run_that_need_not_converge_is_judged_all_the_same(void **state) {
    (void)state;
    static const char APART[] =
        "name: apart\nduration: 4s\nconverge_within: 1s\n"
        "cluster: {keyspace: {n: 3, r: 1, w: 1}, read_repair: false, handoff_interval: 0,\n"
        "          anti_entropy_interval: 0}\n"
        "clients: [{rate: 40, start: 1s, keys: 5}]\n"
        "faults: [{at: 2s, for: 1s, kind: crash, nodes: n1}]\n";
    char text[1024];
    snprintf(text, sizeof text, "%sexpect: {convergence: off}\n", APART);
    struct scenario *scenario = load(text);
    assert_true(run_once(scenario, 1).status == RUN_PASSED);
    scenario_destroy(scenario);
    snprintf(text, sizeof text,
             "%sexpect: {convergence: off, figures: [{figure: operations, at_most: 3}]}\n", APART);
    assert_run_fails(text, ORACLE_FIGURES, "operations");
}

/* Every answer waits for a slow disk, so all of them together take longer than the owners may take
 * to agree. */
static void an_inspection_may_take_its_time(void **state) {
    (void)state;
    struct scenario *scenario =
        load("name: slow\nduration: 30s\nconverge_within: 2s\ndisk: {read_latency: {low: 1s}}\n"
             "cluster: {nodes: 3, store: {cache: 64KiB, memtable: 64KiB}}\n"
             "clients: [{count: 20, rate: 200, keys: 3000, distribution: sequential, start: 2s,\n"
             "           stop: 7s, mix: {set: 1}, value_size: 1000, timeout: 20s}]\n");
    struct run_result result = run_once(scenario, 1);
    assert_true(result.status == RUN_PASSED);
    assert_true(result.ended.nanoseconds > 32000000000u);
    scenario_destroy(scenario);
}

static void assert_about(uint64_t time, uint64_t expected) {
    enum { MICROSECONDS = 3000 }; /* timers of clients are that exact */
    assert_in_range(time, expected, expected + MICROSECONDS);
}

static void clients_take_turns_and_read_each_write_when_they_are_told_to(void **state) {
    (void)state;
    struct scenario *scenario =
        load("name: turns\n"
             "duration: 3s\n"
             "clients: [{count: 4, rate: 100, gaps: even, start: 2s, mix: {set: 1},\n"
             "           read_after: {low: 3ms}}]\n");
    struct run *run = run_create_with(scenario, 1, &(struct run_setup){.keeps_log = true});
    struct run_result result;
    run_execute(run, INSTANT_NEVER, &result);
    const struct operation_log *log = run_history(run)->log;
    const struct logged_operation *last[4] = {0};
    uint64_t turn = 0;
    assert_in_range(log->count, 190, 200);
    for (uint32_t i = 0; i < log->count; i++) {
        const struct logged_operation *operation = &log->operations[i];
        const struct logged_operation *before = last[operation->client];
        if (operation->write != 0) {
            assert_true(before == NULL || before->write == 0);
            if (before != NULL) /* else it had to connect first */
                assert_about(operation->begun, turn + 10000000);
            turn = operation->begun / 10000000 * 10000000;
        } else {
            assert_true(before->write != 0 && before->key == operation->key);
            assert_about(operation->begun, before->ended + 3000000);
        }
        last[operation->client] = operation;
    }
    run_destroy(run);
    scenario_destroy(scenario);
}

static void every_scenario_of_the_repository_loads(void **state) {
    (void)state;
    glob_t files;
    assert_int_equal(glob(source_path("scenarios/*.yaml"), 0, NULL, &files), 0);
    assert_int_equal(glob(source_path("scenarios/*/*.yaml"), GLOB_APPEND, NULL, &files), 0);
    assert_int_equal(glob(source_path("scenarios/cases/*/*.yaml"), GLOB_APPEND, NULL, &files), 0);
    assert_true(files.gl_pathc >= 15);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        struct buffer problem = {0};
        if (strstr(files.gl_pathv[i], "scenarios/programs/") != NULL) /* see programs_test.py */
            continue;
        struct scenario *scenario = scenario_load(files.gl_pathv[i], 1, &problem);
        if (scenario == NULL)
            print_error("%.*s\n", (int)problem.size, (const char *)problem.data);
        assert_non_null(scenario);
        scenario_destroy(scenario);
        buffer_deinit(&problem);
    }
    globfree(&files);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_same_seed_gives_the_same_run),
        cmocka_unit_test(another_seed_gives_another_run),
        cmocka_unit_test(a_run_that_goes_on_in_pieces_is_the_same_run),
        cmocka_unit_test(a_figure_beyond_its_limit_fails_the_run),
        cmocka_unit_test(a_node_that_halts_starts_again_when_it_is_time),
        cmocka_unit_test(replicas_that_cannot_agree_are_not_converged),
        cmocka_unit_test(a_key_that_a_tree_does_not_sum_up_is_named),
        cmocka_unit_test(a_change_that_is_still_asked_for_is_named),
        cmocka_unit_test(a_run_in_which_nothing_happened_fails),
        cmocka_unit_test(a_run_that_need_not_converge_is_judged_all_the_same),
        cmocka_unit_test(an_inspection_may_take_its_time),
        cmocka_unit_test(clients_take_turns_and_read_each_write_when_they_are_told_to),
        cmocka_unit_test(every_scenario_of_the_repository_loads),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
