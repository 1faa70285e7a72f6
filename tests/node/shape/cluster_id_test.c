/* A cluster has one identity for life, and a new one after all its members were restored. */
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { NODES = 3 };

static uint64_t id_of(struct small_cluster *cluster, uint32_t node) {
    return small_cluster_figures(cluster, node).cluster_id;
}

static void settle(struct small_cluster *cluster) {
    small_cluster_run(cluster, duration_of_seconds(2));
}

static uint64_t id_of_all(struct small_cluster *cluster) {
    settle(cluster);
    for (uint32_t node = 1; node < NODES; node++)
        assert_int_equal(id_of(cluster, node), id_of(cluster, 0));
    assert_int_not_equal(id_of(cluster, 0), 0);
    return id_of(cluster, 0);
}

static struct small_cluster *create_with_checkpoints(void) {
    struct small_cluster *cluster = small_cluster_running(NODES, 3, 2, 2, false);
    settle(cluster);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "day", "Monday", NULL), "+OK");
    for (uint32_t node = 0; node < NODES; node++)
        assert_string_equal(small_cluster_ask(cluster, node, "SAVE", NULL), "+OK");
    return cluster;
}

static void restore_all(struct small_cluster *cluster) {
    for (uint32_t node = 0; node < NODES; node++) {
        small_cluster_stop(cluster, node);
        small_cluster_restore_checkpoint(cluster, node, 1);
    }
}

static void two_wiped_nodes_wait_for_the_identity_of_the_third(void **state) {
    (void)state;
    for (uint32_t kept = 0; kept < NODES; kept++) {
        struct small_cluster *cluster = create_with_checkpoints();
        uint64_t id = id_of_all(cluster);
        for (uint32_t node = 0; node < NODES; node++)
            small_cluster_crash(cluster, node, node == kept ? LOSE_UNSYNCED : LOSE_DISK);
        small_cluster_start(cluster, (kept + 1) % NODES);
        small_cluster_start(cluster, (kept + 2) % NODES);
        settle(cluster);
        assert_int_equal(id_of(cluster, (kept + 1) % NODES), 0);
        small_cluster_start(cluster, kept);
        assert_int_equal(id_of_all(cluster), id);
        small_cluster_destroy(cluster);
    }
}

static void nodes_that_are_restored_one_by_one_keep_the_identity(void **state) {
    (void)state;
    struct small_cluster *cluster = create_with_checkpoints();
    uint64_t id = id_of_all(cluster);
    for (uint32_t node = 0; node < NODES; node++) {
        small_cluster_stop(cluster, node);
        small_cluster_restore_checkpoint(cluster, node, 1);
        small_cluster_start(cluster, node);
        assert_int_equal(id_of_all(cluster), id);
    }
    small_cluster_destroy(cluster);
}

/* Tuesday's value would supersede Monday's and then be dropped as one that was deleted. */
static void after_a_full_restore_a_later_checkpoint_is_refused(void **state) {
    (void)state;
    for (uint32_t late = 0; late < NODES; late++) {
        struct small_cluster *cluster = create_with_checkpoints();
        uint64_t former = id_of_all(cluster);
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", "day", "Tuesday", NULL), "+OK");
        assert_string_equal(small_cluster_ask(cluster, late, "SAVE", NULL), "+OK");
        small_cluster_save_disk(cluster, late);
        restore_all(cluster);
        small_cluster_start_all(cluster);
        uint64_t id = id_of_all(cluster);
        assert_int_not_equal(id, former);

        small_cluster_stop(cluster, late);
        small_cluster_restore_disk(cluster, late);
        small_cluster_restore_checkpoint(cluster, late, 2);
        small_cluster_start(cluster, late);
        settle(cluster);
        uint32_t other = (late + 1) % NODES;
        assert_false(small_cluster_believes_in(cluster, other, late));
        assert_string_equal(small_cluster_ask(cluster, other, "GET", "day", NULL), "Monday");

        small_cluster_crash(cluster, late, LOSE_DISK);
        small_cluster_start(cluster, late);
        assert_int_equal(id_of_all(cluster), id);
        small_cluster_destroy(cluster);
    }
}

/* Whichever nodes lose their power at whichever moment, no member is locked out. */
static void a_loss_of_power_while_the_identity_is_drawn_splits_nothing(void **state) {
    (void)state;
    enum { EVENTS = 240, STRIDE = 3 };
    for (uint32_t events = 0; events < EVENTS; events += STRIDE) {
        struct small_cluster *cluster = create_with_checkpoints();
        uint64_t former = id_of_all(cluster);
        restore_all(cluster);
        for (uint32_t node = 0; node < NODES; node++)
            small_cluster_start(cluster, node);
        small_cluster_run_events(cluster, events);
        uint32_t victims = 1 + events / STRIDE % 7;
        for (uint32_t node = 0; node < NODES; node++) {
            if ((victims >> node & 1) == 0)
                continue;
            small_cluster_crash(cluster, node, LOSE_UNSYNCED);
            small_cluster_start(cluster, node);
        }
        assert_int_not_equal(id_of_all(cluster), former);
        small_cluster_destroy(cluster);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(two_wiped_nodes_wait_for_the_identity_of_the_third),
        cmocka_unit_test(nodes_that_are_restored_one_by_one_keep_the_identity),
        cmocka_unit_test(after_a_full_restore_a_later_checkpoint_is_refused),
        cmocka_unit_test(a_loss_of_power_while_the_identity_is_drawn_splits_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
