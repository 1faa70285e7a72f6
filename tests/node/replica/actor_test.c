/* A key's vector stays as short as the number of its replicas, however often processes end; and no
 * dot is given twice. */
#include "engine/node/replica/replica.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static struct small_cluster *create(uint32_t nodes) {
    struct small_cluster_options options = {
        .nodes = nodes, .n = 3, .r = 2, .w = 2, .sloppy = true, .sync = STORE_SYNC_INTERVAL};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}

static void restart(struct small_cluster *cluster, uint32_t node, enum crash_mode mode) {
    small_cluster_crash(cluster, node, mode);
    small_cluster_start(cluster, node);
    for (uint32_t other = 0; other < 3; other++) {
        for (uint32_t i = 0; i < 100 && other != node; i++) {
            if (small_cluster_believes_in(cluster, other, node) &&
                small_cluster_believes_in(cluster, node, other))
                break;
            small_cluster_run(cluster, duration_of_milliseconds(100));
        }
    }
}

static void write_hot_key(struct small_cluster *cluster, uint32_t node, uint32_t number) {
    char value[16];
    (void)snprintf(value, sizeof value, "%u", number);
    if (number % 2 == 0) {
        assert_string_equal(small_cluster_ask(cluster, node, "SET", "hot", value, NULL), "+OK");
    } else {
        const char *context = small_cluster_context(cluster, node, "hot");
        assert_true(small_cluster_ask(cluster, node, "DSET", "hot", context, value, NULL)[0] !=
                    '-');
    }
    assert_string_equal(small_cluster_ask(cluster, (node + 1) % 3, "GET", "hot", NULL), value);
}

static void a_key_does_not_grow_with_the_kills_of_its_owners(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    size_t size = 0;
    for (uint32_t i = 0; i < 300; i++) {
        restart(cluster, i % 3, KEEP_WRITTEN);
        write_hot_key(cluster, i % 3, i);
        write_hot_key(cluster, i % 3, i + 1);
        if (i == 10)
            size = strlen(small_cluster_context(cluster, 0, "hot"));
    }
    /* Counters grow by a few digits. */
    assert_true(strlen(small_cluster_context(cluster, 0, "hot")) <= size + 16);
    small_cluster_destroy(cluster);
}

static void a_node_that_lost_what_others_have_draws_a_new_actor(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "a", NULL), "+OK");
    small_cluster_run(cluster, duration_of_seconds(3));
    uint64_t actor = small_cluster_figures(cluster, 0).actor;
    /* A start syncs the directory, and with it the name of the voucher. */
    restart(cluster, 0, KEEP_WRITTEN);
    restart(cluster, 0, FORGET_UNSYNCED);
    assert_int_equal(small_cluster_figures(cluster, 0).actor, actor);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "b", NULL), "+OK");
    restart(cluster, 0, FORGET_UNSYNCED);
    assert_int_not_equal(small_cluster_figures(cluster, 0).actor, actor);
    assert_string_equal(small_cluster_ask(cluster, 1, "GET", "k", NULL), "b");
    small_cluster_destroy(cluster);
}

/* The voucher goes while the log is late, and comes back afterwards. replica_check() sees to it
 * that it does not come before. */
static void a_kill_costs_no_actor_once_a_disk_that_stood_still_has_caught_up(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    uint64_t actor = small_cluster_figures(cluster, 0).actor;
    for (uint32_t seconds = 1; seconds <= 16; seconds *= 2) {
        for (uint32_t i = 0; i < 3; i++) {
            small_cluster_hold_disk(cluster, 0, true);
            (void)small_cluster_ask(cluster, 0, "SET", "k", "v", NULL);
            small_cluster_run(cluster, duration_of_seconds(seconds));
            small_cluster_hold_disk(cluster, 0, false);
            small_cluster_run(cluster, duration_of_seconds(1));
        }
        small_cluster_run(cluster, duration_of_seconds(10));
        restart(cluster, 0, KEEP_WRITTEN);
        assert_int_equal(small_cluster_figures(cluster, 0).actor, actor);
    }
    small_cluster_destroy(cluster);
}

static enum voucher_phase voucher_phase(struct small_cluster *cluster) {
    return small_cluster_node(cluster, 0)->replica->voucher.phase;
}

/* Leaves the voucher of the first node in this phase. The disk does not answer for it. */
static void bring_voucher_to(struct small_cluster *cluster, enum voucher_phase phase) {
    if (phase != VOUCHER_STANDS) {
        small_cluster_hold_files(cluster, 0, FILE_VOUCHER, phase == VOUCHER_GOES);
        small_cluster_hold_files(cluster, 0, FILE_LOG, true);
        (void)small_cluster_ask(cluster, 0, "SET", "k", "v", NULL);
        small_cluster_hold_files(cluster, 0, FILE_LOG, false);
    }
    small_cluster_hold_files(cluster, 0, FILE_VOUCHER, true);
    small_cluster_run(cluster, duration_of_seconds(phase == VOUCHER_COMES ? 10 : 1));
    assert_int_equal(voucher_phase(cluster), phase);
}

static void a_write_gets_past_a_log_that_stands_still_whatever_the_voucher_is_doing(void **state) {
    (void)state;
    for (enum voucher_phase phase = VOUCHER_STANDS; phase <= VOUCHER_COMES; phase++) {
        struct small_cluster *cluster = create(3);
        bring_voucher_to(cluster, phase);
        small_cluster_hold_files(cluster, 0, FILE_LOG, true);
        small_cluster_send(cluster, 0, "SET", "other", "v", NULL);
        small_cluster_run(cluster, duration_of_milliseconds(500));
        small_cluster_hold_files(cluster, 0, FILE_VOUCHER, false);
        assert_string_equal(small_cluster_reply(cluster, 0), "+OK");
        small_cluster_destroy(cluster);
    }
}

/* After an error the system may drop what it had taken for the log. */
static void a_kill_costs_an_actor_until_a_log_that_failed_is_made_anew(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    uint64_t actor = small_cluster_figures(cluster, 0).actor;
    small_cluster_hold_files(cluster, 0, FILE_TABLE, true);
    small_cluster_fail_writes(cluster, 0, DISK_ERROR);
    assert_string_equal(small_cluster_ask(cluster, 1, "SET", "k", "v", NULL), "+OK");
    small_cluster_run(cluster, duration_of_milliseconds(1));
    small_cluster_fail_writes(cluster, 0, DISK_OK);
    small_cluster_hold_files(cluster, 0, FILE_TABLE, false);
    restart(cluster, 0, KEEP_WRITTEN);
    assert_int_not_equal(small_cluster_figures(cluster, 0).actor, actor);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_key_does_not_grow_with_the_kills_of_its_owners),
        cmocka_unit_test(a_node_that_lost_what_others_have_draws_a_new_actor),
        cmocka_unit_test(a_kill_costs_no_actor_once_a_disk_that_stood_still_has_caught_up),
        cmocka_unit_test(a_write_gets_past_a_log_that_stands_still_whatever_the_voucher_is_doing),
        cmocka_unit_test(a_kill_costs_an_actor_until_a_log_that_failed_is_made_anew),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
