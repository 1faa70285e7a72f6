/* Guards whose states the search seldom reaches. Each test puts a node into such a state. */
#include "engine/base/hash.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica_state.h"
#include "engine/node/shape/shape.h"
#include "tests/node/support/whole/repair_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { NODES = 4 };

static struct small_cluster *cluster;
static uint32_t chosen; /* the node that a test is about */
static bool has_met_state;

static void configure(struct node_config *config) {
    config->partition_count = 4;
    config->read_repair = false;
    config->handoff_interval = (struct duration){0};
    config->anti_entropy_interval = duration_of_seconds(1);
    config->store.memtable_bytes = 2048;
    config->store.block_bytes = 256;
    config->store.cache_bytes = 0;
}

static void run(uint64_t seconds) {
    small_cluster_run(cluster, duration_of_seconds(seconds));
}

/* Returns the first replica of the key "k". */
static struct node *start(void) {
    cluster = repair_cluster_create(NODES, false, false, configure);
    run(3);
    chosen = small_cluster_owner(cluster, "k", 0);
    return small_cluster_node(cluster, chosen);
}

static int tear_down(void **state) {
    (void)state;
    small_cluster_destroy(cluster);
    has_met_state = false;
    return 0;
}

/* So it knows only what it has saved. */
static struct node *restart_alone(uint32_t node) {
    for (uint32_t other = 1; other < NODES; other++)
        small_cluster_cut(cluster, node, (node + other) % NODES);
    small_cluster_crash(cluster, node, KEEP_WRITTEN);
    small_cluster_start(cluster, node);
    run(1);
    return small_cluster_node(cluster, node);
}

static void a_hinted_value_that_expires_just_now_counts_in_the_first_span(void **state) {
    (void)state;
    static const uint8_t VALUE[1000];
    static struct object hint = {.sibling_count = 1,
                                 .siblings = {{.value = {VALUE, sizeof VALUE}}}};
    struct node *node = start();
    for (uint64_t i = 0; i < 3; i++) {
        hint.siblings[0].expires_at_milliseconds = node->wall.milliseconds + 1 - i;
        gc_on_hint(node, &hint);
    }
    assert_int_equal(node->replica->hint_shedding.spans[0].bytes, 3 * sizeof VALUE);
}

static void the_floor_that_a_repair_brings_outlasts_a_restart(void **state) {
    (void)state;
    struct node *node = start();
    uint16_t partition = partition_of_key(node, bytes_of_text("k"));
    struct timestamp floor = timestamp_of(node->wall, 0);
    for (uint32_t other = 1; other < NODES; other++)
        logical_clock_raise_floor(&small_cluster_node(cluster, (chosen + other) % NODES)->clock,
                                  floor);
    assert_true(timestamp_is_later(floor, node->clock.floor));
    replica_note_loss(node, LOSS_DAMAGED_TREES, partition);
    run(10);
    assert_false(trust_is_out_of_sync(&node->replica->trust, partition));
    assert_false(timestamp_is_later(floor, restart_alone(chosen)->clock.floor));
}

/* Nothing begins the count, so it stays due. */
static void spoil_trees_after_roots(void *context, struct node *node) {
    (void)context;
    for (uint32_t member = 0; member < NODES; member++) {
        const struct tree_reply *reply = tree_reply_at(node, member);
        assert_int_equal(reply->leaf_count, 0);
        for (uint32_t i = 0; i < reply->trees.count; i++)
            recount_want(node, partition_of_tree(reply->trees.items[i]));
        has_met_state |= reply->trees.count > 0;
    }
}

static void no_leaf_is_compared_once_its_tree_must_be_rebuilt(void **state) {
    (void)state;
    (void)start();
    uint32_t other = (chosen + 1) % NODES;
    small_cluster_stop(cluster, chosen);
    assert_string_equal(small_cluster_ask(cluster, other, "SET", "k", "v", NULL), "+OK");
    small_cluster_start(cluster, chosen);
    small_cluster_watch(cluster, spoil_trees_after_roots, NULL);
    run(5);
    assert_true(has_met_state);
}

static void let_value_rot(const char *value) {
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", value, NULL), "+OK");
    repair_cluster_set_keys(cluster, 0, 0, 100, "filling");
    run(1);
    small_cluster_damage_text(cluster, chosen, value);
    assert_false(repair_cluster_local_has(cluster, chosen, "k", value));
}

static void damage_that_the_node_has_not_taken_in_is_not_called_repaired(void **state) {
    (void)state;
    struct node *node = start();
    struct store_damage damage;
    let_value_rot("the first value");
    run(10);
    let_value_rot("a second one");
    node->repair->healing.last_taken--;
    run(10);
    assert_true(store_next_damage(node->store, 0, &damage));
    node->repair->healing.last_taken++;
    run(10);
    assert_false(store_next_damage(node->store, 0, &damage));
}

static void a_corrected_address_is_read_back_behind_one_that_is_not(void **state) {
    (void)state;
    (void)start();
    struct node *node = small_cluster_node(cluster, 0);
    node->shape->addresses.entries.items[0].correction = CORRECTION_NONE;
    assert_string_equal(small_cluster_ask(cluster, 0, "DADDRESS", "n1", "elsewhere:8000", "", NULL),
                        "+OK");
    run(1);
    node = restart_alone(0);
    uint32_t moved = member_of_id(node, hash64(bytes_of_text("n1")));
    assert_true(bytes_equal(node->members[moved].address, bytes_of_text("elsewhere:8000")));
}

static void the_floor_of_a_next_replica_counts_only_once_it_knows_of_the_move(void **state) {
    (void)state;
    struct node moving = *start();
    uint16_t former = (moving.self + 1) % NODES, next = (moving.self + 2) % NODES;
    struct moving_list list = {.members = {(uint16_t)moving.self, former, next},
                               .size = 3,
                               .owners = 3,
                               .readers = 2,
                               .before = 2,
                               .after = 3,
                               .was = 3,
                               .will = 7};
    struct partition_history history = {.since = 2};
    moving.moving = (struct moving){.phase = MOVING_FILLING, .partition_count = 1};
    moving.moving.lists[KEYS_ANY] = &list;
    moving.history = &history;
    moving.map = history.since;
    /* The other replica from before has not said that it is in sync. */
    buffer_clear(&moving.peers->members[former]->floor_gaps);
    assert_false(write_floor_covers_partition(&moving, 0, KEYS_ANY));
    moving.peers->members[next]->floor_map = history.since;
    assert_true(write_floor_covers_partition(&moving, 0, KEYS_ANY));
}

static void check_counted(void *context, struct node *node) {
    (void)context;
    const struct recount *recount = &node->replica->recount;
    has_met_state |= recount->left > 0 && recount->done > 0;
    assert_false(recount->left > 0 && node->replica->former.is_counted);
}

static void a_recount_ends_only_with_its_last_partition(void **state) {
    (void)state;
    struct node *node = start();
    repair_cluster_set_keys(cluster, 0, 0, 100, "filling");
    node->replica->former.is_counted = false;
    healing_recount_all(node);
    small_cluster_watch(cluster, check_counted, NULL);
    run(5);
    assert_true(has_met_state && node->replica->former.is_counted);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(a_hinted_value_that_expires_just_now_counts_in_the_first_span,
                                  tear_down),
        cmocka_unit_test_teardown(the_floor_that_a_repair_brings_outlasts_a_restart, tear_down),
        cmocka_unit_test_teardown(no_leaf_is_compared_once_its_tree_must_be_rebuilt, tear_down),
        cmocka_unit_test_teardown(damage_that_the_node_has_not_taken_in_is_not_called_repaired,
                                  tear_down),
        cmocka_unit_test_teardown(a_corrected_address_is_read_back_behind_one_that_is_not,
                                  tear_down),
        cmocka_unit_test_teardown(the_floor_of_a_next_replica_counts_only_once_it_knows_of_the_move,
                                  tear_down),
        cmocka_unit_test_teardown(a_recount_ends_only_with_its_last_partition, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
