/* Only the owners of a key may say that it is not there. Members that stand in for them may not. */
#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static void no_repair(struct node_config *config) {
    config->read_repair = false;
    config->handoff_interval = duration_of_milliseconds(0);
    config->anti_entropy_interval = duration_of_milliseconds(0);
}

static struct small_cluster *create(uint32_t nodes, bool sloppy) {
    struct small_cluster_options options = {
        .nodes = nodes, .n = 3, .r = 2, .w = 2, .sloppy = sloppy, .configure = no_repair};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}

static void crash_owner(struct small_cluster *cluster, uint32_t place) {
    small_cluster_crash(cluster, small_cluster_owner(cluster, "k", place), KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_milliseconds(1));
}

static bool is_unavailable(const char *reply) {
    return strncmp(reply, "-UNAVAILABLE", 12) == 0;
}

static void a_stand_in_that_keeps_nothing_says_nothing(void **state) {
    (void)state;
    struct small_cluster *cluster = create(5, true);
    uint32_t reader = small_cluster_owner(cluster, "k", 3);
    assert_string_equal(small_cluster_ask(cluster, reader, "GET", "k", NULL), "(nil)");
    assert_string_equal(small_cluster_ask(cluster, reader, "SET", "k", "v", NULL), "+OK");
    small_cluster_run(cluster, duration_of_milliseconds(1));
    crash_owner(cluster, 0);
    assert_string_equal(small_cluster_ask(cluster, reader, "GET", "k", NULL), "v");
    for (uint32_t place = 1; place < 3; place++) {
        crash_owner(cluster, place);
        assert_true(is_unavailable(small_cluster_ask(cluster, reader, "GET", "k", NULL)));
        assert_true(is_unavailable(small_cluster_ask(cluster, reader, "EXISTS", "k", NULL)));
        assert_true(is_unavailable(small_cluster_ask(cluster, reader, "STRLEN", "k", NULL)));
    }
    small_cluster_destroy(cluster);
}

static void what_a_stand_in_keeps_counts_as_an_answer(void **state) {
    (void)state;
    struct small_cluster *cluster = create(5, true);
    uint32_t other = small_cluster_owner(cluster, "k", 4);
    crash_owner(cluster, 1);
    crash_owner(cluster, 2);
    assert_string_equal(small_cluster_ask(cluster, other, "SET", "k", "v", NULL), "+OK");
    small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_string_equal(small_cluster_ask(cluster, other, "GET", "k", NULL), "v");
    small_cluster_destroy(cluster);
}

static void a_delete_counts_what_its_own_node_had_missed(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3, false);
    small_cluster_cut(cluster, 0, 1);
    small_cluster_cut(cluster, 0, 2);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_string_equal(small_cluster_ask(cluster, 1, "SET", "k", "v", NULL), "+OK");
    small_cluster_join(cluster, 0, 1);
    small_cluster_join(cluster, 0, 2);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_string_equal(small_cluster_ask(cluster, 0, "DLOCAL", "k", NULL), "[]");
    assert_string_equal(small_cluster_ask(cluster, 0, "DEL", "k", NULL), ":1");
    assert_string_equal(small_cluster_ask(cluster, 0, "DEL", "k", NULL), ":0");
    assert_string_equal(small_cluster_ask(cluster, 1, "DEL", "k", NULL), ":0");
    small_cluster_destroy(cluster);
}

static const char UNCOUNTED[] =
    "-INDOUBT the key is deleted, but it is not known whether it existed";

/* Only the first node has the keys: the third has missed them, and the second has lost them. */
static void a_delete_answers_no_zero_where_a_read_is_refused(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, true);
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    assert_string_equal(
        small_cluster_ask(cluster, 0, "MSET", "a", "v", "b", "v", "c", "v", "d", "v", NULL), "+OK");
    small_cluster_crash(cluster, 0, KEEP_WRITTEN);
    small_cluster_crash(cluster, 1, LOSE_DISK);
    small_cluster_start(cluster, 1);
    small_cluster_start(cluster, 2);
    small_cluster_run(cluster, duration_of_seconds(10));
    assert_true(is_unavailable(small_cluster_ask(cluster, 2, "EXISTS", "a", NULL)));
    assert_string_equal(small_cluster_ask(cluster, 2, "DEL", "a", NULL), UNCOUNTED);
    assert_string_equal(small_cluster_ask(cluster, 1, "EXPIRE", "b", "0", NULL), UNCOUNTED);
    assert_string_equal(small_cluster_ask(cluster, 2, "UNLINK", "c", "d", NULL),
                        "-INDOUBT the keys are deleted, but it is not known how many existed");
    assert_string_equal(small_cluster_ask(cluster, 2, "SET", "e", "v", "PXAT", "1", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 2, "SET", "f", "v", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 2, "DEL", "f", NULL), ":1");
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_string_equal(small_cluster_ask(cluster, 0, "EXISTS", "a", "b", "c", "d", NULL), ":0");
    small_cluster_destroy(cluster);
}

static void a_fallback_stores_a_delete_and_does_not_count_it(void **state) {
    (void)state;
    struct small_cluster *cluster = create(5, true);
    uint32_t other = small_cluster_owner(cluster, "k", 4);
    crash_owner(cluster, 1);
    assert_string_equal(small_cluster_ask(cluster, other, "DEL", "k", NULL), ":0");
    crash_owner(cluster, 2);
    assert_string_equal(small_cluster_ask(cluster, other, "DEL", "k", NULL), UNCOUNTED);
    assert_string_equal(small_cluster_ask(cluster, other, "SET", "k", "v", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, other, "DEL", "k", NULL), ":1");
    small_cluster_destroy(cluster);
}

/* Only the last replica has the key. A read asks all three, so it finds the value. The owner alone
 * is a quorum for a write. */
static struct small_cluster *with_one_copy(const char *milliseconds) {
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 3, .n = 3, .r = 3, .w = 1, .configure = no_repair});
    small_cluster_start_all(cluster);
    uint32_t holder = small_cluster_owner(cluster, "k", 2);
    for (uint32_t place = 0; place < 2; place++)
        small_cluster_cut(cluster, holder, small_cluster_owner(cluster, "k", place));
    small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_string_equal(
        small_cluster_ask(cluster, holder, "SET", "k", "v", "PX", milliseconds, NULL), "+OK");
    for (uint32_t place = 0; place < 2; place++)
        small_cluster_join(cluster, holder, small_cluster_owner(cluster, "k", place));
    small_cluster_run(cluster, duration_of_seconds(5));
    return cluster;
}

static void a_delete_waits_for_the_replica_that_has_shown_the_value(void **state) {
    (void)state;
    struct small_cluster *cluster = with_one_copy("60000");
    uint32_t other = small_cluster_owner(cluster, "k", 1);
    assert_string_equal(small_cluster_ask(cluster, other, "DEL", "k", NULL), ":1");
    assert_string_equal(small_cluster_ask(cluster, other, "DEL", "k", NULL), ":0");
    small_cluster_destroy(cluster);
}

/* The holder answers the query, and crashes while that of the second replica is held back. */
static void expect_count_without_holder(const char *milliseconds, uint32_t place,
                                        const char *count) {
    struct small_cluster *cluster = with_one_copy(milliseconds);
    uint32_t asked = small_cluster_owner(cluster, "k", place);
    uint32_t other = small_cluster_owner(cluster, "k", 1 - place);
    small_cluster_stall(cluster, other, asked, true);
    small_cluster_send(cluster, asked, "DEL", "k", NULL);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    crash_owner(cluster, 2);
    small_cluster_stall(cluster, other, asked, false);
    small_cluster_run(cluster, duration_of_seconds(2));
    assert_string_equal(small_cluster_reply(cluster, asked), count);
    small_cluster_destroy(cluster);
}

static void a_delete_counts_a_live_value_whose_only_replica_fails(void **state) {
    (void)state;
    for (uint32_t place = 0; place < 2; place++) {
        expect_count_without_holder("60000", place, ":1");
        expect_count_without_holder("4900", place, ":0");
    }
}

static void small_tables(struct node_config *config) {
    no_repair(config);
    config->store.memtable_bytes = 4096;
    config->store.table_bytes = 8192;
    config->store.block_bytes = 512;
    config->store.cache_bytes = 1;
}

/* The first node is cut off, and has an outdated k0 in a table. */
static struct small_cluster *with_a_missed_write(void) {
    struct small_cluster_options options = {
        .nodes = 3, .n = 3, .r = 1, .w = 2, .configure = small_tables};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    for (uint32_t i = 0; i < 200; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "k%u", i);
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", key, "a value", NULL), "+OK");
    }
    small_cluster_cut(cluster, 0, 1);
    small_cluster_cut(cluster, 0, 2);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_string_equal(small_cluster_ask(cluster, 1, "SET", "k0", "newer", NULL), "+OK");
    return cluster;
}

/* The read waits for the disk, and meanwhile the node learns that it may lack writes. */
static const char *read_into_doubt(struct small_cluster *cluster) {
    struct node *node = small_cluster_node(cluster, 0);
    small_cluster_hold_disk(cluster, 0, true);
    small_cluster_send(cluster, 0, "GET", "k0", NULL);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++)
        replica_note_loss(node, LOSS_DAMAGED_TREES, (uint16_t)partition);
    small_cluster_hold_disk(cluster, 0, false);
    return small_cluster_reply(cluster, 0);
}

static void a_node_that_comes_into_doubt_while_it_reads_does_not_answer(void **state) {
    (void)state;
    struct small_cluster *cluster = with_a_missed_write();
    assert_true(is_unavailable(read_into_doubt(cluster)));
    small_cluster_destroy(cluster);
}

static void a_node_that_comes_into_doubt_while_it_reads_asks_the_others(void **state) {
    (void)state;
    struct small_cluster *cluster = with_a_missed_write();
    small_cluster_join(cluster, 0, 1);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_string_equal(read_into_doubt(cluster), "newer");
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_stand_in_that_keeps_nothing_says_nothing),
        cmocka_unit_test(what_a_stand_in_keeps_counts_as_an_answer),
        cmocka_unit_test(a_delete_counts_what_its_own_node_had_missed),
        cmocka_unit_test(a_delete_answers_no_zero_where_a_read_is_refused),
        cmocka_unit_test(a_fallback_stores_a_delete_and_does_not_count_it),
        cmocka_unit_test(a_delete_waits_for_the_replica_that_has_shown_the_value),
        cmocka_unit_test(a_delete_counts_a_live_value_whose_only_replica_fails),
        cmocka_unit_test(a_node_that_comes_into_doubt_while_it_reads_does_not_answer),
        cmocka_unit_test(a_node_that_comes_into_doubt_while_it_reads_asks_the_others),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
