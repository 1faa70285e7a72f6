#include "harness/explore/draft.h"
#include "harness/tables/mark_names.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { DRAFTS = 200 };

static struct scenario *load(struct bytes text) {
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load_bytes(text, "draft", &problem);
    buffer_deinit(&problem);
    return scenario;
}

/* Null when the draft is no scenario. */
static struct scenario *finish(struct draft *draft) {
    struct buffer text = {0};
    struct scenario *scenario = draft_finish(draft, &text) ? load(buffer_bytes(&text)) : NULL;
    buffer_deinit(&text);
    return scenario;
}

static bool is_clock_years_off(const struct scenario_fault *fault) {
    const int64_t year = INT64_C(365) * 24 * 3600 * 1000, by = (int64_t)fault->by.low;
    return fault->kind == FAULT_CLOCK_STEP && (by > year || by < -year);
}

static uint32_t count_operations_at_marked_node(const struct scenario *scenario) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < scenario->operation_count; i++)
        count += scenario->operations[i].when.is_set &&
                 scenario->operations[i].node == SCENARIO_MARKED_NODE;
    return count;
}

static void dense_scenarios_have_every_kind_of_fault_and_quorum(void **state) {
    (void)state;
    struct prng prng;
    uint64_t kinds = 0;
    uint32_t valid = 0, places = 0, at_birth = 0, years_off = 0, second_changes = 0;
    uint32_t waiting_faults = 0, waiting_operations = 0;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < 10 * DRAFTS; i++) {
        struct draft draft = draft_begin(&prng, NULL);
        draft_dense(&draft);
        struct scenario *scenario = finish(&draft);
        tree_free(draft.tree);
        if (scenario == NULL)
            continue;
        valid++;
        waiting_operations += count_operations_at_marked_node(scenario);
        places |= 1u << scenario->cluster.keyspaces[0].w_place;
        for (uint32_t j = 0; j < scenario->fault_count; j++) {
            const struct scenario_fault *fault = &scenario->faults[j];
            kinds |= (uint64_t)1 << fault->kind;
            at_birth += fault->at.low < 5 * MILLISECOND;
            waiting_faults += fault->when.is_set;
            years_off += is_clock_years_off(fault);
            second_changes +=
                fault->kind == FAULT_KEYSPACES && fault->cluster->node.keyspace_count > 1;
        }
        scenario_destroy(scenario);
    }
    assert_in_range(valid, 9 * DRAFTS, 10 * DRAFTS);
    for (enum fault_kind kind = 0; kind < FAULT_KINDS; kind++) {
        bool is_procedure = kind == FAULT_PLACE || kind == FAULT_AWAIT_HEALTH ||
                            kind == FAULT_PROCEDURES || kind == FAULT_LIVE_SNAPSHOT ||
                            kind == FAULT_DISK_MIXUP;
        if ((kinds >> kind & 1) != (!is_procedure && kind != FAULT_LIE && kind != FAULT_RANDOM &&
                                    kind != FAULT_ROLLING_RESTART && kind != FAULT_LOSE_REPLY))
            fail_msg("kind: %s", fault_kind_name(kind));
    }
    assert_true((places >> QUORUM_LOCAL & 1) != 0 && (places >> QUORUM_EACH & 1) != 0);
    assert_true(at_birth > 0 && years_off > 0 && second_changes > 0);
    assert_true(waiting_faults > 0 && waiting_operations > 0);
}

static bool has_fault_of(const struct tree *tree, const char *kind) {
    return tree_has_entry(tree, "faults", "kind", kind);
}

/* Whether some other fault still lasts when an audit begins. */
static bool audits_before_healing(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct scenario_fault *audit = &scenario->faults[i];
        for (uint32_t j = 0; audit->kind == FAULT_AUDIT && j < i; j++) {
            if (scenario->faults[j].at.low + scenario->faults[j].last.low > audit->at.low)
                return true;
        }
    }
    return false;
}

static void most_dense_scenarios_look_while_the_cluster_is_vulnerable(void **state) {
    (void)state;
    struct prng prng;
    uint32_t flows = 0, audits = 0, early_audits = 0, losses = 0, backups = 0;
    prng_init(&prng, 4, 1);
    for (uint32_t i = 0; i < DRAFTS; i++) {
        struct draft draft = draft_begin(&prng, NULL);
        draft_dense(&draft);
        struct scenario *scenario = finish(&draft);
        flows += draft_has_flow(draft.tree);
        audits += has_fault_of(draft.tree, "audit");
        losses += has_fault_of(draft.tree, "tolerable_loss");
        backups += has_fault_of(draft.tree, "backup");
        early_audits += scenario != NULL && audits_before_healing(scenario);
        scenario_destroy(scenario);
        tree_free(draft.tree);
    }
    assert_int_equal(audits, DRAFTS);
    assert_in_range(flows, DRAFTS * 3 / 4, DRAFTS - 1);
    assert_in_range(early_audits, DRAFTS / 2, DRAFTS);
    assert_in_range(losses, DRAFTS / 3, DRAFTS * 3 / 4);
    assert_in_range(backups, DRAFTS / 8, DRAFTS / 3);
}

static void a_mutant_whose_only_fault_is_an_audit_can_draw_another(void **state) {
    (void)state;
    struct prng prng;
    struct tree *parent = tree_read(bytes_of_text("faults: [{at: 1s, kind: audit}]"));
    prng_init(&prng, 5, 1);
    for (uint32_t i = 0; i < 50 * DRAFTS; i++) {
        struct draft mutant = draft_begin(&prng, parent);
        assert_in_range(draft_kind(&mutant), 0, FAULT_KINDS - 1);
    }
    tree_free(parent);
}

static bool begins_a_mark(struct bytes beginning) {
    for (enum mark mark = 0; mark < MARK_COUNT; mark++) {
        if (bytes_start_with(bytes_of_text(mark_name(mark)), beginning))
            return true;
    }
    return false;
}

static void themes_wait_for_marks_that_exist(void **state) {
    (void)state;
    for (uint32_t i = 0; i < THEME_COUNT; i++) {
        for (const char *marks = THEMES[i].marks; marks != NULL && *marks != 0;
             marks += strspn(marks, "|")) {
            size_t size = strcspn(marks, "|");
            if (!begins_a_mark(bytes_of(marks, size)))
                fail_msg("no mark begins with %.*s", (int)size, marks);
            marks += size;
        }
    }
}

/* A theme whose scenarios the loader refuses would be missed by nobody. */
static void every_theme_makes_scenarios_of_its_layout(void **state) {
    (void)state;
    enum { EACH = 30 };
    struct prng prng;
    prng_init(&prng, 3, 1);
    for (uint32_t theme = 0; theme < THEME_COUNT; theme++) {
        uint32_t valid = 0;
        for (uint32_t i = 0; i < EACH; i++) {
            struct draft draft = draft_begin(&prng, NULL);
            draft.themes = (uint64_t)1 << theme;
            draft_dense(&draft);
            assert_true(!draft_wants(&draft, THEME_DATACENTRES) || draft_has_datacentres(&draft));
            assert_true(!draft_wants(&draft, THEME_TWO_KEYSPACES) ||
                        tree_count(draft.tree, "cluster.keyspaces") > 0);
            struct scenario *scenario = finish(&draft);
            valid += scenario != NULL;
            scenario_destroy(scenario);
            tree_free(draft.tree);
        }
        assert_in_range(valid, EACH * 3 / 4, EACH);
    }
}

static void assert_all_set(const struct tree *part, const struct setting_table *table) {
    for (uint32_t i = 0; i < table->count; i++) {
        /* Fewer databases would only refuse clients. */
        if (table->rows[i].kind != SETTING_IS_TEXT &&
            strcmp(table->rows[i].key, "databases") != 0 &&
            tree_find(part, table->rows[i].key) == NULL)
            fail_msg("%s is never set", table->rows[i].key);
    }
}

static void every_setting_of_a_node_is_drawn(void **state) {
    (void)state;
    struct prng prng;
    struct tree *seen = tree_new(TREE_MAPPING, NULL, NULL);
    static const char *const PARTS[] = {"cluster", "cluster.store", "cluster.limits"};
    prng_init(&prng, 1, 1);
    struct draft draft = draft_begin(&prng, NULL);
    draft_cluster(&draft);
    for (uint32_t i = 0; i < 60 * DRAFTS; i++) {
        draft_change_setting(&draft);
        for (size_t part = 0; part < sizeof PARTS / sizeof PARTS[0]; part++) {
            for (uint32_t j = 0; j < tree_count(draft.tree, PARTS[part]); j++)
                tree_set(seen, tree_find(draft.tree, PARTS[part])->children[j]->key, "");
        }
    }
    assert_all_set(seen, &GENERAL_TABLE);
    assert_all_set(seen, &TIMING_TABLE);
    assert_all_set(seen, &STORE_TABLE);
    assert_all_set(seen, &LIMITS_TABLE);
    tree_free(seen);
    tree_free(draft.tree);
}

static void most_mutants_of_mutants_are_scenarios_and_some_wait_for_marks(void **state) {
    (void)state;
    struct prng prng;
    const struct sighting sighting = {.at = SECOND, .mark = MARK_MAP_UNREADABLE}; /* of no theme */
    uint32_t valid = 0, waiting = 0, waiting_operations = 0;
    prng_init(&prng, 2, 1);
    struct draft parent = draft_begin(&prng, NULL), donor = draft_begin(&prng, NULL);
    draft_dense(&parent);
    draft_dense(&donor);
    for (uint32_t i = entry_count(parent.tree); i-- > 0;) {
        if (tree_find(entry_at(parent.tree, i), "when") != NULL)
            entry_remove(parent.tree, i);
    }
    for (uint32_t i = 0; i < DRAFTS; i++) {
        struct draft mutant = draft_begin(&prng, tree_copy(parent.tree));
        mutant.sightings = &sighting;
        mutant.sighting_count = 1;
        draft_mutate(&mutant, donor.tree);
        struct scenario *scenario = finish(&mutant);
        valid += scenario != NULL;
        for (uint32_t j = 0; scenario != NULL && j < scenario->fault_count; j++)
            waiting +=
                scenario->faults[j].when.is_set && scenario->faults[j].when.mark == sighting.mark;
        waiting_operations += scenario == NULL ? 0 : count_operations_at_marked_node(scenario);
        bool is_next_parent = scenario != NULL && scenario->operation_count < 100 &&
                              scenario->fault_count < DRAFT_FAULTS_MAX / 2;
        tree_free(is_next_parent ? parent.tree : mutant.tree);
        parent.tree = is_next_parent ? mutant.tree : parent.tree;
        scenario_destroy(scenario);
    }
    assert_in_range(valid, DRAFTS * 3 / 4, DRAFTS);
    assert_true(waiting > 0 && waiting_operations > 0);
    tree_free(parent.tree);
    tree_free(donor.tree);
}

static struct scenario *cut_down(const char *text) {
    struct prng prng;
    prng_init(&prng, 1, 1);
    struct scenario *given = load(bytes_of_text(text));
    assert_non_null(given);
    struct draft draft = draft_of_scenario(&prng, given, 1);
    struct scenario *scenario = finish(&draft);
    assert_non_null(scenario);
    tree_free(draft.tree);
    scenario_destroy(given);
    return scenario;
}

static void a_scenario_loses_its_load_and_what_held_only_for_it(void **state) {
    (void)state;
    struct scenario *scenario =
        cut_down("name: big\nduration: 1h\nconverge_within: 1s\ndisk: {capacity: 1MiB}\n"
                 "clients: [{count: 4, rate: 1000, keys: 100000}]\n"
                 "faults: [{at: 1s..2s, for: 1s, kind: crash, nodes: random},\n"
                 "         {at: 1s, kind: lie, nodes: n1}]\n"
                 "reaches: [{figure: reads, at_least: 1000}]\n"
                 "expect: {stale_reads: checked, lost_writes: off,\n"
                 "         figures: [{figure: reads_failed, at_most: 0}]}\n");
    assert_in_range(scenario->operation_count, 1, DRAFT_OPERATIONS_MAX);
    assert_in_range(scenario->duration.nanoseconds, SECOND, 5 * SECOND);
    assert_true(scenario->converge_within.nanoseconds >= 180 * SECOND);
    assert_int_equal(scenario->fault_count, 1);
    assert_int_equal(scenario->world.disk.capacity, 0);
    assert_int_equal(scenario->expect.limit_count + scenario->reach_count, 0);
    assert_int_equal(scenario->expect.modes[ORACLE_STALE_READS], ORACLE_MEASURED);
    assert_int_equal(scenario->expect.modes[ORACLE_LOST_WRITES], ORACLE_CHECKED);
    scenario_destroy(scenario);
}

#define WITHOUT_ANTI_ENTROPY(sloppy, fault)                                                        \
    "name: hints\nduration: 10s\nclients: [{name: a}]\n"                                           \
    "cluster: {nodes: 4, anti_entropy_interval: 0, request_timeout: 200ms,\n"                      \
    "          store: {sync: always}, keyspace: {sloppy: " sloppy "}}\n"                           \
    "operations: [{at: 1s, client: a1, set: k1}]\nfaults: [{nodes: n1, " fault "}]\n"

static bool must_converge(const char *text) {
    struct scenario *scenario = cut_down(text);
    bool must = scenario->expect.modes[ORACLE_CONVERGENCE] == ORACLE_CHECKED;
    scenario_destroy(scenario);
    return must;
}

static void hints_alone_must_converge_only_where_none_can_be_lost(void **state) {
    (void)state;
    assert_true(must_converge(WITHOUT_ANTI_ENTROPY("true", "at: 1s, kind: pause")));
    assert_false(must_converge(WITHOUT_ANTI_ENTROPY("false", "at: 1s, kind: pause")));
    assert_true(must_converge(WITHOUT_ANTI_ENTROPY("true", "at: 5s, kind: crash")));
    assert_false(must_converge(WITHOUT_ANTI_ENTROPY("true", "at: 1100ms, kind: crash")));
    assert_false(must_converge(WITHOUT_ANTI_ENTROPY("true", "at: 5s, kind: disk_wipe")));
}

static void a_move_gets_the_repairs_that_it_needs(void **state) {
    (void)state;
    struct scenario *scenario = cut_down(WITHOUT_ANTI_ENTROPY("true", "at: 2s, kind: leave"));
    assert_true(scenario->cluster.node.anti_entropy_interval.nanoseconds > 0);
    scenario_destroy(scenario);
}

/* TIER deep SANITIZED */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(dense_scenarios_have_every_kind_of_fault_and_quorum),
        cmocka_unit_test(most_dense_scenarios_look_while_the_cluster_is_vulnerable),
        cmocka_unit_test(a_mutant_whose_only_fault_is_an_audit_can_draw_another),
        cmocka_unit_test(themes_wait_for_marks_that_exist),
        cmocka_unit_test(every_theme_makes_scenarios_of_its_layout),
        cmocka_unit_test(every_setting_of_a_node_is_drawn),
        cmocka_unit_test(most_mutants_of_mutants_are_scenarios_and_some_wait_for_marks),
        cmocka_unit_test(a_scenario_loses_its_load_and_what_held_only_for_it),
        cmocka_unit_test(hints_alone_must_converge_only_where_none_can_be_lost),
        cmocka_unit_test(a_move_gets_the_repairs_that_it_needs),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
