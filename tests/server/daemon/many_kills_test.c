/* A node that is killed again and again: its keys stay as small as they were, and take writes as
 * before. */
#include "tests/server/support/conversation.h"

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

enum { KILLS = 24, SETTLED = 4 };

static const char ALONE[] = "keyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n";

/* How long the context of a key is, as clients get it. */
static size_t context_size(redisContext *client) {
    redisReply *reply = redisCommand(client, "DGET hot");
    assert_non_null(reply);
    assert_int_equal(reply->type, REDIS_REPLY_ARRAY);
    size_t size = reply->element[0]->len;
    freeReplyObject(reply);
    return size;
}

static void a_hot_key_does_not_grow_with_the_kills_of_its_node(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 1, ALONE);
    size_t settled = 0;
    for (int i = 0; i < KILLS; i++) {
        redisContext *client = cluster_connect(&cluster, 0);
        if (i > 0)
            expect(client, "value", "GET hot");
        expect(client, "OK", "SET hot value:%d", i);
        if (i == SETTLED)
            settled = context_size(client);
        /* Counters may have a digit more. */
        if (i > SETTLED)
            assert_in_range(context_size(client), 1, settled + 4);
        redisFree(client);
        assert_true(WIFSIGNALED(cluster_end_node(&cluster, 0, SIGKILL)));
        cluster_start_node(&cluster, 0);
    }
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

/* A copy may be older than the last life, and lack dots that were given. */
static void a_node_keeps_its_actor_after_a_kill_but_not_in_a_copy_of_its_directory(void **state) {
    (void)state;
    struct test_cluster cluster;
    char command[2 * TEST_PATH_SIZE];
    cluster_start(&cluster, 1, ALONE);
    unsigned long long actor = actor_of(&cluster);
    (void)cluster_end_node(&cluster, 0, SIGKILL);
    cluster_start_node(&cluster, 0);
    assert_int_equal(actor_of(&cluster), actor);
    (void)cluster_end_node(&cluster, 0, SIGKILL);
    snprintf(command, sizeof command, "cd %s && mv n1 old && cp -a old n1", cluster.directory);
    assert_int_equal(system(command), 0);
    cluster_start_node(&cluster, 0);
    assert_int_not_equal(actor_of(&cluster), actor);
    cluster_stop(&cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_hot_key_does_not_grow_with_the_kills_of_its_node),
        cmocka_unit_test(a_node_keeps_its_actor_after_a_kill_but_not_in_a_copy_of_its_directory),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
