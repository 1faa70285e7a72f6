#include "harness/scenario/scenario_source.h"
#include "harness/shrink/guess.h"
#include "harness/shrink/timeline.h"
#include "harness/shrink/written_run.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { SEEDS = 1000 };

static const char CASE[] = "name: case\nduration: 3s\ncluster: {nodes: 4}\n"
                           "disk: {sync_latency: {low: 1ms, high: 9ms}}\n"
                           "clients: [{name: a, count: 2}, {name: b, key_prefix: \"b:\"}]\n"
                           "operations:\n"
                           "  - {at: 100ms, client: a1, node: n1, set: k0, size: 200}\n"
                           "  - {at: 200ms, client: a2, get: k1}\n"
                           "  - {at: 1200ms, client: b1, node: n4, put: \"b:7\"}\n"
                           "  - {at: 1200ms, client: a1, get: k0}\n"
                           "faults:\n"
                           "  - {at: 150ms, for: 1s, kind: crash, nodes: n2}\n"
                           "  - {at: 2s, kind: pause, nodes: n3}\n";

static uint64_t milliseconds_of(const struct tree *tree, uint32_t entry, const char *key) {
    return tree_nanoseconds(entry_at(tree, entry), key) / MILLISECOND;
}

/* --- the timeline ----------------------------------------------------------------------------- */

static void a_shorter_gap_moves_what_follows_and_shortens_the_fault_around_it(void **state) {
    (void)state;
    struct tree *tree = tree_read(bytes_of_text(CASE));
    struct timeline timeline;
    timeline_read(&timeline, tree);
    assert_int_equal(timeline.gap_count, 7);
    assert_int_equal(timeline.gaps[3], 950 * MILLISECOND);
    timeline.gaps[3] = 50 * MILLISECOND;
    timeline_write(&timeline, tree);
    assert_int_equal(milliseconds_of(tree, 1, "at"), 200);
    assert_int_equal(milliseconds_of(tree, 2, "at"), 300);
    assert_int_equal(milliseconds_of(tree, 4, "for"), 100);
    assert_null(tree_text(entry_at(tree, 5), "for"));
    assert_int_equal(tree_nanoseconds(tree, "duration"), 2100 * MILLISECOND);
    timeline_deinit(&timeline);
    tree_free(tree);
}

static void an_entry_that_was_moved_gets_its_place_and_the_case_lasts_until_then(void **state) {
    (void)state;
    struct tree *tree = tree_read(bytes_of_text(CASE));
    tree_set(entry_at(tree, 0), "at", "5s");
    timeline_mend(tree);
    assert_string_equal(tree_text(entry_at(tree, 1), "client"), "b1");
    assert_int_equal(milliseconds_of(tree, 3, "at"), 5000);
    assert_true(tree_nanoseconds(tree, "duration") > 5 * SECOND);
    tree_free(tree);
}

/* --- variations ------------------------------------------------------------------------------- */

/* Any guess, with several variations. */
static struct tree *varied(uint64_t seed, enum oracle oracle) {
    static void (*const GUESSES[])(const struct source *, const struct variation *) = {
        guess_focused, guess_thin, guess_window, guess_most, guess_all};
    struct shrinking shrinking = {.outcome.reason.oracle = oracle};
    struct tree *tree = tree_read(bytes_of_text(CASE));
    struct source source;
    struct prng prng;
    prng_init(&prng, seed, 0);
    source_init(&source, tree, &(struct written_operations){0},
                &(struct violation){.key_name = "k0"});
    struct variation variation = {&shrinking, &prng, tree_copy(source.frame), source.operations};
    GUESSES[seed % 5](&source, &variation);
    if (seed % 2 == 0)
        variation_crop(&variation);
    for (uint32_t i = 0; i < 6; i++)
        variation_apply(&variation);
    timeline_mend(variation.tree);
    source_deinit(&source);
    tree_free(tree);
    return variation.tree;
}

static void a_varied_case_is_a_scenario_with_no_more_entries(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct tree *tree = varied(seed, ORACLE_LOST_WRITES);
        struct buffer text = {0}, problem = {0};
        tree_write(tree, &text);
        struct scenario *scenario = scenario_load_bytes(buffer_bytes(&text), "case", &problem);
        if (scenario == NULL || entry_count(tree) > 6)
            fail_msg("seed %u: %.*s\n%.*s", (unsigned)seed, (int)problem.size,
                     (const char *)problem.data, (int)text.size, (const char *)text.data);
        scenario_destroy(scenario);
        buffer_deinit(&text);
        buffer_deinit(&problem);
        tree_free(tree);
    }
}

static bool has_other_settings(const struct tree *tree) {
    return tree_count(tree, "cluster") > 1 || tree_count(tree, "disk") > 1 ||
           tree_text(tree, "disk.sync_latency.high") == NULL || tree_count(tree, "network") > 0;
}

static void settings_are_varied_unless_a_limit_is_broken_that_no_build_vouches_for(void **state) {
    (void)state;
    uint32_t changed = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct tree *lost = varied(seed, ORACLE_LOST_WRITES), *limit = varied(seed, ORACLE_FIGURES);
        changed += has_other_settings(lost);
        if (has_other_settings(limit))
            fail_msg("seed %u", (unsigned)seed);
        tree_free(lost);
        tree_free(limit);
    }
    assert_true(changed > SEEDS / 4);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_shorter_gap_moves_what_follows_and_shortens_the_fault_around_it),
        cmocka_unit_test(an_entry_that_was_moved_gets_its_place_and_the_case_lasts_until_then),
        cmocka_unit_test(a_varied_case_is_a_scenario_with_no_more_entries),
        cmocka_unit_test(settings_are_varied_unless_a_limit_is_broken_that_no_build_vouches_for),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
