/* Counting anew what a partition holds, while it is written. */
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { KEYS = 768 };

static void one_partition(struct node_config *config) {
    config->partition_count = 1;
    config->anti_entropy_interval = duration_of_seconds(1);
}

static void set(struct small_cluster *cluster, const char *key, const char *value) {
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", key, value, NULL), "+OK");
}

static struct small_cluster *create(void (*configure)(struct node_config *config)) {
    struct small_cluster_options options = {
        .nodes = 2, .n = 2, .r = 1, .w = 2, .configure = configure};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    for (uint32_t i = 0; i < KEYS; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "key:%u", i);
        set(cluster, key, "old");
    }
    return cluster;
}

/* The key that was counted last. */
static const char *key_at(const struct recount *recount) {
    static char text[16];
    struct entry_key entry;
    assert_true(entry_key_decode(buffer_bytes(&recount->scan.cursor), &entry));
    (void)snprintf(text, sizeof text, "%.*s", (int)entry.key.size, (const char *)entry.key.data);
    return text;
}

/* It is behind the place where the count stands: its old value is in the sum. */
static void a_write_of_the_key_that_was_counted_last_is_counted(void **state) {
    (void)state;
    struct small_cluster *cluster = create(one_partition);
    struct node *node = small_cluster_node(cluster, 0);
    const struct recount *recount = &node->replica->recount;
    uint32_t written = 0;
    healing_recount_all(node);
    while (recount->left > 0) {
        small_cluster_run(cluster, duration_of_microseconds(1));
        if (recount->phase != RECOUNT_COUNTING || recount->scan.cursor.size == 0)
            continue;
        set(cluster, key_at(recount), "new");
        written++;
    }
    assert_true(written > 1);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_true(small_cluster_has_converged(cluster));
    small_cluster_destroy(cluster);
}

/* Every block is read anew, and what was removed last is not in a table yet: so a scan passes it
 * while it waits. */
static void small_blocks(struct node_config *config) {
    one_partition(config);
    config->gossip_interval = duration_of_milliseconds(100);
    config->store.memtable_bytes = 65536;
    config->store.table_bytes = 8192;
    config->store.block_bytes = 256;
    config->store.cache_bytes = 1;
}

/* A key that is deleted, and that the count has passed while it waits for a block. */
static bool find_passed(const struct node *node, char key[16]) {
    const struct recount *recount = &node->replica->recount;
    struct bytes position =
        store_scan_position(node->store, (uint64_t)NUMBER_RECOUNT << 56 | recount->begun);
    bool is_found = false;
    for (uint32_t i = 0; position.size > 0 && !is_found && i < KEYS; i++) {
        (void)snprintf(key, 16, "key:%u", i);
        struct placement place = placement_of(node, bytes_of_text(key));
        struct bytes entry = replica_entry(node->replica, &place, 0, bytes_of_text(key));
        is_found = bytes_compare(entry, buffer_bytes(&recount->scan.cursor)) > 0 &&
                   bytes_compare(entry, position) < 0;
    }
    return is_found;
}

/* Writes entries under the collected keys, or markers over those. An idle store leaves neither. */
static void write_collected(struct node *node, bool removes) {
    for (uint32_t i = 1; i < KEYS; i += 2) {
        char key[16];
        (void)snprintf(key, sizeof key, "key:%u", i);
        struct placement place = placement_of(node, bytes_of_text(key));
        struct store_batch batch = {.count = 1, .entries[0].removed = removes};
        batch.entries[0].key = replica_entry(node->replica, &place, 0, bytes_of_text(key));
        uint64_t sequence;
        assert_int_equal(store_write(node->store, &batch, node->now, &sequence), STORE_OK);
    }
}

/* Of engine/store/read/read.h, whose names clash with those of the node. */
void store_scans_deinit(struct store *store);

static void write_where_a_waiting_count_has_passed(bool scan_begins_again) {
    struct small_cluster *cluster = create(small_blocks);
    char key[16];
    for (uint32_t i = 0; i < KEYS; i++) {
        (void)snprintf(key, sizeof key, "key:%u", i);
        if (i % 16 > 0)
            (void)small_cluster_ask(cluster, 0, "DEL", key, NULL);
    }
    small_cluster_run(cluster, duration_of_seconds(30));
    struct node *node = small_cluster_node(cluster, 0);
    const struct recount *recount = &node->replica->recount;
    uint32_t written = 0;
    write_collected(node, false);
    struct store_snapshot *frozen; /* so that they lie in tables */
    assert_int_equal(store_snapshot_acquire(node->store, &frozen), STORE_OK);
    store_snapshot_release(frozen);
    small_cluster_run(cluster, duration_of_milliseconds(200));
    write_collected(node, true);
    healing_recount_all(node);
    while (recount->left > 0) {
        small_cluster_run(cluster, duration_of_microseconds(1));
        if (recount->phase != RECOUNT_COUNTING || !find_passed(node, key))
            continue;
        set(cluster, key, "new");
        if (scan_begins_again)
            store_scans_deinit(node->store);
        written++;
    }
    assert_true(written > 0);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_true(small_cluster_has_converged(cluster));
    small_cluster_destroy(cluster);
}

/* The store does not look back there. */
static void a_write_into_the_part_that_a_waiting_count_has_passed_is_counted(void **state) {
    (void)state;
    write_where_a_waiting_count_has_passed(false);
}

/* The store drops a waiting scan when it has too many. */
static void such_a_write_is_counted_once_if_the_scan_begins_again(void **state) {
    (void)state;
    write_where_a_waiting_count_has_passed(true);
}

static void quick_to_forget(struct node_config *config) {
    config->partition_count = 8;
    config->request_timeout = duration_of_milliseconds(100);
    config->gossip_interval = duration_of_milliseconds(50);
    config->anti_entropy_interval = duration_of_seconds(5);
    config->handoff_interval = (struct duration){0};
    config->read_repair = false;
}

/* Whose sums are not known cannot be compared. The node must not take what it misses there for
 * superseded, although it has compared all else. */
static void what_could_not_be_compared_during_a_count_is_not_taken_for_known(void **state) {
    (void)state;
    struct small_cluster_options options = {
        .nodes = 2, .n = 2, .r = 1, .w = 1, .configure = quick_to_forget};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    small_cluster_run(cluster, duration_of_seconds(10));
    struct node *node = small_cluster_node(cluster, 0);
    small_cluster_cut(cluster, 0, 1);
    assert_string_equal(small_cluster_ask(cluster, 1, "SET", "missed", "v", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 1, "DEL", "other", NULL), ":0");
    /* It begins only when somebody asks for it. */
    recount_want(node, placement_of(node, bytes_of_text("missed")).partition);
    small_cluster_join(cluster, 0, 1);
    small_cluster_run(cluster, duration_of_seconds(30));
    assert_string_equal(small_cluster_ask(cluster, 0, "GET", "missed", NULL), "(nil)");
    healing_kick(node);
    small_cluster_run(cluster, duration_of_seconds(30));
    for (uint32_t i = 0; i < 2; i++)
        assert_string_equal(small_cluster_ask(cluster, i, "GET", "missed", NULL), "v");
    small_cluster_destroy(cluster);
}

/* The sum of the key in the node's store, which is zero if it is not there. With `other`, that node
 * gets a copy, as if it had failed to drop the partition. */
static struct tally_change look_up(struct node *node, uint32_t number, struct node *other) {
    char text[16];
    (void)snprintf(text, sizeof text, "key:%u", number);
    struct bytes key = bytes_of_text(text);
    struct placement place = placement_of(node, key);
    struct store_batch batch = {.count = 1, .has_tally = true};
    batch.entries[0].key = replica_entry(node->replica, &place, 0, key);
    if (store_get(node->store, batch.entries[0].key, 1, &batch.entries[0].value, NULL) != STORE_OK)
        return batch.tally;
    struct object object;
    uint64_t sequence;
    assert_true(object_decode(batch.entries[0].value, &object));
    batch.tally = (struct tally_change){
        .tally = tally_of(node, &place), .digest = object_digest(&object, key), .count = 1};
    if (other != NULL)
        assert_int_equal(store_write(other->store, &batch, other->now, &sequence), STORE_OK);
    return batch.tally;
}

/* A crash may come after any slice, and the count does not begin again. */
static void the_tree_fits_the_keys_while_leftovers_are_cleared_away(void **state) {
    (void)state;
    enum { LEFTOVERS = 40 };
    struct small_cluster_options options = {
        .nodes = 2, .n = 1, .r = 1, .w = 1, .configure = one_partition};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    uint32_t other = placement_of(small_cluster_node(cluster, 0), bytes_of_text("k")).self_is_owner;
    struct node *node = small_cluster_node(cluster, other);
    char key[16];
    for (uint32_t i = 0; i < LEFTOVERS; i++) {
        (void)snprintf(key, sizeof key, "key:%u", i);
        set(cluster, key, "old");
    }
    for (uint32_t i = 0; i < LEFTOVERS; i++)
        assert_int_equal(look_up(small_cluster_node(cluster, !other), i, node).count, 1);
    node->map = 2; /* nothing is left over under the first one */
    leftovers_note(node, 0, true);
    recount_want(node, 0);
    for (int64_t left = LEFTOVERS; left > 0;) {
        scheduler_count(&node->scheduler, UINT32_MAX); /* so a slice has one key */
        assert_int_equal(recount_advance(node), STORE_OK);
        uint64_t leaves[STORE_TALLIES_PER_PAGE] = {0};
        for (uint32_t i = 0; i < LEFTOVERS; i++) {
            struct tally_change sum = look_up(node, i, NULL);
            leaves[sum.tally] ^= sum.digest;
        }
        assert_int_equal(store_count_total(node->store), --left);
        if (left > 0)
            assert_memory_equal(store_tally_digests(node->store, 0), leaves, sizeof leaves);
    }
    node->map = 1;
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_write_of_the_key_that_was_counted_last_is_counted),
        cmocka_unit_test(a_write_into_the_part_that_a_waiting_count_has_passed_is_counted),
        cmocka_unit_test(such_a_write_is_counted_once_if_the_scan_begins_again),
        cmocka_unit_test(what_could_not_be_compared_during_a_count_is_not_taken_for_known),
        cmocka_unit_test(the_tree_fits_the_keys_while_leftovers_are_cleared_away),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
