/* An exchange counts only when it has left nothing out, whatever hinders it at whichever step. The
 * next one would make up for it, but by then the node has answered reads without those keys. */
#include "engine/data/entry_key.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { KEYS = 24, ASKS = 0, ANSWERS = 1 };

enum hindrance {
    PEER_FORGETS,
    PEER_LACKS_MEMORY,
    PEER_IS_CROWDED,
    NODE_IS_CROWDED,
    PEER_LACKS_SPACE,
    NODE_LACKS_SPACE,
    NODE_CANNOT_READ,
    HINDRANCES,
};

struct fixture {
    struct small_cluster *cluster;
    struct node *nodes[2];
    enum hindrance hindrance;
    uint32_t steps, hindered_step;
    uint64_t root_when_done; /* of the node that asks */
};

static void small_tables(struct node_config *config) {
    config->partition_count = 1;
    config->read_repair = false;
    config->store.memtable_bytes = 1024;
    config->store.block_bytes = 128;
    config->store.cache_bytes = 1;
    config->store.log_allocates = false;
}

/* Puts something that is no object into the leaves of the keys, as far as the store has room. Or
 * takes it all away. */
static void strew_rubbish(struct fixture *fixture, bool removes) {
    struct node *node = fixture->nodes[ASKS];
    struct buffer key = {0};
    for (uint32_t i = 0; i < KEYS; i++) {
        char text[16];
        (void)snprintf(text, sizeof text, "key:%u", i);
        buffer_clear(&key);
        entry_key_encode(&(struct entry_key){.space = ENTRY_DATA,
                                             .leaf = placement_of(node, bytes_of_text(text)).leaf,
                                             .key = bytes_of_text("a")},
                         &key);
        struct store_batch batch = {.count = 1,
                                    .entries = {{.key = buffer_bytes(&key),
                                                 .value = bytes_of_text(removes ? "" : "?"),
                                                 .removed = removes}}};
        uint64_t sequence;
        while (store_write(node->store, &batch, node->now, &sequence) != STORE_OK && removes)
            small_cluster_run(fixture->cluster, duration_of_milliseconds(10));
    }
    buffer_deinit(&key);
}

/* The node finds that out by a note of its own, while its merges wait for blocks. So they fail
 * after it has taken them on. */
static void fill_disk(struct fixture *fixture, uint32_t node, bool is_full) {
    small_cluster_hold_files(fixture->cluster, node, FILE_TABLE, is_full);
    if (is_full)
        replica_save_again(fixture->nodes[node]);
    else
        small_cluster_run(fixture->cluster, duration_of_milliseconds(1));
    small_cluster_fail_writes(fixture->cluster, node, is_full ? DISK_FULL : DISK_OK);
}

/* A crowded node refuses what would have to wait for its disk. */
static void hinder(struct fixture *fixture, bool begins) {
    enum hindrance hindrance = fixture->hindrance;
    switch (hindrance) {
    case PEER_FORGETS:
        if (begins)
            tree_reply_stop(fixture->nodes[ANSWERS], fixture->nodes[ASKS]->self);
        break;
    case PEER_LACKS_MEMORY:
        small_cluster_short_of_memory(fixture->cluster, ANSWERS, begins);
        break;
    case PEER_IS_CROWDED:
    case NODE_IS_CROWDED:
        fixture->nodes[hindrance == PEER_IS_CROWDED]->config.requests_max = begins ? 1 : 1000;
        break;
    case PEER_LACKS_SPACE:
    case NODE_LACKS_SPACE:
        fill_disk(fixture, hindrance == PEER_LACKS_SPACE ? ANSWERS : ASKS, begins);
        break;
    case NODE_CANNOT_READ:
        strew_rubbish(fixture, !begins);
        break;
    case HINDRANCES:
        fail();
    }
}

static void look(void *context, struct node *node) {
    struct fixture *fixture = context;
    struct node *asks = fixture->nodes[ASKS], *answers = fixture->nodes[ANSWERS];
    (void)node;
    bool peer_stores =
        fixture->hindrance != PEER_LACKS_MEMORY && fixture->hindrance != PEER_LACKS_SPACE;
    if (node_holds_partition(asks, 0) && fixture->root_when_done == 0)
        fixture->root_when_done = node_partition_root(asks, 0);
    if (node_holds_partition(asks, 0))
        assert_true(!peer_stores ||
                    node_partition_root(asks, 0) == node_partition_root(answers, 0));
    else if (exchange_at(asks, answers->self)->phase != EXCHANGE_IDLE &&
             ++fixture->steps == fixture->hindered_step)
        hinder(fixture, true);
}

/* Each side has keys of its own, and both have written others. */
static void let_them_differ(struct small_cluster *cluster) {
    small_cluster_cut(cluster, ASKS, ANSWERS);
    for (uint32_t i = 0; i < 2 * KEYS; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "key:%u", i / 2);
        if (i / 2 % 3 != i % 2)
            assert_int_not_equal(small_cluster_ask(cluster, i % 2, "DSET", key, "", key, NULL)[0],
                                 '-');
    }
}

/* False when the exchange was over before this step. */
static bool hinder_at(enum hindrance hindrance, uint32_t step) {
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 2, .n = 2, .r = 1, .w = 1, .configure = small_tables});
    small_cluster_start_all(cluster);
    let_them_differ(cluster);
    struct fixture fixture = {
        .cluster = cluster,
        .nodes = {small_cluster_node(cluster, ASKS), small_cluster_node(cluster, ANSWERS)},
        .hindrance = hindrance,
        .hindered_step = step};
    replica_note_loss(fixture.nodes[ASKS], LOSS_DAMAGED_TREES, 0);
    small_cluster_watch(cluster, look, &fixture);
    small_cluster_join(cluster, ASKS, ANSWERS);
    small_cluster_run(cluster, duration_of_milliseconds(500));
    hinder(&fixture, false);
    for (uint32_t i = 0; i < 300 && !node_holds_partition(fixture.nodes[ASKS], 0); i++)
        small_cluster_run(cluster, duration_of_seconds(1));
    assert_true(node_holds_partition(fixture.nodes[ASKS], 0));
    assert_int_equal(small_cluster_audit(cluster, ASKS).keys, KEYS);
    /* A peer that could not store gets the rest later, and has nothing more to give then. */
    replica_note_loss(fixture.nodes[ANSWERS], LOSS_DAMAGED_TREES, 0);
    exchange_kick(fixture.nodes[ANSWERS], fixture.nodes[ASKS]->self);
    for (uint32_t i = 0; i < 300 && !small_cluster_has_converged(cluster); i++)
        small_cluster_run(cluster, duration_of_seconds(1));
    assert_int_equal(node_partition_root(fixture.nodes[ANSWERS], 0), fixture.root_when_done);
    small_cluster_destroy(cluster);
    return fixture.steps >= step;
}

static void an_exchange_counts_only_when_it_has_left_nothing_out(void **state) {
    (void)state;
    for (enum hindrance hindrance = 0; hindrance < HINDRANCES; hindrance++) {
        uint32_t step = 1;
        while (hinder_at(hindrance, step))
            step += 1 + step / 16;
        assert_true(step > 10);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_exchange_counts_only_when_it_has_left_nothing_out),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
