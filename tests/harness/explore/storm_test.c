#include "harness/explore/storm.h"

#include "harness/explore/storm_pairs.h"
#include "harness/explore/storm_parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { STORMS = 600 };

/* What the storms that the loader accepts contain. */
static struct {
    uint32_t valid, paused_clients, faults, brief_faults, unreadable_clusters;
    uint32_t kinds[FAULT_KINDS], on_several[FAULT_KINDS], commands[ACTION_COUNT];
    uint32_t modes[STORM_MODE_COUNT];
    struct storm_pairs pairs;
} seen;

static void count_fault(const struct tree *fault, uint64_t timeout) {
    enum fault_kind kind = draft_kind_of_word(bytes_of_text(tree_text(fault, "kind")));
    const char *nodes = tree_text(fault, "nodes");
    bool is_brief = tree_nanoseconds(fault, "for") <= 2 * timeout;
    seen.kinds[kind]++;
    seen.faults++;
    seen.brief_faults += is_brief;
    if (nodes == NULL || !is_brief)
        return;
    bool is_on_all = strcmp(nodes, "all") == 0;
    seen.on_several[kind] += is_on_all || strchr(nodes, ' ') != NULL;
    seen.unreadable_clusters += is_on_all && tree_find(fault, "disk.read_error") != NULL;
    seen.paused_clients += kind == FAULT_PAUSE && shrink_says("a a1", nodes);
}

static void count_storm(const struct scenario *storm, const struct storm_choices *choices) {
    struct tree *tree = tree_read(buffer_bytes(&storm->text));
    const struct tree *faults = tree_find(tree, "faults");
    seen.valid++;
    for (uint32_t i = 0; i < faults->count; i++)
        count_fault(faults->children[i], storm->cluster.node.request_timeout.nanoseconds);
    for (uint32_t i = 0; i < ACTION_COUNT; i++) {
        seen.commands[i] += storm->groups[0].mix[i] > 0;
        assert_int_equal(choices->has[STORM_FIRST_COMMAND + i], storm->groups[0].mix[i] > 0);
    }
    for (uint32_t i = 0; i < STORM_MODE_COUNT; i++)
        seen.modes[i] += choices->has[i];
    storm_pairs_add(&seen.pairs, choices);
    tree_free(tree);
}

static int draw_storms(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < STORMS; i++) {
        struct buffer text = {0}, problem = {0};
        struct storm_choices choices = storm_draw(&prng, &text);
        struct scenario *storm = scenario_load_bytes(buffer_bytes(&text), "storm", &problem);
        if (storm != NULL)
            count_storm(storm, &choices);
        scenario_destroy(storm);
        buffer_deinit(&text);
        buffer_deinit(&problem);
    }
    return 0;
}

static void most_storms_are_scenarios_with_many_brief_faults(void **state) {
    (void)state;
    assert_in_range(seen.valid, STORMS * 9 / 10, STORMS);
    assert_in_range(seen.faults / seen.valid, 10, 40);
    assert_true(seen.brief_faults > seen.faults * 3 / 4);
}

/* A new row that the loader always refuses would be missed by nobody. */
static void every_row_of_the_tables_is_drawn(void **state) {
    (void)state;
    for (enum fault_kind kind = 0; kind < FAULT_KINDS; kind++) {
        if (storm_draws_fault(kind) && seen.kinds[kind] == 0)
            fail_msg("no storm has %s: a new key needs values in draft_entries.c",
                     fault_kind_name(kind));
    }
    for (uint32_t i = 0; i < ACTION_COUNT; i++)
        assert_int_not_equal(seen.commands[i], 0);
    assert_int_equal(seen.kinds[FAULT_LIE], 0);
}

static void faults_strike_several_disks_at_once_and_clients_too(void **state) {
    (void)state;
    assert_true(seen.on_several[FAULT_DISK_WIPE] > 0 && seen.on_several[FAULT_BIT_ROT] > 0);
    assert_true(seen.unreadable_clusters > STORMS / 50);
    assert_true(seen.paused_clients > 0);
}

static void every_mode_is_common_and_meets_every_other(void **state) {
    (void)state;
    for (uint32_t first = 0; first < STORM_MODE_COUNT; first++) {
        assert_in_range(seen.modes[first], seen.valid / 6, seen.valid * 3 / 5);
        for (uint32_t second = first + 1; second < STORM_MODE_COUNT; second++)
            assert_true(seen.pairs.storms[first][second] > STORMS / 50);
    }
}

static void the_one_pair_that_never_met_is_named(void **state) {
    (void)state;
    static struct storm_pairs pairs;
    const uint32_t apart[] = {STORM_FIRST_FAULT + (int)FAULT_CRASH,
                              STORM_FIRST_COMMAND + (int)ACTION_WATCH};
    struct buffer text = {0};
    for (uint32_t i = 0; i < 2; i++) {
        struct storm_choices choices;
        for (uint32_t choice = 0; choice < STORM_CHOICES; choice++)
            choices.has[choice] = choice != apart[i] && storm_choice_name(choice) != NULL;
        storm_pairs_add(&pairs, &choices);
    }
    storm_pairs_append_unmet(&pairs, &text);
    buffer_put_u8(&text, 0);
    assert_non_null(strstr((const char *)text.data, ": 1 of "));
    assert_string_equal(strchr((const char *)text.data, '\n'), "\n  crash + watch\n");
    buffer_deinit(&text);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(most_storms_are_scenarios_with_many_brief_faults),
        cmocka_unit_test(every_row_of_the_tables_is_drawn),
        cmocka_unit_test(faults_strike_several_disks_at_once_and_clients_too),
        cmocka_unit_test(every_mode_is_common_and_meets_every_other),
        cmocka_unit_test(the_one_pair_that_never_met_is_named),
    };
    return cmocka_run_group_tests(tests, draw_storms, NULL);
}
