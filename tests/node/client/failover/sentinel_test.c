#include "engine/base/text.h"
#include "engine/data/stored_formats.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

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
    assert_true(begins_with(heard, "*2\r\n$2\r\nn"));
    return (uint32_t)(strchr(heard, 'n')[1] - '0');
}

static void expect_switch(const char *text, const char *name, uint32_t from, uint32_t to) {
    char message[64];
    (void)snprintf(message, sizeof message, "\n%s n%u 7000 n%u 7000\r", name, from, to);
    assert_non_null(strstr(text, message));
}

static void come_from(uint32_t host) {
    static char remote[32];
    (void)snprintf(remote, sizeof remote, "10.0.0.%u:5000", host);
    small_cluster_come_from(cluster, remote);
}

/* Three nodes, and a client that prefers n1, then n2. */
static uint32_t start_three(void) {
    start(3, NULL);
    bool prefers_n1[64];
    for (uint32_t host = 0; host < 64; host++) {
        come_from(host);
        prefers_n1[host] = master_of(0) == 1;
    }
    small_cluster_crash(cluster, 1, KEEP_WRITTEN);
    uint32_t host = 0;
    for (come_from(host); !prefers_n1[host] || master_of(0) != 2; come_from(host))
        assert_true(++host < 64);
    small_cluster_start(cluster, 1);
    (void)run(5000);
    return 1;
}

static void cut_off(uint32_t node) {
    small_cluster_cut(cluster, node, (node + 1) % 3);
    small_cluster_cut(cluster, node, (node + 2) % 3);
}

static void all_nodes_give_a_client_one_answer_and_spread_the_clients(void **state) {
    (void)state;
    start(4, NULL);
    uint32_t named[4] = {0};
    for (uint32_t host = 0; host < 100; host++) {
        come_from(host);
        named[master_of(0) % 4]++;
        for (uint32_t node = 1; node < 4; node++)
            assert_int_equal(master_of(node), master_of(0));
    }
    for (uint32_t node = 0; node < 4; node++)
        assert_in_range(named[node], 12, 38);
}

static void node_redis_is_not_sent_to_its_own_sentinel(void **state) {
    (void)state;
    uint32_t first = start_three();
    (void)client_of(first, "CLIENT SETINFO LIB-NAME node-redis\r\nSENTINEL MASTER a\r\n");
    assert_non_null(strstr(heard, "\nn2\r"));
}

static void a_node_that_returns_is_named_again_and_moves_no_subscriber(void **state) {
    (void)state;
    uint32_t first = start_three();
    uint64_t switches = small_cluster_figures(cluster, 0).sentinel_switches;
    small_cluster_crash(cluster, first, KEEP_WRITTEN);
    assert_int_equal(master_of(0), 3 - first);
    (void)run(1000);
    (void)client_of(0, "PSUBSCRIBE *\r\n");
    small_cluster_start(cluster, first);
    assert_non_null(strstr(run(10000), "-sdown"));
    assert_null(strstr(heard, "+switch-master"));
    for (uint32_t node = 0; node < 3; node++)
        assert_int_equal(master_of(node), first);
    assert_int_equal(small_cluster_figures(cluster, 0).sentinel_switches, switches + 1);
}

static void a_client_that_sees_the_crash_first_is_not_sent_back(void **state) {
    (void)state;
    uint32_t first = start_three();
    small_cluster_freeze(cluster, first, true);
    (void)client_of(0, "SENTINEL get-master-addr-by-name a\r\n");
    assert_string_equal(heard, "");
    small_cluster_crash(cluster, first, KEEP_WRITTEN);
    assert_non_null(strstr(run(50), first == 1 ? "n2" : "n1"));
}

static void subscribers_hear_of_a_frozen_master_by_every_known_name(void **state) {
    (void)state;
    uint32_t first = start_three();
    (void)client_of(0, "SUBSCRIBE +switch-master\r\n");
    small_cluster_freeze(cluster, first, true);
    expect_switch(run(1500), "a", first, 3 - first);
    expect_switch(heard, "mymaster", first, 3 - first);
}

static void subscribers_hear_of_a_node_that_another_sentinel_has_named(void **state) {
    (void)state;
    uint32_t master = start_three();
    (void)client_of(0, "SENTINEL MASTER mine\r\nSUBSCRIBE +switch-master\r\n");
    small_cluster_crash(cluster, 3 - master, KEEP_WRITTEN);
    expect_switch(run(500), "mine", 3 - master, master);
    assert_null(strstr(heard, "mymaster"));
}

static void a_node_that_is_cut_off_names_another_and_sends_its_clients_away(void **state) {
    (void)state;
    uint32_t master = start_three();
    struct link_id link = client_of(master, "GET k\r\n");
    (void)client_of(master, "SUBSCRIBE +switch-master\r\n");
    cut_off(master);
    expect_switch(run(2000), "mymaster", master, 3 - master);
    assert_int_equal(master_of(master), master_of(0));
    (void)client_of(master, "ROLE\r\n");
    assert_true(begins_with(heard, "*5\r\n$5\r\nslave\r\n$2\r\nn2"));
    assert_true(begins_with(say(master, link, "GET k\r\n"), "-UNAVAILABLE"));
    assert_false(small_cluster_is_open(cluster, master, link));
}

static void a_node_that_stops_closes_connections_between_requests(void **state) {
    (void)state;
    uint32_t master = start_three();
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

/* n0 to n2 are in one data centre, and the others in another. */
static void spread_out(struct node_config *config) {
    static struct member_config members[6];
    for (uint32_t i = 0; i < 6; i++) {
        members[i] = config->members[i];
        members[i].datacentre = bytes_of_text(i < 3 ? "east" : "west");
    }
    config->members = members;
}

static void the_own_data_centre_comes_first(void **state) {
    (void)state;
    start(6, spread_out);
    for (uint32_t i = 0; i < 3; i++) {
        uint32_t node = master_of(0);
        assert_in_range(node, 0, 2);
        small_cluster_short_of_memory(cluster, node, true);
        (void)run(1000);
    }
    assert_in_range(master_of(0), 3, 5);
    small_cluster_short_of_memory(cluster, 2, false);
    (void)run(30000);
    assert_int_equal(master_of(0), 2);
}

static void give_two_names(struct node_config *config) {
    config->sentinel_names = bytes_of_text(" one,  two ");
}

static void the_master_is_listed_under_the_configured_names(void **state) {
    (void)state;
    start(3, give_two_names);
    (void)client_of(1, "SENTINEL MASTERS\r\n");
    assert_true(begins_with(heard, "*3\r\n"));
    assert_non_null(strstr(heard, "\ntwo\r\n$2\r\nip\r\n$2\r\nn"));
}

static void close_idle_clients(struct node_config *config) {
    config->client_idle_timeout = duration_of_seconds(1);
}

static void subscriptions_behave_as_in_redis_within_their_limit(void **state) {
    (void)state;
    start(3, close_idle_clients);
    struct link_id link = client_of(0, "SUBSCRIBE news\r\n");
    assert_true(begins_with(heard, "-UNSUPPORTED SUBSCRIBE is not offered"));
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
    assert_true(begins_with(say(0, link, "MULTI\r\nSUBSCRIBE +sdown\r\n"), "+OK\r\n-UNSUPPORTED"));
    (void)say(0, link, "RESET\r\nHELLO 3\r\n");
    for (uint32_t i = 1; i <= 64; i++) {
        char command[32];
        (void)snprintf(command, sizeof command, "PSUBSCRIBE * %u\r\n", i);
        assert_true(begins_with(say(0, link, command), i < 64 ? ">3\r\n" : "-REFUSED"));
    }
    assert_string_equal(say(0, link, "GET k\r\nRESET\r\nPING\r\n"), "_\r\n+RESET\r\n+PONG\r\n");
}

static void a_node_that_loses_its_peers_never_calls_clients_to_itself(void **state) {
    (void)state;
    (void)start_three();
    (void)client_of(2, "SUBSCRIBE +switch-master\r\n");
    for (uint32_t round = 0; round < 8; round++) {
        small_cluster_freeze(cluster, 0, true);
        small_cluster_freeze(cluster, 1, true);
        assert_null(strstr(run(4000), " n2 7000\r"));
        small_cluster_freeze(cluster, 1, false);
        (void)run(3000);
        small_cluster_freeze(cluster, 0, false);
        (void)run(3000 + 17 * round);
    }
}

static void many_partitions(struct node_config *config) {
    config->partition_count = 256;
    config->redirects = REDIRECTS_DETECTED;
}

static void only_cluster_clients_are_moved_from_a_node_that_is_cut_off(void **state) {
    (void)state;
    start(3, many_partitions);
    struct link_id asker = client_of(0, "CLUSTER INFO\r\nCLUSTER NODES\r\n");
    struct link_id pooled = client_of(0, "PING\r\n"), plain = client_of(0, "PING\r\n");
    cut_off(0);
    (void)run(2000);
    assert_true(begins_with(say(0, asker, "GET a\r\n"), "-MOVED 15495 n"));
    assert_null(strstr(heard, "n0"));
    assert_non_null(
        strstr(say(0, asker, "CLUSTER NODES\r\n"), "myself,master - 0 0 0 connected\n"));
    assert_true(*say(0, asker, "DLOCAL a\r\n") != '-');
    for (uint32_t i = 0; i < 150; i++) {
        char key[16], command[32];
        (void)snprintf(key, sizeof key, "k%u", i);
        (void)snprintf(command, sizeof command, "GET %s\r\n", key);
        assert_true(begins_with(say(0, plain, command), "-UNAVAILABLE"));
        if (small_cluster_owner(cluster, key, 0) == 0)
            (void)say(0, pooled, command);
    }
    assert_true(begins_with(say(0, pooled, "SET a 1\r\n"), "-MOVED"));
}

static void a_node_steps_aside_only_for_a_healthier_one(void **state) {
    (void)state;
    start(3, NULL);
    for (uint32_t sick = 0; sick < 3; sick++) {
        small_cluster_short_of_memory(cluster, sick, true);
        (void)run(1000);
        for (uint32_t node = 0; node < 3; node++) {
            (void)client_of(node, "INFO cluster\r\n");
            bool is_ready = sick == 2 || node > sick;
            assert_non_null(strstr(heard, is_ready ? "serves_clients:yes" : "serves_clients:no"));
        }
    }
}

static void single_server(struct node_config *config) {
    config->redis_mode = REDIS_MODE_STANDALONE;
}

static void a_single_server_has_no_slots_and_counts_its_hits(void **state) {
    (void)state;
    start(3, single_server);
    struct link_id link = client_of(0, "CLUSTER NODES\r\n");
    assert_true(begins_with(heard, "-ERR This instance has cluster support disabled"));
    assert_non_null(strstr(say(0, link, "HELLO\r\n"), "standalone"));
    (void)say(0, link, "SET a 1\r\nGET a\r\nMGET a b c\r\nTTL d\r\nINCR a\r\n");
    (void)run(100);
    assert_non_null(strstr(say(0, link, "INFO stats\r\n"), "hits:2\r\nkeyspace_misses:3\r"));
}

static void as_new_files(struct node_config *config) {
    config->redis_mode = REDIS_MODE_BOTH;
}

static void a_single_server_closes_connections_when_its_role_changes(void **state) {
    (void)state;
    start(3, single_server);
    struct link_id early = client_of(0, "PING\r\n"), idle = client_of(0, "PING\r\n");
    cut_off(0);
    (void)run(3000);
    assert_true(begins_with(say(0, early, "GET k\r\n"), "-UNAVAILABLE"));
    assert_false(small_cluster_is_open(cluster, 0, early));
    struct link_id told = client_of(0, "HELLO\r\nROLE\r\nINFO replication\r\nGET k\r\n");
    assert_non_null(strstr(heard, "role\r\n$7\r\nreplica"));
    assert_non_null(strstr(heard, "*5\r\n$5\r\nslave"));
    assert_non_null(strstr(heard, "role:slave\r\nmaster_host:n"));
    assert_true(small_cluster_is_open(cluster, 0, told));
    (void)client_of(1, "INFO replication\r\n");
    assert_non_null(strstr(heard, "role:master\r\nconnected_slaves"));
    struct link_id library = client_of(0, "CLIENT SETNAME app\r\nINFO replication\r\n");
    small_cluster_join(cluster, 0, 1);
    small_cluster_join(cluster, 0, 2);
    (void)run(10000);
    assert_false(small_cluster_is_open(cluster, 0, library));
    assert_string_equal(say(0, told, "GET k\r\n"), "$-1\r\n");
    assert_false(small_cluster_is_open(cluster, 0, told));
    assert_string_equal(say(0, idle, "GET k\r\n"), "$-1\r\n");
    assert_true(small_cluster_is_open(cluster, 0, idle));
}

static void both_kinds_of_client_find_the_server_that_they_need(void **state) {
    (void)state;
    start(3, as_new_files);
    (void)client_of(0, "CLUSTER NODES\r\nINFO server cluster\r\n");
    assert_non_null(strstr(heard, "myself,master"));
    assert_non_null(strstr(heard, "cluster_enabled:1"));
    assert_non_null(strstr(heard, "redis_mode:standalone"));
    (void)client_of(0, "CLIENT SETINFO LIB-NAME rueidis\r\nCLUSTER SLOTS\r\n");
    assert_non_null(strstr(heard, "cluster support disabled"));
    (void)client_of(0, "CLIENT SETINFO LIB-NAME valkey\r\nCLUSTER SLOTS\r\n");
    assert_non_null(strstr(heard, "cluster support disabled"));
    (void)client_of(0, "CLIENT SETINFO LIB-NAME valkey-py\r\nCLUSTER SLOTS\r\n");
    assert_null(strstr(heard, "cluster support disabled"));
    (void)client_of(0, "CLIENT SETNAME web1(SE.Redis-v2.6.122)\r\nCLUSTER NODES\r\n");
    assert_non_null(strstr(heard, "cluster support disabled"));
}

static void one_key_is_redirected_if_its_host_has_asked_any_node_for_the_slots(void **state) {
    (void)state;
    start(3, as_new_files);
    come_from(1);
    (void)client_of(1, "CLUSTER SLOTS\r\n");
    (void)run(3000);
    cut_off(0);
    (void)run(3000);
    (void)client_of(0, "GET k\r\n");
    assert_true(begins_with(heard, "-MOVED"));
    (void)client_of(0, "CLIENT SETINFO LIB-NAME SE.Redis\r\nGET k\r\n");
    assert_true(begins_with(heard, "+OK\r\n-UNAVAILABLE"));
    come_from(2);
    (void)client_of(0, "GET k\r\n");
    assert_true(begins_with(heard, "-UNAVAILABLE"));
}

#define TEST(name) cmocka_unit_test_teardown(name, end)

int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(all_nodes_give_a_client_one_answer_and_spread_the_clients),
        TEST(a_single_server_has_no_slots_and_counts_its_hits),
        TEST(a_single_server_closes_connections_when_its_role_changes),
        TEST(both_kinds_of_client_find_the_server_that_they_need),
        TEST(one_key_is_redirected_if_its_host_has_asked_any_node_for_the_slots),
        TEST(a_node_steps_aside_only_for_a_healthier_one),
        TEST(only_cluster_clients_are_moved_from_a_node_that_is_cut_off),
        TEST(a_node_that_loses_its_peers_never_calls_clients_to_itself),
        TEST(node_redis_is_not_sent_to_its_own_sentinel),
        TEST(a_node_that_returns_is_named_again_and_moves_no_subscriber),
        TEST(a_client_that_sees_the_crash_first_is_not_sent_back),
        TEST(subscribers_hear_of_a_frozen_master_by_every_known_name),
        TEST(subscribers_hear_of_a_node_that_another_sentinel_has_named),
        TEST(a_node_that_is_cut_off_names_another_and_sends_its_clients_away),
        TEST(a_node_that_stops_closes_connections_between_requests),
        TEST(the_own_data_centre_comes_first),
        TEST(the_master_is_listed_under_the_configured_names),
        TEST(subscriptions_behave_as_in_redis_within_their_limit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
