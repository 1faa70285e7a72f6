/* Settings that decide where a key lives, changed at a restart: nothing is lost, nothing is hidden,
 * and a node that cannot know where keys are says so. */
#include "tests/node/support/whole/keyed_cluster.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

/* From then on no member takes a client's write as old as the present keys. A new owner must take
 * these keys all the same. */
static void forget_a_delete(struct small_cluster *cluster) {
    uint64_t removed = small_cluster_figures(cluster, 0).tombstones_removed;
    for (uint32_t i = 0; i < 20; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "gone:%u", i);
        (void)small_cluster_ask(cluster, 0, "SET", key, "v", NULL);
        (void)small_cluster_ask(cluster, 0, "DEL", key, NULL);
    }
    small_cluster_run(cluster, duration_of_seconds(40));
    assert_true(small_cluster_figures(cluster, 0).tombstones_removed > removed);
}

static void restart_all(struct small_cluster *cluster, uint32_t nodes) {
    forget_a_delete(cluster);
    for (uint32_t i = 0; i < nodes; i++)
        small_cluster_stop(cluster, i);
    for (uint32_t i = 0; i < nodes; i++)
        small_cluster_configure(cluster, i, keyed_cluster_use_keyspaces);
    small_cluster_start_all(cluster);
}

/* Each node but the last loses its disk, one after the other: what only one of them had would be
 * gone. */
static void lose_disks(struct small_cluster *cluster, uint32_t nodes) {
    for (uint32_t i = 0; i + 1 < nodes; i++) {
        small_cluster_crash(cluster, i, LOSE_DISK);
        small_cluster_start(cluster, i);
        small_cluster_run(cluster, duration_of_seconds(10));
        assert_int_equal(small_cluster_figures(cluster, i).partitions_not_held, 0);
    }
}

static void raising_n_loses_nothing_when_disks_are_lost_later(void **state) {
    (void)state;
    keyed_cluster_set_keyspaces(2, NULL, 0);
    struct small_cluster *cluster = keyed_cluster_create(3);
    keyed_cluster_set_keys(cluster, 0, KEYS);
    keyed_cluster_set_keyspaces(3, NULL, 0);
    restart_all(cluster, 3);
    lose_disks(cluster, 3);
    keyed_cluster_expect_all(cluster, 3, KEYS);
    small_cluster_destroy(cluster);
}

static void a_new_owner_holds_nothing_until_it_has_compared(void **state) {
    (void)state;
    keyed_cluster_set_keyspaces(2, NULL, 0);
    struct small_cluster *cluster = keyed_cluster_create(3);
    keyed_cluster_set_keys(cluster, 0, KEYS);
    keyed_cluster_set_keyspaces(3, NULL, 0);
    for (uint32_t i = 0; i < 3; i++) {
        small_cluster_stop(cluster, i);
        small_cluster_configure(cluster, i, keyed_cluster_use_keyspaces);
    }
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(1));
    /* It was the third of three for some of 16 partitions, and holds the others as before. */
    uint64_t missing = small_cluster_figures(cluster, 0).partitions_not_held;
    assert_true(missing > 0 && missing < 16);
    small_cluster_destroy(cluster);
}

static void lowering_n_and_raising_it_again_loses_nothing(void **state) {
    (void)state;
    keyed_cluster_set_keyspaces(3, NULL, 0);
    struct small_cluster *cluster = keyed_cluster_create(3);
    keyed_cluster_set_keys(cluster, 0, KEYS);
    keyed_cluster_set_keyspaces(1, NULL, 0);
    restart_all(cluster, 3);
    keyed_cluster_set_keys(cluster, KEYS / 2, 2 * KEYS);
    keyed_cluster_set_keyspaces(3, NULL, 0);
    restart_all(cluster, 3);
    lose_disks(cluster, 3);
    keyed_cluster_expect_all(cluster, 3, 2 * KEYS);
    small_cluster_destroy(cluster);
}

static void a_prefix_that_gets_a_keyspace_of_its_own_loses_nothing(void **state) {
    (void)state;
    keyed_cluster_set_keyspaces(2, NULL, 0);
    struct small_cluster *cluster = keyed_cluster_create(3);
    keyed_cluster_set_keys(cluster, 0, KEYS);
    keyed_cluster_set_keyspaces(2, "cart:", 3);
    restart_all(cluster, 3);
    lose_disks(cluster, 2);
    keyed_cluster_expect_all(cluster, 3, KEYS);
    keyed_cluster_set_keyspaces(3, "cart:", 2);
    restart_all(cluster, 3);
    lose_disks(cluster, 2);
    keyed_cluster_expect_all(cluster, 3, KEYS);
    small_cluster_destroy(cluster);
}

static void writes_while_the_sums_are_counted_anew_are_counted_once(void **state) {
    (void)state;
    keyed_cluster_set_keyspaces(2, NULL, 0);
    struct small_cluster *cluster = keyed_cluster_create(3);
    keyed_cluster_set_keys(cluster, 0, KEYS);
    keyed_cluster_set_keyspaces(3, NULL, 0);
    for (uint32_t i = 0; i < 3; i++) {
        small_cluster_stop(cluster, i);
        small_cluster_configure(cluster, i, keyed_cluster_use_keyspaces);
    }
    for (uint32_t i = 0; i < 3; i++)
        small_cluster_start(cluster, i);
    for (uint32_t i = 0; i < 2 * KEYS; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "%s%u", i % 2 == 0 ? "cart:" : "key:", i);
        while (strcmp(small_cluster_ask(cluster, i % 3, "SET", key, "v", NULL), "+OK") != 0)
            small_cluster_run(cluster, duration_of_microseconds(1));
    }
    /* A node that ends before it has counted all begins anew. */
    small_cluster_crash(cluster, 1, KEEP_WRITTEN);
    small_cluster_start(cluster, 1);
    small_cluster_run(cluster, duration_of_seconds(10));
    lose_disks(cluster, 3);
    keyed_cluster_expect_all(cluster, 3, 2 * KEYS);
    small_cluster_destroy(cluster);
}

/* --- what cannot change ----------------------------------------------------------------------- */

static void other_vnodes(struct node_config *config) {
    config->vnodes = 8;
}

static void expect_end(struct small_cluster *cluster, uint32_t node, const char *begin) {
    small_cluster_start(cluster, node);
    small_cluster_run(cluster, duration_of_seconds(1));
    const char *reason = small_cluster_halt_reason(cluster, node);
    if (strncmp(reason, begin, strlen(begin)) != 0)
        assert_string_equal(reason, begin);
}

static void settings_of_the_birth_end_a_start_that_changes_them(void **state) {
    (void)state;
    keyed_cluster_set_keyspaces(3, NULL, 0);
    struct small_cluster *cluster = keyed_cluster_create(1);
    keyed_cluster_set_keys(cluster, 0, KEYS);
    small_cluster_stop(cluster, 0);
    small_cluster_configure(cluster, 0, keyed_cluster_other_partitions);
    expect_end(cluster, 0,
               "the data in this directory has partitions: 16, the configuration 32: this is");
    small_cluster_configure(cluster, 0, keyed_cluster_first_settings);
    small_cluster_configure(cluster, 0, other_vnodes);
    expect_end(cluster, 0,
               "the data in this directory has vnodes: 16, the configuration 8: this is");
    small_cluster_configure(cluster, 0, keyed_cluster_first_settings);
    small_cluster_start(cluster, 0);
    keyed_cluster_expect_all(cluster, 1, KEYS);
    small_cluster_destroy(cluster);
}

/* --- members that come and go ----------------------------------------------------------------- */

static uint32_t members_in_use;

static void use_members(struct node_config *config) {
    config->member_count = members_in_use;
}

/* Stops the nodes that run, and starts so many with as many members. */
static void restart_with_members(struct small_cluster *cluster, uint32_t running,
                                 uint32_t members) {
    members_in_use = members;
    for (uint32_t i = 0; i < running; i++)
        small_cluster_stop(cluster, i);
    for (uint32_t i = 0; i < members; i++) {
        small_cluster_configure(cluster, i, use_members);
        small_cluster_start(cluster, i);
    }
    small_cluster_run(cluster, duration_of_seconds(10));
}

static void members_may_come_one_at_a_time_but_not_go_all_at_once(void **state) {
    (void)state;
    enum { FEWEST = 3, MOST = 5 };
    keyed_cluster_set_keyspaces(3, NULL, 0);
    struct small_cluster_options options = {.nodes = MOST,
                                            .n = 1,
                                            .r = 1,
                                            .w = 1,
                                            .sloppy = true,
                                            .configure = keyed_cluster_with_exchanges};
    struct small_cluster *cluster = small_cluster_create(&options);
    restart_with_members(cluster, 0, FEWEST);
    keyed_cluster_set_keys(cluster, 0, KEYS);
    for (uint32_t members = FEWEST + 1; members <= MOST; members++) {
        restart_with_members(cluster, members - 1, members);
        for (uint32_t i = 0; i < members; i++) {
            assert_int_equal(small_cluster_figures(cluster, i).partitions_not_held, 0);
            assert_int_equal(keyed_cluster_count_keys(cluster, i, KEYS), KEYS);
        }
    }
    /* One after the other, because two nodes may be the only ones that acknowledged a write. */
    for (uint32_t left = FEWEST; left >= 1; left--) {
        restart_with_members(cluster, left == FEWEST ? MOST : 0, left);
        for (uint32_t i = 0; i < left; i++) {
            const char *reason = small_cluster_halt_reason(cluster, i);
            assert_non_null(strstr(reason, "the data in this directory has a member n"));
            assert_non_null(strstr(reason, "would lose more than one of their nodes"));
        }
    }
    small_cluster_destroy(cluster);
}

/* Its new companion has yet to start: nobody else can answer for what it holds. */
static void a_lone_node_that_gets_a_companion_answers_for_all_that_it_holds(void **state) {
    (void)state;
    keyed_cluster_set_keyspaces(3, NULL, 0);
    keyed_cluster_keyspaces[0].r = keyed_cluster_keyspaces[0].w = 1;
    struct small_cluster_options options = {.nodes = 2,
                                            .n = 1,
                                            .r = 1,
                                            .w = 1,
                                            .sloppy = true,
                                            .configure = keyed_cluster_with_exchanges};
    struct small_cluster *cluster = small_cluster_create(&options);
    restart_with_members(cluster, 0, 1);
    keyed_cluster_set_keys(cluster, 0, KEYS);
    members_in_use = 2;
    small_cluster_stop(cluster, 0);
    small_cluster_configure(cluster, 0, use_members);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_int_equal(small_cluster_figures(cluster, 0).partitions_not_held, 0);
    assert_int_equal(keyed_cluster_count_keys(cluster, 0, KEYS), KEYS);
    small_cluster_start(cluster, 1);
    small_cluster_run(cluster, duration_of_seconds(10));
    keyed_cluster_expect_all(cluster, 2, KEYS);
    small_cluster_destroy(cluster);
}

/* --- nodes that differ ------------------------------------------------------------------------ */

static void no_member_may_come_by_the_settings_where_keys_have_one_copy(void **state) {
    (void)state;
    keyed_cluster_set_keyspaces(1, NULL, 0);
    struct small_cluster_options options = {
        .nodes = 3, .n = 1, .r = 1, .w = 1, .configure = keyed_cluster_with_exchanges};
    struct small_cluster *cluster = small_cluster_create(&options);
    restart_with_members(cluster, 0, 2);
    keyed_cluster_set_keys(cluster, 0, KEYS);
    restart_with_members(cluster, 2, 3);
    for (uint32_t i = 0; i < 2; i++)
        assert_non_null(strstr(small_cluster_halt_reason(cluster, i), "would lose"));
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(raising_n_loses_nothing_when_disks_are_lost_later),
        cmocka_unit_test(a_new_owner_holds_nothing_until_it_has_compared),
        cmocka_unit_test(lowering_n_and_raising_it_again_loses_nothing),
        cmocka_unit_test(a_prefix_that_gets_a_keyspace_of_its_own_loses_nothing),
        cmocka_unit_test(writes_while_the_sums_are_counted_anew_are_counted_once),
        cmocka_unit_test(settings_of_the_birth_end_a_start_that_changes_them),
        cmocka_unit_test(members_may_come_one_at_a_time_but_not_go_all_at_once),
        cmocka_unit_test(a_lone_node_that_gets_a_companion_answers_for_all_that_it_holds),
        cmocka_unit_test(no_member_may_come_by_the_settings_where_keys_have_one_copy),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
