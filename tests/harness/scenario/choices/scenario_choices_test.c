#include "harness/run/run.h"
#include "harness/scenario/scenario_source.h"
#include "tests/support/source_path.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static struct scenario_source *open_text(const char *text) {
    struct buffer problem = {0};
    struct scenario_source *source =
        scenario_source_of_bytes(bytes_of_text(text), "file.yaml", &problem);
    if (source == NULL)
        print_error("%.*s\n", (int)problem.size, (const char *)problem.data);
    assert_non_null(source);
    buffer_deinit(&problem);
    return source;
}

static struct scenario *draw(const struct scenario_source *source, uint64_t seed) {
    struct buffer problem = {0};
    struct scenario *scenario = scenario_source_draw(source, seed, &problem);
    if (scenario == NULL)
        print_error("%.*s\n", (int)problem.size, (const char *)problem.data);
    assert_non_null(scenario);
    buffer_deinit(&problem);
    return scenario;
}

/* Opening or proving the text fails with a problem that begins and goes on like this. */
static void assert_refused(const char *text, const char *begin, const char *within) {
    struct buffer why = {0};
    char problem[1024];
    struct scenario_source *source =
        scenario_source_of_bytes(bytes_of_text(text), "file.yaml", &why);
    bool proved = source != NULL && scenario_source_prove(source, &why);
    snprintf(problem, sizeof problem, "%.*s", (int)why.size, (const char *)why.data);
    if (proved || strncmp(problem, begin, strlen(begin)) != 0 || strstr(problem, within) == NULL)
        print_error("for\n%sgot '%s'\n", text, problem);
    assert_false(proved);
    assert_int_equal(strncmp(problem, begin, strlen(begin)), 0);
    assert_non_null(strstr(problem, within));
    scenario_source_close(source);
    buffer_deinit(&why);
}

static void each_seed_draws_a_scenario_of_its_own(void **state) {
    (void)state;
    struct scenario_source *source = open_text(
        "name: a\ncluster: {nodes: {between: 1..6}, read_repair: {one_of: [true, false]}}\n");
    uint32_t counts[7] = {0}, repairing = 0;
    for (uint64_t seed = 1; seed <= 600; seed++) {
        struct scenario *scenario = draw(source, seed);
        counts[scenario->cluster.node_count]++;
        repairing += scenario->cluster.node.read_repair;
        scenario_destroy(scenario);
    }
    for (uint32_t i = 1; i <= 6; i++)
        assert_in_range(counts[i], 60, 140);
    assert_in_range(repairing, 250, 350);
    scenario_source_close(source);
}

static void weights_say_how_often(void **state) {
    (void)state;
    struct scenario_source *source =
        open_text("name: a\ncluster: {nodes: {one_of: [2, 5], weights: [9, 1]}}\n");
    uint32_t large = 0;
    for (uint64_t seed = 1; seed <= 1000; seed++) {
        struct scenario *scenario = draw(source, seed);
        large += scenario->cluster.node_count == 5;
        scenario_destroy(scenario);
    }
    assert_in_range(large, 60, 140);
    scenario_source_close(source);
}

/* A developer who tries a file again with one choice more wants to see what that choice does, and
 * nothing else. */
static void a_choice_that_is_added_shifts_no_other(void **state) {
    (void)state;
    struct scenario_source *before =
        open_text("name: a\nduration: {between: 2s..9s}\ncluster: {nodes: {between: 1..9}}\n");
    struct scenario_source *after =
        open_text("name: a\nconverge_within: {between: 50s..90s}\nduration: {between: 2s..9s}\n"
                  "cluster: {vnodes: {between: 1..9}, nodes: {between: 1..9}}\n");
    for (uint64_t seed = 1; seed <= 50; seed++) {
        struct scenario *left = draw(before, seed), *right = draw(after, seed);
        assert_int_equal(left->cluster.node_count, right->cluster.node_count);
        assert_int_equal(left->duration.nanoseconds, right->duration.nanoseconds);
        scenario_destroy(left);
        scenario_destroy(right);
    }
    scenario_source_close(before);
    scenario_source_close(after);
}

static void a_range_may_end_at_another_key(void **state) {
    (void)state;
    struct scenario_source *source =
        open_text("name: a\n"
                  "cluster:\n"
                  "  keyspace: {w: {between: 1..n}, n: {between: 1..nodes}, r: {between: n..n}}\n"
                  "  request_timeout: {between: 100ms..2s}\n"
                  "  hedge_after: {between: 0..request_timeout}\n"
                  "  <<: {one_of: [{nodes: 3}, {nodes: {between: 4..8}}]}\n"
                  "faults: [{at: {between: cluster.request_timeout..3s}, kind: heal}]\n");
    uint32_t smaller = 0;
    for (uint64_t seed = 1; seed <= 200; seed++) {
        struct scenario *scenario = draw(source, seed);
        const struct keyspace_config *keyspace = &scenario->cluster.keyspaces[0];
        const struct node_config *node = &scenario->cluster.node;
        assert_true(keyspace->n <= scenario->cluster.node_count && keyspace->w <= keyspace->n);
        assert_int_equal(keyspace->r, keyspace->n);
        assert_true(node->hedge_after.nanoseconds <= node->request_timeout.nanoseconds);
        assert_true(scenario->faults[0].at.low >= node->request_timeout.nanoseconds);
        smaller += keyspace->w < keyspace->n;
        scenario_destroy(scenario);
    }
    assert_in_range(smaller, 20, 180);
    scenario_source_close(source);
}

static void lists_repeat_choose_and_leave_out(void **state) {
    (void)state;
    struct scenario_source *source =
        open_text("name: a\nfaults:\n"
                  "  - {at: 1s, kind: heal}\n"
                  "  - {repeat: 0..3, of: {at: {between: 1s..9s}, kind: heal}}\n"
                  "  - {one_of: [~, {at: 2s, kind: heal}]}\n"
                  "clients: {repeat: 2, of: {rate: {between: 1..50}}}\n"
                  "expect: {figures: {some_of: [{figure: reads, at_least: 0}, {figure: writes, "
                  "at_least: 0}]}}\n");
    uint32_t faults[6] = {0}, limits[3] = {0};
    for (uint64_t seed = 1; seed <= 400; seed++) {
        struct scenario *scenario = draw(source, seed);
        assert_in_range(scenario->fault_count, 1, 5);
        faults[scenario->fault_count]++;
        limits[scenario->expect.limit_count]++;
        assert_int_equal(scenario->group_count, 2);
        assert_string_equal(scenario->groups[0].name, "client");
        assert_string_equal(scenario->groups[1].name, "client_b");
        scenario_destroy(scenario);
    }
    for (uint32_t i = 1; i <= 5; i++)
        assert_true(faults[i] > 20);
    assert_true(limits[0] == 0 && limits[1] > 100 && limits[2] > 50);
    scenario_source_close(source);
}

static void what_does_not_go_together_is_drawn_again(void **state) {
    (void)state;
    struct scenario_source *source =
        open_text("name: a\ncluster: {nodes: {between: 1..4}}\n"
                  "faults: [{at: 1s, kind: crash, nodes: {one_of: [n1, n2, n3, n4]}}]\n");
    for (uint64_t seed = 1; seed <= 200; seed++) {
        struct scenario *scenario = draw(source, seed), *again = draw(source, seed);
        assert_true((uint32_t)(scenario->faults[0].nodes[1] - '0') <= scenario->cluster.node_count);
        assert_memory_equal(scenario->text.data, again->text.data, again->text.size);
        scenario_destroy(scenario);
        scenario_destroy(again);
    }
    scenario_source_close(source);
}

static void an_alternative_that_never_fits_is_named_with_its_line(void **state) {
    (void)state;
    assert_refused("name: a\ncluster:\n  nodes:\n    one_of:\n      - 3\n      - 3000\n",
                   "file.yaml:6: ", "line 6: cluster.nodes: 3000 is not from 1 to 1000");
    assert_refused("name: a\ncluster:\n  store:\n    one_of: [{sync: always}, {snyc: never}]\n",
                   "file.yaml:4: ", "cluster.store.snyc: unknown key");
}

static void a_mistake_in_a_choice_is_named_with_its_line(void **state) {
    (void)state;
    assert_refused("name: a\nduration: {between: soon..late}\n", "file.yaml:2: ", "'soon'");
    assert_refused("name: a\nduration: {between: 5s..2s}\n", "file.yaml:2: ", "ends before");
    assert_refused("name: a\nduration: {between: 5s..2KiB}\n", "file.yaml:2: ", "is no range");
    assert_refused("name: a\nduration: {between: 1s..2s, or: 3s}\n", "file.yaml:2: ", "write");
    assert_refused("name: a\nduration: {one_of: 5s}\n", "file.yaml:2: ", "write {one_of:");
    assert_refused("name: a\nduration: {one_of: [1s, 2s], weights: [1]}\n",
                   "file.yaml:2: ", "one number for each");
    assert_refused("name: a\nfaults: [{repeat: 3}]\n", "file.yaml:2: ", "write {repeat:");
    assert_refused("name: a\ncluster: {nodes: {between: 1..vnodes}, vnodes: {between: 1..nodes}}\n",
                   "file.yaml:2: ", "leads back to itself");
    assert_refused("name: a\nfaults: &all [{at: 1s}]\nclients: *all\nduration: {between: 1s..2s}\n",
                   "file.yaml:2: ", "clients[0].at: unknown key");
    /* A mistake outside of all choices is reported as in a plain file. */
    assert_refused("name: a\nduration: {between: 1s..2s}\ncluster:\n  knots: 3\n",
                   "file.yaml:4: cluster.knots: ", "unknown key");
}

static struct scenario_source *open_shipped(const char *name) {
    const char *path = source_path("scenarios/%s", name);
    struct buffer problem = {0};
    struct scenario_source *source = scenario_source_open(path, &problem);
    bool proved = source != NULL && scenario_source_prove(source, &problem);
    if (!proved)
        print_error("%.*s\n", (int)problem.size, (const char *)problem.data);
    assert_true(proved);
    buffer_deinit(&problem);
    return source;
}

/* The output of replay --print is a scenario of its own, and runs in the same way. */
static void the_plain_file_runs_as_its_source_does(void **state) {
    (void)state;
    struct scenario_source *source = open_shipped("anything.yaml");
    for (uint64_t seed = 1; seed <= 5; seed++) {
        struct scenario *drawn = draw(source, seed);
        struct buffer problem = {0};
        struct scenario *saved =
            scenario_load_bytes(buffer_bytes(&drawn->text), "saved.yaml", &problem);
        assert_non_null(saved);
        struct run_result results[2];
        for (int i = 0; i < 2; i++) {
            struct run *run = run_create(i == 0 ? drawn : saved, seed);
            run_execute(run, INSTANT_NEVER, &results[i]);
            run_destroy(run);
        }
        assert_int_equal(results[0].hash, results[1].hash);
        assert_int_equal(results[0].events, results[1].events);
        scenario_destroy(drawn);
        scenario_destroy(saved);
    }
    scenario_source_close(source);
}

/* TIER deep SANITIZED */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_seed_draws_a_scenario_of_its_own),
        cmocka_unit_test(weights_say_how_often),
        cmocka_unit_test(a_choice_that_is_added_shifts_no_other),
        cmocka_unit_test(a_range_may_end_at_another_key),
        cmocka_unit_test(lists_repeat_choose_and_leave_out),
        cmocka_unit_test(what_does_not_go_together_is_drawn_again),
        cmocka_unit_test(an_alternative_that_never_fits_is_named_with_its_line),
        cmocka_unit_test(a_mistake_in_a_choice_is_named_with_its_line),
        cmocka_unit_test(the_plain_file_runs_as_its_source_does),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
