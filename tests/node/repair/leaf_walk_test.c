/* A walk over the entries of Merkle leaves, in a store that goes on to change. */
#include "engine/data/merkle.h"
#include "engine/node/repair/leaf_walk.h"
#include "engine/node/replica/trees.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { KEYS = 600, WAITER = 1 };

static void one_partition(struct node_config *config) {
    config->partition_count = 1;
}

static void set(struct small_cluster *cluster, const char *kind, uint32_t number) {
    char key[24];
    (void)snprintf(key, sizeof key, "%s:%u", kind, number);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", key, "value", NULL), "+OK");
}

/* A leaf that was written behind the walk is verified before the walk goes on. */
static enum store_status next(struct small_cluster *cluster, struct leaf_walk *walk,
                              struct leaf_entry *entry) {
    enum store_status status = STORE_NEED_BLOCK;
    for (uint32_t i = 0; i < MERKLE_LEAVES && status == STORE_NEED_BLOCK; i++) {
        small_cluster_run(cluster, duration_of_seconds(i > 0));
        status = leaf_walk_entry(small_cluster_node(cluster, 0), walk, WAITER, entry);
    }
    return status;
}

/* Whoever walks stops at each entry once, and others write meanwhile. */
static void a_walk_shows_each_entry_once_although_others_come_in(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 1, .n = 1, .r = 1, .w = 1, .configure = one_partition});
    small_cluster_start_all(cluster);
    for (uint32_t i = 0; i < KEYS; i++)
        set(cluster, "old", i);
    uint32_t leaves[MERKLE_LEAVES], found = 0, new = 0;
    for (uint32_t i = 0; i < MERKLE_LEAVES; i++)
        leaves[i] = i;
    struct leaf_walk walk = {0};
    struct leaf_entry entry;
    leaf_walk_begin(&walk, leaves, MERKLE_LEAVES);
    while (next(cluster, &walk, &entry) == STORE_OK) {
        set(cluster, "young", new ++);
        assert_int_equal(next(cluster, &walk, &entry), STORE_OK);
        found += entry.key.data[0] == 'o';
        leaf_walk_pass(&walk, &entry);
    }
    assert_int_equal(found, KEYS);
    leaf_walk_deinit(&walk);
    small_cluster_destroy(cluster);
}

static void a_walk_that_begins_anew_has_digests_again(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 1, .n = 1, .r = 1, .w = 1, .configure = one_partition});
    small_cluster_start_all(cluster);
    set(cluster, "old", 0);
    uint32_t leaf = merkle_leaf_of_key(bytes_of_text("old:0"));
    struct leaf_walk walk = {.omits_digests = true};
    struct leaf_entry entry;
    struct node *node = small_cluster_node(cluster, 0);
    leaf_walk_begin(&walk, &leaf, 1);
    assert_int_equal(leaf_walk_entry(node, &walk, WAITER, &entry), STORE_OK);
    assert_int_equal(entry.digest, tree_leaves(node, 0)[leaf]);
    leaf_walk_deinit(&walk);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_walk_shows_each_entry_once_although_others_come_in),
        cmocka_unit_test(a_walk_that_begins_anew_has_digests_again),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
