/* A key whose only copy is lost answers with an error until a client writes it or the operator
 * gives it up: no hint, move or new replica makes it absent or older. */
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/data/entry_key.h"
#include "engine/node/replica/duty.h"
#include "engine/node/replica/loss/map_doubt.h"
#include "engine/node/replica/replica.h"
#include "engine/node/shape/shape.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

enum { KEYS = 90, NODES = 3, DAMAGED = 1, KEY_SIZE = 16 };
static const char VALUE[] = "a value of some length, so that there are blocks and tables";

static void small_tables(struct node_config *config) {
    config->anti_entropy_interval = duration_of_seconds(1);
    config->handoff_interval = duration_of_milliseconds(500);
    config->store.memtable_bytes = 65536;
    config->store.block_bytes = 512;
    config->store.cache_bytes = 1024;
}

static const char *key_of(uint32_t number, char key[KEY_SIZE]) {
    (void)snprintf(key, KEY_SIZE, "key:%u", number);
    return key;
}

static void ask_for_all(struct small_cluster *cluster, const char *command, const char *argument) {
    char key[KEY_SIZE];
    for (uint32_t i = 0; i < KEYS; i++)
        assert_true(small_cluster_ask(cluster, 0, command, key_of(i, key), argument, NULL)[0] !=
                    '-');
}

/* The stop writes the memtable to a table. */
static void restart(struct small_cluster *cluster, uint32_t node) {
    small_cluster_stop(cluster, node);
    small_cluster_start(cluster, node);
    small_cluster_run(cluster, duration_of_milliseconds(500));
}

static struct small_cluster *create(void) {
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = NODES, .n = 1, .r = 1, .w = 1, .configure = small_tables});
    small_cluster_start_all(cluster);
    ask_for_all(cluster, "SET", "old");
    return cluster;
}

/* The first block of data in the newest table goes, and nobody knows yet. */
static void overwrite_and_damage(struct small_cluster *cluster) {
    restart(cluster, DAMAGED);
    ask_for_all(cluster, "SET", VALUE);
    small_cluster_stop(cluster, DAMAGED);
    small_cluster_damage_text(cluster, DAMAGED, "some length");
    small_cluster_start(cluster, DAMAGED);
    small_cluster_run(cluster, duration_of_milliseconds(500));
}

/* All other keys must have their value. */
static uint32_t count_refused(struct small_cluster *cluster) {
    char key[KEY_SIZE];
    uint32_t refused = 0;
    for (uint32_t i = 0; i < KEYS; i++) {
        const char *reply = small_cluster_ask(cluster, 0, "GET", key_of(i, key), NULL);
        refused += reply[0] == '-';
        if (reply[0] != '-')
            assert_string_equal(reply, VALUE);
    }
    return refused;
}

static uint32_t find_damage(struct small_cluster *cluster) {
    (void)count_refused(cluster);
    small_cluster_run(cluster, duration_of_seconds(1));
    uint32_t refused = count_refused(cluster);
    assert_in_range(refused, 1, KEYS / NODES / 2);
    return refused;
}

/* As `dunlin store repair --give-up` does. */
static void give_up(struct small_cluster *cluster) {
    struct store *store = small_cluster_node(cluster, DAMAGED)->store;
    struct store_damage damage = {0};
    while (store_next_damage(store, damage.id, &damage))
        store_heal(store, damage.id);
    while (store_next_damage(store, 0, &damage))
        small_cluster_run(cluster, duration_of_milliseconds(1));
    restart(cluster, DAMAGED);
    small_cluster_run(cluster, duration_of_seconds(10));
}

/* --- changes of the map ----------------------------------------------------------------------- */

static const struct cluster_map *map_of(struct small_cluster *cluster) {
    struct buffer problem = {0};
    const struct cluster_map *map = shape_map(small_cluster_node(cluster, 0), &problem);
    assert_non_null(map);
    return map;
}

static void propose(struct small_cluster *cluster, struct cluster_map *next) {
    assert_non_null(next);
    struct bytes words[] = {bytes_of_text("DMAP"), bytes_of_text("PROPOSE"),
                            cluster_map_bytes(next)};
    small_cluster_send_words(cluster, 0, words, 3);
    assert_string_equal(small_cluster_reply(cluster, 0), "+OK");
    cluster_map_destroy(next);
}

static void commit(struct small_cluster *cluster, const struct map_change *change) {
    struct buffer problem = {0};
    propose(cluster, cluster_map_stage(map_of(cluster), change, &problem));
    propose(cluster, cluster_map_commit(map_of(cluster), &problem));
    buffer_deinit(&problem);
    small_cluster_run(cluster, duration_of_seconds(10));
}

static void raise_n(struct small_cluster *cluster) {
    struct map_change change = {.kind = MAP_KEYSPACE,
                                .keyspace = cluster_map_contents(map_of(cluster))->keyspaces[0]};
    change.name = change.keyspace.name;
    change.keyspace.n = NODES;
    commit(cluster, &change);
}

static void remove_damaged(struct small_cluster *cluster) {
    commit(cluster, &(struct map_change){.kind = MAP_REMOVE, .name = bytes_of_text("n1")});
}

static bool moves(struct small_cluster *cluster) {
    return small_cluster_node(cluster, 0)->moving.phase != MOVING_NOT;
}

/* Returns how many keys are not what was written last. None may answer with an error. */
static uint32_t count_given_up(struct small_cluster *cluster) {
    char key[KEY_SIZE];
    uint32_t count = 0;
    for (uint32_t i = 0; i < KEYS; i++) {
        const char *reply = small_cluster_ask(cluster, 0, "GET", key_of(i, key), NULL);
        assert_true(reply[0] != '-');
        count += strcmp(reply, VALUE) != 0;
    }
    return count;
}

/* With damage that is known before the change, and with damage that streaming finds. */
static void check_change_waits(void (*change)(struct small_cluster *cluster)) {
    for (uint32_t is_known = 0; is_known < 2; is_known++) {
        struct small_cluster *cluster = create();
        overwrite_and_damage(cluster);
        if (is_known)
            (void)find_damage(cluster);
        change(cluster);
        uint32_t lost = find_damage(cluster);
        assert_non_null(strstr(small_cluster_ask(cluster, DAMAGED, "INFO", NULL),
                               "move_waits_for_lost_keys:1"));
        restart(cluster, DAMAGED);
        small_cluster_run(cluster, duration_of_seconds(10));
        assert_int_equal(count_refused(cluster), lost);
        give_up(cluster);
        assert_false(moves(cluster));
        assert_in_range(count_given_up(cluster), 1, lost);
        small_cluster_destroy(cluster);
    }
}

static void a_higher_n_waits_until_lost_keys_are_given_up(void **state) {
    (void)state;
    check_change_waits(raise_n);
}

static void a_move_waits_until_lost_keys_are_given_up(void **state) {
    (void)state;
    check_change_waits(remove_damaged);
}

/* By then the next replicas have all that is left, and know of no loss. */
static void a_move_waits_for_a_damaged_leaver_that_dies_until_it_is_given_up(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    overwrite_and_damage(cluster);
    remove_damaged(cluster);
    small_cluster_crash(cluster, DAMAGED, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_seconds(30));
    assert_true(count_refused(cluster) > 0);
    commit(cluster, &(struct map_change){.kind = MAP_GIVE_UP, .name = bytes_of_text("n1")});
    assert_false(moves(cluster));
    assert_in_range(count_given_up(cluster), 1, KEYS / NODES / 2);
    small_cluster_destroy(cluster);
}

static void a_client_can_write_a_lost_key_while_the_move_waits(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    overwrite_and_damage(cluster);
    remove_damaged(cluster);
    (void)find_damage(cluster);
    ask_for_all(cluster, "SET", VALUE);
    assert_int_equal(count_refused(cluster), 0);
    give_up(cluster);
    assert_false(moves(cluster));
    assert_int_equal(count_given_up(cluster), 0);
    small_cluster_destroy(cluster);
}

/* Anti-entropy does not send what GC is to remove, so a later replica's tree would differ. */
static void gc_and_expiry_remove_what_they_passed_over_once_it_is_given_up(void **state) {
    (void)state;
    static const char *const ENDINGS[][2] = {{"DEL", NULL}, {"EXPIRE", "5"}};
    for (size_t i = 0; i < sizeof ENDINGS / sizeof ENDINGS[0]; i++) {
        struct small_cluster *cluster = create();
        uint64_t before = small_cluster_audit(cluster, DAMAGED).keys;
        ask_for_all(cluster, ENDINGS[i][0], ENDINGS[i][1]);
        overwrite_and_damage(cluster);
        uint32_t lost = find_damage(cluster);
        small_cluster_run(cluster, duration_of_seconds(30));
        assert_int_equal(count_refused(cluster), lost);
        give_up(cluster);
        small_cluster_run(cluster, duration_of_seconds(20));
        struct small_stock stock = small_cluster_audit(cluster, DAMAGED);
        assert_int_equal(stock.tombstones, 0);
        assert_int_equal(stock.keys, before - count_given_up(cluster));
        small_cluster_destroy(cluster);
    }
}

/* --- hints ------------------------------------------------------------------------------------ */

static void keep_as_hint(void *context, const struct store_entry *entry) {
    struct entry_key key;
    if (!entry_key_decode(entry->key, &key) || key.space != ENTRY_DATA)
        return;
    struct buffer name = {0};
    key.space = ENTRY_HINT;
    key.target = small_cluster_node(context, DAMAGED)->member_ids[DAMAGED];
    entry_key_encode(&key, &name);
    small_cluster_put_entry(context, 0, buffer_bytes(&name), entry->value);
    buffer_deinit(&name);
}

static void a_late_hint_for_a_lost_key_waits_until_that_is_given_up(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    assert_true(small_cluster_scan(cluster, DAMAGED, keep_as_hint, cluster));
    /* Without an older value beneath the lost one, the hint is news. */
    small_cluster_crash(cluster, DAMAGED, LOSE_DISK);
    small_cluster_start(cluster, DAMAGED);
    small_cluster_run(cluster, duration_of_seconds(2));
    overwrite_and_damage(cluster);
    uint32_t lost = find_damage(cluster);
    restart(cluster, 0); /* it counts the hints */
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_int_equal(count_refused(cluster), lost);
    assert_true(small_cluster_figures(cluster, 0).hints_pending > 0);
    give_up(cluster);
    assert_int_equal(small_cluster_figures(cluster, 0).hints_pending, 0);
    assert_in_range(count_given_up(cluster), 1, lost);
    small_cluster_destroy(cluster);
}

/* By the map that is lost, its copy may be the last one. */
static void a_node_that_doubts_its_map_may_drop_no_key(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 2, 1, 2, false);
    struct node *node = small_cluster_node(cluster, 0);
    assert_int_equal(replica_obstacle(node, DUTY_DROP, 0, NULL), OBSTACLE_NONE);
    map_doubt_set(node, true);
    assert_int_equal(replica_obstacle(node, DUTY_DROP, 0, NULL), OBSTACLE_DOUBTED_MAP);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_higher_n_waits_until_lost_keys_are_given_up),
        cmocka_unit_test(a_move_waits_until_lost_keys_are_given_up),
        cmocka_unit_test(a_move_waits_for_a_damaged_leaver_that_dies_until_it_is_given_up),
        cmocka_unit_test(a_client_can_write_a_lost_key_while_the_move_waits),
        cmocka_unit_test(gc_and_expiry_remove_what_they_passed_over_once_it_is_given_up),
        cmocka_unit_test(a_late_hint_for_a_lost_key_waits_until_that_is_given_up),
        cmocka_unit_test(a_node_that_doubts_its_map_may_drop_no_key),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
