/* Hints alone: who keeps them, for how long, and how many. */
#include "engine/node/core/core.h"
#include "engine/node/node_members.h"
#include "engine/node/repair/handoff.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/repair_cluster.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static void tiny_hints(struct node_config *config) {
    config->read_repair = false;
    config->hint_bytes_max = 100;
}

static void a_fallback_keeps_a_hint_and_delivers_it_on_return(void **state) {
    (void)state;
    struct small_cluster *cluster =
        repair_cluster_create(5, true, false, repair_cluster_handoff_only);
    uint32_t down = small_cluster_owner(cluster, "k", 1);
    uint32_t up = small_cluster_owner(cluster, "k", 0);
    uint32_t fallback = small_cluster_owner(cluster, "k", 3);
    small_cluster_crash(cluster, down, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_string_equal(small_cluster_ask(cluster, up, "SET", "k", "v", NULL), "+OK");
    small_cluster_run(cluster, duration_of_seconds(3));
    assert_int_equal(small_cluster_figures(cluster, fallback).hints_pending, 1);
    assert_int_equal(repair_cluster_pending_hints(cluster, 5), 1);
    small_cluster_start(cluster, down);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_true(repair_cluster_local_has(cluster, down, "k", "v"));
    assert_int_equal(repair_cluster_pending_hints(cluster, 5), 0);
    assert_int_equal(small_cluster_figures(cluster, fallback).hints_delivered, 1);
    assert_int_equal(small_cluster_figures(cluster, fallback).hint_bytes, 0);
    assert_true(small_cluster_has_converged(cluster));
    small_cluster_destroy(cluster);
}

static void set_links(struct small_cluster *cluster, uint32_t node, bool joined) {
    for (uint32_t other = 0; other < 3; other++) {
        if (other != node)
            (joined ? small_cluster_join : small_cluster_cut)(cluster, other, node);
    }
}

/* The links break again and again while hints are on their way, and none was answered. */
static void interrupted_hints_are_delivered_in_the_end(void **state) {
    (void)state;
    static char value[20000];
    memset(value, 'v', sizeof value - 1);
    struct small_cluster *cluster =
        repair_cluster_create(3, true, false, repair_cluster_handoff_only);
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    for (uint32_t i = 0; i < 40; i++) {
        char key[8];
        (void)snprintf(key, sizeof key, "k%u", i);
        assert_string_equal(small_cluster_ask(cluster, i % 2, "SET", key, value, NULL), "+OK");
    }
    set_links(cluster, 2, false);
    small_cluster_start(cluster, 2);
    small_cluster_run(cluster, duration_of_seconds(1));
    small_cluster_hold_disk(cluster, 2, true);
    for (uint32_t i = 0; i < 10; i++) {
        set_links(cluster, 2, true);
        small_cluster_run(cluster, duration_of_milliseconds(500));
        set_links(cluster, 2, false);
    }
    small_cluster_hold_disk(cluster, 2, false);
    set_links(cluster, 2, true);
    small_cluster_run(cluster, duration_of_seconds(20));
    assert_int_equal(repair_cluster_pending_hints(cluster, 3), 0);
    assert_true(small_cluster_has_converged(cluster));
    small_cluster_destroy(cluster);
}

static void a_hint_outlives_a_crash_of_its_holder(void **state) {
    (void)state;
    struct small_cluster *cluster =
        repair_cluster_create(5, true, false, repair_cluster_handoff_only);
    uint32_t down = small_cluster_owner(cluster, "k", 1);
    uint32_t up = small_cluster_owner(cluster, "k", 0);
    uint32_t fallback = small_cluster_owner(cluster, "k", 3);
    small_cluster_crash(cluster, down, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_string_equal(small_cluster_ask(cluster, up, "SET", "k", "v", NULL), "+OK");
    small_cluster_run(cluster, duration_of_seconds(3));
    small_cluster_crash(cluster, fallback, LOSE_UNSYNCED);
    small_cluster_start(cluster, fallback);
    small_cluster_run(cluster, duration_of_seconds(3));
    assert_int_equal(small_cluster_figures(cluster, fallback).hints_pending, 1);
    small_cluster_start(cluster, down);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_true(repair_cluster_local_has(cluster, down, "k", "v"));
    assert_int_equal(small_cluster_figures(cluster, fallback).hints_pending, 0);
    small_cluster_destroy(cluster);
}

static void without_fallbacks_the_coordinator_keeps_the_hint_itself(void **state) {
    (void)state;
    struct small_cluster *cluster =
        repair_cluster_create(3, true, false, repair_cluster_handoff_only);
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    repair_cluster_set_keys(cluster, 0, 0, 100, "v");
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_int_equal(small_cluster_figures(cluster, 0).hints_pending, 100);
    small_cluster_start(cluster, 2);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_int_equal(repair_cluster_pending_hints(cluster, 3), 0);
    assert_true(small_cluster_has_converged(cluster));
    small_cluster_destroy(cluster);
}

static void hints_are_kept_and_not_delivered_when_handoff_is_off(void **state) {
    (void)state;
    struct small_cluster *cluster = repair_cluster_create(3, true, false, repair_cluster_no_repair);
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    repair_cluster_set_keys(cluster, 0, 0, 10, "v");
    small_cluster_start(cluster, 2);
    small_cluster_run(cluster, duration_of_seconds(30));
    for (uint32_t i = 0; i < 10; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "key:%u", i);
        assert_string_equal(small_cluster_ask(cluster, 1, "GET", key, NULL), "v");
    }
    small_cluster_run(cluster, duration_of_seconds(30));
    assert_int_equal(repair_cluster_pending_hints(cluster, 3), 10);
    assert_false(small_cluster_has_converged(cluster));
    small_cluster_destroy(cluster);
}

/* One that is silent is waited for until the request ends. One whose disk is slow takes its leave
 * at once, and the request ends with the node. */
static void a_node_that_stops_keeps_hints_for_those_that_owe_an_answer(void **state) {
    (void)state;
    for (uint32_t has_slow_disk = 0; has_slow_disk < 2; has_slow_disk++) {
        struct small_cluster *cluster =
            repair_cluster_create(3, true, false, repair_cluster_handoff_only);
        if (has_slow_disk)
            small_cluster_hold_disk(cluster, 2, true);
        else
            small_cluster_stall(cluster, 2, 0, true);
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
        small_cluster_stop(cluster, 0);
        small_cluster_start(cluster, 0);
        small_cluster_run(cluster, duration_of_milliseconds(1));
        assert_int_equal(small_cluster_figures(cluster, 0).hints_pending, 1);
        small_cluster_destroy(cluster);
    }
}

/* More than it looks at in one step, and nothing else happens to it meanwhile. */
static void a_node_counts_all_its_hints_when_it_starts_again(void **state) {
    (void)state;
    enum { HINTS = 1300 };
    struct small_cluster *cluster = repair_cluster_create(3, true, false, repair_cluster_no_repair);
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    repair_cluster_set_keys(cluster, 0, 0, HINTS, "v");
    small_cluster_run(cluster, duration_of_seconds(10));
    uint64_t kept = small_cluster_figures(cluster, 0).hints_pending;
    assert_int_equal(kept + small_cluster_figures(cluster, 1).hints_pending, HINTS);
    assert_true(kept > HINTS / 4);
    uint64_t bytes = small_cluster_figures(cluster, 0).hint_bytes;
    small_cluster_crash(cluster, 1, KEEP_WRITTEN);
    small_cluster_crash(cluster, 0, KEEP_WRITTEN);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_milliseconds(10));
    assert_int_equal(small_cluster_figures(cluster, 0).hints_pending, kept);
    assert_int_equal(small_cluster_figures(cluster, 0).hint_bytes, bytes);
    small_cluster_destroy(cluster);
}

static void hints_are_bounded(void **state) {
    (void)state;
    struct small_cluster *cluster = repair_cluster_create(3, true, false, tiny_hints);
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    repair_cluster_set_keys(cluster, 0, 0, 20, "v");
    small_cluster_run(cluster, duration_of_seconds(1));
    struct node_figures figures = small_cluster_figures(cluster, 0);
    assert_true(figures.hints_pending > 0 && figures.hint_bytes <= 100);
    small_cluster_destroy(cluster);
}

/* A damaged disk may have lost a hint that is counted, or show an older one of another size. */
static void no_room_stays_taken_once_all_hints_are_gone(void **state) {
    (void)state;
    struct small_cluster *cluster = repair_cluster_create(3, true, false, repair_cluster_no_repair);
    struct node *node = small_cluster_node(cluster, 0);
    hints_count(node, 1, 0, 100);
    hints_count(node, 1, 0, 200);
    hints_count(node, 1, 200, 300);
    assert_int_equal(node->replica->hints.bytes, 400);
    hints_uncount(node, 1, 50);
    hints_uncount(node, 1, 50);
    assert_int_equal(node->replica->hints.bytes, 0);
    hints_count(node, 1, 50, 70);
    assert_true(hints_are_kept(node, 1));
    hints_uncount(node, 1, 70);
    assert_int_equal(node->replica->hints.bytes, 0);
    small_cluster_destroy(cluster);
}

/* Damage may bring back a hint that was removed, and so is not counted. */
static void after_damage_only_a_whole_pass_shows_that_no_hint_is_left(void **state) {
    (void)state;
    struct small_cluster *cluster = repair_cluster_create(3, true, false, repair_cluster_no_repair);
    struct node *node = small_cluster_node(cluster, 0);
    hints_count(node, 1, 0, 100);
    hints_were_damaged(node);
    hints_uncount(node, 1, 100);
    assert_true(hints_are_kept(node, 1));
    assert_int_equal(hints_uncount_all(node, 1), 0);
    assert_false(hints_are_kept(node, 1));
    small_cluster_destroy(cluster);
}

static void a_move_waits_for_a_whole_pass_that_began_after_it_and_for_no_later_hint(void **state) {
    (void)state;
    struct small_cluster *cluster = repair_cluster_create(3, true, false, repair_cluster_no_repair);
    struct node *node = small_cluster_node(cluster, 0);
    hints_count(node, 1, 0, 100);
    hints_pass_begins(node, 1);
    hints_owners_changed(node);
    hints_pass_is_complete(node, 1);
    assert_true(hints_have_backlog(node, 1));
    hints_pass_begins(node, 1);
    hints_count(node, 1, 0, 100);
    assert_true(hints_have_backlog(node, 1));
    hints_pass_is_complete(node, 1);
    assert_false(hints_have_backlog(node, 1));
    hints_add_to_backlog(node, 1);
    assert_true(hints_have_backlog(node, 1));
    small_cluster_destroy(cluster);
}

/* A request that ends leaves its hint in whichever step ends it. */
static void a_member_may_go_in_the_step_in_which_a_hint_for_it_came(void **state) {
    (void)state;
    struct small_cluster *cluster =
        repair_cluster_create(3, true, false, repair_cluster_handoff_only);
    struct node *node = small_cluster_node(cluster, 0);
    uint32_t member =
        node_add_member(node, &(struct member_config){.name = bytes_of_text("gone"), .weight = 1});
    hints_came(node, member);
    node_remove_member(node, member);
    node_members_settle(node);
    assert_false(is_member(node, member));
    handoff_look(node);
    assert_false(hints_are_new_or_orphaned(node));
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_fallback_keeps_a_hint_and_delivers_it_on_return),
        cmocka_unit_test(interrupted_hints_are_delivered_in_the_end),
        cmocka_unit_test(a_hint_outlives_a_crash_of_its_holder),
        cmocka_unit_test(without_fallbacks_the_coordinator_keeps_the_hint_itself),
        cmocka_unit_test(hints_are_kept_and_not_delivered_when_handoff_is_off),
        cmocka_unit_test(a_node_that_stops_keeps_hints_for_those_that_owe_an_answer),
        cmocka_unit_test(a_node_counts_all_its_hints_when_it_starts_again),
        cmocka_unit_test(hints_are_bounded),
        cmocka_unit_test(a_member_may_go_in_the_step_in_which_a_hint_for_it_came),
        cmocka_unit_test(after_damage_only_a_whole_pass_shows_that_no_hint_is_left),
        cmocka_unit_test(no_room_stays_taken_once_all_hints_are_gone),
        cmocka_unit_test(a_move_waits_for_a_whole_pass_that_began_after_it_and_for_no_later_hint),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
