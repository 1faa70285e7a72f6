/* When a node says that it is ready, and what its metrics show of the other members. */
#include "engine/node/client/metrics/metrics.h"
#include "engine/node/coordinator/quorum/reach.h"
#include "tests/node/support/whole/small_readiness.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void assert_holds(struct buffer *text, const char *part) {
    buffer_put_u8(text, 0);
    if (strstr((const char *)text->data, part) == NULL)
        fail_msg("'%s' is not in: %s", part, (const char *)text->data);
    buffer_deinit(text);
}

static void assert_not_ready(struct small_cluster *cluster, uint32_t node, const char *reason) {
    struct buffer why = {0};
    assert_false(small_cluster_says_ready(cluster, node, &why));
    assert_holds(&why, reason);
}

static void assert_ready(struct small_cluster *cluster, uint32_t node) {
    assert_non_null(strstr(small_cluster_ask(cluster, node, "INFO", "cluster", NULL),
                           "serves_clients:yes\r\nnot_ready_reason:\r\n"));
}

static void assert_metric(struct small_cluster *cluster, uint32_t node, const char *line) {
    struct buffer page = {0};
    struct host_report report = {.certificate_ends = 1};
    metrics_for_prometheus(small_cluster_node(cluster, node), &report, &page);
    assert_holds(&page, line);
}

static void an_isolated_node_is_not_ready_until_it_is_back(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, true);
    small_cluster_cut(cluster, 0, 1);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_ready(cluster, 0);
    small_cluster_cut(cluster, 0, 2);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_not_ready(cluster, 0, "reaches 1 of 3 members");
    assert_true(begins_with(small_cluster_ask(cluster, 0, "GET", "k", NULL), "-UNAVAILABLE"));
    const char *info = small_cluster_ask(cluster, 0, "INFO", NULL);
    assert_true(strstr(info, "serves_clients:no") && strstr(info, "settings_outvoted:0"));
    assert_metric(cluster, 0, "\ndunlin_members_down 2\n");
    assert_ready(cluster, 1);
    small_cluster_join(cluster, 0, 2);
    small_cluster_run(cluster, duration_of_seconds(3));
    assert_ready(cluster, 0);
    small_cluster_destroy(cluster);
}

static void add_demanding_keyspace(struct node_config *config) {
    static struct keyspace_config both[2];
    both[0] = both[1] = config->keyspaces[0];
    both[1].name = both[1].prefix = bytes_of_text("all:");
    both[1].w = 3;
    config->keyspaces = both;
    config->keyspace_count = 2;
}

static void a_keyspace_that_needs_every_node_makes_none_unready(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 3, .n = 3, .r = 2, .w = 2, .configure = add_demanding_keyspace});
    small_cluster_start_all(cluster);
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_true(begins_with(small_cluster_ask(cluster, 0, "SET", "all:k", "v", NULL), "-UNAVAIL"));
    assert_ready(cluster, 0);
    small_cluster_destroy(cluster);
}

static void a_few_lost_partitions_make_no_node_unready(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(5, 1, 1, 1, false);
    small_cluster_crash(cluster, 4, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_non_null(strstr(small_cluster_ask(cluster, 0, "CLUSTER", "INFO", NULL), "state:fail"));
    assert_ready(cluster, 0);
    for (uint32_t i = 1; i < 4; i++)
        small_cluster_crash(cluster, i, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_not_ready(cluster, 0, "no quorum");
    small_cluster_destroy(cluster);
}

static void a_node_is_not_ready_while_it_starts_cannot_store_or_drains(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, true);
    small_cluster_crash(cluster, 0, KEEP_WRITTEN);
    small_cluster_hold_disk(cluster, 0, true);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_not_ready(cluster, 0, "recovering");
    assert_metric(cluster, 0, "\ndunlin_ready 0\n");
    small_cluster_hold_disk(cluster, 0, false);
    small_cluster_run(cluster, duration_of_seconds(3));
    assert_ready(cluster, 0);
    small_cluster_tell_space(cluster, 0, 1);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_not_ready(cluster, 0, "the disk is full");
    assert_metric(cluster, 0, "\ndunlin_store_state{state=\"full\"} 1\n");
    small_cluster_short_of_memory(cluster, 1, true);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_not_ready(cluster, 1, "short of memory");
    small_cluster_hold_disk(cluster, 2, true);
    small_cluster_begin_stop(cluster, 2);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_not_ready(cluster, 2, "draining");
    small_cluster_destroy(cluster);
}

static void times_in_metrics_have_a_sign(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(2, 2, 1, 1, true);
    small_cluster_set_clock(cluster, 1, 2500);
    small_cluster_run(cluster, duration_of_seconds(2));
    assert_metric(cluster, 0, "\ndunlin_clock_offset_seconds{member=\"n1\"} 2.500\n");
    assert_metric(cluster, 1, "\ndunlin_clock_offset_seconds{member=\"n0\"} -2.500\n");
    assert_metric(cluster, 0, "\ndunlin_certificate_expiry_seconds -");
    small_cluster_destroy(cluster);
}

static void an_emptied_node_has_its_data_once_all_other_replicas_have_filled_it(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, true);
    struct buffer why = {0};
    small_cluster_crash(cluster, 0, LOSE_DISK);
    small_cluster_cut(cluster, 0, 2);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(10));
    assert_int_equal(node_count_usable(small_cluster_node(cluster, 0)), 2);
    assert_false(node_has_its_data(small_cluster_node(cluster, 0), &why));
    assert_holds(&why, "has yet to get");
    small_cluster_join(cluster, 0, 2);
    small_cluster_run(cluster, duration_of_seconds(20));
    assert_true(node_has_its_data(small_cluster_node(cluster, 0), &why));
    small_cluster_destroy(cluster);
}

static void linearizable(struct node_config *config) {
    static struct keyspace_config keyspace;
    keyspace = config->keyspaces[0];
    keyspace.linearizable = true;
    config->keyspaces = &keyspace;
}

static bool has_its_data(struct small_cluster *cluster, uint32_t node) {
    struct buffer why = {0};
    bool has = small_cluster_says_ready(cluster, node, &why) &&
               node_has_its_data(small_cluster_node(cluster, node), &why);
    buffer_deinit(&why);
    return has;
}

static void an_emptied_node_has_its_data_only_once_it_can_vote(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 3, .n = 3, .r = 2, .w = 2, .strict = true, .configure = linearizable});
    small_cluster_start_all(cluster);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "lock", "held", NULL), "+OK");
    small_cluster_run(cluster, duration_of_seconds(10));
    small_cluster_crash(cluster, 0, LOSE_DISK);
    small_cluster_hold_syncs(cluster, 1, true); /* It cannot store the new directory's claim. */
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(2));
    assert_ready(cluster, 0);
    assert_int_equal(small_cluster_figures(cluster, 0).partitions_not_held, 0);
    assert_false(has_its_data(cluster, 0));
    small_cluster_hold_syncs(cluster, 1, false);
    small_cluster_run(cluster, duration_of_seconds(20));
    assert_true(has_its_data(cluster, 0));
    small_cluster_destroy(cluster);
}

static void a_node_that_reports_a_loss_has_all_the_data_that_it_can_get(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, false);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "key", "value", NULL), "+OK");
    small_cluster_run(cluster, duration_of_seconds(10));
    for (uint32_t node = 0; node < 2; node++)
        small_cluster_crash(cluster, node, LOSE_DISK);
    for (uint32_t node = 0; node < 2; node++)
        small_cluster_start(cluster, node);
    small_cluster_run(cluster, duration_of_seconds(30));
    assert_true(small_cluster_figures(cluster, 0).partitions_with_losses > 0);
    assert_true(has_its_data(cluster, 0));
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_isolated_node_is_not_ready_until_it_is_back),
        cmocka_unit_test(a_keyspace_that_needs_every_node_makes_none_unready),
        cmocka_unit_test(a_few_lost_partitions_make_no_node_unready),
        cmocka_unit_test(a_node_is_not_ready_while_it_starts_cannot_store_or_drains),
        cmocka_unit_test(times_in_metrics_have_a_sign),
        cmocka_unit_test(an_emptied_node_has_its_data_once_all_other_replicas_have_filled_it),
        cmocka_unit_test(an_emptied_node_has_its_data_only_once_it_can_vote),
        cmocka_unit_test(a_node_that_reports_a_loss_has_all_the_data_that_it_can_get),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
