/* The records that change in one step reach the log together, or not at all. */
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { PARTITION = 3, PROMISE = 0x1234 };

/* Changes the records "held" and "horizon". */
static void change_records(struct node *node) {
    replica_note_loss(node, LOSS_DAMAGED_TREES, PARTITION);
    node->replica->horizon.promising.value = node->replica->horizon.promised.value = PROMISE;
    node->replica->horizon.unsaved = true;
}

/* The log may put several batches under one checksum, so cutting it does not show this. */
static void the_records_of_a_step_are_one_write_of_the_store(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(2, 2, 1, 1, false);
    struct node *node = small_cluster_node(cluster, 0);
    uint64_t sequence = store_next_sequence(node->store);
    change_records(node);
    assert_int_equal(replica_save_records(node), STORE_OK);
    assert_false(replica_has_unsaved_records(node));
    assert_int_equal(store_next_sequence(node->store), sequence + 1);
    small_cluster_destroy(cluster);
}

/* How many of the two changes node 0 finds when it starts with so much of its log. */
static uint32_t count_changes_after_cut(struct small_cluster *cluster, size_t size) {
    small_cluster_restore_disk(cluster, 0);
    small_cluster_cut_log(cluster, 0, size);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_milliseconds(10));
    const struct node *node = small_cluster_node(cluster, 0);
    assert_int_equal(node->phase, NODE_SERVING);
    assert_true(trust_is_in_sync(&node->replica->trust, PARTITION + 1));
    uint32_t count = (uint32_t)trust_is_out_of_sync(&node->replica->trust, PARTITION) +
                     (node->replica->horizon.promised.value == PROMISE);
    small_cluster_crash(cluster, 0, KEEP_WRITTEN);
    return count;
}

static void a_log_that_is_cut_anywhere_has_all_records_of_a_step_or_none(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(2, 2, 1, 1, false);
    small_cluster_crash(cluster, 1, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_seconds(1));
    small_cluster_hold_syncs(cluster, 0, true);
    size_t begin = small_cluster_log_size(cluster, 0);
    change_records(small_cluster_node(cluster, 0));
    small_cluster_run(cluster, duration_of_seconds(1));
    size_t end = small_cluster_log_size(cluster, 0);
    small_cluster_crash(cluster, 0, KEEP_WRITTEN);
    small_cluster_hold_syncs(cluster, 0, false);
    small_cluster_save_disk(cluster, 0);

    assert_int_equal(count_changes_after_cut(cluster, begin), 0);
    for (size_t size = begin + 1; size < end; size++)
        assert_int_not_equal(count_changes_after_cut(cluster, size), 1);
    assert_int_equal(count_changes_after_cut(cluster, end), 2);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_records_of_a_step_are_one_write_of_the_store),
        cmocka_unit_test(a_log_that_is_cut_anywhere_has_all_records_of_a_step_or_none),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
