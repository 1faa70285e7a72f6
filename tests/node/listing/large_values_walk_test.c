/* A walk that shows no value reads none, once the cluster's version allows summaries. */
#include "engine/data/stored_formats.h"
#include "engine/node/core/core.h"
#include "tests/node/support/whole/small_lines.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

enum { KEYS = 200, VALUE_BYTES = 3000 };

static void configure(struct node_config *config) {
    static struct keyspace_config keyspace;
    keyspace = keyspace_config_default();
    assert_true(keyspace_config_read(&keyspace, &(struct keyspace_texts){.linearizable = "true"},
                                     &(struct setting_problem){0}));
    config->keyspaces = &keyspace;
    config->keyspace_count = 1;
    config->store.memtable_bytes = 128 << 10;
    config->store.block_bytes = 4 << 10;
}

static uint64_t blocks_used(struct small_cluster *cluster) {
    struct store_figures figures;
    store_figures(small_cluster_node(cluster, 0)->store, &figures);
    return figures.cache_hits + figures.cache_misses;
}

static uint64_t blocks_of_walks(void) {
    static char value[VALUE_BYTES + 1];
    memset(value, 'v', VALUE_BYTES);
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 3, .n = 3, .r = 2, .w = 2, .configure = configure});
    small_cluster_start_all(cluster);
    assert_string_equal(small_cluster_ask(cluster, 0, "HSET", "hash", "f", value, NULL), ":1");
    assert_string_equal(small_cluster_ask(cluster, 0, "SETEX", "brief", "1", value, NULL), "+OK");
    for (uint32_t i = 1; i < KEYS; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "k%u", i);
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", key, value, NULL), "+OK");
    }
    small_cluster_run(cluster, duration_of_seconds(2));
    uint64_t before = blocks_used(cluster);
    ASSERT_REPLY(cluster, 0, "DBSIZE", ":200");
    ASSERT_REPLY(cluster, 0, "SCAN 0 COUNT 1000 TYPE hash HELD", "[0, [hash]]");
    uint64_t used = blocks_used(cluster) - before;
    assert_string_equal(small_cluster_ask(cluster, 0, "GET", "k1", NULL), value);
    small_cluster_destroy(cluster);
    return used;
}

static void walks_know_types_and_deadlines_without_the_values(void **state) {
    (void)state;
    assert_in_range(blocks_of_walks(), 1, KEYS / 4);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(walks_know_types_and_deadlines_without_the_values),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
