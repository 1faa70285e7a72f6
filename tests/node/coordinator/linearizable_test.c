/* Linearizable keys as a client sees them. The simulator judges what races do. */
#include "tests/node/support/whole/small_lines.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

enum { NODES = 4 };

static const char ABORTED[] = "[]"; /* the null array */

static struct keyspace_config keyspaces[2];

/* All keys are linearizable but those that begin with "plain:". */
static void configure(struct node_config *config) {
    struct setting_problem problem = {0};
    keyspaces[0] = keyspaces[1] = keyspace_config_default();
    assert_true(keyspace_config_read(&keyspaces[0],
                                     &(struct keyspace_texts){.linearizable = "true"}, &problem));
    assert_true(keyspace_config_read(
        &keyspaces[1], &(struct keyspace_texts){.name = "plain", .prefix = "plain:"}, &problem));
    config->keyspaces = keyspaces;
    config->keyspace_count = 2;
    config->anti_entropy_interval = duration_of_seconds(1);
}

static struct small_cluster *create(void) {
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = NODES, .n = 3, .r = 2, .w = 2, .configure = configure});
    small_cluster_start_all(cluster);
    return cluster;
}

static uint32_t at(struct small_cluster *cluster, uint32_t place) {
    return small_cluster_owner(cluster, "k", place);
}

static void wait_seconds(struct small_cluster *cluster, uint64_t seconds) {
    small_cluster_run(cluster, duration_of_seconds(seconds));
}

static void expect_set_after_watch(struct small_cluster *cluster, uint32_t node,
                                   const char *reply) {
    ASSERT_REPLY(cluster, node, "MULTI", "+OK");
    ASSERT_REPLY(cluster, node, "SET k mine", "+QUEUED");
    ASSERT_REPLY(cluster, node, "EXEC", reply);
}

static void comparisons_answer_as_valkey_does_in_any_keyspace(void **state) {
    (void)state;
    static const char *const LINES[][2] = {
        {"SET %s b IFEQ a", "(nil)"},
        {"DELIFEQ %s a", ":0"},
        {"SET %s a PX 9000", "+OK"},
        {"SET %s b IFEQ x", "(nil)"},
        {"SET %s b IFEQ x GET", "a"},
        {"SET %s b IFEQ a GET KEEPTTL", "a"},
        {"TTL %s", ":9"},
        {"SET %s 7 IFEQ b", "+OK"},
        {"TTL %s", ":-1"},
        {"INCR %s", ":8"},
        {"DELIFEQ %s 08", ":0"},
        {"SET %s c IFEQ 8 NX", "-ERR syntax error"},
        {"SET %s c IFEQ", "-ERR syntax error"},
        {"DELIFEQ %s 8", ":1"},
        {"GET %s", "(nil)"},
    };
    struct small_cluster *cluster = create();
    for (uint32_t i = 0; i < 2 * sizeof LINES / sizeof LINES[0]; i++) {
        char line[64];
        const char *format = LINES[i / 2][0], *gap = strstr(format, "%s");
        (void)snprintf(line, sizeof line, "%.*s%s%s", (int)(gap - format), format,
                       i % 2 == 0 ? "k" : "plain:k", gap + 2);
        ASSERT_REPLY(cluster, i / 2 % NODES, line, LINES[i / 2][1]);
    }
    small_cluster_destroy(cluster);
}

static void watch_notices_every_change_and_nothing_else(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    ASSERT_REPLY(cluster, 0, "SET k a", "+OK");
    ASSERT_REPLY(cluster, 1, "WATCH k", "+OK");
    ASSERT_REPLY(cluster, 0, "SET k b", "+OK");
    ASSERT_REPLY(cluster, 0, "SET k a", "+OK");
    expect_set_after_watch(cluster, 1, ABORTED);
    ASSERT_REPLY(cluster, 1, "GET k", "a");

    ASSERT_REPLY(cluster, 1, "WATCH k", "+OK");
    ASSERT_REPLY(cluster, 0, "SET k b NX", "(nil)");
    ASSERT_REPLY(cluster, 0, "DELIFEQ k b", ":0");
    expect_set_after_watch(cluster, 1, "[+OK]");

    ASSERT_REPLY(cluster, 0, "PEXPIRE k 500", ":1");
    ASSERT_REPLY(cluster, 1, "WATCH k", "+OK");
    wait_seconds(cluster, 1);
    expect_set_after_watch(cluster, 1, ABORTED);

    ASSERT_REPLY(cluster, 1, "WATCH k", "+OK");
    ASSERT_REPLY(cluster, 0, "SET k b", "+OK");
    ASSERT_REPLY(cluster, 1, "UNWATCH", "+OK");
    expect_set_after_watch(cluster, 1, "[+OK]");
    small_cluster_destroy(cluster);
}

static void watch_notices_a_value_whose_tombstone_is_gone(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    ASSERT_REPLY(cluster, 1, "WATCH k", "+OK");
    ASSERT_REPLY(cluster, 0, "SET k b", "+OK");
    ASSERT_REPLY(cluster, 0, "DEL k", ":1");
    wait_seconds(cluster, 60);
    assert_int_equal(small_cluster_audit(cluster, at(cluster, 0)).tombstones, 0);
    expect_set_after_watch(cluster, 1, ABORTED);
    small_cluster_destroy(cluster);
}

static void what_would_break_the_order_is_refused_with_the_reason(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    assert_true(begins_with(small_cluster_ask(cluster, 0, "DSET", "k", "", "v", NULL),
                            "-REFUSED nothing was written: the keyspace is linearizable"));
    ASSERT_REPLY(cluster, 0, "DGET k R 1", "-REFUSED nothing was read: the keyspace is*");
    ASSERT_REPLY(cluster, 1, "WATCH k j", "-UNSUPPORTED WATCH is not offered for several keys*");
    ASSERT_REPLY(cluster, 2, "WATCH plain:k",
                 "-UNSUPPORTED WATCH is not offered: the key's keyspace*");
    ASSERT_REPLY(cluster, 3, "WATCH j", "+OK");
    ASSERT_REPLY(cluster, 3, "MULTI", "+OK");
    ASSERT_REPLY(cluster, 3, "SET k v", "-REFUSED nothing was done: after WATCH*");
    ASSERT_REPLY(cluster, 3, "EXEC", "-EXECABORT*");
    ASSERT_REPLY(cluster, 0, "EXISTS k", ":0");
    small_cluster_destroy(cluster);
}

static void a_key_that_has_expired_stays_absent_for_a_slower_clock(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    ASSERT_REPLY(cluster, 0, "SET k a PX 5000", "+OK");
    small_cluster_set_clock(cluster, at(cluster, 0), 6000);
    ASSERT_REPLY(cluster, at(cluster, 0), "GET k", "(nil)");
    small_cluster_crash(cluster, at(cluster, 0), LOSE_UNSYNCED);
    ASSERT_REPLY(cluster, at(cluster, 1), "GET k", "(nil)");
    small_cluster_destroy(cluster);
}

static void a_majority_serves_and_a_minority_writes_nothing(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    uint32_t first = at(cluster, 0), second = at(cluster, 1), third = at(cluster, 2);
    ASSERT_REPLY(cluster, third, "INCR k", ":1");
    small_cluster_crash(cluster, first, LOSE_UNSYNCED);
    wait_seconds(cluster, 1);
    ASSERT_REPLY(cluster, third, "INCR k", ":2");
    small_cluster_crash(cluster, second, LOSE_UNSYNCED);
    wait_seconds(cluster, 1);
    ASSERT_REPLY(cluster, third, "INCR k", "-UNAVAILABLE*");
    ASSERT_REPLY(cluster, third, "GET k", "-UNAVAILABLE*");
    small_cluster_start(cluster, first);
    wait_seconds(cluster, 10);
    ASSERT_REPLY(cluster, first, "INCR k", ":3");
    small_cluster_destroy(cluster);
}

static void reads_of_absent_keys_store_nothing_after_a_restart(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    ASSERT_REPLY(cluster, 0, "SET k a", "+OK");
    for (uint32_t node = 0; node < NODES; node++)
        small_cluster_crash(cluster, node, KEEP_WRITTEN);
    small_cluster_start_all(cluster);
    for (uint32_t i = 0; i < 40; i++) {
        char key[] = {'a', (char)('0' + i), 0};
        assert_string_equal(small_cluster_ask(cluster, i % NODES, "GET", key, NULL), "(nil)");
    }
    for (uint32_t node = 0; node < NODES; node++)
        assert_int_equal(small_cluster_audit(cluster, node).tombstones, 0);
    ASSERT_REPLY(cluster, 0, "GET k", "a");
    small_cluster_destroy(cluster);
}

static void competitors_get_distinct_counts(void **state) {
    (void)state;
    enum { EACH = 15 };
    struct small_cluster *cluster = create();
    uint64_t seen = 0;
    for (uint32_t i = 0; i < NODES * EACH; i++)
        small_lines_send(cluster, i % NODES, "INCR k");
    for (uint32_t i = 0; i < NODES * EACH; i++) {
        long count = strtol(small_cluster_reply(cluster, i % NODES) + 1, NULL, 10);
        assert_in_range(count, 1, NODES * EACH);
        seen |= UINT64_C(1) << (count - 1);
    }
    assert_int_equal(seen, (UINT64_C(1) << NODES * EACH) - 1);
    small_cluster_destroy(cluster);
}

static void reads_that_meet_a_round_cause_no_other(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    ASSERT_REPLY(cluster, 0, "SET k a", "+OK");
    for (uint32_t node = 0; node < NODES; node++)
        small_cluster_hold_syncs(cluster, node, true);
    small_lines_send(cluster, at(cluster, 1), "SET k b");
    small_cluster_run(cluster, duration_of_milliseconds(10));
    small_lines_send(cluster, at(cluster, 2), "GET k");
    small_cluster_run(cluster, duration_of_milliseconds(10));
    const char *stored = small_cluster_ask(cluster, at(cluster, 0), "DLOCAL", "k", NULL);
    char before[128];
    (void)snprintf(before, sizeof before, "%s", stored);
    for (uint32_t node = 0; node < NODES; node++)
        small_cluster_hold_syncs(cluster, node, false);
    assert_true(small_lines_hear(cluster, at(cluster, 1), "+OK"));
    assert_true(small_lines_hear(cluster, at(cluster, 2), "b"));
    ASSERT_REPLY(cluster, at(cluster, 0), "DLOCAL k", before);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(comparisons_answer_as_valkey_does_in_any_keyspace),
        cmocka_unit_test(watch_notices_every_change_and_nothing_else),
        cmocka_unit_test(watch_notices_a_value_whose_tombstone_is_gone),
        cmocka_unit_test(what_would_break_the_order_is_refused_with_the_reason),
        cmocka_unit_test(a_key_that_has_expired_stays_absent_for_a_slower_clock),
        cmocka_unit_test(a_majority_serves_and_a_minority_writes_nothing),
        cmocka_unit_test(reads_of_absent_keys_store_nothing_after_a_restart),
        cmocka_unit_test(competitors_get_distinct_counts),
        cmocka_unit_test(reads_that_meet_a_round_cause_no_other),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
