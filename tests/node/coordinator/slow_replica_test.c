/* A replica that is taken for slow is asked last, but no request fails without having asked it. */
#include "engine/node/coordinator/coordinator_internal.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

static struct small_cluster *start(struct small_cluster_options options) {
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}

static uint32_t member_at(struct small_cluster *cluster, uint32_t node, uint32_t other) {
    const struct node *its = small_cluster_node(cluster, other);
    return member_of_id(small_cluster_node(cluster, node), its->member_ids[its->self]);
}

static void take_for_behind(struct small_cluster *cluster, uint32_t node, uint32_t other) {
    struct node *own = small_cluster_node(cluster, node);
    uint32_t member = member_at(cluster, node, other);
    peer_note_wanted(own->peers->members[member], own->now);
}

/* A node learns of it by the next write. This one goes to the replicas of "k". */
static void fill_disk(struct small_cluster *cluster, uint32_t node) {
    small_cluster_fail_writes(cluster, node, DISK_FULL);
    (void)small_cluster_ask(cluster, node, "SET", "{k}other", "v", NULL);
}

/* --- strict reads ----------------------------------------------------------------------------- */

static void a_strict_read_asks_a_spared_owner_that_no_fallback_replaces(void **state) {
    (void)state;
    struct small_cluster *cluster = start((struct small_cluster_options){
        .nodes = 3, .n = 2, .r = 1, .w = 2, .sloppy = true, .strict = true});
    uint32_t reader = small_cluster_owner(cluster, "k", 0);
    assert_string_equal(small_cluster_ask(cluster, reader, "SET", "k", "v", NULL), "+OK");
    take_for_behind(cluster, reader, small_cluster_owner(cluster, "k", 1));
    assert_string_equal(small_cluster_ask(cluster, reader, "GET", "k", NULL), "v");
    small_cluster_destroy(cluster);
}

/* Node 1 has missed the write. */
static struct small_cluster *start_with_stale_node(void) {
    struct small_cluster *cluster =
        start((struct small_cluster_options){.nodes = 3, .n = 3, .r = 2, .w = 2, .strict = true});
    small_cluster_cut(cluster, 0, 1);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    small_cluster_join(cluster, 0, 1);
    small_cluster_run(cluster, duration_of_seconds(10));
    return cluster;
}

static void read_sparing_node_2(struct small_cluster *cluster) {
    take_for_behind(cluster, 0, 2);
    assert_string_equal(small_cluster_ask(cluster, 0, "GET", "k", NULL), "v");
    assert_int_equal(small_cluster_figures(cluster, 0).read_repairs, 1);
}

static void a_strict_read_asks_a_spared_owner_when_the_stale_one_ends(void **state) {
    (void)state;
    struct small_cluster *cluster = start_with_stale_node();
    small_cluster_hold_disk(cluster, 1, true);
    take_for_behind(cluster, 0, 2);
    small_cluster_send(cluster, 0, "GET", "k", NULL);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_int_equal(small_cluster_figures(cluster, 0).read_repairs, 1);
    small_cluster_crash(cluster, 1, KEEP_WRITTEN);
    assert_string_equal(small_cluster_reply(cluster, 0), "v");
    small_cluster_destroy(cluster);
}

static void a_strict_read_asks_a_spared_owner_when_its_repair_is_not_answered(void **state) {
    (void)state;
    struct small_cluster *cluster = start_with_stale_node();
    small_cluster_hold_disk(cluster, 1, true);
    read_sparing_node_2(cluster);
    small_cluster_hold_disk(cluster, 1, false);
    small_cluster_destroy(cluster);
}

static void a_strict_read_whose_repair_succeeds_leaves_a_spared_owner_alone(void **state) {
    (void)state;
    struct small_cluster *cluster = start_with_stale_node();
    small_cluster_freeze(cluster, 2, true);
    read_sparing_node_2(cluster);
    struct node *reader = small_cluster_node(cluster, 0);
    const struct lane *lanes =
        admission_lanes(reader, keyspace_of(reader, bytes_of_text("k")), member_at(cluster, 0, 2));
    assert_int_equal(lanes[LANE_READ].held, 0);
    small_cluster_freeze(cluster, 2, false);
    small_cluster_destroy(cluster);
}

/* --- forwarded writes ------------------------------------------------------------------------- */

enum mishap { REFUSES, FREEZES, MISHAPS };

static void a_write_goes_to_a_silent_owner_when_the_other_does_not_take_it(void **state) {
    (void)state;
    for (uint32_t i = 0; i < 2 * MISHAPS; i++) {
        struct small_cluster *cluster =
            start((struct small_cluster_options){.nodes = 3, .n = 2, .r = 1, .w = 1});
        uint32_t silent = small_cluster_owner(cluster, "k", i % 2);
        uint32_t other = small_cluster_owner(cluster, "k", 1 - i % 2), asked = 3 - silent - other;
        if (i / 2 == REFUSES)
            fill_disk(cluster, other);
        forward_watch_give_up(small_cluster_node(cluster, asked),
                              member_at(cluster, asked, silent));
        small_cluster_freeze(cluster, other, i / 2 == FREEZES);
        assert_string_equal(small_cluster_ask(cluster, asked, "SET", "k", "v", NULL), "+OK");
        assert_string_equal(small_cluster_ask(cluster, silent, "GET", "k", NULL), "v");
        small_cluster_freeze(cluster, other, false);
        small_cluster_destroy(cluster);
    }
}

/* Five nodes, and the client's is no owner of "k". */
static struct small_cluster *start_forwarding(uint32_t *asked, uint32_t *first) {
    struct small_cluster *cluster =
        start((struct small_cluster_options){.nodes = 5, .n = 3, .r = 2, .w = 2});
    *first = small_cluster_owner(cluster, "k", 0);
    *asked = small_cluster_owner(cluster, "k", 3);
    return cluster;
}

static uint64_t milliseconds_of_a_write(struct small_cluster *cluster, uint32_t node) {
    small_cluster_send(cluster, node, "SET", "k", "v", NULL);
    small_cluster_run_events(cluster, 1000);
    struct instant began = small_cluster_node(cluster, node)->now;
    assert_string_equal(small_cluster_reply(cluster, node), "+OK");
    return duration_between(began, small_cluster_node(cluster, node)->now).nanoseconds / 1000000;
}

static void the_first_forwarded_write_is_hedged_after_hedge_after(void **state) {
    (void)state;
    uint32_t asked, first;
    struct small_cluster *cluster = start_forwarding(&asked, &first);
    small_cluster_freeze(cluster, first, true);
    assert_in_range(milliseconds_of_a_write(cluster, asked), 50, 60);
    small_cluster_freeze(cluster, first, false);
    small_cluster_destroy(cluster);
}

static void one_slow_write_does_not_delay_the_next_hedge(void **state) {
    (void)state;
    uint32_t asked, first;
    struct small_cluster *cluster = start_forwarding(&asked, &first);
    assert_in_range(milliseconds_of_a_write(cluster, asked), 0, 1);
    struct node *node = small_cluster_node(cluster, asked);
    small_cluster_run(cluster, duration_of_seconds(1));
    forward_watch_time(node, member_at(cluster, asked, first), (struct instant){0});
    small_cluster_freeze(cluster, first, true);
    assert_in_range(milliseconds_of_a_write(cluster, asked), 50, 60);
    small_cluster_freeze(cluster, first, false);
    small_cluster_destroy(cluster);
}

/* The first owners still answer the reads of the client's node, so they are never silent. Each of
 * them hears no other owner. */
static void write_past_lonely_owners(uint8_t n, uint32_t lonely) {
    struct small_cluster *cluster =
        start((struct small_cluster_options){.nodes = n + 1U, .n = n, .r = 2, .w = 2});
    uint32_t asked = small_cluster_owner(cluster, "k", n);
    for (uint32_t place = 0; place < lonely; place++) {
        for (uint32_t other = place + 1; other < n; other++)
            small_cluster_stall(cluster, small_cluster_owner(cluster, "k", place),
                                small_cluster_owner(cluster, "k", other), true);
    }
    small_cluster_send(cluster, asked, "SET", "k", "v", NULL);
    struct link_id reader = small_cluster_open(cluster, asked, LINK_CLIENT);
    uint32_t elapsed = 0;
    for (; elapsed < 2000 && small_cluster_figures(cluster, asked).writes == 0; elapsed += 20) {
        small_cluster_send_raw(cluster, asked, reader, bytes_of_text("GET {k}other\r\n"));
        small_cluster_run(cluster, duration_of_milliseconds(20));
    }
    assert_in_range(elapsed, 1000, 1040);
    assert_string_equal(small_cluster_reply(cluster, asked), "+OK");
    small_cluster_destroy(cluster);
}

static void a_write_leaves_owners_that_hear_no_other_at_half_of_its_timeout(void **state) {
    (void)state;
    write_past_lonely_owners(3, 1);
    write_past_lonely_owners(4, 2);
}

/* --- at half of the timeout ------------------------------------------------------------------- */

static void a_write_asks_the_next_fallback_when_the_first_is_silent_too(void **state) {
    (void)state;
    struct small_cluster *cluster =
        start((struct small_cluster_options){.nodes = 4, .n = 2, .r = 1, .w = 2, .sloppy = true});
    uint32_t owner = small_cluster_owner(cluster, "k", 0);
    for (uint32_t place = 1; place <= 2; place++)
        small_cluster_stall(cluster, owner, small_cluster_owner(cluster, "k", place), true);
    assert_in_range(milliseconds_of_a_write(cluster, owner), 1000, 1010);
    small_cluster_destroy(cluster);
}

static void read_no_more_than_needed(struct node_config *config) {
    config->read_repair = false;
}

static void a_read_asks_all_owners_when_its_hedge_is_silent_too(void **state) {
    (void)state;
    struct small_cluster *cluster = start((struct small_cluster_options){
        .nodes = 4, .n = 4, .r = 2, .w = 4, .configure = read_no_more_than_needed});
    uint32_t reader = small_cluster_owner(cluster, "k", 0);
    assert_string_equal(small_cluster_ask(cluster, reader, "SET", "k", "v", NULL), "+OK");
    for (uint32_t place = 1; place <= 2; place++)
        small_cluster_stall(cluster, reader, small_cluster_owner(cluster, "k", place), true);
    assert_string_equal(small_cluster_ask(cluster, reader, "GET", "k", NULL), "v");
    small_cluster_destroy(cluster);
}

/* The owner's term is always about to end, as when several owners return one after the other. */
static void an_update_waits_for_handovers_that_take_most_of_its_timeout(void **state) {
    (void)state;
    enum { NOTICES = 56, NOTICES_PER_TIMEOUT = 64 };
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, false);
    uint32_t asked = small_cluster_owner(cluster, "k", 2);
    struct node *node = small_cluster_node(cluster, asked);
    uint32_t owner = member_at(cluster, asked, small_cluster_owner(cluster, "k", 0));
    struct duration pause = {node->config.request_timeout.nanoseconds / NOTICES_PER_TIMEOUT};
    struct slowness *slowness = &node->coordinator->members[owner].slowness;
    for (uint32_t i = 0; i < NOTICES; i++) {
        slowness->is_slow = true;
        slowness->until = instant_after(node->now, (struct duration){3 * pause.nanoseconds});
        if (i == 0)
            small_cluster_send(cluster, asked, "INCR", "k", NULL);
        small_cluster_run(cluster, pause);
    }
    assert_string_equal(small_cluster_reply(cluster, asked), ":1");
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_strict_read_asks_a_spared_owner_that_no_fallback_replaces),
        cmocka_unit_test(a_strict_read_asks_a_spared_owner_when_the_stale_one_ends),
        cmocka_unit_test(a_strict_read_asks_a_spared_owner_when_its_repair_is_not_answered),
        cmocka_unit_test(a_strict_read_whose_repair_succeeds_leaves_a_spared_owner_alone),
        cmocka_unit_test(a_write_goes_to_a_silent_owner_when_the_other_does_not_take_it),
        cmocka_unit_test(the_first_forwarded_write_is_hedged_after_hedge_after),
        cmocka_unit_test(one_slow_write_does_not_delay_the_next_hedge),
        cmocka_unit_test(a_write_leaves_owners_that_hear_no_other_at_half_of_its_timeout),
        cmocka_unit_test(a_write_asks_the_next_fallback_when_the_first_is_silent_too),
        cmocka_unit_test(a_read_asks_all_owners_when_its_hedge_is_silent_too),
        cmocka_unit_test(an_update_waits_for_handovers_that_take_most_of_its_timeout),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
