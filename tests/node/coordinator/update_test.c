/* Updates while clients compete, clocks run on, and nodes fail. */
#include "engine/data/stored_formats.h"
#include "engine/node/core/view.h"
#include "tests/node/support/whole/small_lines.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

enum { NODES = 5 };

static struct member_config members[NODES];
static struct keyspace_config keyspace;
static struct keyspace_texts texts;

/* With an n for each data centre, n0 and n1 are in the east, and the others in the west. */
static void configure(struct node_config *config) {
    struct setting_problem problem = {0};
    keyspace = keyspace_config_default();
    assert_true(keyspace_config_read(&keyspace, &texts, &problem));
    config->keyspaces = &keyspace;
    memcpy(members, config->members, sizeof members);
    for (uint32_t i = 0; i < NODES && keyspace.centres.count > 0; i++)
        members[i].datacentre = bytes_of_text(i < 2 ? "east" : "west");
    config->members = members;
    config->handoff_interval = duration_of_seconds(5);
    config->hedge_after = duration_of_milliseconds(50);
}

static struct small_cluster *create(struct keyspace_texts wanted) {
    texts = wanted;
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = NODES, .n = 3, .r = 2, .w = 2, .sloppy = true, .configure = configure});
    small_cluster_start_all(cluster);
    return cluster;
}

/* The node at this place in the preference list of the key k. The first three own it. */
static uint32_t at(struct small_cluster *cluster, uint32_t place) {
    return small_cluster_owner(cluster, "k", place);
}

static void wait_seconds(struct small_cluster *cluster, uint64_t seconds) {
    small_cluster_run(cluster, duration_of_seconds(seconds));
}

/* Cuts or joins the nodes of `side`, a bit for each, and all others. */
static void split(struct small_cluster *cluster, uint32_t side, bool is_cut) {
    for (uint32_t left = 0; left < NODES; left++) {
        for (uint32_t right = 0; right < NODES; right++) {
            if ((side >> left & 1) != 0 && (side >> right & 1) == 0)
                (is_cut ? small_cluster_cut : small_cluster_join)(cluster, left, right);
        }
    }
    wait_seconds(cluster, 20);
}

/* --- no faults -------------------------------------------------------------------------------- */

static void assert_competitors_take_turns(struct small_cluster *cluster) {
    enum { EACH = 12 };
    uint64_t seen = 0;
    uint32_t winners = 0;
    small_cluster_cut_bytes(cluster, 1);
    for (uint32_t node = 0; node < NODES; node++)
        small_lines_send(cluster, node, "SETNX lock mine");
    for (uint32_t i = 0; i < NODES * EACH; i++)
        small_lines_send(cluster, i % NODES, "INCR k");
    for (uint32_t node = 0; node < NODES; node++) {
        winners += strcmp(small_cluster_reply(cluster, node), ":1") == 0;
        for (long i = 0, last = 0; i < EACH; i++) {
            long count = strtol(small_cluster_reply(cluster, node) + 1, NULL, 10);
            assert_in_range(count, last + 1, NODES * EACH);
            seen |= UINT64_C(1) << (count - 1);
            last = count;
        }
    }
    assert_int_equal(winners, 1);
    assert_int_equal(seen, (UINT64_C(1) << NODES * EACH) - 1);
    small_cluster_destroy(cluster);
}

static void one_client_wins_and_all_counts_are_distinct(void **state) {
    (void)state;
    assert_competitors_take_turns(create((struct keyspace_texts){0}));
    assert_competitors_take_turns(create((struct keyspace_texts){.r = "1", .w = "1"}));
    assert_competitors_take_turns(create((struct keyspace_texts){.dw = "2"}));
    assert_competitors_take_turns(
        create((struct keyspace_texts){.n = "{east: 2, west: 3}", .r = "local", .w = "each"}));
}

static void an_expired_key_is_absent_for_every_command(void **state) {
    (void)state;
    struct small_cluster *cluster = create((struct keyspace_texts){0});
    uint32_t node = at(cluster, 3);
    ASSERT_REPLY(cluster, node, "SET k 5 EX 2", "+OK");
    ASSERT_REPLY(cluster, node, "INCR k", ":6");
    assert_int_not_equal(small_cluster_ask(cluster, node, "DSET", "d", "", "v", "EX", "2", NULL)[0],
                         '-');
    ASSERT_REPLY(cluster, node, "TTL d", ":2");
    wait_seconds(cluster, 3);
    ASSERT_REPLY(cluster, node, "MGET k d", "[(nil), (nil)]");
    assert_string_equal(small_cluster_values(cluster, node, "d"), "[]");
    ASSERT_REPLY(cluster, node, "DEL d", ":0");
    ASSERT_REPLY(cluster, node, "PERSIST k", ":0");
    ASSERT_REPLY(cluster, node, "INCR k", ":1");
    ASSERT_REPLY(cluster, node, "TTL k", ":-1");
    small_cluster_destroy(cluster);
}

static void an_update_of_a_large_value_waits_for_room_and_happens_once(void **state) {
    (void)state;
    static char value[100 << 10];
    memset(value, 'v', sizeof value - 1);
    struct small_cluster *cluster = create((struct keyspace_texts){0});
    for (uint32_t node = 0; node < NODES; node++) {
        assert_string_equal(small_cluster_ask(cluster, node, "SET", "k", value, NULL), "+OK");
        ASSERT_REPLY(cluster, node, "EXPIRE k 100 NX", ":1");
        ASSERT_REPLY(cluster, node, "GETSET k small", "vvvvvvvvvvvvvvvvvvvvvvvvvvvvvv*");
        ASSERT_REPLY(cluster, node, "GET k", "small");
    }
    small_cluster_destroy(cluster);
}

static void siblings_that_are_errors_stop_what_needs_the_value(void **state) {
    (void)state;
    struct small_cluster *cluster = create((struct keyspace_texts){.siblings = "error"});
    (void)small_cluster_ask(cluster, 0, "DSET", "k", "", "1", NULL);
    (void)small_cluster_ask(cluster, 1, "DSET", "k", "", "2", NULL);
    ASSERT_REPLY(cluster, at(cluster, 3), "INCR k", "-SIBLINGS the key has 2 *");
    ASSERT_REPLY(cluster, 0, "GETDEL k", "-SIBLINGS *");
    ASSERT_REPLY(cluster, 0, "EXPIRE k 5", ":1");
    wait_seconds(cluster, 6);
    ASSERT_REPLY(cluster, 0, "EXISTS k", ":0");
    small_cluster_destroy(cluster);
}

static void assert_best_effort(struct keyspace_texts wanted, bool is_allowed) {
    struct small_cluster *cluster = create(wanted);
    ASSERT_REPLY(cluster, 0, "INCR k", ":1");
    const char *reply = small_cluster_ask(cluster, 0, "SETNX", "a", "1", NULL);
    assert_non_null(strstr(reply, is_allowed ? ":1" : "`atomicity: best_effort`"));
    for (uint32_t keys = 1; keys <= 2; keys++) {
        ASSERT_REPLY(cluster, 0, "MULTI", "+OK");
        ASSERT_REPLY(cluster, 0, "INCR k", "+QUEUED");
        ASSERT_REPLY(cluster, 0, keys == 1 ? "SET k 7" : "SET b 7",
                     keys == 1 || is_allowed ? "+QUEUED" : "-REFUSED *");
        ASSERT_REPLY(cluster, 0, "EXEC", keys == 1 || is_allowed ? "[:*" : "-EXECABORT *");
    }
    ASSERT_REPLY(cluster, 0, "MGET k a b", is_allowed ? "[8, 1, 7]" : "[7, (nil), (nil)]");
    small_cluster_destroy(cluster);
}

static void strict_keyspaces_refuse_best_effort_unless_they_are_told(void **state) {
    (void)state;
    assert_best_effort((struct keyspace_texts){.strict = "true"}, false);
    assert_best_effort((struct keyspace_texts){.strict = "true", .atomicity = "best_effort"}, true);
    assert_best_effort((struct keyspace_texts){.atomicity = "refuse"}, false);
}

/* --- faults ----------------------------------------------------------------------------------- */

static void the_owner_reads_what_it_has_missed(void **state) {
    (void)state;
    struct small_cluster *cluster = create((struct keyspace_texts){.sloppy = "false"});
    small_cluster_stall(cluster, at(cluster, 1), at(cluster, 0), true);
    ASSERT_REPLY(cluster, at(cluster, 1), "SET k 10", "+OK");
    ASSERT_REPLY(cluster, at(cluster, 0), "INCR k", ":11");
    small_cluster_destroy(cluster);
}

static void both_sides_of_a_partition_count_and_one_grants(void **state) {
    (void)state;
    struct small_cluster *cluster = create((struct keyspace_texts){.r = "1"});
    uint32_t few = at(cluster, 3), most = at(cluster, 4), side = 1U << at(cluster, 0) | 1U << few;
    split(cluster, side, true);
    ASSERT_REPLY(cluster, few, "SETNX k 1", "-UNAVAILABLE *");
    ASSERT_REPLY(cluster, few, "INCRBY k 10", ":10");
    ASSERT_REPLY(cluster, most, "SETNX {k}lock 1", ":1");
    ASSERT_REPLY(cluster, most, "INCRBY k 200", ":200");
    split(cluster, side, false);
    for (uint32_t node = 0; node < NODES; node++)
        ASSERT_REPLY(cluster, node, "GET k", "210");
    small_cluster_destroy(cluster);
}

static void a_grant_is_on_most_owners_whatever_w_is(void **state) {
    (void)state;
    struct small_cluster *cluster = create((struct keyspace_texts){.r = "1", .w = "1"});
    uint32_t first = at(cluster, 0);
    /* The ceilings are on the disks now, so the next promises need no write. */
    ASSERT_REPLY(cluster, first, "GETDEL k", "(nil)");
    small_cluster_run(cluster, duration_of_milliseconds(10));
    small_cluster_hold_disk(cluster, at(cluster, 1), true);
    small_cluster_hold_disk(cluster, at(cluster, 2), true);
    ASSERT_REPLY(cluster, first, "SETNX k 1", "-INDOUBT *");
    ASSERT_REPLY(cluster, first, "INCR k", ":2");
    /* That the key exists must not be told before it is on most owners either. */
    ASSERT_REPLY(cluster, first, "SETNX k 1", "-UNAVAILABLE *");
    small_cluster_destroy(cluster);
}

static void with_w_local_both_data_centres_count_and_one_grants(void **state) {
    (void)state;
    struct small_cluster *cluster =
        create((struct keyspace_texts){.n = "{east: 2, west: 3}", .r = "local", .w = "local"});
    split(cluster, 3, true);
    for (uint32_t node = 0; node < NODES; node++) {
        ASSERT_REPLY(cluster, node, "INCR k", ":*");
        ASSERT_REPLY(cluster, node, "SETNX lock 1",
                     node < 2    ? "-UNAVAILABLE *"
                     : node == 2 ? ":1"
                                 : ":0");
    }
    split(cluster, 3, false);
    ASSERT_REPLY(cluster, 0, "GET k", "5");
    small_cluster_destroy(cluster);
}

/* Fallbacks would not know of a ballot that undoes it. */
static void a_delete_waits_for_slow_replicas_and_then_settles_for_fallbacks(void **state) {
    (void)state;
    struct small_cluster *cluster = create((struct keyspace_texts){0});
    uint32_t first = at(cluster, 0);
    ASSERT_REPLY(cluster, first, "SET k v", "+OK");
    for (uint32_t place = 1; place < 3; place++)
        small_cluster_hold_disk(cluster, at(cluster, place), true);
    struct node *node = small_cluster_node(cluster, first);
    struct instant began = node_now(node);
    ASSERT_REPLY(cluster, first, "DEL k", ":1");
    assert_true(2 * duration_between(began, node_now(node)).nanoseconds >=
                node_configuration(node)->request_timeout.nanoseconds);
    small_cluster_destroy(cluster);
}

static void an_update_whose_owner_is_lost_goes_to_no_other(void **state) {
    (void)state;
    struct small_cluster *cluster = create((struct keyspace_texts){.sloppy = "false"});
    uint32_t first = at(cluster, 0), client = at(cluster, 3);
    for (uint32_t place = 1; place < 3; place++)
        small_cluster_hold_disk(cluster, at(cluster, place), true);
    small_lines_send(cluster, client, "INCR k");
    small_cluster_run(cluster, duration_of_milliseconds(500));
    for (uint32_t place = 1; place < 3; place++)
        small_cluster_hold_disk(cluster, at(cluster, place), false);
    small_cluster_crash(cluster, first, KEEP_WRITTEN);
    assert_true(small_lines_hear(cluster, client,
                                 "-INDOUBT the write may or may not have happened: the replica "
                                 "that took the update was lost"));
    ASSERT_REPLY(cluster, client, "INCR k", ":2");
    small_cluster_destroy(cluster);
}

static void an_owner_that_cannot_apply_it_is_passed_over(void **state) {
    (void)state;
    struct small_cluster *cluster = create((struct keyspace_texts){.sloppy = "false"});
    uint32_t first = at(cluster, 0);
    small_cluster_cut(cluster, first, at(cluster, 1));
    small_cluster_cut(cluster, first, at(cluster, 2));
    wait_seconds(cluster, 1);
    ASSERT_REPLY(cluster, at(cluster, 3), "INCR k", ":1");
    small_cluster_join(cluster, first, at(cluster, 1));
    small_cluster_join(cluster, first, at(cluster, 2));
    wait_seconds(cluster, 20);
    small_cluster_fail_writes(cluster, first, DISK_FULL);
    (void)small_cluster_ask(cluster, first, "SET", "{k}other", "v", NULL);
    wait_seconds(cluster, 1);
    ASSERT_REPLY(cluster, first, "INCR k", ":2");
    ASSERT_REPLY(cluster, at(cluster, 3), "INCR k", ":3");
    small_cluster_destroy(cluster);
}

static void no_increment_fails_while_the_owners_restart_in_turn(void **state) {
    (void)state;
    enum { EACH = 8 };
    struct small_cluster *cluster = create((struct keyspace_texts){0});
    uint32_t client = at(cluster, 3), owners[] = {at(cluster, 0), at(cluster, 1), at(cluster, 2)};
    for (uint32_t round = 0; round < 3 * EACH; round++) {
        char expected[16];
        (void)snprintf(expected, sizeof expected, ":%u", round + 1);
        small_lines_send(cluster, client, "INCR k");
        small_cluster_run_events(cluster, round % EACH);
        small_cluster_stop(cluster, owners[round / EACH]);
        assert_true(small_lines_hear(cluster, client, expected));
        small_cluster_start(cluster, owners[round / EACH]);
        wait_seconds(cluster, 3);
    }
    small_cluster_destroy(cluster);
}

/* The delete has its quorum before the owner hears of it, and the owner's read was answered before
 * the delete began. */
static void delete_beside(const char *update, uint64_t age_seconds, uint64_t delay_milliseconds) {
    struct small_cluster *cluster = create((struct keyspace_texts){0});
    uint32_t owner = at(cluster, 0);
    wait_seconds(cluster, 2);
    ASSERT_REPLY(cluster, owner, "SET k session", "+OK");
    wait_seconds(cluster, age_seconds);
    for (uint32_t place = 1; place < 3; place++)
        small_cluster_stall(cluster, at(cluster, place), owner, true);
    small_lines_send(cluster, owner, update);
    small_cluster_run_events(cluster, 1000);
    ASSERT_REPLY(cluster, at(cluster, 1), "DEL k", ":1");
    small_cluster_run(cluster, duration_of_milliseconds(delay_milliseconds));
    small_cluster_stall(cluster, at(cluster, 2), owner, false);
    small_cluster_run_events(cluster, 1000);
    small_cluster_stall(cluster, at(cluster, 1), owner, false);
    assert_true(small_lines_hear(cluster, owner, update[0] == 'S' ? "+OK" : ":8"));
    wait_seconds(cluster, 1);
    ASSERT_REPLY(cluster, owner, "GET k", "(nil)");
    small_cluster_destroy(cluster);
}

static void a_delete_wins_over_an_update_of_the_value_that_it_deletes(void **state) {
    (void)state;
    delete_beside("SET k other XX", 0, 0);
    delete_beside("APPEND k +", 0, 10);
    delete_beside("SET k other XX", 60, 10);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_client_wins_and_all_counts_are_distinct),
        cmocka_unit_test(an_expired_key_is_absent_for_every_command),
        cmocka_unit_test(an_update_of_a_large_value_waits_for_room_and_happens_once),
        cmocka_unit_test(siblings_that_are_errors_stop_what_needs_the_value),
        cmocka_unit_test(strict_keyspaces_refuse_best_effort_unless_they_are_told),
        cmocka_unit_test(the_owner_reads_what_it_has_missed),
        cmocka_unit_test(both_sides_of_a_partition_count_and_one_grants),
        cmocka_unit_test(a_grant_is_on_most_owners_whatever_w_is),
        cmocka_unit_test(with_w_local_both_data_centres_count_and_one_grants),
        cmocka_unit_test(a_delete_waits_for_slow_replicas_and_then_settles_for_fallbacks),
        cmocka_unit_test(an_update_whose_owner_is_lost_goes_to_no_other),
        cmocka_unit_test(an_owner_that_cannot_apply_it_is_passed_over),
        cmocka_unit_test(no_increment_fails_while_the_owners_restart_in_turn),
        cmocka_unit_test(a_delete_wins_over_an_update_of_the_value_that_it_deletes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
