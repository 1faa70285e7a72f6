/* When a node takes its own clock for the wrong one, and what it does then. */
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "tests/node/support/whole/small_cluster.h"
#include "tests/node/support/whole/small_readiness.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const int64_t SECOND = 1000, HOUR = 3600000;
#define ASK(node, ...) small_cluster_ask(cluster, node, __VA_ARGS__, NULL)

static void run_seconds(struct small_cluster *cluster, uint64_t seconds) {
    small_cluster_run(cluster, duration_of_seconds(seconds));
}

static void assert_refused(const char *reply) {
    assert_true(begins_with(reply, "-UNAVAILABLE"));
    assert_non_null(strstr(reply, "clock"));
}

static bool is_ready(struct small_cluster *cluster, uint32_t node) {
    struct buffer why_not = {0};
    bool is = small_cluster_says_ready(cluster, node, &why_not);
    buffer_deinit(&why_not);
    return is;
}

static void assert_all_serve(struct small_cluster *cluster, uint32_t count) {
    for (uint32_t node = 0; node < count; node++) {
        assert_string_equal(ASK(node, "SET", "k", "1"), "+OK");
        assert_string_equal(ASK(node, "INCR", "k"), ":2");
        assert_true(is_ready(cluster, node));
    }
}

static void a_clock_that_jumps_stops_its_clients_at_once_and_until_it_is_right(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, false);
    for (int64_t sign = -1; sign <= 1; sign += 2) {
        small_cluster_set_clock(cluster, 2, sign * 11 * SECOND);
        assert_refused(ASK(2, "GET", "k"));
        assert_refused(ASK(2, "SET", "k", "v", "EX", "5"));
        assert_refused(ASK(2, "DEL", "k"));
        assert_refused(ASK(2, "INCR", "k"));
        assert_refused(ASK(2, "KEYS", "*"));
        assert_refused(ASK(2, "DBSIZE"));
        assert_refused(ASK(2, "FLUSHDB"));
        run_seconds(cluster, 30);
        assert_false(is_ready(cluster, 2));
        assert_all_serve(cluster, 2);
        small_cluster_set_clock(cluster, 2, 0);
        run_seconds(cluster, 1);
        assert_string_equal(ASK(2, "GET", "k"), "2");
        run_seconds(cluster, 60);
        assert_all_serve(cluster, 3);
    }
    small_cluster_destroy(cluster);
}

static void operators_get_in_and_the_node_stays_a_replica(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, false);
    small_cluster_set_clock(cluster, 2, -2 * HOUR);
    small_cluster_stop(cluster, 1);
    run_seconds(cluster, 60);
    assert_all_serve(cluster, 1);
    assert_refused(ASK(2, "GET", "k"));
    assert_string_equal(ASK(2, "PING"), "+PONG");
    assert_string_equal(ASK(2, "SAVE"), "+OK");
    assert_false(begins_with(ASK(2, "DLOCAL", "k"), "-"));
    assert_string_equal(ASK(2, "SCAN", "0", "HELD", "COUNT", "1000"), "[0, [k]]");
    const char *info = ASK(2, "INFO", "replication");
    assert_non_null(strstr(info, "clock_problem:serves no keys, because its clock is 2 hours "
                                 "behind those of n"));
    assert_non_null(strstr(info, "clock_refusals:1\r"));
    small_cluster_destroy(cluster);
}

static void a_node_knows_from_its_handshakes(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, false);
    small_cluster_stop(cluster, 2);
    small_cluster_set_clock(cluster, 2, 2 * HOUR);
    small_cluster_start(cluster, 2);
    struct node *node = small_cluster_node(cluster, 2);
    for (uint32_t i = 0; i < 100000 && !node->takes_clients; i++) {
        small_cluster_run_events(cluster, 1);
        bool has_peer = false;
        for (uint32_t member = 0; node->phase == NODE_SERVING && member < 3; member++)
            has_peer |= node->peers->members[member]->accepted != NULL;
        assert_true(!has_peer || lone_clock_is_doubted(node));
    }
    assert_true(node->takes_clients);
    assert_non_null(lone_clock_refusal(node));
    small_cluster_destroy(cluster);
}

static void a_node_that_starts_while_another_is_down_hears_of_that_clock(void **state) {
    (void)state;
    for (int64_t sign = -1; sign <= 1; sign += 2) {
        struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, false);
        small_cluster_stop(cluster, 1);
        small_cluster_stop(cluster, 2);
        small_cluster_set_clock(cluster, 2, sign * HOUR);
        small_cluster_start(cluster, 2);
        struct node *node = small_cluster_node(cluster, 2);
        for (uint32_t i = 0; i < 100000 && !node->takes_clients; i++)
            small_cluster_run_events(cluster, 1);
        for (uint32_t second = 0; second < 20; second++) {
            assert_refused(ASK(2, "GET", "k"));
            run_seconds(cluster, 1);
        }
        assert_all_serve(cluster, 1);
        small_cluster_destroy(cluster);
    }
}

static void no_update_is_judged_by_a_clock_that_stands_alone(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, false);
    uint32_t owner = small_cluster_owner(cluster, "k", 0), other = (owner + 1) % 3;
    assert_string_equal(ASK(other, "SET", "k", "100", "EX", "3600"), "+OK");
    small_cluster_set_clock(cluster, owner, 2 * HOUR);
    /* A leap ahead also looks like a pause, after which a node takes no write for a moment. */
    small_cluster_run(cluster, duration_of_milliseconds(700));
    assert_string_equal(ASK(other, "INCR", "k"), ":101");
    run_seconds(cluster, 30);
    assert_string_equal(ASK(other, "SET", "k", "second", "NX"), "(nil)");
    assert_string_equal(ASK(other, "GET", "k"), "101");
    small_cluster_destroy(cluster);
}

static void a_read_that_a_jump_overtakes_is_refused(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 3, 2, false);
    assert_string_equal(ASK(0, "SET", "k", "v", "EX", "3600"), "+OK");
    small_cluster_stall(cluster, 1, 0, true);
    small_cluster_send(cluster, 0, "GET", "k", NULL);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    small_cluster_set_clock(cluster, 0, 2 * HOUR);
    small_cluster_stall(cluster, 1, 0, false);
    assert_refused(small_cluster_reply(cluster, 0));
    small_cluster_destroy(cluster);
}

static void all_serve_while_nobody_can_tell_which_clock_is_wrong(void **state) {
    (void)state;
    static const struct {
        uint32_t count;
        int64_t seconds[4];
    } CLOCKS[] = {
        {3, {0, 0, 9}},      {3, {0, 3600, 7200}},    {2, {0, 3600}},
        {4, {0, 0, 60, 60}}, {3, {3600, 3600, 3600}}, {3, {-3600, -3600, -3600}},
    };
    for (size_t i = 0; i < sizeof CLOCKS / sizeof *CLOCKS; i++) {
        struct small_cluster *cluster = small_cluster_running(CLOCKS[i].count, 2, 2, 2, false);
        for (uint32_t node = 0; node < CLOCKS[i].count; node++)
            small_cluster_set_clock(cluster, node, CLOCKS[i].seconds[node] * SECOND);
        run_seconds(cluster, 5);
        assert_all_serve(cluster, CLOCKS[i].count);
        small_cluster_destroy(cluster);
    }
}

static void the_one_clock_that_was_not_set_back_stands_alone(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, false);
    small_cluster_set_clock(cluster, 0, -HOUR);
    small_cluster_set_clock(cluster, 1, -HOUR);
    run_seconds(cluster, 20);
    assert_refused(ASK(2, "GET", "k"));
    assert_all_serve(cluster, 2);
    small_cluster_destroy(cluster);
}

static void most_nodes_outvote_two_that_share_a_wrong_time(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(5, 3, 2, 2, false);
    small_cluster_set_clock(cluster, 3, HOUR);
    small_cluster_set_clock(cluster, 4, HOUR);
    run_seconds(cluster, 10);
    assert_refused(ASK(3, "GET", "k"));
    assert_refused(ASK(4, "SET", "k", "v", "NX"));
    assert_all_serve(cluster, 3);
    for (uint32_t node = 0; node < 5; node++)
        small_cluster_set_clock(cluster, node, 2 * HOUR);
    run_seconds(cluster, 5);
    assert_all_serve(cluster, 5);
    small_cluster_destroy(cluster);
}

static void messages_that_were_held_up_stop_no_client(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, false);
    struct node *node = small_cluster_node(cluster, 0);
    for (int64_t seconds = 60; seconds > 50; seconds--) {
        struct wall_time told = {node->wall.milliseconds - (uint64_t)(seconds * SECOND)};
        lone_clock_hear(node, (node->self + 1) % 3, told);
        lone_clock_hear(node, (node->self + 2) % 3, told);
    }
    assert_null(lone_clock_refusal(node));
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_clock_that_jumps_stops_its_clients_at_once_and_until_it_is_right),
        cmocka_unit_test(operators_get_in_and_the_node_stays_a_replica),
        cmocka_unit_test(a_node_knows_from_its_handshakes),
        cmocka_unit_test(a_node_that_starts_while_another_is_down_hears_of_that_clock),
        cmocka_unit_test(no_update_is_judged_by_a_clock_that_stands_alone),
        cmocka_unit_test(a_read_that_a_jump_overtakes_is_refused),
        cmocka_unit_test(all_serve_while_nobody_can_tell_which_clock_is_wrong),
        cmocka_unit_test(the_one_clock_that_was_not_set_back_stands_alone),
        cmocka_unit_test(most_nodes_outvote_two_that_share_a_wrong_time),
        cmocka_unit_test(messages_that_were_held_up_stop_no_client),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
