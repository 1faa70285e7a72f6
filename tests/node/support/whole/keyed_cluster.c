#include "tests/node/support/whole/keyed_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

struct keyspace_config keyed_cluster_keyspaces[2];
static uint32_t keyspace_count;

void keyed_cluster_use_keyspaces(struct node_config *config) {
    config->keyspaces = keyed_cluster_keyspaces;
    config->keyspace_count = keyspace_count;
}

void keyed_cluster_with_exchanges(struct node_config *config) {
    config->anti_entropy_interval = duration_of_seconds(1);
    config->read_repair = false;
    keyed_cluster_use_keyspaces(config);
}

void keyed_cluster_set_keyspaces(uint8_t n, const char *prefix, uint8_t prefix_n) {
    keyspace_count = prefix == NULL ? 1 : 2;
    keyed_cluster_keyspaces[0] = small_cluster_unsynced_keyspace();
    keyed_cluster_keyspaces[0].n = n;
    keyed_cluster_keyspaces[0].r = keyed_cluster_keyspaces[0].w = (uint8_t)(n / 2 + 1);
    if (prefix == NULL)
        return;
    keyed_cluster_keyspaces[1] = keyed_cluster_keyspaces[0];
    keyed_cluster_keyspaces[1].name = keyed_cluster_keyspaces[1].prefix = bytes_of_text(prefix);
    keyed_cluster_keyspaces[1].n = prefix_n;
    keyed_cluster_keyspaces[1].r = keyed_cluster_keyspaces[1].w = (uint8_t)(prefix_n / 2 + 1);
}

struct small_cluster *keyed_cluster_create(uint32_t nodes) {
    struct small_cluster_options options = {.nodes = nodes,
                                            .n = 1,
                                            .r = 1,
                                            .w = 1,
                                            .sloppy = true,
                                            .configure = keyed_cluster_with_exchanges};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}

void keyed_cluster_set_keys(struct small_cluster *cluster, uint32_t from, uint32_t to) {
    for (uint32_t i = from; i < to; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "%s%u", i % 2 == 0 ? "cart:" : "key:", i);
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", key, "v", NULL), "+OK");
    }
}

uint32_t keyed_cluster_count_keys(struct small_cluster *cluster, uint32_t node, uint32_t to) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < to; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "%s%u", i % 2 == 0 ? "cart:" : "key:", i);
        count += strcmp(small_cluster_ask(cluster, node, "GET", key, NULL), "v") == 0;
    }
    return count;
}

void keyed_cluster_expect_all(struct small_cluster *cluster, uint32_t nodes, uint32_t keys) {
    for (uint32_t i = 0; i < nodes; i++)
        assert_int_equal(keyed_cluster_count_keys(cluster, i, keys), keys);
    assert_true(small_cluster_has_converged(cluster));
}

void keyed_cluster_other_partitions(struct node_config *config) {
    config->partition_count = 32;
}

void keyed_cluster_first_settings(struct node_config *config) {
    config->partition_count = 16;
    config->vnodes = 16;
}
