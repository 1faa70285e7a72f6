/* A node that has lost its own state serves no key until it is confirmed. What founders and
 * restored nodes may write is in write_floor_test.c. */
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

enum { LARGE = 10, KEYS = 100, KEY_SIZE = 16 };

/* One block for each record, so that damage takes no other. */
static void small_blocks(struct node_config *config) {
    config->store.block_bytes = 64;
    config->placement = FOUNDING_AUTO;
}

static void named_ring(struct node_config *config) {
    small_blocks(config);
    config->placement = FOUNDING_RING;
}

static void named_balanced(struct node_config *config) {
    small_blocks(config);
    config->placement = FOUNDING_BALANCED;
}

static struct small_cluster *create(uint32_t nodes, uint8_t n, uint8_t w,
                                    void (*configure)(struct node_config *config)) {
    return small_cluster_create(&(struct small_cluster_options){
        .nodes = nodes, .n = n, .r = 1, .w = w, .sync = STORE_SYNC_ALWAYS, .configure = configure});
}

static void start(struct small_cluster *cluster, uint32_t node) {
    small_cluster_start(cluster, node);
    small_cluster_run(cluster, duration_of_seconds(3));
}

static const char *key_of(uint32_t number, char key[KEY_SIZE]) {
    (void)snprintf(key, KEY_SIZE, "key:%u", number);
    return key;
}

static void write_keys(struct small_cluster *cluster) {
    char key[KEY_SIZE];
    for (uint32_t i = 0; i < KEYS; i++)
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", key_of(i, key), "v", NULL), "+OK");
}

/* No key may read as absent. */
static uint32_t count_served(struct small_cluster *cluster) {
    char key[KEY_SIZE];
    uint32_t served = 0;
    for (uint32_t i = 0; i < KEYS; i++) {
        const char *reply = small_cluster_ask(cluster, 0, "GET", key_of(i, key), NULL);
        if (reply[0] != '-')
            assert_string_equal(reply, "v");
        served += reply[0] != '-';
    }
    return served;
}

static void a_damaged_record_counts_as_an_empty_disk(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3, 3, 1, small_blocks);
    small_cluster_start_all(cluster);
    write_keys(cluster);
    for (uint32_t node = 0; node < 3; node++)
        small_cluster_stop(cluster, node);
    small_cluster_damage_text(cluster, 0, "layout");
    start(cluster, 0);
    assert_int_equal(count_served(cluster), 0);
    assert_non_null(strstr(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "-UNAVAILABLE"));
    start(cluster, 1);
    assert_int_equal(count_served(cluster), KEYS);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    small_cluster_destroy(cluster);
}

/* The fourth founder never starts. After its restart, `second` has not met `third`. */
static void an_unconfirmed_replica_counts_for_no_quorum(void **state) {
    (void)state;
    struct small_cluster *cluster = create(4, 3, 2, NULL);
    small_cluster_start_all(cluster);
    uint32_t first = small_cluster_owner(cluster, "k", 0);
    uint32_t second = small_cluster_owner(cluster, "k", 1);
    uint32_t third = small_cluster_owner(cluster, "k", 2);
    for (uint32_t node = 0; node < 4; node++)
        small_cluster_crash(cluster, node, LOSE_DISK);
    start(cluster, first);
    start(cluster, second);
    start(cluster, third);
    small_cluster_stop(cluster, third);
    assert_string_equal(small_cluster_ask(cluster, first, "SET", "k", "v", NULL), "+OK");
    small_cluster_stop(cluster, second);
    start(cluster, second);
    assert_true(begins_with(small_cluster_ask(cluster, first, "SET", "k", "w", NULL), "-INDOUBT"));
    small_cluster_destroy(cluster);
}

/* Node 1 has met a later life of node 0, and is unconfirmed itself. */
static void a_node_that_is_told_of_its_old_disk_is_unconfirmed(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3, 3, 1, NULL);
    small_cluster_start_all(cluster);
    for (uint32_t node = 0; node < 3; node++)
        small_cluster_stop(cluster, node);
    small_cluster_save_disk(cluster, 0);
    for (uint32_t node = 0; node < 2; node++) {
        small_cluster_start(cluster, node);
        small_cluster_crash(cluster, node, LOSE_DISK);
    }
    start(cluster, 0);
    start(cluster, 1);
    small_cluster_stop(cluster, 0);
    small_cluster_restore_disk(cluster, 0);
    start(cluster, 0);
    assert_non_null(strstr(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "-UNAVAILABLE"));
    start(cluster, 2);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    small_cluster_destroy(cluster);
}

static void restart_all(struct small_cluster *cluster, uint32_t count,
                        void (*configure)(struct node_config *config)) {
    for (uint32_t node = 0; node < count; node++) {
        small_cluster_stop(cluster, node);
        small_cluster_configure(cluster, node, configure);
        small_cluster_start(cluster, node);
    }
    small_cluster_run(cluster, duration_of_seconds(10));
}

/* All nodes but the last lose the layout, and start with `placement: auto`. The last is down. */
static struct small_cluster *lose_layouts(void (*born_with)(struct node_config *config)) {
    struct small_cluster *cluster = create(LARGE, 2, 2, born_with);
    small_cluster_start_all(cluster);
    write_keys(cluster);
    for (uint32_t node = 0; node < LARGE; node++)
        small_cluster_stop(cluster, node);
    for (uint32_t node = 0; node < LARGE - 1; node++) {
        small_cluster_damage_text(cluster, node, "layout");
        small_cluster_configure(cluster, node, small_blocks);
        small_cluster_start(cluster, node);
    }
    small_cluster_run(cluster, duration_of_seconds(3));
    return cluster;
}

static void (*const PLACEMENTS[])(struct node_config *config) = {named_ring, named_balanced};

static void one_intact_disk_tells_all_others_the_placement(void **state) {
    (void)state;
    for (uint32_t i = 0; i < 2; i++) {
        struct small_cluster *cluster = lose_layouts(PLACEMENTS[i]);
        assert_int_equal(count_served(cluster), 0);
        start(cluster, LARGE - 1);
        small_cluster_run(cluster, duration_of_seconds(10));
        assert_int_equal(count_served(cluster), KEYS);
        small_cluster_destroy(cluster);
    }
}

static void nodes_that_have_all_lost_the_placement_wait_until_their_files_name_it(void **state) {
    (void)state;
    for (uint32_t i = 0; i < 2; i++) {
        struct small_cluster *cluster = lose_layouts(PLACEMENTS[i]);
        small_cluster_configure(cluster, LARGE - 1, small_blocks);
        small_cluster_start(cluster, LARGE - 1);
        small_cluster_crash(cluster, LARGE - 1, LOSE_DISK);
        small_cluster_start(cluster, LARGE - 1);
        restart_all(cluster, LARGE - 1, small_blocks);
        assert_int_equal(count_served(cluster), 0);
        assert_non_null(strstr(small_cluster_ask(cluster, 0, "INFO", "replication", NULL),
                               "placement_warning:" FIRST_PLACEMENT_LOST));
        restart_all(cluster, LARGE, PLACEMENTS[i]);
        assert_int_equal(count_served(cluster), KEYS);
        small_cluster_destroy(cluster);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_damaged_record_counts_as_an_empty_disk),
        cmocka_unit_test(an_unconfirmed_replica_counts_for_no_quorum),
        cmocka_unit_test(a_node_that_is_told_of_its_old_disk_is_unconfirmed),
        cmocka_unit_test(one_intact_disk_tells_all_others_the_placement),
        cmocka_unit_test(nodes_that_have_all_lost_the_placement_wait_until_their_files_name_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
