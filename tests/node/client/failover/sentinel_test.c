#include "engine/base/text.h"
#include "engine/data/stored_formats.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

enum { NONE = 99 };

static struct small_cluster *cluster;
static char heard[1 << 14];

static bool hear(void *context, struct link_id link, struct bytes bytes) {
    (void)context, (void)link;
    size_t size = strlen(heard);
    (void)snprintf(heard + size, sizeof heard - size, "%.*s", (int)bytes.size, bytes.data);
    return true;
}

static void start(uint32_t nodes, void (*configure)(struct node_config *config)) {
    cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = nodes, .n = 3, .r = 2, .w = 2, .sloppy = true, .configure = configure});
    small_cluster_start_all(cluster);
    small_cluster_listen(cluster, hear, NULL);
    small_cluster_run(cluster, duration_of_seconds(5));
}

static int end(void **state) {
    (void)state;
    small_cluster_destroy(cluster);
    return 0;
}

/* Returns what the nodes have sent on raw links meanwhile. */
static const char *run(uint64_t milliseconds) {
    heard[0] = 0;
    small_cluster_run(cluster, duration_of_milliseconds(milliseconds));
    return heard;
}

static const char *say(uint32_t node, struct link_id link, const char *commands) {
    heard[0] = 0;
    small_cluster_send_raw(cluster, node, link, bytes_of_text(commands));
    small_cluster_run(cluster, duration_of_milliseconds(5));
    return heard;
}

static struct link_id client_of(uint32_t node, const char *commands) {
    struct link_id link = small_cluster_open(cluster, node, LINK_CLIENT);
    (void)say(node, link, commands);
    return link;
}

static uint32_t master_of(uint32_t node) {
    small_cluster_leave(cluster, node, client_of(node, "SENTINEL get-master-addr-by-name a\r\n"));
    if (strcmp(heard, "*-1\r\n") == 0)
        return NONE;
    assert_true(begins_with(heard, "*2\r\n$2\r\nn"));
    return (uint32_t)(strchr(heard, 'n')[1] - '0');
}

static void expect_switch(const char *text, const char *name, uint32_t from, uint32_t to) {
    char message[64];
    (void)snprintf(message, sizeof message, "\n%s n%u 7000 n%u 7000\r", name, from, to);
    assert_non_null(strstr(text, message));
}

static void each_node_names_a_different_other_one(void **state) {
    (void)state;
    start(4, NULL);
    uint32_t named = 0;
    for (uint32_t node = 0; node < 4; node++) {
        assert_in_range(master_of(node), 0, 3);
        assert_int_not_equal(master_of(node), node);
        named |= 1U << (master_of(node) % 4);
    }
    assert_int_equal(named, 15);
}

static void the_answer_changes_at_a_crash_and_not_at_the_return(void **state) {
    (void)state;
    start(3, NULL);
    uint32_t first = master_of(0);
    small_cluster_crash(cluster, first, KEEP_WRITTEN);
    assert_int_equal(master_of(0), 3 - first);
    (void)client_of(0, "PSUBSCRIBE *\r\n");
    small_cluster_start(cluster, first);
    assert_non_null(strstr(run(10000), "-sdown"));
    assert_null(strstr(heard, "+switch-master"));
    assert_int_equal(master_of(0), 3 - first);
    assert_int_equal(small_cluster_figures(cluster, 0).sentinel_switches, 1);
}

static void a_client_that_sees_the_crash_first_is_not_sent_back(void **state) {
    (void)state;
    start(3, NULL);
    uint32_t first = master_of(0);
    small_cluster_freeze(cluster, first, true);
    (void)client_of(0, "SENTINEL get-master-addr-by-name a\r\n");
    assert_string_equal(heard, "");
    small_cluster_crash(cluster, first, KEEP_WRITTEN);
    assert_non_null(strstr(run(50), first == 1 ? "n2" : "n1"));
}

static void subscribers_hear_of_a_frozen_master_by_every_known_name(void **state) {
    (void)state;
    start(3, NULL);
    uint32_t first = master_of(0);
    (void)client_of(0, "SUBSCRIBE +switch-master\r\n");
    small_cluster_freeze(cluster, first, true);
    expect_switch(run(1500), "a", first, 3 - first);
    expect_switch(heard, "mymaster", first, 3 - first);
}

static void subscribers_hear_of_a_node_that_another_sentinel_has_named(void **state) {
    (void)state;
    start(3, NULL);
    uint32_t master = master_of(0);
    (void)client_of(0, "SENTINEL MASTER mine\r\nSUBSCRIBE +switch-master\r\n");
    small_cluster_crash(cluster, 3 - master, KEEP_WRITTEN);
    expect_switch(run(500), "mine", 3 - master, master);
    assert_null(strstr(heard, "mymaster"));
}

static void a_node_that_is_cut_off_names_nobody_and_sends_its_clients_away(void **state) {
    (void)state;
    start(3, NULL);
    uint32_t master = master_of(0);
    struct link_id link = client_of(master, "GET k\r\n");
    small_cluster_cut(cluster, master, 0);
    small_cluster_cut(cluster, master, 3 - master);
    (void)run(2000);
    assert_int_equal(master_of(master), NONE);
    assert_true(begins_with(say(master, link, "GET k\r\n"), "-UNAVAILABLE"));
    assert_false(small_cluster_is_open(cluster, master, link));
}

static void a_node_that_stops_closes_connections_between_requests(void **state) {
    (void)state;
    start(3, NULL);
    uint32_t master = master_of(0);
    struct link_id link = client_of(master, "MULTI\r\n");
    small_cluster_begin_stop(cluster, master);
    (void)run(5);
    assert_int_equal(master_of(0), 3 - master);
    assert_int_not_equal(master_of(master), master);
    (void)run(300);
    assert_string_equal(say(master, link, "SET k v\r\n"), "+QUEUED\r\n");
    assert_string_equal(say(master, link, "EXEC\r\n"), "*1\r\n+OK\r\n");
    assert_false(small_cluster_is_open(cluster, master, link));
    (void)run(1000);
    assert_string_equal(small_cluster_halt_reason(cluster, master), "stopped");
}

/* n0 and n1 share a host, n2 is in their data centre, and the others are not. */
static void spread_out(struct node_config *config) {
    static struct member_config members[6];
    for (uint32_t i = 0; i < 6; i++) {
        members[i] = config->members[i];
        members[i].host = members[i < 2 ? 0 : i].name;
        members[i].datacentre = bytes_of_text(i < 3 ? "east" : "west");
    }
    config->members = members;
}

static void the_own_data_centre_comes_first_and_there_another_host(void **state) {
    (void)state;
    start(6, spread_out);
    for (uint32_t node = 3; node-- > 0;) {
        assert_int_equal(master_of(0), node);
        small_cluster_short_of_memory(cluster, node, true);
        (void)run(1000);
    }
    assert_in_range(master_of(0), 3, 5);
    small_cluster_short_of_memory(cluster, 2, false);
    (void)run(30000);
    assert_int_equal(master_of(0), 2);
}

static void before_the_upgrade(struct node_config *config) {
    config->protocol_newest = PROTOCOL_NOTICES;
    config->sentinel_names = bytes_of_text(" one,  two ");
}

static void an_older_cluster_gets_the_node_itself_under_the_configured_names(void **state) {
    (void)state;
    start(3, before_the_upgrade);
    assert_int_equal(master_of(1), 1);
    (void)client_of(1, "SENTINEL MASTERS\r\n");
    assert_true(begins_with(heard, "*3\r\n"));
    assert_non_null(strstr(heard, "\ntwo\r\n$2\r\nip\r\n$2\r\nn1\r\n"));
}

static void close_idle_clients(struct node_config *config) {
    config->client_idle_timeout = duration_of_seconds(1);
}

static void subscriptions_behave_as_in_redis_within_their_limit(void **state) {
    (void)state;
    start(3, close_idle_clients);
    struct link_id link = client_of(0, "SUBSCRIBE news\r\n");
    assert_true(begins_with(heard, "-ERR SUBSCRIBE is not offered"));
    assert_string_equal(say(0, link, "SUBSCRIBE +sdown\r\n"),
                        "*3\r\n$9\r\nsubscribe\r\n$6\r\n+sdown\r\n:1\r\n");
    (void)run(5000);
    (void)client_of(0, "CLIENT LIST TYPE pubsub\r\nINFO clients\r\n");
    assert_non_null(strstr(heard, "flags=P db=0 sub=1 psub=0"));
    assert_non_null(strstr(heard, "pubsub_clients:1"));
    assert_string_equal(say(0, link, "PING\r\n"), "*2\r\n$4\r\npong\r\n$0\r\n\r\n");
    assert_true(begins_with(say(0, link, "GET k\r\n"), "-ERR Can't execute 'GET'"));
    assert_string_equal(say(0, link, "PUNSUBSCRIBE\r\n"),
                        "*3\r\n$12\r\npunsubscribe\r\n$-1\r\n:1\r\n");
    assert_string_equal(say(0, link, "UNSUBSCRIBE\r\nPING\r\n"),
                        "*3\r\n$11\r\nunsubscribe\r\n$6\r\n+sdown\r\n:0\r\n+PONG\r\n");
    assert_true(begins_with(say(0, link, "MULTI\r\nSUBSCRIBE +sdown\r\n"), "+OK\r\n-ERR"));
    (void)say(0, link, "RESET\r\nHELLO 3\r\n");
    for (uint32_t i = 1; i <= 64; i++) {
        char command[32];
        (void)snprintf(command, sizeof command, "PSUBSCRIBE * %u\r\n", i);
        assert_true(begins_with(say(0, link, command), i < 64 ? ">3\r\n" : "-REFUSED"));
    }
    assert_string_equal(say(0, link, "GET k\r\nRESET\r\nPING\r\n"), "_\r\n+RESET\r\n+PONG\r\n");
}

#define TEST(name) cmocka_unit_test_teardown(name, end)

int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(each_node_names_a_different_other_one),
        TEST(the_answer_changes_at_a_crash_and_not_at_the_return),
        TEST(a_client_that_sees_the_crash_first_is_not_sent_back),
        TEST(subscribers_hear_of_a_frozen_master_by_every_known_name),
        TEST(subscribers_hear_of_a_node_that_another_sentinel_has_named),
        TEST(a_node_that_is_cut_off_names_nobody_and_sends_its_clients_away),
        TEST(a_node_that_stops_closes_connections_between_requests),
        TEST(the_own_data_centre_comes_first_and_there_another_host),
        TEST(an_older_cluster_gets_the_node_itself_under_the_configured_names),
        TEST(subscriptions_behave_as_in_redis_within_their_limit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
