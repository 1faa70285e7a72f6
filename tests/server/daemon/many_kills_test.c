/* A node that is killed again and again: it is a new actor each time, its keys take writes as
 * before, and their vectors are pruned. */
#include "tests/server/support/conversation.h"

#include <poll.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#include <cmocka.h>

enum { KILLS = 18, EARLY = 4, PAUSES_MAX = 15 };

#define ALONE "keyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n"
/* The watermark moves sooner, but the node refuses writes after it has stood still for 100 ms. */
#define HASTY "timing: {request_timeout: 200ms, gossip_interval: 50ms}\n"

/* How long the context of a key is, as clients get it. */
static size_t context_size(redisContext *client) {
    redisReply *reply = redisCommand(client, "DGET hot");
    assert_non_null(reply);
    assert_int_equal(reply->type, REDIS_REPLY_ARRAY);
    size_t size = reply->element[0]->len;
    freeReplyObject(reply);
    return size;
}

/* One entry for each life, until the watermark has passed the key. */
static void a_key_shrinks_again_after_the_kills_of_its_node(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 1, ALONE);
    size_t early = 0;
    for (int i = 0; i < KILLS; i++) {
        redisContext *client = cluster_connect(&cluster, 0);
        if (i > 0)
            expect(client, "value", "GET hot");
        expect(client, "OK", "SET hot value:%d", i);
        if (i == EARLY)
            early = context_size(client);
        redisFree(client);
        assert_true(WIFSIGNALED(cluster_end_node(&cluster, 0, SIGKILL)));
        if (i == KILLS - 1)
            cluster_configure(&cluster, 0, ALONE HASTY);
        cluster_start_node(&cluster, 0);
    }
    redisContext *client = cluster_connect(&cluster, 0);
    for (int pauses = 1; context_size(client) > early; pauses++) {
        assert_true(pauses < PAUSES_MAX);
        await_answer(client, "OK", "SET hot value");
        (void)poll(NULL, 0, 500 * pauses);
    }
    redisFree(client);
    cluster_stop(&cluster);
}

static unsigned long long actor_of(const struct test_cluster *cluster) {
    redisContext *client = cluster_connect(cluster, 0);
    expect(client, "OK", "SET hot value");
    redisReply *reply = redisCommand(client, "INFO");
    assert_non_null(reply);
    const char *line = strstr(reply->str, "\nactor:");
    assert_non_null(line);
    unsigned long long actor = strtoull(strchr(line, ':') + 1, NULL, 16);
    freeReplyObject(reply);
    redisFree(client);
    return actor;
}

/* The directory keeps its inode, and the machine its boot. */
static void a_directory_that_is_put_back_in_place_gives_no_dot_twice(void **state) {
    (void)state;
    struct test_cluster cluster;
    char command[2 * TEST_PATH_SIZE];
    cluster_start(&cluster, 1, ALONE);
    unsigned long long first = actor_of(&cluster);
    (void)cluster_end_node(&cluster, 0, SIGTERM);
    snprintf(command, sizeof command, "cd %s && cp -a n1 old", cluster.directory);
    assert_int_equal(system(command), 0);
    cluster_start_node(&cluster, 0);
    unsigned long long second = actor_of(&cluster);
    (void)cluster_end_node(&cluster, 0, SIGTERM);
    snprintf(command, sizeof command, "cd %s && rm n1/* && cp -a old/. n1", cluster.directory);
    assert_int_equal(system(command), 0);
    cluster_start_node(&cluster, 0);
    unsigned long long third = actor_of(&cluster);
    assert_true(third != first && third != second);
    cluster_stop(&cluster);
}

/* TIER push TIMED */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_key_shrinks_again_after_the_kills_of_its_node),
        cmocka_unit_test(a_directory_that_is_put_back_in_place_gives_no_dot_twice),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
