/* Settings that decide where a key lives, different on one node: a node that cannot know where keys
 * are says so. */
#include "tests/node/support/whole/keyed_cluster.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

static void restart_emptied(struct small_cluster *cluster, uint32_t node,
                            void (*configure)(struct node_config *config)) {
    small_cluster_crash(cluster, node, LOSE_DISK);
    small_cluster_configure(cluster, node, configure);
    small_cluster_start(cluster, node);
}

static void of_three_the_one_that_differs_refuses_and_names_the_difference(void **state) {
    (void)state;
    keyed_cluster_set_keyspaces(3, NULL, 0);
    struct small_cluster *cluster = keyed_cluster_create(3);
    keyed_cluster_set_keys(cluster, 0, KEYS);
    restart_emptied(cluster, 2, keyed_cluster_other_partitions);
    small_cluster_run(cluster, duration_of_seconds(2));
    const char *reply = small_cluster_ask(cluster, 2, "GET", "key:1", NULL);
    assert_true(begins_with(reply, "-UNAVAILABLE"));
    assert_non_null(strstr(reply, "has partitions: 16, this node 32"));
    static const char *const OTHERS[][3] = {{"SET", "k", "v"}, {"DEL", "k"}, {"SCAN", "0"}};
    for (uint32_t i = 0; i < 3; i++) {
        reply = small_cluster_ask(cluster, 2, OTHERS[i][0], OTHERS[i][1], OTHERS[i][2], NULL);
        assert_true(begins_with(reply, "-UNAVAILABLE") && strstr(reply, "other settings") != NULL);
    }
    assert_non_null(strstr(small_cluster_ask(cluster, 2, "INFO", NULL), "serves_clients:no"));
    for (uint32_t i = 0; i < 2; i++) {
        assert_int_equal(keyed_cluster_count_keys(cluster, i, KEYS), KEYS);
        reply = small_cluster_ask(cluster, i, "INFO", NULL);
        assert_non_null(strstr(reply, "serves_clients:yes"));
        assert_non_null(strstr(reply, "settings_problem:n2 has partitions: 32, this node 16"));
    }
    /* With the right settings it is a member again. */
    restart_emptied(cluster, 2, keyed_cluster_first_settings);
    small_cluster_run(cluster, duration_of_seconds(10));
    keyed_cluster_expect_all(cluster, 3, KEYS);
    assert_non_null(strstr(small_cluster_ask(cluster, 0, "INFO", NULL), "settings_problem:\r\n"));
    small_cluster_destroy(cluster);
}

/* Nobody restarts the one that was right all the time. */
static void a_node_that_is_outvoted_serves_again_when_the_others_are_put_right(void **state) {
    (void)state;
    keyed_cluster_set_keyspaces(3, NULL, 0);
    struct small_cluster *cluster = keyed_cluster_create(3);
    keyed_cluster_set_keys(cluster, 0, KEYS);
    for (uint32_t i = 1; i < 3; i++)
        restart_emptied(cluster, i, keyed_cluster_other_partitions);
    small_cluster_run(cluster, duration_of_seconds(2));
    assert_true(begins_with(small_cluster_ask(cluster, 0, "GET", "key:1", NULL), "-UNAVAILABLE"));
    for (uint32_t i = 1; i < 3; i++)
        restart_emptied(cluster, i, keyed_cluster_first_settings);
    small_cluster_run(cluster, duration_of_seconds(10));
    keyed_cluster_expect_all(cluster, 3, KEYS);
    assert_non_null(strstr(small_cluster_ask(cluster, 0, "INFO", NULL), "serves_clients:yes"));
    small_cluster_destroy(cluster);
}

static void of_two_that_differ_neither_serves(void **state) {
    (void)state;
    keyed_cluster_set_keyspaces(2, NULL, 0);
    struct small_cluster *cluster = keyed_cluster_create(2);
    keyed_cluster_set_keyspaces(1, NULL, 0);
    restart_emptied(cluster, 1, keyed_cluster_use_keyspaces);
    small_cluster_run(cluster, duration_of_seconds(2));
    for (uint32_t i = 0; i < 2; i++)
        assert_non_null(strstr(small_cluster_ask(cluster, i, "GET", "k", NULL), "with n: "));
    small_cluster_destroy(cluster);
}

static void a_node_with_other_quorums_refuses_too(void **state) {
    (void)state;
    keyed_cluster_set_keyspaces(3, NULL, 0);
    struct small_cluster *cluster = keyed_cluster_create(3);
    keyed_cluster_keyspaces[0].r = 1;
    restart_emptied(cluster, 1, keyed_cluster_use_keyspaces);
    small_cluster_run(cluster, duration_of_seconds(2));
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    assert_non_null(strstr(small_cluster_ask(cluster, 1, "GET", "k", NULL), "other `keyspaces`"));
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(of_three_the_one_that_differs_refuses_and_names_the_difference),
        cmocka_unit_test(a_node_that_is_outvoted_serves_again_when_the_others_are_put_right),
        cmocka_unit_test(of_two_that_differ_neither_serves),
        cmocka_unit_test(a_node_with_other_quorums_refuses_too),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
