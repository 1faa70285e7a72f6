#include "tests/cluster/support/sample_map.h"

#include "engine/base/hash.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const struct map_member *member_of(const struct cluster_map *map, uint32_t number) {
    uint16_t place = cluster_map_find(map, hash64(sample_member(number).name));
    return place == MAP_MEMBER_NONE ? NULL : &cluster_map_contents(map)->members[place];
}

/* How many partitions the member has, or will have once nothing moves. */
static uint32_t partitions_of(const struct cluster_map *map, uint32_t number, bool in_the_end) {
    const struct map_contents *contents = cluster_map_contents(map);
    uint16_t place = cluster_map_find(map, hash64(sample_member(number).name));
    uint32_t count = 0;
    for (uint32_t i = 0; i < contents->partition_count; i++) {
        const struct map_partition *partition = &contents->partitions[i];
        const struct map_owners *owners =
            in_the_end ? map_partition_target(partition) : &partition->owners;
        for (uint32_t j = 0; j < owners->count; j++)
            count += owners->members[j] == place;
    }
    return count;
}

static struct map_change adding(uint32_t number) {
    return (struct map_change){.kind = MAP_ADD, .member = sample_member(number)};
}
static struct map_change removing(uint32_t number) {
    return (struct map_change){.kind = MAP_REMOVE, .name = sample_member(number).name};
}
static struct map_change replacing(uint32_t old, uint32_t new) {
    return (struct map_change){
        .kind = MAP_REPLACE, .name = sample_member(old).name, .member = sample_member(new)};
}

static struct cluster_map *changed(struct cluster_map *map, struct map_change change) {
    return sample_commit(sample_stage(map, &change));
}

/* --- joining and leaving ---------------------------------------------------------------------- */

static void a_plan_moves_nothing_before_it_is_committed(void **state) {
    (void)state;
    struct cluster_map *map = sample_map(4);
    struct map_change change = adding(4);
    map = sample_stage(map, &change);
    assert_int_equal(sample_moving(map), 0);
    assert_null(member_of(map, 4));
    struct buffer problem = {0};
    map = sample_step(map, cluster_map_cancel(map, &problem), &problem);
    assert_int_equal(cluster_map_contents(map)->staged_count, 0);
    assert_int_equal(cluster_map_contents(map)->version, 3);
    cluster_map_destroy(map);
}

static void a_newcomer_serves_after_its_last_move(void **state) {
    (void)state;
    struct cluster_map *map = sample_renew(changed(sample_map(4), adding(4)), 4, 7);
    assert_int_equal(member_of(map, 4)->standing, STANDING_JOINING);
    assert_int_equal(partitions_of(map, 4, false), 0);
    assert_in_range(partitions_of(map, 4, true), SAMPLE_PARTITIONS * 3 / 5 - 1,
                    SAMPLE_PARTITIONS * 3 / 5 + 1);
    map = sample_finish(map);
    assert_int_equal(member_of(map, 4)->standing, STANDING_SERVING);
    assert_int_equal(sample_moving(map), 0);
    cluster_map_destroy(map);
}

/* Of a single partition a newcomer gets no part. */
static void a_newcomer_that_was_never_there_does_not_vote(void **state) {
    (void)state;
    struct cluster_map *founded[] = {sample_map(4), sample_map_of(4, 1)};
    for (int i = 0; i < 2; i++) {
        struct cluster_map *map = changed(founded[i], adding(4));
        uint16_t voters[MAP_VOTERS_MAX];
        assert_int_equal(member_of(map, 4)->standing, STANDING_JOINING);
        assert_int_equal(cluster_map_voters(map, voters), 4);
        map = sample_finish(sample_renew(map, 4, 7));
        assert_int_equal(cluster_map_voters(map, voters), 5);
        cluster_map_destroy(map);
    }
}

static void partitions_wait_for_a_newcomer_that_is_not_there_yet(void **state) {
    (void)state;
    struct cluster_map *map = changed(sample_map(4), adding(4));
    assert_true(sample_moving(map) > 0);
    for (uint32_t there = 0; there < 2; there++) {
        const struct map_contents *contents = cluster_map_contents(map);
        uint32_t moving = 0;
        for (uint32_t i = 0; i < contents->partition_count; i++) {
            const struct map_partition *partition = &contents->partitions[i];
            moving += map_partition_moves(contents, partition) && partition->since == there + 3;
        }
        assert_int_equal(moving > 0, there);
        map = sample_renew(map, 4, 7);
    }
    cluster_map_destroy(map);
}

static void what_waits_for_a_newcomer_holds_up_no_other_move(void **state) {
    (void)state;
    struct buffer problem = {0};
    struct cluster_map *map = changed(changed(sample_map(4), adding(4)), adding(5));
    map = sample_renew(map, 5, 7);
    map = sample_step(map, cluster_map_join(map, &problem), &problem);
    assert_true(cluster_map_contents(map)->is_joint);
    /* Else reads of a partition would go to next owners that have yet to be filled. */
    assert_null(cluster_map_renew(map, member_of(map, 4)->id, 8, &problem));
    buffer_deinit(&problem);
    map = sample_finish(map);
    assert_false(cluster_map_contents(map)->is_joint);
    assert_true(partitions_of(map, 5, false) > 0);
    assert_int_equal(partitions_of(map, 4, false), 0);
    assert_true(sample_moving(map) > 0);
    map = sample_finish(sample_renew(map, 4, 8));
    assert_int_equal(sample_moving(map), 0);
    cluster_map_destroy(map);
}

static void a_newcomer_that_never_came_begins_no_move_in_the_joint_phase(void **state) {
    (void)state;
    struct buffer problem = {0};
    struct cluster_map *map = changed(changed(sample_map(4), adding(4)), adding(5));
    map = sample_renew(map, 5, 7);
    map = sample_step(map, cluster_map_join(map, &problem), &problem);
    struct map_fate fates[6];
    for (uint32_t i = 0; i < 6; i++) {
        const struct map_member *member = &cluster_map_contents(map)->members[i];
        fates[i] = (struct map_fate){.is_lost = member == member_of(map, 4), .life = member->life};
    }
    struct cluster_map *forced = cluster_map_force(map, fates, &problem);
    assert_true(sample_moving(forced) > 0);
    assert_false(cluster_map_contents(forced)->is_joint);
    cluster_map_destroy(forced);
    map =
        sample_stage(map, &(struct map_change){.kind = MAP_GIVE_UP, .name = sample_member(4).name});
    assert_null(cluster_map_commit(map, &problem));
    buffer_deinit(&problem);
    map = sample_finish(map);
    map = sample_step(map, cluster_map_commit(map, &problem), &problem);
    assert_null(member_of(map, 4));
    cluster_map_destroy(map);
}

/* By that version nodes notice that they have to ask others, and pass hints on. */
static void each_phase_of_a_move_tells_the_version_that_began_it(void **state) {
    (void)state;
    struct buffer problem = {0};
    struct cluster_map *map = sample_renew(changed(sample_map(4), adding(4)), 4, 7);
    uint64_t filling = cluster_map_contents(map)->version;
    map = sample_step(map, cluster_map_join(map, &problem), &problem);
    const struct map_contents *contents = cluster_map_contents(map);
    assert_true(contents->version > filling && sample_moving(map) > 0);
    for (uint32_t i = 0; i < contents->partition_count; i++) {
        const struct map_partition *partition = &contents->partitions[i];
        bool moves = map_partition_moves(contents, partition);
        assert_int_equal(partition->since == contents->version, moves);
    }
    cluster_map_destroy(map);
}

static void a_leaver_goes_with_its_last_partition_and_never_comes_back(void **state) {
    (void)state;
    struct cluster_map *map = changed(sample_map(5), removing(2));
    assert_int_equal(member_of(map, 2)->standing, STANDING_LEAVING);
    assert_int_equal(partitions_of(map, 2, true), 0);
    map = sample_finish(map);
    assert_null(member_of(map, 2));
    assert_true(cluster_map_is_banned(map, hash64(sample_member(2).name)));
    struct buffer problem = {0};
    struct map_change change = adding(2);
    assert_null(cluster_map_stage(map, &change, &problem));
    buffer_put_u8(&problem, 0);
    assert_non_null(strstr((const char *)problem.data, "its name never comes back"));
    buffer_deinit(&problem);
    cluster_map_destroy(map);
}

static void a_replacement_takes_the_places_of_the_old_member_and_no_others(void **state) {
    (void)state;
    struct cluster_map *map = sample_map(5);
    uint32_t had = partitions_of(map, 1, false);
    map = changed(map, replacing(1, 5));
    assert_int_equal(partitions_of(map, 5, true), had);
    assert_int_equal(sample_moving(map), had);
    cluster_map_destroy(map);
}

static void a_newcomer_that_died_can_be_removed_while_partitions_move(void **state) {
    (void)state;
    struct cluster_map *map = changed(sample_map(4), adding(4));
    map = changed(map, removing(4));
    assert_null(member_of(map, 4));
    assert_int_equal(partitions_of(map, 0, true) + partitions_of(map, 1, true) +
                         partitions_of(map, 2, true) + partitions_of(map, 3, true),
                     SAMPLE_PARTITIONS * 3);
    assert_int_equal(sample_moving(map), 0);
    cluster_map_destroy(map);
}

/* --- other changes ---------------------------------------------------------------------------- */

/* The hand-over waits for a leaver that is only cut off, for all that anybody can tell. */
static void a_leaver_can_be_given_up_while_others_take_over(void **state) {
    (void)state;
    struct buffer problem = {0};
    struct cluster_map *map = changed(sample_map(4), removing(3));
    map = sample_step(map, cluster_map_join(map, &problem), &problem);
    struct map_change change = {.kind = MAP_GIVE_UP, .name = sample_member(3).name};
    uint32_t moving = sample_moving(map);
    map = changed(map, change);
    assert_int_equal(member_of(map, 3)->standing, STANDING_LOST);
    assert_true(cluster_map_contents(map)->is_joint);
    assert_int_equal(sample_moving(map), moving);
    change = adding(5);
    map = sample_stage(map, &change);
    assert_null(cluster_map_commit(map, &problem));
    buffer_deinit(&problem);
    cluster_map_destroy(map);
}

/* Its partitions have to move on, and cannot before the others have taken over. */
static void a_member_that_dies_while_others_take_over_can_be_given_up(void **state) {
    (void)state;
    struct buffer problem = {0};
    struct cluster_map *map = changed(sample_map(5), removing(3));
    map = sample_step(map, cluster_map_join(map, &problem), &problem);
    struct map_change change = {.kind = MAP_GIVE_UP, .name = sample_member(0).name};
    map = changed(map, change);
    assert_int_equal(member_of(map, 0)->standing, STANDING_LOST);
    assert_true(cluster_map_contents(map)->is_joint);
    map = sample_finish(map);
    assert_false(cluster_map_contents(map)->is_joint);
    assert_int_equal(member_of(map, 3)->standing, STANDING_LEAVING); /* it may keep hints for 0 */
    assert_int_equal(partitions_of(map, 3, false), 0);
    assert_true(partitions_of(map, 0, false) > 0);
    assert_int_equal(partitions_of(map, 0, true), 0);
    map = sample_finish(map);
    assert_null(member_of(map, 3));
    assert_null(member_of(map, 0));
    assert_int_equal(sample_moving(map), 0);
    cluster_map_destroy(map);
}

static void a_planned_replacement_has_no_part_in_the_moves_from_a_lost_member(void **state) {
    (void)state;
    struct buffer problem = {0};
    struct cluster_map *map = changed(sample_map(5), removing(3));
    map = sample_step(map, cluster_map_join(map, &problem), &problem);
    map = changed(map, (struct map_change){.kind = MAP_GIVE_UP, .name = sample_member(0).name});
    struct map_change change = {
        .kind = MAP_REPLACE, .name = sample_member(1).name, .member = sample_member(6)};
    map = sample_finish(sample_stage(map, &change));
    assert_int_equal(cluster_map_contents(map)->staged_count, 1);
    assert_int_equal(partitions_of(map, 0, true), 0);
    cluster_map_destroy(map);
}

static void partitions_leave_a_host_that_two_owners_share(void **state) {
    (void)state;
    struct map_change change = {.kind = MAP_PLACE,
                                .name = sample_member(1).name,
                                .member = {.host = sample_member(0).name}};
    struct cluster_map *map = changed(sample_map(5), change);
    assert_true(sample_moving(map) > 0);
    cluster_map_destroy(sample_finish(map));
}

static void more_copies_give_each_partition_more_owners(void **state) {
    (void)state;
    struct cluster_map *map = sample_map(5);
    struct map_change change = {.kind = MAP_KEYSPACE,
                                .keyspace = cluster_map_contents(map)->keyspaces[0]};
    change.keyspace.n = 4;
    map = sample_finish(changed(map, change));
    assert_int_equal(cluster_map_contents(map)->partitions[9].owners.count, 4);
    cluster_map_destroy(map);
}

static void a_change_that_makes_no_sense_is_refused_with_the_reason(void **state) {
    (void)state;
    const struct {
        struct map_change change;
        const char *sentence;
    } refused[] = {
        {adding(1), "member n1: it is a member already"},
        {removing(9), "member n9: it is no member"},
        {removing(0), "member n0: it leaves already"},
        {removing(1), "more than half of the serving members would leave at once"},
        {{.kind = MAP_WEIGHT, .name = bytes_of_text("n1")}, "weight must be from 1 to 64"},
    };
    /* n0 leaves, and of the five that serve, n2 and n3 are to leave by a plan. */
    struct cluster_map *map = changed(sample_map(6), removing(0));
    for (uint32_t leaver = 2; leaver < 4; leaver++) {
        struct map_change change = removing(leaver);
        map = sample_stage(map, &change);
    }
    for (size_t i = 0; i < sizeof refused / sizeof *refused; i++) {
        struct buffer problem = {0};
        assert_null(cluster_map_stage(map, &refused[i].change, &problem));
        buffer_put_u8(&problem, 0);
        if (strstr((const char *)problem.data, refused[i].sentence) == NULL)
            fail_msg("'%s' instead of '%s'", (const char *)problem.data, refused[i].sentence);
        buffer_deinit(&problem);
    }
    cluster_map_destroy(map);
}

static void is_refused(struct cluster_map *next, struct buffer *problem, const char *sentence) {
    assert_null(next);
    buffer_put_u8(problem, 0);
    assert_string_equal((const char *)problem->data, sentence);
    buffer_deinit(problem);
}

static void a_step_whose_time_has_not_come_is_refused(void **state) {
    (void)state;
    struct buffer problem = {0};
    const uint16_t first = 0;
    struct cluster_map *map = sample_map(4);
    is_refused(cluster_map_cancel(map, &problem), &problem, "nothing is planned");
    is_refused(cluster_map_commit(map, &problem), &problem, "nothing is planned");
    is_refused(cluster_map_join(map, &problem), &problem, "no partition waits for that");
    is_refused(cluster_map_finish(map, &first, 1, &problem), &problem, "partition 0 does not move");
    map = sample_renew(changed(map, adding(4)), 4, 7);
    map = sample_step(map, cluster_map_join(map, &problem), &problem);
    is_refused(cluster_map_join(map, &problem), &problem, "no partition waits for that");
    cluster_map_destroy(map);
}

/* Reads of all partitions go by other quorums from one moment on. */
static void promises_do_not_change_before_all_newcomers_are_there(void **state) {
    (void)state;
    struct buffer problem = {0};
    struct cluster_map *map = changed(changed(sample_map(4), adding(4)), adding(5));
    map = changed(
        map, (struct map_change){
                 .kind = MAP_KEYSPACE,
                 .keyspace = {
                     .name = bytes_of_text("default"), .n = 3, .r = 1, .w = 3, .sloppy = true}});
    map = sample_renew(map, 4, 7);
    is_refused(cluster_map_join(map, &problem), &problem,
               "keyspaces change when all newcomers have come");
    map = sample_renew(map, 5, 7);
    map = sample_step(map, cluster_map_join(map, &problem), &problem);
    assert_int_equal(cluster_map_contents(map)->keyspaces[0].w, 2);
    map = sample_finish(map);
    assert_int_equal(cluster_map_contents(map)->keyspaces[0].w, 3);
    cluster_map_destroy(map);
}

static void each_map_names_those_that_it_stems_from(void **state) {
    (void)state;
    struct cluster_map *map = sample_map(3);
    uint64_t digests[2 * MAP_LINEAGE_MAX] = {0};
    for (uint64_t life = 1; life < 2 * MAP_LINEAGE_MAX; life++) {
        const struct map_contents *contents = cluster_map_contents(map);
        for (uint64_t i = 0; i < MAP_LINEAGE_MAX && i + 1 < contents->version; i++)
            assert_int_equal(contents->lineage[i], digests[contents->version - 1 - i]);
        digests[contents->version] = cluster_map_digest(map);
        map = sample_renew(map, 1, life);
    }
    cluster_map_destroy(map);
}

static void a_planned_newcomer_can_become_a_replacement_in_one_change(void **state) {
    (void)state;
    struct map_change addition = adding(4), replacement = replacing(1, 4);
    struct cluster_map *map = sample_stage(sample_map(4), &addition);
    struct buffer problem = {0};
    map = sample_step(map, cluster_map_stage_anew(map, &replacement, &problem), &problem);
    assert_int_equal(cluster_map_contents(map)->staged_count, 1);
    uint32_t share = partitions_of(map, 1, false);
    map = sample_commit(map);
    assert_int_equal(partitions_of(map, 4, true), share);
    assert_int_equal(partitions_of(map, 1, true), 0);
    cluster_map_destroy(map);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_plan_moves_nothing_before_it_is_committed),
        cmocka_unit_test(a_newcomer_serves_after_its_last_move),
        cmocka_unit_test(a_newcomer_that_was_never_there_does_not_vote),
        cmocka_unit_test(partitions_wait_for_a_newcomer_that_is_not_there_yet),
        cmocka_unit_test(what_waits_for_a_newcomer_holds_up_no_other_move),
        cmocka_unit_test(a_newcomer_that_never_came_begins_no_move_in_the_joint_phase),
        cmocka_unit_test(each_phase_of_a_move_tells_the_version_that_began_it),
        cmocka_unit_test(a_leaver_goes_with_its_last_partition_and_never_comes_back),
        cmocka_unit_test(a_replacement_takes_the_places_of_the_old_member_and_no_others),
        cmocka_unit_test(a_newcomer_that_died_can_be_removed_while_partitions_move),
        cmocka_unit_test(a_leaver_can_be_given_up_while_others_take_over),
        cmocka_unit_test(a_member_that_dies_while_others_take_over_can_be_given_up),
        cmocka_unit_test(a_planned_replacement_has_no_part_in_the_moves_from_a_lost_member),
        cmocka_unit_test(partitions_leave_a_host_that_two_owners_share),
        cmocka_unit_test(more_copies_give_each_partition_more_owners),
        cmocka_unit_test(a_change_that_makes_no_sense_is_refused_with_the_reason),
        cmocka_unit_test(a_step_whose_time_has_not_come_is_refused),
        cmocka_unit_test(promises_do_not_change_before_all_newcomers_are_there),
        cmocka_unit_test(each_map_names_those_that_it_stems_from),
        cmocka_unit_test(a_planned_newcomer_can_become_a_replacement_in_one_change),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
