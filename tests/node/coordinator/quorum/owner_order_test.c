#include "engine/node/coordinator/quorum/owner_order.h"

#include "engine/node/core/core.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

enum { NODES = 5, PARTITIONS = 64 };
enum centre_number { ARBITER, EU, US, CENTRES };

static const char *const NAMES[CENTRES] = {"arbiter", "eu", "us"};
static const enum centre_number CENTRE_OF[NODES] = {ARBITER, EU, EU, US, US};

static struct member_config members[NODES];
static struct keyspace_config keyspace;
static const char *home;
static uint32_t version;

static void configure(struct node_config *config) {
    struct keyspace_texts texts = {.n = "{arbiter: 1, eu: 2, us: 2}", .home = home};
    memcpy(members, config->members, sizeof members);
    for (uint32_t i = 0; i < NODES; i++)
        members[i].datacentre = bytes_of_text(NAMES[CENTRE_OF[i]]);
    keyspace = keyspace_config_default();
    assert_true(keyspace_config_read(&keyspace, &texts, &(struct setting_problem){0}));
    config->members = members;
    config->keyspaces = &keyspace;
    config->partition_count = PARTITIONS;
    config->protocol_newest = version;
}

static struct owner_order order_on(struct small_cluster *cluster, uint32_t asked,
                                   uint16_t partition) {
    const struct node *node = small_cluster_node(cluster, asked);
    return owner_order_of(node, node->keyspaces, partition);
}

/* Counts the partitions that each data centre owns first, and demands that all nodes agree. */
static void count_first(const char *with_home, uint32_t with_version, uint32_t counts[CENTRES]) {
    struct small_cluster_options options = {
        .nodes = NODES, .n = 3, .r = 2, .w = 2, .configure = configure};
    home = with_home;
    version = with_version;
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    for (uint16_t partition = 0; partition < (uint16_t)PARTITIONS; partition++) {
        struct owner_order order = order_on(cluster, 0, partition);
        uint32_t seen = 0;
        for (uint32_t i = 0; i < NODES; i++) {
            seen |= 1U << order.members[i];
            assert_memory_equal(order_on(cluster, i, partition).members, order.members,
                                NODES * sizeof *order.members);
        }
        assert_int_equal(seen, (1U << NODES) - 1);
        struct bytes first = small_cluster_node(cluster, 0)->members[order.members[0]].datacentre;
        for (uint32_t i = 0; i < CENTRES; i++)
            counts[i] += bytes_equal(first, bytes_of_text(NAMES[i]));
    }
    small_cluster_destroy(cluster);
}

static void equal_data_centres_share_the_keys_and_a_tie_breaker_has_none(void **state) {
    (void)state;
    uint32_t counts[CENTRES] = {0};
    count_first(NULL, PROTOCOL_DEFAULTS, counts);
    assert_int_equal(counts[ARBITER], 0);
    assert_in_range(counts[US], PARTITIONS / 3, 2 * PARTITIONS / 3);
}

static void the_home_has_all_however_few_its_replicas_are(void **state) {
    (void)state;
    for (uint32_t i = 0; i < CENTRES; i++) {
        uint32_t counts[CENTRES] = {0};
        count_first(NAMES[i], PROTOCOL_DEFAULTS, counts);
        assert_int_equal(counts[i], PARTITIONS);
    }
}

static void an_older_cluster_goes_by_the_preference_list(void **state) {
    (void)state;
    uint32_t counts[CENTRES] = {0};
    count_first(NULL, PROTOCOL_DIRECTORIES, counts);
    assert_int_equal(counts[ARBITER], PARTITIONS);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(equal_data_centres_share_the_keys_and_a_tie_breaker_has_none),
        cmocka_unit_test(the_home_has_all_however_few_its_replicas_are),
        cmocka_unit_test(an_older_cluster_goes_by_the_preference_list),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
