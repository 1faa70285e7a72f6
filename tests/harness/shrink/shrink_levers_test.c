/* Failures that need many operations as they stand, and few when each of them weighs more. */
#include "harness/scenario/scenario_source.h"
#include "harness/shrink/shrink.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* Stand-ins for another build of the simulator. */
static const char PASSES_ALL[] = "/bin/true", PASSES_NONE[] = "/bin/false";

static void shrink_text(struct shrinking *shrinking, const char *text, const char *passes_with) {
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load_bytes(bytes_of_text(text), "test.yaml", &problem);
    assert_non_null(scenario);
    uint64_t seconds = passes_with == PASSES_NONE ? 1 : 60; /* that search finds nothing */
    *shrinking = (struct shrinking){
        .seed = 1, .cpu_seconds_max = seconds, .is_repeatable = true, .passes_with = passes_with};
    assert_true(shrink_begin(shrinking, scenario));
    shrink(shrinking);
    scenario_destroy(scenario);
    buffer_deinit(&problem);
}

static const char *bound(const struct shrinking *shrinking, const char *which) {
    const struct tree *limits = tree_find(shrinking->tree, "expect.figures");
    assert_int_equal(limits->count, 1);
    return tree_text(limits->children[0], which);
}

/* --- levers ----------------------------------------------------------------------------------- */

static struct tree *pulled(const char *text, enum oracle oracle, enum lever lever) {
    struct shrinking shrinking = {.outcome.reason.oracle = oracle};
    struct tree *tree = tree_read(bytes_of_text(text));
    if (shrink_pull(&shrinking, tree, lever, 16))
        return tree;
    tree_free(tree);
    return NULL;
}

static const char PLAIN[] =
    "name: plain\nclients: [{name: a}]\n"
    "cluster: {limits: {requests: 8}, store: {memtable: 8KiB, sync_interval: 100ms}}\n"
    "network: {link: {latency: {low: 1ms}}}\n"
    "disk: {read_latency: {low: 1ms}, write_latency: {low: 2ms, high: 3ms}, "
    "sync_latency: {low: 4ms}}\n"
    "operations: [{at: 1ms, client: a1, set: k0, size: 512KiB}, {at: 2ms, client: a1, get: k0}]\n";

static void each_lever_moves_its_setting_and_leaves_a_scenario(void **state) {
    (void)state;
    static const struct {
        const char *path, *text;
    } MOVED[LEVER_COUNT] = {[LEVER_VALUES] = {"cluster.store.compression", "none"},
                            [LEVER_STORE] = {"cluster.store.memtable", "512"},
                            [LEVER_REQUESTS] = {"cluster.limits.requests", "1"},
                            [LEVER_PARTITIONS] = {"cluster.partitions", "4"},
                            [LEVER_READS] = {"disk.read_latency.low", "16ms"},
                            [LEVER_WRITES] = {"disk.write_latency.high", "48ms"},
                            [LEVER_SYNCS] = {"disk.sync_latency.low", "64ms"},
                            [LEVER_LINKS] = {"network.link.latency.low", "16ms"},
                            [LEVER_SYNC_INTERVAL] = {"cluster.store.sync_interval", "1600ms"},
                            [LEVER_TIMEOUT] = {"cluster.request_timeout", "125ms"},
                            [LEVER_SAMPLES] = {"expect.sample_every", "6250us"}};
    for (uint32_t lever = 0; lever < LEVER_COUNT; lever++) {
        struct tree *tree = pulled(PLAIN, ORACLE_FALSE_ABSENCE, (enum lever)lever);
        assert_non_null(tree);
        assert_string_equal(tree_text(tree, MOVED[lever].path), MOVED[lever].text);
        struct buffer text = {0}, problem = {0};
        tree_write(tree, &text);
        struct scenario *scenario = scenario_load_bytes(buffer_bytes(&text), "case", &problem);
        assert_non_null(scenario); /* so no value has grown beyond limits.value */
        scenario_destroy(scenario);
        buffer_deinit(&text);
        buffer_deinit(&problem);
        tree_free(tree);
    }
}

static void without_another_build_no_setting_is_changed_to_break_a_limit(void **state) {
    (void)state;
    for (uint32_t lever = 0; lever < LEVER_COUNT; lever++)
        assert_null(pulled(PLAIN, ORACLE_FIGURES, (enum lever)lever));
}

static void without_another_build_no_lever_makes_a_sound_cluster_late(void **state) {
    (void)state;
    for (uint32_t lever = LEVER_READS; lever <= LEVER_TIMEOUT; lever++)
        assert_null(pulled(PLAIN, ORACLE_CONVERGENCE, (enum lever)lever));
    assert_null(pulled(PLAIN, ORACLE_AVAILABILITY, LEVER_VALUES));
    assert_null(pulled(PLAIN, ORACLE_AVAILABILITY, LEVER_STORE));
}

static void a_queue_that_thirty_writes_fill_is_filled_by_a_handful(void **state) {
    (void)state;
    struct shrinking shrinking;
    shrink_text(&shrinking,
                "name: full\nduration: 600ms\n"
                "cluster: {nodes: 1, keyspace: {n: 1}, limits: {requests: 30}, "
                "store: {sync: always}}\n"
                "disk: {sync_latency: {low: 30ms}}\n"
                "clients: [{count: 40, start: 500ms, mix: {set: 1}}]\n"
                "expect: {figures: [{figure: writes_refused, at_most: 0}]}\n",
                PASSES_ALL);
    assert_true(shrinking.before.operations > 30);
    assert_true(shrink_size(&shrinking).operations <= SHRINK_OPERATIONS_HANDFUL);
    shrink_end(&shrinking);
}

/* --- limits ----------------------------------------------------------------------------------- */

static const char TOO_MANY[] =
    "name: many\nduration: 300ms\ncluster: {nodes: 1, keyspace: {n: 1}}\n"
    "clients: [{rate: 200, start: 100ms, mix: {set: 1}}]\n"
    "expect: {figures: [{figure: operations, at_least: 20}, "
    "{figure: writes, at_least: 2, at_most: 3}]}\n";

static void a_limit_shrinks_with_the_run_where_another_build_keeps_to_it(void **state) {
    (void)state;
    struct shrinking shrinking;
    shrink_text(&shrinking, TOO_MANY, PASSES_ALL);
    assert_int_equal(shrink_size(&shrinking).operations, 1);
    assert_string_equal(bound(&shrinking, "at_most"), "0");
    assert_non_null(strstr(shrinking.outcome.sentence, "is 1, and at most 0"));
    shrink_end(&shrinking);
}

static void without_another_build_the_broken_bound_stays_and_no_other(void **state) {
    (void)state;
    struct shrinking shrinking;
    shrink_text(&shrinking, TOO_MANY, NULL);
    assert_int_equal(shrink_size(&shrinking).operations, 4);
    assert_string_equal(bound(&shrinking, "at_most"), "3");
    assert_null(bound(&shrinking, "at_least"));
    shrink_end(&shrinking);
}

static void nothing_is_kept_that_the_other_build_fails(void **state) {
    (void)state;
    struct shrinking shrinking;
    shrink_text(&shrinking, TOO_MANY, PASSES_NONE);
    assert_null(tree_find(shrinking.tree, "operations"));
    assert_int_equal(shrinking.outcome.excess.limit, 3);
    shrink_end(&shrinking);
}

/* TIER deep SANITIZED */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_lever_moves_its_setting_and_leaves_a_scenario),
        cmocka_unit_test(without_another_build_no_setting_is_changed_to_break_a_limit),
        cmocka_unit_test(without_another_build_no_lever_makes_a_sound_cluster_late),
        cmocka_unit_test(a_queue_that_thirty_writes_fill_is_filled_by_a_handful),
        cmocka_unit_test(a_limit_shrinks_with_the_run_where_another_build_keeps_to_it),
        cmocka_unit_test(without_another_build_the_broken_bound_stays_and_no_other),
        cmocka_unit_test(nothing_is_kept_that_the_other_build_fails),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
