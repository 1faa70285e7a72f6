/* What a replica may do, without a node. This is member 0, and the one partition is on 0, 1, 2. */
#include "engine/node/replica/loss/trust.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const struct replica_set THREE = {
    .members = {0, 1, 2}, .count = 3, .self = 1, .current = 7, .sharing = 6, .owned = 1};

static struct trust trust;

static void place(struct replica_set set, bool is_in_sync) {
    trust_set_replicas(&trust, 0, &set);
    trust_begin(&trust, 0, is_in_sync);
    trust_placement_changed(&trust);
}

static int set_up(void **state) {
    (void)state;
    trust_init(&trust, 1, 4, 0);
    place(THREE, true);
    return 0;
}

static int tear_down(void **state) {
    (void)state;
    trust_check(&trust);
    trust_deinit(&trust);
    return 0;
}

static void end_session(uint32_t member) {
    if (!trust_session_counts(&trust, member))
        return;
    bool is_done = trust_note_synced(&trust, 0, member);
    assert_true(!is_done || !trust_must_sync(&trust, 0));
    assert_true(trust_session_ends(&trust, member, true));
}

static void sync_with(uint32_t member, uint64_t promise) {
    trust_session_begins(&trust, member, (struct timestamp){promise});
    end_session(member);
}

static void assert_obstacle(enum trust_duty duty, enum trust_reason reason, uint32_t member) {
    uint32_t count;
    struct trust_obstacle obstacle = trust_first_obstacle(&trust, duty, &count);
    assert_int_equal(obstacle.reason, reason);
    assert_int_equal(obstacle.member, member);
    assert_true(duty != TRUST_READS || trust_answers_reads(&trust, 0, 0) == (reason == TRUST_OK));
}

static void dies_and_leaves(uint32_t member) {
    trust.peers[member].parting = MEMBER_LEAVES;
    trust_note_status(&trust, member, true);
}

static void a_damaged_replica_does_nothing_until_it_has_synced_with_all_others(void **state) {
    (void)state;
    trust_data_lost(&trust, 0, TRUST_DAMAGED);
    sync_with(1, 5);
    for (enum trust_duty duty = TRUST_READS; duty <= TRUST_WATERMARK; duty++)
        assert_obstacle(duty, TRUST_DAMAGED, 2);
    sync_with(2, 5);
    for (enum trust_duty duty = TRUST_READS; duty <= TRUST_WATERMARK; duty++)
        assert_obstacle(duty, TRUST_OK, MEMBER_NONE);
}

static void give_to_all(void) {
    for (uint32_t member = 1; member <= 2; member++) {
        trust_session_begins(&trust, member, (struct timestamp){0});
        trust_note_given(&trust, 0, member);
    }
}

static void giving_is_enough_only_for_a_move_that_keeps_all_copies(void **state) {
    (void)state;
    trust.partitions[0].replicas.moves = true;
    trust_require_sync(&trust, 0, TRUST_REPLICAS_LEAVE);
    give_to_all();
    assert_obstacle(TRUST_MOVE, TRUST_OK, MEMBER_NONE);
    assert_obstacle(TRUST_WATERMARK, TRUST_REPLICAS_LEAVE, 1);
    trust.partitions[0].replicas.shrinks = true;
    assert_obstacle(TRUST_MOVE, TRUST_REPLICAS_LEAVE, 1);
    trust.partitions[0].replicas.shrinks = false;
    trust_require_sync(&trust, 0, TRUST_REPLICAS_LEAVE);
    assert_obstacle(TRUST_MOVE, TRUST_REPLICAS_LEAVE, 1);
    give_to_all();
    trust_data_lost(&trust, 0, TRUST_DAMAGED);
    assert_obstacle(TRUST_MOVE, TRUST_DAMAGED, 1);
}

static void giving_does_not_make_up_for_hints_that_were_lost(void **state) {
    (void)state;
    trust_require_sync(&trust, 0, TRUST_HINTS_LEAVE);
    give_to_all();
    assert_obstacle(TRUST_MOVE, TRUST_OK, MEMBER_NONE);
    trust.peers[3].parting = MEMBER_IS_LOST;
    assert_obstacle(TRUST_MOVE, TRUST_HINTS_LEAVE, 1);
}

static void a_session_that_began_before_a_loss_proves_nothing(void **state) {
    (void)state;
    place(THREE, false);
    sync_with(1, 5);
    trust_session_begins(&trust, 2, (struct timestamp){5});
    trust_data_lost(&trust, TRUST_ALL_PARTITIONS, TRUST_OLD_COPY);
    end_session(2);
    assert_int_equal(trust_awaited(&trust, 0), 6);
}

static void a_session_during_which_the_peer_lost_data_proves_nothing(void **state) {
    (void)state;
    uint32_t last;
    place(THREE, false);
    trust_session_answered(&trust, 2, 100);
    trust_session_begins(&trust, 2, (struct timestamp){5});
    trust_session_answered(&trust, 2, 100);
    assert_true(trust_session_counts(&trust, 2));
    trust_session_answered(&trust, 2, 101);
    end_session(2);
    sync_with(1, 5);
    assert_obstacle(TRUST_READS, TRUST_INCOMPLETE, 2);
    assert_int_equal(trust_synced_promise(&trust, &last).value, 0);
    sync_with(2, 5);
    assert_obstacle(TRUST_READS, TRUST_OK, MEMBER_NONE);
}

static void a_dead_member_is_named_before_a_living_one(void **state) {
    (void)state;
    place(THREE, false);
    assert_obstacle(TRUST_READS, TRUST_INCOMPLETE, 1);
    trust_note_status(&trust, 2, true);
    assert_obstacle(TRUST_READS, TRUST_INCOMPLETE, 2);
}

static void after_a_restart_a_replica_is_needed_until_it_is_compared_with(void **state) {
    (void)state;
    trust.may_have_lost_writes = true;
    assert_int_equal(trust_needs_member(&trust, 1), TRUST_RESTARTED);
    assert_int_equal(trust_needs_member(&trust, 3), TRUST_OK);
    assert_obstacle(TRUST_READS, TRUST_OK, MEMBER_NONE);
    sync_with(1, 5);
    assert_int_equal(trust_needs_member(&trust, 1), TRUST_OK);
    assert_int_equal(trust_needs_member(&trust, 2), TRUST_RESTARTED);
}

static void a_dead_leaver_is_awaited_until_it_is_given_up(void **state) {
    (void)state;
    trust_require_sync(&trust, 0, TRUST_NEW_KEYSPACES);
    dies_and_leaves(1);
    sync_with(2, 5);
    assert_false(trust_review(&trust, 0));
    assert_obstacle(TRUST_MOVE, TRUST_NEW_KEYSPACES, 1);
    trust.peers[1].parting = MEMBER_IS_LOST;
    assert_true(trust_review(&trust, 0));
}

static void a_replica_that_lost_its_copy_needs_the_others(void **state) {
    (void)state;
    dies_and_leaves(1);
    trust_data_lost(&trust, 0, TRUST_DAMAGED);
    sync_with(2, 5);
    assert_obstacle(TRUST_MOVE, TRUST_DAMAGED, 1);
    assert_int_equal(trust_needs_member(&trust, 1), TRUST_DAMAGED);
}

static void after_lost_hints_a_member_is_needed_until_it_is_seen_without_any(void **state) {
    (void)state;
    trust.is_sloppy = true;
    trust_note_seen(&trust, 3, false);
    assert_int_equal(trust_needs_member(&trust, 3), TRUST_OK);
    trust_data_lost(&trust, TRUST_NO_PARTITION, TRUST_HINTS_LOST);
    trust_note_seen(&trust, 3, true);
    assert_int_equal(trust_needs_member(&trust, 3), TRUST_HINTS_LOST);
    assert_obstacle(TRUST_READS, TRUST_OK, MEMBER_NONE);
}

static void hints_go_with_a_member_that_is_given_up_too(void **state) {
    (void)state;
    trust.is_sloppy = true;
    assert_false(trust_hints_may_leave(&trust));
    trust.peers[3].parting = MEMBER_IS_LOST;
    assert_true(trust_hints_may_leave(&trust));
}

static void a_write_rests_on_a_hint_until_a_later_session_with_its_replica(void **state) {
    (void)state;
    trust.is_sloppy = true;
    assert_false(trust_rests_on_hints(&trust));
    trust_session_begins(&trust, 1, (struct timestamp){5});
    trust_note_hinted(&trust, 1);
    end_session(1);
    sync_with(2, 5);
    assert_true(trust_rests_on_hints(&trust));
    sync_with(1, 5);
    assert_false(trust_rests_on_hints(&trust));
}

static void after_a_restart_any_write_may_rest_on_a_hint(void **state) {
    (void)state;
    trust.is_sloppy = trust.has_restarted = true;
    sync_with(1, 5);
    assert_true(trust_rests_on_hints(&trust));
    sync_with(2, 5);
    assert_false(trust_rests_on_hints(&trust));
}

static void a_replica_that_gets_more_keys_answers_for_the_others(void **state) {
    (void)state;
    struct replica_set gains = THREE;
    gains.moves = true;
    gains.owned = 3;
    gains.not_current = 2;
    place(gains, true);
    trust_require_sync(&trust, 0, trust_debt_of_move(&trust, 0, false));
    assert_true(trust_answers_reads(&trust, 0, 0));
    assert_false(trust_answers_reads(&trust, 0, 1));
    assert_int_equal(trust_obstacle(&trust, TRUST_READS, 0).reason, TRUST_NEW_KEYS);
}

/* Only its own session tells it whether streaming has found damage. */
static void the_only_replica_syncs_with_its_first_partner_before_the_move_goes_on(void **state) {
    (void)state;
    struct replica_set grows = THREE;
    grows.count = 2;
    grows.sharing = 2;
    grows.current = grows.self;
    grows.moves = true;
    place(grows, true);
    trust_require_sync(&trust, 0, trust_debt_of_move(&trust, 0, false));
    assert_obstacle(TRUST_READS, TRUST_OK, MEMBER_NONE);
    assert_obstacle(TRUST_MOVE, TRUST_ONLY_REPLICA, 1);
    sync_with(1, 5);
    assert_obstacle(TRUST_MOVE, TRUST_OK, MEMBER_NONE);
}

static void the_watermark_needs_every_peer_and_a_restart_of_one_voids_the_others(void **state) {
    (void)state;
    uint32_t last;
    sync_with(1, 9);
    assert_int_equal(trust_synced_promise(&trust, &last).value, 0);
    assert_int_equal(last, 2);
    sync_with(2, 7);
    assert_int_equal(trust_synced_promise(&trust, &last).value, 7);
    trust_session_answered(&trust, 2, 100);
    assert_int_equal(trust_synced_promise(&trust, &last).value, 0);
    assert_int_equal(last, 1);
}

static void the_only_replica_is_always_in_sync(void **state) {
    (void)state;
    place((struct replica_set){.count = 1, .self = 1, .current = 1, .owned = 1}, false);
    trust_data_lost(&trust, 0, TRUST_DAMAGED);
    assert_obstacle(TRUST_READS, TRUST_OK, MEMBER_NONE);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(a_damaged_replica_does_nothing_until_it_has_synced_with_all_others),
        TEST(giving_is_enough_only_for_a_move_that_keeps_all_copies),
        TEST(giving_does_not_make_up_for_hints_that_were_lost),
        TEST(a_session_that_began_before_a_loss_proves_nothing),
        TEST(a_session_during_which_the_peer_lost_data_proves_nothing),
        TEST(a_dead_member_is_named_before_a_living_one),
        TEST(after_a_restart_a_replica_is_needed_until_it_is_compared_with),
        TEST(a_dead_leaver_is_awaited_until_it_is_given_up),
        TEST(a_replica_that_lost_its_copy_needs_the_others),
        TEST(after_lost_hints_a_member_is_needed_until_it_is_seen_without_any),
        TEST(hints_go_with_a_member_that_is_given_up_too),
        TEST(a_write_rests_on_a_hint_until_a_later_session_with_its_replica),
        TEST(after_a_restart_any_write_may_rest_on_a_hint),
        TEST(a_replica_that_gets_more_keys_answers_for_the_others),
        TEST(the_only_replica_syncs_with_its_first_partner_before_the_move_goes_on),
        TEST(the_watermark_needs_every_peer_and_a_restart_of_one_voids_the_others),
        TEST(the_only_replica_is_always_in_sync),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
