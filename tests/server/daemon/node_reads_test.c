/* Real nodes answer every reader, however small the cache is, and no key that exists reads as
 * absent, whichever nodes are dead. */
#include "tests/server/support/conversation.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { READERS = 100, ROUNDS = 2, BYTES = 8 << 20, KEYS = 600 };

/* Again until it is acknowledged: nodes that have just started must meet first. */
static void set_key(redisContext *connection, uint32_t key, const char *value, size_t size) {
    for (uint64_t until = 0; keeps_waiting(&until);) {
        redisReply *reply = redisCommand(connection, "SET key:%u %b", key, value, size);
        bool done = reply != NULL && reply->type == REDIS_REPLY_STATUS;
        freeReplyObject(reply);
        if (done)
            return;
    }
    fail_msg("key:%u was not taken", key);
}

static void fill(const struct test_cluster *cluster, uint32_t keys, size_t size) {
    redisContext *connection = cluster_connect(cluster, 0);
    char *value = malloc(size);
    assert_non_null(value);
    for (uint32_t key = 0; key < keys; key++) {
        /* Nothing that a block's compression could take away. */
        uint32_t state = key + 1;
        for (size_t i = 0; i < size; i++)
            value[i] = (char)((state = state * 1664525 + 1013904223) >> 24);
        set_key(connection, key, value, size);
    }
    free(value);
    redisFree(connection);
}

/* All ask at once, each for a key of its own, and each gets its value. */
static void read_at_once(redisContext **connections, uint32_t readers, uint32_t keys, size_t size,
                         uint32_t round) {
    for (uint32_t i = 0; i < readers; i++) {
        int done = 0;
        redisAppendCommand(connections[i], "GET key:%u", (i * 7 + round * 13) % keys);
        while (!done)
            assert_int_equal(redisBufferWrite(connections[i], &done), REDIS_OK);
    }
    for (uint32_t i = 0; i < readers; i++) {
        void *answer = NULL;
        assert_int_equal(redisGetReply(connections[i], &answer), REDIS_OK);
        const redisReply *reply = answer;
        if (reply->type != REDIS_REPLY_STRING)
            print_message("answer of type %d: %s\n", reply->type, reply->str);
        assert_int_equal(reply->type, REDIS_REPLY_STRING);
        assert_int_equal(reply->len, size);
        freeReplyObject(answer);
    }
}

static void sweep_readers(const char *cache, size_t size) {
    static redisContext *connections[READERS];
    struct test_cluster cluster;
    char settings[200];
    uint32_t keys = (uint32_t)(BYTES / size);
    snprintf(settings, sizeof settings,
             "keyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n"
             "store: {cache: %s, memtable: 1MiB, table: 1MiB}\n",
             cache);
    cluster_start(&cluster, 1, settings);
    fill(&cluster, keys, size);
    (void)cluster_end_node(&cluster, 0, SIGTERM);
    cluster_start_node(&cluster, 0);
    for (uint32_t i = 0; i < READERS; i++)
        connections[i] = cluster_connect(&cluster, 0);
    for (uint32_t readers = 4; readers <= READERS; readers *= 5) {
        for (uint32_t round = 0; round < ROUNDS; round++)
            read_at_once(connections, readers, keys, size, round);
    }
    for (uint32_t i = 0; i < READERS; i++)
        redisFree(connections[i]);
    cluster_stop(&cluster);
}

static void a_cache_of_any_size_answers_everybody(void **state) {
    (void)state;
    static const char *const CACHES[] = {"16KiB", "128KiB", "512KiB"};
    static const size_t SIZES[] = {4000, 100000, 1000000};
    for (uint32_t i = 0; i < 9; i++)
        sweep_readers(CACHES[i % 3], SIZES[i / 3]);
}

/* Counts the keys that have a value; what a node cannot tell is an error, never a null. */
static uint32_t count_present(const struct test_cluster *cluster, int node) {
    redisContext *connection = cluster_connect(cluster, node);
    uint32_t present = 0;
    for (uint32_t key = 0; key < KEYS; key++) {
        redisReply *reply = redisCommand(connection, "GET key:%u", key);
        assert_non_null(reply);
        assert_int_not_equal(reply->type, REDIS_REPLY_NIL);
        present += reply->type == REDIS_REPLY_STRING;
        freeReplyObject(reply);
        reply = redisCommand(connection, "EXISTS key:%u", key);
        assert_non_null(reply);
        assert_true(reply->type == REDIS_REPLY_ERROR || reply->integer == 1);
        freeReplyObject(reply);
    }
    redisFree(connection);
    return present;
}

static void await_third_replicas(const struct test_cluster *cluster) {
    for (int node = 0; node < cluster->nodes; node++) {
        redisContext *connection = cluster_connect(cluster, node);
        await_answer(connection, "requests_under_way:0\r", "INFO clients");
        redisFree(connection);
    }
}

static void no_key_reads_as_absent_because_its_owners_are_dead(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 5, "keyspaces:\n  - {name: default, n: 3, r: 2, w: 2}\n");
    fill(&cluster, KEYS, 20);
    await_third_replicas(&cluster);
    for (int node = 2; node < 5; node++)
        (void)cluster_end_node(&cluster, node, SIGKILL);
    /* Two nodes hold both of two copies of three keys in ten. */
    for (int i = 0; i < 2; i++)
        assert_true(count_present(&cluster, i) > KEYS / 10);
    cluster_stop(&cluster);
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_cache_of_any_size_answers_everybody),
        cmocka_unit_test(no_key_reads_as_absent_because_its_owners_are_dead),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
