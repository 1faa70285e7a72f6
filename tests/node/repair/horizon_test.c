/* The horizon: when it passes a delete, and what holds it back. */
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/repair_cluster.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static void hints_stay(struct node_config *config) {
    repair_cluster_repairs_often(config);
    config->handoff_interval = (struct duration){0};
}

static void never(struct node_config *config) {
    repair_cluster_repairs_often(config);
    config->anti_entropy_interval = (struct duration){0};
}

static struct small_cluster *create(uint32_t nodes, void (*configure)(struct node_config *config)) {
    struct small_cluster_options options = {
        .nodes = nodes, .n = 3, .r = 1, .w = 1, .sloppy = true, .configure = configure};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}

static void delete_a_key(struct small_cluster *cluster) {
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 0, "DEL", "k", NULL), ":1");
}

static void assert_waits_for(struct small_cluster *cluster, uint32_t node, const char *why) {
    static const char NAME[] = "horizon_waits_for:";
    const char *info = small_cluster_ask(cluster, node, "INFO", "replication", NULL);
    const char *line = strstr(info, NAME);
    assert_non_null(line);
    line += strlen(NAME);
    char found[128] = "";
    memcpy(found, line, strcspn(line, "\r"));
    assert_string_equal(found, why);
}

static uint64_t horizon_at(struct small_cluster *cluster, uint32_t node) {
    return small_cluster_figures(cluster, node).horizon_milliseconds;
}

static void passes_a_delete(uint32_t nodes) {
    struct small_cluster *cluster = create(nodes, repair_cluster_repairs_often);
    delete_a_key(cluster);
    small_cluster_run(cluster, duration_of_seconds(15));
    for (uint32_t node = 0; node < nodes; node++)
        assert_waits_for(cluster, node, "");
    uint64_t reached = horizon_at(cluster, 0);
    assert_true(reached > 0);
    /* No tombstone waits, so members promise nothing more: an idle cluster writes nothing. */
    small_cluster_run(cluster, duration_of_seconds(15));
    assert_int_equal(horizon_at(cluster, 0), reached);
    small_cluster_destroy(cluster);
}

static void it_passes_a_delete_within_seconds(void **state) {
    (void)state;
    passes_a_delete(1);
    passes_a_delete(3);
    passes_a_delete(5);
}

static void a_member_that_is_away_holds_it_back(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3, repair_cluster_repairs_often);
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_seconds(5));
    delete_a_key(cluster);
    uint64_t before = horizon_at(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(60));
    assert_int_equal(horizon_at(cluster, 0), before);
    assert_waits_for(cluster, 0, "n2 is away");
    small_cluster_start(cluster, 2);
    small_cluster_run(cluster, duration_of_seconds(20));
    assert_waits_for(cluster, 0, "");
    assert_true(horizon_at(cluster, 0) > before);
    small_cluster_destroy(cluster);
}

/* The keeper tells for whom, and the others who keeps them. */
static void assert_all_wait_for_hints(struct small_cluster *cluster, uint32_t target) {
    uint32_t keeper = 0;
    while (small_cluster_figures(cluster, keeper).hints_pending == 0)
        keeper++;
    for (uint32_t node = 0; node < 5; node++) {
        char why[80];
        if (node == keeper)
            snprintf(why, sizeof why, "n%u keeps hints for n%u", keeper, target);
        else
            snprintf(why, sizeof why,
                     "n%u keeps hints for others, or has yet to report its low-water mark",
                     keeper);
        assert_waits_for(cluster, node, why);
    }
}

/* All members can be reached and have compared everything: only the hint tells that a write may be
 * missing somewhere. */
static void a_hint_holds_it_back(void **state) {
    (void)state;
    struct small_cluster *cluster = create(5, hints_stay);
    uint32_t first = small_cluster_owner(cluster, "k", 0);
    uint32_t second = small_cluster_owner(cluster, "k", 1);
    small_cluster_cut(cluster, first, second);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_string_equal(small_cluster_ask(cluster, first, "SET", "k", "v", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, first, "DEL", "k", NULL), ":1");
    small_cluster_join(cluster, first, second);
    small_cluster_run(cluster, duration_of_seconds(60));
    assert_int_equal(small_cluster_figures(cluster, first).tombstones_removed, 0);
    assert_true(small_cluster_figures(cluster, first).tombstones > 0);
    assert_all_wait_for_hints(cluster, second);
    small_cluster_destroy(cluster);
}

static void without_exchanges_there_is_none(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3, never);
    delete_a_key(cluster);
    small_cluster_run(cluster, duration_of_seconds(30));
    assert_int_equal(horizon_at(cluster, 0), 0);
    assert_waits_for(cluster, 0, "anti_entropy_interval is 0");
    small_cluster_destroy(cluster);
}

static void it_does_not_go_back_with_a_restart(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3, repair_cluster_repairs_often);
    delete_a_key(cluster);
    small_cluster_run(cluster, duration_of_seconds(15));
    uint64_t reached = horizon_at(cluster, 0);
    for (uint32_t node = 0; node < 3; node++)
        small_cluster_crash(cluster, node, LOSE_UNSYNCED);
    small_cluster_start_all(cluster);
    small_cluster_run(cluster, duration_of_seconds(2));
    assert_true(horizon_at(cluster, 0) > 0);
    small_cluster_run(cluster, duration_of_seconds(15));
    assert_true(horizon_at(cluster, 0) >= reached);
    small_cluster_destroy(cluster);
}

/* The disk takes nothing for a while, then the power fails everywhere, so that no member remembers
 * what the node had said. */
static void a_promise_is_durable_before_it_is_told(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3, repair_cluster_repairs_often);
    delete_a_key(cluster);
    small_cluster_run(cluster, duration_of_seconds(5));
    small_cluster_hold_disk(cluster, 0, true);
    assert_string_equal(small_cluster_ask(cluster, 1, "SET", "k", "v", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 1, "DEL", "k", NULL), ":1");
    small_cluster_run(cluster, duration_of_seconds(5));
    uint32_t member = small_cluster_node(cluster, 0)->self;
    struct timestamp told =
        membership_horizon(small_cluster_node(cluster, 1)->membership, member)->promised;
    assert_true(told.value > 0);
    for (uint32_t node = 0; node < 3; node++)
        small_cluster_crash(cluster, node, LOSE_UNSYNCED);
    small_cluster_hold_disk(cluster, 0, false);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_false(
        timestamp_is_later(told, small_cluster_node(cluster, 0)->replica->horizon.promised));
    small_cluster_destroy(cluster);
}

/* Exchanges come much more often than the horizon is checked. So the first node that removes its
 * tombstone makes the others remove theirs, too. */
static void unevenly(struct node_config *config) {
    repair_cluster_repairs_often(config);
    config->request_timeout = duration_of_seconds(1);
    config->anti_entropy_interval = duration_of_milliseconds(50);
}

static void assert_holds_nothing(struct small_cluster *cluster, uint32_t node) {
    assert_string_equal(small_cluster_ask(cluster, node, "DLOCAL", "k", NULL), "[]");
}

/* The witness checks the horizon later than the others, so they remove the delete first. Or it does
 * so earlier, and is the first itself. Then it is alone with a disk from before that. */
static void meet_an_old_disk(uint32_t witness, bool is_first) {
    struct small_cluster *cluster = create(3, unevenly);
    for (uint32_t node = 0; node < 3; node++) {
        if ((node == witness) != is_first)
            small_cluster_crash(cluster, node, KEEP_WRITTEN);
    }
    small_cluster_run(cluster, duration_of_milliseconds(300 * witness));
    for (uint32_t node = 0; node < 3; node++) {
        if ((node == witness) != is_first)
            small_cluster_start(cluster, node);
    }
    small_cluster_run(cluster, duration_of_seconds(3));
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    small_cluster_run(cluster, duration_of_milliseconds(50));
    small_cluster_save_disk(cluster, 0);
    assert_string_equal(small_cluster_ask(cluster, 0, "DEL", "k", NULL), ":1");
    small_cluster_run(cluster, duration_of_seconds(30));
    assert_int_equal(small_cluster_figures(cluster, witness).tombstones_removed, is_first);
    for (uint32_t node = 0; node < 3; node++) {
        assert_holds_nothing(cluster, node);
        small_cluster_crash(cluster, node, KEEP_WRITTEN);
    }
    small_cluster_restore_disk(cluster, 0);
    small_cluster_start(cluster, witness);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_milliseconds(300));
    assert_holds_nothing(cluster, witness);
    assert_holds_nothing(cluster, 0);
    small_cluster_destroy(cluster);
}

static void a_delete_that_was_forgotten_is_remembered_after_a_kill(void **state) {
    (void)state;
    for (uint32_t witness = 1; witness < 3; witness++) {
        meet_an_old_disk(witness, false);
        meet_an_old_disk(witness, true);
    }
}

/* The other owner is down, so the empty node can only take over what the first one knows. */
static void a_node_adopts_what_a_peer_knows_tree_by_tree(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3, repair_cluster_repairs_often);
    delete_a_key(cluster);
    small_cluster_run(cluster, duration_of_seconds(15));
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    small_cluster_crash(cluster, 1, LOSE_DISK);
    gc_on_loss(small_cluster_node(cluster, 0), 5);
    small_cluster_start(cluster, 1);
    small_cluster_run(cluster, duration_of_seconds(5));
    const struct node *node = small_cluster_node(cluster, 1);
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++)
        assert_int_equal(node->replica->horizon.known[partition].value == 0, partition == 5);
    small_cluster_destroy(cluster);
}

/* A promise covers its own timestamp. */
static void a_promise_stays_below_every_write_in_a_hint(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3, hints_stay);
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    delete_a_key(cluster);
    small_cluster_start(cluster, 2);
    small_cluster_run(cluster, duration_of_seconds(30));
    const struct node *keeper = small_cluster_node(cluster, 0);
    const struct node *owner = small_cluster_node(cluster, 2);
    struct timestamp oldest = keeper->replica->hints.members[owner->self].oldest;
    assert_int_equal(small_cluster_audit(cluster, 0).hints, 1);
    assert_true(timestamp_is_later(keeper->replica->horizon.promised, oldest));
    assert_true(
        timestamp_is_later(oldest, membership_horizon(owner->membership, keeper->self)->promised));
    small_cluster_destroy(cluster);
}

/* The first node has saved what it knows, and is alone: no other can tell it anything again. */
static struct small_cluster *create_one_that_knows(void) {
    struct small_cluster *cluster = create(3, repair_cluster_repairs_often);
    delete_a_key(cluster);
    small_cluster_run(cluster, duration_of_seconds(15));
    small_cluster_crash(cluster, 1, KEEP_WRITTEN);
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    return cluster;
}

static bool knows_after_start(struct small_cluster *cluster, uint16_t partition) {
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_milliseconds(10));
    assert_int_equal(small_cluster_node(cluster, 0)->phase, NODE_SERVING);
    return small_cluster_node(cluster, 0)->replica->horizon.known[partition].value != 0;
}

/* It would take the keys that it has lost for deleted ones when others give them back. */
static void what_a_node_has_doubted_it_does_not_know_again_after_a_kill(void **state) {
    (void)state;
    for (uint16_t doubted = 0; doubted < 2; doubted++) {
        struct small_cluster *cluster = create_one_that_knows();
        replica_note_loss(small_cluster_node(cluster, 0), LOSS_DAMAGED_TREES, doubted);
        small_cluster_run(cluster, duration_of_milliseconds(200));
        small_cluster_crash(cluster, 0, KEEP_WRITTEN);
        assert_int_equal(knows_after_start(cluster, 0), doubted != 0);
        small_cluster_destroy(cluster);
    }
}

static void a_restored_node_keeps_what_it_knew_and_holds_nothing_at_any_start(void **state) {
    (void)state;
    struct small_cluster *cluster = create_one_that_knows();
    assert_string_equal(small_cluster_ask(cluster, 0, "SAVE", NULL), "+OK");
    small_cluster_stop(cluster, 0);
    small_cluster_restore_checkpoint(cluster, 0, 1);
    for (uint32_t start = 0; start < 2; start++) {
        assert_true(knows_after_start(cluster, 0));
        assert_false(node_holds_partition(small_cluster_node(cluster, 0), 0));
        small_cluster_stop(cluster, 0);
    }
    small_cluster_destroy(cluster);
}

/* Only one checkpoint is younger than the delete, and its tombstone is gone. */
static void a_delete_survives_checkpoints_of_different_ages(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3, repair_cluster_repairs_often);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "kept", "v", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 0, "SAVE", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 1, "SAVE", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 0, "DEL", "k", NULL), ":1");
    small_cluster_run(cluster, duration_of_seconds(15));
    assert_int_equal(small_cluster_figures(cluster, 2).tombstones, 0);
    assert_string_equal(small_cluster_ask(cluster, 2, "SAVE", NULL), "+OK");
    for (uint32_t node = 0; node < 3; node++) {
        small_cluster_stop(cluster, node);
        small_cluster_restore_checkpoint(cluster, node, 1);
    }
    small_cluster_start_all(cluster);
    small_cluster_run(cluster, duration_of_seconds(5));
    for (uint32_t node = 0; node < 3; node++) {
        assert_holds_nothing(cluster, node);
        assert_string_equal(small_cluster_ask(cluster, node, "GET", "kept", NULL), "v");
    }
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_passes_a_delete_within_seconds),
        cmocka_unit_test(a_member_that_is_away_holds_it_back),
        cmocka_unit_test(a_hint_holds_it_back),
        cmocka_unit_test(without_exchanges_there_is_none),
        cmocka_unit_test(it_does_not_go_back_with_a_restart),
        cmocka_unit_test(a_promise_is_durable_before_it_is_told),
        cmocka_unit_test(a_delete_that_was_forgotten_is_remembered_after_a_kill),
        cmocka_unit_test(a_node_adopts_what_a_peer_knows_tree_by_tree),
        cmocka_unit_test(a_promise_stays_below_every_write_in_a_hint),
        cmocka_unit_test(what_a_node_has_doubted_it_does_not_know_again_after_a_kill),
        cmocka_unit_test(a_restored_node_keeps_what_it_knew_and_holds_nothing_at_any_start),
        cmocka_unit_test(a_delete_survives_checkpoints_of_different_ages),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
