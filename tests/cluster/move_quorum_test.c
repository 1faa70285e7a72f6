/* A move waits for every leaving node, and for others that are down where the quorums need them. */
#include "engine/cluster/move_quorum.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { MEMBERS = 5 };

/* One partition moves from members 0, 1 and 2 to 1, 2 and 3. Member 0 leaves. All are ready. */
struct fixture {
    struct map_member members[MEMBERS];
    struct move_member states[MEMBERS];
    struct map_partition partition;
    struct keyspace_config keyspace;
    struct map_contents map;
};

static void begin(struct fixture *fixture, uint8_t r, uint8_t w) {
    *fixture = (struct fixture){.partition = {.owners = {{0, 1, 2}, 3}, .next = {{1, 2, 3}, 3}},
                                .keyspace = {.n = 3, .r = r, .w = w},
                                .map = {.members = fixture->members,
                                        .member_count = MEMBERS,
                                        .partitions = &fixture->partition,
                                        .partition_count = 1,
                                        .keyspaces = &fixture->keyspace,
                                        .keyspace_count = 1}};
    for (uint32_t i = 0; i < MEMBERS; i++) {
        fixture->members[i].standing = i == 0 ? STANDING_LEAVING : STANDING_SERVING;
        fixture->states[i] = (struct move_member){.has_map = true, .is_ready = true};
    }
}

static void assert_waits(const struct fixture *fixture, enum move_reason reason, uint32_t member) {
    struct move_wait wait = move_quorum_check(&fixture->map, fixture->states);
    assert_int_equal(wait.reason, reason);
    assert_true(reason == MOVE_GOES_ON || wait.member == member);
}

static void streaming_needs_all_that_stay_and_the_joint_phase_only_their_map(void **state) {
    (void)state;
    struct fixture fixture;
    begin(&fixture, 2, 2);
    assert_waits(&fixture, MOVE_GOES_ON, 0);
    fixture.states[3].is_ready = false;
    assert_waits(&fixture, MOVE_NEEDS_READY, 3);
    fixture.states[2] = (struct move_member){.is_down = true};
    assert_waits(&fixture, MOVE_NEEDS_MAP, 2);
    fixture.map.is_joint = true;
    assert_waits(&fixture, MOVE_GOES_ON, 0);
    fixture.states[1] = (struct move_member){.is_down = true};
    assert_waits(&fixture, MOVE_NEEDS_READS, 1);
}

static void the_joint_phase_needs_all_members_if_consensus_ends(void **state) {
    (void)state;
    struct fixture fixture;
    begin(&fixture, 2, 2);
    fixture.keyspace.linearizable = fixture.map.is_joint = true;
    struct keyspace_config next = fixture.keyspace;
    fixture.map.next_keyspaces = &next;
    fixture.map.next_keyspace_count = 1;
    fixture.states[2].is_ready = false;
    assert_waits(&fixture, MOVE_GOES_ON, 0);
    next.linearizable = false;
    assert_waits(&fixture, MOVE_NEEDS_READY, 2);
    fixture.states[2] = (struct move_member){.is_down = true};
    assert_waits(&fixture, MOVE_NEEDS_MAP, 2);
    bool is_down[MEMBERS] = {[2] = true};
    assert_int_equal(move_quorum_forecast(&fixture.map, is_down, 2).reason, MOVE_NEEDS_MEMBER);
    fixture.members[2].standing = STANDING_LOST;
    assert_waits(&fixture, MOVE_GOES_ON, 0);
}

static void a_leaver_that_is_down_holds_up_both_phases_until_it_is_given_up(void **state) {
    (void)state;
    for (int is_joint = 0; is_joint <= 1; is_joint++) {
        struct fixture fixture;
        begin(&fixture, 2, 2);
        fixture.map.is_joint = is_joint;
        fixture.states[0] = (struct move_member){.is_down = true};
        assert_waits(&fixture, MOVE_NEEDS_MAP, 0);
        fixture.states[0].has_map = true;
        assert_waits(&fixture, MOVE_NEEDS_READY, 0);
        fixture.members[0].standing = STANDING_LOST;
        assert_waits(&fixture, MOVE_GOES_ON, 0);
    }
}

/* It may only be cut off, and answer reads together with the other one. */
static void a_member_that_is_given_up_counts_among_those_without_the_map(void **state) {
    (void)state;
    struct fixture fixture;
    begin(&fixture, 2, 2);
    fixture.map.is_joint = true;
    fixture.members[0].standing = STANDING_LOST;
    fixture.states[0] = fixture.states[1] = (struct move_member){.is_down = true};
    assert_waits(&fixture, MOVE_NEEDS_READS, 1);
    const bool is_down[MEMBERS] = {false, true};
    assert_int_equal(move_quorum_forecast(&fixture.map, is_down, 1).reason, MOVE_NEEDS_READS);
}

static void the_forecast_names_leavers_always_and_others_while_they_are_needed(void **state) {
    (void)state;
    struct fixture fixture;
    begin(&fixture, 2, 2);
    const bool is_down[MEMBERS] = {true, false, false, true};
    assert_int_equal(move_quorum_forecast(&fixture.map, is_down, 0).reason, MOVE_NEEDS_LEAVER);
    assert_int_equal(move_quorum_forecast(&fixture.map, is_down, 3).reason, MOVE_NEEDS_MEMBER);
    fixture.map.is_joint = true;
    assert_int_equal(move_quorum_forecast(&fixture.map, is_down, 0).reason, MOVE_NEEDS_LEAVER);
    assert_int_equal(move_quorum_forecast(&fixture.map, is_down, 3).reason, MOVE_GOES_ON);
}

static void a_wait_for_a_quorum_names_its_keyspace_and_the_danger(void **state) {
    (void)state;
    struct keyspace_config keyspace = {.name = bytes_of_text("carts"), .n = 3, .r = 2, .w = 1};
    struct buffer text = {0};
    move_quorum_explain(&(struct move_wait){.reason = MOVE_NEEDS_WRITES, .keyspace = &keyspace},
                        &text);
    buffer_put_u8(&text, 0);
    assert_string_equal((const char *)text.data,
                        "keyspace carts has w = 1, so it may have all copies of a write");
    buffer_deinit(&text);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(streaming_needs_all_that_stay_and_the_joint_phase_only_their_map),
        cmocka_unit_test(the_joint_phase_needs_all_members_if_consensus_ends),
        cmocka_unit_test(a_leaver_that_is_down_holds_up_both_phases_until_it_is_given_up),
        cmocka_unit_test(a_member_that_is_given_up_counts_among_those_without_the_map),
        cmocka_unit_test(the_forecast_names_leavers_always_and_others_while_they_are_needed),
        cmocka_unit_test(a_wait_for_a_quorum_names_its_keyspace_and_the_danger),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
