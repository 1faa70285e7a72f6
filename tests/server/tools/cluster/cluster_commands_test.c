/* `dunlin cluster status` and `health` on real processes that are killed, paused, emptied and given
 * other settings. */
#include "tests/server/support/conversation.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>

enum { HEALTHY = 0, UNREACHABLE = 1, DEGRADED = 3, AT_RISK = 4, OUTPUT_SIZE = 1 << 16, KEYS = 200 };

#define SETTINGS_OF_THREE "keyspaces:\n  - {name: default, n: 3, r: 2, w: 2}\n"
static const char SETTINGS[] = SETTINGS_OF_THREE;

static char output[OUTPUT_SIZE];

/* Asks through this node; `first` and `second` are further words, or null. */
static int ask(const struct test_cluster *cluster, int node, char *what, char *first,
               char *second) {
    char address[32];
    snprintf(address, sizeof address, "127.0.0.1:%d", cluster->port + node);
    char *arguments[] = {"dunlin", "cluster", what, "--address", address, first, second, NULL};
    return run_program(arguments, output, sizeof output);
}

static void expect_words(const char *words) {
    if (strstr(output, words) == NULL)
        fail_msg("'%s' is not in:\n%s", words, output);
}

/* On a busy machine a node may be too slow for a moment: until the exit code is this one, with
 * these words. */
static void await_state(const struct test_cluster *cluster, int node, int code, const char *words) {
    for (uint64_t until = 0; keeps_waiting(&until);) {
        if (ask(cluster, node, "status", NULL, NULL) == code && strstr(output, words) != NULL)
            return;
    }
    fail_msg("the exit code never becomes %d with '%s':\n%s", code, words, output);
}

static void write_keys(const struct test_cluster *cluster, const char *value) {
    redisContext *client = cluster_connect(cluster, 0);
    for (int key = 0; key < KEYS; key++)
        await_answer(client, "OK", "SET key:%d %s", key, value);
    redisFree(client);
}

/* The number of the first node that the JSON names behind these words. */
static int named_node(const char *words) {
    const char *found = strstr(output, words);
    int node = 0;
    if (found == NULL || sscanf(found + strlen(words), "n%d", &node) != 1)
        fail_msg("no node is named behind '%s' in:\n%s", words, output);
    return node - 1;
}

static void what_it_says_of_the_next_failure_comes_true(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 5, SETTINGS);
    await_calm(&cluster);
    write_keys(&cluster, "apple");
    await_state(&cluster, 0, HEALTHY, "One more node may fail.");
    cluster_end_node(&cluster, 4, SIGKILL);
    assert_int_equal(ask(&cluster, 0, "status", "--json", NULL), AT_RISK);
    int next = named_node("\"reads\":{\"may_fail\":0,\"without\":[\"");
    assert_true(next < 4);
    cluster_end_node(&cluster, next, SIGKILL);
    int witness = next == 0 ? 1 : 0;
    await_state(&cluster, witness, AT_RISK, "Reads of default are stopped");
    redisContext *client = cluster_connect(&cluster, witness);
    int refused = 0;
    for (int key = 0; key < KEYS; key++)
        refused += answers(client, "UNAVAILABLE", "GET key:%d", key);
    assert_in_range(refused, 1, KEYS - 1);
    redisFree(client);
    cluster_stop(&cluster);
}

static void health_waits_until_another_node_may_fail(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 3, SETTINGS);
    await_calm(&cluster);
    await_state(&cluster, 0, HEALTHY, "");
    cluster_end_node(&cluster, 2, SIGKILL);
    write_keys(&cluster, "pear");
    await_state(&cluster, 0, AT_RISK, " hints\n");
    assert_int_equal(ask(&cluster, 0, "health", "--wait", "1s"), AT_RISK);
    expect_words("No other node may fail");
    cluster_start_node(&cluster, 2);
    assert_int_equal(ask(&cluster, 2, "health", "--wait", NULL), HEALTHY);
    cluster_end_node(&cluster, 1, SIGKILL);
    redisContext *client = cluster_connect(&cluster, 2);
    for (int key = 0; key < KEYS; key++)
        expect(client, "pear", "GET key:%d", key);
    redisFree(client);
    cluster_stop(&cluster);
}

static void an_emptied_disk_counts_again_once_all_is_back(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 3, SETTINGS);
    await_calm(&cluster);
    write_keys(&cluster, "plum");
    cluster_pause_node(&cluster, 0); /* it must be there for the comparison */
    cluster_replace_disk(&cluster, 2);
    cluster_start_node(&cluster, 2);
    redisFree(cluster_connect(&cluster, 2));
    await_state(&cluster, 2, AT_RISK, "get 1024 partitions");
    cluster_resume_node(&cluster, 0);
    assert_int_equal(ask(&cluster, 1, "health", "--wait", NULL), HEALTHY);
    await_calm(&cluster);
    await_state(&cluster, 1, HEALTHY, "");
    cluster_stop(&cluster);
}

static void quorums_of_all_replicas_leave_no_margin_whichever_node_is_asked(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 3,
                  TEST_NOBODY_FAILS "keyspaces:\n  - {name: own, prefix: \"own:\", n: 1}\n"
                                    "  - {name: default, n: 3, r: 3, w: 3}\n");
    await_calm(&cluster);
    for (int i = 0; i < 3; i++) {
        await_state(&cluster, i, HEALTHY, "");
        assert_int_equal(ask(&cluster, i, "status", "--json", NULL), HEALTHY);
        expect_words("{\"of\":\"node\",\"reads\":{\"may_fail\":0,");
        expect_words("\"writes\":{\"may_fail\":0,");
        expect_words("\"data\":{\"may_fail\":2,");
        expect_words("\"share\":0.3333,"); /* of the default keyspace */
    }
    cluster_stop(&cluster);
}

/* Of five nodes, three stand in racks of their own and two share one. Racks of different data
 * centres have the same names. */
static void racks_are_told_apart_by_their_data_centres(void **state) {
    (void)state;
    static char *const PLACES[][2] = {
        {"east", "a"}, {"east", "b"}, {"west", "a"}, {"west", "b"}, {"west", "b"}};
    struct test_cluster cluster;
    cluster_start(&cluster, 5, "partitions: 16\n" TEST_NOBODY_FAILS SETTINGS_OF_THREE);
    await_calm(&cluster);
    char *address = cluster_address(&cluster, 0);
    for (int i = 0; i < 5; i++) {
        char name[] = {'n', (char)('1' + i), 0};
        char *place[] = {"dunlin",       "cluster",    "place",  name,
                         "--datacentre", PLACES[i][0], "--rack", PLACES[i][1],
                         "--address",    address,      NULL};
        assert_int_equal(run_program(place, output, sizeof output), 0);
    }
    char *commit[] = {"dunlin", "cluster", "commit", "--wait", "100s", "--address", address, NULL};
    assert_int_equal(run_program(commit, output, sizeof output), 0);
    assert_int_equal(ask(&cluster, 0, "health", "--wait", "100s"), HEALTHY);
    assert_int_equal(ask(&cluster, 0, "status", "--json", NULL), HEALTHY);
    /* The three copies of a key are never all in one rack, nor is a majority of them. */
    expect_words("{\"of\":\"rack\",\"reads\":{\"may_fail\":1,");
    cluster_stop(&cluster);
}

/* It is named, and the others are shown within a few seconds. */
static void a_node_that_stands_still_holds_up_no_answer(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 3, SETTINGS);
    await_calm(&cluster);
    cluster_pause_node(&cluster, 2);
    time_t began = time(NULL);
    await_state(&cluster, 0, AT_RISK, "n3    ");
    expect_words("does not answer");
    assert_in_range(time(NULL) - began, 0, TEST_PATIENCE_SECONDS / 4);
    assert_int_equal(ask(&cluster, 2, "health", NULL, NULL), UNREACHABLE);
    cluster_resume_node(&cluster, 2);
    cluster_stop(&cluster);
}

static void a_node_with_another_password_counts_as_failed(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_prepare(&cluster, 3, NULL);
    for (int i = 0; i < 3; i++) {
        cluster_configure(&cluster, i, i == 2 ? "password: pear\n" : "password: apple\n");
        cluster_start_node(&cluster, i);
    }
    assert_int_equal(ask(&cluster, 0, "health", "--wait", NULL), UNREACHABLE);
    expect_words("NOAUTH");
    cluster_await_note(&cluster, 0, "n2");
    assert_int_equal(ask(&cluster, 0, "status", "--password", "apple"), AT_RISK);
    expect_words("refuses");
    expect_words("n3: WRONGPASS");
    cluster_stop(&cluster);
}

static void another_address_helps_when_the_first_is_dead(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 3, SETTINGS);
    await_calm(&cluster);
    assert_int_equal(ask(&cluster, TEST_NODES_MAX - 1, "health", NULL, NULL), UNREACHABLE);
    char address[32];
    snprintf(address, sizeof address, "127.0.0.1:%d", cluster.port);
    int code = UNREACHABLE;
    for (uint64_t until = 0; code != HEALTHY && keeps_waiting(&until);)
        code = ask(&cluster, TEST_NODES_MAX - 1, "health", "--address", address);
    assert_int_equal(code, HEALTHY);
    cluster_stop(&cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_it_says_of_the_next_failure_comes_true),
        cmocka_unit_test(health_waits_until_another_node_may_fail),
        cmocka_unit_test(an_emptied_disk_counts_again_once_all_is_back),
        cmocka_unit_test(quorums_of_all_replicas_leave_no_margin_whichever_node_is_asked),
        cmocka_unit_test(racks_are_told_apart_by_their_data_centres),
        cmocka_unit_test(a_node_that_stands_still_holds_up_no_answer),
        cmocka_unit_test(a_node_with_another_password_counts_as_failed),
        cmocka_unit_test(another_address_helps_when_the_first_is_dead),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
