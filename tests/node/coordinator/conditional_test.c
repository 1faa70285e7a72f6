/* Conditional writes and DEL on an ordinary key, whose three replicas disagree about its owner. */
#include "engine/node/core/core.h"
#include "tests/node/support/whole/small_lines.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { NODES = 3 };

static struct small_cluster *cluster;
static uint32_t first, second, third; /* the replicas of the key k */

static void configure(struct node_config *config) {
    config->runs_scripts = true;
    config->hedge_after = duration_of_milliseconds(50);
    config->handoff_interval = duration_of_seconds(5);
}

static void start_nodes(uint32_t nodes, uint8_t quorum) {
    cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = nodes, .n = 3, .r = quorum, .w = quorum, .sloppy = true, .configure = configure});
    small_cluster_start_all(cluster);
    first = small_cluster_owner(cluster, "k", 0);
    second = small_cluster_owner(cluster, "k", 1);
    third = small_cluster_owner(cluster, "k", 2);
}

static void start(uint8_t quorum) {
    start_nodes(NODES, quorum);
}

static int tear_down(void **state) {
    (void)state;
    small_cluster_destroy(cluster);
    return 0;
}

static void wait_milliseconds(uint64_t milliseconds) {
    small_cluster_run(cluster, duration_of_milliseconds(milliseconds));
}

/* Both then act as the owner. */
static void part_the_first_two(void) {
    small_cluster_cut(cluster, first, second);
    wait_milliseconds(20000);
}

static void heal(void) {
    small_cluster_join(cluster, first, second);
    small_cluster_join(cluster, first, third);
    small_cluster_join(cluster, second, third);
    wait_milliseconds(30000);
}

static void two_owners_grant_one_lock_and_lose_no_field(void **state) {
    (void)state;
    start(2);
    part_the_first_two();
    small_lines_send(cluster, first, "SETNX {k}lock a");
    small_lines_send(cluster, second, "SETNX {k}lock b");
    uint32_t winners = strcmp(small_cluster_reply(cluster, first), ":1") == 0;
    winners += strcmp(small_cluster_reply(cluster, second), ":1") == 0;
    assert_int_equal(winners, 1);
    small_lines_send(cluster, first, "HSET k a 1");
    small_lines_send(cluster, second, "HSET k b 2");
    assert_true(small_lines_hear(cluster, first, ":1") && small_lines_hear(cluster, second, ":1"));
    ASSERT_REPLY(cluster, third, "HLEN k", ":2");
}

/* That update replaces nothing, and so takes no ballot. */
static void a_transaction_reads_a_hash_and_extends_its_life(void **state) {
    (void)state;
    start(2);
    ASSERT_REPLY(cluster, third, "HSET k f v", ":1");
    ASSERT_REPLY(cluster, third, "MULTI", "+OK");
    ASSERT_REPLY(cluster, third, "HGET k f", "+QUEUED");
    ASSERT_REPLY(cluster, third, "EXPIRE k 100", "+QUEUED");
    ASSERT_REPLY(cluster, third, "EXEC", "[v, :1]");
    ASSERT_REPLY(cluster, third, "HSET k g w", ":1");
    ASSERT_REPLY(cluster, third, "PERSIST k", ":1");
}

static void one_of_three_deletes_counts_the_key(void **state) {
    (void)state;
    start(2);
    ASSERT_REPLY(cluster, third, "SET k token", "+OK");
    wait_milliseconds(100);
    uint32_t counted = 0;
    for (uint32_t node = 0; node < NODES; node++)
        small_lines_send(cluster, node, "DEL k");
    for (uint32_t node = 0; node < NODES; node++)
        counted += strcmp(small_cluster_reply(cluster, node), ":1") == 0;
    assert_int_equal(counted, 1);
}

/* After its restart the second owner's ballots are ahead of the clocks, and so of the DEL. */
static void a_refresh_with_a_later_ballot_does_not_undo_a_logout(void **state) {
    (void)state;
    start(2);
    part_the_first_two();
    ASSERT_REPLY(cluster, second, "SET k session NX", "+OK");
    small_cluster_stop(cluster, second);
    small_cluster_start(cluster, second);
    wait_milliseconds(500);
    ASSERT_REPLY(cluster, second, "SET k other NX", "(nil)");
    small_cluster_stall(cluster, third, second, true);
    small_lines_send(cluster, second, "SET k refreshed XX");
    wait_milliseconds(5);
    small_lines_send(cluster, first, "DEL k");
    wait_milliseconds(5);
    small_cluster_stall(cluster, third, second, false);
    (void)small_cluster_reply(cluster, second);
    assert_true(small_lines_hear(cluster, first, ":1"));
    heal();
    for (uint32_t node = 0; node < NODES; node++)
        ASSERT_REPLY(cluster, node, "GET k", "(nil)");
}

static void a_delete_needs_neither_the_owner_nor_a_majority(void **state) {
    (void)state;
    start(1);
    ASSERT_REPLY(cluster, third, "SET k v", "+OK");
    small_cluster_freeze(cluster, first, true);
    small_cluster_freeze(cluster, second, true);
    ASSERT_REPLY(cluster, third, "DEL k", ":1");
    ASSERT_REPLY(cluster, third, "GET k", "(nil)");
}

/* The owner's tombstone comes long before its answer. */
static void a_delete_counts_the_key_although_its_owner_is_slow(void **state) {
    (void)state;
    start(2);
    ASSERT_REPLY(cluster, third, "SET k v", "+OK");
    wait_milliseconds(100);
    small_cluster_hold_disk(cluster, second, true);
    small_cluster_hold_disk(cluster, third, true);
    small_lines_send(cluster, third, "DEL k");
    wait_milliseconds(200);
    small_cluster_hold_disk(cluster, second, false);
    small_cluster_hold_disk(cluster, third, false);
    assert_true(small_lines_hear(cluster, third, ":1"));
}

static void a_delete_counts_only_a_value_that_it_removes(void **state) {
    (void)state;
    start(2);
    wait_milliseconds(5000);
    for (uint32_t i = 0; i < NODES * NODES * 40; i++) {
        uint32_t deleter = i % NODES, writer = i / NODES % NODES;
        if (deleter == writer)
            continue;
        small_cluster_set_clock(cluster, writer, 50);
        small_lines_send(cluster, deleter, "DEL k");
        small_cluster_run_events(cluster, i / (NODES * NODES));
        ASSERT_REPLY(cluster, writer, "SET k token", "+OK");
        bool has_counted = strcmp(small_cluster_reply(cluster, deleter), ":1") == 0;
        ASSERT_REPLY(cluster, third, "DEL k", has_counted ? ":0" : ":1");
        small_cluster_set_clock(cluster, writer, 0);
        wait_milliseconds(100);
    }
}

static void a_delete_beside_a_set_counts_a_key_that_always_had_a_value(void **state) {
    (void)state;
    start(2);
    wait_milliseconds(5000);
    small_cluster_set_clock(cluster, first, 50);
    for (uint32_t events = 0; events < 40; events++) {
        ASSERT_REPLY(cluster, second, "SET k old", "+OK");
        wait_milliseconds(100);
        small_lines_send(cluster, second, "DEL k");
        small_cluster_run_events(cluster, events);
        ASSERT_REPLY(cluster, first, "SET k new", "+OK");
        assert_string_equal(small_cluster_reply(cluster, second), ":1");
    }
}

static void a_delete_that_hears_too_few_leaves_no_lock_unsaid(void **state) {
    (void)state;
    start(2);
    wait_milliseconds(5000);
    small_cluster_set_clock(cluster, first, 8000);
    uint64_t timeout = small_cluster_node(cluster, third)->config.request_timeout.nanoseconds;
    for (uint64_t percent = 50; percent < 100; percent += 5) {
        ASSERT_REPLY(cluster, second, "SET k old", "+OK");
        wait_milliseconds(100);
        small_cluster_stall(cluster, first, third, true);
        small_cluster_stall(cluster, second, third, true);
        wait_milliseconds(100);
        ASSERT_REPLY(cluster, first, "DEL k", ":1");
        ASSERT_REPLY(cluster, first, "SET k holder NX", "+OK");
        small_lines_send(cluster, third, "DEL k");
        small_cluster_run(cluster, (struct duration){timeout / 100 * percent + 1000000});
        small_cluster_stall(cluster, first, third, false);
        small_cluster_stall(cluster, second, third, false);
        if (!begins_with(small_cluster_reply(cluster, third), "-INDOUBT"))
            ASSERT_REPLY(cluster, first, "GET k", "(nil)");
        wait_milliseconds(20000);
    }
}

static void a_delete_before_a_set_counts_what_its_node_has_missed(void **state) {
    (void)state;
    start(2);
    wait_milliseconds(3000);
    small_cluster_stall(cluster, first, third, true);
    ASSERT_REPLY(cluster, first, "SET k old", "+OK");
    wait_milliseconds(10);
    ASSERT_REPLY(cluster, third, "MULTI", "+OK");
    ASSERT_REPLY(cluster, third, "DEL k", "+QUEUED");
    ASSERT_REPLY(cluster, third, "SET k new", "+QUEUED");
    small_lines_send(cluster, third, "EXEC");
    wait_milliseconds(5);
    small_cluster_stall(cluster, first, third, false);
    assert_string_equal(small_cluster_reply(cluster, third), "[:1, +OK]");
    ASSERT_REPLY(cluster, second, "GET k", "new");
}

static void send_delete_and_silence_owner(uint32_t outsider) {
    for (uint32_t node = 0; node <= NODES; node++)
        small_cluster_hold_disk(cluster, node, node != outsider);
    small_lines_send(cluster, outsider, "DEL k");
    wait_milliseconds(20);
    small_cluster_stall(cluster, first, outsider, true);
    for (uint32_t node = 0; node <= NODES; node++)
        small_cluster_hold_disk(cluster, node, false);
    wait_milliseconds(1000); /* until the DEL has gone to the next owner */
}

/* Returns a node that is no replica. Its DEL is minted by the owner, whose answer is held up, and
 * so is hedged at a replica that has the tombstone already. */
static uint32_t delete_through_a_silent_owner(void) {
    start_nodes(NODES + 1, 2);
    uint32_t outsider = 0 + 1 + 2 + 3 - first - second - third;
    ASSERT_REPLY(cluster, outsider, "SET k v", "+OK");
    wait_milliseconds(3000);
    send_delete_and_silence_owner(outsider);
    return outsider;
}

static void a_hedged_delete_waits_for_the_count_of_the_owner(void **state) {
    (void)state;
    uint32_t outsider = delete_through_a_silent_owner();
    small_cluster_stall(cluster, first, outsider, false);
    assert_true(small_lines_hear(cluster, outsider, ":1"));
}

static void a_hedged_delete_has_no_count_if_the_owner_stays_silent(void **state) {
    (void)state;
    uint32_t outsider = delete_through_a_silent_owner();
    assert_true(begins_with(small_cluster_reply(cluster, outsider), "-INDOUBT"));
    ASSERT_REPLY(cluster, second, "GET k", "(nil)");
}

static void a_hedged_delete_has_no_count_if_the_owner_dies(void **state) {
    (void)state;
    uint32_t outsider = delete_through_a_silent_owner();
    small_cluster_stop(cluster, first);
    assert_true(begins_with(small_cluster_reply(cluster, outsider), "-INDOUBT"));
    ASSERT_REPLY(cluster, second, "GET k", "(nil)");
}

static void a_hedged_delete_of_an_absent_key_waits_for_no_count(void **state) {
    (void)state;
    start_nodes(NODES + 1, 2);
    uint32_t outsider = 0 + 1 + 2 + 3 - first - second - third;
    wait_milliseconds(3000);
    send_delete_and_silence_owner(outsider);
    small_cluster_freeze(cluster, outsider, true); /* so it must have answered by now */
    assert_true(small_lines_hear(cluster, outsider, ":0"));
}

static void a_script_discards_no_increment_of_the_other_side(void **state) {
    (void)state;
    static const char LIMITER[] =
        "redis.call('EXPIRE', KEYS[1], 1000) return redis.call('INCR', KEYS[1])";
    start(1);
    ASSERT_REPLY(cluster, first, "SET k 0 NX", "+OK");
    small_cluster_cut(cluster, first, third);
    small_cluster_cut(cluster, second, third);
    wait_milliseconds(20000);
    ASSERT_REPLY(cluster, third, "INCRBY k 10", ":10");
    wait_milliseconds(100);
    assert_string_equal(small_cluster_ask(cluster, first, "EVAL", LIMITER, "1", "k", NULL), ":1");
    heal();
    ASSERT_REPLY(cluster, first, "GET k", "11");
}

static void a_replica_that_falls_silent_gets_a_hint(void **state) {
    (void)state;
    start(2);
    small_cluster_freeze(cluster, third, true);
    ASSERT_REPLY(cluster, first, "APPEND k v", ":1");
    wait_milliseconds(5000);
    assert_int_equal(small_cluster_audit(cluster, first).hints, 1);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(two_owners_grant_one_lock_and_lose_no_field, tear_down),
        cmocka_unit_test_teardown(a_transaction_reads_a_hash_and_extends_its_life, tear_down),
        cmocka_unit_test_teardown(one_of_three_deletes_counts_the_key, tear_down),
        cmocka_unit_test_teardown(a_refresh_with_a_later_ballot_does_not_undo_a_logout, tear_down),
        cmocka_unit_test_teardown(a_delete_needs_neither_the_owner_nor_a_majority, tear_down),
        cmocka_unit_test_teardown(a_delete_counts_the_key_although_its_owner_is_slow, tear_down),
        cmocka_unit_test_teardown(a_delete_before_a_set_counts_what_its_node_has_missed, tear_down),
        cmocka_unit_test_teardown(a_hedged_delete_waits_for_the_count_of_the_owner, tear_down),
        cmocka_unit_test_teardown(a_hedged_delete_has_no_count_if_the_owner_stays_silent,
                                  tear_down),
        cmocka_unit_test_teardown(a_hedged_delete_has_no_count_if_the_owner_dies, tear_down),
        cmocka_unit_test_teardown(a_hedged_delete_of_an_absent_key_waits_for_no_count, tear_down),
        cmocka_unit_test_teardown(a_delete_counts_only_a_value_that_it_removes, tear_down),
        cmocka_unit_test_teardown(a_delete_beside_a_set_counts_a_key_that_always_had_a_value,
                                  tear_down),
        cmocka_unit_test_teardown(a_delete_that_hears_too_few_leaves_no_lock_unsaid, tear_down),
        cmocka_unit_test_teardown(a_script_discards_no_increment_of_the_other_side, tear_down),
        cmocka_unit_test_teardown(a_replica_that_falls_silent_gets_a_hint, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
