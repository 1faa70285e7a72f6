/* Programs of two versions share a cluster, until its version is raised. */
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/cluster/peer_kind.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"
#include "engine/node/shape/shape.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { NODES = 3, OLD = PEER_PROTOCOL_OLDEST, NEW = PEER_PROTOCOL_VERSION };

static void old_program(struct node_config *config) {
    config->protocol_newest = OLD;
}

static void new_program(struct node_config *config) {
    config->protocol_newest = NEW;
}

static void settle(struct small_cluster *cluster) {
    small_cluster_run(cluster, duration_of_seconds(3));
}

static struct small_cluster *create(void (*program)(struct node_config *)) {
    return small_cluster_create(&(struct small_cluster_options){
        .nodes = NODES, .n = 3, .r = 2, .w = 2, .configure = program});
}

static void start_with(struct small_cluster *cluster, uint32_t node,
                       void (*program)(struct node_config *)) {
    small_cluster_configure(cluster, node, program);
    small_cluster_start(cluster, node);
    settle(cluster);
}

static void restart_with(struct small_cluster *cluster, uint32_t node,
                         void (*program)(struct node_config *)) {
    small_cluster_stop(cluster, node);
    start_with(cluster, node, program);
}

static uint32_t version_of(struct small_cluster *cluster, uint32_t node) {
    return small_cluster_node(cluster, node)->peers->protocol.in_use;
}

static void assert_all_use(struct small_cluster *cluster, uint32_t version) {
    for (uint32_t node = 0; node < NODES; node++) {
        assert_int_equal(version_of(cluster, node), version);
        assert_string_equal(small_cluster_ask(cluster, node, "SET", "k", "v", NULL), "+OK");
    }
}

static const struct cluster_map *map_of(struct small_cluster *cluster, uint32_t node) {
    struct buffer problem = {0};
    return shape_map(small_cluster_node(cluster, node), &problem);
}

static void send_raise(struct small_cluster *cluster, uint32_t node) {
    struct buffer problem = {0};
    struct cluster_map *next = cluster_map_upgrade(map_of(cluster, node), NEW, NULL, 0, &problem);
    assert_non_null(next);
    struct bytes words[] = {bytes_of_text("DMAP"), bytes_of_text("PROPOSE"),
                            cluster_map_bytes(next)};
    small_cluster_send_words(cluster, node, words, 3);
    cluster_map_destroy(next);
}

static const char *try_raise(struct small_cluster *cluster, uint32_t node) {
    send_raise(cluster, node);
    return small_cluster_reply(cluster, node);
}

/* Founded by the old program; all run the new one now. */
static struct small_cluster *create_ready(void) {
    struct small_cluster *cluster = create(old_program);
    small_cluster_start_all(cluster);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "day", "Monday", NULL), "+OK");
    for (uint32_t node = 0; node < NODES; node++)
        restart_with(cluster, node, new_program);
    return cluster;
}

static void assert_refuses(struct small_cluster *cluster, uint32_t node, const char *beginning) {
    const char *reason = small_cluster_halt_reason(cluster, node);
    if (!begins_with(reason, beginning))
        fail_msg("the node has halted with \"%s\"", reason);
    assert_non_null(strstr(reason, "use the newer program"));
}

static void a_new_cluster_has_the_newest_version_when_it_takes_clients(void **state) {
    (void)state;
    struct small_cluster *cluster = create(new_program);
    small_cluster_start_all(cluster);
    assert_all_use(cluster, NEW);
    assert_int_equal(cluster_map_contents(map_of(cluster, 1))->version, 1);
    assert_int_equal(cluster_map_protocol(map_of(cluster, 1)), NEW);
    small_cluster_destroy(cluster);
}

static void a_late_founder_with_the_old_program_gets_a_cluster_that_it_can_join(void **state) {
    (void)state;
    struct small_cluster *cluster = create(new_program);
    start_with(cluster, 0, new_program);
    start_with(cluster, 1, new_program);
    restart_with(cluster, 0, new_program);
    assert_int_equal(version_of(cluster, 0), 0);
    start_with(cluster, 2, old_program);
    assert_all_use(cluster, OLD);
    small_cluster_destroy(cluster);
}

static void new_programs_and_wiped_nodes_raise_nothing(void **state) {
    (void)state;
    struct small_cluster *cluster = create_ready();
    for (uint32_t node = 0; node < NODES; node++)
        small_cluster_crash(cluster, node, node == 2 ? KEEP_WRITTEN : LOSE_DISK);
    for (uint32_t node = 0; node < NODES; node++)
        start_with(cluster, node, new_program);
    assert_all_use(cluster, OLD);
    restart_with(cluster, 0, old_program);
    assert_all_use(cluster, OLD);
    assert_string_equal(small_cluster_ask(cluster, 0, "GET", "day", NULL), "Monday");
    small_cluster_destroy(cluster);
}

static void the_new_program_raises_nothing_on_a_lone_node(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 1, .n = 1, .r = 1, .w = 1, .configure = old_program});
    small_cluster_start_all(cluster);
    restart_with(cluster, 0, new_program);
    assert_int_equal(version_of(cluster, 0), OLD);
    restart_with(cluster, 0, old_program);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    small_cluster_destroy(cluster);
}

static void the_raise_names_members_that_are_down_or_old(void **state) {
    (void)state;
    struct small_cluster *cluster = create_ready();
    restart_with(cluster, 1, old_program);
    char obstacle[64];
    (void)snprintf(obstacle, sizeof obstacle, "n1 runs a program that speaks only %u", OLD);
    assert_non_null(strstr(try_raise(cluster, 0), obstacle));
    restart_with(cluster, 1, new_program);
    small_cluster_stop(cluster, 2);
    assert_non_null(strstr(try_raise(cluster, 0), "n2 is not linked"));
    start_with(cluster, 2, new_program);
    assert_string_equal(try_raise(cluster, 0), "+OK");
    assert_all_use(cluster, NEW);
    small_cluster_destroy(cluster);
}

static void the_old_program_refuses_a_marked_directory_and_its_checkpoints(void **state) {
    (void)state;
    struct small_cluster *cluster = create_ready();
    assert_string_equal(try_raise(cluster, 0), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 1, "SAVE", NULL), "+OK");
    small_cluster_crash(cluster, 0, LOSE_UNSYNCED);
    start_with(cluster, 0, old_program);
    assert_refuses(cluster, 0, "the directory's cluster is at version 14");
    start_with(cluster, 0, new_program);
    small_cluster_stop(cluster, 1);
    small_cluster_restore_checkpoint(cluster, 1, 1);
    start_with(cluster, 1, old_program);
    assert_refuses(cluster, 1, "the directory's cluster is at version 14");
    start_with(cluster, 1, new_program);
    assert_all_use(cluster, NEW);
    small_cluster_destroy(cluster);
}

static void the_log_has_the_mark_before_the_manifest_does(void **state) {
    (void)state;
    struct small_cluster *cluster = create_ready();
    small_cluster_hold_files(cluster, 2, FILE_MANIFEST, true);
    assert_string_equal(try_raise(cluster, 0), "+OK");
    settle(cluster);
    for (uint32_t node = 0; node < NODES; node++)
        small_cluster_crash(cluster, node, LOSE_UNSYNCED);
    small_cluster_hold_files(cluster, 2, FILE_MANIFEST, false);
    start_with(cluster, 2, old_program);
    assert_refuses(cluster, 2, "the cluster is at version 14");
    small_cluster_destroy(cluster);
}

static void a_member_that_goes_back_during_the_raise_stops_and_loses_nothing(void **state) {
    (void)state;
    struct small_cluster *cluster = create_ready();
    small_cluster_hold_syncs(cluster, 0, true);
    send_raise(cluster, 0);
    small_cluster_run(cluster, duration_of_milliseconds(10));
    restart_with(cluster, 2, old_program);
    assert_int_equal(version_of(cluster, 2), OLD);
    small_cluster_hold_syncs(cluster, 0, false);
    assert_string_equal(small_cluster_reply(cluster, 0), "+OK");
    settle(cluster);
    assert_refuses(cluster, 2, "the cluster is at version 14");
    start_with(cluster, 2, new_program);
    assert_all_use(cluster, NEW);
    assert_string_equal(small_cluster_ask(cluster, 2, "GET", "day", NULL), "Monday");
    small_cluster_destroy(cluster);
}

static void a_wiped_node_with_the_old_program_stops(void **state) {
    (void)state;
    struct small_cluster *cluster = create(new_program);
    small_cluster_start_all(cluster);
    small_cluster_crash(cluster, 1, LOSE_DISK);
    start_with(cluster, 1, old_program);
    assert_refuses(cluster, 1, "the cluster is at version 14");
    start_with(cluster, 1, new_program);
    assert_all_use(cluster, NEW);
    small_cluster_destroy(cluster);
}

static void checkpoints_from_before_the_raise_are_the_way_back(void **state) {
    (void)state;
    struct small_cluster *cluster = create_ready();
    for (uint32_t node = 0; node < NODES; node++)
        assert_string_equal(small_cluster_ask(cluster, node, "SAVE", NULL), "+OK");
    assert_string_equal(try_raise(cluster, 0), "+OK");
    for (uint32_t node = 0; node < NODES; node++) {
        small_cluster_stop(cluster, node);
        small_cluster_restore_checkpoint(cluster, node, 1);
    }
    for (uint32_t node = 0; node < NODES; node++)
        start_with(cluster, node, node == 0 ? new_program : old_program);
    assert_all_use(cluster, OLD);
    small_cluster_destroy(cluster);
}

static struct keyspace_config with_copies(const struct node_config *config, uint8_t n) {
    struct keyspace_config keyspace = config->keyspaces[0];
    keyspace.n = n;
    return keyspace;
}

static void without_the_third(struct node_config *config) {
    static struct keyspace_config keyspace;
    keyspace = with_copies(config, 2);
    config->keyspaces = &keyspace;
    config->member_count = 2;
}

static void with_the_third(struct node_config *config) {
    static struct keyspace_config keyspace;
    keyspace = with_copies(config, NODES);
    config->keyspaces = &keyspace;
    config->member_count = NODES;
}

static void empty_nodes_that_had_a_wrong_file_raise_nothing(void **state) {
    (void)state;
    struct small_cluster *cluster = create_ready();
    for (uint32_t node = 0; node < 2; node++) {
        small_cluster_crash(cluster, node, LOSE_DISK);
        start_with(cluster, node, without_the_third);
    }
    assert_int_equal(version_of(cluster, 0), NEW);
    for (uint32_t node = 0; node < 2; node++)
        restart_with(cluster, node, with_the_third);
    assert_all_use(cluster, OLD);
    small_cluster_destroy(cluster);
}

static void a_link_outlives_a_message_of_a_later_kind(void **state) {
    (void)state;
    struct small_cluster *cluster = create_ready();
    struct node *node = small_cluster_node(cluster, 0);
    const struct peer *peer = node->peers->members[node->self == 0 ? 1 : 0];
    struct link_id link = peer->accepted->id;
    struct buffer frame = {0};
    size_t begun = peer_message_begin(&(struct peer_message){.kind = PEER_WRITE}, &frame);
    frame.data[PEER_PREFIX_SIZE] = PEER_KIND_MASK;
    peer_message_finish(&frame, begun);
    small_cluster_send_raw(cluster, 0, link, buffer_bytes(&frame));
    settle(cluster);
    assert_non_null(link_find(node, link));
    buffer_deinit(&frame);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_new_cluster_has_the_newest_version_when_it_takes_clients),
        cmocka_unit_test(a_late_founder_with_the_old_program_gets_a_cluster_that_it_can_join),
        cmocka_unit_test(new_programs_and_wiped_nodes_raise_nothing),
        cmocka_unit_test(the_new_program_raises_nothing_on_a_lone_node),
        cmocka_unit_test(the_raise_names_members_that_are_down_or_old),
        cmocka_unit_test(the_old_program_refuses_a_marked_directory_and_its_checkpoints),
        cmocka_unit_test(the_log_has_the_mark_before_the_manifest_does),
        cmocka_unit_test(a_member_that_goes_back_during_the_raise_stops_and_loses_nothing),
        cmocka_unit_test(a_wiped_node_with_the_old_program_stops),
        cmocka_unit_test(checkpoints_from_before_the_raise_are_the_way_back),
        cmocka_unit_test(empty_nodes_that_had_a_wrong_file_raise_nothing),
        cmocka_unit_test(a_link_outlives_a_message_of_a_later_kind),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
