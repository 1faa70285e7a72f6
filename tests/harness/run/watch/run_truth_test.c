/* A loss is excused by what happened to the copies, not by how many disks failed. */
#include "harness/run/run.h"
#include "tests/harness/support/scenario_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { NODES = 3 };

/* Two of three disks fail, one after the other: as many as have acknowledged the write. */
#define TWO_WIPES                                                                                  \
    "{at: 1s, for: 100ms, kind: disk_wipe, nodes: n1}, "                                           \
    "{at: 2s, for: 100ms, kind: disk_wipe, nodes: n2}"

struct trial {
    const char *duration, *faults;
    bool has_many_partitions;
    uint64_t
        forgets_at; /* milliseconds; then all nodes lose their data, and no fault is to blame */
};

static void forget_everything(struct world *world) {
    for (uint32_t i = 0; i < NODES; i++) {
        world_crash_host(world, i, CRASH_KILL);
        world_wipe_disk(world, i);
        world_start_host(world, i);
    }
}

static struct run_result run_text(const char *text) {
    char problem[512];
    struct run_result result;
    struct scenario *scenario = scenario_text_load(text, problem, sizeof problem);
    if (scenario == NULL)
        fail_msg("%s", problem);
    struct run *run = run_create(scenario, 1);
    run_execute(run, INSTANT_NEVER, &result);
    run_destroy(run);
    scenario_destroy(scenario);
    return result;
}

static struct run_result run_trial(struct trial trial) {
    char text[1024], problem[512];
    struct run_result result;
    (void)snprintf(text, sizeof text,
                   "name: test\nduration: %s\nclients: [{name: c, count: 1}]\n"
                   "cluster: {nodes: 3, partitions: %u, keyspace: {n: 3, r: 2, w: 2}}\n"
                   "operations: [{at: 500ms, client: c1, set: k0}]\n"
                   "expect: {replica_monotone: off, acknowledgements: off, compared: off, "
                   "in_sync: off, founding: off}\nfaults: [%s]\n",
                   trial.duration, trial.has_many_partitions ? 1024 : 8, trial.faults);
    struct scenario *scenario = scenario_text_load(text, problem, sizeof problem);
    if (scenario == NULL)
        fail_msg("%s", problem);
    struct run *run = run_create(scenario, 1);
    if (trial.forgets_at != 0) {
        struct instant at = {duration_of_milliseconds(trial.forgets_at).nanoseconds};
        assert_true(run_go_to(run, at));
        forget_everything(run_world(run));
    }
    run_execute(run, INSTANT_NEVER, &result);
    run_destroy(run);
    scenario_destroy(scenario);
    return result;
}

static void assert_fails(struct run_result result, enum oracle oracle, const char *words) {
    if (result.status != RUN_FAILED || result.violation.oracle != oracle ||
        strstr(result.sentence, words) == NULL)
        fail_msg("'%s' was expected, and not '%s'", words, result.sentence);
}

static void faults_that_a_copy_has_outlived_excuse_nothing(void **state) {
    (void)state;
    struct run_result result = run_trial((struct trial){"4s", TWO_WIPES, .forgets_at = 3000});
    assert_fails(result, ORACLE_LOST_WRITES, "without any fault");
    assert_int_equal(result.figures[FIGURE_WRITES_LOST], 1);
    assert_int_equal(result.figures[FIGURE_WRITES_LOST_EXCUSED], 0);
}

static void copies_in_tables_are_seen_with_many_partitions(void **state) {
    (void)state;
    struct trial trial = {"4s", "{at: 600ms, for: 200ms, kind: stop, nodes: all}, " TWO_WIPES,
                          .has_many_partitions = true, .forgets_at = 3000};
    assert_fails(run_trial(trial), ORACLE_LOST_WRITES, "without any fault");
}

static void faults_that_come_after_a_loss_excuse_nothing(void **state) {
    (void)state;
    assert_fails(run_trial((struct trial){"4s", TWO_WIPES, .forgets_at = 700}), ORACLE_LOST_WRITES,
                 "without any fault");
}

static void faults_that_destroy_every_copy_in_turn_are_an_excuse(void **state) {
    (void)state;
    struct run_result result =
        run_trial((struct trial){"4s",
                                 "{at: 900ms, kind: partition, groups: [n1, n2, n3]}, " TWO_WIPES
                                 ", {at: 3s, for: 100ms, kind: disk_wipe, nodes: n3}",
                                 .forgets_at = 0});
    assert_int_equal(result.status, RUN_PASSED);
    assert_int_equal(result.figures[FIGURE_WRITES_LOST_EXCUSED], 1);
}

#define ALL_WIPED_AFTER(operations, faults)                                                        \
    "name: test\nduration: 12s\nclients: [{name: c, count: 1, keys: 1}]\n"                         \
    "operations: [" operations "]\nexpect: {durability: checked}\n"                                \
    "faults: [{at: 7s, for: 300ms, kind: disk_wipe, nodes: all}" faults "]\n"

static void a_later_clock_step_hides_no_loss(void **state) {
    (void)state;
    assert_fails(run_text(ALL_WIPED_AFTER("{at: 1s, client: c1, node: n1, remove: k0}, "
                                          "{at: 4s, client: c1, node: n2, set: k0}",
                                          ", {at: 11s, kind: clock_step, nodes: n3, by: 10s}")),
                 ORACLE_DURABILITY, "write #2");
}

static void a_deadline_that_was_removed_in_time_hides_no_loss(void **state) {
    (void)state;
    assert_fails(run_text(ALL_WIPED_AFTER("{at: 1s, client: c1, set: k0, ttl: 2s}, "
                                          "{at: 1200ms, client: c1, persist: k0}",
                                          "")),
                 ORACLE_DURABILITY, "write #1");
}

/* The wipes leave a copy of each value. Only a concurrent delete could explain a loss. */
static void values_that_could_vanish_unnoticed_are_counted(void **state) {
    (void)state;
    struct run_result result = run_text(
        "name: test\nduration: 6s\nclients: [{name: c, count: 2, keys: 2}]\n"
        "operations: [{at: 1s, client: c1, node: n1, set: k0}, "
        "{at: 2s, client: c1, node: n1, remove: k1}, {at: 2001ms, client: c2, node: n2, set: k1}]\n"
        "faults: [{at: 3s, for: 100ms, kind: disk_wipe, nodes: n1 n2}]\n");
    assert_int_equal(result.status, RUN_PASSED);
    assert_int_equal(result.figures[FIGURE_VALUES_AT_END], 2);
    assert_int_equal(result.figures[FIGURE_VALUES_UNGUARDED], 1);
}

/* The client cannot know that its delete has reached no store. */
static void a_delete_in_doubt_that_left_no_tombstone_hides_no_loss(void **state) {
    (void)state;
    assert_fails(run_text(ALL_WIPED_AFTER("{at: 1s, client: c1, node: n1, set: k0}, "
                                          "{at: 2100ms, client: c1, node: n1, remove: k0}",
                                          ", {at: 2s, for: 1s, kind: pause, nodes: n1}"
                                          ", {at: 2500ms, for: 1s, kind: crash, nodes: n1}")),
                 ORACLE_DURABILITY, "write #1");
}

/* The foreign node, which is the last host, secretly gets the member's disk. So it is let in. */
static void a_node_that_links_with_another_cluster_breaks_isolation(void **state) {
    (void)state;
    char problem[512];
    struct run_result result;
    struct scenario *scenario =
        scenario_text_load("name: test\nduration: 5s\nclients: [{start: 4s}]\n"
                           "faults: [{at: 1s, kind: other_cluster, nodes: n1}]\n",
                           problem, sizeof problem);
    struct run *run = run_create(scenario, 1);
    assert_true(run_go_to(run, (struct instant){duration_of_seconds(1).nanoseconds}));
    struct world *world = run_world(run);
    uint32_t foreigner = world_host_count(world) - 2; /* The last has the operator's tools. */
    world_crash_host(world, foreigner, CRASH_KILL);
    world_copy_disk(world, foreigner, world, 0);
    world_start_host(world, foreigner);
    run_execute(run, INSTANT_NEVER, &result);
    assert_fails(result, ORACLE_ISOLATION, "another cluster's n1");
    run_destroy(run);
    scenario_destroy(scenario);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(faults_that_a_copy_has_outlived_excuse_nothing),
        cmocka_unit_test(copies_in_tables_are_seen_with_many_partitions),
        cmocka_unit_test(faults_that_come_after_a_loss_excuse_nothing),
        cmocka_unit_test(faults_that_destroy_every_copy_in_turn_are_an_excuse),
        cmocka_unit_test(a_later_clock_step_hides_no_loss),
        cmocka_unit_test(a_deadline_that_was_removed_in_time_hides_no_loss),
        cmocka_unit_test(a_delete_in_doubt_that_left_no_tombstone_hides_no_loss),
        cmocka_unit_test(values_that_could_vanish_unnoticed_are_counted),
        cmocka_unit_test(a_node_that_links_with_another_cluster_breaks_isolation),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
