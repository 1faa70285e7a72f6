/* A replica whose Merkle trees claim keys that it lacks never destroys the other copies. */
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/repair/healing.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

enum { NODES = 3, KEYS = 40, WRONG = 1 };

static void small_tables(struct node_config *config) {
    config->anti_entropy_interval = duration_of_seconds(1);
    config->store.memtable_bytes = 4096;
    config->store.block_bytes = 512;
    config->store.cache_bytes = 1024;
}

static void linearizable(struct node_config *config) {
    static struct keyspace_config keyspace;
    small_tables(config);
    keyspace = config->keyspaces[0];
    keyspace.linearizable = true;
    config->keyspaces = &keyspace;
}

static void scrubs_slowly_without_end(struct node_config *config) {
    small_tables(config);
    config->partition_count = 1;
    config->scrub_interval = duration_of_milliseconds(1);
    config->scrub_rate = 64 << 10;
}

static const char *key_of(uint32_t number) {
    static char key[16];
    (void)snprintf(key, sizeof key, "key:%u", number);
    return key;
}

static struct small_cluster *create(void (*configure)(struct node_config *config)) {
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = NODES, .n = 3, .r = 2, .w = 2, .sync = STORE_SYNC_ALWAYS, .configure = configure});
    small_cluster_start_all(cluster);
    for (uint32_t i = 0; i < KEYS; i++)
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", key_of(i), "4711", NULL), "+OK");
    /* A delete moves the GC watermark past all these writes. */
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "other", "1", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 0, "DEL", "other", NULL), ":1");
    small_cluster_run(cluster, duration_of_seconds(40));
    return cluster;
}

/* Removes the entries, and leaves the trees as they are. */
static void lose_keys(struct small_cluster *cluster) {
    struct node *node = small_cluster_node(cluster, WRONG);
    for (uint32_t i = 0; i < KEYS; i++) {
        struct bytes key = bytes_of_text(key_of(i));
        struct placement place = placement_of(node, key);
        assert_int_not_equal(horizon_known(node, &place).value, 0);
        struct store_batch batch = {.count = 1};
        batch.entries[0] = (struct store_entry){.key = replica_entry(node->replica, &place, 0, key),
                                                .removed = true};
        uint64_t sequence;
        assert_int_equal(store_write_undelayed(node->store, &batch, node->now, &sequence),
                         STORE_OK);
    }
    small_cluster_run(cluster, duration_of_seconds(3));
    assert_int_equal(small_cluster_figures(cluster, WRONG).tree_mismatches, 0);
}

static void expect_repair(struct small_cluster *cluster) {
    small_cluster_run(cluster, duration_of_seconds(20));
    for (uint32_t node = 0; node < NODES; node++) {
        for (uint32_t i = 0; i < KEYS; i++) {
            const char *held = small_cluster_ask(cluster, node, "DLOCAL", key_of(i), NULL);
            assert_non_null(strstr(held, "471"));
        }
        assert_int_equal(small_cluster_figures(cluster, node).tree_mismatches > 0, node == WRONG);
    }
    assert_true(small_cluster_has_converged(cluster));
    small_cluster_node(cluster, WRONG)->figures.tree_mismatches = 0; /* these were meant */
    small_cluster_destroy(cluster);
}

static void ask_through_each_node(void (*configure)(struct node_config *config),
                                  const char *command, const char *value) {
    for (uint32_t node = 0; node < NODES; node++) {
        struct small_cluster *cluster = create(configure);
        lose_keys(cluster);
        for (uint32_t i = 0; i < KEYS; i++) {
            const char *reply = small_cluster_ask(cluster, node, command, key_of(i), NULL);
            if (strstr(reply, value) == NULL)
                fail_msg("%s %s at node %u: %s", command, key_of(i), node, reply);
        }
        /* Its answers may all have come last. */
        assert_string_equal(small_cluster_ask(cluster, WRONG, "CLUSTER", "SCRUB", NULL), "+OK");
        expect_repair(cluster);
    }
}

static void reads_find_the_values(void **state) {
    (void)state;
    ask_through_each_node(small_tables, "GET", "4711");
    ask_through_each_node(linearizable, "GET", "4711");
}

static void updates_build_on_the_values(void **state) {
    (void)state;
    ask_through_each_node(small_tables, "INCR", ":4712");
    ask_through_each_node(linearizable, "INCR", ":4712");
}

/* The waiter is a job that has ended, so waking it does nothing. */
static bool awaits_leaf(struct node *node, uint32_t key, uint32_t job) {
    struct placement place = placement_of(node, bytes_of_text(key_of(key)));
    return scrub_awaits_leaf(node, place.partition, place.leaf, number_of_pool(NUMBER_JOB, 0, job));
}

static void a_key_that_is_lost_just_after_its_check_is_checked_again(void **state) {
    (void)state;
    struct small_cluster *cluster = create(small_tables);
    struct node *node = small_cluster_node(cluster, WRONG);
    assert_true(awaits_leaf(node, 0, 1));
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_false(awaits_leaf(node, 0, 1));
    lose_keys(cluster);
    assert_non_null(strstr(small_cluster_ask(cluster, WRONG, "GET", key_of(0), NULL), "4711"));
    assert_string_equal(small_cluster_ask(cluster, WRONG, "CLUSTER", "SCRUB", NULL), "+OK");
    expect_repair(cluster);
}

/* It may have passed the key before the loss. */
static void a_running_check_does_not_serve_a_later_demand(void **state) {
    (void)state;
    struct small_cluster *cluster = create(small_tables);
    struct node *node = small_cluster_node(cluster, WRONG);
    const struct scrub *scrub = &node->replica->scrub;
    /* These push the first key out of the memtable and the cache. */
    for (uint32_t i = KEYS; i < 10 * KEYS; i++)
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", key_of(i), "1", NULL), "+OK");
    /* A session with a replica that lags would ask for checks of its own. */
    small_cluster_run(cluster, duration_of_milliseconds(100));
    uint64_t before = scrub->checks_begun;
    assert_true(awaits_leaf(node, 0, 1));
    assert_true(awaits_leaf(node, 0, 2));
    small_cluster_hold_disk(cluster, WRONG, true);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_true(tree_check_is_running(&scrub->checks[SCRUB_ON_DEMAND]));
    assert_true(awaits_leaf(node, 0, 3));
    small_cluster_hold_disk(cluster, WRONG, false);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_false(awaits_leaf(node, 0, 3));
    assert_int_equal(scrub->checks_begun, before + 2);
    small_cluster_destroy(cluster);
}

static void a_concurrent_write_keeps_the_old_value_as_its_sibling(void **state) {
    (void)state;
    struct small_cluster *cluster = create(small_tables);
    lose_keys(cluster);
    for (uint32_t i = 0; i < KEYS; i++)
        assert_true(*small_cluster_ask(cluster, 0, "DSET", key_of(i), "", "new", NULL) != '-');
    expect_repair(cluster);
}

static void an_empty_replica_does_not_inherit_the_loss(void **state) {
    (void)state;
    struct small_cluster *cluster = create(small_tables);
    lose_keys(cluster);
    small_cluster_stop(cluster, 0);
    small_cluster_crash(cluster, 2, LOSE_DISK);
    small_cluster_start(cluster, 2);
    small_cluster_run(cluster, duration_of_seconds(20));
    small_cluster_start(cluster, 0);
    expect_repair(cluster);
}

static void a_node_scrubs_soon_after_its_start(void **state) {
    (void)state;
    struct small_cluster *cluster = create(small_tables);
    lose_keys(cluster);
    small_cluster_run(cluster, duration_of_seconds(600));
    assert_int_equal(small_cluster_figures(cluster, 0).scrubs, 1);
    expect_repair(cluster);
}

/* Completed sessions are about to raise the watermarks. */
static void a_recount_finds_the_loss_before_anything_is_known(void **state) {
    (void)state;
    struct small_cluster *cluster = create(small_tables);
    lose_keys(cluster);
    struct node *node = small_cluster_node(cluster, WRONG);
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++)
        gc_on_loss(node, (uint16_t)partition);
    module_wake(node, MODULE_HORIZON);
    healing_recount_all(node);
    expect_repair(cluster);
}

static void writes_during_a_scrub_are_no_mismatch(void **state) {
    (void)state;
    struct small_cluster *cluster = create(scrubs_slowly_without_end);
    uint64_t before = small_cluster_figures(cluster, 0).scrubs;
    assert_in_range(before, 100, 41 * 16); /* a partition counts as 4 KiB at least */
    for (uint32_t i = 0; i < 1500; i++) {
        const char *key = key_of(i * 7 % 200);
        assert_true(*small_cluster_ask(cluster, 0, i % 3 ? "INCR" : "DEL", key, NULL) == ':');
        small_cluster_run(cluster, duration_of_milliseconds(10));
    }
    assert_true(small_cluster_figures(cluster, 0).scrubs > before + 10);
    for (uint32_t node = 0; node < NODES; node++)
        assert_int_equal(small_cluster_figures(cluster, node).tree_mismatches, 0);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(reads_find_the_values),
        cmocka_unit_test(updates_build_on_the_values),
        cmocka_unit_test(a_key_that_is_lost_just_after_its_check_is_checked_again),
        cmocka_unit_test(a_running_check_does_not_serve_a_later_demand),
        cmocka_unit_test(a_concurrent_write_keeps_the_old_value_as_its_sibling),
        cmocka_unit_test(an_empty_replica_does_not_inherit_the_loss),
        cmocka_unit_test(a_node_scrubs_soon_after_its_start),
        cmocka_unit_test(a_recount_finds_the_loss_before_anything_is_known),
        cmocka_unit_test(writes_during_a_scrub_are_no_mismatch),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
