/* Connections of clients: how they are listed, and how they end when their clients do not end
 * them. */
#include "server/daemon/wire/tcp_socket.h"
#include "tests/server/support/conversation.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

static long long id_of(redisContext *client) {
    redisReply *reply = redisCommand(client, "CLIENT ID");
    assert_non_null(reply);
    long long id = reply->integer;
    freeReplyObject(reply);
    return id;
}

static void expect_end(redisContext *client) {
    char byte;
    assert_int_equal(TEMP_FAILURE_RETRY(read(client->fd, &byte, 1)), 0);
    redisFree(client);
}

static void clients_are_listed_by_type_and_id_with_the_fields_of_redis(void **state) {
    (void)state;
    static const char *const FIELDS[] = {
        " laddr=", " fd=", " ssub=", " qbuf-free=", " argv-mem=", " obl=", " tot-mem=", " redir="};
    struct test_cluster cluster;
    cluster_start(&cluster, 1, TEST_NOBODY_FAILS);
    redisContext *one = cluster_connect(&cluster, 0), *other = cluster_connect(&cluster, 0);
    expect(one, "OK", "CLIENT SETNAME one");
    expect(other, "OK", "CLIENT SETNAME other");
    for (size_t i = 0; i < sizeof FIELDS / sizeof FIELDS[0]; i++)
        expect(one, FIELDS[i], "CLIENT INFO");
    expect(one, "total_connections_received:", "INFO");
    expect(one, "aof_rewrite_in_progress:0", "INFO");
    expect(one, "name=other", "CLIENT LIST TYPE normal");
    assert_false(answers(one, "name=", "CLIENT LIST TYPE pubsub"));
    expect(one, "name=other", "CLIENT LIST ID 0 999999 %lld", id_of(other));
    assert_false(answers(one, "name=one", "CLIENT LIST ID %lld 1", id_of(other)));
    expect(one, "ERR Unknown client type 'odd'", "CLIENT LIST TYPE odd");
    expect(one, "ERR Invalid client ID", "CLIENT LIST ID x");
    expect(one, "ERR syntax error", "CLIENT LIST ID");
    redisFree(one);
    redisFree(other);
    cluster_stop(&cluster);
}

static void client_kill_closes_the_connections_that_fit_all_its_filters(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 1, TEST_NOBODY_FAILS);
    redisContext *killer = cluster_connect(&cluster, 0), *by_id = cluster_connect(&cluster, 0),
                 *by_address = cluster_connect(&cluster, 0);
    long long id = id_of(by_id);
    expect(killer, "0", "CLIENT KILL ID %lld TYPE replica", id);
    expect(killer, "0", "CLIENT KILL ID %lld MAXAGE 100000", id);
    expect(killer, "0", "CLIENT KILL ID %lld LADDR elsewhere:1", id);
    expect(killer, "ERR No such user 'bob'", "CLIENT KILL ID %lld USER bob", id);
    expect(killer, "ERR syntax error", "CLIENT KILL ID %lld SKIPME", id);
    expect(killer, "ERR client-id should be greater than 0", "CLIENT KILL ID 0");
    expect(killer, "ERR No such client", "CLIENT KILL elsewhere:1");
    expect(by_id, "PONG", "PING");
    expect(killer, "1", "CLIENT KILL ID %lld USER default", id);
    expect_end(by_id);

    struct sockaddr_in address = {0};
    socklen_t size = sizeof address;
    assert_int_equal(getsockname(by_address->fd, (struct sockaddr *)&address, &size), 0);
    expect(killer, "OK", "CLIENT KILL 127.0.0.1:%d", ntohs(address.sin_port));
    expect_end(by_address);

    expect(killer, "0", "CLIENT KILL TYPE normal");
    expect(killer, "1", "CLIENT KILL TYPE normal SKIPME no");
    expect_end(killer);
    cluster_stop(&cluster);
}

/* A write that needs a paused node keeps its client waiting for longer than the idle timeout. */
static void an_idle_client_is_closed_and_one_that_waits_for_a_reply_is_not(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 2,
                  "keyspaces:\n  - {name: default, n: 2, r: 2, w: 2}\n"
                  "timing: {request_timeout: 60s, suspect_after: 60s, client_idle_timeout: 2s}\n");
    await_calm(&cluster);
    redisContext *waiting = cluster_connect(&cluster, 0);
    cluster_pause_node(&cluster, 1);
    assert_true(write(waiting->fd, "SET k v\r\n", 9) == 9);
    expect_end(cluster_connect(&cluster, 0));
    cluster_resume_node(&cluster, 1);
    char reply[8] = "";
    assert_true(TEMP_FAILURE_RETRY(read(waiting->fd, reply, sizeof reply - 1)) > 0);
    assert_string_equal(reply, "+OK\r\n");
    redisFree(waiting);
    cluster_stop(&cluster);
}

static int option_after(struct duration keepalive, int level, int name) {
    int descriptor = socket(AF_INET, SOCK_STREAM, 0), value = -1;
    socklen_t size = sizeof value;
    tcp_socket_keep_alive(descriptor, keepalive);
    assert_int_equal(getsockopt(descriptor, level, name, &value, &size), 0);
    close(descriptor);
    return value;
}

static void every_keepalive_time_becomes_one_that_the_kernel_takes(void **state) {
    (void)state;
    assert_int_equal(option_after(duration_of_seconds(0), SOL_SOCKET, SO_KEEPALIVE), 0);
    assert_int_equal(option_after(duration_of_seconds(300), SOL_SOCKET, SO_KEEPALIVE), 1);
    assert_int_equal(option_after(duration_of_seconds(300), IPPROTO_TCP, TCP_KEEPIDLE), 300);
    assert_int_equal(option_after(duration_of_seconds(300), IPPROTO_TCP, TCP_KEEPINTVL), 100);
    assert_int_equal(option_after(duration_of_milliseconds(5), IPPROTO_TCP, TCP_KEEPINTVL), 1);
    assert_int_equal(option_after(duration_of_seconds(99999), IPPROTO_TCP, TCP_KEEPIDLE), 32767);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(clients_are_listed_by_type_and_id_with_the_fields_of_redis),
        cmocka_unit_test(client_kill_closes_the_connections_that_fit_all_its_filters),
        cmocka_unit_test(an_idle_client_is_closed_and_one_that_waits_for_a_reply_is_not),
        cmocka_unit_test(every_keepalive_time_becomes_one_that_the_kernel_takes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
