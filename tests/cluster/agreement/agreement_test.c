/* What those who ask for a change can rely on; map_flock.h has the little world. */
#include "tests/cluster/support/map_flock.h"

#include "engine/cluster/agreement/agreement_message.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { SEEDS = 20, LONG_ENOUGH = 3000 };

/* Proposes the map, which it takes, and returns how it went. */
static int outcome_of(struct flock *flock, uint32_t node, struct cluster_map *map) {
    assert_non_null(map);
    assert_true(flock_propose(flock, node, map));
    flock_run(flock, LONG_ENOUGH);
    return flock->nodes[node].outcome;
}

static int rename_by(struct flock *flock, uint32_t node) {
    return outcome_of(flock, node, flock_new_name(flock, flock_map(flock, node)));
}

static void only_the_side_of_a_partition_with_a_majority_goes_on(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct flock *flock = flock_create(seed, 5);
        flock->side = 3; /* n0 and n1 */
        assert_true(flock_propose(flock, 0, flock_new_name(flock, flock_map(flock, 0))));
        assert_true(flock_propose(flock, 2, flock_new_name(flock, flock_map(flock, 2))));
        flock_run(flock, LONG_ENOUGH);
        assert_int_equal(flock->nodes[0].outcome, AGREEMENT_UNAVAILABLE);
        assert_int_equal(flock->nodes[2].outcome, AGREEMENT_CHOSEN);
        assert_int_equal(cluster_map_contents(flock_map(flock, 0))->version, 1);
        flock->side = 0;
        flock_run(flock, LONG_ENOUGH);
        assert_int_equal(cluster_map_contents(flock_map(flock, 0))->version, 2);
        assert_int_equal(rename_by(flock, 0), AGREEMENT_CHOSEN);
        flock_destroy(flock);
    }
}

static void of_two_changes_at_once_one_is_chosen_and_the_other_told_that_it_lost(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct flock *flock = flock_create(seed, 3);
        assert_true(flock_propose(flock, 0, flock_new_name(flock, flock_map(flock, 0))));
        assert_true(flock_propose(flock, 1, flock_new_name(flock, flock_map(flock, 1))));
        flock_run(flock, LONG_ENOUGH);
        int first = flock->nodes[0].outcome;
        int second = flock->nodes[1].outcome;
        assert_true((first == AGREEMENT_CHOSEN && second == AGREEMENT_LOST) ||
                    (first == AGREEMENT_LOST && second == AGREEMENT_CHOSEN));
        flock_destroy(flock);
    }
}

/* n3, n4 and n5 take the places of n0, n1 and n2. */
static void all_voters_can_be_replaced_one_by_one(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct flock *flock = flock_create(seed, 3);
        flock->loss_percent = 10;
        for (uint32_t old = 0; old < 3; old++) {
            uint32_t new = old + 3;
            uint32_t asker = old == 2 ? 3 : 2;
            const struct cluster_map *map = flock_map(flock, asker);
            assert_int_equal(outcome_of(flock, asker, flock_stage(map, MAP_REPLACE, old, new)),
                             AGREEMENT_CHOSEN);
            assert_int_equal(outcome_of(flock, asker, flock_commit(flock_map(flock, asker))),
                             AGREEMENT_CHOSEN);
            assert_int_equal(outcome_of(flock, new, flock_renew(flock, new)), AGREEMENT_CHOSEN);
            assert_int_equal(
                outcome_of(flock, asker, flock_finish(flock_map(flock, asker), UINT32_MAX)),
                AGREEMENT_CHOSEN);
            assert_true(cluster_map_is_banned(flock->newest, flock_member(old).id));
            flock_crash(flock, old);
        }
        assert_int_equal(cluster_map_contents(flock->newest)->member_count, 3);
        assert_int_equal(rename_by(flock, 4), AGREEMENT_CHOSEN);
        flock_destroy(flock);
    }
}

static void a_member_that_lost_its_disk_votes_only_after_the_others_agreed(void **state) {
    (void)state;
    struct flock *flock = flock_create(1, 3);
    flock_wipe(flock, 1);
    flock_crash(flock, 2);
    assert_int_equal(rename_by(flock, 0), AGREEMENT_UNAVAILABLE);
    assert_true(agreement_is_outlived(flock->nodes[1].agreement));
    flock_start(flock, 2);
    assert_int_equal(outcome_of(flock, 1, flock_renew(flock, 1)), AGREEMENT_CHOSEN);
    flock_crash(flock, 2);
    assert_int_equal(rename_by(flock, 0), AGREEMENT_CHOSEN);
    flock_destroy(flock);
}

/* Each of them has begun another life since its files named it. Together they can only repeat what
 * one of them remembers. */
static void all_founders_together_make_the_first_change_whatever_disks_they_lost(void **state) {
    (void)state;
    struct flock *flock = flock_create(1, 3);
    flock_wipe(flock, 1);
    flock_wipe(flock, 2);
    flock_crash(flock, 0);
    assert_int_equal(outcome_of(flock, 1, flock_renew(flock, 1)), AGREEMENT_UNAVAILABLE);
    flock_start(flock, 0);
    assert_int_equal(outcome_of(flock, 1, flock_renew(flock, 1)), AGREEMENT_CHOSEN);
    assert_int_equal(outcome_of(flock, 2, flock_renew(flock, 2)), AGREEMENT_CHOSEN);
    flock_crash(flock, 0);
    assert_int_equal(rename_by(flock, 1), AGREEMENT_CHOSEN);
    flock_destroy(flock);
}

/* A map that named the new life of one alone would be the last one. */
static void a_cluster_changes_after_all_founders_lost_their_disks(void **state) {
    (void)state;
    for (uint32_t count = 2; count <= 5; count++) {
        struct flock *flock = flock_create(1, count);
        for (uint32_t i = 0; i < count; i++)
            flock_wipe(flock, i);
        assert_int_equal(outcome_of(flock, 1, flock_renew(flock, 1)), AGREEMENT_LOST);
        for (uint32_t i = 0; i < count; i++)
            assert_false(agreement_is_outlived(flock->nodes[i].agreement));
        assert_int_equal(rename_by(flock, 0), AGREEMENT_CHOSEN);
        flock_destroy(flock);
    }
}

static void one_of_two_members_votes_again_after_it_lost_its_disk(void **state) {
    (void)state;
    struct flock *flock = flock_create(1, 2);
    assert_int_equal(rename_by(flock, 0), AGREEMENT_CHOSEN);
    flock_wipe(flock, 1);
    assert_int_equal(rename_by(flock, 0), AGREEMENT_UNAVAILABLE);
    assert_int_equal(outcome_of(flock, 1, flock_renew(flock, 1)), AGREEMENT_CHOSEN);
    assert_int_equal(rename_by(flock, 0), AGREEMENT_CHOSEN);
    flock_destroy(flock);
}

/* n0 and n1 may leave, but not while n3 is dead: n2 alone would be no majority of those who
 * stay. */
static void no_change_leaves_a_map_that_nobody_can_change(void **state) {
    (void)state;
    struct flock *flock = flock_create(1, 4);
    for (uint32_t leaver = 0; leaver < 2; leaver++)
        assert_int_equal(
            outcome_of(flock, 0, flock_stage(flock_map(flock, 0), MAP_REMOVE, leaver, leaver)),
            AGREEMENT_CHOSEN);
    flock_crash(flock, 3);
    assert_int_equal(outcome_of(flock, 0, flock_commit(flock_map(flock, 0))),
                     AGREEMENT_UNAVAILABLE);
    flock_start(flock, 3);
    assert_int_equal(outcome_of(flock, 0, flock_commit(flock_map(flock, 0))), AGREEMENT_CHOSEN);
    flock_destroy(flock);
}

static void a_single_member_agrees_with_itself(void **state) {
    (void)state;
    struct flock *flock = flock_create(1, 1);
    assert_int_equal(rename_by(flock, 0), AGREEMENT_CHOSEN);
    flock_destroy(flock);
}

/* --- one node, seen closely ------------------------------------------------------------------- */

static const struct instant NOW = {0};

static struct agreement *create(void) {
    return agreement_create(&(struct agreement_options){.self = flock_member(0).id,
                                                        .answer_within = duration_of_seconds(1),
                                                        .give_up_after = duration_of_seconds(9)});
}

/* A founder of two, whose beginning is saved. */
static struct agreement *founder(struct flock *flock) {
    struct agreement *agreement = create();
    agreement_begin(agreement, 0, flock_map(flock, 0));
    struct buffer bytes = {0};
    agreement_saved(agreement, agreement_save(agreement, &bytes), NOW);
    buffer_deinit(&bytes);
    return agreement;
}

/* Nothing may leave before what it says is saved. Then it does. */
static void assert_waits_for_save(struct agreement *agreement, enum peer_message_kind kind) {
    uint64_t target;
    struct peer_message message;
    assert_true(agreement_is_unsaved(agreement));
    assert_false(agreement_next_message(agreement, &target, &message));
    struct buffer bytes = {0};
    uint64_t number = agreement_save(agreement, &bytes);
    buffer_deinit(&bytes);
    assert_false(agreement_next_message(agreement, &target, &message));
    agreement_saved(agreement, number, NOW);
    assert_true(agreement_next_message(agreement, &target, &message));
    assert_int_equal(message.kind, kind);
    assert_int_equal(target, flock_member(1).id);
}

static bool receive(struct agreement *agreement, enum peer_message_kind kind,
                    const struct agreement_message *message) {
    struct buffer payload = {0};
    agreement_message_encode(message, &payload);
    struct peer_message frame = {.kind = kind, .payload = buffer_bytes(&payload)};
    bool good = agreement_receive(agreement, flock_member(1).id, &frame, NOW);
    buffer_deinit(&payload);
    return good;
}

static void no_vote_and_no_ballot_leaves_before_it_is_saved(void **state) {
    (void)state;
    struct flock *flock = flock_create(1, 2);
    struct cluster_map *next = flock_new_name(flock, flock_map(flock, 0));
    struct agreement *proposer = founder(flock);
    assert_true(agreement_propose(proposer, next, NOW));
    assert_waits_for_save(proposer, PEER_MAP_PREPARE);
    agreement_destroy(proposer);

    struct agreement *voter = founder(flock);
    struct agreement_message message = {.version = 2, .ballot = {.round = 1, .member = 1}};
    assert_true(receive(voter, PEER_MAP_PREPARE, &message));
    assert_waits_for_save(voter, PEER_MAP_PROMISE);
    message.map = cluster_map_bytes(next);
    assert_true(receive(voter, PEER_MAP_ACCEPT, &message));
    assert_waits_for_save(voter, PEER_MAP_ACCEPTED);
    agreement_destroy(voter);
    cluster_map_destroy(next);
    flock_destroy(flock);
}

/* Two others say that they know a newer map. The first one does not answer. */
static void who_does_not_give_the_map_is_not_the_only_one_that_is_asked(void **state) {
    (void)state;
    struct flock *flock = flock_create(1, 3);
    struct agreement *agreement = founder(flock);
    struct instant now = NOW;
    uint32_t asked[3] = {0};
    for (uint32_t i = 0; i < 4; i++) {
        agreement_hear(agreement, flock_member(1).id, 5, 0, now);
        agreement_hear(agreement, flock_member(2).id, 5, 0, now);
        uint64_t target;
        struct peer_message message;
        while (agreement_next_message(agreement, &target, &message)) {
            assert_int_equal(message.kind, PEER_MAP_ASK);
            asked[target == flock_member(1).id ? 1 : 2]++;
        }
        now = instant_after(now, duration_of_seconds(1));
    }
    assert_int_equal(asked[1], 2);
    assert_int_equal(asked[2], 2);
    agreement_destroy(agreement);
    flock_destroy(flock);
}

/* Two maps with one ballot could both be chosen. */
static void no_ballot_is_used_again_after_a_restart(void **state) {
    (void)state;
    struct flock *flock = flock_create(1, 2);
    struct cluster_map *next = flock_new_name(flock, flock_map(flock, 0));
    struct agreement *proposer = founder(flock);
    struct ballot last = {0};
    for (uint32_t life = 0; life < 4; life++) {
        struct buffer saved = {0};
        uint64_t target;
        struct peer_message message;
        struct agreement_message prepare;
        assert_true(agreement_propose(proposer, next, NOW));
        agreement_saved(proposer, agreement_save(proposer, &saved), NOW);
        assert_true(agreement_next_message(proposer, &target, &message));
        assert_true(agreement_message_decode(message.payload, &prepare));
        assert_true(ballot_compare(prepare.ballot, last) > 0);
        last = prepare.ballot;
        agreement_destroy(proposer);
        proposer = create();
        assert_true(agreement_restore(proposer, buffer_bytes(&saved)));
        buffer_deinit(&saved);
    }
    agreement_destroy(proposer);
    cluster_map_destroy(next);
    flock_destroy(flock);
}

/* Two clusters were founded under one name, and somebody joined their networks. */
static void a_newer_map_of_another_cluster_is_refused(void **state) {
    (void)state;
    struct flock *flock = flock_create(1, 2);
    struct agreement *agreement = founder(flock);
    struct map_contents foreign = *cluster_map_contents(flock_map(flock, 0));
    foreign.birth++;
    foreign.version = 9;
    struct buffer problem = {0};
    struct cluster_map *map = cluster_map_make(&foreign, &problem);
    assert_non_null(map);
    struct agreement_message message = {.version = 9, .map = cluster_map_bytes(map)};
    assert_false(receive(agreement, PEER_MAP_TOLD, &message));
    assert_int_equal(cluster_map_contents(agreement_map(agreement))->version, 1);
    cluster_map_destroy(map);
    agreement_destroy(agreement);
    flock_destroy(flock);
}

static bool restores(struct flock *flock, struct bytes saved) {
    struct agreement *agreement = agreement_create(&(struct agreement_options){
        .self = flock_member(0).id, .answer_within = duration_of_seconds(1)});
    bool good = agreement_restore(agreement, saved);
    assert_true(good || agreement_map(agreement) == NULL);
    if (!good) /* it can begin another life */
        agreement_begin(agreement, 7, flock_map(flock, 0));
    agreement_destroy(agreement);
    return good;
}

static void a_saved_state_that_is_damaged_anywhere_is_refused(void **state) {
    (void)state;
    struct flock *flock = flock_create(1, 3);
    assert_int_equal(rename_by(flock, 0), AGREEMENT_CHOSEN);
    struct bytes saved = buffer_bytes(&flock->nodes[0].disk);
    assert_true(restores(flock, saved));
    for (size_t size = 0; size < saved.size; size++)
        assert_false(restores(flock, bytes_slice(saved, 0, size)));
    for (size_t bit = 0; bit < saved.size * 8; bit++) {
        flock->nodes[0].disk.data[bit / 8] ^= (uint8_t)(1 << bit % 8);
        assert_false(restores(flock, saved));
        flock->nodes[0].disk.data[bit / 8] ^= (uint8_t)(1 << bit % 8);
    }
    flock_destroy(flock);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_the_side_of_a_partition_with_a_majority_goes_on),
        cmocka_unit_test(of_two_changes_at_once_one_is_chosen_and_the_other_told_that_it_lost),
        cmocka_unit_test(all_voters_can_be_replaced_one_by_one),
        cmocka_unit_test(a_member_that_lost_its_disk_votes_only_after_the_others_agreed),
        cmocka_unit_test(all_founders_together_make_the_first_change_whatever_disks_they_lost),
        cmocka_unit_test(a_cluster_changes_after_all_founders_lost_their_disks),
        cmocka_unit_test(one_of_two_members_votes_again_after_it_lost_its_disk),
        cmocka_unit_test(no_change_leaves_a_map_that_nobody_can_change),
        cmocka_unit_test(a_single_member_agrees_with_itself),
        cmocka_unit_test(no_vote_and_no_ballot_leaves_before_it_is_saved),
        cmocka_unit_test(who_does_not_give_the_map_is_not_the_only_one_that_is_asked),
        cmocka_unit_test(no_ballot_is_used_again_after_a_restart),
        cmocka_unit_test(a_newer_map_of_another_cluster_is_refused),
        cmocka_unit_test(a_saved_state_that_is_damaged_anywhere_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
