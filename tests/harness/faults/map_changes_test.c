/* Nodes join a cluster, leave it and get another weight when a scenario says so, and keyspaces get
 * other promises, seen in what the members themselves go by. */
#include "harness/run/run_internal.h"

#include "engine/cluster/agreement/agreement.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

static const char SCENARIO[] = "name: changes\n"
                               "duration: 17s\n"
                               "cluster: {nodes: 4, founders: 3, keyspace: {n: 2}}\n"
                               "clients: [{rate: 60, keys: 200}]\n"
                               "faults:\n"
                               "  - {at: 2s, kind: join, nodes: n4}\n"
                               "  - {at: 6s, kind: leave, nodes: n1}\n"
                               "  - {at: 10s, kind: reweigh, nodes: n2}\n"
                               "  - {at: 13s, kind: keyspaces, cluster: {keyspace: {n: 3}}}\n";

/* Partitions of which the node is an owner, as n3 has it. */
static uint32_t partitions_of(const struct run *run, const char *name) {
    const struct node *witness = run->nodes[2].node;
    const struct ring *ring = node_ring(witness);
    uint32_t count = 0;
    for (uint32_t i = 0; i < ring->partition_count; i++) {
        const uint16_t *owners = ring_preference(ring, (uint16_t)i);
        for (uint32_t j = 0; j < 2; j++)
            count += bytes_equal(node_member(witness, owners[j])->name, bytes_of_text(name));
    }
    return count;
}

static void go_to(struct run *run, uint64_t seconds) {
    assert_true(run_go_to(run, (struct instant){seconds * 1000000000}));
}

static void members_join_leave_and_get_other_weights_and_keyspaces_other_promises(void **state) {
    (void)state;
    struct buffer problem = {0};
    struct scenario *scenario =
        scenario_load_bytes(bytes_of_text(SCENARIO), "changes.yaml", &problem);
    assert_non_null(scenario);
    struct run *run = run_create(scenario, 1);
    go_to(run, 2);
    assert_null(run->nodes[3].node);
    assert_int_equal(partitions_of(run, "n4"), 0);
    go_to(run, 6);
    assert_non_null(run->nodes[3].node);
    assert_in_range(partitions_of(run, "n4"), 511, 513);
    go_to(run, 10);
    assert_null(run->nodes[0].node);
    assert_int_equal(partitions_of(run, "n1"), 0);
    uint32_t before = partitions_of(run, "n2");
    go_to(run, 13);
    assert_true(partitions_of(run, "n2") > before);
    assert_int_equal(node_keyspace_of(run->nodes[2].node, bytes_of_text("k"))->n, 2);
    go_to(run, 17);
    assert_int_equal(node_keyspace_of(run->nodes[2].node, bytes_of_text("k"))->n, 3);
    run_destroy(run);
    scenario_destroy(scenario);
    buffer_deinit(&problem);
}

static void a_newcomer_that_never_comes_holds_up_no_other(void **state) {
    (void)state;
    struct buffer problem = {0};
    struct scenario *scenario =
        scenario_load_bytes(bytes_of_text("name: absent\n"
                                          "duration: 14s\n"
                                          "cluster: {nodes: 5, founders: 3, keyspace: {n: 2}}\n"
                                          "clients: [{rate: 60, keys: 200}]\n"
                                          "faults:\n"
                                          "  - {at: 1s, for: 9s, kind: crash, nodes: n5}\n"
                                          "  - {at: 2s, kind: join, nodes: n5}\n"
                                          "  - {at: 3s, kind: join, nodes: n4}\n"),
                            "absent.yaml", &problem);
    assert_non_null(scenario);
    struct run *run = run_create(scenario, 1);
    go_to(run, 9);
    assert_in_range(partitions_of(run, "n4"), 160, 480);
    assert_int_equal(partitions_of(run, "n5"), 0);
    go_to(run, 14);
    assert_in_range(partitions_of(run, "n5"), 320, 480);
    run_destroy(run);
    scenario_destroy(scenario);
    buffer_deinit(&problem);
}

/* One of five is given up. Of the other four, who are too few without a second one of three, none
 * can be: it comes back with an empty disk. */
static void a_lost_member_is_given_up_or_replaced(void **state) {
    (void)state;
    struct buffer problem = {0};
    struct scenario *scenario =
        scenario_load_bytes(bytes_of_text("name: lost\n"
                                          "duration: 9s\n"
                                          "cluster: {nodes: 5, keyspace: {n: 2}}\n"
                                          "clients: [{rate: 60, keys: 200, nodes: n3}]\n"
                                          "faults:\n"
                                          "  - {at: 2s, kind: lose, nodes: n4}\n"
                                          "  - {at: 7s, kind: lose, nodes: n1 n2}\n"),
                            "lost.yaml", &problem);
    assert_non_null(scenario);
    struct run *run = run_create(scenario, 1);
    go_to(run, 7);
    assert_null(run->nodes[3].node);
    assert_int_equal(partitions_of(run, "n4"), 0);
    go_to(run, 9);
    assert_null(run->nodes[0].node);
    struct run_result result;
    run_execute(run, INSTANT_NEVER, &result);
    assert_true(result.status == RUN_PASSED);
    assert_null(run->nodes[3].node);
    assert_non_null(run->nodes[0].node);
    assert_non_null(run->nodes[1].node);
    run_destroy(run);
    scenario_destroy(scenario);
    buffer_deinit(&problem);
}

static void assert_run_passes(const char *text) {
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load_bytes(bytes_of_text(text), "passes.yaml", &problem);
    assert_non_null(scenario);
    struct run *run = run_create(scenario, 1);
    struct run_result result;
    run_execute(run, INSTANT_NEVER, &result);
    if (result.status != RUN_PASSED)
        print_error("%s\n", result.sentence);
    assert_true(result.status == RUN_PASSED);
    run_destroy(run);
    scenario_destroy(scenario);
    buffer_deinit(&problem);
}

/* The removed one was away, and dials the other by the map that is on its disk. */
static void the_last_member_serves_although_a_removed_one_comes_back(void **state) {
    (void)state;
    assert_run_passes("name: last\n"
                      "duration: 9s\n"
                      "cluster: {nodes: 3, keyspace: {n: 3, r: 1, w: 1}}\n"
                      "clients: [{rate: 60, keys: 20, nodes: n1}]\n"
                      "faults:\n"
                      "  - {at: 1s, kind: reweigh, nodes: n1}\n"
                      "  - {at: 3s, for: 5s, kind: crash, nodes: n3}\n"
                      "  - {at: 4s, kind: leave, nodes: n2 n3}\n");
}

/* Nobody else can tell it who has gone. */
static void the_last_member_that_lost_its_disk_is_given_the_last_map(void **state) {
    (void)state;
    assert_run_passes("name: wiped\n"
                      "duration: 9s\n"
                      "cluster: {nodes: 3, keyspace: {n: 1}}\n"
                      "clients: [{rate: 60, keys: 20}]\n"
                      "faults:\n"
                      "  - {at: 1s, kind: leave, nodes: n1 n3}\n"
                      "  - {at: 7s, for: 500ms, kind: disk_wipe, nodes: n2}\n");
}

/* It is let in after the last fault. */
static void a_newcomer_starts_although_its_disk_was_copied_before(void **state) {
    (void)state;
    assert_run_passes("name: copied\n"
                      "duration: 8s\n"
                      "cluster: {nodes: 4, founders: 3, keyspace: {n: 2}}\n"
                      "clients: [{rate: 60, keys: 20}]\n"
                      "faults:\n"
                      "  - {at: 1s, for: 500ms, kind: disk_snapshot, nodes: n4}\n"
                      "  - {at: 7990ms, kind: join, nodes: n4}\n");
}

static struct run_result run_text(const char *text, struct scenario **scenario, struct run **run) {
    struct buffer problem = {0};
    struct run_result result;
    *scenario = scenario_load_bytes(bytes_of_text(text), "changes.yaml", &problem);
    assert_non_null(*scenario);
    *run = run_create(*scenario, 1);
    run_execute(*run, INSTANT_NEVER, &result);
    return result;
}

static void a_new_node_takes_the_partitions_of_a_dead_one(void **state) {
    (void)state;
    struct scenario *scenario;
    struct run *run;
    struct run_result result = run_text("name: replace\nduration: 12s\n"
                                        "cluster: {nodes: 4, founders: 3}\n"
                                        "network: {link: {latency: 1ms..2ms}}\n"
                                        "clients: [{rate: 60}]\n"
                                        "faults: [{at: 1s, kind: crash, nodes: n1},\n"
                                        "         {at: 2s, kind: replace, from: n1, to: n4}]\n",
                                        &scenario, &run);
    assert_int_equal(result.status, RUN_PASSED);
    assert_int_equal(result.figures[FIGURE_FAULTS_WITHOUT_EFFECT], 0);
    assert_int_equal(partitions_of(run, "n1"), 0);
    assert_true(partitions_of(run, "n4") > 0);
    run_destroy(run);
    scenario_destroy(scenario);
}

/* The newcomer stands still until the end, and a stop takes a few syncs. */
static void moves_and_stops_are_timed_to_their_true_ends(void **state) {
    (void)state;
    struct scenario *scenario;
    struct run *run;
    struct run_result result =
        run_text("name: timed\nduration: 9s\nconverge_within: 1ms\n"
                 "cluster: {nodes: 4, founders: 3}\n"
                 "disk: {sync_latency: 1ms}\n"
                 "clients: [{rate: 60, stop: 2s}]\n"
                 "faults: [{at: 1500ms, for: 100ms, kind: stop, nodes: n1},\n"
                 "  {at: 2s, kind: join, nodes: n4},\n"
                 "  {when: {mark: streamed_not_synced}, kind: pause, nodes: n4}]\n"
                 "expect: {convergence: off}\n",
                 &scenario, &run);
    assert_in_range(result.figures[FIGURE_STOP_MILLISECONDS_MAX], 1, 50);
    assert_true(result.figures[FIGURE_MOVE_MILLISECONDS_MAX] > 6000);
    run_destroy(run);
    scenario_destroy(scenario);
}

static void a_planned_removal_holds_an_arrival_up_until_its_longest_fault_ends(void **state) {
    (void)state;
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load_bytes(
        bytes_of_text("name: planned\n"
                      "duration: 20s\n"
                      "cluster: {nodes: 4, founders: 3, keyspace: {n: 2}, auto_commit_after: 1s}\n"
                      "faults:\n"
                      "  - {at: 1s, for: 6s, kind: plan_leave, nodes: n1}\n"
                      "  - {at: 2s, for: 300ms, kind: plan_leave, nodes: n1}\n"
                      "  - {at: 2s, kind: arrive, nodes: n4}\n"),
        "planned.yaml", &problem);
    assert_non_null(scenario);
    struct run *run = run_create(scenario, 1);
    go_to(run, 6);
    const struct cluster_map *map = agreement_map(node_agreement(run->nodes[2].node));
    assert_int_equal(cluster_map_contents(map)->staged_count, 2);
    assert_int_equal(cluster_map_contents(map)->member_count, 3);
    go_to(run, 20);
    assert_int_equal(partitions_of(run, "n1"), 0);
    assert_true(partitions_of(run, "n4") > 0);
    run_destroy(run);
    scenario_destroy(scenario);
    buffer_deinit(&problem);
}

/* Each seed kills at other steps. The sanitizers see whether a killed command frees its state. */
static void a_change_is_made_however_often_its_commands_are_killed(void **state) {
    (void)state;
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load_bytes(
        bytes_of_text("name: killed\n"
                      "duration: 8s\n"
                      "cluster: {nodes: 4, founders: 3, partitions: 64, keyspace: {n: 2}}\n"
                      "faults:\n"
                      "  - {at: 100ms, kind: kill_tool}\n"
                      "  - {at: 100ms, kind: kill_tool}\n"
                      "  - {at: 100ms, kind: join, nodes: n4}\n"),
        "killed.yaml", &problem);
    assert_non_null(scenario);
    uint64_t kills = 0;
    enum { SEEDS = 20 };
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct run *run = run_create(scenario, seed);
        go_to(run, 8);
        assert_in_range(partitions_of(run, "n4"), 31, 33);
        kills += run->history->figures[FIGURE_TOOLS_KILLED];
        run_destroy(run);
    }
    assert_in_range(kills, SEEDS, 2 * SEEDS);
    scenario_destroy(scenario);
    buffer_deinit(&problem);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(members_join_leave_and_get_other_weights_and_keyspaces_other_promises),
        cmocka_unit_test(a_new_node_takes_the_partitions_of_a_dead_one),
        cmocka_unit_test(moves_and_stops_are_timed_to_their_true_ends),
        cmocka_unit_test(a_newcomer_that_never_comes_holds_up_no_other),
        cmocka_unit_test(a_change_is_made_however_often_its_commands_are_killed),
        cmocka_unit_test(a_planned_removal_holds_an_arrival_up_until_its_longest_fault_ends),
        cmocka_unit_test(a_lost_member_is_given_up_or_replaced),
        cmocka_unit_test(the_last_member_serves_although_a_removed_one_comes_back),
        cmocka_unit_test(the_last_member_that_lost_its_disk_is_given_the_last_map),
        cmocka_unit_test(a_newcomer_starts_although_its_disk_was_copied_before),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
