/* A recorder sees what happens and changes nothing. */
#include "engine/node/peers/peer.h"
#include "harness/explain/explained_run.h"
#include "harness/explain/story.h"
#include "harness/explain/tree_watch.h"
#include "harness/run/run_internal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { SEEDS = 5 };

/* Over all seeds: how much was compared, because a check that compares nothing proves nothing. */
static uint32_t looked_at;

static const char LIVELY[] =
    "name: lively\nduration: 4s\n"
    "cluster: {nodes: 4, keyspace: {n: 3, r: 2, w: 2}, gossip_interval: 200ms}\n"
    "clients: [{count: 3, node: any, rate: 60, keys: 10, mix: {read: 2, put: 3, delete: 1, set: 1, "
    "get: 1, remove: 1}}]\n"
    "faults: [{at: 1s, for: 2s, kind: random, every: 200ms..500ms, lasting: 100ms..1s,\n"
    "          kinds: [crash, partition, pause, cut]}]\n";

/* n3 misses writes, and the others keep hints for it. */
static const char AWAY[] =
    "name: away\nduration: 3s\nconverge_within: 6s\n"
    "cluster: {nodes: 3, keyspace: {n: 3, r: 1, w: 1}, handoff_interval: 200ms}\n"
    "clients: [{nodes: n1, rate: 20, stop: 1900ms, keys: 1, mix: {put: 1}}]\n"
    "faults: [{at: 1s, for: 1s, kind: crash, nodes: n3}]\n";

static struct scenario *load(const char *text) {
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load_bytes(bytes_of_text(text), "recorder.yaml", &problem);
    if (scenario == NULL)
        print_error("%.*s\n", (int)problem.size, (const char *)problem.data);
    assert_non_null(scenario);
    buffer_deinit(&problem);
    return scenario;
}

static void each_seed(void (*check)(const struct recording *recording, uint64_t seed)) {
    looked_at = 0;
    struct scenario *scenario = load(LIVELY);
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct explained_run explained;
        explained_run_begin(&explained, scenario, seed);
        explained_run_execute(&explained, INSTANT_NEVER);
        check(&explained.recording, seed);
        explained_run_end(&explained);
    }
    scenario_destroy(scenario);
}

static void has_hash_of_plain_run(const struct recording *recording, uint64_t seed) {
    struct run_result plain;
    struct run *run = run_create(recording->scenario, seed);
    run_execute(run, INSTANT_NEVER, &plain);
    run_destroy(run);
    assert_int_equal(recording->result.hash, plain.hash);
}

static void a_recorded_run_is_the_same_run(void **state) {
    (void)state;
    each_seed(has_hash_of_plain_run);
}

/* How many nodes held the write at some time up to `until`, for themselves or for others. */
static uint32_t holders(const struct recording *recording, uint32_t id, uint64_t until) {
    uint64_t nodes = 0;
    for (uint32_t i = 0; i < recording->count && recording->facts[i].at <= until; i++) {
        const struct fact *fact = &recording->facts[i];
        if ((fact->kind == FACT_HOLDS || fact->kind == FACT_HINT) &&
            fact_has_id(recording, fact, id))
            nodes |= (uint64_t)1 << fact->host;
    }
    return (uint32_t)__builtin_popcountll(nodes);
}

static void acknowledgements_have_holders(const struct recording *recording, uint64_t seed) {
    const struct history *history = recording->history;
    for (uint32_t id = 1; id < history->write_count; id++) {
        const struct write_record *write = &history->writes[id];
        if (write->outcome != WRITE_ACKNOWLEDGED || write->deletes)
            continue;
        looked_at++;
        if (holders(recording, id, write->ended) < write->copies)
            fail_msg("seed %llu: #%u was acknowledged, and %u nodes were seen to hold it",
                     (unsigned long long)seed, id, holders(recording, id, write->ended));
    }
}

static void what_is_acknowledged_was_seen_on_so_many_nodes(void **state) {
    (void)state;
    each_seed(acknowledgements_have_holders);
    assert_true(looked_at > 300);
}

static void messages_travel(const struct recording *recording, uint64_t seed) {
    uint32_t arrived = 0, lost = 0;
    (void)seed;
    for (uint32_t i = 0; i < recording->count; i++) {
        const struct fact *fact = &recording->facts[i];
        if (fact->kind != FACT_MESSAGE)
            continue;
        assert_true(fact->host != fact->other);
        arrived += fact->until != NOT_YET;
        lost += fact->until == NOT_YET;
        assert_true(fact->until > fact->at);
    }
    /* Few are under way when a node or a link dies. */
    assert_true(arrived > 1000 && lost * 5 < arrived);
}

static void messages_arrive_after_they_were_sent(void **state) {
    (void)state;
    each_seed(messages_travel);
}

static void disks_bring_back(const struct recording *recording, uint64_t seed) {
    (void)seed;
    for (uint32_t i = 0; i < recording->count; i++) {
        const struct fact *start = &recording->facts[i];
        for (uint32_t j = i + 1; start->kind == FACT_UP && start->at > 0 && j < recording->count &&
                                 recording->facts[j].at == start->at;
             j++)
            looked_at +=
                recording->facts[j].kind == FACT_HOLDS && recording->facts[j].host == start->host;
    }
}

static void a_node_that_starts_again_is_asked_what_its_disk_has(void **state) {
    (void)state;
    each_seed(disks_bring_back);
    assert_true(looked_at > 10);
}

static bool hides_durability;

void real_reply(struct node *node, struct link_id link,
                struct peer_message *reply) __asm__("__real_peer_reply");
void stub_reply(struct node *node, struct link_id link,
                struct peer_message *reply) __asm__("__wrap_peer_reply");

void stub_reply(struct node *node, struct link_id link, struct peer_message *reply) {
    struct peer_message sent = *reply;
    if (hides_durability && sent.kind == PEER_WRITE_REPLY)
        sent.flags &= ~(uint32_t)PEER_FLAG_DURABLE;
    real_reply(node, link, &sent);
}

/* In which deliveries of hints never succeed. */
static struct scenario *begin_stuck(struct explained_run *explained) {
    struct scenario *scenario = load(AWAY);
    explained_run_begin(explained, scenario, 1);
    hides_durability = true;
    explained_run_execute(explained, INSTANT_NEVER);
    hides_durability = false;
    return scenario;
}

static void an_answer_says_that_a_write_is_not_durable_and_which(void **state) {
    (void)state;
    uint32_t count = 0;
    struct explained_run explained;
    struct scenario *scenario = begin_stuck(&explained);
    for (uint32_t i = 0; i < explained.recording.count; i++) {
        const struct fact *fact = &explained.recording.facts[i];
        if (fact->kind != FACT_MESSAGE || strcmp(fact->text, "write reply: not durable yet") != 0)
            continue;
        assert_true(fact->has_failed && fact->id_count == 1);
        count++;
    }
    assert_true(count > 0);
    explained_run_end(&explained);
    scenario_destroy(scenario);
}

static uint32_t count_of(const char *text, const char *words) {
    uint32_t count = 0;
    for (const char *at = strstr(text, words); at != NULL; at = strstr(at + 1, words))
        count++;
    return count;
}

static void a_hint_that_is_stuck_is_named_with_its_first_and_last_delivery(void **state) {
    (void)state;
    struct explained_run explained;
    struct buffer story = {0};
    struct scenario *scenario = begin_stuck(&explained);
    const struct run_result *result = &explained.recording.result;
    assert_int_equal(result->status, RUN_NOT_CONVERGED);
    assert_non_null(strstr(result->sentence, "n1 still keeps 1 hint: k0 for n3"));
    story_append_failure(&explained.recording, &story);
    buffer_put_u8(&story, 0);
    const char *text = (const char *)story.data;
    assert_int_equal(count_of(text, "n1 > sends n3 \"write\""), 2);
    assert_int_equal(count_of(text, "n3 > sends n1 \"write reply: not durable yet\" to #"), 2);
    buffer_deinit(&story);
    explained_run_end(&explained);
    scenario_destroy(scenario);
}

static void a_node_holds_nothing_more_of_a_partition_that_it_drops(void **state) {
    (void)state;
    struct scenario *scenario =
        load("name: moving\nduration: 5s\ncluster: {nodes: 4, keyspace: {n: 2, r: 1, w: 2}}\n"
             "clients: [{rate: 100, keys: 40, mix: {put: 1}}]\n"
             "faults: [{at: 2s, kind: reweigh, nodes: n1}, {at: 3s, kind: reweigh, nodes: n2}]\n");
    struct explained_run explained;
    uint32_t notes = 0, ends = 0;
    explained_run_begin(&explained, scenario, 1);
    explained_run_execute(&explained, INSTANT_NEVER);
    for (uint32_t i = 0; i < explained.recording.count; i++) {
        const struct fact *fact = &explained.recording.facts[i];
        if (fact->text == NULL || strncmp(fact->text, "drops partition ", 16) != 0)
            continue;
        notes += fact->kind == FACT_NOTE && strstr(fact->text, " with k") != NULL;
        ends += fact->kind == FACT_HOLDS && fact->key != KEY_NONE && fact->id_count == 0;
    }
    assert_true(notes > 0 && ends >= notes);
    explained_run_end(&explained);
    scenario_destroy(scenario);
}

static void blames_no_tree(const struct recording *recording, uint64_t seed) {
    (void)seed;
    for (uint32_t i = 0; i < recording->count; i++)
        assert_false(recording->facts[i].kind == FACT_NOTE && recording->facts[i].has_failed);
}

static void no_tree_of_a_sound_node_is_blamed(void **state) {
    (void)state;
    each_seed(blames_no_tree);
}

/* The node's leaf stays empty, whatever the watch is told. */
static void a_wrong_tree_is_told_with_what_its_node_took_for_the_old_entry(void **state) {
    (void)state;
    static const struct {
        uint64_t digest;
        const char *words;
    } WRITES[] = {{5, "has recovered"},
                  {9, "after this write"},
                  {5, "an earlier version"},
                  {0, "did not hold"}};
    static struct tree_watch watch;
    struct scenario *scenario = load(AWAY);
    struct explained_run explained;
    struct recording facts = {0};
    explained_run_begin(&explained, scenario, 1);
    explained_run_execute(&explained, INSTANT_NEVER);
    for (uint32_t i = 0; i < sizeof WRITES / sizeof *WRITES; i++) {
        tree_watch_note(&watch, 0, 0, &(struct entry_key){.key = bytes_of_text("other")},
                        WRITES[i].digest);
        tree_watch_look(&watch, explained.run->nodes[0].node, (struct fact){0}, &facts);
        assert_int_equal(facts.count, i + 1);
        assert_non_null(strstr(facts.facts[i].text, WRITES[i].words));
    }
    tree_watch_deinit(&watch);
    recording_deinit(&facts);
    explained_run_end(&explained);
    scenario_destroy(scenario);
}

static void the_story_of_a_key_follows_its_partition_through_a_move(void **state) {
    (void)state;
    static const char *const STEPS[] = {"(filling); it has yet to get it",
                                        "(filling); its copy counts", "(joint); its copy counts",
                                        "belongs to"};
    struct scenario *scenario = load("name: grows\nduration: 4s\ncluster: {nodes: 3, founders: 2}\n"
                                     "clients: [{nodes: n1, rate: 5, keys: 1, mix: {set: 1}}]\n"
                                     "faults: [{at: 1s, kind: join, nodes: n3}]\n");
    struct explained_run explained;
    struct buffer story = {0};
    explained_run_begin(&explained, scenario, 1);
    explained_run_execute(&explained, INSTANT_NEVER);
    story_append(&explained.recording, &(struct story_options){.node = 2, .until = NOT_YET},
                 &story);
    buffer_put_u8(&story, 0);
    const char *rest = (const char *)story.data;
    for (size_t i = 0; i < sizeof STEPS / sizeof *STEPS; i++) {
        rest = strstr(rest, STEPS[i]);
        assert_non_null(rest);
    }
    assert_null(strstr(rest, "> partition")); /* of no other key */
    buffer_deinit(&story);
    explained_run_end(&explained);
    scenario_destroy(scenario);
}

/* No write names the value of a counter that began with an increment. */
static void the_hint_of_a_counter_is_kept_before_it_is_dropped(void **state) {
    (void)state;
    struct scenario *scenario =
        load("name: counts\nduration: 3s\nclients: [{name: app, nodes: n1}]\n"
             "operations: [{at: 1500ms, client: app1, incr: k0}]\n"
             "faults: [{at: 1s, for: 1s, kind: crash, nodes: n3}]\n");
    struct explained_run explained;
    struct buffer story = {0};
    explained_run_begin(&explained, scenario, 1);
    explained_run_execute(&explained, INSTANT_NEVER);
    story_append(&explained.recording, &(struct story_options){.node = HOST_NONE, .until = NOT_YET},
                 &story);
    buffer_put_u8(&story, 0);
    const char *kept = strstr((const char *)story.data, "keeps a hint for n3");
    assert_non_null(kept);
    assert_true(strstr((const char *)story.data, "drops its hint for n3") > kept);
    buffer_deinit(&story);
    explained_run_end(&explained);
    scenario_destroy(scenario);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_tree_of_a_sound_node_is_blamed),
        cmocka_unit_test(a_wrong_tree_is_told_with_what_its_node_took_for_the_old_entry),
        cmocka_unit_test(the_story_of_a_key_follows_its_partition_through_a_move),
        cmocka_unit_test(the_hint_of_a_counter_is_kept_before_it_is_dropped),
        cmocka_unit_test(a_recorded_run_is_the_same_run),
        cmocka_unit_test(what_is_acknowledged_was_seen_on_so_many_nodes),
        cmocka_unit_test(messages_arrive_after_they_were_sent),
        cmocka_unit_test(a_node_that_starts_again_is_asked_what_its_disk_has),
        cmocka_unit_test(a_node_holds_nothing_more_of_a_partition_that_it_drops),
        cmocka_unit_test(an_answer_says_that_a_write_is_not_durable_and_which),
        cmocka_unit_test(a_hint_that_is_stuck_is_named_with_its_first_and_last_delivery),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
