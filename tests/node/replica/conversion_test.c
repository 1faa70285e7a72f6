/* The conversion of objects in format 1 survives a loss of power at any point. */
#include "engine/data/entry_key.h"
#include "engine/data/node_record.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

enum { KEYS = 24, DELETED_EVERY = 4, KEY_SIZE = 16 };

static const char *key_of(uint32_t number, char key[KEY_SIZE]) {
    (void)snprintf(key, KEY_SIZE, "k%u", number);
    return key;
}

/* One sibling of actor 5: a tombstone, or the key as its value. It is in no Merkle leaf. */
static void put_old_object(struct small_cluster *cluster, struct bytes key, bool is_deleted) {
    struct placement place = placement_of(small_cluster_node(cluster, 0), key);
    struct buffer entry = {0}, object = {0};
    entry_key_encode(
        &(struct entry_key){
            .space = ENTRY_DATA, .partition = place.partition, .leaf = place.leaf, .key = key},
        &entry);
    static const uint8_t HEAD[] = {OBJECT_VERSION_OF_0_1, 1, 5, 0, 0, 0, 0, 0, 0, 0, 1, 1, 0, 1};
    buffer_append(&object, bytes_of(HEAD, sizeof HEAD));
    buffer_put_u64(&object, 1 << TIMESTAMP_LOGICAL_BITS);
    buffer_put_u8(&object, is_deleted ? SIBLING_BLIND | SIBLING_TOMBSTONE : SIBLING_BLIND);
    if (!is_deleted)
        buffer_put_bytes(&object, key);
    small_cluster_put_entry(cluster, 0, buffer_bytes(&entry), buffer_bytes(&object));
    buffer_deinit(&entry);
    buffer_deinit(&object);
}

static void collect_tombstones(struct node_config *config) {
    config->anti_entropy_interval = duration_of_seconds(1);
}

static struct small_cluster *stopped_with_old_data(void) {
    struct small_cluster_options options = {
        .nodes = 1, .n = 1, .r = 1, .w = 1, .configure = collect_tombstones};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    struct buffer converted = {0};
    char key[KEY_SIZE];
    node_record_key(NODE_RECORD_CONVERTED, &converted);
    small_cluster_put_entry(cluster, 0, buffer_bytes(&converted), (struct bytes){0});
    buffer_deinit(&converted);
    for (uint32_t i = 0; i < KEYS; i++)
        put_old_object(cluster, bytes_of_text(key_of(i, key)), i % DELETED_EVERY == 0);
    small_cluster_stop(cluster, 0);
    return cluster;
}

static void assert_is_current(void *context, const struct store_entry *entry) {
    (void)context;
    if (entry->key.data[0] == ENTRY_DATA)
        assert_int_equal(object_format(entry->value), OBJECT_VERSION);
}

static void assert_converts(struct small_cluster *cluster) {
    char key[KEY_SIZE];
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(60));
    assert_int_equal(small_cluster_figures(cluster, 0).partitions_to_convert, 0);
    assert_true(small_cluster_scan(cluster, 0, assert_is_current, NULL));
    struct small_stock stock = small_cluster_audit(cluster, 0);
    assert_int_equal(stock.keys, KEYS - KEYS / DELETED_EVERY);
    assert_int_equal(stock.tombstones, 0);
    for (uint32_t i = 0; i < KEYS; i++) {
        const char *value = small_cluster_ask(cluster, 0, "GET", key_of(i, key), NULL);
        assert_string_equal(value, i % DELETED_EVERY == 0 ? "(nil)" : key);
    }
}

static void a_conversion_survives_a_crash_after_every_partition(void **state) {
    (void)state;
    static const enum crash_mode MODES[] = {KEEP_WRITTEN, LOSE_UNSYNCED};
    uint32_t crashes_within = 0;
    bool is_over = false;
    for (uint32_t microseconds = 0; !is_over; microseconds++) {
        for (size_t mode = 0; mode < sizeof MODES / sizeof MODES[0]; mode++) {
            struct small_cluster *cluster = stopped_with_old_data();
            small_cluster_start(cluster, 0);
            small_cluster_run(cluster, duration_of_microseconds(microseconds));
            const struct node *node = small_cluster_node(cluster, 0);
            is_over = node->phase == NODE_SERVING && !node->replica->conversion.is_due;
            crashes_within += !is_over && node->replica->conversion.rewritten > 0;
            small_cluster_crash(cluster, 0, MODES[mode]);
            assert_converts(cluster);
            small_cluster_destroy(cluster);
        }
    }
    assert_true(crashes_within >= KEYS / 2);
}

static void small_blocks(struct node_config *config) {
    config->store.block_bytes = 256;
}

/* Newer values lie in a damaged block, and objects in the old format in the table beneath it. */
static void a_conversion_does_not_bring_back_what_a_lost_value_had_replaced(void **state) {
    (void)state;
    static const char NEWER[] = "a newer value of some length, so that a block has few of them";
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 1, .n = 1, .r = 1, .w = 1, .configure = small_blocks});
    struct buffer converted = {0};
    char key[KEY_SIZE];
    small_cluster_start_all(cluster);
    for (uint32_t i = 0; i < KEYS; i++)
        put_old_object(cluster, bytes_of_text(key_of(i, key)), false);
    small_cluster_stop(cluster, 0);
    small_cluster_start_all(cluster);
    for (uint32_t i = 0; i < KEYS; i++)
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", key_of(i, key), NEWER, NULL),
                            "+OK");
    node_record_key(NODE_RECORD_CONVERTED, &converted);
    small_cluster_put_entry(cluster, 0, buffer_bytes(&converted), (struct bytes){0});
    buffer_deinit(&converted);
    small_cluster_stop(cluster, 0);
    small_cluster_damage_text(cluster, 0, "some length");
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_int_equal(small_cluster_figures(cluster, 0).partitions_to_convert, 0);
    uint32_t refused = 0;
    for (uint32_t i = 0; i < KEYS; i++) {
        const char *reply = small_cluster_ask(cluster, 0, "GET", key_of(i, key), NULL);
        refused += reply[0] == '-';
        if (reply[0] != '-')
            assert_string_equal(reply, NEWER);
    }
    assert_in_range(refused, 1, KEYS / 2);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_conversion_survives_a_crash_after_every_partition),
        cmocka_unit_test(a_conversion_does_not_bring_back_what_a_lost_value_had_replaced),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
