/* DPROBE: what a node measures for others. */
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static struct small_cluster *create(void) {
    struct small_cluster_options options = {.nodes = 4, .n = 3, .r = 2, .w = 2};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}

/* Of a reply such as "[b, :200100, d, :200300]". */
static uint32_t members_in(const char *reply) {
    uint32_t words = 0;
    for (; *reply != 0; reply++)
        words += *reply == ' ' || (*reply == '[' && reply[1] != ']');
    return words / 2;
}

static void as_many_members_are_asked_as_a_write_is_sent_to(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    for (uint32_t i = 0; i < 8; i++)
        assert_int_equal(members_in(small_cluster_ask(cluster, 0, "DPROBE", "PEERS", NULL)), 2);
    small_cluster_destroy(cluster);
}

static void a_write_is_in_the_log_before_it_is_synced(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    const char *reply = small_cluster_ask(cluster, 0, "DPROBE", "DISK", NULL);
    long written, synced;
    assert_int_equal(sscanf(reply, "[written, :%ld, synced, :%ld]", &written, &synced), 2);
    assert_true(written <= synced);
    small_cluster_destroy(cluster);
}

static void a_member_that_gives_no_answer_is_left_out(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    small_cluster_cut(cluster, 0, 1);
    small_cluster_cut(cluster, 0, 2);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_true(members_in(small_cluster_ask(cluster, 0, "DPROBE", "PEERS", NULL)) <= 1);
    small_cluster_run(cluster, duration_of_seconds(10));
    assert_int_equal(members_in(small_cluster_ask(cluster, 0, "DPROBE", "PEERS", NULL)), 1);
    small_cluster_destroy(cluster);
}

static void members_take_equal_turns_also_behind_one_that_is_down(void **state) {
    (void)state;
    struct small_cluster *cluster =
        small_cluster_create(&(struct small_cluster_options){.nodes = 4, .n = 2, .r = 1, .w = 1});
    small_cluster_start_all(cluster);
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_seconds(10));
    char last = 0;
    for (uint32_t i = 0; i < 4; i++) {
        char asked = small_cluster_ask(cluster, 0, "DPROBE", "PEERS", NULL)[2]; /* "[n2, ..." */
        assert_int_not_equal(asked, last);
        last = asked;
    }
    small_cluster_destroy(cluster);
}

/* Else what delays one would never be measured by the next. */
static void a_probe_waits_for_no_other(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    small_cluster_hold_disk(cluster, 0, true);
    struct link_id link = small_cluster_open(cluster, 0, LINK_CLIENT);
    small_cluster_send_raw(cluster, 0, link, bytes_of_text("DPROBE DISK\r\n"));
    small_cluster_run(cluster, duration_of_milliseconds(1));
    const char *reply = small_cluster_ask(cluster, 0, "DPROBE", "PEERS", NULL);
    assert_int_equal(reply[0], '['); /* and no refusal */
    assert_int_equal(members_in(reply), 2);
    small_cluster_hold_disk(cluster, 0, false);
    small_cluster_destroy(cluster);
}

static void anything_else_is_refused(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    assert_int_equal(small_cluster_ask(cluster, 0, "DPROBE", "MOON", NULL)[0], '-');
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(as_many_members_are_asked_as_a_write_is_sent_to),
        cmocka_unit_test(a_write_is_in_the_log_before_it_is_synced),
        cmocka_unit_test(a_member_that_gives_no_answer_is_left_out),
        cmocka_unit_test(members_take_equal_turns_also_behind_one_that_is_down),
        cmocka_unit_test(a_probe_waits_for_no_other),
        cmocka_unit_test(anything_else_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
