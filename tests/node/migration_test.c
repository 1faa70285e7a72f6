/* A directory from below cluster version 13 is migrated by its next start. The directories here are
 * made to look old; tests/releases/ has those that the old programs wrote. */
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { NODES = 3, OLD = 12, EVENTS_MAX = 400, LOST_PARTITION = 9 };

static void settle(struct small_cluster *cluster) {
    small_cluster_run(cluster, duration_of_seconds(3));
}

static void last_release(struct node_config *config) {
    config->protocol_newest = PEER_PROTOCOL_OLDEST;
}

static struct small_cluster *create(void) {
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = NODES, .n = 3, .r = 2, .w = 2, .configure = last_release});
    small_cluster_start_all(cluster);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "day", "Monday", NULL), "+OK");
    settle(cluster);
    return cluster;
}

/* Version 12 has the record "disks" in place of "directories". */
static void stop_as_old(struct small_cluster *cluster, uint32_t index, struct bytes disks) {
    struct node *node = small_cluster_node(cluster, index);
    struct buffer version = {0}, list = {0};
    buffer_put_u32(&version, OLD);
    stored_formats_encode(OLD, &list);
    store_change_formats(node->store, buffer_bytes(&list));
    records_stage(&node->replica->records, NODE_RECORD_PROTOCOL, buffer_bytes(&version));
    records_stage(&node->replica->records, NODE_RECORD_DISKS, disks);
    records_stage_removal(&node->replica->records, NODE_RECORD_DIRECTORIES);
    small_cluster_stop(cluster, index);
    buffer_deinit(&version);
    buffer_deinit(&list);
}

static const uint8_t NOTHING_LOST[] = {4, 0};
/* The node has had another disk, and partition 9 is not refilled yet. */
static const uint8_t ONE_LOST[] = {1, 2, 0, 1 << LOST_PARTITION % 8};

static uint32_t mark_of(const struct node *node) {
    return stored_formats_cluster_version(store_formats(node->store));
}

static void note_disks(void *context, const struct store_entry *entry) {
    *(bool *)context |= bytes_equal(entry->key, bytes_of_text("mdisks"));
}

static void assert_is_migrated(struct small_cluster *cluster, uint32_t index) {
    const struct node *node = small_cluster_node(cluster, index);
    bool has_disks = false;
    assert_int_equal(node_phase(node), NODE_SERVING);
    assert_int_equal(node_cluster_version(node), PEER_PROTOCOL_OLDEST);
    assert_int_equal(mark_of(node), PEER_PROTOCOL_OLDEST);
    assert_int_not_equal(node->replica->loss.incomplete.directories.own, node->seals.own.words[0]);
    assert_true(small_cluster_scan(cluster, index, note_disks, &has_disks));
    assert_false(has_disks);
}

static void a_whole_cluster_is_migrated_and_reports_no_loss(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    for (uint32_t node = 0; node < NODES; node++)
        stop_as_old(cluster, node, bytes_of(NOTHING_LOST, sizeof NOTHING_LOST));
    for (uint32_t round = 0; round < 2; round++) {
        small_cluster_start_all(cluster);
        settle(cluster);
        for (uint32_t node = 0; node < NODES; node++) {
            assert_is_migrated(cluster, node);
            assert_int_equal(small_cluster_node(cluster, node)->replica->loss.incomplete.open, 0);
            assert_string_equal(small_cluster_ask(cluster, node, "GET", "day", NULL), "Monday");
        }
        for (uint32_t node = 0; node < NODES; node++)
            small_cluster_crash(cluster, node, LOSE_UNSYNCED);
    }
    small_cluster_destroy(cluster);
}

static void a_crash_at_any_point_keeps_the_incomplete_ranges_and_ends_the_migration(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    for (uint32_t node = 1; node < NODES; node++)
        small_cluster_stop(cluster, node);
    stop_as_old(cluster, 0, bytes_of(ONE_LOST, sizeof ONE_LOST));
    small_cluster_save_disk(cluster, 0);
    bool has_served = false;
    for (uint32_t point = 0; point < 2 * EVENTS_MAX && !has_served; point++) {
        small_cluster_restore_disk(cluster, 0);
        small_cluster_start(cluster, 0);
        small_cluster_run_events(cluster, point / 2);
        has_served = point % 2 == 1 && node_phase(small_cluster_node(cluster, 0)) == NODE_SERVING;
        small_cluster_crash(cluster, 0, point % 2 == 0 ? KEEP_WRITTEN : LOSE_UNSYNCED);
        small_cluster_start(cluster, 0);
        settle(cluster);
        assert_is_migrated(cluster, 0);
        const struct incomplete_ranges *incomplete =
            &small_cluster_node(cluster, 0)->replica->loss.incomplete;
        assert_int_not_equal(incomplete->of[LOST_PARTITION].open[INCOMPLETE_ANY_KEY], 0);
        assert_int_equal(incomplete->of[LOST_PARTITION + 1].open[INCOMPLETE_ANY_KEY], 0);
        small_cluster_crash(cluster, 0, LOSE_UNSYNCED);
    }
    assert_true(has_served);
    small_cluster_destroy(cluster);
}

static void a_peer_that_runs_below_version_13_is_named_and_not_linked(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    struct buffer log = {0};
    small_cluster_stop(cluster, 2);
    stop_as_old(cluster, 0, bytes_of(NOTHING_LOST, sizeof NOTHING_LOST));
    struct node *old = small_cluster_node(cluster, 1);
    old->peers->protocol.in_use = OLD;
    small_cluster_log_to(cluster, &log);
    small_cluster_start(cluster, 0);
    settle(cluster);
    assert_int_equal(node_cluster_version(old), OLD);
    assert_false(small_cluster_believes_in(cluster, 0, 1));
    buffer_put_u8(&log, 0);
    assert_non_null(strstr((const char *)log.data, "n1 still runs below cluster version 13"));
    small_cluster_destroy(cluster);
    buffer_deinit(&log);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_whole_cluster_is_migrated_and_reports_no_loss),
        cmocka_unit_test(a_crash_at_any_point_keeps_the_incomplete_ranges_and_ends_the_migration),
        cmocka_unit_test(a_peer_that_runs_below_version_13_is_named_and_not_linked),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
