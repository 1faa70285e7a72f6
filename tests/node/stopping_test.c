/* A node that is told to stop finishes what it has begun, and begins nothing else. */
#include "engine/node/core/core.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static void check_every_step(void *context, struct node *node) {
    (void)context;
    node_check(node);
}

/* Every write needs all of them. */
static struct small_cluster *create(uint32_t nodes, enum store_sync sync) {
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = nodes, .n = (uint8_t)nodes, .r = 1, .w = (uint8_t)nodes, .sync = sync});
    small_cluster_start_all(cluster);
    small_cluster_watch(cluster, check_every_step, NULL);
    return cluster;
}

static void expect_stopped(struct small_cluster *cluster, uint32_t node) {
    small_cluster_run(cluster, duration_of_milliseconds(100));
    assert_string_equal(small_cluster_halt_reason(cluster, node), "stopped");
}

/* The write comes through the first node, and waits for the disk of the one that stops. */
static void stop_while_a_write_waits(uint32_t stops, bool waits_for_sync) {
    struct small_cluster *cluster =
        create(2, waits_for_sync ? STORE_SYNC_ALWAYS : STORE_SYNC_NEVER);
    small_cluster_hold_disk(cluster, stops, !waits_for_sync);
    small_cluster_hold_syncs(cluster, stops, waits_for_sync);
    small_cluster_send(cluster, 0, "SET", "k", "v", NULL);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    small_cluster_begin_stop(cluster, stops);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    small_cluster_hold_disk(cluster, stops, false);
    small_cluster_hold_syncs(cluster, stops, false);
    assert_string_equal(small_cluster_reply(cluster, 0), "+OK");
    expect_stopped(cluster, stops);
    small_cluster_destroy(cluster);
}

static void a_write_that_waits_for_the_disk_is_acknowledged_before_the_links_close(void **state) {
    (void)state;
    for (uint32_t stops = 0; stops < 2; stops++) {
        stop_while_a_write_waits(stops, false);
        stop_while_a_write_waits(stops, true);
    }
}

static void a_node_that_stops_takes_no_new_link(void **state) {
    (void)state;
    struct small_cluster *cluster = create(2, STORE_SYNC_NEVER);
    small_cluster_freeze(cluster, 1, true); /* its farewell is waited for */
    small_cluster_begin_stop(cluster, 0);
    struct link_id client = small_cluster_open(cluster, 0, LINK_CLIENT);
    struct link_id peer = small_cluster_open(cluster, 0, LINK_PEER);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_non_null(small_cluster_node(cluster, 0));
    assert_false(small_cluster_is_open(cluster, 0, client));
    assert_false(small_cluster_is_open(cluster, 0, peer));
    small_cluster_freeze(cluster, 1, false);
    expect_stopped(cluster, 0);
    small_cluster_destroy(cluster);
}

/* The power has failed, so the next life draws an actor, and finds no space to note it. Space comes
 * at any time during its stop, or not at all. */
static void a_stop_on_a_full_disk_brings_no_old_actor_back(void **state) {
    (void)state;
    for (uint64_t full_for = 0; full_for <= 3000; full_for += 250) {
        struct small_cluster *cluster = create(1, STORE_SYNC_NEVER);
        uint64_t actor = small_cluster_figures(cluster, 0).actor;
        small_cluster_crash(cluster, 0, LOSE_UNSYNCED);
        small_cluster_fail_writes(cluster, 0, DISK_FULL);
        small_cluster_start_all(cluster);
        assert_true(small_cluster_node(cluster, 0)->identity.is_unsaved);
        small_cluster_begin_stop(cluster, 0);
        small_cluster_run(cluster, duration_of_milliseconds(full_for));
        small_cluster_fail_writes(cluster, 0, DISK_OK);
        small_cluster_run(cluster, duration_of_seconds(3));
        expect_stopped(cluster, 0);
        small_cluster_start_all(cluster);
        assert_int_not_equal(small_cluster_figures(cluster, 0).actor, actor);
        small_cluster_destroy(cluster);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_write_that_waits_for_the_disk_is_acknowledged_before_the_links_close),
        cmocka_unit_test(a_node_that_stops_takes_no_new_link),
        cmocka_unit_test(a_stop_on_a_full_disk_brings_no_old_actor_back),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
