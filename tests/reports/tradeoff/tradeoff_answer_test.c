/* Guarantees, fitted faults and the choice of a setting. Figures are given here, not measured. */
#include "engine/base/text.h"
#include "harness/judge/record/objectives.h"
#include "harness/judge/truth/keyspace_guarantees.h"
#include "harness/run/run.h"
#include "harness/scenario/quorum_word.h"
#include "harness/scenario/scenario_source.h"
#include "harness/scenario/scenario_words.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "reports/tradeoff/tradeoff_words.h"
#include "server/text/quoting.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#define CLIENTS "clients: [{rate: 10, mix: {get: 1, set: 1}}]\n"
#define ONE_REGION "cluster: {nodes: 5}\n" CLIENTS
#define REGIONS(keyspace)                                                                          \
    "cluster:\n  nodes: 7\n  keyspace: {n: {us: 3, eu: 3}, " keyspace "}\n"                        \
    "  node_settings: [{nodes: n1..n3, datacentre: us}, {nodes: n4..n6, datacentre: eu},\n"        \
    "                  {nodes: n7, datacentre: tie}]\n"                                            \
    "clients: [{name: a, datacentre: us, rate: 10}, {name: b, datacentre: eu, rate: 10}]\n"

static struct scenario *load(const char *text) {
    struct buffer whole = {0}, problem = {0};
    append_format(&whole, "name: need\nduration: 6s\n%s", text);
    struct scenario *scenario = scenario_load_bytes(buffer_bytes(&whole), "need.yaml", &problem);
    if (scenario == NULL)
        fail_msg("%.*s", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&whole);
    buffer_deinit(&problem);
    return scenario;
}

/* --- guarantees and faults -------------------------------------------------------------------- */

static void a_keyspace_guarantees_what_the_manual_says(void **state) {
    (void)state;
    static const struct {
        const char *text;
        uint32_t has, lacks;
    } CASES[] = {
        {ONE_REGION,
         GUARANTEE_BIT(OVERLAP) | GUARANTEE_BIT(SURVIVES_DISK_LOSS) |
             GUARANTEE_BIT(SURVIVES_POWER_LOSS),
         GUARANTEE_BIT(FRESH_READS) | GUARANTEE_BIT(SURVIVES_DATACENTRE_LOSS)},
        {"cluster: {keyspace: {r: 3, w: 1, dw: 0, sloppy: false}}", GUARANTEE_BIT(FRESH_READS),
         GUARANTEE_BIT(SURVIVES_DISK_LOSS) | GUARANTEE_BIT(SURVIVES_POWER_LOSS)},
        {"cluster: {keyspace: {strict: true}}", GUARANTEE_BIT(LINEARIZABLE),
         GUARANTEE_BIT(LINEARIZABLE_UPDATES)},
        {REGIONS("r: local, w: local, sloppy: false"), GUARANTEE_BIT(FRESH_LOCAL_READS),
         GUARANTEE_BIT(FRESH_READS) | GUARANTEE_BIT(SURVIVES_DATACENTRE_LOSS)},
        {REGIONS("r: 1, w: local, sloppy: false"), GUARANTEE_BIT(SURVIVES_DISK_LOSS),
         GUARANTEE_BIT(FRESH_LOCAL_READS)},
        {REGIONS("r: local, w: each, sloppy: false"),
         GUARANTEE_BIT(FRESH_READS) | GUARANTEE_BIT(SURVIVES_DATACENTRE_LOSS),
         GUARANTEE_BIT(LINEARIZABLE)},
        {REGIONS("r: 4, w: 3"), GUARANTEE_BIT(OVERLAP), GUARANTEE_BIT(SURVIVES_DATACENTRE_LOSS)}};
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        struct scenario *scenario = load(CASES[i].text);
        uint32_t given = keyspace_guarantees(&scenario->cluster, tradeoff_subject(scenario));
        if ((given & (CASES[i].has | CASES[i].lacks)) != CASES[i].has)
            fail_msg("%s guarantees %#x", CASES[i].text, given);
        scenario_destroy(scenario);
    }
}

#define LOAD(words) "\nclients: [{rate: 10, " words "}]\n"
#define SITES(keyspace)                                                                            \
    "cluster: {nodes: 6, keyspace: {n: {us: 3, eu: 3}, " keyspace "},\n"                           \
    "  node_settings: [{nodes: n1..n3, datacentre: us}, {nodes: n4..n6, datacentre: eu}]}"

static void a_guarantee_holds_for_these_clients_on_this_cluster(void **state) {
    (void)state;
    static const struct {
        const char *text;
        enum guarantee guarantee;
        bool holds;
    } CASES[] = {
        {"cluster: {nodes: 3}\n" CLIENTS, GUARANTEE_FRESH_READS, true},
        {"cluster: {nodes: 4}\n" CLIENTS, GUARANTEE_FRESH_READS, false},
        {LOAD("request: {r: 1}"), GUARANTEE_FRESH_READS, false},
        {LOAD("request: {r: 1}, mix: {get: 1, set: 1}"), GUARANTEE_FRESH_READS, true},
        {"cluster: {keyspace: {w: 3}}" LOAD("request: {r: 1}"), GUARANTEE_FRESH_READS, true},
        {LOAD("request: {w: 1}"), GUARANTEE_SURVIVES_DISK_LOSS, false},
        {"cluster: {keyspace: {strict: true, w: 3}}" LOAD("request: {r: 1}"),
         GUARANTEE_LINEARIZABLE, false},
        {SITES("r: local, w: local") LOAD("mix: {get: 1, incr: 1}"), GUARANTEE_FRESH_LOCAL_READS,
         true},
        {SITES("r: local, w: local") LOAD("mix: {get: 1, setnx: 1}"), GUARANTEE_LOCAL_OVERLAP,
         true},
        {SITES("r: local, w: local") LOAD("mix: {get: 1, set: 1}") "spelling: hashes",
         GUARANTEE_FRESH_LOCAL_READS, true},
        {SITES("r: local, w: each") LOAD("mix: {get: 1, setnx: 1}"), GUARANTEE_FRESH_READS, true}};
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        struct scenario *scenario = load(CASES[i].text);
        uint32_t given = load_guarantees_of(scenario, tradeoff_subject(scenario)).given;
        if ((given >> CASES[i].guarantee & 1) != CASES[i].holds)
            fail_msg("%s guarantees %#x", CASES[i].text, given);
        scenario_destroy(scenario);
    }
}

static void assert_refused_as_in_a_run(const char *keyspace, const char *spelling,
                                       const char *action, const char *request) {
    struct buffer text = {0}, problem = {0};
    struct run_result result;
    append_format(&text,
                  "{name: refusal, duration: 200ms, spelling: %s, cluster: {keyspace: {%s}},\n"
                  " clients: [{rate: 50, gaps: even, keys: 2, mix: {%s: 1}, request: {%s}}],\n"
                  " expect: {objectives: [{at_least: 100%%}]}}",
                  spelling, keyspace, action, request);
    struct scenario *scenario = scenario_load_bytes(buffer_bytes(&text), "refusal.yaml", &problem);
    assert_non_null(scenario);
    const struct keyspace_config *own = tradeoff_subject(scenario);
    struct run *run = run_create(scenario, 1);
    run_execute(run, INSTANT_NEVER, &result);
    struct objective_result answered = objective_worst(&run_history(run)->requests->objectives[0],
                                                       &scenario->expect.objectives[0]);
    assert_true(answered.due > 0);
    if ((answered.good < answered.due) != (load_refusal_of(scenario, own, own).command != NULL))
        fail_msg("the nodes decide otherwise: %.*s", (int)text.size, (const char *)text.data);
    run_destroy(run);
    scenario_destroy(scenario);
    buffer_deinit(&text);
    buffer_deinit(&problem);
}

static void a_command_counts_as_refused_exactly_if_the_nodes_refuse_it(void **state) {
    (void)state;
    static const char *const KEYSPACES[] = {"n: 3", "linearizable: true", "atomicity: refuse",
                                            "strict: true, atomicity: best_effort"};
    static const char *const SPELLINGS[] = {"commands", "scripts", "hashes", "sets", "sorted_sets"};
    for (enum client_action action = 0; action < ACTION_COUNT; action++) {
        for (size_t i = 0; i < sizeof KEYSPACES / sizeof KEYSPACES[0]; i++)
            assert_refused_as_in_a_run(KEYSPACES[i], "commands", ACTION_WORDS[action], "");
        for (size_t i = 0; i < sizeof SPELLINGS / sizeof SPELLINGS[0]; i++)
            assert_refused_as_in_a_run("strict: true", SPELLINGS[i], ACTION_WORDS[action], "");
    }
    assert_refused_as_in_a_run("linearizable: true", "commands", "read", "r: 1");
    assert_refused_as_in_a_run("linearizable: true", "commands", "read", "r: 3");
    assert_refused_as_in_a_run("strict: true, survives_flush: true", "commands", "flush", "");
}

static void assert_faults(const char *text, const char *expected) {
    struct scenario *scenario = load(text);
    struct fitted_fault faults[DURING_COUNT];
    struct buffer told = {0};
    topology_fit(scenario, faults);
    for (int i = 0; i < DURING_COUNT; i++) {
        if (faults[i].exists)
            append_format(&told, "%s; ", (const char *)faults[i].about.data);
    }
    buffer_put_u8(&told, 0);
    assert_string_equal((const char *)told.data, expected);
    buffer_deinit(&told);
    topology_deinit(faults);
    scenario_destroy(scenario);
}

static void faults_fit_the_cluster_and_spare_a_tie_breaker(void **state) {
    (void)state;
    assert_faults("cluster: {nodes: 1}\n" CLIENTS, "one node is down; ");
    assert_faults(ONE_REGION, "one node is down; 2 of 5 nodes are cut off; ");
    assert_faults("cluster: {nodes: 4, node_settings: [{nodes: n1, rack: a}, {nodes: n2 n3 n4, "
                  "rack: b}]}\n" CLIENTS,
                  "one node is down; rack b is down; 3 of 4 nodes are cut off; ");
    assert_faults(REGIONS("r: local, w: local"),
                  "one node is down; data centre us is down and its clients use eu; "
                  "data centre eu is cut off; ");
}

/* --- choosing --------------------------------------------------------------------------------- */

static const struct tradeoff_setting SETTINGS[] = {{.n = 3, .r = 1, .w = 1, .dw_is_w = true},
                                                   {.n = 3, .r = 1, .w = 2, .dw_is_w = true},
                                                   {.n = 3, .r = 2, .w = 2, .dw_is_w = true},
                                                   {.n = 3, .r = 1, .w = 3, .dw_is_w = true}};
enum { R1_W1, R1_W2, R2_W2, R1_W3, SETTINGS_COUNT };

/* A request takes a millisecond for each replica that it waits for, and a write more in the strict
 * modes. Every objective is met. */
static struct tradeoff *given_figures(struct scenario *scenario,
                                      const struct tradeoff_setting *settings, uint32_t count) {
    struct tradeoff *tradeoff = tradeoff_create(scenario, settings, count);
    tradeoff_sum_up(tradeoff);
    for (struct tradeoff_row *row = tradeoff->rows; row < tradeoff->rows + tradeoff->count; row++) {
        row->reads[AT_500] = row->reads[tradeoff->lead] = interval_exactly(1e6 * row->setting.r);
        row->writes[AT_500] = row->writes[tradeoff->lead] =
            interval_exactly(1e6 * (row->setting.w + 2 * (row->mode >= MODE_STRICT)));
        for (uint32_t i = 0; i < tradeoff->need.count; i++) {
            if (tradeoff->need.items[i].trial != TRIALS)
                row->clauses.items[i] = interval_exactly(1);
        }
    }
    return tradeoff;
}

static const struct tradeoff_row *choose(struct tradeoff *tradeoff) {
    tradeoff_compare(tradeoff);
    tradeoff_choose(tradeoff);
    return tradeoff->answer.rows[0];
}

static void destroy(struct tradeoff *tradeoff) {
    struct scenario *scenario = (struct scenario *)tradeoff->scenario;
    tradeoff_destroy(tradeoff);
    scenario_destroy(scenario);
}

static void the_answer_is_the_cheapest_setting_with_the_guarantees(void **state) {
    (void)state;
    static const struct {
        const char *text;
        uint32_t setting;
        enum keyspace_mode mode;
    } CASES[] = {
        {ONE_REGION, R2_W2, MODE_SLOPPY}, /* what the keyspace guarantees now */
        {ONE_REGION "tradeoff: {guarantees: [none]}", R1_W1, MODE_SLOPPY},
        {ONE_REGION "tradeoff: {guarantees: [survives_disk_loss]}", R1_W2, MODE_SLOPPY},
        {ONE_REGION "tradeoff: {guarantees: [fresh_reads], minimise: read_latency}", R1_W3,
         MODE_NOT_SLOPPY},
        {ONE_REGION "tradeoff: {guarantees: [fresh_reads], minimise: write_latency}", R2_W2,
         MODE_NOT_SLOPPY},
        {ONE_REGION "tradeoff: {guarantees: [linearizable]}", R2_W2, MODE_STRICT},
        {ONE_REGION "tradeoff: {guarantees: [linearizable_updates]}", R2_W2, MODE_LINEARIZABLE}};
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        struct tradeoff *tradeoff = given_figures(load(CASES[i].text), SETTINGS, SETTINGS_COUNT);
        const struct tradeoff_row *row = choose(tradeoff);
        if (row != tradeoff->rows[CASES[i].setting].as[CASES[i].mode] || !tradeoff->answer.fits)
            fail_msg("%s: R=%u W=%u in mode %d", CASES[i].text, row->setting.r, row->setting.w,
                     row->mode);
        destroy(tradeoff);
    }
}

static void a_setting_that_refuses_a_command_of_the_clients_is_never_advised(void **state) {
    (void)state;
    static const struct {
        const char *text, *answer, *why;
    } CASES[] = {{LOAD("mix: {get: 9, watch: 1}") "tradeoff: {guarantees: [none]}",
                  "Use N=3 R=2 W=2, linearizable: true",
                  "not linearizable refuses the clients' WATCH"},
                 {LOAD("mix: {get: 9, setnx: 1}") "tradeoff: {guarantees: [linearizable]}",
                  "Use N=3 R=2 W=2, linearizable: true", "best_effort refuses the clients' SET NX"},
                 {LOAD("mix: {read: 1, put: 1}") "tradeoff: {guarantees: [linearizable_updates]}",
                  "No measured setting", "linearizable: true refuses their DSET"},
                 {"clients: [{mix: {set: 1}}, {key_prefix: 'cas:', mix: {watch: 1}}]\n"
                  "cluster: {keyspaces: [{name: cas, prefix: 'cas:', linearizable: true}]}\n"
                  "tradeoff: {guarantees: [none]}",
                  "Use N=3 R=1 W=1, sloppy: true", ""}};
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        struct tradeoff *tradeoff = given_figures(load(CASES[i].text), SETTINGS, SETTINGS_COUNT);
        struct buffer told = {0};
        (void)choose(tradeoff);
        tradeoff_append_answer(tradeoff, &told);
        buffer_put_u8(&told, 0);
        if (!bytes_start_with(buffer_bytes(&told), bytes_of_text(CASES[i].answer)) ||
            strstr((const char *)told.data, CASES[i].why) == NULL)
            fail_msg("%s: %s", CASES[i].text, (const char *)told.data);
        buffer_deinit(&told);
        destroy(tradeoff);
    }
}

static void differences_within_the_noise_decide_nothing(void **state) {
    (void)state;
    struct tradeoff *tradeoff = given_figures(
        load(ONE_REGION "tradeoff: {guarantees: [survives_disk_loss]}"), SETTINGS, SETTINGS_COUNT);
    assert_int_equal(choose(tradeoff)->setting.r, 1);
    tradeoff->rows[R2_W2].reads[tradeoff->lead].low = 1e6;
    assert_int_equal(choose(tradeoff)->setting.r, 1); /* by its median */
    tradeoff->rows[R2_W2].reads[AT_500].low = 1e6;
    assert_ptr_equal(choose(tradeoff), &tradeoff->rows[R2_W2]);
    assert_true(tradeoff->answer.alike > 1);
    destroy(tradeoff);
}

static void a_setting_is_ruled_out_only_beyond_the_noise_and_never_advised_blind(void **state) {
    (void)state;
    struct tradeoff *tradeoff = given_figures(
        load(ONE_REGION "tradeoff: {guarantees: [none], objectives: [{at_least: 99%}]}"), SETTINGS,
        SETTINGS_COUNT);
    static const struct {
        struct interval figure;
        uint8_t w;
        bool is_certain;
    } CASES[] = {{{0.999, 0.995, 1, 1000}, 1, true},
                 {{0.995, 0.98, 1, 1000}, 1, false},
                 {{0.985, 0.97, 1, 1000}, 1, false},
                 {{0.97, 0.96, 0.98, 1000}, 2, true},
                 {{NAN, NAN, NAN, 3}, 2, true}};
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        tradeoff->rows[R1_W1].clauses.items[0] = CASES[i].figure;
        tradeoff->rows[R1_W1].as[MODE_NOT_SLOPPY]->clauses.items[0] = CASES[i].figure;
        assert_int_equal(choose(tradeoff)->setting.w, CASES[i].w);
        assert_int_equal(tradeoff->answer.is_certain, CASES[i].is_certain);
    }
    destroy(tradeoff);
}

static void answering_with_one_node_down_comes_first_unless_the_need_bounds_it(void **state) {
    (void)state;
    static const char *const NEEDS[] = {
        ONE_REGION "tradeoff: {guarantees: [fresh_reads], minimise: read_latency}",
        ONE_REGION "tradeoff: {guarantees: [fresh_reads], minimise: read_latency,\n"
                   "           objectives: [{during: node_down, at_least: 50%}]}"};
    for (size_t i = 0; i < 2; i++) {
        struct tradeoff *tradeoff = given_figures(load(NEEDS[i]), SETTINGS, SETTINGS_COUNT);
        for (struct tradeoff_row *row = tradeoff->rows; row < tradeoff->rows + tradeoff->count;
             row++)
            row->during[DURING_NODE_DOWN].answered = interval_exactly(row->setting.w < 3 ? 1 : 0.7);
        assert_int_equal(choose(tradeoff)->setting.w, i == 0 ? 2 : 3);
        destroy(tradeoff);
    }
}

/* Only W=each has fresh reads, and only W=local is quick enough. No node can be a fallback. */
static void the_nearest_settings_miss_different_parts_and_keep_what_they_can(void **state) {
    (void)state;
    struct scenario *scenario = load(
        REGIONS("r: local, w: local") "tradeoff: {guarantees: [fresh_reads],\n"
                                      "           objectives: [{within: 9ms, at_least: 99%}]}");
    const uint8_t quorums[][2] = {{1, QUORUM_WORD_LOCAL},
                                  {QUORUM_WORD_LOCAL, QUORUM_WORD_LOCAL},
                                  {QUORUM_WORD_LOCAL, QUORUM_WORD_EACH}};
    struct tradeoff_setting settings[3];
    for (size_t i = 0; i < 3; i++)
        assert_true(tradeoff_setting_make(scenario, 6, quorums[i][0], quorums[i][1], &settings[i]));
    struct tradeoff *tradeoff = given_figures(scenario, settings, 3);
    for (uint32_t i = 0; i < tradeoff->count; i++)
        tradeoff->rows[i].clauses.items[1] = interval_exactly(tradeoff->rows[i].setting.w == 2);
    const struct tradeoff_row *local = tradeoff->rows[1].as[MODE_SLOPPY];
    const struct tradeoff_row *each = tradeoff->rows[2].as[MODE_SLOPPY];
    assert_ptr_equal(choose(tradeoff), each);
    assert_false(tradeoff->answer.fits);
    assert_int_equal(tradeoff->answer.count, 2);
    assert_ptr_equal(tradeoff->answer.rows[1], local);
    assert_null(local->beaten_by); /* although R=1 is quicker */
    destroy(tradeoff);
}

static void a_latency_that_is_unknown_is_not_told_as_a_limit(void **state) {
    (void)state;
    static const struct interval KNOWN = {2e6, 2e6, 2e6, 1000}, FEW = {NAN, NAN, NAN, 3},
                                 NONE = {NAN, NAN, NAN, 0};
    static const struct {
        const struct interval *reads, *writes;
        const char *words;
    } CASES[] = {{&KNOWN, &KNOWN, "of reads take at most 2.0 ms, of writes 2.0 ms;"},
                 {&NONE, &KNOWN, "of writes take at most 2.0 ms (no reads were timed);"},
                 {&KNOWN, &NONE, "of reads take at most 2.0 ms (no writes were timed);"},
                 {&KNOWN, &FEW, "of reads take at most 2.0 ms (too few writes were timed);"},
                 {&FEW, &NONE, "Latency is unknown (too few samples);"}};
    struct tradeoff *tradeoff = given_figures(load(ONE_REGION), SETTINGS, SETTINGS_COUNT);
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        struct buffer told = {0};
        tradeoff->rows->reads[tradeoff->lead] = *CASES[i].reads;
        tradeoff->rows->writes[tradeoff->lead] = *CASES[i].writes;
        tradeoff_append_measured(tradeoff, tradeoff->rows, &told);
        buffer_put_u8(&told, 0);
        if (strstr((const char *)told.data, CASES[i].words) == NULL)
            fail_msg("no '%s' in: %s", CASES[i].words, (const char *)told.data);
        buffer_deinit(&told);
    }
    destroy(tradeoff);
}

/* --- the lines for a node's file -------------------------------------------------------------- */

/* The scenario on a cluster whose nodes have the row's lines in their files. */
static struct scenario *load_on_lines(const char *text, const struct tradeoff *tradeoff,
                                      const struct tradeoff_row *row) {
    char path[] = "/tmp/tradeoff_answer_test.XXXXXX";
    struct buffer file = {0}, problem = {0};
    int descriptor = mkstemp(path);
    text_append(&file, "node: n1\nmembers:\n");
    for (int i = 1; i <= 3; i++)
        append_format(&file, "  - {name: n%d, address: \"127.0.0.1:800%d\"}\n", i, i);
    tradeoff_append_config(tradeoff, row, &file);
    assert_int_equal(write(descriptor, file.data, file.size), file.size);
    close(descriptor);
    struct scenario_source *source =
        scenario_source_on(bytes_of_text(text), "again.yaml", path, NULL, &problem);
    struct scenario *scenario = source == NULL ? NULL : scenario_source_draw(source, 1, &problem);
    scenario_source_close(source);
    unlink(path);
    if (scenario == NULL)
        fail_msg("%.*s", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&file);
    buffer_deinit(&problem);
    return scenario;
}

#define ODD_CLIENTS "clients: [{rate: 10, key_prefix: 'x:'}]\n"

static void every_row_is_read_back_from_its_lines(void **state) {
    (void)state;
    struct tradeoff *tradeoff =
        given_figures(load("cluster: {keyspaces: [{name: 'a, #b', prefix: 'x:', dw: 0, "
                           "survives_flush: true}]}\n" ODD_CLIENTS),
                      SETTINGS, SETTINGS_COUNT);
    for (struct tradeoff_row *row = tradeoff->rows; row < tradeoff->rows + tradeoff->count; row++) {
        struct scenario *again =
            load_on_lines("name: again\nduration: 1s\n" ODD_CLIENTS, tradeoff, row);
        assert_true(keyspace_configs_are_equal(tradeoff_subject(again), &row->keyspace));
        scenario_destroy(again);
    }
    destroy(tradeoff);
}

static void a_cache_that_needs_it_is_advised_to_keep_a_write_through_a_power_loss(void **state) {
    (void)state;
    struct scenario *cache = load("cluster: {keyspace: {dw: 0}}\n" CLIENTS
                                  "tradeoff: {guarantees: [survives_power_loss, fresh_reads]}");
    struct tradeoff_setting settings[1 + TRADEOFF_ADDED_MAX];
    assert_true(tradeoff_setting_make(cache, 3, 2, 2, &settings[0]));
    struct tradeoff *tradeoff =
        given_figures(cache, settings, tradeoff_add_own_settings(cache, settings, 1));
    struct run_result result;
    struct scenario *orders = load_on_lines(
        "name: orders\nduration: 6s\ndisk: {unsynced: lost}\nclients: [{name: shop, retries: 3}]\n"
        "faults: [{at: 2210ms, for: 1s, kind: crash, how: power, nodes: all}]\n"
        "operations:\n"
        "  - {at: 2200ms, client: shop1, set: k1, reply: ok}\n"
        "  - {at: 5s, client: shop1, get: k1, reply: value}\n",
        tradeoff, choose(tradeoff));
    struct run *run = run_create(orders, 1);
    run_execute(run, INSTANT_NEVER, &result);
    if (result.status != RUN_PASSED)
        fail_msg("%s", result.sentence);
    run_destroy(run);
    scenario_destroy(orders);
    destroy(tradeoff);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_keyspace_guarantees_what_the_manual_says),
        cmocka_unit_test(a_guarantee_holds_for_these_clients_on_this_cluster),
        cmocka_unit_test(a_command_counts_as_refused_exactly_if_the_nodes_refuse_it),
        cmocka_unit_test(a_setting_that_refuses_a_command_of_the_clients_is_never_advised),
        cmocka_unit_test(faults_fit_the_cluster_and_spare_a_tie_breaker),
        cmocka_unit_test(the_answer_is_the_cheapest_setting_with_the_guarantees),
        cmocka_unit_test(differences_within_the_noise_decide_nothing),
        cmocka_unit_test(a_setting_is_ruled_out_only_beyond_the_noise_and_never_advised_blind),
        cmocka_unit_test(the_nearest_settings_miss_different_parts_and_keep_what_they_can),
        cmocka_unit_test(answering_with_one_node_down_comes_first_unless_the_need_bounds_it),
        cmocka_unit_test(a_latency_that_is_unknown_is_not_told_as_a_limit),
        cmocka_unit_test(every_row_is_read_back_from_its_lines),
        cmocka_unit_test(a_cache_that_needs_it_is_advised_to_keep_a_write_through_a_power_loss),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
