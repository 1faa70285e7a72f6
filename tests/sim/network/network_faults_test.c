#include "tests/sim/support/stage.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { MILLISECOND = 1000, SECOND = 1000000 }; /* in microseconds */

static void a_partition_holds_bytes_until_it_heals(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    uint64_t link = stage_connect(&stage, 0, 1);
    stage_block(&stage, 0, 1, true);
    stage_block(&stage, 1, 0, true);
    stage_send(&stage, 0, 1, "wait");
    stage_send(&stage, 0, 1, "ing");
    stage_send(&stage, 1, link, "too");
    stage_run(&stage, 900 * MILLISECOND);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_BYTES), 0);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_DRAINED), 0);
    stage_block(&stage, 0, 1, false);
    stage_block(&stage, 1, 0, false);
    stage_run(&stage, 3 * SECOND);
    assert_memory_equal(stage.actors[1].stream.data, "waiting", 7);
    assert_memory_equal(stage.actors[0].stream.data, "too", 3);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_DRAINED), 1);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_CLOSED), 0);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_CLOSED), 0);
    stage_close(&stage);
}

static void an_end_whose_bytes_wait_too_long_gives_up_and_the_other_stays_half_open(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    uint64_t link = stage_connect(&stage, 0, 1);
    stage_block(&stage, 0, 1, true);
    stage_block(&stage, 1, 0, true);
    uint64_t begin = stage_microseconds(&stage);
    stage_send(&stage, 0, 1, "never arrives");
    stage_run(&stage, 5 * SECOND);
    assert_int_equal(stage_last(&stage, 0, EVENT_LINK_CLOSED)->at_microseconds, begin + SECOND);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_CLOSED), 0);

    /* Healed, the half-open end learns by a reset as soon as it sends. */
    stage_block(&stage, 0, 1, false);
    stage_block(&stage, 1, 0, false);
    stage_run(&stage, 5 * SECOND);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_CLOSED), 0);
    begin = stage_microseconds(&stage);
    stage_send(&stage, 1, link, "hello?");
    stage_run(&stage, 5 * SECOND);
    assert_int_equal(stage_last(&stage, 1, EVENT_LINK_CLOSED)->at_microseconds,
                     begin + 2 * MILLISECOND);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_BYTES), 0);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_BYTES), 0);
    stage_close(&stage);
}

static void in_a_one_way_partition_the_other_way_works_but_is_not_acknowledged(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    uint64_t link = stage_connect(&stage, 0, 1);
    stage_block(&stage, 1, 0, true);
    stage_send(&stage, 0, 1, "one way");
    stage_run(&stage, 500 * MILLISECOND);
    assert_string_equal(stage_last(&stage, 1, EVENT_LINK_BYTES)->data, "one way");
    stage_send(&stage, 1, link, "answer");
    stage_run(&stage, 450 * MILLISECOND);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_CLOSED), 0);
    stage_run(&stage, SECOND);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_BYTES), 0);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_CLOSED), 1);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_CLOSED), 1);
    stage_close(&stage);
}

static void a_connect_through_a_blocked_direction_times_out(void **state) {
    (void)state;
    for (uint32_t from = 0; from < 2; from++) {
        struct stage stage;
        stage_open(&stage, 1, 2, NULL);
        stage_block(&stage, from, 1 - from, true);
        effects_connect(stage_asks(&stage, 0), (struct link_id){1}, bytes_of_text("n1:7001"));
        stage_act(&stage, 0);
        stage_run(&stage, 999 * MILLISECOND);
        assert_int_equal(stage_count(&stage, 0, EVENT_LINK_CLOSED), 0);
        stage_run(&stage, 3 * MILLISECOND);
        assert_int_equal(stage_count(&stage, 0, EVENT_LINK_CLOSED), 1);
        assert_int_equal(stage_count(&stage, 0, EVENT_LINK_OPENED), 0);
        assert_int_equal(stage_count(&stage, 1, EVENT_LINK_ACCEPTED), from == 0 ? 0 : 1);
        stage_run(&stage, 3 * SECOND);
        stage_close(&stage);
    }
}

static void a_connect_succeeds_when_the_partition_heals_in_time(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    stage_block(&stage, 0, 1, true);
    effects_connect(stage_asks(&stage, 0), (struct link_id){1}, bytes_of_text("n1:7001"));
    stage_act(&stage, 0);
    stage_run(&stage, 900 * MILLISECOND);
    stage_block(&stage, 0, 1, false);
    stage_run(&stage, 3 * SECOND);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_OPENED), 1);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_CLOSED), 0);
    stage_close(&stage);
}

static void peers_of_a_killed_process_hear_of_it_after_its_last_bytes(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    uint64_t link = stage_connect(&stage, 0, 1);
    uint64_t begin = stage_microseconds(&stage);
    stage_send(&stage, 1, link, "famous last words");
    world_crash_host(stage.world, 1, CRASH_KILL);
    stage_run(&stage, 10 * MILLISECOND);
    assert_string_equal(stage_last(&stage, 0, EVENT_LINK_BYTES)->data, "famous last words");
    assert_int_equal(stage_last(&stage, 0, EVENT_LINK_CLOSED)->at_microseconds,
                     begin + MILLISECOND);
    stage_close(&stage);
}

static void peers_of_a_host_without_power_notice_only_by_their_own_bytes(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    (void)stage_connect(&stage, 0, 1);
    world_crash_host(stage.world, 1, CRASH_POWER);
    stage_run(&stage, 60 * SECOND);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_CLOSED), 0);
    uint64_t begin = stage_microseconds(&stage);
    stage_send(&stage, 0, 1, "are you there?");
    stage_run(&stage, 5 * SECOND);
    assert_int_equal(stage_last(&stage, 0, EVENT_LINK_CLOSED)->at_microseconds, begin + SECOND);
    stage_close(&stage);
}

static void a_connect_to_a_host_without_power_waits_for_it_or_for_the_timeout(void **state) {
    (void)state;
    for (uint32_t returns = 0; returns < 2; returns++) {
        struct stage stage;
        stage_open(&stage, 1, 2, NULL);
        world_crash_host(stage.world, 1, CRASH_POWER);
        effects_connect(stage_asks(&stage, 0), (struct link_id){1}, bytes_of_text("n1:7001"));
        stage_act(&stage, 0);
        stage_run(&stage, 900 * MILLISECOND);
        assert_int_equal(stage_count(&stage, 0, EVENT_LINK_CLOSED), 0);
        if (returns == 1)
            world_start_host(stage.world, 1);
        stage_run(&stage, 200 * MILLISECOND);
        assert_int_equal(stage_count(&stage, 0, EVENT_LINK_OPENED), returns);
        assert_int_equal(stage_count(&stage, 0, EVENT_LINK_CLOSED), 1 - returns);
        stage_close(&stage);
    }
}

static void what_had_not_left_a_host_is_gone_with_its_power(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    uint64_t link = stage_connect(&stage, 0, 1);
    world_link(stage.world, 1, 0)->blocked = true;
    world_links_changed(stage.world);
    stage_send(&stage, 1, link, "never heard");
    stage_run(&stage, 10 * MILLISECOND);
    world_crash_host(stage.world, 1, CRASH_POWER);
    world_link(stage.world, 1, 0)->blocked = false;
    world_links_changed(stage.world);
    stage_run(&stage, 5 * SECOND);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_BYTES), 0);
    stage_close(&stage);
}

static void a_restarted_host_answers_old_connections_with_a_reset(void **state) {
    (void)state;
    for (uint32_t sends_first = 0; sends_first < 2; sends_first++) {
        struct stage stage;
        stage_open(&stage, 1, 2, NULL);
        (void)stage_connect(&stage, 0, 1);
        if (sends_first == 1)
            stage_send(&stage, 0, 1, "in flight when the lights go out");
        stage_run(&stage, 500);
        world_crash_host(stage.world, 1, CRASH_POWER);
        stage_forget(&stage, 1);
        stage_run(&stage, 500 * MILLISECOND);
        world_start_host(stage.world, 1);
        uint64_t begin = stage_microseconds(&stage);
        if (sends_first == 0)
            stage_send(&stage, 0, 1, "hello again");
        stage_run(&stage, 5 * SECOND);
        assert_int_equal(stage_last(&stage, 0, EVENT_LINK_CLOSED)->at_microseconds,
                         begin + 2 * MILLISECOND);
        assert_int_equal(stage_count(&stage, 1, EVENT_LINK_BYTES), 0);
        assert_int_equal(stage_count(&stage, 1, EVENT_LINK_CLOSED), 0);
        stage_close(&stage);
    }
}

static void a_kill_that_a_partition_hid_is_answered_with_a_reset_after_it_heals(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    (void)stage_connect(&stage, 0, 1);
    stage_block(&stage, 1, 0, true);
    world_crash_host(stage.world, 1, CRASH_KILL);
    stage_run(&stage, 5 * SECOND);
    stage_block(&stage, 1, 0, false);
    stage_run(&stage, 5 * SECOND);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_CLOSED), 0);
    stage_send(&stage, 0, 1, "anybody?");
    stage_run(&stage, 2 * MILLISECOND);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_CLOSED), 1);
    stage_close(&stage);
}

static void a_cut_closes_both_ends(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 3, NULL);
    (void)stage_connect(&stage, 0, 1);
    (void)stage_connect(&stage, 2, 1);
    stage_send(&stage, 0, 1, "lost");
    world_cut_links(stage.world, 1, 0);
    stage_run(&stage, 5 * SECOND);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_CLOSED), 1);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_CLOSED), 1);
    assert_int_equal(stage_count(&stage, 2, EVENT_LINK_CLOSED), 0);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_BYTES), 0);
    stage_close(&stage);
}

static void a_lost_segment_kills_the_connection_after_the_timeout(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    (void)stage_connect(&stage, 0, 1);
    world_link(stage.world, 0, 1)->loss_per_million = 1000000;
    uint64_t begin = stage_microseconds(&stage);
    stage_send(&stage, 0, 1, "lost");
    stage_send(&stage, 0, 1, "behind it");
    stage_run(&stage, 5 * SECOND);
    for (uint32_t host = 0; host < 2; host++) {
        assert_int_equal(stage_last(&stage, host, EVENT_LINK_CLOSED)->at_microseconds,
                         begin + SECOND);
        assert_int_equal(stage_count(&stage, host, EVENT_LINK_CLOSED), 1);
    }
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_BYTES), 0);
    stage_close(&stage);
}

static void a_flip_changes_one_bit(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    (void)stage_connect(&stage, 0, 1);
    world_link(stage.world, 0, 1)->flip_per_million = 1000000;
    static const char TEXT[] = "sixteen bytes ok";
    stage_send(&stage, 0, 1, TEXT);
    stage_run(&stage, 2 * MILLISECOND);
    int bits = 0;
    assert_int_equal(stage.actors[1].stream.size, sizeof TEXT - 1);
    for (size_t i = 0; i < sizeof TEXT - 1; i++)
        bits += __builtin_popcount((unsigned)(stage.actors[1].stream.data[i] ^ (uint8_t)TEXT[i]));
    assert_int_equal(bits, 1);
    stage_close(&stage);
}

static void a_stall_holds_up_everything_behind_it(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    (void)stage_connect(&stage, 0, 1);
    struct link_settings *link = world_link(stage.world, 0, 1);
    link->stall_per_million = 1000000;
    link->stall = (struct distribution){.kind = DISTRIBUTION_CONSTANT, .low = 50000000};
    uint64_t begin = stage_microseconds(&stage);
    stage_send(&stage, 0, 1, "clogged");
    link->stall_per_million = 0;
    stage_send(&stage, 0, 1, "behind");
    stage_run(&stage, SECOND);
    assert_string_equal(stage_last(&stage, 1, EVENT_LINK_BYTES)->data, "behind");
    assert_int_equal(stage_last(&stage, 1, EVENT_LINK_BYTES)->at_microseconds,
                     begin + 51 * MILLISECOND);
    stage_close(&stage);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_partition_holds_bytes_until_it_heals),
        cmocka_unit_test(an_end_whose_bytes_wait_too_long_gives_up_and_the_other_stays_half_open),
        cmocka_unit_test(in_a_one_way_partition_the_other_way_works_but_is_not_acknowledged),
        cmocka_unit_test(a_connect_through_a_blocked_direction_times_out),
        cmocka_unit_test(a_connect_succeeds_when_the_partition_heals_in_time),
        cmocka_unit_test(peers_of_a_killed_process_hear_of_it_after_its_last_bytes),
        cmocka_unit_test(peers_of_a_host_without_power_notice_only_by_their_own_bytes),
        cmocka_unit_test(a_connect_to_a_host_without_power_waits_for_it_or_for_the_timeout),
        cmocka_unit_test(what_had_not_left_a_host_is_gone_with_its_power),
        cmocka_unit_test(a_restarted_host_answers_old_connections_with_a_reset),
        cmocka_unit_test(a_kill_that_a_partition_hid_is_answered_with_a_reset_after_it_heals),
        cmocka_unit_test(a_cut_closes_both_ends),
        cmocka_unit_test(a_lost_segment_kills_the_connection_after_the_timeout),
        cmocka_unit_test(a_flip_changes_one_bit),
        cmocka_unit_test(a_stall_holds_up_everything_behind_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
