/* What the agreed map says of members is what every node goes by. */
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/data/merkle.h"
#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"
#include "engine/node/replica/trees.h"
#include "engine/node/shape/shape.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { NODES = 5, LEAVER = 4 };

/* Nodes with even numbers are in the east, the others in the west. */
static void often(struct node_config *config) {
    static struct member_config members[NODES];
    memcpy(members, config->members, sizeof members);
    for (uint32_t i = 0; i < NODES; i++)
        members[i].datacentre = bytes_of_text(i % 2 == 0 ? "east" : "west");
    config->members = members;
    config->partition_count = 8;
    config->suspect_after_min = duration_of_milliseconds(500);
    config->dead_after = duration_of_seconds(1);
}

static struct small_cluster *create_with(uint8_t r, uint8_t w, bool sloppy) {
    struct small_cluster_options options = {.nodes = NODES,
                                            .n = 3,
                                            .r = r,
                                            .w = w,
                                            .sloppy = sloppy,
                                            .sync = STORE_SYNC_ALWAYS,
                                            .configure = often};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}

static struct small_cluster *create(void) {
    return create_with(2, 2, false);
}

/* Ends the map. */
static void propose(struct small_cluster *cluster, uint32_t node, struct cluster_map *next) {
    struct buffer problem = {0};
    assert_non_null(next);
    assert_true(
        shape_propose(small_cluster_node(cluster, node), cluster_map_bytes(next), &problem));
    cluster_map_destroy(next);
    buffer_deinit(&problem);
}

/* Plans the change, and begins it. */
static void begin(struct small_cluster *cluster, uint32_t node, const struct map_change *change) {
    struct buffer problem = {0};
    const struct cluster_map *map = shape_map(small_cluster_node(cluster, node), &problem);
    propose(cluster, node, cluster_map_stage(map, change, &problem));
    small_cluster_run(cluster, duration_of_seconds(1));
    map = shape_map(small_cluster_node(cluster, node), &problem);
    propose(cluster, node, cluster_map_commit(map, &problem));
    buffer_deinit(&problem);
}

static void expect_end_of_moves(struct small_cluster *cluster) {
    small_cluster_run(cluster, duration_of_seconds(30));
    for (uint32_t node = 0; node < NODES; node++) {
        if (small_cluster_node(cluster, node) != NULL &&
            node_moves(small_cluster_node(cluster, node)))
            fail_msg("for n%u, partitions move still", node);
    }
}

/* Host, rack and data centre change one after the other: each alone must be noticed. */
static void every_node_goes_by_the_place_that_a_member_has_now(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    static const char *const WORDS[] = {"cellar", "corner", "harbour"};
    struct map_change change = {.kind = MAP_PLACE, .name = bytes_of_text("n1")};
    struct bytes *const parts[] = {&change.member.host, &change.member.rack,
                                   &change.member.datacentre};
    for (uint32_t i = 0; i < 3; i++) {
        *parts[i] = bytes_of_text(WORDS[i]);
        begin(cluster, 0, &change);
        expect_end_of_moves(cluster);
        for (uint32_t node = 0; node < NODES; node++) {
            const char *members = small_cluster_ask(cluster, node, "CLUSTER", "MEMBERS", NULL);
            if (strstr(members, WORDS[i]) == NULL)
                fail_msg("n%u does not know that n1 is in the %s: %s", node, WORDS[i], members);
        }
    }
    small_cluster_destroy(cluster);
}

/* Removes the last node, and goes on until the change is in this phase. */
static void remove_until(struct small_cluster *cluster, enum moving_phase phase, uint32_t asked) {
    struct map_change change = {.kind = MAP_REMOVE, .name = bytes_of_text("n4")};
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    begin(cluster, asked, &change);
    const struct node *node = small_cluster_node(cluster, asked);
    for (uint32_t i = 0; i < 20000 && node->moving.phase != phase; i++)
        small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_int_equal(node->moving.phase, phase);
}

static struct small_cluster *create_in(enum moving_phase phase, uint32_t asked) {
    struct small_cluster *cluster = create();
    remove_until(cluster, phase, asked);
    return cluster;
}

static void the_joint_phase_ends_without_a_member_that_stays_and_dies(void **state) {
    (void)state;
    for (uint32_t dies = 0; dies < LEAVER; dies++) {
        uint32_t asked = (dies + 1) % LEAVER;
        struct small_cluster *cluster = create_in(MOVING_JOINT, asked);
        small_cluster_crash(cluster, dies, KEEP_WRITTEN);
        expect_end_of_moves(cluster);
        assert_string_equal(small_cluster_ask(cluster, asked, "GET", "k", NULL), "v");
        small_cluster_destroy(cluster);
    }
}

static void expect_wait_until_given_up(struct small_cluster *cluster, enum moving_phase phase) {
    small_cluster_run(cluster, duration_of_seconds(30));
    assert_int_equal(small_cluster_node(cluster, 0)->moving.phase, phase);
    begin(cluster, 0, &(struct map_change){.kind = MAP_GIVE_UP, .name = bytes_of_text("n4")});
    small_cluster_run(cluster, duration_of_seconds(30));
    assert_false(node_moves(small_cluster_node(cluster, 0)));
    assert_string_equal(small_cluster_ask(cluster, 0, "GET", "k", NULL), "v");
}

/* No member says that it is ready, because a proposer of release 0.4 would then go on. */
static void streaming_waits_for_a_dead_leaver_until_it_is_given_up(void **state) {
    (void)state;
    struct small_cluster *cluster = create_in(MOVING_FILLING, 0);
    small_cluster_crash(cluster, LEAVER, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_seconds(30));
    for (uint32_t node = 0; node < LEAVER; node++)
        assert_true(readiness_count_left(small_cluster_node(cluster, node)) > 0);
    expect_wait_until_given_up(cluster, MOVING_FILLING);
    small_cluster_destroy(cluster);
}

static void a_change_ends_after_a_loss_of_power(void **state) {
    (void)state;
    for (enum moving_phase phase = MOVING_FILLING; phase <= MOVING_JOINT; phase++) {
        struct small_cluster *cluster = create_in(phase, 0);
        for (uint32_t node = 0; node < NODES; node++)
            small_cluster_crash(cluster, node, LOSE_UNSYNCED);
        for (uint32_t node = 0; node < NODES; node++)
            small_cluster_start(cluster, node);
        expect_end_of_moves(cluster);
        assert_null(small_cluster_node(cluster, LEAVER));
        assert_string_equal(small_cluster_ask(cluster, 0, "GET", "k", NULL), "v");
        small_cluster_destroy(cluster);
    }
}

/* The member may have taken over the leaving node's hints since it made that promise. */
static void a_promise_from_before_a_removal_does_not_count(void **state) {
    (void)state;
    struct small_cluster *cluster = create_in(MOVING_FILLING, 0);
    uint64_t before = small_cluster_node(cluster, 0)->map;
    expect_end_of_moves(cluster);
    for (uint32_t i = 0; i < LEAVER; i++)
        assert_true(horizon_recall(small_cluster_node(cluster, i), (struct timestamp){1}));
    small_cluster_run(cluster, duration_of_seconds(10));
    struct node *node = small_cluster_node(cluster, 0);
    assert_int_not_equal(horizon_least_promise(node).value, 0);
    ((struct member_horizon *)(uintptr_t)membership_horizon(node->membership, 1))->map = before;
    assert_int_equal(horizon_least_promise(node).value, 0);
    small_cluster_destroy(cluster);
}

/* Gives the node a copy, as if its store had been too busy to drop it. */
static uint16_t leave_copy_behind(struct small_cluster *cluster, uint32_t owner, uint32_t other) {
    struct node *from = small_cluster_node(cluster, owner);
    struct node *to = small_cluster_node(cluster, other);
    struct effects effects = {0};
    struct replica_write write = {.key = bytes_of_text("k")};
    struct placement place = placement_of(from, write.key);
    from->effects = to->effects = &effects;
    assert_int_equal(replica_find(from, &place, 0, write.key, 1, &write.object), STORE_OK);
    assert_int_equal(replica_write(to, &write).status, PEER_OTHER_MAP);
    uint64_t map = to->map;
    to->map = 1; /* as before any change, when it took the key */
    assert_int_equal(replica_write(to, &write).status, PEER_OK);
    to->map = map;
    assert_int_equal(effects.count, 0);
    from->effects = to->effects = NULL;
    return place.partition;
}

static void a_node_that_starts_drops_what_it_has_given_away(void **state) {
    (void)state;
    struct small_cluster *cluster = create_in(MOVING_JOINT, 0);
    expect_end_of_moves(cluster);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "w", NULL), "+OK");
    uint32_t other = 0;
    while (placement_of(small_cluster_node(cluster, other), bytes_of_text("k")).self_is_owner)
        other++;
    uint16_t partition = leave_copy_behind(cluster, (other + 1) % LEAVER, other);
    assert_int_not_equal(node_partition_root(small_cluster_node(cluster, other), partition), 0);
    uint64_t actor = small_cluster_figures(cluster, other).actor;
    small_cluster_stop(cluster, other);
    small_cluster_start(cluster, other);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_int_equal(node_partition_root(small_cluster_node(cluster, other), partition), 0);
    assert_int_not_equal(small_cluster_figures(cluster, other).actor, actor);
    assert_string_equal(small_cluster_ask(cluster, other, "GET", "k", NULL), "w");
    small_cluster_destroy(cluster);
}

static void expect_same_members(const uint16_t *left, uint32_t left_places, const uint16_t *right,
                                uint32_t right_places) {
    bool is_left[NODES] = {false}, is_right[NODES] = {false};
    for (uint32_t i = 0; i < 16; i++) {
        if ((left_places >> i & 1) != 0)
            is_left[left[i]] = true;
        if ((right_places >> i & 1) != 0)
            is_right[right[i]] = true;
    }
    assert_memory_equal(is_left, is_right, sizeof is_left);
}

/* A node asks those in its own data centre first. Who owned the key before, and who will, are the
 * same members for all: a write must reach enough of both. */
static void every_node_counts_the_same_owners_before_and_after_a_change(void **state) {
    (void)state;
    struct small_cluster *cluster = create_in(MOVING_FILLING, 0);
    uint32_t moving = 0;
    for (uint32_t i = 0; i < NODES; i++) {
        struct node *node = small_cluster_node(cluster, i);
        for (uint16_t partition = 0; partition < node->config.partition_count; partition++) {
            struct placement place = placement_in(node, &node->keyspaces[0], partition);
            struct quorum plan;
            assert_true(route_plan(node, &place, &QUORUMS_OF_KEYSPACE, &plan));
            if (place.was == place.will)
                continue;
            moving++;
            expect_same_members(place.list, place.was, plan.list, plan.sides[0].owners);
            expect_same_members(place.list, place.will, plan.list, plan.sides[1].owners);
        }
    }
    assert_true(moving > 0);
    small_cluster_destroy(cluster);
}

/* By the sums over them: of keys with two copies, and of those with three. */
static void expect_equal_copies(struct small_cluster *cluster) {
    uint32_t partitions = small_cluster_node(cluster, 0)->config.partition_count;
    for (uint32_t i = 0; i < partitions * KEY_CLASSES; i++) {
        uint32_t tree = i % KEY_CLASSES << TREE_PARTITION_BITS | i / KEY_CLASSES, copies = 0;
        uint64_t first = 0;
        for (uint32_t at = 0; at < NODES; at++) {
            const struct node *node = small_cluster_node(cluster, at);
            /* A key that is left in the tree of a former class would be counted twice. */
            if (!tree_has_owner(node, tree, node->self)) {
                assert_int_equal(tree_keys(node, tree), 0);
                continue;
            }
            uint64_t root = merkle_root(tree_leaves(node, tree));
            assert_true(copies++ == 0 || root == first);
            first = root;
        }
    }
}

/* Keys with a new keyspace are summed up anew. The victim is killed when it has so many partitions
 * left to count. False: it never had so many. */
static bool file_anew_and_kill(uint32_t victim, uint32_t left) {
    struct small_cluster *cluster = create();
    for (uint32_t i = 0; i < 300; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "cart:%u", i);
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", key, "v", NULL), "+OK");
    }
    struct map_change change = {.kind = MAP_KEYSPACE,
                                .keyspace = {.name = bytes_of_text("carts"),
                                             .prefix = bytes_of_text("cart:"),
                                             .n = 2,
                                             .r = 1,
                                             .w = 2}};
    begin(cluster, 0, &change);
    const struct recount *recount = &small_cluster_node(cluster, victim)->replica->recount;
    for (uint32_t i = 0; i < 2000000 && (recount->left == 0 || recount->left > left); i++)
        small_cluster_run(cluster, duration_of_microseconds(1));
    bool is_met = recount->left == left;
    small_cluster_crash(cluster, victim, KEEP_WRITTEN);
    small_cluster_start(cluster, victim);
    expect_end_of_moves(cluster);
    expect_equal_copies(cluster);
    small_cluster_destroy(cluster);
    return is_met;
}

static void keys_are_filed_anew_whenever_a_node_is_killed_meanwhile(void **state) {
    (void)state;
    for (uint32_t victim = 0; victim < NODES; victim++) {
        uint32_t left = 1;
        while (file_anew_and_kill(victim, left))
            left++;
        assert_true(left > 2);
    }
}

static void with_more_partitions(struct node_config *config) {
    config->partition_count *= 2;
}

/* From the first change on the map decides. The number of partitions is not the map's to change:
 * nothing would be found. */
static void a_node_with_other_partitions_than_the_map_ends_and_says_so(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    assert_string_equal(small_cluster_ask(cluster, 1, "SET", "k", "v", NULL), "+OK");
    begin(cluster, 0,
          &(struct map_change){
              .kind = MAP_WEIGHT, .name = bytes_of_text("n1"), .member = {.weight = 3}});
    expect_end_of_moves(cluster);
    small_cluster_stop(cluster, 1);
    small_cluster_configure(cluster, 1, with_more_partitions);
    small_cluster_start(cluster, 1);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_null(small_cluster_node(cluster, 1));
    assert_non_null(strstr(small_cluster_halt_reason(cluster, 1),
                           "has partitions: 8, the configuration 16. Set it back"));
    small_cluster_configure(cluster, 1, often);
    small_cluster_start(cluster, 1);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_string_equal(small_cluster_ask(cluster, 1, "GET", "k", NULL), "v");
    small_cluster_destroy(cluster);
}

static void cut_off_leaver(void *cluster, struct node *node) {
    for (uint32_t other = 0; node->moving.phase == MOVING_JOINT && other < LEAVER; other++)
        small_cluster_cut(cluster, LEAVER, other);
}

/* It is cut off as soon as any node knows of that phase. */
static void the_joint_phase_waits_for_a_leaver_whatever_the_quorums(void **state) {
    (void)state;
    for (uint32_t i = 0; i < 6; i++) {
        uint8_t r = (uint8_t)(1 + i / 2), w = (uint8_t)(4 - r);
        bool sloppy = i % 2 == 1;
        struct small_cluster *cluster = create_with(r, w, sloppy);
        small_cluster_watch(cluster, cut_off_leaver, cluster);
        remove_until(cluster, MOVING_JOINT, 0);
        expect_wait_until_given_up(cluster, MOVING_JOINT);
        small_cluster_destroy(cluster);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_node_goes_by_the_place_that_a_member_has_now),
        cmocka_unit_test(every_node_counts_the_same_owners_before_and_after_a_change),
        cmocka_unit_test(the_joint_phase_ends_without_a_member_that_stays_and_dies),
        cmocka_unit_test(streaming_waits_for_a_dead_leaver_until_it_is_given_up),
        cmocka_unit_test(keys_are_filed_anew_whenever_a_node_is_killed_meanwhile),
        cmocka_unit_test(a_change_ends_after_a_loss_of_power),
        cmocka_unit_test(a_promise_from_before_a_removal_does_not_count),
        cmocka_unit_test(a_node_that_starts_drops_what_it_has_given_away),
        cmocka_unit_test(a_node_with_other_partitions_than_the_map_ends_and_says_so),
        cmocka_unit_test(the_joint_phase_waits_for_a_leaver_whatever_the_quorums),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
