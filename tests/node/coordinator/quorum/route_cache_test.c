#include "engine/node/coordinator/quorum/route_cache.h"

#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/core/keyspaces.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { PARTITIONS = 64, ROUNDS = 5000 };

static void configure(struct node_config *config) {
    config->partition_count = PARTITIONS;
}

static struct small_cluster *create(void) {
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 5, .n = 3, .r = 2, .w = 2, .configure = configure});
    small_cluster_start_all(cluster);
    return cluster;
}

static void change_keyspaces(struct node *node, struct prng *prng) {
    struct keyspace_config configs[2] = {node->keyspaces[0].config, node->keyspaces[0].config};
    configs[0].prefix = bytes_of_text("");
    configs[1].prefix = bytes_of_text("a:");
    for (uint32_t i = 0; i < 2; i++) {
        configs[i].n = (uint8_t)prng_between(prng, 1, 3);
        configs[i].w = (uint8_t)prng_between(prng, 1, configs[i].n);
    }
    keyspaces_take_configured(node, configs, 2);
}

static void a_plan_from_the_cache_is_the_one_that_would_be_made(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    struct node *node = small_cluster_node(cluster, 0);
    struct route_cache cache = {0};
    struct prng prng;
    prng_init(&prng, 1, 1);
    for (uint32_t round = 0; round < ROUNDS; round++) {
        if (prng_chance(&prng, 1, 500))
            change_keyspaces(node, &prng);
        else if (prng_chance(&prng, 1, 500))
            first_placement_use(node, !node->layout.is_balanced, PLACEMENT_CERTAIN);
        struct wished_quorums wished = QUORUMS_OF_KEYSPACE;
        wished.needs_majority = prng_chance(&prng, 1, 8);
        if (prng_chance(&prng, 1, 4))
            wished.w = (uint8_t)prng_between(&prng, 3, 4);
        const struct keyspace *keyspace = &node->keyspaces[prng_below(&prng, node->keyspace_count)];
        struct placement place =
            placement_in(node, keyspace, (uint16_t)prng_below(&prng, PARTITIONS));
        const struct quorum *known =
            route_cache_plan(&cache, node, keyspace, place.partition, &wished);
        struct quorum fresh;
        assert_int_equal(known != NULL, route_plan(node, &place, &wished, &fresh));
        assert_true(known == NULL || quorum_equal(known, &fresh));
    }
    route_cache_deinit(&cache);
    small_cluster_destroy(cluster);
}

static void each_partition_is_soon_planned_no_more(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    const struct node *node = small_cluster_node(cluster, 0);
    struct route_cache cache = {0};
    for (uint32_t i = 0; i < ROUNDS; i++)
        assert_non_null(route_cache_plan(&cache, node, node->keyspaces, (uint16_t)(i % PARTITIONS),
                                         &QUORUMS_OF_KEYSPACE));
    assert_int_equal(cache.place_count, PARTITIONS);
    assert_int_equal(cache.misses, PARTITIONS);
    route_cache_deinit(&cache);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_plan_from_the_cache_is_the_one_that_would_be_made),
        cmocka_unit_test(each_partition_is_soon_planned_no_more),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
