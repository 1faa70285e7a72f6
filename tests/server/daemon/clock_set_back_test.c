/* The wall clock of a host is set back while its node is stopped: writes after that still count as
 * newer. */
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

enum { KEYS = 50 };

static const char ALONE[] = "keyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n";
static const char THREE[] = "keyspaces:\n  - {name: default, n: 3, r: 2, w: 2}\n";

static void write_all(const struct test_cluster *cluster, int node, const char *value) {
    redisContext *client = cluster_connect(cluster, node);
    for (int key = 0; key < KEYS; key++)
        expect(client, "OK", "SET key:%d %s", key, value);
    redisFree(client);
}

static void read_all(const struct test_cluster *cluster, int node, const char *value) {
    redisContext *client = cluster_connect(cluster, node);
    for (int key = 0; key < KEYS; key++)
        expect(client, value, "GET key:%d", key);
    redisFree(client);
}

static void start_with_clock(struct test_cluster *cluster, int node, const char *seconds) {
    cluster_tell(cluster, "clock", seconds);
    cluster_start_node(cluster, node);
}

static void a_node_alone_writes_on_after_its_clock_was_set_back(void **state) {
    (void)state;
    static const int ENDS[] = {SIGTERM, SIGKILL};
    for (size_t i = 0; i < sizeof ENDS / sizeof ENDS[0]; i++) {
        struct test_cluster cluster;
        cluster_start_with(&cluster, 1, ALONE, "dunlin_other_host");
        write_all(&cluster, 0, "before");
        cluster_end_node(&cluster, 0, ENDS[i]);
        start_with_clock(&cluster, 0, "-86400");
        read_all(&cluster, 0, "before");
        write_all(&cluster, 0, "after");
        read_all(&cluster, 0, "after");
        cluster_end_node(&cluster, 0, ENDS[i]);
        cluster_start_node(&cluster, 0);
        read_all(&cluster, 0, "after");
        cluster_stop(&cluster);
    }
}

static void a_cluster_sees_the_newest_write_whoever_has_the_late_clock(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start_with(&cluster, 3, THREE, "dunlin_other_host");
    await_calm(&cluster);
    write_all(&cluster, 0, "before");
    assert_true(WIFEXITED(cluster_end_node(&cluster, 1, SIGTERM)));
    start_with_clock(&cluster, 1, "-8"); /* At 10 seconds it would serve no key. */
    write_all(&cluster, 1, "late");
    for (int i = 0; i < 3; i++)
        read_all(&cluster, i, "late");
    write_all(&cluster, 2, "last");
    for (int i = 0; i < 3; i++)
        read_all(&cluster, i, "last");
    cluster_stop(&cluster);
}

static void await_status(const struct test_cluster *cluster, int node, const char *words) {
    char *status[] = {(char *)dunlin_program(),       "cluster", "status", "--address",
                      cluster_address(cluster, node), NULL};
    char output[8192] = "";
    for (uint64_t until = 0; strstr(output, words) == NULL;) {
        assert_true(keeps_waiting(&until));
        (void)run_program(status, output, sizeof output);
    }
}

static void operators_are_told_of_a_late_clock_and_of_refused_writes(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start_with(&cluster, 3, THREE, "dunlin_other_host");
    await_calm(&cluster);
    (void)cluster_end_node(&cluster, 2, SIGKILL);
    cluster_replace_disk(&cluster, 0);
    cluster_replace_disk(&cluster, 1);
    cluster_start_node(&cluster, 0);
    cluster_start_node(&cluster, 1);
    await_status(&cluster, 0, "0 of 3 nodes serve");
    await_status(&cluster, 0, "Writes of default are stopped for 100 %");
    redisContext *client = cluster_connect(&cluster, 0);
    expect(client, "has met no member that has any", "SET key value");
    start_with_clock(&cluster, 2, "-90000");
    await_answer(client, "OK", "SET key value");
    redisFree(client);
    cluster_await_note(&cluster, 2, "has a clock that is 25 hours ahead of this node's");
    await_status(&cluster, 0, "n3: serves no keys, because its clock is 25 hours behind");
    cluster_stop(&cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_node_alone_writes_on_after_its_clock_was_set_back),
        cmocka_unit_test(a_cluster_sees_the_newest_write_whoever_has_the_late_clock),
        cmocka_unit_test(operators_are_told_of_a_late_clock_and_of_refused_writes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
