/* The faults of a seed, written out with their times and names, come to the same actions again. */
#include "engine/base/list.h"
#include "harness/faults/schedule.h"
#include "harness/run/run.h"
#include "harness/scenario/scenario_source.h"
#include "harness/shrink/written_run.h"
#include "server/text/quoting.h"
#include "tests/support/source_path.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static const char CLUSTER[] = "name: faults\nduration: 60s\ncluster: {nodes: 6, founders: 5}\n";

static struct scenario *load(struct bytes text) {
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load_bytes(text, "test.yaml", &problem);
    if (scenario == NULL)
        print_error("%.*s\n%.*s\n", (int)problem.size, (const char *)problem.data, (int)text.size,
                    (const char *)text.data);
    assert_non_null(scenario);
    buffer_deinit(&problem);
    return scenario;
}

static void assert_same_schedule(const struct schedule *drawn, const struct schedule *written) {
    assert_int_equal(drawn->count, written->count);
    for (uint32_t i = 0; i < drawn->count; i++) {
        assert_int_equal(drawn->items[i].kind, written->items[i].kind);
        assert_int_equal(drawn->items[i].at, written->items[i].at);
        assert_int_equal(drawn->items[i].milliseconds, written->items[i].milliseconds);
        assert_memory_equal(&drawn->items[i].from, &written->items[i].from,
                            sizeof drawn->items[i].from);
    }
}

static void assert_comes_again(const char *faults, uint64_t seed) {
    char text[1024];
    snprintf(text, sizeof text, "%sfaults: [%s]\n", CLUSTER, faults);
    struct scenario *scenario = load(bytes_of_text(text));
    struct written_operations nothing = {0};
    struct tree *tree = written_run(scenario, seed, &nothing, INSTANT_NEVER);
    struct buffer again = {0};
    tree_write(tree, &again);
    struct scenario *written = load(buffer_bytes(&again));
    struct run *drawn_run = run_create(scenario, seed), *written_run = run_create(written, seed);
    assert_same_schedule(run_schedule(drawn_run), run_schedule(written_run));
    run_destroy(drawn_run);
    run_destroy(written_run);
    tree_free(tree);
    buffer_deinit(&again);
    scenario_destroy(written);
    scenario_destroy(scenario);
}

static void faults_on_nodes_are_written_as_what_they_are(void **state) {
    (void)state;
    static const char *const FAULTS_ON_NODES[] = {
        "{at: 1s..9s, kind: leave, nodes: random}",
        "{at: 1s, kind: join, nodes: n6}",
        "{at: 1s..9s, kind: reweigh, nodes: \"pick:2\"}",
        "{at: 1s, kind: keyspaces, cluster: {keyspace: {n: 3, r: 1, w: 3}}}",
        "{at: 1s, for: 2s..5s, kind: lie, nodes: random}",
        "{at: 1s, for: 3s, kind: disk_wipe, nodes: random}",
        "{at: 1s, for: 3s, kind: disk_snapshot, nodes: random}",
        "{at: 1s, for: 3s, kind: crash, nodes: random, how: power}",
        "{at: 1s, for: 3s, kind: clock_drift, nodes: random, drift_per_million: 300}",
        "{at: 1s, kind: clock_step, nodes: random, by: -5s..5s}",
        "{at: 1s, kind: bit_rot, nodes: random, files: table, bits: 3}",
        "{at: 1s, kind: bad_sector, nodes: random}",
        "{at: 1s, kind: crash, nodes: n1}, {at: 5s, kind: restart, nodes: n1}",
    };
    for (size_t i = 0; i < sizeof FAULTS_ON_NODES / sizeof FAULTS_ON_NODES[0]; i++)
        assert_comes_again(FAULTS_ON_NODES[i], 1 + i);
}

static void random_faults_are_written_as_what_was_drawn(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= 20; seed++)
        assert_comes_again("{at: 1s, for: 50s, kind: random, every: 3s, lasting: 1s..2s, kinds: "
                           "[crash, stop, pause, slow, disk_wipe, clock_step, clock_freeze, "
                           "reweigh, join, leave]}",
                           seed);
}

/* --- whole scenarios -------------------------------------------------------------------------- */

static int compare_lines(const void *left, const void *right) {
    return strcmp(*(char *const *)left, *(char *const *)right);
}

static struct scenario *load_drawn(uint64_t seed) {
    const char *path = source_path("scenarios/anything.yaml");
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load(path, seed, &problem);
    if (scenario == NULL)
        fail_msg("seed %d: %.*s", (int)seed, (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
    return scenario;
}

/* Sorted and each line once: one partition may be written as several, with an end each. */
static void describe_schedule(const struct scenario *scenario, uint64_t seed, struct buffer *to) {
    struct run *run = run_create(scenario, seed);
    const struct schedule *schedule = run_schedule(run);
    struct buffer sentence = {0};
    LIST_OF(char *) lines = {0};
    for (uint32_t i = 0; i < schedule->count; i++) {
        const struct action *action = &schedule->items[i];
        if (action->at >= scenario->duration.nanoseconds)
            continue; /* the run ends before it */
        buffer_clear(&sentence);
        append_format(&sentence, "%llu ", (unsigned long long)action->at);
        action_describe(action, scenario, &sentence);
        buffer_put_u8(&sentence, 0);
        *LIST_ADD(&lines) = strdup((const char *)sentence.data);
    }
    if (lines.count > 0)
        qsort(lines.items, lines.count, sizeof *lines.items, compare_lines);
    for (uint32_t i = 0; i < lines.count; i++) {
        if (i == 0 || strcmp(lines.items[i - 1], lines.items[i]) != 0)
            append_format(to, "%s\n", lines.items[i]);
    }
    for (uint32_t i = 0; i < lines.count; i++)
        free(lines.items[i]);
    LIST_DEINIT(&lines);
    buffer_deinit(&sentence);
    run_destroy(run);
}

static void written_faults_do_what_the_drawn_ones_did(void **state) {
    (void)state;
    static const struct written_operations NONE;
    for (uint64_t seed = 1; seed <= 200; seed++) {
        struct scenario *drawn = load_drawn(seed);
        struct tree *tree = written_run(drawn, seed, &NONE, INSTANT_NEVER);
        struct buffer text = {0}, wanted = {0}, got = {0};
        tree_set(tree, "operations", NULL);
        /* A pool needs a rate or operations. The clients stay, because faults name them. */
        for (uint32_t i = 0; i < tree_count(tree, "clients"); i++)
            tree_set(tree_find(tree, "clients")->children[i], "in_flight", NULL);
        tree_write(tree, &text);
        struct scenario *written = load(buffer_bytes(&text));
        describe_schedule(drawn, seed, &wanted);
        describe_schedule(written, seed, &got);
        if (!bytes_equal(buffer_bytes(&wanted), buffer_bytes(&got)))
            print_error("seed %d draws\n%.*s\nand this is written\n%.*s\n", (int)seed,
                        (int)wanted.size, (const char *)wanted.data, (int)got.size,
                        (const char *)got.data);
        assert_true(bytes_equal(buffer_bytes(&wanted), buffer_bytes(&got)));
        buffer_deinit(&text);
        buffer_deinit(&wanted);
        buffer_deinit(&got);
        tree_free(tree);
        scenario_destroy(written);
        scenario_destroy(drawn);
    }
}

/* TIER deep SANITIZED */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(faults_on_nodes_are_written_as_what_they_are),
        cmocka_unit_test(random_faults_are_written_as_what_was_drawn),
        cmocka_unit_test(written_faults_do_what_the_drawn_ones_did),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
