/* A flush deletes exactly what is older than itself, and fails if some of that may come back. */
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

enum { NAME_SIZE = 16, KEYS = 6, EVENTS_MAX = 10000 };
static const int64_t SECOND = 1000, DAY = 86400000;

static struct small_cluster *cluster;
static struct keyspace_config keyspace;
static uint32_t node_count;
static bool has_one_partition;

#define ASK(node, ...) small_cluster_ask(cluster, node, __VA_ARGS__, NULL)

enum mode { SLOPPY, STRICT, LINEARIZABLE, MODES };

static void configure(struct node_config *config) {
    config->keyspaces = &keyspace;
    config->keyspace_count = 1;
    if (has_one_partition)
        config->partition_count = 1;
    config->handoff_interval = (struct duration){0};
    config->anti_entropy_interval = duration_of_seconds(3600);
}

static void run_seconds(uint64_t seconds) {
    small_cluster_run(cluster, duration_of_seconds(seconds));
}

static void start(uint32_t nodes, enum mode mode) {
    node_count = nodes;
    keyspace = (struct keyspace_config){.name = bytes_of_text("default"),
                                        .n = 3,
                                        .r = 2,
                                        .w = 2,
                                        .dw = 2,
                                        .sloppy = mode == SLOPPY,
                                        .strict = mode != SLOPPY,
                                        .linearizable = mode == LINEARIZABLE,
                                        .atomicity = ATOMICITY_BEST_EFFORT};
    cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = nodes, .n = 1, .r = 1, .w = 1, .configure = configure});
    small_cluster_start_all(cluster);
    run_seconds(3);
}

/* Keys of which node 0 is no replica, so that they can be written while it stands still. */
static void find_keys(char keys[KEYS][NAME_SIZE]) {
    for (uint32_t found = 0, i = 0; found < KEYS; i++) {
        (void)snprintf(keys[found], NAME_SIZE, "key:%u", i);
        bool is_elsewhere = true;
        for (uint32_t place = 0; place < keyspace.n; place++)
            is_elsewhere &= small_cluster_owner(cluster, keys[found], place) != 0;
        found += is_elsewhere;
    }
}

static uint64_t count_spared(void) {
    uint64_t spared = 0;
    for (uint32_t node = 0; node < node_count; node++)
        spared += small_cluster_figures(cluster, node).flush_keys_spared;
    return spared;
}

/* Stops the flush of node 0 so many events after it has begun to list. False if it has ended. */
static bool interrupt_flush(uint32_t events) {
    struct node *node = small_cluster_node(cluster, 0);
    small_cluster_send(cluster, 0, "FLUSHDB", NULL);
    for (uint32_t i = 0; i < EVENTS_MAX && !node_has_request_before(node, INSTANT_NEVER); i++)
        small_cluster_run_events(cluster, 1);
    small_cluster_run_events(cluster, events);
    small_cluster_freeze(cluster, 0, true);
    small_cluster_run(cluster, duration_of_milliseconds(2));
    return node_is_flushing(node);
}

enum floors { FLOORS_STAY, ALL_FLOORS_RISE, FLOORS_OF_REPLICAS_RISE, FLOOR_CASES };

/* In a long flush, the write floor passes the cutoff, and then the writes that came after it. */
static void raise_floors(enum floors floors) {
    struct timestamp floor = {0};
    for (uint32_t node = 0; node < node_count; node++)
        floor = timestamp_later(floor, small_cluster_node(cluster, node)->clock.last);
    for (uint32_t node = floors == ALL_FLOORS_RISE ? 0 : 1; node < node_count; node++)
        logical_clock_raise_floor(&small_cluster_node(cluster, node)->clock, floor);
}

static bool write_during_flush(enum mode mode, enum floors floors, uint32_t events,
                               uint64_t *spared) {
    char keys[KEYS][NAME_SIZE];
    start(4, mode);
    find_keys(keys);
    for (uint32_t i = 0; i < KEYS - 1; i++)
        assert_string_equal(ASK(2, "SET", keys[i], "old"), "+OK");
    small_cluster_set_clock(cluster, 1, -5 * SECOND);
    small_cluster_set_clock(cluster, 3, 200);
    bool was_under_way = interrupt_flush(events);
    for (uint32_t i = KEYS / 2; i < KEYS; i++)
        assert_string_equal(
            ASK(1, "SET", keys[i], "new", i + 1 == KEYS && mode != STRICT ? "NX" : NULL), "+OK");
    if (floors != FLOORS_STAY)
        raise_floors(floors);
    small_cluster_freeze(cluster, 0, false);
    assert_string_equal(small_cluster_reply(cluster, 0), "+OK");
    for (uint32_t i = 0; i < KEYS; i++)
        assert_string_equal(ASK(2, "GET", keys[i]), i < KEYS / 2 ? "(nil)" : "new");
    *spared += count_spared();
    small_cluster_destroy(cluster);
    return was_under_way;
}

static void a_write_at_any_moment_of_a_flush_survives_it(void **state) {
    (void)state;
    for (enum mode mode = 0; mode < MODES; mode++) {
        for (enum floors floors = 0; floors < FLOOR_CASES; floors++) {
            uint64_t spared = 0;
            for (uint32_t events = 0; write_during_flush(mode, floors, events, &spared);)
                events += 1 + events / 3;
            assert_true(spared > 0);
        }
    }
}

/* Node 0 mints the delete, and hears nothing from node 1. So the flush waits an eighth of the
 * timeout for that node's clock, and then half of it for its list. */
static void a_write_survives_that_the_minting_replica_has_missed(void **state) {
    (void)state;
    start(3, SLOPPY);
    uint64_t timeout = small_cluster_node(cluster, 0)->config.request_timeout.nanoseconds;
    assert_string_equal(ASK(0, "SET", "k", "old"), "+OK");
    small_cluster_stall(cluster, 1, 0, true);
    small_cluster_send(cluster, 0, "FLUSHDB", NULL);
    small_cluster_run(cluster, (struct duration){timeout / 4});
    assert_string_equal(ASK(1, "SET", "k", "new"), "+OK");
    assert_true(node_is_flushing(small_cluster_node(cluster, 0)));
    assert_string_equal(small_cluster_reply(cluster, 0), "+OK");
    small_cluster_stall(cluster, 1, 0, false);
    assert_string_equal(ASK(2, "GET", "k"), "new");
    small_cluster_destroy(cluster);
}

static void a_value_from_a_clock_that_was_ahead_is_deleted(void **state) {
    (void)state;
    const int64_t AHEAD[] = {5 * SECOND, DAY / 2, 400 * DAY};
    for (enum mode mode = 0; mode < MODES; mode++) {
        for (size_t i = 0; i < sizeof AHEAD / sizeof *AHEAD; i++) {
            start(3, mode);
            uint32_t fast = small_cluster_owner(cluster, "k", 0), slow = (fast + 1) % 3;
            /* All clocks differ, so all nodes serve. */
            small_cluster_set_clock(cluster, slow, -60 * SECOND);
            small_cluster_set_clock(cluster, (fast + 2) % 3, -30 * SECOND);
            small_cluster_set_clock(cluster, fast, AHEAD[i]);
            run_seconds(30);
            assert_string_equal(ASK(fast, "SET", "k", "old"), "+OK");
            assert_string_equal(ASK(slow, "FLUSHDB"), "+OK");
            assert_string_equal(ASK(slow, "GET", "k"), "(nil)");
            small_cluster_destroy(cluster);
        }
    }
}

static void a_value_whose_ballot_is_ahead_of_all_clocks_is_deleted(void **state) {
    (void)state;
    start(3, LINEARIZABLE);
    assert_string_equal(ASK(0, "SET", "k", "older"), "+OK");
    for (uint32_t node = 0; node < 3; node++)
        small_cluster_stop(cluster, node);
    small_cluster_start_all(cluster);
    assert_string_equal(ASK(0, "SET", "k", "old"), "+OK");
    assert_string_equal(ASK(1, "FLUSHDB"), "+OK");
    assert_string_equal(ASK(0, "GET", "k"), "(nil)");
    small_cluster_destroy(cluster);
}

/* With several pages, some keys are listed before their updates, and some after them. */
static void an_increment_or_a_new_deadline_saves_no_old_value(void **state) {
    (void)state;
    char keys[KEYS][NAME_SIZE], other[NAME_SIZE];
    start(4, SLOPPY);
    find_keys(keys);
    for (uint32_t i = 0; i < 3000; i++) {
        (void)snprintf(other, sizeof other, "other:%u", i);
        assert_string_equal(ASK(1, "SET", other, "v"), "+OK");
    }
    for (uint32_t i = 1; i < KEYS; i++)
        assert_string_equal(ASK(1, "SET", keys[i], "100"), "+OK");
    assert_true(interrupt_flush(0));
    for (uint32_t i = 0; i < KEYS; i++) {
        assert_string_equal(ASK(1, "INCR", keys[i]), i == 0 ? ":1" : ":101");
        assert_string_equal(ASK(1, "EXPIRE", keys[i], "100"), ":1");
    }
    small_cluster_freeze(cluster, 0, false);
    assert_string_equal(small_cluster_reply(cluster, 0), "+OK");
    for (uint32_t i = 0; i < KEYS; i++)
        assert_string_equal(ASK(1, "GET", keys[i]), i == 0 ? "1" : "(nil)");
    small_cluster_destroy(cluster);
}

/* With one partition, the listing asks only three of the nodes. */
static void the_clock_of_a_member_that_is_no_replica_is_raised_too(void **state) {
    (void)state;
    has_one_partition = true;
    start(6, SLOPPY);
    has_one_partition = false;
    small_cluster_set_clock(cluster, 0, 200);
    struct timestamp begun = timestamp_of(small_cluster_node(cluster, 0)->wall, 200);
    assert_true(interrupt_flush(0));
    for (uint32_t node = 1; node < node_count; node++)
        assert_true(small_cluster_node(cluster, node)->clock.last.value >=
                    small_cluster_node(cluster, 0)->clock.last.value);
    assert_true(timestamp_is_later(small_cluster_node(cluster, 0)->clock.last, begun));
    small_cluster_destroy(cluster);
}

static void lose_disks(uint32_t count) {
    for (uint32_t node = 0; node < count; node++)
        small_cluster_crash(cluster, node, LOSE_DISK);
    for (uint32_t node = 0; node < count; node++)
        small_cluster_start(cluster, node);
    run_seconds(20);
}

static void a_flush_fails_while_lost_disks_may_bring_keys_back(void **state) {
    (void)state;
    start(3, SLOPPY);
    lose_disks(1);
    assert_string_equal(ASK(2, "FLUSHDB"), "+OK");
    lose_disks(2);
    for (uint32_t node = 0; node < 3; node++) {
        const char *reply = ASK(node, "FLUSHDB");
        assert_true(begins_with(reply, "-UNAVAILABLE"));
        assert_non_null(strstr(reply, "lost data"));
    }
    assert_string_equal(ASK(2, "SET", "k", "v"), "+OK");
    assert_true(begins_with(ASK(2, "FLUSHDB"), "-INDOUBT"));
    assert_string_equal(ASK(2, "GET", "k"), "(nil)");
    assert_int_equal(small_cluster_figures(cluster, 2).flushes_incomplete, 2);
    small_cluster_destroy(cluster);
}

static void a_flush_fails_while_only_a_hint_and_an_absent_replica_have_a_write(void **state) {
    (void)state;
    start(5, SLOPPY);
    uint32_t owners[3];
    for (uint32_t place = 0; place < 3; place++)
        owners[place] = small_cluster_owner(cluster, "k", place);
    small_cluster_cut(cluster, owners[0], owners[1]);
    small_cluster_cut(cluster, owners[0], owners[2]);
    run_seconds(10);
    assert_string_equal(ASK(owners[0], "SET", "k", "old"), "+OK");
    small_cluster_stop(cluster, owners[0]);
    run_seconds(10);
    const char *reply = ASK(owners[1], "FLUSHDB");
    assert_true(begins_with(reply, "-UNAVAILABLE"));
    assert_non_null(strstr(reply, "fallbacks"));
    small_cluster_join(cluster, owners[0], owners[1]);
    small_cluster_join(cluster, owners[0], owners[2]);
    small_cluster_start(cluster, owners[0]);
    run_seconds(10);
    assert_string_equal(ASK(owners[1], "FLUSHDB"), "+OK");
    assert_string_equal(ASK(owners[0], "GET", "k"), "(nil)");
    small_cluster_destroy(cluster);
}

enum { MANY_KEYS = 400 };

static void write_many_keys(void) {
    for (uint32_t i = 0; i < MANY_KEYS; i++) {
        char key[NAME_SIZE];
        (void)snprintf(key, sizeof key, "key:%u", i);
        assert_string_equal(ASK(i % node_count, "SET", key, "old"), "+OK");
    }
}

static void note_most_requests(void *context, struct node *node) {
    uint32_t *most = context, requests = node->coordinator->requests.under_way;
    *most = requests > *most ? requests : *most;
}

/* Four nodes make four sets of three replicas, and one of them lacks the flush's node. */
static void keys_with_the_same_replicas_are_deleted_in_one_request(void **state) {
    (void)state;
    uint32_t most = 0;
    start(4, SLOPPY);
    write_many_keys();
    small_cluster_watch(cluster, note_most_requests, &most);
    assert_string_equal(ASK(0, "FLUSHDB"), "+OK");
    assert_in_range(most, 1, 10);
    for (uint32_t node = 0; node < node_count; node++)
        small_cluster_crash(cluster, node, LOSE_UNSYNCED);
    small_cluster_start_all(cluster);
    for (uint32_t node = 0; node < node_count; node++)
        assert_string_equal(ASK(node, "DBSIZE", "HELD"), ":0");
    small_cluster_destroy(cluster);
}

static void a_page_that_one_replica_does_not_sync_is_deleted_key_by_key(void **state) {
    (void)state;
    start(3, SLOPPY);
    write_many_keys();
    small_cluster_hold_syncs(cluster, 1, true);
    assert_string_equal(ASK(0, "FLUSHDB"), "+OK");
    assert_string_equal(ASK(2, "DBSIZE"), ":0");
    small_cluster_destroy(cluster);
}

static void a_page_that_too_few_replicas_sync_leaves_the_flush_in_doubt(void **state) {
    (void)state;
    start(3, SLOPPY);
    write_many_keys();
    small_cluster_hold_syncs(cluster, 1, true);
    small_cluster_hold_syncs(cluster, 2, true);
    small_cluster_send(cluster, 0, "FLUSHDB", NULL);
    run_seconds(60);
    assert_memory_equal(small_cluster_reply(cluster, 0), "-INDOUBT", sizeof "-INDOUBT" - 1);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_write_at_any_moment_of_a_flush_survives_it),
        cmocka_unit_test(a_write_survives_that_the_minting_replica_has_missed),
        cmocka_unit_test(a_value_from_a_clock_that_was_ahead_is_deleted),
        cmocka_unit_test(a_value_whose_ballot_is_ahead_of_all_clocks_is_deleted),
        cmocka_unit_test(an_increment_or_a_new_deadline_saves_no_old_value),
        cmocka_unit_test(the_clock_of_a_member_that_is_no_replica_is_raised_too),
        cmocka_unit_test(a_flush_fails_while_lost_disks_may_bring_keys_back),
        cmocka_unit_test(a_flush_fails_while_only_a_hint_and_an_absent_replica_have_a_write),
        cmocka_unit_test(keys_with_the_same_replicas_are_deleted_in_one_request),
        cmocka_unit_test(a_page_that_one_replica_does_not_sync_is_deleted_key_by_key),
        cmocka_unit_test(a_page_that_too_few_replicas_sync_leaves_the_flush_in_doubt),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
