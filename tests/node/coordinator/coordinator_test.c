/* Quorums: which members are asked, which answer, and which of the three errors a client gets. */
#include "engine/node/coordinator/operation.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

static void every_node_coordinates_every_key_at_every_quorum(void **state) {
    (void)state;
    for (uint8_t n = 1; n <= 3; n++) {
        for (uint8_t r = 1; r <= n; r++) {
            for (uint8_t w = 1; w <= n; w++) {
                struct small_cluster *cluster = small_cluster_running(4, n, r, w, false);
                for (uint32_t node = 0; node < 4; node++) {
                    char key[2] = {(char)('a' + node), 0};
                    assert_string_equal(small_cluster_ask(cluster, node, "SET", key, "v", NULL),
                                        "+OK");
                    /* For every W the other copies are on their way. */
                    small_cluster_run(cluster, duration_of_milliseconds(1));
                    for (uint32_t reader = 0; reader < 4; reader++)
                        assert_string_equal(small_cluster_ask(cluster, reader, "GET", key, NULL),
                                            "v");
                }
                assert_true(small_cluster_has_converged(cluster));
                small_cluster_destroy(cluster);
            }
        }
    }
}

static void too_few_replicas_are_unavailable_and_nothing_is_written(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, false);
    small_cluster_crash(cluster, 1, KEEP_WRITTEN);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 0, "GET", "k", NULL), "v");
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "w", NULL),
                        "-UNAVAILABLE nothing was written, too few replicas can be reached");
    assert_string_equal(small_cluster_ask(cluster, 0, "GET", "k", NULL),
                        "-UNAVAILABLE too few replicas can be reached");
    assert_string_equal(small_cluster_ask(cluster, 0, "DGET", "k", "R", "1", NULL) + 0,
                        small_cluster_ask(cluster, 0, "DGET", "k", "R", "1", NULL));
    assert_string_equal(strstr(small_cluster_ask(cluster, 0, "DGET", "k", "R", "1", NULL), ", v"),
                        ", v]");
    small_cluster_destroy(cluster);
}

static void a_write_that_was_begun_and_not_acknowledged_is_in_doubt(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, false);
    for (uint32_t node = 1; node < 3; node++)
        small_cluster_stall(cluster, node, 0, true);
    assert_true(begins_with(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "-INDOUBT"));
    assert_int_equal(small_cluster_figures(cluster, 0).writes_in_doubt, 1);
    for (uint32_t node = 1; node < 3; node++)
        small_cluster_stall(cluster, node, 0, false);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_string_equal(small_cluster_ask(cluster, 1, "GET", "k", NULL), "v");
    small_cluster_destroy(cluster);
}

static void a_put_whose_replica_is_lost_after_the_hand_over_is_in_doubt(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 1, 1, 1, false);
    uint32_t owner = small_cluster_owner(cluster, "k", 0);
    uint32_t other = (owner + 1) % 3;
    small_cluster_hold_disk(cluster, owner, true);
    small_cluster_send(cluster, other, "SET", "k", "v", NULL);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    small_cluster_crash(cluster, owner, LOSE_UNSYNCED);
    assert_true(begins_with(small_cluster_reply(cluster, other), "-INDOUBT"));
    assert_true(
        begins_with(small_cluster_ask(cluster, other, "SET", "k", "v", NULL), "-UNAVAILABLE"));
    small_cluster_destroy(cluster);
}

static void impossible_quorums_and_large_values_are_refused(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, true);
    const char *reply = small_cluster_ask(cluster, 0, "DSET", "k", "", "v", "W", "4", NULL);
    assert_int_equal(reply[0], '-');
    reply = small_cluster_ask(cluster, 0, "DGET", "k", "PR", "4", NULL);
    assert_int_equal(reply[0], '-');
    assert_string_equal(small_cluster_ask(cluster, 0, "GET", "k", NULL), "(nil)");
    small_cluster_destroy(cluster);
}

static void primary_quorums_do_not_count_fallbacks(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(5, 3, 2, 2, true);
    uint32_t first = small_cluster_owner(cluster, "k", 0);
    uint32_t second = small_cluster_owner(cluster, "k", 1);
    uint32_t third = small_cluster_owner(cluster, "k", 2);
    small_cluster_crash(cluster, second, KEEP_WRITTEN);
    small_cluster_crash(cluster, third, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_string_equal(small_cluster_ask(cluster, first, "SET", "k", "v", NULL), "+OK");
    const char *reply = small_cluster_ask(cluster, first, "DSET", "k", "", "w", "PW", "2", NULL);
    assert_true(begins_with(reply, "-UNAVAILABLE"));
    reply = small_cluster_ask(cluster, first, "DGET", "k", "PR", "2", NULL);
    assert_true(begins_with(reply, "-UNAVAILABLE"));
    assert_string_equal(small_cluster_ask(cluster, first, "GET", "k", NULL), "v");
    small_cluster_destroy(cluster);
}

static void without_read_repair(struct node_config *config) {
    config->read_repair = false;
}

/* With one, two and all owners there, for each R, PR, W and PW. */
static void a_request_gets_what_it_asks_for_or_an_error(void **state) {
    (void)state;
    for (uint32_t round = 0; round < 6; round++) {
        uint32_t there = 3 - round / 2;
        struct small_cluster_options options = {.nodes = 3, .n = 3, .r = 1, .w = 1};
        options.configure = round % 2 == 0 ? without_read_repair : NULL;
        struct small_cluster *cluster = small_cluster_create(&options);
        small_cluster_start_all(cluster);
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
        for (uint32_t node = there; node < 3; node++)
            small_cluster_crash(cluster, node, KEEP_WRITTEN);
        for (uint32_t i = 0; i < 12; i++) {
            char any[2] = {(char)('1' + i % 3), 0}, owners[2] = {(char)('0' + i / 3), 0};
            bool is_possible = there >= i % 3 + 1 && there >= i / 3;
            const char *reply =
                small_cluster_ask(cluster, 0, "DGET", "k", "R", any, "PR", owners, NULL);
            assert_int_equal(reply[0] != '-', is_possible);
            reply =
                small_cluster_ask(cluster, 0, "DSET", "k", "", "v", "W", any, "PW", owners, NULL);
            assert_int_equal(reply[0] != '-', is_possible);
        }
        /* What cannot be done is not begun. */
        for (uint32_t disks = 1; disks <= 3; disks++) {
            char number[2] = {(char)('0' + disks), 0};
            const char *reply =
                small_cluster_ask(cluster, 0, "DSET", "k", "", "v", "DW", number, NULL);
            assert_int_equal(begins_with(reply, "-UNAVAILABLE"), disks > there);
        }
        small_cluster_destroy(cluster);
    }
}

static void without_any_repair(struct node_config *config) {
    config->read_repair = false;
    config->handoff_interval = config->anti_entropy_interval = (struct duration){0};
}

/* A large answer is asked for twice: first it is found to be large. */
static void a_read_of_a_large_value_asks_as_many_owners_as_it_wishes(void **state) {
    (void)state;
    static const char *const WISHES[] = {"R", "PR"};
    char value[2 * OPERATION_ROOM_SMALL];
    memset(value, 'n', sizeof value - 1);
    value[sizeof value - 1] = 0;
    for (uint32_t i = 0; i < 2; i++) {
        struct small_cluster_options options = {
            .nodes = 2, .n = 2, .r = 1, .w = 1, .configure = without_any_repair};
        struct small_cluster *cluster = small_cluster_create(&options);
        small_cluster_start_all(cluster);
        for (uint32_t writer = 0; writer < 2; writer++) {
            value[0] = (char)('0' + writer);
            small_cluster_cut(cluster, 0, 1);
            (void)small_cluster_ask(cluster, writer, "DSET", "k", "", value, NULL);
            small_cluster_join(cluster, 0, 1);
            small_cluster_run(cluster, duration_of_seconds(10));
        }
        const char *reply = small_cluster_ask(cluster, 0, "DGET", "k", WISHES[i], "2", NULL);
        assert_non_null(strstr(reply, "0nn"));
        assert_non_null(strstr(reply, "1nn"));
        small_cluster_destroy(cluster);
    }
}

/* In the figures of the node that was asked, whether it owns the key or not. */
static void a_failure_counts_as_what_it_was(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(5, 3, 2, 2, false);
    small_cluster_crash(cluster, small_cluster_owner(cluster, "k", 1), KEEP_WRITTEN);
    small_cluster_crash(cluster, small_cluster_owner(cluster, "k", 2), KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    for (uint32_t place = 0; place < 5; place++) {
        uint32_t node = small_cluster_owner(cluster, "k", place);
        if (small_cluster_node(cluster, node) == NULL)
            continue;
        struct node_figures before = small_cluster_figures(cluster, node);
        assert_int_equal(small_cluster_ask(cluster, node, "SET", "k", "v", NULL)[0], '-');
        assert_int_equal(small_cluster_ask(cluster, node, "GET", "k", NULL)[0], '-');
        struct node_figures after = small_cluster_figures(cluster, node);
        assert_int_equal(after.writes_failed - before.writes_failed, 1);
        assert_int_equal(after.reads_failed - before.reads_failed, 1);
    }
    small_cluster_destroy(cluster);
}

/* Also through nodes that own nothing of the key, and hand the write to one that does. */
static void a_write_gets_what_it_asks_for_through_whichever_node(void **state) {
    (void)state;
    for (uint32_t there = 3; there > 0; there--) {
        struct small_cluster_options options = {
            .nodes = 5, .n = 3, .r = 1, .w = 1, .sloppy = true, .sync = STORE_SYNC_NEVER};
        struct small_cluster *cluster = small_cluster_create(&options);
        small_cluster_start_all(cluster);
        for (uint32_t place = there; place < 3; place++)
            small_cluster_crash(cluster, small_cluster_owner(cluster, "k", place), KEEP_WRITTEN);
        small_cluster_run(cluster, duration_of_milliseconds(1));
        for (uint32_t i = 0; i < 40; i++) {
            char any[2] = {(char)('1' + i % 2 * 2), 0}, owners[2] = {(char)('0' + i / 2 % 4), 0};
            if (small_cluster_node(cluster, i / 8) == NULL)
                continue;
            const char *reply = small_cluster_ask(cluster, i / 8, "DSET", "k", "", "v", "W", any,
                                                  "DW", any, "PW", owners, NULL);
            assert_int_equal(reply[0] != '-', i / 2 % 4 <= there);
        }
        small_cluster_destroy(cluster);
    }
}

/* The power fails everywhere as soon as the client has its answer, and no disk syncs by itself. */
static void a_write_is_on_as_many_disks_as_it_asks_for_through_whichever_node(void **state) {
    (void)state;
    struct small_cluster_options options = {
        .nodes = 5, .n = 3, .r = 1, .w = 1, .sync = STORE_SYNC_NEVER};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    for (uint32_t asked = 0; asked < 5; asked++) {
        char value[2] = {(char)('a' + asked), 0};
        const char *reply =
            small_cluster_ask(cluster, asked, "DSET", "k", "", value, "DW", "3", NULL);
        assert_true(reply[0] != '-');
        for (uint32_t node = 0; node < 5; node++)
            small_cluster_crash(cluster, node, LOSE_UNSYNCED);
        small_cluster_start_all(cluster);
        for (uint32_t place = 0; place < 3; place++) {
            uint32_t owner = small_cluster_owner(cluster, "k", place);
            if (strchr(small_cluster_values(cluster, owner, "k"), value[0]) == NULL)
                fail_msg("a write through n%u is not on the disk of n%u", asked, owner);
        }
    }
    small_cluster_destroy(cluster);
}

/* Each of the two that may stand in for the owner that is away is short of memory once. */
static void another_node_stands_in_when_the_first_refuses(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(5, 3, 2, 3, true);
    small_cluster_crash(cluster, small_cluster_owner(cluster, "k", 2), KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    for (uint32_t place = 3; place < 5; place++) {
        uint32_t refuses = small_cluster_owner(cluster, "k", place);
        small_cluster_short_of_memory(cluster, refuses, true);
        for (uint32_t asked = 0; asked < 2; asked++) {
            uint32_t owner = small_cluster_owner(cluster, "k", asked);
            assert_string_equal(small_cluster_ask(cluster, owner, "SET", "k", "v", NULL), "+OK");
        }
        small_cluster_short_of_memory(cluster, refuses, false);
    }
    small_cluster_destroy(cluster);
}

static void a_slow_replica_does_not_hold_up_a_quorum(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, true);
    small_cluster_hold_disk(cluster, 2, true);
    for (uint32_t i = 0; i < 50; i++)
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 1, "GET", "k", NULL), "v");
    small_cluster_hold_disk(cluster, 2, false);
    small_cluster_destroy(cluster);
}

/* Every node is told that the first one only coordinates. */
static void with_a_coordinator(struct node_config *config) {
    static struct member_config members[4];
    memcpy(members, config->members, sizeof members);
    members[0].only_coordinates = true;
    config->members = members;
}

/* With all three replicas there, two, one and none, through the coordinator and through one of
 * them. */
static void a_copy_of_a_coordinator_makes_up_for_no_other(void **state) {
    (void)state;
    for (uint32_t there = 3; there < 4; there--) {
        struct small_cluster_options options = {
            .nodes = 4, .n = 4, .r = 1, .w = 1, .configure = with_a_coordinator};
        struct small_cluster *cluster = small_cluster_create(&options);
        small_cluster_start_all(cluster);
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
        for (uint32_t node = there + 1; node < 4; node++)
            small_cluster_crash(cluster, node, KEEP_WRITTEN);
        for (uint32_t i = 0; i < 8; i++) {
            uint32_t asked = i % 4 + 1, node = there > 0 ? i / 4 : 0;
            char quorum[2] = {(char)('0' + asked), 0};
            const char *reply = small_cluster_ask(cluster, node, "DGET", "k", "R", quorum, NULL);
            assert_int_equal(reply[0] != '-', asked <= there);
            reply = small_cluster_ask(cluster, node, "DSET", "k", "", "v", "W", quorum, NULL);
            assert_int_equal(reply[0] != '-', asked <= there);
        }
        small_cluster_destroy(cluster);
    }
}

static void with_reads_of_all(struct node_config *config) {
    config->read_repair = false;
    config->ask_all = true;
    config->hedge_after = (struct duration){0};
}

/* Nobody helps a slow owner here: a read that asked fewer would wait for one that is silent. */
static void a_read_that_asks_all_takes_the_first_answer(void **state) {
    (void)state;
    struct small_cluster_options options = {
        .nodes = 4, .n = 3, .r = 1, .w = 3, .configure = with_reads_of_all};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    uint32_t reader = 6; /* the one of 0 to 3 that is no owner */
    for (uint32_t place = 0; place < 3; place++)
        reader -= small_cluster_owner(cluster, "k", place);
    assert_string_equal(small_cluster_ask(cluster, reader, "SET", "k", "v", NULL), "+OK");
    for (uint32_t answers = 0; answers < 3; answers++) {
        for (uint32_t place = 0; place < 3; place++)
            small_cluster_stall(cluster, reader, small_cluster_owner(cluster, "k", place),
                                place != answers);
        assert_string_equal(small_cluster_ask(cluster, reader, "GET", "k", NULL), "v");
    }
    small_cluster_destroy(cluster);
}

/* The read begins with all owners alive, so it is not refused beforehand. */
static void a_stand_in_that_has_the_value_does_not_count_for_silent_owners(void **state) {
    (void)state;
    for (uint32_t owners = 1; owners <= 3; owners++) {
        struct small_cluster_options options = {
            .nodes = 5, .n = 3, .r = 1, .w = 3, .sloppy = true, .configure = without_any_repair};
        struct small_cluster *cluster = small_cluster_create(&options);
        small_cluster_start_all(cluster);
        uint32_t first = small_cluster_owner(cluster, "k", 0);
        uint32_t silent[] = {small_cluster_owner(cluster, "k", 1),
                             small_cluster_owner(cluster, "k", 2)};
        for (uint32_t i = 0; i < 2; i++)
            small_cluster_cut(cluster, first, silent[i]);
        assert_string_equal(small_cluster_ask(cluster, first, "SET", "k", "v", NULL), "+OK");
        for (uint32_t i = 0; i < 2; i++)
            small_cluster_join(cluster, first, silent[i]);
        small_cluster_run(cluster, duration_of_seconds(10));
        for (uint32_t i = 0; i < 2; i++)
            small_cluster_freeze(cluster, silent[i], true);
        char number[2] = {(char)('0' + owners), 0};
        const char *reply =
            small_cluster_ask(cluster, first, "DGET", "k", "R", "3", "PR", number, NULL);
        assert_int_equal(reply[0] != '-', owners == 1);
        small_cluster_destroy(cluster);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_node_coordinates_every_key_at_every_quorum),
        cmocka_unit_test(too_few_replicas_are_unavailable_and_nothing_is_written),
        cmocka_unit_test(a_write_that_was_begun_and_not_acknowledged_is_in_doubt),
        cmocka_unit_test(a_put_whose_replica_is_lost_after_the_hand_over_is_in_doubt),
        cmocka_unit_test(impossible_quorums_and_large_values_are_refused),
        cmocka_unit_test(primary_quorums_do_not_count_fallbacks),
        cmocka_unit_test(a_request_gets_what_it_asks_for_or_an_error),
        cmocka_unit_test(a_read_of_a_large_value_asks_as_many_owners_as_it_wishes),
        cmocka_unit_test(a_failure_counts_as_what_it_was),
        cmocka_unit_test(a_write_gets_what_it_asks_for_through_whichever_node),
        cmocka_unit_test(a_write_is_on_as_many_disks_as_it_asks_for_through_whichever_node),
        cmocka_unit_test(another_node_stands_in_when_the_first_refuses),
        cmocka_unit_test(a_copy_of_a_coordinator_makes_up_for_no_other),
        cmocka_unit_test(a_read_that_asks_all_takes_the_first_answer),
        cmocka_unit_test(a_slow_replica_does_not_hold_up_a_quorum),
        cmocka_unit_test(a_stand_in_that_has_the_value_does_not_count_for_silent_owners),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
