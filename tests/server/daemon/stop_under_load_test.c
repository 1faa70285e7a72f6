/* SIGTERM while commands come in: the node answers every command that it has begun, refuses none,
 * and keeps every acknowledged write. */
#include "tests/server/support/conversation.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>

#include <cmocka.h>

enum { COMMANDS = 2000 };

/* Reads replies until the node closes the connection; returns how many there were, each of them
 * OK. */
static int read_acknowledgements(redisContext *client) {
    int count = 0;
    void *reply = NULL;
    while (redisGetReply(client, &reply) == REDIS_OK) {
        const redisReply *answer = reply;
        if (answer->type != REDIS_REPLY_STATUS)
            fail_msg("command %d was answered '%s'", count, answer->str);
        freeReplyObject(reply);
        count++;
    }
    return count;
}

static void a_pipeline_that_meets_a_stop_is_answered_as_far_as_it_was_begun(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 3, "keyspaces:\n  - {name: default, n: 3, r: 2, w: 2}\n");
    redisContext *client = cluster_connect(&cluster, 0);
    redisContext *other = cluster_connect(&cluster, 1);
    await_calm(&cluster);
    for (int i = 0; i < COMMANDS; i++)
        redisAppendCommand(client, "SET key:%d value:%d", i, i);
    int is_sent = 0;
    while (!is_sent)
        assert_int_equal(redisBufferWrite(client, &is_sent), REDIS_OK);
    assert_int_equal(kill(cluster.processes[0], SIGTERM), 0);
    /* The others go on without it. */
    for (int i = 0; i < COMMANDS; i++)
        expect(other, "OK", "SET other:%d value:%d", i, i);
    int acknowledged = read_acknowledgements(client);
    for (int i = 0; i < acknowledged; i++)
        expect(other, "value", "GET key:%d", i);
    int status;
    assert_int_equal(waitpid(cluster.processes[0], &status, 0), cluster.processes[0]);
    assert_true(WIFEXITED(status) && WEXITSTATUS(status) == 0);
    cluster_start_node(&cluster, 0);
    redisFree(client);
    client = cluster_connect(&cluster, 0);
    for (int i = 0; i < acknowledged; i++)
        expect(client, "value", "GET key:%d", i);
    redisFree(client);
    redisFree(other);
    cluster_stop(&cluster);
}

/* The stop lasts, because a peer stands still and does not answer the farewell. */
static void a_node_that_stops_refuses_connections_so_that_clients_go_elsewhere(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 3, TEST_NOBODY_FAILS);
    await_calm(&cluster);
    cluster_pause_node(&cluster, 1);
    assert_int_equal(kill(cluster.processes[0], SIGTERM), 0);
    cluster_await_note(&cluster, 0, "info: stops");
    redisContext *client = redisConnect("127.0.0.1", cluster.port);
    /* The node logs the stop a moment before it closes its listener. */
    for (int tries = 0; client->err == 0 && tries < 100; tries++) {
        redisFree(client);
        nanosleep(&(struct timespec){.tv_nsec = 2000000}, NULL);
        client = redisConnect("127.0.0.1", cluster.port);
    }
    assert_string_equal(client->errstr, "Connection refused");
    assert_int_equal(waitpid(cluster.processes[0], NULL, WNOHANG), 0);
    redisFree(client);
    cluster_stop(&cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_pipeline_that_meets_a_stop_is_answered_as_far_as_it_was_begun),
        cmocka_unit_test(a_node_that_stops_refuses_connections_so_that_clients_go_elsewhere),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
