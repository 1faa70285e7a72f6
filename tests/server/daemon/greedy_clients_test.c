/* Clients that want more than a node has memory for, on real sockets: all get their answers, and
 * these are right. */
#include "engine/base/prng.h"
#include "tests/server/support/conversation.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include <cmocka.h>

enum { VALUE = 1000000, KEYS = 20, READS = 150, WRITERS = 24 };

static const char SETTINGS[] = "keyspaces:\n  - {name: default, n: 3, r: 2, w: 2}\n"
                               "limits: {memory: 16MiB}\n" TEST_NOBODY_FAILS;

/* Each key has its own bytes, and no piece of a value is like another. */
static void fill(char *value, int key) {
    struct prng prng;
    prng_init(&prng, (uint64_t)key, 0);
    for (size_t i = 0; i < VALUE; i += sizeof(uint32_t))
        memcpy(value + i, &(uint32_t){prng_u32(&prng)}, sizeof(uint32_t));
}

static void expect_ok(redisContext *connection) {
    redisReply *reply = NULL;
    assert_int_equal(redisGetReply(connection, (void **)&reply), REDIS_OK);
    if (strcmp(reply->str, "OK") != 0)
        fail_msg("SET answered %s", reply->str);
    freeReplyObject(reply);
}

static void read_back(redisContext *connection, const char *value, int key) {
    redisReply *reply = NULL;
    assert_int_equal(redisGetReply(connection, (void **)&reply), REDIS_OK);
    if (reply->type != REDIS_REPLY_STRING)
        fail_msg("GET k%d answered %s", key, reply->str == NULL ? "nothing" : reply->str);
    assert_int_equal(reply->len, VALUE);
    assert_memory_equal(reply->str, value, VALUE);
    freeReplyObject(reply);
}

static void set_large_values(redisContext *connection, char *value) {
    for (int i = 0; i < KEYS; i++) {
        fill(value, i);
        redisAppendCommand(connection, "SET k%d %b", i, value, (size_t)VALUE);
        expect_ok(connection);
    }
}

/* Ten times as much as the node may hold, asked for at once. */
static void a_pipeline_of_large_reads_is_answered(const struct test_cluster *cluster, char *value) {
    redisContext *connection = cluster_connect(cluster, 0);
    set_large_values(connection, value);
    for (int i = 0; i < READS; i++)
        redisAppendCommand(connection, "GET k%d", i % KEYS);
    for (int i = 0; i < READS; i++) {
        fill(value, i % KEYS);
        read_back(connection, value, i % KEYS);
    }
    redisFree(connection);
}

static void many_large_writes_at_once_succeed(const struct test_cluster *cluster, char *value) {
    redisContext *writers[WRITERS];
    for (int i = 0; i < WRITERS; i++) {
        writers[i] = cluster_connect(cluster, 0);
        fill(value, i);
        redisAppendCommand(writers[i], "SET w%d %b", i, value, (size_t)VALUE);
    }
    /* Each sends as far as the node takes it, in turn. */
    for (int left = WRITERS; left > 0;) {
        left = 0;
        for (int i = 0; i < WRITERS; i++) {
            int done = 0;
            assert_int_equal(redisBufferWrite(writers[i], &done), REDIS_OK);
            left += !done;
        }
    }
    for (int i = 0; i < WRITERS; i++) {
        expect_ok(writers[i]);
        redisFree(writers[i]);
    }
}

static void a_refused_transaction_writes_nothing(const struct test_cluster *cluster) {
    static const char *const COMMANDS[] = {"MULTI", "MSET m", "EXEC", "GET m"};
    static const int TYPES[] = {REDIS_REPLY_STATUS, REDIS_REPLY_ERROR, REDIS_REPLY_ERROR,
                                REDIS_REPLY_NIL};
    redisContext *connection = cluster_connect(cluster, 0);
    for (int i = 0; i < 4; i++)
        redisAppendCommand(connection, COMMANDS[i]);
    for (int i = 0; i < 4; i++) {
        redisReply *reply = NULL;
        assert_int_equal(redisGetReply(connection, (void **)&reply), REDIS_OK);
        assert_int_equal(reply->type, TYPES[i]);
        freeReplyObject(reply);
    }
    redisFree(connection);
}

static void greedy_clients_are_answered_by_a_cluster_with_little_memory(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 3, SETTINGS);
    char *value = malloc(VALUE);
    assert_non_null(value);
    await_calm(&cluster);
    a_refused_transaction_writes_nothing(&cluster);
    a_pipeline_of_large_reads_is_answered(&cluster, value);
    many_large_writes_at_once_succeed(&cluster, value);
    free(value);
    cluster_stop(&cluster);
}

static bool has_one_client(redisContext *connection) {
    redisReply *info = redisCommand(connection, "INFO clients");
    assert_non_null(info);
    bool has_one = strstr(info->str, "connected_clients:1\r\n") != NULL;
    freeReplyObject(info);
    return has_one;
}

/* The node stands still meanwhile, so it finds more of them gone than it ends in one turn. */
static void a_crowd_that_leaves_at_once_leaves_nothing_behind(void **state) {
    (void)state;
    enum { CROWD = 300 };
    struct test_cluster cluster;
    cluster_start(&cluster, 1, "");
    redisContext *crowd[CROWD], *watcher = cluster_connect(&cluster, 0);
    for (int i = 0; i < CROWD; i++)
        crowd[i] = cluster_connect(&cluster, 0);
    assert_int_equal(kill(cluster.processes[0], SIGSTOP), 0);
    for (int i = 0; i < CROWD; i++)
        redisFree(crowd[i]);
    assert_int_equal(kill(cluster.processes[0], SIGCONT), 0);
    for (int asked = 0; !has_one_client(watcher); asked++)
        assert_true(asked < 100 * CROWD);
    redisFree(watcher);
    cluster_stop(&cluster);
}

static unsigned long long bytes_read_by(pid_t process) {
    char text[64];
    (void)snprintf(text, sizeof text, "/proc/%d/io", (int)process);
    FILE *file = fopen(text, "r");
    if (file == NULL)
        skip();
    assert_non_null(fgets(text, sizeof text, file));
    (void)fclose(file);
    return strtoull(text + strlen("rchar:"), NULL, 10);
}

/* Each has sent much before, one after the other, and was given a wide window for it. */
static void a_crowd_that_sends_at_once_waits_in_its_sockets(void **state) {
    (void)state;
    enum { CROWD = 600, MEMORY = 16 << 20, EARLIER = 20 << 10, TURNS = 200 };
    static const char LARGE[64 << 10] = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1000000\r\n";
    static char earlier[EARLIER + 1];
    memset(earlier, 'v', EARLIER);
    struct test_cluster cluster;
    cluster_start(&cluster, 1, "limits: {memory: 16MiB, clients: 1000}\n" TEST_NOBODY_FAILS);
    redisContext *crowd[CROWD], *watcher = cluster_connect(&cluster, 0);
    for (int i = 0; i < CROWD; i++) {
        crowd[i] = cluster_connect(&cluster, 0);
        expect(crowd[i], "OK", "SET k %s", earlier);
    }
    unsigned long long before = bytes_read_by(cluster.processes[0]);
    cluster_pause_node(&cluster, 0);
    for (int i = 0; i < CROWD; i++)
        assert_true(send(crowd[i]->fd, LARGE, sizeof LARGE, MSG_DONTWAIT) > 0);
    cluster_resume_node(&cluster, 0);
    for (int i = 0; i < TURNS; i++)
        expect(watcher, "PONG", "PING");
    assert_in_range(bytes_read_by(cluster.processes[0]) - before, 0, MEMORY);
    for (int i = 0; i < CROWD; i++)
        redisFree(crowd[i]);
    redisFree(watcher);
    cluster_stop(&cluster);
}

static void a_reply_that_no_socket_holds_arrives_whole(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 1, TEST_NOBODY_FAILS);
    redisContext *connection = cluster_connect(&cluster, 0);
    char *value = malloc(VALUE);
    assert_non_null(value);
    set_large_values(connection, value);
    redisReply *reply = redisCommand(connection, "MGET k0 k1 k2 k3 k4 k5 k6 k7 k8 k9 k10 k11");
    assert_non_null(reply);
    assert_int_equal(reply->elements, 12);
    for (int i = 0; i < 12; i++) {
        fill(value, i);
        assert_int_equal(reply->element[i]->len, VALUE);
        assert_true(memcmp(reply->element[i]->str, value, VALUE) == 0);
    }
    freeReplyObject(reply);
    free(value);
    redisFree(connection);
    cluster_stop(&cluster);
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(greedy_clients_are_answered_by_a_cluster_with_little_memory),
        cmocka_unit_test(a_crowd_that_leaves_at_once_leaves_nothing_behind),
        cmocka_unit_test(a_crowd_that_sends_at_once_waits_in_its_sockets),
        cmocka_unit_test(a_reply_that_no_socket_holds_arrives_whole),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
