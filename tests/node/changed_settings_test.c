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

static void another_n_in_the_file_ends_the_start_and_loses_nothing(void **state) {
    (void)state;
    keyed_cluster_set_keyspaces(2, NULL, 0);
    struct small_cluster *cluster = keyed_cluster_create(3);
    keyed_cluster_set_keys(cluster, 0, KEYS);
    small_cluster_stop(cluster, 0);
    keyed_cluster_set_keyspaces(2, "cart:", 3);
    small_cluster_configure(cluster, 0, keyed_cluster_use_keyspaces);
    expect_end(cluster, 0, "the data in this directory has keyspace");
    assert_non_null(strstr(small_cluster_halt_reason(cluster, 0), "`dunlin cluster keyspace`"));
    keyed_cluster_set_keyspaces(2, NULL, 0);
    small_cluster_configure(cluster, 0, keyed_cluster_use_keyspaces);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(5));
    keyed_cluster_expect_all(cluster, 3, KEYS);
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
        cmocka_unit_test(another_n_in_the_file_ends_the_start_and_loses_nothing),
        cmocka_unit_test(settings_of_the_birth_end_a_start_that_changes_them),
        cmocka_unit_test(members_may_come_one_at_a_time_but_not_go_all_at_once),
        cmocka_unit_test(a_lone_node_that_gets_a_companion_answers_for_all_that_it_holds),
        cmocka_unit_test(no_member_may_come_by_the_settings_where_keys_have_one_copy),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
