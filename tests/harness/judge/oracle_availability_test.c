#include "tests/harness/support/recorded_history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { SECOND = 1000000000 };

static void fail_at(struct recorded *recorded, uint64_t begun) {
    struct failed_request failed = {.begun = begun, .why = bytes_of_text("-UNAVAILABLE")};
    oracle_check_failure(recorded->history, &failed, (struct instant){begun + 1000});
}

static void a_request_that_fails_when_nothing_is_wrong_is_the_clusters_own_fault(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    fail_at(&recorded, 20 * (uint64_t)SECOND);
    assert_oracle_speaks(&recorded, ORACLE_AVAILABILITY);
    recorded_end(&recorded);
}

static void slow_links_make_it_patient_until_no_request_fits_its_timeout(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    static struct scenario slow;
    slow = *recorded.history->scenario;
    slow.world.link.latency = (struct distribution){.low = 55000000};
    slow.cluster.nodes[0].disk.capacity = 500ull << 30;
    assert_null(oracle_obstacle(&slow));
    assert_int_equal(oracle_slack(&slow), 50000000);
    slow.world.link.latency.low = SECOND / 4;
    assert_non_null(oracle_obstacle(&slow));
    recorded_end(&recorded);
}

static void a_fault_excuses_what_fails_during_it_and_soon_after_it(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    recorded.history->figures[FIGURE_FAULTS] = 1;
    recorded.history->calm_since = UINT64_MAX;
    fail_at(&recorded, 20 * (uint64_t)SECOND);
    recorded.history->calm_since = 21 * (uint64_t)SECOND;
    fail_at(&recorded, 23 * (uint64_t)SECOND);
    assert_oracle_silent(&recorded);
    fail_at(&recorded, 40 * (uint64_t)SECOND);
    assert_oracle_speaks(&recorded, ORACLE_AVAILABILITY);
    recorded_end(&recorded);
}

static void a_removed_node_may_close_a_connection_but_not_answer_an_error(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    recorded.history->nodes_removed = 1;
    struct failed_request closed = {.begun = 20 * (uint64_t)SECOND,
                                    .why = bytes_of_text("the connection closed")};
    oracle_check_failure(recorded.history, &closed, (struct instant){21 * (uint64_t)SECOND});
    assert_oracle_silent(&recorded);
    fail_at(&recorded, 20 * (uint64_t)SECOND);
    assert_oracle_speaks(&recorded, ORACLE_AVAILABILITY);
    recorded_end(&recorded);
}

static void nobody_waits_for_a_node_that_was_removed(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    recorded.history->nodes_down = recorded.history->nodes_removed = 2;
    fail_at(&recorded, 20 * (uint64_t)SECOND);
    assert_oracle_speaks(&recorded, ORACLE_AVAILABILITY);
    recorded_end(&recorded);
}

static void a_new_map_excuses_no_write_in_doubt(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    recorded.history->newest_map = 2;
    struct failed_request failed = {.begun = 20 * (uint64_t)SECOND,
                                    .why = bytes_of_text("-INDOUBT")};
    oracle_check_failure(recorded.history, &failed, (struct instant){21 * (uint64_t)SECOND});
    assert_oracle_speaks(&recorded, ORACLE_AVAILABILITY);
    recorded_end(&recorded);
}

/* During a fault. */
static void refuse_context(struct recorded *recorded, uint32_t node) {
    recorded->history->calm_since = UINT64_MAX;
    struct failed_request failed = {
        .begun = SECOND, .why = bytes_of_text("-BADCONTEXT"), .node = node};
    oracle_check_failure(recorded->history, &failed, (struct instant){2 * (uint64_t)SECOND});
}

static void only_a_lost_disk_excuses_that_a_founder_refuses_a_context(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    recorded.history->data_was_lost = true;
    refuse_context(&recorded, 0);
    assert_oracle_silent(&recorded);
    recorded.history->data_was_lost = false;
    refuse_context(&recorded, 0);
    assert_oracle_speaks(&recorded, ORACLE_AVAILABILITY);
    recorded_end(&recorded);
}

static void a_fault_may_keep_a_newcomer_from_knowing_a_context(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    refuse_context(&recorded, recorded.history->scenario->cluster.founder_count);
    assert_oracle_silent(&recorded);
    recorded_end(&recorded);
}

static void nobody_can_ask_more_replicas_than_there_are_machines(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    recorded.scenario->groups[0].r = 3;
    recorded.history->serving_machines = 2;
    fail_at(&recorded, 20 * (uint64_t)SECOND);
    assert_oracle_silent(&recorded);
    recorded.history->serving_machines = 3;
    fail_at(&recorded, 20 * (uint64_t)SECOND);
    assert_oracle_speaks(&recorded, ORACLE_AVAILABILITY);
    recorded_end(&recorded);
}

static void a_client_that_gives_up_before_an_answer_is_due_blames_nobody(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    uint64_t begun = 20 * (uint64_t)SECOND;
    uint64_t due = begun + recorded.history->scenario->cluster.node.request_timeout.nanoseconds;
    struct failed_request failed = {
        .begun = begun, .is_unanswered = true, .why = bytes_of_text("no answer came")};
    oracle_check_failure(recorded.history, &failed, (struct instant){due - 1});
    assert_oracle_silent(&recorded);
    oracle_check_failure(recorded.history, &failed, (struct instant){due + SECOND});
    assert_oracle_speaks(&recorded, ORACLE_AVAILABILITY);
    recorded_end(&recorded);
}

static void nothing_is_expected_of_a_cluster_that_is_made_bad(void **state) {
    (void)state;
    static const char *const BAD[] = {
        "name: bad\nclients: [{}]\nnetwork: {link: {loss: 1/100}}\n",
        "name: bad\nclients: [{}]\nnetwork: {link: {latency: {low: 3s}}}\n",
        "name: bad\nclients: [{}]\ndisk: {capacity: 64KiB}\n",
        "name: bad\nclients: [{}]\ncluster: {step_cost: {low: 10ms}}\n",
        "name: bad\nclients: [{}]\ncluster: {limits: {requests: 1}}\n",
        ("name: bad\nclients: [{}]\nnetwork: {link: {latency: {low: 40ms}}}\n"
         "faults: [{at: 1s, kind: settings, nodes: n1, cluster: {request_timeout: 200ms}}]\n"),
    };
    for (size_t i = 0; i < sizeof BAD / sizeof BAD[0]; i++) {
        struct recorded recorded;
        recorded_begin(&recorded, BAD[i]);
        fail_at(&recorded, 20 * (uint64_t)SECOND);
        assert_oracle_silent(&recorded);
        recorded_end(&recorded);
    }
}

static void distant_nodes_must_answer_when_a_request_has_time_for_five_round_trips(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, "name: far\nclients: [{}]\ncluster: {request_timeout: 320ms}\n"
                              "network: {link: {latency: {low: 28ms}}}\n");
    fail_at(&recorded, 20 * (uint64_t)SECOND);
    assert_oracle_silent(&recorded);
    recorded_end(&recorded);
    recorded_begin(&recorded, "name: far\nclients: [{}]\ncluster: {request_timeout: 330ms}\n"
                              "network: {link: {latency: {low: 28ms}}}\n");
    fail_at(&recorded, 20 * (uint64_t)SECOND);
    assert_oracle_speaks(&recorded, ORACLE_AVAILABILITY);
    recorded_end(&recorded);
}

/* Key 0 belongs to n1, n2 and n3 of five nodes. `cuts` are pairs of hosts; 6 is the client. */
static bool fails_in_partition(const char *keyspace, const char *cuts, uint32_t through,
                               bool writes) {
    static const uint8_t OWNERS[NODE_REPLICAS_MAX] = {0, 1, 2, 255, 255, 255, 255, 255};
    char text[512];
    struct recorded recorded;
    (void)snprintf(text, sizeof text,
                   "name: split\nclients: [{}]\ncluster: {nodes: 5, keyspace: %s, node_settings: "
                   "[{nodes: all, datacentre: west}, {nodes: n1 n2, datacentre: east}]}\n",
                   keyspace);
    recorded_begin(&recorded, text);
    recorded.history->owners = OWNERS;
    recorded.history->is_partitioned = true;
    for (const char *pair = cuts; pair < cuts + strlen(cuts); pair += 3) {
        recorded.history->cut_off_from[pair[0] - '1'] |= 1U << (pair[1] - '1');
        recorded.history->cut_off_from[pair[1] - '1'] |= 1U << (pair[0] - '1');
    }
    struct failed_request failed = {.begun = 20 * (uint64_t)SECOND,
                                    .node = through - 1,
                                    .writes = writes,
                                    .why = bytes_of_text("-UNAVAILABLE")};
    oracle_check_failure(recorded.history, &failed, (struct instant){21 * (uint64_t)SECOND});
    bool has_failed = recorded.history->verdict.failed;
    recorded_end(&recorded);
    return has_failed;
}

static void a_partition_excuses_only_who_reaches_no_quorum(void **state) {
    (void)state;
    static const char STRICT[] = "{n: 3, r: 2, w: 2, sloppy: false}";
    static const char SLOPPY[] = "{n: 3, r: 2, w: 2, sloppy: true}";
    static const char LOCAL[] = "{n: {east: 2, west: 1}, r: local, w: local}";
    static const char EACH[] = "{n: {east: 2, west: 1}, r: local, w: each}";
    assert_true(fails_in_partition(STRICT, "13 23 ", 1, true));
    assert_false(fails_in_partition(STRICT, "13 23 ", 3, true));
    assert_false(fails_in_partition(STRICT, "13 23 16 ", 1, true));
    /* A fallback takes a write, and cannot say that a key is absent. */
    assert_true(fails_in_partition(SLOPPY, "13 23 ", 3, true));
    assert_false(fails_in_partition(SLOPPY, "13 23 ", 3, false));
    /* n4 reads by itself, and forwards a write to an owner. */
    assert_false(fails_in_partition(STRICT, "14 24 ", 4, false));
    assert_true(fails_in_partition(STRICT, "14 24 ", 4, true));
    assert_false(fails_in_partition(STRICT, "12 13 23 ", 4, true));
    assert_true(fails_in_partition(LOCAL, "13 23 ", 3, true));
    assert_false(fails_in_partition(EACH, "13 23 ", 3, true));
    assert_false(fails_in_partition(LOCAL, "12 ", 1, false));
}

static void a_stop_that_does_not_end_is_noticed(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    struct instant asked = {5 * (uint64_t)SECOND};
    oracle_check_stop(recorded.history, 0, asked, true, (struct instant){6 * (uint64_t)SECOND});
    assert_oracle_silent(&recorded);
    oracle_check_stop(recorded.history, 0, asked, false, (struct instant){30 * (uint64_t)SECOND});
    assert_oracle_speaks(&recorded, ORACLE_GRACEFUL_STOP);
    recorded_end(&recorded);
}

static void copies_that_share_a_rack_are_noticed(void **state) {
    (void)state;
    static const char RACKS[] =
        "name: racks\n"
        "cluster: {nodes: 4, keyspace: {n: 2}, node_settings: [\n"
        "  {nodes: \"n1 n2\", rack: left}, {nodes: \"n3 n4\", rack: right}]}\n"
        "clients: [{}]\n";
    struct recorded recorded;
    recorded_begin(&recorded, RACKS);
    const struct scenario_cluster *racks = &recorded.scenario->cluster;
    oracle_check_placement(recorded.history, 0, (uint8_t[]){0, 3}, 2, racks, (struct instant){0});
    assert_oracle_silent(&recorded);
    oracle_check_placement(recorded.history, 0, (uint8_t[]){2, 3}, 2, racks, (struct instant){0});
    assert_oracle_speaks(&recorded, ORACLE_PLACEMENT);
    recorded_end(&recorded);
}

/* With two copies in the east and one in the west, the second rack in the west is of no use. */
static void copies_can_lie_on_no_more_racks_than_their_data_centres_have(void **state) {
    (void)state;
    static const char CENTRES[] =
        "name: centres\n"
        "cluster: {nodes: 5, keyspace: {n: {east: 2, west: 1}}, node_settings: [\n"
        "  {nodes: \"n1 n2\", datacentre: east}, {nodes: n3, datacentre: east, rack: other},\n"
        "  {nodes: n4, datacentre: west}, {nodes: n5, datacentre: west, rack: other}]}\n"
        "clients: [{}]\n";
    struct recorded recorded;
    recorded_begin(&recorded, CENTRES);
    const struct scenario_cluster *centres = &recorded.scenario->cluster;
    oracle_check_placement(recorded.history, 0, (uint8_t[]){0, 2, 3}, 3, centres,
                           (struct instant){0});
    assert_oracle_silent(&recorded);
    oracle_check_placement(recorded.history, 0, (uint8_t[]){0, 1, 3}, 3, centres,
                           (struct instant){0});
    assert_oracle_speaks(&recorded, ORACLE_PLACEMENT);
    recorded_end(&recorded);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_request_that_fails_when_nothing_is_wrong_is_the_clusters_own_fault),
        cmocka_unit_test(slow_links_make_it_patient_until_no_request_fits_its_timeout),
        cmocka_unit_test(a_fault_excuses_what_fails_during_it_and_soon_after_it),
        cmocka_unit_test(a_removed_node_may_close_a_connection_but_not_answer_an_error),
        cmocka_unit_test(nobody_waits_for_a_node_that_was_removed),
        cmocka_unit_test(a_new_map_excuses_no_write_in_doubt),
        cmocka_unit_test(only_a_lost_disk_excuses_that_a_founder_refuses_a_context),
        cmocka_unit_test(a_fault_may_keep_a_newcomer_from_knowing_a_context),
        cmocka_unit_test(nobody_can_ask_more_replicas_than_there_are_machines),
        cmocka_unit_test(a_client_that_gives_up_before_an_answer_is_due_blames_nobody),
        cmocka_unit_test(nothing_is_expected_of_a_cluster_that_is_made_bad),
        cmocka_unit_test(distant_nodes_must_answer_when_a_request_has_time_for_five_round_trips),
        cmocka_unit_test(a_partition_excuses_only_who_reaches_no_quorum),
        cmocka_unit_test(a_stop_that_does_not_end_is_noticed),
        cmocka_unit_test(copies_that_share_a_rack_are_noticed),
        cmocka_unit_test(copies_can_lie_on_no_more_racks_than_their_data_centres_have),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
