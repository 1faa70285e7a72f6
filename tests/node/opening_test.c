/* When a restarted node begins to take clients. The oracles excuse what an old disk shows before
 * its node has met a peer, so they cannot tell whether the node has waited for one. */
#include "engine/node/core/core.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static bool is_open(struct small_cluster *cluster) {
    return small_cluster_node(cluster, 0)->takes_clients;
}

/* Lets so many hundredths of request_timeout pass. */
static void run_percent(struct small_cluster *cluster, uint64_t percent) {
    uint64_t timeout = small_cluster_node(cluster, 0)->config.request_timeout.nanoseconds;
    small_cluster_run(cluster, (struct duration){timeout / 100 * percent});
}

static void restart(struct small_cluster *cluster) {
    small_cluster_crash(cluster, 0, KEEP_WRITTEN);
    small_cluster_start(cluster, 0);
}

static void assert_waits_its_time(struct small_cluster *cluster) {
    run_percent(cluster, 49);
    assert_false(is_open(cluster));
    run_percent(cluster, 2);
    assert_true(is_open(cluster));
}

/* With r = w = 1 the node could serve every key without its peers. */
static void a_node_waits_for_a_slow_peer_that_no_quorum_needs(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 1, 1, false);
    small_cluster_stall(cluster, 2, 0, true);
    restart(cluster);
    run_percent(cluster, 40);
    assert_false(is_open(cluster));
    small_cluster_stall(cluster, 2, 0, false);
    run_percent(cluster, 1);
    assert_true(is_open(cluster));
    small_cluster_destroy(cluster);
}

static void a_node_waits_for_silent_peers_for_half_of_request_timeout(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 1, 1, false);
    small_cluster_freeze(cluster, 1, true);
    small_cluster_freeze(cluster, 2, true);
    restart(cluster);
    assert_waits_its_time(cluster);
    small_cluster_destroy(cluster);
}

static void a_node_waits_for_stopped_peers_only_if_a_quorum_needs_them(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, false);
    small_cluster_crash(cluster, 2, KEEP_WRITTEN);
    restart(cluster);
    run_percent(cluster, 1);
    assert_true(is_open(cluster));
    small_cluster_crash(cluster, 1, KEEP_WRITTEN);
    restart(cluster);
    assert_waits_its_time(cluster);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_node_waits_for_a_slow_peer_that_no_quorum_needs),
        cmocka_unit_test(a_node_waits_for_silent_peers_for_half_of_request_timeout),
        cmocka_unit_test(a_node_waits_for_stopped_peers_only_if_a_quorum_needs_them),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
