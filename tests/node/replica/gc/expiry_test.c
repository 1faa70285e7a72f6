/* Removing expired keys: without reads, on every replica, and never one that may still live. */
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/repair_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

enum { KEYS = 150, NODES = 3, HOUR = 3600 * 1000 };

#define ASSERT_REPLY(cluster, node, reply, ...)                                                    \
    assert_string_equal(small_cluster_ask(cluster, node, __VA_ARGS__, NULL), reply)

static void without_hints(struct node_config *config) {
    repair_cluster_repairs_often(config);
    config->handoff_interval = (struct duration){0};
}

static struct small_cluster *create(uint32_t nodes, void (*configure)(struct node_config *)) {
    struct small_cluster_options options = {
        .nodes = nodes, .n = NODES, .r = 1, .w = 1, .configure = configure};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}

static void run(struct small_cluster *cluster, uint64_t seconds) {
    small_cluster_run(cluster, duration_of_seconds(seconds));
}

static void set_keys(struct small_cluster *cluster, uint32_t first, const char *lifetime) {
    for (uint32_t i = first; i < first + KEYS; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "key:%u", i);
        ASSERT_REPLY(cluster, 0, "+OK", "SET", key, "v", "PX", lifetime);
    }
}

static void count_entry(void *context, const struct store_entry *entry) {
    *(uint64_t *)context += entry->key.data[0] != ENTRY_META && entry->key.data[0] != 0;
}

/* Objects, index entries and hints. */
static uint64_t entries_of(struct small_cluster *cluster, uint32_t node) {
    uint64_t count = 0;
    (void)small_cluster_audit(cluster, node);
    assert_true(small_cluster_scan(cluster, node, count_entry, &count));
    return count;
}

static void assert_entries(struct small_cluster *cluster, uint32_t nodes, uint64_t count) {
    for (uint32_t node = 0; node < nodes; node++)
        assert_int_equal(entries_of(cluster, node), count);
    assert_true(small_cluster_has_converged(cluster));
}

static void assert_info(struct small_cluster *cluster, uint32_t node, const char *line) {
    const char *info = small_cluster_ask(cluster, node, "INFO", "replication", NULL);
    if (strstr(info, line) == NULL)
        fail_msg("no '%s' in %s", line, info);
}

static void isolate(struct small_cluster *cluster, uint32_t node, bool is_cut) {
    for (uint32_t other = 0; other < NODES; other++) {
        if (other != node)
            (is_cut ? small_cluster_cut : small_cluster_join)(cluster, node, other);
    }
}

static void expired_keys_go_on_every_replica_without_a_read(void **state) {
    (void)state;
    for (uint32_t nodes = 1; nodes <= 5; nodes += 2) {
        struct small_cluster *cluster = create(nodes, repair_cluster_repairs_often);
        set_keys(cluster, 0, "1000");
        run(cluster, 25);
        assert_entries(cluster, nodes, 0);
        ASSERT_REPLY(cluster, 0, ":0", "DBSIZE");
        assert_info(cluster, 0, "expiry_lag_seconds:0\r\nexpiry_waits_for:\r\n");
        if (nodes == 1)
            assert_info(cluster, 0, "expired_keys:150\r");
        small_cluster_destroy(cluster);
    }
}

static void the_index_follows_a_key_and_asks_for_no_promise_before_its_time(void **state) {
    (void)state;
    struct small_cluster *cluster = create(NODES, repair_cluster_repairs_often);
    ASSERT_REPLY(cluster, 0, "+OK", "SET", "k", "1", "EX", "2");
    ASSERT_REPLY(cluster, 1, ":1", "EXPIREAT", "k", "32503680000");
    run(cluster, 20);
    assert_entries(cluster, NODES, 2);
    assert_int_equal(small_cluster_node(cluster, 0)->replica->horizon.promised.value, 0);
    ASSERT_REPLY(cluster, 2, ":32503680000", "EXPIRETIME", "k");
    ASSERT_REPLY(cluster, 2, ":1", "PERSIST", "k");
    run(cluster, 1);
    assert_entries(cluster, NODES, 1);
    ASSERT_REPLY(cluster, 0, ":1", "EXPIRE", "k", "1");
    run(cluster, 25);
    assert_entries(cluster, NODES, 0);
    small_cluster_destroy(cluster);
}

static void an_absent_member_holds_removal_up_and_is_named(void **state) {
    (void)state;
    struct small_cluster *cluster = create(NODES, without_hints);
    ASSERT_REPLY(cluster, 0, "+OK", "SET", "k", "old");
    run(cluster, 2);
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    ASSERT_REPLY(cluster, 0, "+OK", "SET", "k", "new", "EX", "5");
    run(cluster, 60);
    ASSERT_REPLY(cluster, 0, "(nil)", "GET", "k");
    assert_int_equal(small_cluster_audit(cluster, 0).keys, 1);
    assert_info(cluster, 0, "expiry_lag_seconds:5");
    assert_info(cluster, 0, "expiry_waits_for:n2 is away\r");
    small_cluster_start(cluster, 2);
    run(cluster, 30);
    ASSERT_REPLY(cluster, 2, "(nil)", "GET", "k");
    small_cluster_destroy(cluster);
}

static void an_extension_behind_a_partition_is_not_lost(void **state) {
    (void)state;
    struct small_cluster *cluster = create(NODES, repair_cluster_repairs_often);
    uint32_t owner = small_cluster_owner(cluster, "k", 0);
    ASSERT_REPLY(cluster, owner, "+OK", "SET", "k", "v", "EX", "20");
    /* So that the watermark passes the key's own timestamp before the partition. */
    ASSERT_REPLY(cluster, owner, ":0", "DEL", "other");
    run(cluster, 15);
    isolate(cluster, owner, true);
    ASSERT_REPLY(cluster, owner, ":1", "EXPIRE", "k", "1000");
    run(cluster, 40);
    ASSERT_REPLY(cluster, (owner + 1) % NODES, "(nil)", "GET", "k");
    isolate(cluster, owner, false);
    run(cluster, 25);
    for (uint32_t node = 0; node < NODES; node++)
        ASSERT_REPLY(cluster, node, "v", "GET", "k");
    small_cluster_destroy(cluster);
}

static void a_fast_clock_removes_nothing_and_makes_no_difference(void **state) {
    (void)state;
    struct small_cluster *cluster = create(NODES, repair_cluster_repairs_often);
    ASSERT_REPLY(cluster, 0, "+OK", "SET", "k", "v", "EX", "700");
    small_cluster_scatter_clocks(cluster);
    small_cluster_set_clock(cluster, 1, HOUR);
    ASSERT_REPLY(cluster, 0, ":0", "DEL", "other");
    run(cluster, 30);
    ASSERT_REPLY(cluster, 1, "(nil)", "GET", "k");
    assert_entries(cluster, NODES, 2);
    assert_info(cluster, 1, "has a clock that is behind");
    small_cluster_set_clock(cluster, 1, 0);
    ASSERT_REPLY(cluster, 1, "v", "GET", "k");
    small_cluster_destroy(cluster);
}

static void an_update_by_a_clock_days_ahead_is_removed_when_the_others_get_there(void **state) {
    (void)state;
    struct small_cluster *cluster = create(NODES, repair_cluster_repairs_often);
    uint32_t owner = small_cluster_owner(cluster, "k", 0), other = (owner + 1) % NODES;
    ASSERT_REPLY(cluster, other, "+OK", "SET", "k", "v");
    small_cluster_scatter_clocks(cluster);
    small_cluster_set_clock(cluster, owner, (int64_t)48 * HOUR);
    run(cluster, 1);
    ASSERT_REPLY(cluster, other, ":1", "EXPIRE", "k", "5");
    for (uint32_t node = 0; node < NODES; node++)
        small_cluster_set_clock(cluster, node, 0);
    run(cluster, 40);
    ASSERT_REPLY(cluster, other, "(nil)", "GET", "k");
    assert_entries(cluster, NODES, 2);
    for (uint32_t node = 0; node < NODES; node++)
        small_cluster_set_clock(cluster, node, (int64_t)49 * HOUR);
    run(cluster, 30);
    assert_entries(cluster, NODES, 0);
    small_cluster_destroy(cluster);
}

static void keys_written_after_all_clocks_were_set_back_live_their_time(void **state) {
    (void)state;
    struct small_cluster *cluster = create(1, repair_cluster_repairs_often);
    small_cluster_set_clock(cluster, 0, HOUR);
    run(cluster, 1);
    set_keys(cluster, 0, "1");
    run(cluster, 2);
    small_cluster_set_clock(cluster, 0, 0);
    run(cluster, 1);
    ASSERT_REPLY(cluster, 0, "+OK", "SET", "k", "v", "EX", "60");
    run(cluster, 30);
    ASSERT_REPLY(cluster, 0, "v", "GET", "k");
    run(cluster, 60);
    ASSERT_REPLY(cluster, 0, "[]", "DLOCAL", "k");
    small_cluster_destroy(cluster);
}

static void an_old_disk_does_not_bring_back_what_an_expired_value_hid(void **state) {
    (void)state;
    struct small_cluster *cluster = create(NODES, repair_cluster_repairs_often);
    ASSERT_REPLY(cluster, 0, "+OK", "SET", "k", "old");
    run(cluster, 2);
    small_cluster_save_disk(cluster, 2);
    ASSERT_REPLY(cluster, 0, "+OK", "SET", "k", "new", "EX", "1");
    run(cluster, 25);
    assert_entries(cluster, NODES, 0);
    for (uint32_t node = 0; node < NODES; node++)
        small_cluster_crash(cluster, node, KEEP_WRITTEN);
    small_cluster_restore_disk(cluster, 2);
    small_cluster_start_all(cluster);
    run(cluster, 10);
    assert_entries(cluster, NODES, 0);
    small_cluster_destroy(cluster);
}

static void an_expired_sibling_goes_alone(void **state) {
    (void)state;
    struct small_cluster *cluster = create(NODES, repair_cluster_repairs_often);
    (void)small_cluster_ask(cluster, 0, "DSET", "k", "", "brief", "EX", "1", NULL);
    (void)small_cluster_ask(cluster, 0, "DSET", "k", "", "later", "EX", "40", NULL);
    run(cluster, 25);
    assert_entries(cluster, NODES, 2);
    assert_false(repair_cluster_local_has(cluster, 1, "k", "brief"));
    ASSERT_REPLY(cluster, 1, "later", "GET", "k");
    run(cluster, 45);
    assert_entries(cluster, NODES, 0);
    small_cluster_destroy(cluster);
}

/* Alone, so that no other replica tells the node what has gone. */
static void a_restart_or_a_lost_index_leaves_nothing_behind(void **state) {
    (void)state;
    for (unsigned loses_index = 0; loses_index < 2; loses_index++) {
        struct small_cluster *cluster = create(1, repair_cluster_repairs_often);
        set_keys(cluster, 0, "5000");
        small_cluster_stop(cluster, 0);
        small_cluster_start_all(cluster);
        struct node *node = small_cluster_node(cluster, 0);
        static const uint8_t INDEX = ENTRY_DEADLINE;
        uint64_t sequence;
        if (loses_index) {
            assert_int_equal(store_remove_prefix(node->store, bytes_of(&INDEX, 1), STORE_NO_PAGE,
                                                 node->now, &sequence),
                             STORE_OK);
            healing_recount_all(node);
        }
        run(cluster, 25);
        assert_entries(cluster, 1, 0);
        small_cluster_destroy(cluster);
    }
}

static void a_new_disk_gets_the_index_with_the_keys(void **state) {
    (void)state;
    struct small_cluster *cluster = create(NODES, repair_cluster_repairs_often);
    set_keys(cluster, 0, "600000");
    small_cluster_crash(cluster, 1, LOSE_DISK);
    small_cluster_start(cluster, 1);
    run(cluster, 5);
    assert_entries(cluster, NODES, (uint64_t)2 * KEYS);
    small_cluster_destroy(cluster);
}

static void expired_keys_go_from_a_disk_that_is_full(void **state) {
    (void)state;
    struct small_cluster *cluster = create(1, repair_cluster_repairs_often);
    set_keys(cluster, 0, "2000");
    (void)small_cluster_ask(cluster, 0, "DSET", "k", "", "brief", "EX", "1", NULL);
    (void)small_cluster_ask(cluster, 0, "DSET", "k", "", "kept", NULL);
    small_cluster_tell_space(cluster, 0, 1);
    assert_true(begins_with(small_cluster_ask(cluster, 0, "SET", "more", "v", NULL), "-FULL"));
    run(cluster, 25);
    assert_entries(cluster, 1, 1);
    small_cluster_destroy(cluster);
}

static void with_small_tables(struct node_config *config) {
    repair_cluster_repairs_often(config);
    config->store.memtable_bytes = 32 << 10;
    config->store.table_bytes = 16 << 10;
}

/* Without removal, the second half would end with twice what the first did. */
static void disk_and_memory_level_off_under_short_lived_keys(void **state) {
    (void)state;
    enum { ROUNDS = 60 };
    struct small_cluster *cluster = create(NODES, with_small_tables);
    uint64_t bytes[2] = {0}, keys[2] = {0}; /* the most in each half */
    for (uint32_t round = 0; round < ROUNDS; round++) {
        set_keys(cluster, round * KEYS, "500");
        run(cluster, 2);
        const struct store *store = small_cluster_node(cluster, 1)->store;
        struct store_figures figures;
        store_figures(store, &figures);
        uint64_t used = figures.table_bytes + figures.memtable_bytes + figures.frozen_bytes;
        uint64_t held = (uint64_t)store_count_total(store);
        size_t half = round >= ROUNDS / 2;
        bytes[half] = used > bytes[half] ? used : bytes[half];
        keys[half] = held > keys[half] ? held : keys[half];
    }
    assert_in_range(keys[1], 1, keys[0] + KEYS);
    assert_in_range(bytes[1], 1, bytes[0] + bytes[0] / 4);
    small_cluster_destroy(cluster);
}

static void without_cache(struct node_config *config) {
    with_small_tables(config);
    config->store.cache_bytes = 0;
    config->store.block_bytes = 256;
}

static void note_reads(void *context, struct node *node) {
    uint32_t waiting = 0, *most = context;
    for (uint32_t i = 0; i < INDEX_VISITS_MAX; i++)
        waiting += node->replica->expiry.walk.visits[i].state == VISIT_WAITS;
    *most = waiting > *most ? waiting : *most;
}

/* One read after the other would fall behind the clients. */
static void expired_keys_in_tables_are_read_side_by_side(void **state) {
    (void)state;
    struct small_cluster *cluster = create(1, without_cache);
    for (uint32_t round = 0; round < 8; round++)
        set_keys(cluster, round * KEYS, "3000");
    uint32_t most = 0;
    small_cluster_watch(cluster, note_reads, &most);
    run(cluster, 25);
    assert_in_range(most, INDEX_VISITS_MAX / 4, INDEX_VISITS_MAX);
    assert_entries(cluster, 1, 0);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(expired_keys_go_on_every_replica_without_a_read),
        cmocka_unit_test(the_index_follows_a_key_and_asks_for_no_promise_before_its_time),
        cmocka_unit_test(an_absent_member_holds_removal_up_and_is_named),
        cmocka_unit_test(an_extension_behind_a_partition_is_not_lost),
        cmocka_unit_test(a_fast_clock_removes_nothing_and_makes_no_difference),
        cmocka_unit_test(an_update_by_a_clock_days_ahead_is_removed_when_the_others_get_there),
        cmocka_unit_test(keys_written_after_all_clocks_were_set_back_live_their_time),
        cmocka_unit_test(an_old_disk_does_not_bring_back_what_an_expired_value_hid),
        cmocka_unit_test(an_expired_sibling_goes_alone),
        cmocka_unit_test(a_restart_or_a_lost_index_leaves_nothing_behind),
        cmocka_unit_test(a_new_disk_gets_the_index_with_the_keys),
        cmocka_unit_test(expired_keys_go_from_a_disk_that_is_full),
        cmocka_unit_test(expired_keys_in_tables_are_read_side_by_side),
        cmocka_unit_test(disk_and_memory_level_off_under_short_lived_keys),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
