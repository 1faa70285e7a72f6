/* How often a dead member is dialled, and how soon it is met all the same. */
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { AWAY = 2 };

static void usual_timing(struct node_config *config) {
    config->gossip_interval = duration_of_milliseconds(500);
    config->suspect_after_min = duration_of_seconds(2);
    config->dead_after = duration_of_seconds(10);
    config->reconnect_after = duration_of_milliseconds(200);
}

static struct small_cluster *three_nodes(void) {
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 3, .n = 3, .r = 2, .w = 2, .configure = usual_timing});
    small_cluster_start_all(cluster);
    return cluster;
}

static const struct peer *peer_of(struct small_cluster *cluster, uint32_t from, uint32_t to) {
    static const char *const NAMES[] = {"n0", "n1", "n2"};
    struct node *node = small_cluster_node(cluster, from);
    uint32_t member = 0;
    while (!bytes_equal(node->members[member].name, bytes_of_text(NAMES[to])))
        member++;
    return node->peers->members[member];
}

/* Until the first node has just dialled the dead member in vain. */
static void run_until_backed_off(struct small_cluster *cluster) {
    small_cluster_run(cluster, duration_of_seconds(30));
    uint64_t dials = peer_of(cluster, 0, AWAY)->dials;
    while (peer_of(cluster, 0, AWAY)->dials == dials)
        small_cluster_run(cluster, duration_of_milliseconds(10));
}

static struct small_cluster *with_one_cut_off(void) {
    struct small_cluster *cluster = three_nodes();
    small_cluster_cut(cluster, 0, AWAY);
    small_cluster_cut(cluster, 1, AWAY);
    run_until_backed_off(cluster);
    return cluster;
}

static bool are_linked(struct small_cluster *cluster, uint32_t one, uint32_t other) {
    return small_cluster_believes_in(cluster, one, other) &&
           small_cluster_believes_in(cluster, other, one);
}

static void a_dead_member_is_dialled_seldom_and_met_as_soon_as_it_starts(void **state) {
    (void)state;
    struct small_cluster *cluster = three_nodes();
    small_cluster_crash(cluster, AWAY, KEEP_WRITTEN);
    run_until_backed_off(cluster);
    uint64_t dials = peer_of(cluster, 0, AWAY)->dials;
    small_cluster_run(cluster, duration_of_seconds(60));
    assert_in_range(peer_of(cluster, 0, AWAY)->dials - dials, 60 / 4, 60 / 3);
    run_until_backed_off(cluster);
    small_cluster_start(cluster, AWAY);
    small_cluster_run(cluster, duration_of_milliseconds(50));
    assert_true(are_linked(cluster, 0, AWAY));
    small_cluster_destroy(cluster);
}

static void a_healed_link_is_found_within_twice_suspect_after(void **state) {
    (void)state;
    struct small_cluster *cluster = with_one_cut_off();
    small_cluster_join(cluster, 0, AWAY);
    small_cluster_run(cluster, duration_of_seconds(4));
    assert_true(are_linked(cluster, 0, AWAY));
    small_cluster_destroy(cluster);
}

static void a_member_that_gossip_calls_alive_is_dialled_without_backoff(void **state) {
    (void)state;
    struct small_cluster *cluster = with_one_cut_off();
    small_cluster_join(cluster, 1, AWAY);
    const struct node *node = small_cluster_node(cluster, 0);
    const struct peer *peer = peer_of(cluster, 0, AWAY);
    while (membership_status(node->membership, peer->member) == MEMBER_DEAD)
        small_cluster_run(cluster, duration_of_milliseconds(10));
    uint64_t dials = peer->dials;
    small_cluster_run(cluster, duration_of_milliseconds(900));
    assert_true(peer->dials - dials >= 3);
    small_cluster_destroy(cluster);
}

/* The operator may have corrected a secret or a certificate. */
static void a_reload_has_the_dead_dialled_at_once(void **state) {
    (void)state;
    struct small_cluster *cluster = with_one_cut_off();
    small_cluster_join(cluster, 0, AWAY);
    small_cluster_reload(cluster, 0, usual_timing);
    small_cluster_run(cluster, duration_of_milliseconds(10));
    assert_true(are_linked(cluster, 0, AWAY));
    small_cluster_destroy(cluster);
}

static void lose_power(struct small_cluster *cluster) {
    small_cluster_silence(cluster, AWAY);
    small_cluster_crash(cluster, AWAY, LOSE_UNSYNCED);
}

static void expect_met_at_its_start(struct small_cluster *cluster) {
    small_cluster_start(cluster, AWAY);
    small_cluster_run(cluster, duration_of_milliseconds(50));
    assert_true(are_linked(cluster, 0, AWAY));
    small_cluster_destroy(cluster);
}

static void a_handshake_with_a_former_process_does_not_delay_the_next(void **state) {
    (void)state;
    struct small_cluster *cluster = three_nodes();
    small_cluster_crash(cluster, AWAY, KEEP_WRITTEN);
    small_cluster_hold_disk(cluster, AWAY, true);
    small_cluster_start(cluster, AWAY);
    small_cluster_run(cluster, duration_of_milliseconds(500));
    assert_int_equal(peer_of(cluster, 0, AWAY)->phase, PEER_GREETING);
    lose_power(cluster);
    small_cluster_hold_disk(cluster, AWAY, false);
    expect_met_at_its_start(cluster);
}

static void a_dial_back_to_a_former_process_does_not_delay_the_next(void **state) {
    (void)state;
    struct small_cluster *cluster = three_nodes();
    small_cluster_crash(cluster, AWAY, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_milliseconds(500));
    const struct peer *peer = peer_of(cluster, 0, AWAY);
    small_cluster_start(cluster, AWAY);
    for (uint32_t events = 0; peer->dials_back_for == 0; events++) {
        assert_true(events < 10000);
        small_cluster_run_events(cluster, 1);
    }
    lose_power(cluster);
    small_cluster_run(cluster, duration_of_milliseconds(10));
    assert_int_equal(peer->phase, PEER_GREETING);
    expect_met_at_its_start(cluster);
}

/* TCP sends again ever more seldom, so a question on that link would get its reset late. */
static void a_link_that_has_stopped_answering_does_not_delay_the_next_process(void **state) {
    (void)state;
    struct small_cluster *cluster = three_nodes();
    lose_power(cluster);
    while (small_cluster_believes_in(cluster, 0, AWAY))
        small_cluster_run(cluster, duration_of_milliseconds(10));
    assert_int_equal(peer_of(cluster, 0, AWAY)->phase, PEER_READY);
    expect_met_at_its_start(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_dead_member_is_dialled_seldom_and_met_as_soon_as_it_starts),
        cmocka_unit_test(a_healed_link_is_found_within_twice_suspect_after),
        cmocka_unit_test(a_member_that_gossip_calls_alive_is_dialled_without_backoff),
        cmocka_unit_test(a_reload_has_the_dead_dialled_at_once),
        cmocka_unit_test(a_handshake_with_a_former_process_does_not_delay_the_next),
        cmocka_unit_test(a_dial_back_to_a_former_process_does_not_delay_the_next),
        cmocka_unit_test(a_link_that_has_stopped_answering_does_not_delay_the_next_process),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
