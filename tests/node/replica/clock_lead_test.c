/* Timestamps follow the fastest clock, also over a restart. Where all clocks are right, none may
 * run ahead: a write would win against later ones. */
#include "engine/node/core/core.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

enum { NODES = 3, RESTARTS = 5, MILLISECONDS_AHEAD_MAX = 10, HOUR_MILLISECONDS = 3600000 };

static void restarts_put_no_timestamps_ahead_of_right_clocks(void **state) {
    (void)state;
    struct small_cluster_options options = {
        .nodes = NODES, .n = 3, .r = 2, .w = 2, .sync = STORE_SYNC_ALWAYS};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    for (uint32_t i = 0; i < RESTARTS * NODES; i++) {
        assert_string_equal(small_cluster_ask(cluster, i % NODES, "SET", "k", "v", NULL), "+OK");
        small_cluster_crash(cluster, i % NODES, KEEP_WRITTEN);
        small_cluster_start(cluster, i % NODES);
        small_cluster_run(cluster, duration_of_milliseconds(500));
        const struct node *node = small_cluster_node(cluster, i % NODES);
        uint64_t ahead = timestamp_lead(node->clock.last, node->wall);
        if (ahead > MILLISECONDS_AHEAD_MAX)
            fail_msg("after %u restarts n%u gives timestamps %llu ms ahead", i + 1, i % NODES,
                     (unsigned long long)ahead);
    }
    small_cluster_destroy(cluster);
}

/* No node runs that could remind the others of the time. */
static void nodes_go_on_where_they_were_when_all_clocks_were_set_back_meanwhile(void **state) {
    (void)state;
    struct small_cluster_options options = {
        .nodes = NODES, .n = 3, .r = 1, .w = 3, .sync = STORE_SYNC_ALWAYS};
    struct small_cluster *cluster = small_cluster_create(&options);
    struct node_figures before[NODES];
    small_cluster_start_all(cluster);
    small_cluster_run(cluster, duration_of_seconds(5));
    struct timestamp written = timestamp_of(small_cluster_node(cluster, 0)->wall, 0);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    for (uint32_t i = 0; i < NODES; i++) {
        before[i] = small_cluster_figures(cluster, i);
        small_cluster_stop(cluster, i);
        small_cluster_set_clock(cluster, i, -HOUR_MILLISECONDS);
    }
    for (uint32_t i = 0; i < NODES; i++) {
        small_cluster_start(cluster, i);
        small_cluster_run(cluster, duration_of_seconds(2));
        struct node_figures after = small_cluster_figures(cluster, i);
        assert_true(small_cluster_node(cluster, i)->clock.last.value >= written.value);
        assert_true(after.incarnation > before[i].incarnation);
        assert_string_equal(small_cluster_ask(cluster, i, "GET", "k", NULL), "v");
    }
    small_cluster_destroy(cluster);
}

static void a_slow_clock_that_is_corrected_puts_no_timestamps_ahead(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(NODES, 3, 2, 2, true);
    /* No two clocks agree, so the slow node serves. */
    small_cluster_set_clock(cluster, 1, -HOUR_MILLISECONDS);
    for (uint32_t i = 0; i < 4; i++) {
        small_cluster_stop(cluster, 2);
        small_cluster_set_clock(cluster, 2, i % 2 == 0 ? -8 * HOUR_MILLISECONDS : 0);
        small_cluster_start(cluster, 2);
        small_cluster_run(cluster, duration_of_seconds(3));
        assert_string_equal(small_cluster_ask(cluster, 2, "SET", "k", "v", NULL), "+OK");
        const struct node *node = small_cluster_node(cluster, 0);
        assert_in_range(timestamp_lead(node->clock.last, node->wall), 0, MILLISECONDS_AHEAD_MAX);
    }
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(restarts_put_no_timestamps_ahead_of_right_clocks),
        cmocka_unit_test(nodes_go_on_where_they_were_when_all_clocks_were_set_back_meanwhile),
        cmocka_unit_test(a_slow_clock_that_is_corrected_puts_no_timestamps_ahead),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
