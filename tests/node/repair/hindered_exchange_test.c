/* An exchange counts only when it has left nothing out, whatever hinders it at whichever step. The
 * next one would make up for it, but by then the node has answered reads without those keys. */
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

enum hindrance { PEER_FORGETS, PEER_LACKS_MEMORY, PEER_IS_CROWDED, NODE_IS_CROWDED, HINDRANCES };

struct fixture {
    struct small_cluster *cluster;
    struct node *nodes[2];
    enum hindrance hindrance;
    uint32_t steps, hindered_step;
};

static void small_tables(struct node_config *config) {
    config->partition_count = 1;
    config->read_repair = false;
    config->store.memtable_bytes = 1024;
    config->store.block_bytes = 128;
    config->store.cache_bytes = 1;
}

/* A crowded node refuses what would have to wait for its disk. */
static void hinder(struct fixture *fixture) {
    struct node *peer = fixture->nodes[ANSWERS];
    if (fixture->hindrance == PEER_FORGETS)
        tree_reply_stop(peer, fixture->nodes[ASKS]->self);
    else if (fixture->hindrance == PEER_LACKS_MEMORY)
        small_cluster_short_of_memory(fixture->cluster, ANSWERS, true);
    else
        fixture->nodes[fixture->hindrance == PEER_IS_CROWDED]->config.requests_max = 1;
}

static void look(void *context, struct node *node) {
    struct fixture *fixture = context;
    struct node *asks = fixture->nodes[ASKS], *answers = fixture->nodes[ANSWERS];
    (void)node;
    if (node_holds_partition(asks, 0))
        assert_int_equal(node_partition_root(asks, 0), node_partition_root(answers, 0));
    else if (exchange_at(asks, answers->self)->phase != EXCHANGE_IDLE &&
             ++fixture->steps == fixture->hindered_step)
        hinder(fixture);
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
    held_doubt(fixture.nodes[ASKS], 0);
    small_cluster_watch(cluster, look, &fixture);
    small_cluster_join(cluster, ASKS, ANSWERS);
    small_cluster_run(cluster, duration_of_milliseconds(500));
    small_cluster_short_of_memory(cluster, ANSWERS, false);
    for (uint32_t i = 0; i < 2; i++)
        fixture.nodes[i]->config.requests_max = 1000;
    for (uint32_t i = 0; i < 300 && !node_holds_partition(fixture.nodes[ASKS], 0); i++)
        small_cluster_run(cluster, duration_of_seconds(1));
    assert_true(node_holds_partition(fixture.nodes[ASKS], 0));
    assert_int_equal(small_cluster_audit(cluster, ASKS).keys, KEYS);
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
