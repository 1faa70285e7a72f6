/* What a file leaves out follows the version at which the cluster was founded, and the founders of
 * a new cluster have the same keyspaces. */
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/shape/shape.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { NODES = 3 };

static void minimal_file(struct node_config *config) {
    static struct keyspace_config keyspaces[2];
    keyspaces[0] = keyspace_config_default();
    keyspaces[1] = keyspace_config_of_locks();
    config->keyspaces = keyspaces;
    config->keyspace_count = 2;
    config->omits_keyspaces = config->omits_scripts = true;
    config->protocol_newest = 0;
}

static void last_release(struct node_config *config) {
    minimal_file(config);
    config->keyspace_count = 1;
    config->protocol_newest = PEER_PROTOCOL_OLDEST;
}

static void without_locks(struct node_config *config) {
    minimal_file(config);
    config->keyspace_count = 1;
    config->omits_keyspaces = false;
}

static struct small_cluster *create(void (*file)(struct node_config *)) {
    return small_cluster_create(
        &(struct small_cluster_options){.nodes = NODES, .n = 3, .r = 2, .w = 2, .configure = file});
}

static void start_with(struct small_cluster *cluster, uint32_t node,
                       void (*file)(struct node_config *)) {
    small_cluster_configure(cluster, node, file);
    small_cluster_start(cluster, node);
    small_cluster_run(cluster, duration_of_seconds(3));
}

static void assert_new_defaults(struct small_cluster *cluster, bool are_in_force) {
    for (uint32_t node = 0; node < NODES; node++) {
        const char *script = small_cluster_ask(cluster, node, "EVAL", "return 1", "0", NULL);
        assert_true(begins_with(script, are_in_force ? ":1" : "-UNSUPPORTED"));
        const char *watch = small_cluster_ask(cluster, node, "WATCH", "cas:k", NULL);
        assert_true(begins_with(watch, are_in_force ? "+OK" : "-UNSUPPORTED"));
        (void)small_cluster_ask(cluster, node, "UNWATCH", NULL);
        const struct node *member = small_cluster_node(cluster, node);
        const char *hash = small_cluster_ask(cluster, node, "HSET", "hash", "f", "v", NULL);
        assert_true(begins_with(
            hash, node_cluster_version(member) >= PROTOCOL_DEFAULTS ? ":" : "-UNSUPPORTED"));
        assert_int_equal(node_keyspace_of(member, bytes_of_text("k"))->dw,
                         node_cluster_version(member) >= PROTOCOL_DEFAULTS ? 2 : 0);
    }
}

static void a_new_cluster_has_locks_and_scripts_also_after_a_lost_disk(void **state) {
    (void)state;
    struct small_cluster *cluster = create(minimal_file);
    start_with(cluster, 0, minimal_file);
    assert_true(begins_with(small_cluster_ask(cluster, 0, "EVAL", "return 1", "0", NULL),
                            "-UPGRADE nothing was done"));
    start_with(cluster, 1, minimal_file);
    start_with(cluster, 2, minimal_file);
    assert_new_defaults(cluster, true);
    for (uint32_t node = 0; node < NODES; node++)
        small_cluster_crash(cluster, node, node == 0 ? LOSE_DISK : LOSE_UNSYNCED);
    small_cluster_start_all(cluster);
    assert_new_defaults(cluster, true);
    small_cluster_destroy(cluster);
}

static void fail_on_new_defaults(void *context, struct node *node) {
    (void)context;
    assert_false(node->config.runs_scripts);
    if (node_cluster_version(node) != 0)
        assert_int_equal(node->keyspace_count, 1);
}

static void raise_version(struct small_cluster *cluster) {
    struct buffer problem = {0};
    struct cluster_map *next =
        cluster_map_upgrade(shape_map(small_cluster_node(cluster, 0), &problem),
                            PEER_PROTOCOL_VERSION, NULL, 0, &problem);
    struct bytes words[] = {bytes_of_text("DMAP"), bytes_of_text("PROPOSE"),
                            cluster_map_bytes(next)};
    small_cluster_send_words(cluster, 0, words, 3);
    assert_string_equal(small_cluster_reply(cluster, 0), "+OK");
    cluster_map_destroy(next);
}

/* A refilled node hears of version 14 before it has the map that says so. */
static void an_upgraded_cluster_never_gets_them_not_even_on_an_empty_disk(void **state) {
    (void)state;
    struct small_cluster *cluster = create(last_release);
    small_cluster_start_all(cluster);
    small_cluster_watch(cluster, fail_on_new_defaults, NULL);
    for (uint32_t round = 0; round < 2; round++) {
        for (uint32_t node = 0; node < NODES; node++) {
            small_cluster_crash(cluster, node, node == 1 ? LOSE_DISK : KEEP_WRITTEN);
            start_with(cluster, node, minimal_file);
        }
        assert_new_defaults(cluster, false);
        if (round == 0)
            raise_version(cluster);
    }
    assert_int_equal(node_cluster_version(small_cluster_node(cluster, 1)), PEER_PROTOCOL_VERSION);
    small_cluster_destroy(cluster);
}

static void a_founder_with_other_keyspaces_serves_once_its_file_is_corrected(void **state) {
    (void)state;
    struct small_cluster *cluster = create(minimal_file);
    for (uint32_t node = 0; node < NODES; node++)
        start_with(cluster, node, node == 2 ? without_locks : minimal_file);
    const char *reply = small_cluster_ask(cluster, 2, "SET", "cas:lock", "mine", "NX", NULL);
    assert_true(begins_with(reply, "-UNAVAILABLE"));
    assert_non_null(strstr(reply, "has other `keyspaces` in its file"));
    small_cluster_stop(cluster, 2);
    start_with(cluster, 2, minimal_file);
    assert_new_defaults(cluster, true);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_new_cluster_has_locks_and_scripts_also_after_a_lost_disk),
        cmocka_unit_test(an_upgraded_cluster_never_gets_them_not_even_on_an_empty_disk),
        cmocka_unit_test(a_founder_with_other_keyspaces_serves_once_its_file_is_corrected),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
