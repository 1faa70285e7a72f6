#include "harness/judge/truth/obstacles.h"
#include "harness/judge/truth/truth_notes.h"
#include "harness/judge/truth/uptime.h"
#include "tests/harness/support/recorded_history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { SECOND = 1000000000 };
enum { N1, N2, N3, N4, N5 };

/* Key 0 belongs to n1, n2 and n3. */
static const char FIVE[] =
    "name: five\nclients: [{}]\ncluster: {nodes: 5, keyspace: {sloppy: false}}\n";

static struct instant second(uint64_t seconds) {
    return (struct instant){seconds * SECOND};
}

static void begin(struct recorded *recorded, const char *scenario) {
    recorded_begin(recorded, scenario);
    recorded_serve(recorded);
}

/* The request begins at this second, and takes `took` nanoseconds. */
static bool is_blamed(struct recorded *recorded, struct ended_request request, uint64_t seconds,
                      uint64_t took) {
    request.begun = request.connected = second(seconds).nanoseconds;
    request.end = request.end == REQUEST_END_SUCCESS ? REQUEST_END_ERROR : request.end;
    request.why = request.why.size > 0 ? request.why : bytes_of_text("-UNAVAILABLE");
    oracle_check_request(recorded->history, &request, (struct instant){request.begun + took});
    bool has_failed = recorded->history->verdict.failed;
    if (has_failed)
        assert_oracle_speaks(recorded, ORACLE_AVAILABILITY);
    recorded->history->verdict.failed = false;
    return has_failed;
}

static bool read_is_blamed(struct recorded *recorded, uint64_t seconds) {
    return is_blamed(recorded, (struct ended_request){0}, seconds, 1000);
}

static void nothing_is_demanded_while_a_member_is_neither_well_nor_down(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, FIVE);
    assert_true(read_is_blamed(&recorded, 18));
    uptime_set_node(recorded.history, N5, CONDITION_AILING, second(19));
    assert_false(read_is_blamed(&recorded, 40));
    assert_int_equal(recorded.history->figures[FIGURE_REQUESTS_WITH_QUORUM], 2);
    assert_int_equal(recorded.history->figures[FIGURE_REQUESTS_JUDGED], 1);
    uptime_set_node(recorded.history, N5, CONDITION_ABSENT, second(41));
    assert_true(read_is_blamed(&recorded, 50));
    recorded_end(&recorded);
}

static void a_replica_that_returns_counts_once_it_has_answered_or_had_time_to(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, FIVE);
    struct uptime *uptime = recorded.history->truth.uptime;
    uptime_set_node(recorded.history, N3, CONDITION_ABSENT, second(1));
    uptime_set_link(uptime, N1, N2, CONDITION_ABSENT, second(10));
    uptime_set_link(uptime, N1, N2, CONDITION_WELL, second(20));
    assert_false(read_is_blamed(&recorded, 22));
    assert_true(read_is_blamed(&recorded, 28));
    uptime_note_answer(uptime, N1, N2, second(21));
    uptime_note_answer(uptime, N2, N1, second(21));
    assert_true(read_is_blamed(&recorded, 22));
    recorded_end(&recorded);
}

static void a_replica_that_is_down_excuses_nothing_after_the_settling_time(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, FIVE);
    for (uint32_t node = N2; node <= N5; node++)
        uptime_note_answer(recorded.history->truth.uptime, node, N1, second(1));
    uptime_set_node(recorded.history, N1, CONDITION_ABSENT, second(19));
    const struct ended_request requests[] = {{.node = N2, .writes = true},
                                             {.node = N4, .writes = true},
                                             {.node = N2, .writes = true, .is_update = true}};
    for (size_t i = 0; i < sizeof requests / sizeof requests[0]; i++) {
        assert_false(is_blamed(&recorded, requests[i], 20, 1000));
        assert_true(is_blamed(&recorded, requests[i], 30, 1000));
    }
    recorded_end(&recorded);
}

static void a_slow_node_may_refuse_soon_once_a_client_has_given_up(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, FIVE);
    recorded.history->truth.uptime->nodes[N1].is_slow = true;
    struct ended_request busy = {.why = bytes_of_text("-BUSY")};
    assert_true(is_blamed(&recorded, busy, 18, SECOND / 10));
    (void)is_blamed(&recorded, (struct ended_request){.end = REQUEST_END_SILENCE}, 20, SECOND);
    assert_false(is_blamed(&recorded, busy, 21, SECOND / 10));
    assert_true(is_blamed(&recorded, busy, 22, SECOND / 20));
    recorded_end(&recorded);
}

static void a_partition_is_calm_only_with_clean_groups(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, FIVE);
    struct uptime *uptime = recorded.history->truth.uptime;
    for (uint32_t node = N1; node <= N3; node++)
        uptime_set_link(uptime, node, N5, CONDITION_ABSENT, second(1));
    assert_false(read_is_blamed(&recorded, 20));
    uptime_set_link(uptime, N4, N5, CONDITION_ONE_WAY, second(21));
    assert_false(read_is_blamed(&recorded, 40));
    uptime_set_link(uptime, N4, N5, CONDITION_ABSENT, second(41));
    assert_true(read_is_blamed(&recorded, 60));
    uptime_set_link(uptime, N2, N3, CONDITION_ABSENT, second(61));
    assert_false(read_is_blamed(&recorded, 80));
    recorded_end(&recorded);
}

static void a_new_node_must_serve_once_it_has_met_a_confirmed_replica_or_all(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, FIVE);
    struct uptime *uptime = recorded.history->truth.uptime;
    struct ended_request write = {.node = N1, .writes = true};
    uptime->nodes[N1].has_settled = false;
    uptime->nodes[N1].informed_since = UINT64_MAX;
    uptime_set_link(uptime, N1, N5, CONDITION_ABSENT, second(1));
    uptime_set_link(uptime, N1, N5, CONDITION_WELL, second(18));
    uptime_note_answer(uptime, N1, N5, second(19));
    assert_true(is_blamed(&recorded, write, 20, 1000));
    recorded.history->newest_map = 9;
    assert_false(is_blamed(&recorded, write, 20, 1000));
    assert_true(is_blamed(&recorded, write, 30, 1000));
    uptime->nodes[N2].informed_since = second(1).nanoseconds;
    assert_true(is_blamed(&recorded, write, 20, 1000));
    recorded_end(&recorded);
}

static void an_empty_replica_is_excused_until_it_has_had_the_others_in_reach(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, "name: all\nclients: [{}]\ncluster: {keyspace: {r: 3, sloppy: false}}\n");
    uptime_set_node(recorded.history, N2, CONDITION_ABSENT, second(10));
    uptime_set_node(recorded.history, N2, CONDITION_WELL, second(11));
    recorded.history->truth.uptime->nodes[N2].ready_since = second(11).nanoseconds;
    assert_false(recorded.history->truth.uptime->nodes[N2].has_settled);
    assert_false(read_is_blamed(&recorded, 20));
    assert_true(read_is_blamed(&recorded, 30));
    recorded_end(&recorded);
}

static void a_node_that_has_never_met_all_founders_is_still_new_after_a_restart(void **state) {
    (void)state;
    for (uint32_t has_floor = 0; has_floor < 2; has_floor++) {
        struct recorded recorded;
        begin(&recorded, FIVE);
        struct node_uptime *node = &recorded.history->truth.uptime->nodes[N1];
        node->has_settled = false;
        node->whole_since = 0;
        node->informed_since = has_floor ? 0 : UINT64_MAX;
        uptime_set_node(recorded.history, N1, CONDITION_ABSENT, second(10));
        assert_int_equal(node->has_settled, has_floor);
        recorded_end(&recorded);
    }
}

static void a_removed_node_may_close_a_connection_but_not_answer_an_error(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, FIVE);
    recorded.history->truth.uptime->nodes[N1].removed_at = 0;
    assert_false(is_blamed(&recorded, (struct ended_request){.end = REQUEST_END_SILENCE}, 20,
                           5 * (uint64_t)SECOND));
    assert_true(read_is_blamed(&recorded, 20));
    recorded_end(&recorded);
}

static void a_fault_may_keep_only_a_newcomer_from_knowing_a_context(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, FIVE);
    recorded.scenario->cluster.founder_count = 4;
    uptime_set_node(recorded.history, N2, CONDITION_ABSENT, second(1));
    struct ended_request refused = {.node = N5, .why = bytes_of_text("-BADCONTEXT")};
    assert_false(is_blamed(&recorded, refused, 20, 1000));
    refused.node = N1;
    assert_true(is_blamed(&recorded, refused, 20, 1000));
    recorded_end(&recorded);
}

static void nobody_can_ask_more_replicas_than_there_are(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, FIVE);
    recorded.scenario->groups[0].r = 4;
    assert_false(read_is_blamed(&recorded, 20));
    recorded.scenario->groups[0].r = 3;
    assert_true(read_is_blamed(&recorded, 20));
    recorded_end(&recorded);
}

static void a_client_that_gives_up_before_an_answer_is_due_blames_nobody(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, FIVE);
    uint64_t due = recorded.scenario->cluster.node.request_timeout.nanoseconds;
    struct ended_request unanswered = {.end = REQUEST_END_SILENCE};
    assert_false(is_blamed(&recorded, unanswered, 20, due - 1));
    assert_true(is_blamed(&recorded, unanswered, 20, due + SECOND));
    recorded_end(&recorded);
}

static void settings_that_make_requests_fail_are_obstacles(void **state) {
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
    struct recorded recorded;
    for (size_t i = 0; i < sizeof BAD / sizeof BAD[0]; i++) {
        recorded_begin(&recorded, BAD[i]);
        assert_non_null(obstacle_of_scenario(recorded.scenario));
        recorded_end(&recorded);
    }
    recorded_begin(&recorded, "name: far\nclients: [{}]\nnetwork: {link: {latency: 55ms}}\n");
    assert_null(obstacle_of_scenario(recorded.scenario));
    assert_int_equal(obstacles_slack(recorded.scenario), 50000000);
    recorded_end(&recorded);
}

static void a_timeout_below_five_round_trips_excuses_only_late_failures(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, "name: far\nclients: [{}]\ncluster: {request_timeout: 320ms}\n"
                     "network: {link: {latency: {low: 28ms}}}\n");
    assert_false(is_blamed(&recorded, (struct ended_request){0}, 20, SECOND / 3));
    assert_true(read_is_blamed(&recorded, 20));
    recorded_end(&recorded);
    begin(&recorded, "name: far\nclients: [{}]\ncluster: {request_timeout: 330ms}\n"
                     "network: {link: {latency: {low: 28ms}}}\n");
    assert_true(is_blamed(&recorded, (struct ended_request){0}, 20, SECOND / 3));
    recorded_end(&recorded);
}

static void a_request_is_late_by_the_shortest_timeout_among_its_replicas(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, FIVE);
    struct node_uptime *replica = &recorded.history->truth.uptime->nodes[N1];
    struct node_config hasty = *replica->config;
    hasty.request_timeout = duration_of_milliseconds(100);
    replica->config = &hasty;
    replica->is_slow = true;
    struct ended_request forwarded = {.node = N4, .writes = true};
    assert_false(is_blamed(&recorded, forwarded, 20, SECOND / 10));
    assert_true(is_blamed(&recorded, forwarded, 20, SECOND / 20));
    recorded_end(&recorded);
}

static void damage_that_a_replica_has_read_excuses_late_failures_for_one_timeout(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, FIVE);
    struct uptime *uptime = recorded.history->truth.uptime;
    uint64_t timeout = recorded.scenario->cluster.node.request_timeout.nanoseconds;
    uptime_note_damage(uptime, N3, (struct instant){second(20).nanoseconds - 2});
    for (uint32_t i = 0; i < 5 * 5; i++)
        uptime_note_answer(uptime, i / 5, i % 5, (struct instant){second(20).nanoseconds - 1});
    assert_false(is_blamed(&recorded, (struct ended_request){0}, 20, timeout));
    assert_true(read_is_blamed(&recorded, 20));
    assert_true(is_blamed(&recorded, (struct ended_request){0}, 21 + timeout / SECOND, timeout));
    recorded_end(&recorded);
}

static void a_link_that_is_replaced_counts_from_an_answer_on_the_next_connection(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, "name: all\nclients: [{}]\ncluster: {keyspace: {r: 3, sloppy: false}}\n");
    struct uptime *uptime = recorded.history->truth.uptime;
    uptime_note_outdated(uptime, N1, N2, second(20));
    uptime_note_answer(uptime, N1, N2, second(21));
    assert_false(read_is_blamed(&recorded, 22));
    uptime_note_closed(uptime, N1, N2);
    uptime_note_answer(uptime, N1, N2, second(22));
    assert_true(read_is_blamed(&recorded, 23));
    recorded_end(&recorded);
}

static void a_clock_a_day_behind_excuses_only_writes_of_a_node_that_has_lost_data(void **state) {
    (void)state;
    enum { HOUR = 3600 * 1000 };
    struct recorded recorded;
    begin(&recorded, FIVE);
    struct history *history = recorded.history;
    uint64_t epoch = recorded.scenario->world.epoch.milliseconds;
    struct ended_request write = {.writes = true};
    truth_note_clock(history, N2, (struct wall_time){epoch}, true, 0);
    truth_note_clock(history, N1, (struct wall_time){epoch - 25 * HOUR}, true, 0);
    history->truth.uptime->nodes[N1].has_settled = true;
    assert_true(is_blamed(&recorded, write, 60, 1000));
    truth_note_wipe(history, N1, 1);
    history->truth.uptime->nodes[N1].marked_since = 1;
    assert_false(is_blamed(&recorded, write, 60, 1000));
    assert_true(read_is_blamed(&recorded, 60));
    truth_note_clock(history, N1, (struct wall_time){epoch}, false, second(61).nanoseconds);
    assert_true(is_blamed(&recorded, write, 62, 1000));
    recorded_end(&recorded);
}

static void drain(struct recorded *recorded, uint32_t node, uint64_t seconds) {
    uptime_set_node(recorded->history, node, CONDITION_AILING, second(seconds));
    recorded->history->truth.uptime->nodes[node].drains_since = second(seconds).nanoseconds;
}

static void a_replica_that_drains_excuses_nothing_unless_more_is_wrong(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, FIVE);
    struct ended_request update = {.node = N2, .writes = true, .is_update = true};
    uptime_note_answer(recorded.history->truth.uptime, N2, N1, second(1));
    drain(&recorded, N1, 19);
    assert_true(is_blamed(&recorded, update, 20, 1000));
    uptime_disturb_node(recorded.history->truth.uptime, N1, second(19).nanoseconds);
    assert_false(is_blamed(&recorded, update, 20, 1000));
    recorded_end(&recorded);
}

static void a_node_that_drains_answers_the_writes_that_it_has_begun(void **state) {
    (void)state;
    struct recorded recorded;
    begin(&recorded, FIVE);
    uint32_t id = history_begin_write(recorded.history, &(struct write_request){.copies = 2},
                                      &(struct id_set){0}, second(19));
    struct ended_request closed = {.writes = true, .write = id, .end = REQUEST_END_SILENCE};
    closed.begun = closed.connected = second(19).nanoseconds;
    drain(&recorded, N1, 20);
    oracle_check_request(recorded.history, &closed, second(21));
    assert_oracle_silent(&recorded);
    recorded_store(&recorded, id);
    oracle_check_request(recorded.history, &closed, second(21));
    assert_oracle_speaks(&recorded, ORACLE_GRACEFUL_STOP);
    recorded_end(&recorded);
}

/* The hosts in `side` are cut off from the other nodes; 6 is the client. */
static bool fails_in_partition(const char *keyspace, const char *side, uint32_t through,
                               bool writes) {
    char text[512];
    struct recorded recorded;
    (void)snprintf(text, sizeof text,
                   "name: split\nclients: [{}]\ncluster: {nodes: 5, keyspace: %s, node_settings: "
                   "[{nodes: all, datacentre: west}, {nodes: n1 n2, datacentre: east}]}\n",
                   keyspace);
    begin(&recorded, text);
    for (const char *one = side; *one != 0; one++) {
        for (uint32_t other = N1; other <= N5; other++) {
            if (strchr(side, '1' + (int)other) == NULL)
                uptime_set_link(recorded.history->truth.uptime, (uint32_t)(*one - '1'), other,
                                CONDITION_ABSENT, second(1));
        }
    }
    bool is = is_blamed(&recorded, (struct ended_request){.node = through - 1, .writes = writes},
                        20, SECOND);
    recorded_end(&recorded);
    return is;
}

static void a_partition_excuses_only_who_reaches_no_quorum(void **state) {
    (void)state;
    static const char STRICT[] = "{n: 3, r: 2, w: 2, sloppy: false}";
    static const char SLOPPY[] = "{n: 3, r: 2, w: 2, sloppy: true}";
    static const char LOCAL[] = "{n: {east: 2, west: 1}, r: local, w: local}";
    static const char EACH[] = "{n: {east: 2, west: 1}, r: local, w: each}";
    assert_true(fails_in_partition(STRICT, "3", 1, true));
    assert_false(fails_in_partition(STRICT, "34", 3, true));
    assert_false(fails_in_partition(STRICT, "36", 1, true));
    /* A fallback takes a write, and cannot say that a key is absent. Nor can it coordinate. */
    assert_true(fails_in_partition(SLOPPY, "34", 3, true));
    assert_false(fails_in_partition(SLOPPY, "34", 3, false));
    assert_true(fails_in_partition(SLOPPY, "34", 4, true));
    assert_false(fails_in_partition(SLOPPY, "45", 4, true));
    assert_true(fails_in_partition(LOCAL, "3", 3, true));
    assert_false(fails_in_partition(EACH, "3", 3, true));
    assert_false(fails_in_partition(LOCAL, "2", 1, false));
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
    oracle_check_placement(recorded.history, 0, (uint16_t[]){0, 3}, 2, racks, (struct instant){0});
    assert_oracle_silent(&recorded);
    oracle_check_placement(recorded.history, 0, (uint16_t[]){2, 3}, 2, racks, (struct instant){0});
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
    oracle_check_placement(recorded.history, 0, (uint16_t[]){0, 2, 3}, 3, centres,
                           (struct instant){0});
    assert_oracle_silent(&recorded);
    oracle_check_placement(recorded.history, 0, (uint16_t[]){0, 1, 3}, 3, centres,
                           (struct instant){0});
    assert_oracle_speaks(&recorded, ORACLE_PLACEMENT);
    recorded_end(&recorded);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(nothing_is_demanded_while_a_member_is_neither_well_nor_down),
        cmocka_unit_test(a_replica_that_returns_counts_once_it_has_answered_or_had_time_to),
        cmocka_unit_test(a_new_node_must_serve_once_it_has_met_a_confirmed_replica_or_all),
        cmocka_unit_test(a_replica_that_is_down_excuses_nothing_after_the_settling_time),
        cmocka_unit_test(a_slow_node_may_refuse_soon_once_a_client_has_given_up),
        cmocka_unit_test(a_partition_is_calm_only_with_clean_groups),
        cmocka_unit_test(an_empty_replica_is_excused_until_it_has_had_the_others_in_reach),
        cmocka_unit_test(a_node_that_has_never_met_all_founders_is_still_new_after_a_restart),
        cmocka_unit_test(a_removed_node_may_close_a_connection_but_not_answer_an_error),
        cmocka_unit_test(a_fault_may_keep_only_a_newcomer_from_knowing_a_context),
        cmocka_unit_test(nobody_can_ask_more_replicas_than_there_are),
        cmocka_unit_test(a_client_that_gives_up_before_an_answer_is_due_blames_nobody),
        cmocka_unit_test(settings_that_make_requests_fail_are_obstacles),
        cmocka_unit_test(a_timeout_below_five_round_trips_excuses_only_late_failures),
        cmocka_unit_test(a_request_is_late_by_the_shortest_timeout_among_its_replicas),
        cmocka_unit_test(damage_that_a_replica_has_read_excuses_late_failures_for_one_timeout),
        cmocka_unit_test(a_link_that_is_replaced_counts_from_an_answer_on_the_next_connection),
        cmocka_unit_test(a_clock_a_day_behind_excuses_only_writes_of_a_node_that_has_lost_data),
        cmocka_unit_test(a_replica_that_drains_excuses_nothing_unless_more_is_wrong),
        cmocka_unit_test(a_node_that_drains_answers_the_writes_that_it_has_begun),
        cmocka_unit_test(a_partition_excuses_only_who_reaches_no_quorum),
        cmocka_unit_test(a_stop_that_does_not_end_is_noticed),
        cmocka_unit_test(copies_that_share_a_rack_are_noticed),
        cmocka_unit_test(copies_can_lie_on_no_more_racks_than_their_data_centres_have),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
