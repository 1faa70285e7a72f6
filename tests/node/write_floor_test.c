/* What a node may write before it knows the floor, and what it says of wrong clocks. The losses
 * that the floor prevents are the cases floor_*.yaml below scenarios/cases. */
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const int64_t HOUR_MILLISECONDS = 3600000;

static struct small_cluster *create(uint8_t n) {
    return small_cluster_create(&(struct small_cluster_options){
        .nodes = 3, .n = n, .r = 1, .w = 1, .sync = STORE_SYNC_ALWAYS});
}

static void start(struct small_cluster *cluster, uint32_t node) {
    small_cluster_start(cluster, node);
    small_cluster_run(cluster, duration_of_seconds(3));
}

static const char *set(struct small_cluster *cluster, uint32_t node) {
    return small_cluster_ask(cluster, node, "SET", "k", "v", NULL);
}

static void assert_refuses(struct small_cluster *cluster, uint32_t node) {
    const char *reply = set(cluster, node);
    assert_non_null(strstr(reply, "-UNAVAILABLE"));
    assert_non_null(strstr(reply, WRITE_FLOOR_REFUSAL));
}

static void founders_write_once_all_owners_have_met(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    start(cluster, 0);
    start(cluster, 1);
    assert_refuses(cluster, 0);
    start(cluster, 2);
    assert_string_equal(set(cluster, 0), "+OK");
    small_cluster_destroy(cluster);
}

static void a_founder_that_owns_no_copy_is_not_awaited(void **state) {
    (void)state;
    struct small_cluster *cluster = create(2);
    small_cluster_start_all(cluster);
    uint32_t first = small_cluster_owner(cluster, "k", 0);
    uint32_t second = small_cluster_owner(cluster, "k", 1);
    for (uint32_t node = 0; node < 3; node++)
        small_cluster_crash(cluster, node, LOSE_DISK);
    start(cluster, first);
    assert_refuses(cluster, first);
    start(cluster, second);
    assert_string_equal(set(cluster, first), "+OK");
    assert_false(small_cluster_figures(cluster, first).floor_is_valid);
    small_cluster_destroy(cluster);
}

static void one_valid_member_is_enough_also_after_a_loss_of_power(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    small_cluster_start_all(cluster);
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    small_cluster_crash(cluster, 0, LOSE_DISK);
    start(cluster, 0);
    small_cluster_crash(cluster, 1, KEEP_WRITTEN);
    small_cluster_crash(cluster, 0, LOSE_UNSYNCED);
    start(cluster, 0);
    assert_string_equal(set(cluster, 0), "+OK");
    small_cluster_destroy(cluster);
}

static void a_restored_node_is_not_valid_at_any_start_alone(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    small_cluster_start_all(cluster);
    assert_string_equal(set(cluster, 0), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 0, "SAVE", NULL), "+OK");
    for (uint32_t node = 0; node < 3; node++)
        small_cluster_stop(cluster, node);
    small_cluster_restore_checkpoint(cluster, 0, 1);
    for (uint32_t i = 0; i < 2; i++) {
        start(cluster, 0);
        assert_refuses(cluster, 0);
        small_cluster_stop(cluster, 0);
    }
    small_cluster_destroy(cluster);
}

static void assert_warning(struct small_cluster *cluster, uint32_t node, const char *beginning) {
    static const char NAME[] = "clock_warning:";
    const char *line = strstr(small_cluster_ask(cluster, node, "INFO", "replication", NULL), NAME);
    assert_non_null(line);
    assert_memory_equal(line + strlen(NAME), beginning, strlen(beginning));
}

static void the_node_with_the_odd_clock_says_so(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    small_cluster_start_all(cluster);
    for (int64_t sign = -1; sign <= 1; sign += 2) {
        small_cluster_set_clock(cluster, 2, sign * 25 * HOUR_MILLISECONDS);
        small_cluster_run(cluster, duration_of_seconds(15));
        assert_warning(cluster, 2,
                       sign < 0 ? "its clock is 25 hours behind that of n"
                                : "its clock is 25 hours ahead of that of n");
        assert_warning(cluster, 0, "\r");
        small_cluster_set_clock(cluster, 2, 0);
        small_cluster_run(cluster, duration_of_seconds(15));
        assert_warning(cluster, 2, "\r");
    }
    small_cluster_destroy(cluster);
}

static void gossip_that_was_held_up_is_no_wrong_clock(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    small_cluster_start_all(cluster);
    struct node *node = small_cluster_node(cluster, 0);
    uint32_t other = (node->self + 1) % 3;
    for (uint64_t seconds = 60; seconds > 50; seconds--)
        clock_skew_hear(node, other, (struct wall_time){node->wall.milliseconds - seconds * 1000});
    assert_int_equal(node->peers->members[other]->skew.finding, SKEW_SUSPECTED);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(founders_write_once_all_owners_have_met),
        cmocka_unit_test(a_founder_that_owns_no_copy_is_not_awaited),
        cmocka_unit_test(one_valid_member_is_enough_also_after_a_loss_of_power),
        cmocka_unit_test(a_restored_node_is_not_valid_at_any_start_alone),
        cmocka_unit_test(the_node_with_the_odd_clock_says_so),
        cmocka_unit_test(gossip_that_was_held_up_is_no_wrong_clock),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
