/* What a node counts is what its store holds (small_cluster_audit()), after any history; and in the
 * end no hint, tombstone or grave is left. */
#include "engine/base/prng.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

enum { NODES = 4, KEYS = 40 };

static void with_small_cache(struct node_config *config) {
    static struct keyspace_config keyspaces[2];
    keyspaces[0] = keyspaces[1] = config->keyspaces[0];
    keyspaces[1].name = keyspaces[1].prefix = bytes_of_text("few:");
    keyspaces[1].n = 2;
    config->keyspaces = keyspaces;
    config->keyspace_count = 2;
    config->partition_count = 4;
    config->request_timeout = duration_of_milliseconds(200);
    config->gossip_interval = duration_of_milliseconds(100);
    config->handoff_interval = duration_of_milliseconds(300);
    config->anti_entropy_interval = duration_of_milliseconds(500);
    config->store.memtable_bytes = 2048;
    config->store.block_bytes = 256;
    config->store.cache_bytes = 1024;
}

/* Nothing waits for a block, so more waits for room. */
static void with_large_cache(struct node_config *config) {
    with_small_cache(config);
    config->store.cache_bytes = 1 << 20;
}

static struct small_cluster *create(uint32_t nodes, uint64_t seed) {
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = nodes,
        .n = 3,
        .r = 1,
        .w = 1,
        .sloppy = true,
        .sync = STORE_SYNC_NEVER,
        .configure = seed % 2 == 0 ? with_small_cache : with_large_cache});
    small_cluster_start_all(cluster);
    return cluster;
}

static void expect_only_keys(struct small_cluster *cluster, uint32_t node) {
    struct small_stock stock = small_cluster_audit(cluster, node);
    assert_int_equal(stock.hints, 0);
    assert_int_equal(stock.graves, 0);
    assert_int_equal(stock.tombstones, 0);
}

/* --- what clients and faults do --------------------------------------------------------------- */

static void write_one(struct small_cluster *cluster, struct prng *prng, uint32_t node) {
    char key[16], value[128];
    uint32_t number = prng_below(prng, KEYS), what = prng_below(prng, 4);
    (void)snprintf(key, sizeof key, "%s%u", number % 2 == 0 ? "few:" : "key:", number);
    (void)snprintf(value, sizeof value, "%0*d", (int)prng_below(prng, 100), 0);
    if (what == 0)
        (void)small_cluster_ask(cluster, node, "SET", key, value, NULL);
    else if (what == 1)
        (void)small_cluster_ask(cluster, node, "DEL", key, NULL);
    else if (what == 2)
        (void)small_cluster_ask(cluster, node, "DSET", key, "", value, NULL);
    else
        (void)small_cluster_ask(cluster, node, "DDEL", key, "", NULL);
}

/* One node is away, and the disk of another stands still, while the other two are written to. */
static void live_through_a_round(struct small_cluster *cluster, struct prng *prng, uint32_t away) {
    uint32_t slow = (away + 1) % NODES;
    small_cluster_crash(cluster, away, prng_chance(prng, 1, 2) ? KEEP_WRITTEN : LOSE_UNSYNCED);
    small_cluster_hold_disk(cluster, slow, prng_chance(prng, 1, 2));
    for (uint32_t i = 0; i < 80; i++)
        write_one(cluster, prng, (slow + 1 + prng_below(prng, 2)) % NODES);
    small_cluster_hold_disk(cluster, slow, false);
    if (prng_chance(prng, 1, 2)) {
        small_cluster_crash(cluster, slow, KEEP_WRITTEN);
        small_cluster_start(cluster, slow);
    }
    small_cluster_run(cluster, duration_of_milliseconds(300));
    for (uint32_t i = 1; i < NODES; i++)
        (void)small_cluster_audit(cluster, (away + i) % NODES);
    small_cluster_start(cluster, away);
    small_cluster_run(cluster, duration_of_milliseconds(1 + prng_below(prng, 3000)));
}

/* Others remove tombstones by what a node says it knows. The context has that of each node. */
static void expect_known_to_be_durable(void *context, struct node *node) {
    struct timestamp *known = &((struct timestamp *)context)[node->self];
    const struct horizon *horizon = &node->replica->horizon;
    if (timestamp_is_later(horizon->known_least, *known))
        assert_true(store_durable(node->store) >= horizon->learned_sequence);
    *known = horizon->known_least;
}

static void the_books_are_right_after_any_history(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= 6; seed++) {
        struct prng prng;
        prng_init(&prng, seed, 0);
        struct small_cluster *cluster = create(NODES, seed);
        struct timestamp known[NODES] = {0};
        small_cluster_watch(cluster, expect_known_to_be_durable, known);
        for (uint32_t round = 0; round < 6; round++)
            live_through_a_round(cluster, &prng, prng_below(&prng, NODES));
        small_cluster_run(cluster, duration_of_seconds(10));
        for (uint32_t node = 0; node < NODES; node++)
            expect_only_keys(cluster, node);
        small_cluster_destroy(cluster);
    }
}

/* --- graves in any order ---------------------------------------------------------------------- */

/* Stores a tombstone of any time under a new key. A node gets one that is older than its horizon
 * when a newer one beside it is superseded. */
static void store_tombstone(struct node *node, uint32_t number, struct timestamp at) {
    static struct object object;
    struct effects effects = {0};
    struct buffer value = {0}, grave = {0};
    struct bytes key = bytes_of(&number, sizeof number);
    struct placement place = placement_of(node, key);
    struct object_write write = {.at = at, .tombstone = true, .blind = true};
    struct dot dot;
    uint64_t sequence;
    object_clear(&object);
    assert_int_equal(object_write(&object, 7, NULL, &write, &dot), OBJECT_OK);
    object_encode(&object, &value);
    struct store_batch batch = {
        .count = 1,
        .entries = {{.key = replica_entry(node->replica, &place, 0, key),
                     .value = buffer_bytes(&value)}},
        .has_tally = true,
        .tally = {.tally = tally_of(node, &place), .digest = object_digest(&object, key)}};
    reaper_add_grave(node, &place, key, &object, (struct timestamp){0}, &batch, &grave);
    node->effects = &effects;
    /* Removals may have filled the memtables while the disk was held. */
    enum store_status status = replica_store_write(node, &batch, &sequence);
    assert_true(status == STORE_OK || status == STORE_BUSY);
    node->effects = NULL;
    effects_deinit(&effects);
    buffer_deinit(&value);
    buffer_deinit(&grave);
}

/* They come while the reaper rests, counts, or waits for a block. */
static void every_tombstone_goes_in_whatever_order_they_come(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= 2; seed++) {
        struct prng prng;
        prng_init(&prng, seed, 0);
        struct small_cluster *cluster = create(1, seed);
        struct node *node = small_cluster_node(cluster, 0);
        uint64_t first = timestamp_of(node->wall, 0).value;
        for (uint32_t i = 0; i < 400; i++) {
            uint64_t span = timestamp_of(node->wall, 1).value - first;
            small_cluster_hold_disk(cluster, 0, true);
            if (prng_chance(&prng, 1, 10))
                gc_on_rescan_end(node);
            reaper_kick(node);
            small_cluster_run(cluster, duration_of_milliseconds(prng_below(&prng, 3)));
            store_tombstone(node, i, (struct timestamp){first + prng_below_u64(&prng, span)});
            small_cluster_hold_disk(cluster, 0, false);
            small_cluster_run(cluster, duration_of_milliseconds(prng_below(&prng, 20)));
            (void)small_cluster_audit(cluster, 0);
        }
        small_cluster_run(cluster, duration_of_seconds(3));
        expect_only_keys(cluster, 0);
        small_cluster_destroy(cluster);
    }
}

/* It waits for a block, or for room. The horizon rests, so nothing else would call it again. */
static void the_reaper_goes_on_when_the_disk_does(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= 2; seed++) {
        struct small_cluster *cluster = create(1, seed);
        struct node *node = small_cluster_node(cluster, 0);
        struct timestamp passed = timestamp_of(node->wall, 0);
        assert_string_equal(small_cluster_ask(cluster, 0, "DEL", "k", NULL), ":0");
        small_cluster_run(cluster, duration_of_seconds(3));
        for (uint32_t i = 0; i < 400; i++) {
            store_tombstone(node, i, passed);
            horizon_want_nothing(node);
            assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
            small_cluster_run(cluster, duration_of_milliseconds(1));
        }
        assert_int_equal(small_cluster_audit(cluster, 0).tombstones, 400);
        small_cluster_hold_disk(cluster, 0, true);
        reaper_kick(node);
        small_cluster_run(cluster, duration_of_seconds(1));
        small_cluster_hold_disk(cluster, 0, false);
        small_cluster_run(cluster, duration_of_seconds(1));
        expect_only_keys(cluster, 0);
        small_cluster_destroy(cluster);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_books_are_right_after_any_history),
        cmocka_unit_test(every_tombstone_goes_in_whatever_order_they_come),
        cmocka_unit_test(the_reaper_goes_on_when_the_disk_does),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
