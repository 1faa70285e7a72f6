/* A process stands still for longer than every timeout, while clients go on. The writes that it
 * makes when it wakes are late, and never win over newer ones. */
#include "tests/server/support/conversation.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>

#include <cmocka.h>

enum { KEYS = 100 };

/* Every timeout is over soon. */
static const char SETTINGS[] =
    "keyspaces:\n  - {name: default, n: 3, r: 2, w: 2}\n"
    "timing: {request_timeout: 100ms, gossip_interval: 20ms, suspect_after: 100ms, dead_after: "
    "200ms,\n"
    "         reconnect_after: 50ms, handoff_interval: 100ms, anti_entropy_interval: 200ms}\n";

/* On a busy machine a read may take longer than these timeouts. It never shows another value. */
static void expect_read(redisContext *client, int key, const char *value) {
    for (uint64_t until = 0; keeps_waiting(&until);) {
        redisReply *reply = redisCommand(client, "GET key:%d", key);
        assert_non_null(reply);
        bool is_late =
            reply->type == REDIS_REPLY_ERROR && strstr(reply->str, "UNAVAILABLE") != NULL;
        if (!is_late)
            assert_string_equal(reply->type == REDIS_REPLY_NIL ? "nothing" : reply->str, value);
        freeReplyObject(reply);
        if (!is_late)
            return;
    }
    fail_msg("key:%d cannot be read", key);
}

static void clients_go_on_while_a_node_stands_still_and_it_knows_all_when_it_wakes(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 3, SETTINGS);
    redisContext *client = cluster_connect(&cluster, 0);
    for (int key = 0; key < KEYS; key++)
        await_answer(client, "OK", "SET key:%d old", key);
    cluster_pause_node(&cluster, 2);
    for (int key = 0; key < KEYS; key++)
        await_answer(client, "OK", "SET key:%d new", key);
    cluster_await_note(&cluster, 0, "n3 is dead");
    for (int key = 0; key < KEYS; key++)
        expect_read(client, key, "new");
    cluster_resume_node(&cluster, 2);
    await_calm(&cluster);
    redisContext *woken = cluster_connect(&cluster, 2);
    for (int key = 0; key < KEYS; key++)
        expect_read(woken, key, "new");
    redisFree(woken);
    redisFree(client);
    cluster_stop(&cluster);
}

/* A write that was handed to the sleeper is in doubt. It is deleted; then the sleeper wakes, and
 * makes it. */
static void a_write_that_is_made_late_beats_none_that_its_client_made_after_it(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 5, SETTINGS);
    for (int i = 0; i < 5; i++)
        redisFree(cluster_connect(&cluster, i));
    redisContext *client = cluster_connect(&cluster, 0);
    cluster_pause_node(&cluster, 4);
    for (int key = 0; key < KEYS; key++)
        (void)answers(client, "OK", "SET key:%d old", key);
    for (int key = 0; key < KEYS; key++)
        await_answer(client, "0", "DEL key:%d", key); /* until there is nothing left to delete */
    cluster_await_note(&cluster, 0, "n5 is dead");
    cluster_resume_node(&cluster, 4);
    await_calm(&cluster);
    for (int i = 0; i < 5; i++) {
        redisContext *other = cluster_connect(&cluster, i);
        for (int key = 0; key < KEYS; key++)
            expect_read(other, key, "nothing");
        redisFree(other);
    }
    redisFree(client);
    cluster_stop(&cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(clients_go_on_while_a_node_stands_still_and_it_knows_all_when_it_wakes),
        cmocka_unit_test(a_write_that_is_made_late_beats_none_that_its_client_made_after_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
