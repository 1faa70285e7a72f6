/* DBSIZE takes the replicas' counts, and reads keys only where those do not tell. */
#include "tests/node/support/whole/small_cluster.h"

#include "engine/node/replica/replica_state.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

enum { NODES = 3, KEYS = 3000, FEW = 10, PARTITIONS = 64, DECIMAL = 10 };
/* Of all nodes together, for one partition and some reads. */
enum { ENTRIES_OF_PARTITION = 2 * NODES * KEYS / PARTITIONS };

static struct small_cluster *cluster;
static uint64_t entries_read; /* by the last size_at() */

#define ASK(node, ...) small_cluster_ask(cluster, node, __VA_ARGS__, NULL)

/* Nothing repairs a replica that is behind, or removes an expired key. */
static void configure(struct node_config *config) {
    config->partition_count = PARTITIONS;
    config->read_repair = false;
    config->handoff_interval = (struct duration){0};
    config->anti_entropy_interval = duration_of_seconds(3600);
}

static int set_up(void **state) {
    (void)state;
    cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = NODES, .n = 3, .r = 2, .w = 2, .configure = configure});
    small_cluster_start_all(cluster);
    return 0;
}

static int tear_down(void **state) {
    (void)state;
    small_cluster_destroy(cluster);
    return 0;
}

static void pass(uint64_t milliseconds) {
    small_cluster_run(cluster, duration_of_milliseconds(milliseconds));
}

static void change(const char *command, uint32_t from, uint32_t to, const char *argument) {
    for (uint32_t i = from; i < to; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "key:%u", i);
        assert_int_not_equal(ASK(0, command, key, argument)[0], '-');
    }
}

static uint64_t entries_touched(void) {
    uint64_t sum = 0;
    for (uint32_t i = 0; i < NODES; i++)
        sum += store_entries_touched(small_cluster_node(cluster, i)->store);
    return sum;
}

static uint64_t size_at(uint32_t node) {
    uint64_t before = entries_touched();
    const char *reply = ASK(node, "DBSIZE");
    entries_read = entries_touched() - before;
    assert_int_equal(reply[0], ':');
    return strtoull(reply + 1, NULL, DECIMAL);
}

static void fill_two_databases(void) {
    assert_string_equal(ASK(0, "SELECT", "15"), "+OK");
    change("SET", 0, KEYS / FEW, "v");
    assert_string_equal(ASK(0, "SELECT", "0"), "+OK");
    change("SET", 0, KEYS, "v");
}

static void expect_counts_without_reading(uint64_t of_database_0) {
    char lines[128];
    (void)snprintf(lines, sizeof lines,
                   "db0:keys=%llu,expires=0,avg_ttl=0\r\ndb15:keys=%u,expires=0,avg_ttl=0\r\n",
                   (unsigned long long)of_database_0, KEYS / FEW);
    for (uint32_t i = 0; i < NODES; i++) {
        assert_int_equal(size_at(i), of_database_0);
        assert_in_range(entries_read, 0, FEW);
        assert_non_null(strstr(ASK(i, "INFO", "keyspace"), lines));
    }
}

static void each_database_is_counted_without_reading_also_after_restarts(void **state) {
    (void)state;
    fill_two_databases();
    change("DEL", 0, FEW, NULL);
    change("SET", FEW, 2 * FEW, "again");
    expect_counts_without_reading(KEYS - FEW);
    small_cluster_stop(cluster, 0);
    small_cluster_crash(cluster, 1, KEEP_WRITTEN);
    for (uint32_t i = 0; i < 2; i++) {
        small_cluster_start(cluster, i);
        assert_non_null(store_subtotals(small_cluster_node(cluster, i)->store, 2 * PARTITIONS));
    }
    pass(5000);
    expect_counts_without_reading(KEYS - FEW);
}

static void only_keys_near_their_deadline_are_read(void **state) {
    (void)state;
    fill_two_databases();
    change("EXPIRE", 0, KEYS, "3600");
    expect_counts_without_reading(KEYS);
    change("PEXPIRE", 0, KEYS / FEW, "5000");
    assert_int_equal(size_at(1), KEYS);
    pass(5001);
    assert_int_equal(size_at(1), KEYS - KEYS / FEW);
    assert_in_range(entries_read, KEYS / FEW, NODES * KEYS / 2);
    assert_string_equal(ASK(0, "DBSIZE", "HELD"), ":3300");
}

static void expired_keys_are_left_out_however_many_there_are(void **state) {
    (void)state;
    change("SET", 0, KEYS, "v");
    for (uint32_t i = 1; i <= FEW; i++) {
        change("PEXPIRE", (i - 1) * KEYS / FEW, i * KEYS / FEW, "100");
        pass(101);
        assert_int_equal(size_at(i % NODES), KEYS - i * KEYS / FEW);
    }
}

/* The replicas have equally many keys there, so only the digests show that they differ. */
static void a_partition_whose_replicas_differ_is_walked(void **state) {
    (void)state;
    change("SET", 0, KEYS, "v");
    static const char *const MISSED[NODES] = {"{a}0", "{a}1", "{a}2"};
    for (uint32_t i = 0; i < NODES; i++) {
        small_cluster_stop(cluster, i);
        assert_string_equal(ASK((i + 1) % NODES, "SET", MISSED[i], "v"), "+OK");
        small_cluster_start(cluster, i);
        pass(2000);
    }
    assert_int_equal(size_at(0), KEYS + NODES);
    assert_in_range(entries_read, FEW, 3 * ENTRIES_OF_PARTITION);
}

static void counts_need_as_many_replicas_as_a_scan(void **state) {
    (void)state;
    change("SET", 0, FEW, "v");
    small_cluster_crash(cluster, 1, KEEP_WRITTEN);
    assert_string_equal(ASK(0, "DBSIZE"), ":10");
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    assert_true(begins_with(ASK(0, "DBSIZE"), "-UNAVAILABLE"));
}

/* As below cluster version 14. */
static void fill_without_counts(void) {
    for (uint32_t i = 0; i < NODES; i++)
        store_keep_subtotals(small_cluster_node(cluster, i)->store, NULL);
    fill_two_databases();
    assert_int_equal(size_at(0), KEYS);
    assert_true(entries_read >= KEYS);
    for (uint32_t i = 0; i < NODES; i++)
        database_counts_follow_version(small_cluster_node(cluster, i));
}

static const struct database_counts *counts_of(uint32_t node) {
    return &small_cluster_node(cluster, node)->replica->database_counts;
}

static void older_keys_are_counted_in_the_background_beside_writes(void **state) {
    (void)state;
    fill_without_counts();
    database_counts_look(small_cluster_node(cluster, 0));
    uint32_t deleted = 0;
    while (counts_of(0)->is_passing) {
        pass(1);
        /* Some of these lie behind the scan, and some before it. */
        for (uint32_t i = 0; counts_of(0)->is_scanning && i < KEYS; i += 2) {
            char key[16];
            (void)snprintf(key, sizeof key, "key:%u", i);
            if (partition_of_key(small_cluster_node(cluster, 0), bytes_of_text(key)) ==
                counts_of(0)->partition)
                deleted += strcmp(ASK(0, "DEL", key), ":1") == 0;
        }
        assert_int_equal(size_at(0), KEYS - deleted);
    }
    assert_true(deleted > 0);
    pass(5000);
    expect_counts_without_reading(KEYS - deleted);
}

static void a_crash_in_the_background_count_loses_nothing(void **state) {
    (void)state;
    fill_without_counts();
    pass(2000); /* The keys are durable, and the count runs again below. */
    for (uint32_t round = 0; round < FEW; round++) {
        struct node *node = small_cluster_node(cluster, 1);
        store_keep_subtotals(node->store, NULL);
        change("DEL", round * KEYS / FEW / 2, (round + 1) * KEYS / FEW / 2, NULL);
        pass(2000);
        database_counts_follow_version(node);
        database_counts_look(node);
        assert_true(counts_of(1)->is_passing);
        small_cluster_run_events(cluster, round);
        small_cluster_crash(cluster, 1, round % 2 == 0 ? LOSE_UNSYNCED : KEEP_WRITTEN);
        small_cluster_start(cluster, 1);
        pass(5000);
        expect_counts_without_reading(KEYS - (round + 1) * KEYS / FEW / 2);
    }
}

static void a_refilled_node_has_its_counts(void **state) {
    (void)state;
    fill_two_databases();
    small_cluster_crash(cluster, 2, LOSE_DISK);
    small_cluster_start(cluster, 2);
    pass(20000);
    assert_int_equal(small_cluster_audit(cluster, 2).keys, KEYS + KEYS / FEW);
    expect_counts_without_reading(KEYS);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(each_database_is_counted_without_reading_also_after_restarts),
        TEST(only_keys_near_their_deadline_are_read),
        TEST(expired_keys_are_left_out_however_many_there_are),
        TEST(a_partition_whose_replicas_differ_is_walked),
        TEST(counts_need_as_many_replicas_as_a_scan),
        TEST(older_keys_are_counted_in_the_background_beside_writes),
        TEST(a_crash_in_the_background_count_loses_nothing),
        TEST(a_refilled_node_has_its_counts),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
