#include "engine/cluster/map/cluster_map_text.h"

#include "engine/base/hash.h"
#include "tests/cluster/support/sample_map.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static struct buffer problem;

/* Checks the words for the step from *map to `next`, and takes that step. */
static void step(struct cluster_map **map, struct cluster_map *next, const char *expected) {
    struct buffer line = {0};
    assert_non_null(next);
    map_describe_difference(cluster_map_contents(*map), cluster_map_contents(next), &line);
    buffer_put_u8(&line, 0);
    assert_string_equal((const char *)line.data, expected);
    buffer_deinit(&line);
    *map = sample_step(*map, next, &problem);
}

static struct cluster_map *copy_of(const struct cluster_map *map) {
    return cluster_map_decode(cluster_map_bytes(map), &problem);
}

static void plan(struct cluster_map **map, struct map_change change, const char *expected) {
    step(map, cluster_map_stage(*map, &change, &problem), expected);
}

static uint64_t id_of(uint32_t number) {
    return hash64(sample_member(number).name);
}

static void each_phase_of_a_join_has_its_own_words(void **state) {
    (void)state;
    struct cluster_map *map = sample_map(3), *first = copy_of(map);
    plan(&map, (struct map_change){.kind = MAP_ADD, .member = sample_member(3)},
         "planned: add n3: peers at n3, clients at n3, weight 2, host n3");
    step(&map, cluster_map_commit(map, &problem),
         "n3 joins; 48 of 64 partitions wait for a joining node");
    step(&map, cluster_map_renew(map, id_of(3), 7, &problem),
         "n3 has arrived; streaming phase: 48 of 64 partitions move");
    step(&map, cluster_map_join(map, &problem),
         "joint phase: 48 of 64 partitions are read from their next replicas");
    step(&map, sample_finish(copy_of(map)), "n3 has joined; move finished: 48 of 64 partitions");
    step(&first, map, "n3 has joined; move finished: 48 of 64 partitions");
    cluster_map_destroy(first);
}

static void a_member_leaves_and_then_has_left(void **state) {
    (void)state;
    struct cluster_map *map = sample_map(4);
    struct map_change change = {.kind = MAP_REMOVE, .name = sample_member(1).name};
    plan(&map, change, "planned: remove n1");
    step(&map, cluster_map_cancel(map, &problem), "the plan is dropped");
    map = sample_stage(map, &change);
    step(&map, cluster_map_commit(map, &problem),
         "n1 leaves; streaming phase: 48 of 64 partitions move");
    step(&map, sample_finish(copy_of(map)), "n1 has left; move finished: 48 of 64 partitions");
    cluster_map_destroy(map);
}

static void weights_places_addresses_and_disks_are_named(void **state) {
    (void)state;
    struct cluster_map *map = sample_map(3);
    struct bytes name = sample_member(1).name;
    plan(&map, (struct map_change){.kind = MAP_WEIGHT, .name = name, .member = {.weight = 4}},
         "planned: weight of n1: 4");
    plan(&map,
         (struct map_change){
             .kind = MAP_PLACE, .name = name, .member = {.rack = bytes_of_text("b\n")}},
         "planned: place of n1, host n1, rack b\\x0a");
    step(&map, cluster_map_commit(map, &problem),
         "n1 has weight 4, was 2; n1 has another place, host n1, rack b\\x0a; streaming phase: 26 "
         "of 64 partitions move");
    step(&map,
         cluster_map_readdress(map, id_of(2), bytes_of_text("b:8000"), bytes_of_text("b:7000"),
                               &problem),
         "n2 has the peer address b:8000; n2 has the client address b:7000");
    step(&map, cluster_map_renew(map, id_of(0), 9, &problem), "n0 has a new disk");
    cluster_map_destroy(map);
}

static void a_keyspace_is_changing_and_then_in_force(void **state) {
    (void)state;
    struct cluster_map *map = sample_map(4);
    struct map_change change = {.kind = MAP_KEYSPACE,
                                .keyspace = cluster_map_contents(map)->keyspaces[0]};
    change.keyspace.name = bytes_of_text("default");
    change.keyspace.n = 4;
    plan(&map, change, "planned: keyspace default: n 4, r 2, w 2, dw 0");
    step(&map, cluster_map_commit(map, &problem),
         "changing: keyspace default: n 4, r 2, w 2, dw 0; streaming phase: 64 of 64 partitions "
         "move");
    step(&map, sample_finish(copy_of(map)),
         "in force: keyspace default: n 4, r 2, w 2, dw 0; move finished: 64 of 64 partitions");
    cluster_map_destroy(map);
}

static void a_forced_map_says_so(void **state) {
    (void)state;
    struct cluster_map *map = sample_map(4);
    struct map_fate fates[4] = {0};
    fates[cluster_map_find(map, id_of(2))].is_lost = true;
    step(&map, cluster_map_force(map, fates, &problem),
         "forced, without a majority of the voters; n2 is given up; streaming phase: 48 of 64 "
         "partitions move");
    cluster_map_destroy(map);
}

static void a_long_list_is_cut(void **state) {
    (void)state;
    struct cluster_map *map = sample_map(3), *later = copy_of(map);
    struct map_change change = {.kind = MAP_WEIGHT, .name = sample_member(1).name};
    for (change.member.weight = 3; change.member.weight < 23; change.member.weight++)
        later = sample_stage(later, &change);
    struct buffer line = {0};
    map_describe_difference(cluster_map_contents(map), cluster_map_contents(later), &line);
    buffer_put_u8(&line, 0);
    assert_non_null(strstr((const char *)line.data, "weight of n1: 18; and 4 more"));
    buffer_deinit(&line);
    cluster_map_destroy(later);
    cluster_map_destroy(map);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_phase_of_a_join_has_its_own_words),
        cmocka_unit_test(a_member_leaves_and_then_has_left),
        cmocka_unit_test(weights_places_addresses_and_disks_are_named),
        cmocka_unit_test(a_keyspace_is_changing_and_then_in_force),
        cmocka_unit_test(a_forced_map_says_so),
        cmocka_unit_test(a_long_list_is_cut),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
