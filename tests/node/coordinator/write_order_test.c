/* Two blind writes that a client made one after the other never change places, whichever nodes mint
 * them, however late, and whatever the clocks say. */
#include "engine/node/coordinator/request.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

static struct small_cluster *create(uint32_t nodes, bool sloppy) {
    struct small_cluster_options options = {
        .nodes = nodes, .n = 3, .r = 2, .w = 2, .sloppy = sloppy};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}

/* A node that does not own the key. */
static uint32_t stranger_of(struct small_cluster *cluster, const char *key, uint32_t place) {
    return small_cluster_owner(cluster, key, 3 + place);
}

static void assert_everywhere(struct small_cluster *cluster, uint32_t nodes, const char *key,
                              const char *value) {
    for (uint32_t node = 0; node < nodes; node++)
        assert_string_equal(small_cluster_ask(cluster, node, "GET", key, NULL), value);
}

/* A node takes a leap of its clock for a pause, and refuses writes for a moment. */
static void set_clock(struct small_cluster *cluster, uint32_t node, int64_t milliseconds) {
    small_cluster_set_clock(cluster, node, milliseconds);
    small_cluster_run(cluster, duration_of_seconds(1));
}

static void a_write_that_a_frozen_owner_carries_out_later_stays_behind_the_delete(void **state) {
    (void)state;
    struct small_cluster *cluster = create(5, true);
    uint32_t owner = small_cluster_owner(cluster, "k", 0);
    uint32_t first = stranger_of(cluster, "k", 0);
    uint32_t second = stranger_of(cluster, "k", 1);
    small_cluster_freeze(cluster, owner, true);
    assert_string_equal(small_cluster_ask(cluster, first, "SET", "k", "v", NULL), "+OK");
    small_cluster_run(cluster, duration_of_seconds(20));
    assert_true(begins_with(small_cluster_ask(cluster, second, "DEL", "k", NULL), ":"));
    small_cluster_freeze(cluster, owner, false);
    small_cluster_run(cluster, duration_of_seconds(20));
    assert_everywhere(cluster, 5, "k", "(nil)");
    small_cluster_destroy(cluster);
}

/* The owner is awake, so nothing but the timestamp tells that the write is an old one. */
static void a_write_that_lay_in_a_stalled_link_stays_behind_the_delete(void **state) {
    (void)state;
    struct small_cluster *cluster = create(5, true);
    uint32_t owner = small_cluster_owner(cluster, "k", 0);
    uint32_t first = stranger_of(cluster, "k", 0);
    small_cluster_stall(cluster, first, owner, true);
    assert_string_equal(small_cluster_ask(cluster, first, "SET", "k", "v", NULL), "+OK");
    assert_true(begins_with(
        small_cluster_ask(cluster, stranger_of(cluster, "k", 1), "DEL", "k", NULL), ":"));
    small_cluster_stall(cluster, first, owner, false);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_everywhere(cluster, 5, "k", "(nil)");
    small_cluster_destroy(cluster);
}

/* It is recovering for so long. */
static const char *reply_after(uint32_t milliseconds) {
    struct small_cluster *cluster =
        small_cluster_create(&(struct small_cluster_options){.nodes = 1, .n = 1, .r = 1, .w = 1});
    small_cluster_start_all(cluster);
    small_cluster_crash(cluster, 0, KEEP_WRITTEN);
    small_cluster_hold_disk(cluster, 0, true);
    small_cluster_start(cluster, 0);
    small_cluster_send(cluster, 0, "SET", "k", "v", NULL);
    small_cluster_run(cluster, duration_of_milliseconds(milliseconds));
    small_cluster_hold_disk(cluster, 0, false);
    const char *verdict = begins_with(small_cluster_reply(cluster, 0), "-BUSY") ? "old" : "new";
    small_cluster_destroy(cluster);
    return verdict;
}

static void what_came_during_a_long_recovery_may_be_old(void **state) {
    (void)state;
    assert_string_equal(reply_after(1000), "new");
    assert_string_equal(reply_after(5000), "old");
}

static void a_node_that_stood_still_refuses_what_lay_in_its_sockets(void **state) {
    (void)state;
    for (uint32_t frozen = 0; frozen < 5; frozen++) {
        struct small_cluster *cluster = create(5, true);
        uint32_t other = (frozen + 1) % 5;
        assert_string_equal(small_cluster_ask(cluster, frozen, "SET", "k", "old", NULL), "+OK");
        small_cluster_freeze(cluster, frozen, true);
        small_cluster_send(cluster, frozen, "SET", "k", "late", NULL);
        small_cluster_run(cluster, duration_of_seconds(20));
        assert_string_equal(small_cluster_ask(cluster, other, "SET", "k", "new", NULL), "+OK");
        small_cluster_freeze(cluster, frozen, false);
        assert_true(begins_with(small_cluster_reply(cluster, frozen), "-BUSY"));
        small_cluster_run(cluster, duration_of_seconds(1));
        assert_everywhere(cluster, 5, "k", "new");
        assert_string_equal(small_cluster_ask(cluster, frozen, "SET", "k", "fresh", NULL), "+OK");
        assert_everywhere(cluster, 5, "k", "fresh");
        small_cluster_destroy(cluster);
    }
}

static void the_later_write_wins_through_whatever_nodes_and_clocks(void **state) {
    (void)state;
    static const int64_t HOUR = 60 * 60 * 1000;
    for (uint32_t first = 0; first < 5; first++) {
        for (uint32_t second = 0; second < 5; second++) {
            struct small_cluster *cluster = create(5, false);
            small_cluster_scatter_clocks(cluster);
            set_clock(cluster, first, 30 * HOUR);
            if (second != first)
                set_clock(cluster, second, -HOUR);
            assert_string_equal(small_cluster_ask(cluster, first, "SET", "k", "one", NULL), "+OK");
            assert_string_equal(small_cluster_ask(cluster, second, "SET", "k", "two", NULL), "+OK");
            assert_everywhere(cluster, 5, "k", "two");
            assert_string_equal(small_cluster_ask(cluster, second, "DEL", "k", NULL), ":1");
            assert_everywhere(cluster, 5, "k", "(nil)");
            small_cluster_destroy(cluster);
        }
    }
}

/* The first owner has missed a write of a node whose clock is ahead. So a write that it takes in is
 * repeated with a later timestamp. */
static void make_first_owner_late(struct small_cluster *cluster, const char *key) {
    uint32_t late = small_cluster_owner(cluster, key, 0);
    uint32_t other = small_cluster_owner(cluster, key, 1);
    uint32_t third = small_cluster_owner(cluster, key, 2);
    set_clock(cluster, other, 9000);
    small_cluster_cut(cluster, late, other);
    small_cluster_cut(cluster, late, third);
    assert_string_equal(small_cluster_ask(cluster, other, "SET", key, "ahead", NULL), "+OK");
    small_cluster_join(cluster, late, other);
    small_cluster_join(cluster, late, third);
    while (!small_cluster_believes_in(cluster, late, other) ||
           !small_cluster_believes_in(cluster, late, third))
        small_cluster_run(cluster, duration_of_milliseconds(10));
}

static void what_a_late_write_gives_back_covers_it(void **state) {
    (void)state;
    for (uint32_t place = 0; place < 5; place++) {
        struct small_cluster *cluster = create(5, false);
        uint32_t node = small_cluster_owner(cluster, "k", place);
        make_first_owner_late(cluster, "k");
        const char *context = small_cluster_ask(cluster, node, "DSET", "k", "", "one", NULL);
        (void)small_cluster_ask(cluster, node, "DSET", "k", context, "two", NULL);
        const char *values = small_cluster_values(cluster, node, "k");
        assert_non_null(strstr(values, "two"));
        assert_null(strstr(values, "one"));
        small_cluster_destroy(cluster);
    }
}

/* The owner has deleted the key, and given it to the next holder, but its answer does not come. */
static void a_delete_is_not_repeated_above_a_write_that_has_seen_it(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3, false);
    uint32_t owner = small_cluster_owner(cluster, "k", 0);
    uint32_t holder = small_cluster_owner(cluster, "k", 2);
    assert_string_equal(small_cluster_ask(cluster, holder, "SET", "k", "one", "NX", NULL), "+OK");
    small_cluster_stall(cluster, owner, holder, true);
    small_cluster_send(cluster, holder, "DEL", "k", NULL);
    while (strcmp(small_cluster_ask(cluster, owner, "SET", "k", "two", "NX", NULL), "+OK") != 0)
        small_cluster_run(cluster, duration_of_milliseconds(1));
    (void)small_cluster_reply(cluster, holder);
    small_cluster_stall(cluster, owner, holder, false);
    assert_everywhere(cluster, 3, "k", "two");
    small_cluster_destroy(cluster);
}

/* The members of a cluster from an earlier release may differ in their quorums. */
static void n0_alone_waits_for_all(struct node_config *config) {
    static struct keyspace_config all;
    config->protocol_newest = PEER_PROTOCOL_OLDEST;
    if (!bytes_equal(config->name, bytes_of_text("n0")))
        return;
    all = config->keyspaces[0];
    all.w = 3;
    config->keyspaces = &all;
}

/* Two replicas have a write of their own each. The clocks are so many milliseconds ahead, and no
 * two agree, so that all nodes serve. */
static void write_after_two_others(const int64_t ahead[3]) {
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 3, .n = 3, .r = 3, .w = 1, .configure = n0_alone_waits_for_all});
    small_cluster_start_all(cluster);
    for (uint32_t node = 0; node < 3; node++)
        set_clock(cluster, node, ahead[node] + 15000 * (int64_t)node);
    for (uint32_t node = 0; node < 3; node++)
        small_cluster_cut(cluster, node, (node + 1) % 3);
    for (uint32_t node = 1; node < 3; node++)
        assert_string_equal(small_cluster_ask(cluster, node, "SET", "k", "earlier", NULL), "+OK");
    for (uint32_t node = 0; node < 3; node++)
        small_cluster_join(cluster, node, (node + 1) % 3);
    small_cluster_run(cluster, duration_of_seconds(2));
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "last", NULL), "+OK");
    assert_everywhere(cluster, 3, "k", "last");
    small_cluster_destroy(cluster);
}

/* Also by clocks that are too far ahead to drag the others along. */
static void a_write_comes_after_all_that_its_replicas_hold_whichever_answers_first(void **state) {
    (void)state;
    static const int64_t AHEAD[] = {0, 60000, 2 * 86400000, 4 * 86400000};
    for (uint32_t i = 0; i < 4 * 4 * 4; i++)
        write_after_two_others((const int64_t[]){AHEAD[i % 4], AHEAD[i / 4 % 4], AHEAD[i / 16]});
}

static void hold_disks_in_second_round(void *cluster, struct node *node) {
    for (uint32_t i = 0; i < request_capacity(node); i++) {
        const struct request *request = request_at(node, i);
        bool is_put = request != NULL && request->kind == REQUEST_PUT;
        for (uint32_t other = 1; is_put && request->put.stage == STAGE_FINAL && other < 3; other++)
            small_cluster_hold_disk(cluster, other, true);
    }
}

static void without_repairs(struct node_config *config) {
    config->handoff_interval = config->anti_entropy_interval = (struct duration){0};
}

/* Only the other two hold the newer write, and no clock follows one that is two days ahead. */
static void the_later_timestamp_is_on_as_many_disks_as_the_write_asks_for(void **state) {
    (void)state;
    struct small_cluster_options options = {
        .nodes = 3, .n = 3, .r = 1, .w = 1, .sync = STORE_SYNC_NEVER, .configure = without_repairs};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    small_cluster_scatter_clocks(cluster);
    set_clock(cluster, 1, 2 * 24 * 3600 * 1000);
    small_cluster_cut(cluster, 0, 1);
    assert_string_equal(small_cluster_ask(cluster, 1, "SET", "k", "a", NULL), "+OK");
    small_cluster_run(cluster, duration_of_milliseconds(1));
    small_cluster_watch(cluster, hold_disks_in_second_round, cluster);
    const char *reply = small_cluster_ask(cluster, 0, "DSET", "k", "", "b", "DW", "2", NULL);
    assert_true(begins_with(reply, "-INDOUBT"));
    small_cluster_destroy(cluster);
}

/* Of the only sibling, which DLOCAL shows as [[actor, :counter, :timestamp, kind, value]]. */
static uint64_t timestamp_on(struct small_cluster *cluster, uint32_t node) {
    const char *timestamp = strrchr(small_cluster_ask(cluster, node, "DLOCAL", "k", NULL), ':');
    assert_non_null(timestamp);
    return strtoull(timestamp + 1, NULL, 10);
}

/* No clock follows the first node's, and the owner that mints has never seen the value. */
static void a_write_with_a_context_is_later_than_what_its_client_has_seen(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 2, .n = 2, .r = 1, .w = 1, .configure = without_repairs});
    small_cluster_start_all(cluster);
    set_clock(cluster, 0, 2 * 24 * 3600 * 1000);
    small_cluster_cut(cluster, 0, 1);
    const char *context = small_cluster_ask(cluster, 0, "DSET", "k", "", "one", NULL);
    assert_true(small_cluster_ask(cluster, 1, "DDEL", "k", context, NULL)[0] != '-');
    assert_true(timestamp_on(cluster, 1) > timestamp_on(cluster, 0));
    small_cluster_destroy(cluster);
}

static struct small_cluster *create_strict(uint32_t nodes, enum store_sync sync) {
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = nodes, .n = 3, .r = 2, .w = 2, .strict = true, .sync = sync});
    small_cluster_start_all(cluster);
    return cluster;
}

static void note_stages(void *stages, struct node *node) {
    for (uint32_t i = 0; i < request_capacity(node); i++) {
        if (request_at(node, i) != NULL)
            *(uint32_t *)stages |= 1U << request_at(node, i)->put.stage;
    }
}

static void only_a_strict_write_asks_first(void **state) {
    (void)state;
    for (uint32_t is_strict = 0; is_strict < 2; is_strict++) {
        struct small_cluster *cluster =
            is_strict ? create_strict(3, STORE_SYNC_INTERVAL) : create(3, false);
        uint32_t stages = 0;
        small_cluster_watch(cluster, note_stages, &stages);
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
        assert_int_equal(stages, is_strict ? 1U << STAGE_UNORDERED | 1U << STAGE_FINAL
                                           : 1U << STAGE_EXPOSED);
        small_cluster_destroy(cluster);
    }
}

static void a_node_that_reaches_one_owner_lets_it_ask_for_the_timestamp(void **state) {
    (void)state;
    struct small_cluster *cluster = create_strict(4, STORE_SYNC_INTERVAL);
    uint32_t stranger = stranger_of(cluster, "k", 0);
    uint32_t ahead = small_cluster_owner(cluster, "k", 1);
    small_cluster_scatter_clocks(cluster);
    set_clock(cluster, ahead, 2 * 24 * 3600 * 1000);
    assert_string_equal(small_cluster_ask(cluster, ahead, "SET", "k", "one", NULL), "+OK");
    small_cluster_cut(cluster, stranger, ahead);
    small_cluster_cut(cluster, stranger, small_cluster_owner(cluster, "k", 2));
    assert_string_equal(small_cluster_ask(cluster, stranger, "SET", "k", "two", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, ahead, "GET", "k", NULL), "two");
    small_cluster_destroy(cluster);
}

/* A loss of power would take the value away again. */
static void a_strict_read_shows_nothing_unsynced_where_writes_wait_for_syncs(void **state) {
    (void)state;
    struct small_cluster *cluster = create_strict(3, STORE_SYNC_ALWAYS);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "old", NULL), "+OK");
    for (uint32_t node = 0; node < 3; node++)
        small_cluster_hold_syncs(cluster, node, true);
    assert_true(begins_with(small_cluster_ask(cluster, 0, "SET", "k", "new", NULL), "-INDOUBT"));
    assert_true(begins_with(small_cluster_ask(cluster, 1, "GET", "k", NULL), "-UNAVAILABLE"));
    for (uint32_t node = 0; node < 3; node++)
        small_cluster_hold_syncs(cluster, node, false);
    assert_everywhere(cluster, 3, "k", "new");
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_write_comes_after_all_that_its_replicas_hold_whichever_answers_first),
        cmocka_unit_test(a_write_that_a_frozen_owner_carries_out_later_stays_behind_the_delete),
        cmocka_unit_test(a_write_that_lay_in_a_stalled_link_stays_behind_the_delete),
        cmocka_unit_test(what_came_during_a_long_recovery_may_be_old),
        cmocka_unit_test(a_node_that_stood_still_refuses_what_lay_in_its_sockets),
        cmocka_unit_test(the_later_write_wins_through_whatever_nodes_and_clocks),
        cmocka_unit_test(what_a_late_write_gives_back_covers_it),
        cmocka_unit_test(a_delete_is_not_repeated_above_a_write_that_has_seen_it),
        cmocka_unit_test(the_later_timestamp_is_on_as_many_disks_as_the_write_asks_for),
        cmocka_unit_test(a_write_with_a_context_is_later_than_what_its_client_has_seen),
        cmocka_unit_test(only_a_strict_write_asks_first),
        cmocka_unit_test(a_node_that_reaches_one_owner_lets_it_ask_for_the_timestamp),
        cmocka_unit_test(a_strict_read_shows_nothing_unsynced_where_writes_wait_for_syncs),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
