/* What a start believes of the life before it. Of three nodes, the last is dead all the while. */
#include "engine/base/hash.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { DEAD = 2 };

static void syncs_always(struct node_config *config) {
    config->store.sync = STORE_SYNC_ALWAYS;
}

static void syncs_never(struct node_config *config) {
    config->store.sync = STORE_SYNC_NEVER;
}

static void start(struct small_cluster *cluster, void (*configure)(struct node_config *)) {
    small_cluster_configure(cluster, 0, configure);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(1));
}

/* The first node runs with this setting, and needs nobody. */
static struct small_cluster *create(void (*configure)(struct node_config *)) {
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, true);
    small_cluster_run(cluster, duration_of_seconds(5));
    small_cluster_crash(cluster, DEAD, KEEP_WRITTEN);
    small_cluster_stop(cluster, 0);
    start(cluster, configure);
    return cluster;
}

static enum trust_reason need(struct small_cluster *cluster) {
    struct node *node = small_cluster_node(cluster, 0);
    uint32_t member = member_of_id(node, hash64(bytes_of_text("n2")));
    return trust_needs_member(&node->replica->trust, member);
}

static void a_crash_is_judged_by_the_setting_of_the_life_that_crashed(void **state) {
    (void)state;
    struct small_cluster *cluster = create(syncs_always);
    small_cluster_crash(cluster, 0, LOSE_UNSYNCED);
    start(cluster, syncs_never);
    assert_int_equal(need(cluster), TRUST_OK);
    small_cluster_crash(cluster, 0, LOSE_UNSYNCED);
    start(cluster, syncs_always);
    assert_int_equal(need(cluster), TRUST_RESTARTED);
    small_cluster_destroy(cluster);
}

static void an_orderly_stop_adds_no_doubt_and_ends_none(void **state) {
    (void)state;
    struct small_cluster *cluster = create(syncs_never);
    assert_int_equal(need(cluster), TRUST_OK);
    small_cluster_crash(cluster, 0, LOSE_UNSYNCED);
    start(cluster, syncs_never);
    small_cluster_stop(cluster, 0);
    start(cluster, syncs_never);
    assert_int_equal(need(cluster), TRUST_RESTARTED);
    small_cluster_destroy(cluster);
}

/* Release 0.4 leaves the record as it is. Here it would have crashed, and then stopped in order. */
static void the_record_of_an_earlier_life_says_nothing(void **state) {
    (void)state;
    struct small_cluster *cluster = create(syncs_never);
    struct node *node = small_cluster_node(cluster, 0);
    uint64_t last = node->identity.incarnation;
    struct buffer body = {0};
    buffer_put_u64(&body, last - 1);
    buffer_put_u8(&body, 0);
    buffer_put_u64(&body, 0);
    replica_note_recovery(node);
    intact_load(node, buffer_bytes(&body), last);
    assert_true(node->replica->trust.may_have_lost_writes);
    intact_load(node, buffer_bytes(&body), last - 1);
    assert_false(node->replica->trust.may_have_lost_writes);
    buffer_deinit(&body);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_crash_is_judged_by_the_setting_of_the_life_that_crashed),
        cmocka_unit_test(an_orderly_stop_adds_no_doubt_and_ends_none),
        cmocka_unit_test(the_record_of_an_earlier_life_says_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
