/* A move waits for members that are down exactly where the quorums need them. */
#include "engine/cluster/move_quorum.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

/* One partition moves. Its owners are the first members; any of the five may be a dead leaver. */
static void a_dead_leaver_is_awaited_where_the_quorums_ask_for_it(void **state) {
    (void)state;
    static const struct {
        uint8_t owners, n, r, w;
        bool is_sloppy, is_joint;
        bool is_down[5];
        const char *why; /* of the first that is down; null: it is passed over */
    } CASES[] = {
        {3, 3, 2, 2, true, false, {1}, NULL},
        {3, 3, 1, 2, true, false, {1}, NULL},
        {3, 3, 1, 1, false, false, {1}, "keyspace carts has w = 1"},
        {3, 3, 1, 1, false, true, {1}, NULL},
        {3, 1, 1, 1, false, false, {0, 0, 1}, "keyspace carts has w = 1"},
        {3, 3, 1, 3, false, false, {1}, "keyspace carts has r = 1"},
        {3, 3, 1, 3, false, true, {1}, "keyspace carts has r = 1"},
        {3, 2, 1, 2, false, false, {0, 0, 1}, NULL},
        {3, 3, 2, 2, false, false, {1, 1}, "keyspace carts has w = 2"},
        {3, 3, 2, 2, false, false, {1, 0, 0, 1}, NULL},
        {3, 3, 2, 2, true, false, {1, 0, 0, 1}, "keyspace carts has w = 2"},
        {3, 3, 2, 2, true, false, {0, 0, 0, 1}, "it may keep the only hints"},
        {1, 3, 2, 2, false, false, {1}, "all owners"},
    };
    for (size_t i = 0; i < sizeof CASES / sizeof *CASES; i++) {
        struct map_member members[5] = {0};
        uint32_t first = 0;
        while (!CASES[i].is_down[first])
            first++;
        for (uint32_t j = 0; j < 5; j++)
            members[j].standing = CASES[i].is_down[j] ? STANDING_LEAVING : STANDING_SERVING;
        struct map_partition partition = {.owners = {{0, 1, 2}, CASES[i].owners}, .next = {{4}, 1}};
        struct keyspace_config keyspace = {.name = bytes_of_text("carts"),
                                           .n = CASES[i].n,
                                           .r = CASES[i].r,
                                           .w = CASES[i].w,
                                           .sloppy = CASES[i].is_sloppy};
        struct map_contents map = {.is_joint = CASES[i].is_joint,
                                   .members = members,
                                   .member_count = 5,
                                   .partitions = &partition,
                                   .partition_count = 1,
                                   .keyspaces = &keyspace,
                                   .keyspace_count = 1};
        struct buffer why = {0};
        struct move_wait wait = move_quorum_forecast(&map, CASES[i].is_down, first);
        move_quorum_explain(&wait, &why);
        if ((wait.reason != MOVE_GOES_ON) != (CASES[i].why != NULL))
            fail_msg("case %zu is judged wrongly", i);
        if (CASES[i].why != NULL)
            assert_memory_equal(why.data, CASES[i].why, strlen(CASES[i].why));
        buffer_deinit(&why);
    }
}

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
    fixture.states[0] = (struct move_member){.is_down = true};
    assert_waits(&fixture, MOVE_NEEDS_READS, 0);
}

static void a_member_that_was_given_up_holds_up_nothing(void **state) {
    (void)state;
    struct fixture fixture;
    begin(&fixture, 3, 1);
    fixture.states[0] = (struct move_member){.is_down = true};
    assert_waits(&fixture, MOVE_NEEDS_WRITES, 0);
    fixture.members[0].standing = STANDING_LOST;
    assert_waits(&fixture, MOVE_GOES_ON, 0);
}

static void the_forecast_covers_partitions_that_wait_for_a_joining_node(void **state) {
    (void)state;
    struct fixture fixture;
    begin(&fixture, 1, 3);
    fixture.members[3].standing = STANDING_JOINING;
    const bool is_down[MEMBERS] = {true};
    assert_int_equal(move_quorum_forecast(&fixture.map, is_down, 0).reason, MOVE_NEEDS_READS);
}

/* Else the operator would give up a node, and its data, where starting the other one is enough. */
static void the_forecast_blames_no_leaver_for_a_member_that_must_return_anyway(void **state) {
    (void)state;
    struct fixture fixture;
    begin(&fixture, 2, 2);
    const bool is_down[MEMBERS] = {true, true};
    assert_int_equal(move_quorum_forecast(&fixture.map, is_down, 0).reason, MOVE_GOES_ON);
    assert_int_equal(move_quorum_forecast(&fixture.map, is_down, 1).reason, MOVE_NEEDS_MEMBER);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_dead_leaver_is_awaited_where_the_quorums_ask_for_it),
        cmocka_unit_test(streaming_needs_all_that_stay_and_the_joint_phase_only_their_map),
        cmocka_unit_test(a_member_that_was_given_up_holds_up_nothing),
        cmocka_unit_test(the_forecast_covers_partitions_that_wait_for_a_joining_node),
        cmocka_unit_test(the_forecast_blames_no_leaver_for_a_member_that_must_return_anyway),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
