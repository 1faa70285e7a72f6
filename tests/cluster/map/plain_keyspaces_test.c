/* A keyspace with a plain n stays where it is when other keyspaces change. */
#include "tests/cluster/support/sample_map.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { MEMBERS = 7 };

/* Null for `centres` is a plain n of 3. */
static struct map_change keyspace(const char *prefix, const char *centres) {
    struct keyspace_config config = {.name = bytes_of_text(*prefix == 0 ? "default" : prefix),
                                     .prefix = bytes_of_text(prefix),
                                     .n = 3};
    if (centres != NULL) {
        assert_true(centres_parse(bytes_of_text(centres), &config.centres));
        config.n = (uint8_t)centres_total(&config.centres);
    }
    config.r = config.w = most_of(config.n);
    return (struct map_change){.kind = MAP_KEYSPACE, .keyspace = config};
}

/* n0 to n3 are in us, the others in eu. The keyspace p has a plain n. */
static struct cluster_map *found(const char *default_centres) {
    struct map_member members[MEMBERS];
    for (uint32_t i = 0; i < MEMBERS; i++) {
        members[i] = sample_member(i);
        members[i].datacentre = bytes_of_text(i < 4 ? "us" : "eu");
    }
    struct keyspace_config keyspaces[] = {keyspace("", default_centres).keyspace,
                                          keyspace("p", NULL).keyspace};
    struct map_contents founding = {.protocol = PROTOCOL_DEFAULTS,
                                    .members = members,
                                    .member_count = MEMBERS,
                                    .keyspaces = keyspaces,
                                    .keyspace_count = 2,
                                    .partition_count = SAMPLE_PARTITIONS};
    struct buffer problem = {0};
    return sample_step(NULL, cluster_map_found(&founding, &problem), &problem);
}

static struct cluster_map *staged(struct cluster_map *map, struct map_change change) {
    return sample_stage(map, &change);
}

static const struct keyspace_config *next_of_p(const struct cluster_map *map) {
    uint32_t count;
    const struct keyspace_config *all = map_target_keyspaces(cluster_map_contents(map), &count);
    return map_keyspace_of(all, count, bytes_of_text("p"));
}

static uint32_t set_of(const struct map_owners *all, const struct keyspace_config *config) {
    struct map_owners owners = map_owners_of(all, config);
    uint32_t set = 0;
    for (uint32_t i = 0; i < owners.count; i++)
        set |= 1U << owners.members[i];
    return set;
}

static uint32_t count_moves_of_p(const struct cluster_map *map) {
    const struct map_contents *contents = cluster_map_contents(map);
    const struct keyspace_config *now =
        map_keyspace_of(contents->keyspaces, contents->keyspace_count, bytes_of_text("p"));
    uint32_t moves = 0;
    for (uint32_t i = 0; i < contents->partition_count; i++)
        moves += set_of(&contents->partitions[i].owners, now) !=
                 set_of(map_partition_target(&contents->partitions[i]), next_of_p(map));
    return moves;
}

static void no_other_keyspace_moves_it(void **state) {
    (void)state;
    static const char *const LAYOUTS[] = {"us: 3",        "eu: 3",        "us: 3, eu: 3", "eu: 1",
                                          "us: 1, eu: 1", "us: 3, eu: 2", "us: 2"};
    enum { COUNT = sizeof LAYOUTS / sizeof *LAYOUTS };
    for (uint32_t i = 0; i < 2 * COUNT * COUNT; i++) {
        struct map_change change = keyspace(i % 2 == 0 ? "q" : "", LAYOUTS[i / 2 % COUNT]);
        struct cluster_map *map = sample_commit(staged(found(LAYOUTS[i / 2 / COUNT]), change));
        if (count_moves_of_p(map) > 0)
            fail_msg("from %s, change %u moves %u", LAYOUTS[i / 2 / COUNT], i,
                     count_moves_of_p(map));
        cluster_map_destroy(map);
    }
}

static void it_stays_plain_where_that_moves_nothing(void **state) {
    (void)state;
    struct cluster_map *map = sample_commit(staged(found("us: 3"), keyspace("q", "us: 3, eu: 3")));
    assert_int_equal(next_of_p(map)->centres.count, 0);
    cluster_map_destroy(map);
}

static void the_first_regional_keyspace_does_not_draw_it_into_one_data_centre(void **state) {
    (void)state;
    struct cluster_map *map = sample_commit(staged(found(NULL), keyspace("q", "eu: 3")));
    assert_int_equal(next_of_p(map)->centres.count, 2);
    cluster_map_destroy(map);
}

static void it_follows_the_others_if_the_plan_sets_it_or_its_hosts_leave(void **state) {
    (void)state;
    struct cluster_map *map = staged(found("us: 3"), keyspace("q", "eu: 3"));
    map = sample_commit(staged(map, keyspace("p", NULL)));
    assert_int_equal(next_of_p(map)->centres.count, 0);
    cluster_map_destroy(map);
    map = staged(found("eu: 3"), keyspace("", "us: 3"));
    map = staged(map, (struct map_change){.kind = MAP_REMOVE, .name = sample_member(6).name});
    map = sample_commit(map);
    assert_int_equal(next_of_p(map)->centres.count, 0);
    cluster_map_destroy(map);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_other_keyspace_moves_it),
        cmocka_unit_test(it_stays_plain_where_that_moves_nothing),
        cmocka_unit_test(the_first_regional_keyspace_does_not_draw_it_into_one_data_centre),
        cmocka_unit_test(it_follows_the_others_if_the_plan_sets_it_or_its_hosts_leave),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
