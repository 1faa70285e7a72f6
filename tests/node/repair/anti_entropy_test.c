/* Comparing trees: pages, several keyspaces, stores that must be read from disk; and what blind
 * writes on both sides of a partition come to. */
#include "engine/base/memory.h"
#include "engine/node/core/core.h"
#include "engine/node/repair/tree_payload.h"
#include "engine/node/repair/tree_reply.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/repair_cluster.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { KEYS = 1600 };

static struct keyspace_config keyspaces[3];

static void one_partition(struct node_config *config) {
    config->partition_count = 1;
    config->read_repair = false;
}

static void tiny_stores(struct node_config *config) {
    one_partition(config);
    config->store.memtable_bytes = 4096;
    config->store.cache_bytes = 8192;
    config->store.block_bytes = 256;
    config->store.table_bytes = 8192;
    config->store.log_segment_bytes = 8192;
}

static void little_memory(struct node_config *config) {
    one_partition(config);
    config->memory_bytes_max = 16 << 20;
    config->clients_max = 100;
    config->client_output_bytes_max = config->peer_output_bytes_max = 4 << 20;
    config->anti_entropy_interval = duration_of_milliseconds(0);
}

static void three_keyspaces(struct node_config *config) {
    static const char *const PREFIXES[] = {"", "two:", "one:"};
    for (uint32_t i = 0; i < 3; i++) {
        keyspaces[i] = small_cluster_unsynced_keyspace();
        keyspaces[i].name = bytes_of_text(PREFIXES[i]);
        keyspaces[i].prefix = bytes_of_text(PREFIXES[i]);
        keyspaces[i].n = (uint8_t)(3 - i);
        keyspaces[i].r = keyspaces[i].w = 1;
        keyspaces[i].sloppy = false;
    }
    config->keyspaces = keyspaces;
    config->keyspace_count = 3;
    config->read_repair = false;
    config->anti_entropy_interval = duration_of_milliseconds(200);
}

/* The other one only answers. */
static void n0_alone_asks(struct node_config *config) {
    bool asks = bytes_equal(config->name, bytes_of_text("n0"));
    one_partition(config);
    config->anti_entropy_interval = duration_of_milliseconds(asks ? 200 : 0);
}

static struct small_cluster *create(uint32_t nodes, bool sloppy,
                                    void (*configure)(struct node_config *config)) {
    struct small_cluster_options options = {
        .nodes = nodes, .n = 3, .r = 1, .w = 1, .sloppy = sloppy, .configure = configure};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}

static void fill(struct small_cluster *cluster, uint32_t keys, const char *value) {
    for (uint32_t i = 0; i < keys; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "key:%u", i);
        assert_string_equal(small_cluster_ask(cluster, i % 2, "SET", key, value, NULL), "+OK");
    }
}

static void fills_a_wiped_replica(void (*configure)(struct node_config *config), uint32_t keys,
                                  uint32_t value_size) {
    struct small_cluster *cluster = create(3, false, configure);
    char *value = memory_allocate(value_size + 1);
    memset(value, 'v', value_size);
    value[value_size] = 0;
    fill(cluster, keys, value);
    memory_release(value);
    small_cluster_crash(cluster, 2, LOSE_DISK);
    small_cluster_start(cluster, 2);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_true(small_cluster_has_converged(cluster));
    char held[16];
    (void)snprintf(held, sizeof held, ":%u", keys);
    assert_string_equal(small_cluster_ask(cluster, 2, "DBSIZE", "HELD", NULL), held);
    assert_true(node_holds_partition(small_cluster_node(cluster, 2), 0));
    small_cluster_destroy(cluster);
}

static void many_keys_are_compared_in_pages(void **state) {
    (void)state;
    fills_a_wiped_replica(one_partition, KEYS, 5);
}

static void an_exchange_waits_for_blocks_and_for_room(void **state) {
    (void)state;
    fills_a_wiped_replica(tiny_stores, KEYS, 5);
}

/* The next pages are asked for while one is still read from disk. */
static void no_page_is_lost_when_several_are_asked_for(void **state) {
    (void)state;
    fills_a_wiped_replica(tiny_stores, KEYS, 2000);
}

/* Each page is larger than what may be under way, so the next one is asked for only after it. */
static void large_objects_come_one_by_one_when_memory_is_short(void **state) {
    (void)state;
    fills_a_wiped_replica(little_memory, 12, 600000);
}

struct intake {
    const struct node *node;
    uint64_t bytes, most; /* so far, and in one step */
};

static void note_intake(void *context, struct node *node) {
    struct intake *intake = context;
    if (node != intake->node)
        return;
    uint64_t more = node->figures.tree_data_bytes - intake->bytes;
    intake->bytes += more;
    intake->most = more > intake->most ? more : intake->most;
}

static uint64_t most_taken_in_one_step(bool is_asked) {
    static char value[1000];
    struct small_cluster *cluster = create(3, false, one_partition);
    fill(cluster, KEYS, memset(value, 'v', sizeof value - 1));
    small_cluster_crash(cluster, 2, LOSE_DISK);
    small_cluster_run(cluster, duration_of_seconds(2));
    small_cluster_start(cluster, 2);
    struct node *node = small_cluster_node(cluster, 2);
    struct intake intake = {.node = node};
    if (is_asked)
        node->asked_at = instant_after(node->now, duration_of_seconds(60));
    small_cluster_watch(cluster, note_intake, &intake);
    small_cluster_run(cluster, duration_of_seconds(10));
    assert_true(small_cluster_has_converged(cluster));
    small_cluster_destroy(cluster);
    return intake.most;
}

static void a_step_takes_a_whole_page_only_while_no_request_would_wait(void **state) {
    (void)state;
    assert_true(most_taken_in_one_step(false) > EXCHANGE_PAGE_BYTES * 9 / 10);
    assert_in_range(most_taken_in_one_step(true), 1, 3 * SCHEDULER_PIECE_BYTES);
}

static void note_waiting(void *context, struct node *node) {
    size_t *most = context;
    size_t waiting = node->replica->busy[ROOM_TO_WRITE].count;
    *most = waiting > *most ? waiting : *most;
}

static void fetched_entries_do_not_pile_up_before_a_store_without_room(void **state) {
    (void)state;
    size_t most = 0;
    struct small_cluster *cluster = create(3, false, tiny_stores);
    fill(cluster, KEYS, "value");
    small_cluster_crash(cluster, 2, LOSE_DISK);
    small_cluster_run(cluster, duration_of_seconds(2));
    small_cluster_watch(cluster, note_waiting, &most);
    small_cluster_start(cluster, 2);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_true(small_cluster_has_converged(cluster));
    assert_in_range(most, 1, 4);
    small_cluster_destroy(cluster);
}

static void a_page_is_bounded_whatever_a_peer_says_is_welcome(void **state) {
    (void)state;
    static char value[1000];
    struct small_cluster *cluster = create(3, false, one_partition);
    fill(cluster, KEYS, memset(value, 'v', sizeof value - 1));
    small_cluster_run(cluster, duration_of_seconds(2));
    struct node *node = small_cluster_node(cluster, 0);
    struct tree_reply *reply = tree_reply_at(node, 1);
    uint32_t leaves[MERKLE_LEAVES];
    struct buffer payload = {0};
    for (uint32_t i = 0; i < MERKLE_LEAVES; i++)
        leaves[i] = i;
    buffer_put_varint(&payload, UINT64_MAX);
    tree_put_numbers(&payload, leaves, MERKLE_LEAVES);
    reply->trees.count = 0;
    *LIST_ADD(&reply->trees) = (uint32_t)keyspace_of(node, bytes_of_text("key:0"))->key_class
                               << TREE_PARTITION_BITS;
    struct peer_message fetch = {
        .kind = PEER_TREE_FETCH, .flags = PEER_FLAG_ALL, .payload = buffer_bytes(&payload)};
    tree_reply_fetch(node, 1, (struct link_id){0}, &fetch);
    while (reply->phase == TREE_REPLY_READING) {
        assert_true(reply->page.size < EXCHANGE_PAGE_BYTES + sizeof value);
        tree_reply_continue(node, 1);
    }
    assert_in_range(reply->walk.at, 1, MERKLE_LEAVES - 1);
    buffer_deinit(&payload);
    small_cluster_destroy(cluster);
}

static void a_scan_waits_for_blocks(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3, false, tiny_stores);
    fill(cluster, KEYS, "value");
    small_cluster_stop(cluster, 1);
    small_cluster_start(cluster, 1);
    small_cluster_run(cluster, duration_of_seconds(5));
    uint32_t found = 0;
    char cursor[24] = "0";
    do {
        const char *reply =
            small_cluster_ask(cluster, 1, "SCAN", cursor, "COUNT", "100", "HELD", NULL);
        assert_int_equal(reply[0], '[');
        size_t size = strcspn(reply + 1, ",");
        memcpy(cursor, reply + 1, size);
        cursor[size] = 0;
        for (const char *at = reply + 1 + size; *at != 0; at++)
            found += *at == 'k';
    } while (strcmp(cursor, "0") != 0);
    assert_int_equal(found, KEYS);
    for (uint32_t i = 0; i < KEYS; i += 100) {
        char key[16];
        (void)snprintf(key, sizeof key, "key:%u", i);
        assert_string_equal(small_cluster_ask(cluster, 1, "GET", key, NULL), "value");
    }
    small_cluster_destroy(cluster);
}

static uint32_t copies_of(struct small_cluster *cluster, const char *key, uint32_t nodes) {
    uint32_t copies = 0;
    for (uint32_t node = 0; node < nodes; node++)
        copies += strstr(small_cluster_ask(cluster, node, "DLOCAL", key, NULL), "value") != NULL;
    return copies;
}

static void each_keyspace_has_as_many_copies_as_it_asks_for(void **state) {
    (void)state;
    struct small_cluster *cluster = create(4, false, three_keyspaces);
    static const char *const PREFIXES[] = {"", "two:", "one:"};
    char key[16];
    for (uint32_t i = 0; i < 60; i++) {
        (void)snprintf(key, sizeof key, "%s%u", PREFIXES[i % 3], i);
        assert_string_equal(small_cluster_ask(cluster, i % 4, "SET", key, "value", NULL), "+OK");
    }
    small_cluster_run(cluster, duration_of_seconds(5));
    small_cluster_crash(cluster, 3, LOSE_DISK);
    small_cluster_start(cluster, 3);
    small_cluster_run(cluster, duration_of_seconds(10));
    for (uint32_t i = 0; i < 60; i++) {
        (void)snprintf(key, sizeof key, "%s%u", PREFIXES[i % 3], i);
        bool was_alone = i % 3 == 2 && small_cluster_owner(cluster, key, 0) == 3;
        assert_int_equal(copies_of(cluster, key, 4), was_alone ? 0 : 3 - i % 3);
    }
    /* Members that own different subsets of a partition do not differ for ever. */
    uint64_t before = small_cluster_figures(cluster, 0).tree_keys_synced;
    uint64_t exchanges = small_cluster_figures(cluster, 0).tree_exchanges;
    small_cluster_run(cluster, duration_of_seconds(10));
    assert_int_equal(small_cluster_figures(cluster, 0).tree_keys_synced, before);
    assert_true(small_cluster_figures(cluster, 0).tree_exchanges > exchanges);
    small_cluster_destroy(cluster);
}

static void an_exchange_brings_both_sides_up_to_date(void **state) {
    (void)state;
    struct small_cluster *cluster = create(2, false, n0_alone_asks);
    fill(cluster, 200, "old");
    small_cluster_run(cluster, duration_of_seconds(2));
    assert_true(small_cluster_has_converged(cluster));
    small_cluster_cut(cluster, 0, 1);
    small_cluster_run(cluster, duration_of_milliseconds(5));
    fill(cluster, 100, "new");
    assert_false(small_cluster_has_converged(cluster));
    uint64_t begun = small_cluster_figures(cluster, 0).tree_exchanges;
    small_cluster_join(cluster, 0, 1);
    for (int i = 0; i < 2000 && small_cluster_figures(cluster, 0).tree_exchanges == begun; i++)
        small_cluster_run(cluster, duration_of_milliseconds(1));
    small_cluster_run(cluster, duration_of_milliseconds(10));
    assert_int_equal(small_cluster_figures(cluster, 0).tree_exchanges, begun + 1);
    assert_true(small_cluster_has_converged(cluster));
    small_cluster_destroy(cluster);
}

static void blind_sets_on_both_sides_of_a_partition_leave_no_siblings(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3, true, repair_cluster_handoff_only);
    small_cluster_cut(cluster, 0, 1);
    small_cluster_cut(cluster, 0, 2);
    small_cluster_run(cluster, duration_of_milliseconds(5));
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "left", NULL), "+OK");
    small_cluster_run(cluster, duration_of_milliseconds(5));
    assert_string_equal(small_cluster_ask(cluster, 1, "SET", "k", "right", NULL), "+OK");
    small_cluster_join(cluster, 0, 1);
    small_cluster_join(cluster, 0, 2);
    small_cluster_run(cluster, duration_of_seconds(10));
    assert_true(small_cluster_has_converged(cluster));
    for (uint32_t node = 0; node < 3; node++)
        assert_string_equal(small_cluster_values(cluster, node, "k"), "[right]");
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(many_keys_are_compared_in_pages),
        cmocka_unit_test(an_exchange_waits_for_blocks_and_for_room),
        cmocka_unit_test(no_page_is_lost_when_several_are_asked_for),
        cmocka_unit_test(large_objects_come_one_by_one_when_memory_is_short),
        cmocka_unit_test(a_step_takes_a_whole_page_only_while_no_request_would_wait),
        cmocka_unit_test(fetched_entries_do_not_pile_up_before_a_store_without_room),
        cmocka_unit_test(a_page_is_bounded_whatever_a_peer_says_is_welcome),
        cmocka_unit_test(a_scan_waits_for_blocks),
        cmocka_unit_test(each_keyspace_has_as_many_copies_as_it_asks_for),
        cmocka_unit_test(an_exchange_brings_both_sides_up_to_date),
        cmocka_unit_test(blind_sets_on_both_sides_of_a_partition_leave_no_siblings),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
