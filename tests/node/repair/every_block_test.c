/* One block of a node's tables is damaged, each in its turn. A wider damage has everything counted
 * and compared anew, which hides what was overlooked of a single one. */
#include "engine/base/hash.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { KEYS = 60, BLOCK_BYTES = 256 };

/* One table, whose blocks are read anew each time. */
static void small_blocks(struct node_config *config) {
    config->partition_count = 2;
    config->read_repair = false;
    config->request_timeout = duration_of_milliseconds(200);
    config->anti_entropy_interval = duration_of_seconds(1);
    config->store.block_bytes = BLOCK_BYTES;
    config->store.cache_bytes = 1;
}

static void ask_about_keys(struct small_cluster *cluster, const char *command, const char *value,
                           uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "key:%u", i);
        assert_int_not_equal(small_cluster_ask(cluster, 1, command, key, value, NULL)[0], '-');
    }
}

/* Either its horizon rests, or half of the keys wait for it. */
static struct small_cluster *create(bool has_graves) {
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 2, .n = 2, .r = 1, .w = 2, .sync = STORE_SYNC_NEVER, .configure = small_blocks});
    small_cluster_start_all(cluster);
    ask_about_keys(cluster, "SET", "value", KEYS);
    ask_about_keys(cluster, "DEL", NULL, KEYS / 2);
    small_cluster_run(cluster, duration_of_seconds(has_graves ? 0 : 10));
    /* So that the node's notes can be lost without a key or a grave. */
    static const uint8_t PADDING[2 * BLOCK_BYTES];
    small_cluster_put_entry(cluster, 0, bytes_of_text("k"), bytes_of(PADDING, sizeof PADDING));
    small_cluster_put_entry(cluster, 0, bytes_of_text("l"), bytes_of(PADDING, sizeof PADDING));
    /* So that the memtable becomes a table. */
    small_cluster_short_of_memory(cluster, 0, true);
    (void)small_cluster_ask(cluster, 0, "PING", NULL);
    small_cluster_run(cluster, duration_of_milliseconds(100));
    small_cluster_short_of_memory(cluster, 0, false);
    struct store_figures figures;
    store_figures(small_cluster_node(cluster, 0)->store, &figures);
    assert_int_equal(figures.table_count, 1);
    return cluster;
}

/* A bit for each name under which the node has noted something of itself. */
static void see_note(void *context, const struct store_entry *entry) {
    if (entry->key.data[0] == ENTRY_META)
        *(uint64_t *)context |= UINT64_C(1) << hash64(entry->key) % 64;
}

static bool is_healed_of_damage_at(size_t at, bool has_graves) {
    struct small_cluster *cluster = create(has_graves);
    uint64_t notes_before = 0, notes = 0;
    assert_true(small_cluster_scan(cluster, 0, see_note, &notes_before));
    bool is_there = small_cluster_damage_at(cluster, 0, at);
    (void)small_cluster_scan(cluster, 0, see_note, &notes);
    small_cluster_run(cluster, duration_of_seconds(10));
    struct small_stock stock = small_cluster_audit(cluster, 0);
    assert_int_equal(stock.keys, KEYS / 2);
    assert_int_equal(stock.tombstones, 0);
    assert_int_equal(small_cluster_figures(cluster, 0).tombstones, 0);
    notes = 0;
    assert_true(small_cluster_scan(cluster, 0, see_note, &notes));
    assert_int_equal(notes & notes_before, notes_before);
    small_cluster_destroy(cluster);
    return is_there;
}

static void whichever_block_is_lost_all_comes_back_and_is_counted(void **state) {
    (void)state;
    for (uint32_t has_graves = 0; has_graves < 2; has_graves++) {
        size_t at = 0;
        while (is_healed_of_damage_at(at, has_graves))
            at += BLOCK_BYTES / 2;
        assert_true(at > 4 * BLOCK_BYTES);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(whichever_block_is_lost_all_comes_back_and_is_counted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
