/* All nodes pass over a member that stays slow, and that member does so too. */
#include "engine/node/coordinator/coordinator_internal.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { NODES = 3, DELAY_MILLISECONDS = 400, ROUNDS_MAX = 40 };

/* The places of the nodes in the preference list of "k". */
struct owners {
    struct small_cluster *cluster;
    uint32_t first, second, third;
};

static struct owners start(void) {
    struct small_cluster *cluster = small_cluster_running(NODES, 3, 2, 2, true);
    for (uint32_t node = 0; node < NODES; node++)
        assert_string_equal(small_cluster_ask(cluster, node, "SET", "k", "0", NULL), "+OK");
    return (struct owners){cluster, small_cluster_owner(cluster, "k", 0),
                           small_cluster_owner(cluster, "k", 1),
                           small_cluster_owner(cluster, "k", 2)};
}

/* How many nodes pass this one over. */
static uint32_t passing_over(struct small_cluster *cluster, uint32_t slow) {
    const struct node *its = small_cluster_node(cluster, slow);
    uint32_t count = 0;
    for (uint32_t i = 0; i < NODES; i++) {
        struct node *node = small_cluster_node(cluster, i);
        count += slow_members_has(node, member_of_id(node, its->member_ids[its->self]));
    }
    return count;
}

/* A write through `from` reaches the `late` nodes, a bit for each, only after a delay. */
static void write_late(struct small_cluster *cluster, uint32_t from, uint32_t late) {
    for (uint32_t to = 0; to < NODES; to++) {
        if (quorum_has(late, to))
            small_cluster_stall(cluster, from, to, true);
    }
    small_cluster_send(cluster, from, "SET", "other", "v", NULL);
    small_cluster_run(cluster, duration_of_milliseconds(DELAY_MILLISECONDS));
    for (uint32_t to = 0; to < NODES; to++) {
        if (quorum_has(late, to))
            small_cluster_stall(cluster, from, to, false);
    }
    assert_string_equal(small_cluster_reply(cluster, from), "+OK");
    small_cluster_run(cluster, duration_of_milliseconds(1));
}

static void slow_down_first(struct owners owners) {
    for (uint32_t i = 0; i < ROUNDS_MAX && passing_over(owners.cluster, owners.first) == 0; i++)
        write_late(owners.cluster, owners.third, 1U << owners.first);
    assert_int_equal(passing_over(owners.cluster, owners.first), NODES);
}

static uint32_t seconds_until_it_returns(struct owners owners) {
    uint32_t seconds = 0;
    for (; passing_over(owners.cluster, owners.first) > 0; seconds++) {
        assert_in_range(seconds, 0, 100);
        small_cluster_run(owners.cluster, duration_of_seconds(1));
    }
    return seconds;
}

/* The owner counts a write, as the client's node does. */
static void check_owner(struct owners owners, uint32_t owner) {
    for (uint32_t node = 0; node < NODES; node++) {
        uint64_t before = small_cluster_figures(owners.cluster, owner).writes;
        assert_true(begins_with(small_cluster_ask(owners.cluster, node, "INCR", "k", NULL), ":"));
        assert_int_equal(small_cluster_figures(owners.cluster, owner).writes, before + 1);
    }
}

static void one_complaint_moves_the_updates_of_all_nodes_until_the_member_is_quick(void **state) {
    (void)state;
    struct owners owners = start();
    check_owner(owners, owners.first);
    slow_down_first(owners);
    check_owner(owners, owners.second);
    assert_non_null(
        strstr(small_cluster_ask(owners.cluster, owners.first, "INFO", NULL), "is_slow:1\r\n"));
    assert_in_range(seconds_until_it_returns(owners), 9, 11);
    check_owner(owners, owners.first);
    small_cluster_destroy(owners.cluster);
}

static void a_node_to_which_all_are_late_accuses_nobody(void **state) {
    (void)state;
    struct owners owners = start();
    for (uint32_t i = 0; i < ROUNDS_MAX; i++)
        write_late(owners.cluster, owners.third, 1U << owners.first | 1U << owners.second);
    for (uint32_t node = 0; node < NODES; node++)
        assert_int_equal(passing_over(owners.cluster, node), 0);
    small_cluster_destroy(owners.cluster);
}

static void late_answers_between_timely_ones_pass_nobody_over(void **state) {
    (void)state;
    struct owners owners = start();
    for (uint32_t i = 0; i < ROUNDS_MAX; i++) {
        write_late(owners.cluster, owners.third, 1U << owners.first);
        write_late(owners.cluster, owners.third, 0);
        write_late(owners.cluster, owners.third, 0);
        assert_int_equal(passing_over(owners.cluster, owners.first), 0);
    }
    small_cluster_destroy(owners.cluster);
}

static void a_member_that_is_soon_slow_again_stays_away_for_longer(void **state) {
    (void)state;
    struct owners owners = start();
    for (uint32_t seconds = 10; seconds <= 40; seconds *= 2) {
        slow_down_first(owners);
        assert_in_range(seconds_until_it_returns(owners), seconds - 1, seconds + 1);
    }
    small_cluster_destroy(owners.cluster);
}

static void a_slow_member_applies_what_no_other_can(void **state) {
    (void)state;
    struct owners owners = start();
    slow_down_first(owners);
    small_cluster_crash(owners.cluster, owners.second, KEEP_WRITTEN);
    small_cluster_fail_writes(owners.cluster, owners.third, DISK_FULL);
    (void)small_cluster_ask(owners.cluster, owners.third, "SET", "other", "w", NULL);
    (void)small_cluster_ask(owners.cluster, owners.first, "INCR", "k", NULL);
    assert_string_equal(small_cluster_ask(owners.cluster, owners.first, "GET", "k", NULL), "1");
    small_cluster_destroy(owners.cluster);
}

static void nodes_agree_after_a_restart_of_either_side(void **state) {
    (void)state;
    struct owners owners = start();
    slow_down_first(owners);
    small_cluster_crash(owners.cluster, owners.second, KEEP_WRITTEN);
    small_cluster_start(owners.cluster, owners.second);
    small_cluster_run(owners.cluster, duration_of_milliseconds(10));
    assert_int_equal(passing_over(owners.cluster, owners.first), NODES);
    small_cluster_crash(owners.cluster, owners.first, KEEP_WRITTEN);
    small_cluster_start(owners.cluster, owners.first);
    small_cluster_run(owners.cluster, duration_of_milliseconds(10));
    assert_int_equal(passing_over(owners.cluster, owners.first), 0);
    small_cluster_destroy(owners.cluster);
}

static void updates_pause_before_a_member_returns(void **state) {
    (void)state;
    struct owners owners = start();
    slow_down_first(owners);
    small_cluster_run(owners.cluster, duration_of_milliseconds(9900));
    small_cluster_send(owners.cluster, owners.third, "INCR", "k", NULL);
    small_cluster_run(owners.cluster, duration_of_milliseconds(50));
    assert_string_equal(small_cluster_ask(owners.cluster, owners.second, "GET", "k", NULL), "0");
    assert_string_equal(small_cluster_reply(owners.cluster, owners.third), ":1");
    small_cluster_destroy(owners.cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_complaint_moves_the_updates_of_all_nodes_until_the_member_is_quick),
        cmocka_unit_test(a_node_to_which_all_are_late_accuses_nobody),
        cmocka_unit_test(late_answers_between_timely_ones_pass_nobody_over),
        cmocka_unit_test(a_member_that_is_soon_slow_again_stays_away_for_longer),
        cmocka_unit_test(a_slow_member_applies_what_no_other_can),
        cmocka_unit_test(nodes_agree_after_a_restart_of_either_side),
        cmocka_unit_test(updates_pause_before_a_member_returns),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
