/* Removing tombstones: every replica removes them, and no older write brings a key back. */
#include "engine/base/prng.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/puppet.h"
#include "tests/node/support/whole/repair_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { KEYS = 300 };

/* A write that waits for a start longer than request_timeout is refused as an old one. */
static void configure(struct node_config *config) {
    repair_cluster_repairs_often(config);
    config->reconnect_after = duration_of_milliseconds(100);
}

static struct small_cluster *create(uint32_t nodes) {
    struct small_cluster_options options = {.nodes = nodes,
                                            .n = 3,
                                            .r = 1,
                                            .w = 1,
                                            .sloppy = true,
                                            .configure = configure};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}

static const char *key_of(uint32_t i) {
    static char key[16];
    (void)snprintf(key, sizeof key, "key:%u", i);
    return key;
}

static void write_all(struct small_cluster *cluster, uint32_t node) {
    for (uint32_t i = 0; i < KEYS; i++)
        assert_string_equal(small_cluster_ask(cluster, node, "SET", key_of(i), "v", NULL), "+OK");
}

static void delete_all(struct small_cluster *cluster, uint32_t node) {
    for (uint32_t i = 0; i < KEYS; i++)
        assert_string_equal(small_cluster_ask(cluster, node, "DEL", key_of(i), NULL), ":1");
}

static void wait_for_removal(struct small_cluster *cluster) {
    small_cluster_run(cluster, duration_of_seconds(20));
}

static void assert_nothing_is_left(struct small_cluster *cluster, uint32_t nodes) {
    for (uint32_t node = 0; node < nodes; node++) {
        assert_int_equal(small_cluster_figures(cluster, node).tombstones, 0);
        assert_string_equal(small_cluster_ask(cluster, node, "DBSIZE", NULL), ":0");
        for (uint32_t i = 0; i < KEYS; i++)
            assert_string_equal(small_cluster_ask(cluster, node, "DLOCAL", key_of(i), NULL), "[]");
    }
    assert_true(small_cluster_has_converged(cluster));
}

static void tombstones_go_on_every_replica(void **state) {
    (void)state;
    for (uint32_t nodes = 1; nodes <= 5; nodes += 2) {
        struct small_cluster *cluster = create(nodes);
        write_all(cluster, 0);
        delete_all(cluster, 0);
        wait_for_removal(cluster);
        assert_nothing_is_left(cluster, nodes);
        assert_true(small_cluster_figures(cluster, 0).tombstones_removed > 0);
        small_cluster_destroy(cluster);
    }
}

/* A damage may take the graves and leave the tombstones. Others forget theirs, so this node must
 * find its own again. */
static void tombstones_whose_graves_are_lost_go_too(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    write_all(cluster, 0);
    delete_all(cluster, 0);
    struct node *node = small_cluster_node(cluster, 1);
    static const uint8_t GRAVES = ENTRY_GRAVE;
    uint64_t sequence;
    assert_int_equal(
        store_remove_prefix(node->store, bytes_of(&GRAVES, 1), STORE_NO_PAGE, node->now, &sequence),
        STORE_OK);
    healing_recount_all(node);
    wait_for_removal(cluster);
    assert_nothing_is_left(cluster, 3);
    small_cluster_destroy(cluster);
}

/* The horizon passes the deletes, and before the node removes anything, it no longer knows its
 * partitions. Until it knows them again, nothing but its tombstones would tell it that an old value
 * is deleted. Then the horizon stands still: no new delete moves it. */
static void tombstones_that_the_horizon_passed_in_doubt_go_too(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    write_all(cluster, 0);
    delete_all(cluster, 0);
    struct node *node = small_cluster_node(cluster, 1);
    const struct horizon *horizon = &node->replica->horizon;
    struct instant *pause_ends = &node->scheduler.groups[GROUP_TOMBSTONES].pause_ends;
    *pause_ends = INSTANT_NEVER;
    while (timestamp_is_later(horizon->wanted, horizon->reached))
        small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_int_equal(small_cluster_figures(cluster, 1).tombstones, KEYS);
    small_cluster_cut(cluster, 1, 0);
    small_cluster_cut(cluster, 1, 2);
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++)
        replica_note_loss(node, LOSS_DAMAGED_TREES, (uint16_t)partition);
    *pause_ends = node->now;
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_int_equal(small_cluster_figures(cluster, 1).tombstones, KEYS);
    small_cluster_join(cluster, 1, 0);
    small_cluster_join(cluster, 1, 2);
    wait_for_removal(cluster);
    assert_nothing_is_left(cluster, 3);
    small_cluster_destroy(cluster);
}

static void a_tombstone_beside_a_live_sibling_goes_alone(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    char context[256];
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "old", NULL), "+OK");
    (void)snprintf(context, sizeof context, "%s", small_cluster_context(cluster, 0, "k"));
    (void)small_cluster_ask(cluster, 0, "DDEL", "k", context, NULL);
    (void)small_cluster_ask(cluster, 0, "DSET", "k", context, "kept", NULL);
    wait_for_removal(cluster);
    for (uint32_t node = 0; node < 3; node++) {
        assert_int_equal(small_cluster_figures(cluster, node).tombstones, 0);
        assert_null(strstr(small_cluster_ask(cluster, node, "DLOCAL", "k", NULL), "tombstone"));
        assert_string_equal(small_cluster_ask(cluster, node, "GET", "k", NULL), "kept");
    }
    small_cluster_destroy(cluster);
}

static void a_node_that_was_away_brings_nothing_back(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    write_all(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(2));
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_seconds(5));
    delete_all(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(600));
    assert_true(small_cluster_figures(cluster, 0).tombstones >= KEYS);
    small_cluster_start(cluster, 2);
    wait_for_removal(cluster);
    assert_nothing_is_left(cluster, 3);
    small_cluster_destroy(cluster);
}

/* The disk of the last node is from before the deletes, and all other members have forgotten
 * them. */
static struct small_cluster *with_an_old_disk(void) {
    struct small_cluster *cluster = create(3);
    write_all(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(2));
    small_cluster_stop(cluster, 2);
    small_cluster_save_disk(cluster, 2);
    small_cluster_start(cluster, 2);
    small_cluster_run(cluster, duration_of_seconds(2));
    delete_all(cluster, 0);
    wait_for_removal(cluster);
    assert_nothing_is_left(cluster, 3);
    small_cluster_stop(cluster, 2);
    small_cluster_restore_disk(cluster, 2);
    small_cluster_start(cluster, 2);
    return cluster;
}

static void a_disk_from_before_the_deletes_brings_nothing_back(void **state) {
    (void)state;
    struct small_cluster *cluster = with_an_old_disk();
    wait_for_removal(cluster);
    assert_nothing_is_left(cluster, 3);
    small_cluster_destroy(cluster);
}

/* If a counter were given a second time, the old disk would take the new value for the one that it
 * has. */
static void a_key_that_is_written_again_gets_a_dot_of_its_own(void **state) {
    (void)state;
    struct small_cluster *cluster = with_an_old_disk();
    for (uint32_t i = 0; i < KEYS; i++)
        (void)small_cluster_ask(cluster, 0, "DSET", key_of(i), "", "new", NULL);
    wait_for_removal(cluster);
    for (uint32_t node = 0; node < 3; node++) {
        for (uint32_t i = 0; i < KEYS; i++)
            assert_string_equal(small_cluster_values(cluster, node, key_of(i)), "[new]");
    }
    small_cluster_destroy(cluster);
}

static void a_restart_goes_on_where_the_last_life_ended(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    write_all(cluster, 0);
    delete_all(cluster, 0);
    for (uint32_t node = 0; node < 3; node++)
        small_cluster_stop(cluster, node);
    small_cluster_start_all(cluster);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_int_equal(small_cluster_figures(cluster, 0).tombstones, KEYS);
    wait_for_removal(cluster);
    assert_nothing_is_left(cluster, 3);
    small_cluster_destroy(cluster);
}

/* One accident in a cluster of three. When a disk is lost, the others have its data. */
static void disturb(struct small_cluster *cluster, struct prng *prng, bool loses) {
    uint32_t node = prng_below(prng, 3), what = prng_below(prng, 8);
    if (what == 0) {
        small_cluster_set_clock(cluster, node, (int64_t)prng_below(prng, 9800) - 4900);
    } else if (what == 1) {
        small_cluster_cut(cluster, node, (node + 1) % 3);
        small_cluster_run(cluster, duration_of_milliseconds(prng_below(prng, 2000)));
        small_cluster_join(cluster, node, (node + 1) % 3);
    } else if (what <= 5) {
        static const enum crash_mode MODES[] = {KEEP_WRITTEN, LOSE_UNSYNCED, LOSE_DISK};
        if (what == 5)
            small_cluster_stop(cluster, node);
        else
            small_cluster_crash(cluster, node, loses ? MODES[what - 2] : KEEP_WRITTEN);
        small_cluster_run(cluster, duration_of_milliseconds(prng_below(prng, 2000)));
        small_cluster_start(cluster, node);
    }
    small_cluster_run(cluster, duration_of_milliseconds(prng_below(prng, 1500)));
}

static void write_some(struct small_cluster *cluster, struct prng *prng) {
    for (uint32_t i = 0; i < 10; i++) {
        const char *word = prng_chance(prng, 1, 3) ? "DEL" : "SET";
        (void)small_cluster_ask(cluster, prng_below(prng, 3), word, key_of(prng_below(prng, 30)),
                                word[0] == 'S' ? "v" : NULL, NULL);
    }
}

/* This holds also for deletes of an earlier life, and for those made while a clock was late or a
 * disk was new. */
static void in_the_end_nothing_is_left_of_what_was_deleted(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= 30; seed++) {
        struct prng prng;
        prng_init(&prng, seed, 0);
        struct small_cluster_options options = {
            .nodes = 3, .n = 3, .r = 2, .w = 2, .configure = repair_cluster_repairs_often};
        struct small_cluster *cluster = small_cluster_create(&options);
        small_cluster_start_all(cluster);
        for (uint32_t round = 0; round < 4; round++) {
            for (uint32_t i = 0; i < 6; i++) {
                write_some(cluster, &prng);
                disturb(cluster, &prng, false);
            }
            small_cluster_run(cluster, duration_of_seconds(5));
            for (uint32_t i = 0; i < 30; i++)
                assert_int_equal(small_cluster_ask(cluster, 0, "DEL", key_of(i), NULL)[0], ':');
            disturb(cluster, &prng, true);
            /* Clocks that were set back come to where they had been. */
            small_cluster_run(cluster, duration_of_seconds(40));
            assert_nothing_is_left(cluster, 3);
        }
        small_cluster_destroy(cluster);
    }
}

/* The clocks of all nodes are an hour late. Still, the present writes do not count as older than
 * the forgotten deletes. */
static void clocks_that_were_set_back_while_all_was_down_cost_nothing(void **state) {
    (void)state;
    for (uint32_t nodes = 1; nodes <= 3; nodes += 2) {
        struct small_cluster *cluster = create(nodes);
        write_all(cluster, 0);
        delete_all(cluster, 0);
        wait_for_removal(cluster);
        for (uint32_t node = 0; node < nodes; node++) {
            small_cluster_stop(cluster, node);
            small_cluster_set_clock(cluster, node, -3600 * 1000);
        }
        small_cluster_start_all(cluster);
        write_all(cluster, nodes - 1);
        wait_for_removal(cluster);
        for (uint32_t i = 0; i < KEYS; i++)
            assert_string_equal(small_cluster_ask(cluster, 0, "GET", key_of(i), NULL), "v");
        delete_all(cluster, 0);
        wait_for_removal(cluster);
        assert_nothing_is_left(cluster, nodes);
        small_cluster_destroy(cluster);
    }
}

/* Each lost disk leaves an actor that no member uses any more. */
static void keys_forget_actors_that_are_gone(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    for (uint32_t i = 0; i < 40; i++) {
        (void)small_cluster_ask(cluster, 0, "DSET", "k", small_cluster_context(cluster, 1, "k"),
                                "v", NULL);
        small_cluster_run(cluster, duration_of_seconds(1));
        small_cluster_crash(cluster, 0, LOSE_DISK);
        small_cluster_start(cluster, 0);
        small_cluster_run(cluster, duration_of_seconds(2));
    }
    size_t grown = strlen(small_cluster_context(cluster, 0, "k"));
    for (uint32_t i = 0; i < 3; i++) {
        wait_for_removal(cluster);
        (void)small_cluster_ask(cluster, i, "DSET", "k", "", "v", NULL);
        assert_true(strlen(small_cluster_context(cluster, i, "k")) < 120);
    }
    wait_for_removal(cluster);
    assert_true(small_cluster_has_converged(cluster));
    size_t left = strlen(small_cluster_context(cluster, 0, "k"));
    assert_true(grown > 300);
    assert_true(left < 120);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(tombstones_go_on_every_replica),
        cmocka_unit_test(tombstones_whose_graves_are_lost_go_too),
        cmocka_unit_test(tombstones_that_the_horizon_passed_in_doubt_go_too),
        cmocka_unit_test(a_tombstone_beside_a_live_sibling_goes_alone),
        cmocka_unit_test(a_node_that_was_away_brings_nothing_back),
        cmocka_unit_test(a_disk_from_before_the_deletes_brings_nothing_back),
        cmocka_unit_test(a_key_that_is_written_again_gets_a_dot_of_its_own),
        cmocka_unit_test(in_the_end_nothing_is_left_of_what_was_deleted),
        cmocka_unit_test(clocks_that_were_set_back_while_all_was_down_cost_nothing),
        cmocka_unit_test(keys_forget_actors_that_are_gone),
        cmocka_unit_test(a_restart_goes_on_where_the_last_life_ended),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
