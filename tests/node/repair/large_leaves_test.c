/* Work follows what has changed or moves, and not what a node holds. The keys here all fall into a
 * few Merkle leaves, which are then as large as those of a node with a billion keys. */
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { NODES = 3, BEHIND = 2, LEAVES = 4, VALUE_BYTES = 1000, KEY_SIZE = 16, KIB = 1024 };
enum { SMALL = 390, LARGE = 3900 }; /* So many keys are in a leaf. */

static uint32_t keys_in_leaf;

/* The cache holds a hundredth of the data. Sessions begin when a test lets them. */
static void configure(struct node_config *config) {
    uint64_t data = (uint64_t)keys_in_leaf * LEAVES * VALUE_BYTES;
    config->partition_count = 1;
    config->read_repair = false;
    config->hint_bytes_max = 0;
    config->anti_entropy_interval = config->scrub_interval = (struct duration){0};
    config->store.memtable_bytes = config->store.log_segment_bytes = data / 8;
    config->store.cache_bytes = data / 100;
}

static void run(struct small_cluster *cluster, uint64_t seconds) {
    small_cluster_run(cluster, duration_of_seconds(seconds));
}

static void converge(struct small_cluster *cluster) {
    for (uint32_t i = 0; i < 600 && (i == 0 || !small_cluster_has_converged(cluster)); i++)
        small_cluster_run(cluster, duration_of_milliseconds(100));
    run(cluster, 1);
}

/* After a write a store surveys its dead bytes, at the same cost for any size, but at most every 30
 * seconds while little changes. The tests count between two surveys. */
static void let_stores_rest(struct small_cluster *cluster) {
    run(cluster, 300);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "other", "1", NULL), "+OK");
    run(cluster, 3);
    (void)small_cluster_take_reads(cluster);
}

/* Returns the next key in the leaf. */
static const char *find_key(uint32_t leaf, uint32_t *number) {
    static char key[KEY_SIZE] = "key:";
    do {
        ++*number;
        for (uint32_t i = 0; i < 7; i++)
            key[4 + i] = (char)('a' + (*number >> 4 * i & 15));
    } while (merkle_leaf_of_key(bytes_of_text(key)) != leaf);
    return key;
}

static void write_keys(struct small_cluster *cluster, uint32_t in_each_leaf, const char *mark) {
    char value[VALUE_BYTES + 1] = {0};
    struct prng prng;
    prng_init(&prng, 1, in_each_leaf);
    for (uint32_t leaf = 0; leaf < LEAVES; leaf++) {
        for (uint32_t i = 0, number = 0; i < in_each_leaf; i++) {
            for (int at = snprintf(value, sizeof value, "%s", mark); at < VALUE_BYTES; at++)
                value[at] = (char)('0' + prng_u64(&prng) % 64);
            const char *key = find_key(leaf, &number);
            assert_string_equal(small_cluster_ask(cluster, 0, "SET", key, value, NULL), "+OK");
        }
    }
}

/* One node has missed an overwrite in each leaf. */
static struct small_cluster *create(uint32_t keys) {
    keys_in_leaf = keys;
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = NODES, .n = 3, .r = 2, .w = 2, .configure = configure});
    small_cluster_start_all(cluster);
    write_keys(cluster, keys, "old");
    run(cluster, 10);
    small_cluster_cut(cluster, 0, BEHIND);
    write_keys(cluster, 1, "missed value");
    run(cluster, 10);
    small_cluster_join(cluster, 0, BEHIND);
    for (uint32_t node = 0; node < NODES; node++) /* A checkpoint empties the memtable. */
        assert_true(*small_cluster_ask(cluster, node, "SAVE", NULL) != '-');
    let_stores_rest(cluster);
    assert_false(small_cluster_has_converged(cluster));
    return cluster;
}

static void allow_sessions(struct small_cluster *cluster, uint32_t number) {
    struct node *node = small_cluster_node(cluster, number);
    node->config.anti_entropy_interval = duration_of_seconds(10);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member))
            exchange_kick(node, member);
    }
}

/* The limits are for a hundred keys. */
static void expect_cost(struct small_cluster *cluster, const char *work, uint64_t keys,
                        struct small_reads most) {
    struct small_reads reads = small_cluster_take_reads(cluster);
    print_message("%u keys in a leaf: %.2f reads and %.0f bytes for each %s key\n", keys_in_leaf,
                  (double)reads.count / (double)keys, (double)reads.bytes / (double)keys, work);
    assert_true(small_cluster_has_converged(cluster));
    assert_in_range(reads.count * 100 / keys, 1, most.count);
    assert_in_range(reads.bytes * 100 / keys, VALUE_BYTES * 75, most.bytes);
}

static void reads_follow_the_keys_that_are_repaired_scrubbed_or_moved(void **state) {
    (void)state;
    for (uint64_t keys = SMALL; keys <= LARGE; keys *= 10) {
        struct small_cluster *cluster = create((uint32_t)keys);
        for (uint32_t node = 0; node < NODES; node++)
            allow_sessions(cluster, node);
        converge(cluster);
        expect_cost(cluster, "repaired", LEAVES, (struct small_reads){10000, 50000UL * KIB});

        /* A scrub reads each value for the trees, and then again past the caches. */
        let_stores_rest(cluster);
        assert_string_equal(small_cluster_ask(cluster, 0, "CLUSTER", "SCRUB", NULL), "+OK");
        run(cluster, 20);
        assert_int_equal(small_cluster_figures(cluster, 0).scrubs, 1);
        expect_cost(cluster, "scrubbed", keys * LEAVES, (struct small_reads){225, 250UL * KIB});

        small_cluster_crash(cluster, BEHIND, LOSE_DISK);
        small_cluster_start(cluster, BEHIND);
        converge(cluster);
        expect_cost(cluster, "moved", keys * LEAVES, (struct small_reads){125, 150UL * KIB});
        small_cluster_destroy(cluster);
    }
}

static void a_recount_reads_no_values(void **state) {
    (void)state;
    struct small_cluster *cluster = create(SMALL);
    healing_recount_all(small_cluster_node(cluster, 0));
    run(cluster, 1);
    assert_int_equal(small_cluster_node(cluster, 0)->replica->recount.left, 0);
    assert_in_range(small_cluster_take_reads(cluster).bytes, 1, SMALL * LEAVES * VALUE_BYTES / 8);
    small_cluster_destroy(cluster);
}

/* A node that read the old value would find that it is corrupt. */
static void an_overwrite_reads_no_value(void **state) {
    (void)state;
    struct small_cluster *cluster = create(SMALL);
    for (uint32_t node = 0; node < BEHIND; node++)
        small_cluster_damage_text(cluster, node, "missed value");
    write_keys(cluster, 1, "new");
    run(cluster, 1);
    for (uint32_t node = 0; node < BEHIND; node++) {
        struct store_figures figures;
        store_figures(small_cluster_node(cluster, node)->store, &figures);
        assert_int_equal(figures.damages_found, 0);
    }
    assert_true(small_cluster_has_converged(cluster));
    small_cluster_destroy(cluster);
}

/* A write with an empty context becomes a sibling, where it is minted and where it is merged. */
static void a_value_that_outlives_a_write_stays_whole(void **state) {
    (void)state;
    struct small_cluster *cluster = create(SMALL);
    const char *key = find_key(0, &(uint32_t){0});
    assert_true(*small_cluster_ask(cluster, 0, "DSET", key, "", "sibling", NULL) != '-');
    for (uint32_t node = 0; node < NODES; node++)
        assert_non_null(
            strstr(small_cluster_ask(cluster, node, "DLOCAL", key, NULL), "missed value"));
    key = find_key(1, &(uint32_t){0});
    assert_true(*small_cluster_ask(cluster, BEHIND, "DSET", key, "", "sibling", NULL) != '-');
    assert_non_null(strstr(small_cluster_ask(cluster, 0, "DLOCAL", key, NULL), "missed value"));
    small_cluster_destroy(cluster);
}

static void expect_missed_values(struct small_cluster *cluster) {
    for (uint32_t i = 0; i < NODES * LEAVES; i++) {
        const char *key = find_key(i % LEAVES, &(uint32_t){0});
        assert_non_null(
            strstr(small_cluster_ask(cluster, i / LEAVES, "DLOCAL", key, NULL), "missed value"));
    }
    small_cluster_destroy(cluster);
}

static void leaves_that_outgrow_the_notes_are_fetched_and_pushed(void **state) {
    (void)state;
    for (uint32_t initiator = 1; initiator <= BEHIND; initiator++) {
        struct small_cluster *cluster = create(SMALL);
        for (uint32_t node = 0; node < NODES; node++)
            small_cluster_node(cluster, node)->budget.bytes_max = 512UL * KIB;
        assert_in_range(leaf_walk_keys_max(small_cluster_node(cluster, 0)), 1, SMALL / 4);
        allow_sessions(cluster, initiator);
        converge(cluster);
        assert_in_range(small_cluster_take_reads(cluster).count, 1, SMALL * LEAVES / 2);
        expect_missed_values(cluster);
    }
}

/* The summary is intact, so only the load finds the damage. */
static void a_value_that_is_corrupt_when_loaded_comes_from_the_third_replica(void **state) {
    (void)state;
    struct small_cluster *cluster = create(SMALL);
    small_cluster_damage_text(cluster, 0, "missed value");
    small_cluster_cut(cluster, 1, BEHIND);
    allow_sessions(cluster, BEHIND);
    run(cluster, 60);
    struct store_figures figures;
    store_figures(small_cluster_node(cluster, 0)->store, &figures);
    assert_int_equal(figures.damages_healed, 1);
    expect_missed_values(cluster);
}

/* Lets the node's disk complete one read every ten seconds. */
static void read_slowly(struct small_cluster *cluster, uint32_t node, uint32_t seconds) {
    for (uint32_t i = 0; i < seconds; i += 10) {
        small_cluster_hold_files(cluster, node, FILE_TABLE, false);
        small_cluster_run_events(cluster, 1);
        small_cluster_hold_files(cluster, node, FILE_TABLE, true);
        run(cluster, 10);
    }
}

static void a_session_times_out_only_when_a_disk_stops(void **state) {
    (void)state;
    for (uint32_t slow = 0; slow <= BEHIND; slow += BEHIND) {
        struct small_cluster *cluster = create(SMALL);
        struct node *node = small_cluster_node(cluster, BEHIND);
        small_cluster_cut(cluster, 1, BEHIND);
        allow_sessions(cluster, BEHIND);
        read_slowly(cluster, slow, 90);
        assert_int_equal(small_cluster_figures(cluster, BEHIND).tree_timeouts, 0);
        assert_int_equal(small_cluster_figures(cluster, BEHIND).trees_to_repair, 1);
        assert_int_equal(small_cluster_figures(cluster, BEHIND).leaves_to_repair, LEAVES);
        run(cluster, 80);
        assert_int_equal(small_cluster_figures(cluster, BEHIND).tree_timeouts, 1);
        assert_int_equal(exchange_at(node, small_cluster_node(cluster, 0)->self)->leaves_most,
                         EXCHANGE_LEAVES_FIRST / 2);
        small_cluster_hold_files(cluster, slow, FILE_TABLE, false);
        run(cluster, 30);
        assert_int_equal(small_cluster_figures(cluster, BEHIND).leaves_to_repair, 0);
        expect_missed_values(cluster);
    }
}

/* Four sessions find the same difference while the first one waits for its disk. */
static void a_tree_is_repaired_with_one_peer_at_a_time(void **state) {
    (void)state;
    struct small_cluster *cluster = create(SMALL);
    small_cluster_hold_files(cluster, BEHIND, FILE_TABLE, true);
    for (uint32_t node = 0; node < NODES; node++)
        allow_sessions(cluster, node);
    run(cluster, 22);
    uint64_t leaves = 0;
    for (uint32_t node = 0; node < NODES; node++)
        leaves += small_cluster_figures(cluster, node).leaves_to_repair;
    assert_int_equal(leaves, LEAVES);
    small_cluster_hold_files(cluster, BEHIND, FILE_TABLE, false);
    run(cluster, 10);
    expect_missed_values(cluster);
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(reads_follow_the_keys_that_are_repaired_scrubbed_or_moved),
        cmocka_unit_test(a_recount_reads_no_values),
        cmocka_unit_test(an_overwrite_reads_no_value),
        cmocka_unit_test(a_value_that_outlives_a_write_stays_whole),
        cmocka_unit_test(leaves_that_outgrow_the_notes_are_fetched_and_pushed),
        cmocka_unit_test(a_value_that_is_corrupt_when_loaded_comes_from_the_third_replica),
        cmocka_unit_test(a_session_times_out_only_when_a_disk_stops),
        cmocka_unit_test(a_tree_is_repaired_with_one_peer_at_a_time),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
