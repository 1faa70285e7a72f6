#include "tests/harness/support/recorded_history.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

static const char THREE[] = "name: three\ncluster: {nodes: 3, keyspace: {n: 1}}\nclients: [{}]\n";

/* n1 to n3. */
static struct cluster_map *first_map(void) {
    static const char *const NAMES[] = {"n1", "n2", "n3"};
    struct map_member members[3];
    for (uint32_t i = 0; i < 3; i++) {
        struct bytes name = bytes_of_text(NAMES[i]);
        members[i] =
            (struct map_member){.name = name, .address = name, .client_address = name, .weight = 1};
    }
    struct keyspace_config keyspace = {.name = bytes_of_text("default"), .n = 1, .r = 1, .w = 1};
    struct map_contents founding = {.protocol = 1,
                                    .members = members,
                                    .member_count = 3,
                                    .keyspaces = &keyspace,
                                    .keyspace_count = 1,
                                    .partition_count = 8};
    struct buffer problem = {0};
    struct cluster_map *map = cluster_map_found(&founding, &problem);
    assert_non_null(map);
    return map;
}

static struct cluster_map *follow(struct cluster_map *before, struct cluster_map *next) {
    assert_non_null(next);
    cluster_map_destroy(before);
    return next;
}

/* The map of version 3. */
static struct cluster_map *map_without_third(void) {
    struct buffer problem = {0};
    struct map_change leave = {.kind = MAP_REMOVE, .name = bytes_of_text("n3")};
    struct cluster_map *map = first_map();
    map = follow(map, cluster_map_stage(map, &leave, &problem));
    map = follow(map, cluster_map_commit(map, &problem));
    buffer_deinit(&problem);
    return map;
}

static struct cluster_map *map_with_third(uint64_t version) {
    struct buffer problem = {0};
    struct cluster_map *map = first_map();
    for (uint64_t life = 2; life <= version; life++)
        map = follow(map, cluster_map_renew(map, hash64(bytes_of_text("n1")), life, &problem));
    buffer_deinit(&problem);
    return map;
}

static void a_member_that_was_removed_and_comes_back_is_noticed(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, THREE);
    struct cluster_map *maps[] = {map_without_third(), map_with_third(2), map_with_third(4)};
    oracle_check_map(recorded.history, maps[0], (struct instant){0});
    /* Of a node that lags behind. */
    oracle_check_map(recorded.history, maps[1], (struct instant){0});
    assert_oracle_silent(&recorded);
    oracle_check_map(recorded.history, maps[2], (struct instant){0});
    assert_oracle_speaks(&recorded, ORACLE_REMOVED_MEMBERS);
    for (uint32_t i = 0; i < 3; i++)
        cluster_map_destroy(maps[i]);
    recorded_end(&recorded);
}

/* Map 3 removes n3, and a map that has it is forced by members that knew map `known`. */
static void force_after_removal(struct recorded *recorded, uint64_t known) {
    struct buffer problem = {0};
    const struct map_fate fates[3] = {{.life = 7}, {.life = 8}, {.life = 9}};
    struct cluster_map *removal = map_without_third(), *forced = map_with_third(2);
    forced = follow(forced, cluster_map_force(forced, fates, &problem));
    recorded_begin(recorded, THREE);
    oracle_check_map(recorded->history, removal, (struct instant){0});
    oracle_note_forced_map(recorded->history, known);
    oracle_check_map(recorded->history, forced, (struct instant){0});
    cluster_map_destroy(removal);
    cluster_map_destroy(forced);
}

static void a_forced_map_may_drop_only_a_removal_that_no_member_knew(void **state) {
    (void)state;
    struct recorded recorded;
    force_after_removal(&recorded, 2);
    assert_oracle_silent(&recorded);
    recorded_end(&recorded);
    force_after_removal(&recorded, 3);
    assert_oracle_speaks(&recorded, ORACLE_REMOVED_MEMBERS);
    recorded_end(&recorded);
}

/* Map 4 has n3, and map 3 is then made by members that knew map `known`, and removes it. */
static void remove_after_loss(struct recorded *recorded, uint64_t known) {
    struct cluster_map *first = map_with_third(4), *removal = map_without_third();
    recorded_begin(recorded, THREE);
    oracle_check_map(recorded->history, first, (struct instant){0});
    oracle_note_forced_map(recorded->history, known);
    oracle_check_map(recorded->history, removal, (struct instant){0});
    cluster_map_destroy(first);
    cluster_map_destroy(removal);
}

static void a_map_that_no_member_has_any_more_readmits_nobody(void **state) {
    (void)state;
    struct recorded recorded;
    remove_after_loss(&recorded, 2);
    assert_oracle_silent(&recorded);
    recorded_end(&recorded);
    remove_after_loss(&recorded, 4);
    assert_oracle_speaks(&recorded, ORACLE_REMOVED_MEMBERS);
    recorded_end(&recorded);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_member_that_was_removed_and_comes_back_is_noticed),
        cmocka_unit_test(a_forced_map_may_drop_only_a_removal_that_no_member_knew),
        cmocka_unit_test(a_map_that_no_member_has_any_more_readmits_nobody),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
