#include "engine/cluster/peer_message.h"
#include "harness/scenario/name_set.h"
#include "harness/scenario/scenario_source.h"
#include "tests/harness/support/scenario_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static void an_unknown_key_is_named_with_its_line(void **state) {
    (void)state;
    scenario_text_assert_refused("name: a\nclutser: {nodes: 3}\n",
                                 "file.yaml:2: clutser: ", "unknown key");
    scenario_text_assert_refused("name: a\ncluster:\n  nodes: 3\n  store:\n    memtabel: 1KiB\n",
                                 "file.yaml:5: cluster.store.memtabel: ", "unknown key");
    scenario_text_assert_refused(
        "name: a\nfaults:\n  - {at: 1s, kind: heal}\n  - at: 2s\n    kind: heal\n    knid: x\n",
        "file.yaml:6: faults[1].knid: ", "unknown key");
}

static void a_setting_that_contradicts_strict_is_named(void **state) {
    (void)state;
    scenario_text_assert_refused("name: a\ncluster: {keyspace: {strict: true, dw: 0}}\n",
                                 "file.yaml:2: cluster.keyspace.dw: ", "a strict keyspace syncs");
}

static void a_wrong_type_is_named_with_its_line(void **state) {
    (void)state;
    scenario_text_assert_refused("name: a\ncluster:\n  nodes: three\n",
                                 "file.yaml:3: cluster.nodes: ", "three");
    scenario_text_assert_refused("name: a\ncluster: 3\n",
                                 "file.yaml:2: cluster: ", "must be a mapping");
    scenario_text_assert_refused("name: a\nclients: {count: 1}\n",
                                 "file.yaml:2: clients: ", "must be a list");
    scenario_text_assert_refused("name: a\nduration: [1s]\n",
                                 "file.yaml:2: duration: ", "must be one value");
    scenario_text_assert_refused("name: a\ncluster: {nodes: x}\n",
                                 "file.yaml:2: ", "'x' is not a whole number");
    scenario_text_assert_refused("name: a\ncluster: {nodes: -1}\n",
                                 "file.yaml:2: ", "'-1' is negative");
    scenario_text_assert_refused("name: a\nname: b\n", "file.yaml:", "name: is given twice");
    scenario_text_assert_refused("name: a\nfaults: {at: 1s}\n", "file.yaml:2: faults: ", "");
    scenario_text_assert_refused("name: [a, b]\n", "file.yaml:1: name: ", "");
    scenario_text_assert_refused("name: a\nclients:\n  - {failover: perhaps}\n",
                                 "file.yaml:3: clients[0].failover: ", "perhaps");
}

static void requests_for_more_replicas_than_there_are_machines_are_refused(void **state) {
    (void)state;
    scenario_text_assert_refused("name: a\n"
                                 "cluster:\n"
                                 "  nodes: 3\n"
                                 "  node_settings: [{nodes: n1 n2, host: h}]\n"
                                 "clients:\n"
                                 "  - request: {r: 3}\n",
                                 "file.yaml:6: clients[0].request", "more replicas than the 2");
}

static void messages_with_latencies_of_their_own_are_read_by_kind(void **state) {
    (void)state;
    char problem[1024];
    struct scenario *scenario = scenario_text_load(
        "name: a\n"
        "network:\n"
        "  link:\n"
        "    messages:\n"
        "      - {kinds: write, latency: {low: 5ms}}\n"
        "      - {kinds: read read_reply, latency: {parts: [{low: 1ms}], plus: 75ms}}\n",
        problem, sizeof problem);
    assert_non_null(scenario);
    const struct link_settings *link = &scenario->world.link;
    assert_int_equal(link->message_count, 3);
    assert_int_equal(link->messages[0].kind, PEER_WRITE);
    assert_int_equal(link->messages[0].latency.low, 5000000);
    assert_int_equal(link->messages[2].kind, PEER_READ_REPLY);
    assert_int_equal(distribution_least(&link->messages[2].latency), 76000000);
    assert_non_null(scenario->world.next_message);
    scenario_destroy(scenario);
}

#define MESSAGES(entries) "name: a\nnetwork:\n  link:\n    messages: [" entries "]\n"

static void messages_that_cannot_have_a_latency_are_refused(void **state) {
    (void)state;
    const char *place = "file.yaml:4: network.link.messages[0]";
    scenario_text_assert_refused(MESSAGES("{kinds: hello, latency: {low: 1ms}}"), place,
                                 "'hello' is none of");
    scenario_text_assert_refused(MESSAGES("{kinds: ' ', latency: {low: 1ms}}"), place,
                                 "names no kind");
    scenario_text_assert_refused(MESSAGES("{kinds: read}"), place, "needs kinds and latency");
    scenario_text_assert_refused(MESSAGES("{kinds: read read, latency: {low: 1ms}}"), place,
                                 "two latencies");
    scenario_text_assert_refused(MESSAGES("{kinds: read, latency: {kind: pareto}}"), place,
                                 "needs low");
}

static void clients_read_after_writes_that_they_draw(void **state) {
    (void)state;
    scenario_text_assert_refused("name: a\nclients:\n  - {mix: {get: 1}, read_after: {low: 1ms}}\n",
                                 "file.yaml:3: clients[0].read_after: ", "the mix has none");
    scenario_text_assert_refused("name: a\nclients:\n  - {read_after: {low: 1ms}}\n"
                                 "operations:\n  - {at: 1s, client: client1, set: k1}\n",
                                 "file.yaml:3: clients[0].read_after: ", "written out");
    scenario_text_assert_refused("name: a\nclients:\n  - {gaps: even}\n",
                                 "file.yaml:3: clients[0].gaps: ", "goes with a rate");
}

static void quorums_that_need_a_coordinators_copy_are_refused(void **state) {
    (void)state;
    scenario_text_assert_refused("name: a\n"
                                 "cluster:\n"
                                 "  node_settings: [{nodes: n1 n2, only_coordinates: true}]\n"
                                 "  keyspace: {n: 3, r: 1, w: 2}\n",
                                 "file.yaml:4: cluster.keyspace: ", "must not be above 1");
    scenario_text_assert_refused("name: a\n"
                                 "cluster:\n"
                                 "  node_settings:\n"
                                 "    - {nodes: all, datacentre: west}\n"
                                 "    - {nodes: n1, datacentre: east, only_coordinates: true}\n"
                                 "  keyspace: {n: {west: 2, east: 1}, r: local, w: local}\n",
                                 "file.yaml:6: cluster.keyspace: ", "must be numbers");
}

static void an_impossible_value_is_named_with_its_line(void **state) {
    (void)state;
    scenario_text_assert_refused("name: a\nduration: soon\n",
                                 "file.yaml:2: duration: ", "'soon' is not a duration");
    scenario_text_assert_refused("name: a\nduration: 0\n", "file.yaml:2: duration: ", "is 0");
    scenario_text_assert_refused("name: a\ncluster:\n  nodes: 0\n",
                                 "file.yaml:3: cluster.nodes: ", "from 1 to");
    scenario_text_assert_refused("name: a\ncluster:\n  partitions: 100\n",
                                 "file.yaml:3: cluster.partitions: ", "power of two");
    scenario_text_assert_refused("name: a\ncluster:\n  keyspace:\n    n: 3\n    w: 4\n",
                                 "file.yaml:5: cluster.keyspace.w: ", "4 is not from 1 to 3");
    scenario_text_assert_refused("name: a\nnetwork:\n  link:\n    loss: 3/2\n",
                                 "file.yaml:4: network.link.loss: ", "chance");
    scenario_text_assert_refused(
        "name: a\nnetwork:\n  link:\n    latency: {kind: uniform, low: 5ms, high: 1ms}\n",
        "file.yaml:4: network.link.latency.high: ", "below low");
    scenario_text_assert_refused("name: a\nclients:\n  - {rate: 0}\n",
                                 "file.yaml:3: clients[0].rate: ", "");
    scenario_text_assert_refused("name: a\nclients:\n  - {mix: {get: 0}}\n",
                                 "file.yaml:3: clients[0].mix: ", "0");
    scenario_text_assert_refused("name: a\nclients:\n  - {value_size: 3}\n",
                                 "file.yaml:3: clients[0].value_size: ", "below");
}

static void faults_are_held_to_their_kind(void **state) {
    (void)state;
    scenario_text_assert_refused("name: a\nfaults:\n  - {at: 1s}\n",
                                 "file.yaml:3: faults[0]: ", "needs kind");
    scenario_text_assert_refused("name: a\nfaults:\n  - {at: 1s, kind: earthquake}\n",
                                 "file.yaml:3: faults[0].kind: ", "none of");
    scenario_text_assert_refused("name: a\nfaults:\n  - {at: 1s, kind: crash}\n",
                                 "file.yaml:3: faults[0]: ", "needs nodes");
    scenario_text_assert_refused("name: a\nfaults:\n  - {at: 1s, kind: heal, nodes: n1}\n",
                                 "file.yaml:3: faults[0].nodes: ", "does not go with");
    scenario_text_assert_refused("name: a\nfaults:\n  - {at: 1s, kind: crash, nodes: n9}\n",
                                 "file.yaml:3: faults[0].nodes: ", "'n9' names no");
    scenario_text_assert_refused("name: a\nfaults:\n  - {at: 31s, kind: crash, nodes: n1}\n",
                                 "file.yaml:3: faults[0].at: ", "beyond");
    scenario_text_assert_refused("name: a\nfaults:\n  - {at: 9s..3s, kind: crash, nodes: n1}\n",
                                 "file.yaml:3: faults[0].at: ", "before it begins");
    scenario_text_assert_refused("name: a\nfaults:\n  - {at: 1s, kind: partition, groups: [n1]}\n",
                                 "file.yaml:3: faults[0].groups: ", "two groups");
    scenario_text_assert_refused(
        "name: a\nfaults:\n  - {at: 1s, for: 2s, kind: random, every: 1s, kinds: [random]}\n",
        "file.yaml:3: faults[0].kinds: ", "cannot be drawn");
}

static void what_cannot_all_be_so_is_refused(void **state) {
    (void)state;
    static const struct {
        const char *text, *begin, *why;
    } WRONG[] = {
        {"faults:\n  - {at: 1s, kind: partition, groups: [n1 n2, n2 n3]}\n",
         "file.yaml:3: faults[0].groups: ", "n2 is in two"},
        {"cluster:\n  node_settings:\n    - {nodes: n1 n2, datacentre: west}\n"
         "    - {nodes: n2, datacentre: east}\n",
         "file.yaml:5: cluster.node_settings[1].datacentre: ", "n2 stands in 'west'"},
        {"cluster:\n  keyspace: {n: 5}\n", "file.yaml:3: cluster.keyspace.n: ", "5 copies"},
        {"cluster:\n  keyspaces:\n    - {prefix: a, n: 4}\n",
         "file.yaml:4: cluster.keyspaces[0].n: ", "4 copies"},
        {"faults:\n  - {at: 1s, kind: disk_rollback, nodes: n1}\n"
         "  - {at: 2s, kind: disk_snapshot, nodes: n1}\n",
         "file.yaml:3: faults[0].nodes: ", "no disk_snapshot"},
        {"faults:\n  - {at: 1s, kind: disk_snapshot, nodes: n1}\n"
         "  - {at: 2s, kind: disk_rollback, nodes: n2}\n",
         "file.yaml:4: faults[1].nodes: ", "no disk_snapshot"},
        {"clients:\n  - &one {rate: 20}\n  - *two\n", "file.yaml:", "no anchor"},
    };
    for (size_t i = 0; i < sizeof WRONG / sizeof WRONG[0]; i++) {
        char text[256];
        snprintf(text, sizeof text, "name: a\n%s", WRONG[i].text);
        scenario_text_assert_refused(text, WRONG[i].begin, WRONG[i].why);
    }
}

static struct host_set named(const struct scenario *scenario, const char *text) {
    struct prng prng = {0};
    uint32_t order[SCENARIO_NODES_MAX] = {0};
    struct host_set set;
    assert_true(name_set_resolve(scenario, text, &prng, order, &set, NULL));
    return set;
}

static void a_cluster_can_be_as_large_as_the_measured_one(void **state) {
    (void)state;
    static const char MEASURED[] =
        "measured:\n"
        "  links: [{nodes: [1, 2], latency: {low: 1us}}, {nodes: [1, 3], latency: {low: 1us}},\n"
        "          {nodes: [2, 3], latency: {low: 1us}}]\n";
    static const struct {
        const char *cluster;
        bool is_measured;
        uint32_t nodes;
    } CASES[] = {{"name: a\ncluster: {nodes: 6, resizes: true}\n", true, 3},
                 {"name: a\ncluster: {nodes: 6, resizes: true}\n", false, 6},
                 {"name: a\ncluster: {nodes: 6}\n", true, 6}};
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        char text[512], problem[1024];
        snprintf(text, sizeof text, "%s%s", CASES[i].cluster, CASES[i].is_measured ? MEASURED : "");
        struct scenario *scenario = scenario_text_load(text, problem, sizeof problem);
        assert_string_equal(problem, "");
        assert_int_equal(scenario->cluster.node_count, CASES[i].nodes);
        assert_int_equal(scenario->cluster.founder_count, CASES[i].nodes);
        scenario_destroy(scenario);
    }
}

static void thirds_hold_every_node_once(void **state) {
    (void)state;
    for (uint32_t nodes = 2; nodes <= SCENARIO_NODES_MAX; nodes += nodes < 64 ? 1 : 312) {
        char text[64], problem[1024];
        snprintf(text, sizeof text, "name: a\ncluster: {nodes: %u, keyspace: {n: 1}}\n", nodes);
        struct scenario *scenario = scenario_text_load(text, problem, sizeof problem);
        assert_string_equal(problem, "");
        struct host_set thirds[] = {named(scenario, "third:1"), named(scenario, "third:2"),
                                    named(scenario, "third:3")};
        for (uint32_t i = 0; i < nodes; i++)
            assert_int_equal(host_set_has(&thirds[0], i) + host_set_has(&thirds[1], i) +
                                 host_set_has(&thirds[2], i),
                             1);
        for (uint32_t i = 0; i < 3; i++)
            assert_in_range(host_set_count(&thirds[i]), nodes / 3, (nodes + 2) / 3);
        assert_true(host_set_has(&thirds[0], 0) && host_set_has(&thirds[2], nodes - 1));
        scenario_destroy(scenario);
    }
    scenario_text_assert_refused("name: a\nfaults: [{at: 1s, kind: pause, nodes: \"third:4\"}]\n",
                                 "file.yaml:2: faults[0].nodes: ", "third:4");
}

static void expectations_must_make_sense(void **state) {
    (void)state;
    scenario_text_assert_refused("name: a\nexpect: {stale_reads: perhaps}\n",
                                 "file.yaml:2: expect.stale_reads: ", "none of");
    scenario_text_assert_refused("name: a\nexpect: {objectives: [{at_least: 0.99}]}\n",
                                 "file.yaml:2: expect.objectives[0].at_least: ", "99.9%");
    scenario_text_assert_refused("name: a\nexpect: {figures: [{figure: luck, at_least: 1}]}\n",
                                 "file.yaml:2: expect.figures[0].figure: ", "luck");
    scenario_text_assert_refused("name: a\nexpect: {figures: [{figure: reads}]}\n",
                                 "file.yaml:2: expect.figures[0]: ", "at_least");
}

static void what_is_no_yaml_is_refused(void **state) {
    (void)state;
    scenario_text_assert_refused("name: a\n bad: [\n", "file.yaml:2: ", "");
    scenario_text_assert_refused("", "file.yaml:1: ", "");
    scenario_text_assert_refused("duration: 3s\n", "file.yaml:1: name: ", "must be given");
}

static void a_missing_file_is_named(void **state) {
    (void)state;
    struct buffer problem = {0};
    assert_null(scenario_load("no/such/file.yaml", 1, &problem));
    assert_true(bytes_start_with(buffer_bytes(&problem),
                                 bytes_of_text("no/such/file.yaml:1: No such file")));
    buffer_clear(&problem);
    assert_null(scenario_load(".", 1, &problem));
    buffer_deinit(&problem);
}

static void every_cut_of_a_file_loads_or_is_refused(void **state) {
    (void)state;
    static const char TEXT[] =
        "name: whole\nduration: 9s\ncluster: {nodes: 4, keyspace: {n: 3, r: 1, w: 1}}\n"
        "clients:\n  - {name: a, rate: 5, mix: {put: 1}}\n"
        "faults:\n  - {at: 1s..2s, for: 1s, kind: partition, groups: [\"n1 a\", rest]}\n"
        "expect: {stale_reads: measured, figures: [{figure: reads, at_most: 9}]}\n";
    for (size_t size = 0; size < sizeof TEXT; size++) {
        struct buffer problem = {0};
        struct scenario *scenario = scenario_load_bytes(bytes_of(TEXT, size), "cut.yaml", &problem);
        assert_true((scenario == NULL) == (problem.size > 0));
        scenario_destroy(scenario);
        buffer_deinit(&problem);
    }
}

static void units_and_defaults_are_filled_in(void **state) {
    (void)state;
    char problem[1024];
    struct scenario *scenario = scenario_text_load(
        "name: units\nduration: 1.5s\n"
        "cluster:\n  keyspace: {n: 1}\n  node_settings: [{nodes: n2, datacentre: east, "
        "weight: 3}]\n"
        "network: {link: {latency: {low: 2ms}, loss: 1/1000, segment: 64KiB}}\n"
        "clients: [{count: 2, rate: 1/2}]\n"
        "faults: [{at: 500ms..1s, kind: clock_step, nodes: n1, by: -2s..1s}]\n",
        problem, sizeof problem);
    assert_string_equal(problem, "");
    assert_non_null(scenario);
    assert_int_equal(scenario->duration.nanoseconds, 1500000000);
    assert_int_equal(scenario->cluster.node_count, 3);
    assert_int_equal(scenario->cluster.keyspaces[0].r, 1);
    assert_int_equal(scenario->cluster.keyspaces[0].w, 1);
    assert_string_equal(scenario->cluster.nodes[1].datacentre, "east");
    assert_int_equal(scenario->cluster.nodes[1].weight, 3);
    assert_int_equal(scenario->world.link.latency.low, 2000000);
    assert_int_equal(scenario->world.link.loss_per_million, 1000);
    assert_int_equal(scenario->world.link.segment_bytes_max, 65536);
    assert_int_equal(scenario->groups[0].rate_millis, 250);
    assert_int_equal((int64_t)scenario->faults[0].by.low, -2000);
    assert_int_equal((int64_t)scenario->faults[0].by.high, 1000);
    scenario_destroy(scenario);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_unknown_key_is_named_with_its_line),
        cmocka_unit_test(a_setting_that_contradicts_strict_is_named),
        cmocka_unit_test(a_wrong_type_is_named_with_its_line),
        cmocka_unit_test(requests_for_more_replicas_than_there_are_machines_are_refused),
        cmocka_unit_test(messages_with_latencies_of_their_own_are_read_by_kind),
        cmocka_unit_test(messages_that_cannot_have_a_latency_are_refused),
        cmocka_unit_test(clients_read_after_writes_that_they_draw),
        cmocka_unit_test(quorums_that_need_a_coordinators_copy_are_refused),
        cmocka_unit_test(an_impossible_value_is_named_with_its_line),
        cmocka_unit_test(faults_are_held_to_their_kind),
        cmocka_unit_test(what_cannot_all_be_so_is_refused),
        cmocka_unit_test(a_cluster_can_be_as_large_as_the_measured_one),
        cmocka_unit_test(thirds_hold_every_node_once),
        cmocka_unit_test(expectations_must_make_sense),
        cmocka_unit_test(what_is_no_yaml_is_refused),
        cmocka_unit_test(a_missing_file_is_named),
        cmocka_unit_test(every_cut_of_a_file_loads_or_is_refused),
        cmocka_unit_test(units_and_defaults_are_filled_in),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
