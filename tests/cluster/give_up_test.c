/* A commit gives a dead leaving node up only where that costs no write and no read its quorum. */
#include "engine/cluster/give_up.h"

#include "engine/base/hash.h"
#include "tests/cluster/support/sample_map.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { MEMBERS = 5 };

struct example {
    uint8_t owners, next, r, w; /* the owners are the first members, and the next ones the last */
    bool is_sloppy;
    /* L is the leaver; s is silent, h silent on its host, g given up, a absent; a dot answers */
    const char *members;
    enum move_reason reason;
};

static enum move_reason judge(const struct example *example) {
    struct map_member members[MEMBERS] = {0};
    struct give_up_survey survey = {0};
    for (uint32_t i = 0; i < MEMBERS; i++) {
        char kind = example->members[i];
        members[i].id = i + 1;
        members[i].host = bytes_of(kind == 'L' || kind == 'h' ? "L" : &"01234"[i], 1);
        members[i].standing = kind == 'L'   ? STANDING_LEAVING
                              : kind == 'g' ? STANDING_LOST
                              : kind == 'a' ? STANDING_JOINING
                                            : STANDING_SERVING;
        if (kind == '.' || kind == 'g')
            *LIST_ADD(&survey.answering) = members[i].id;
    }
    struct map_partition partition = {.owners = {{0, 1, 2}, example->owners},
                                      .next = {{4, 3, 2}, example->next}};
    struct keyspace_config keyspace = {
        .n = 3, .r = example->r, .w = example->w, .sloppy = example->is_sloppy};
    struct map_contents map = {.members = members,
                               .member_count = MEMBERS,
                               .partitions = &partition,
                               .partition_count = 1,
                               .keyspaces = &keyspace,
                               .keyspace_count = 1};
    uint32_t leaver = (uint32_t)strcspn(example->members, "L");
    enum move_reason reason = give_up_check_quorums(&map, &survey, leaver).reason;
    give_up_survey_deinit(&survey);
    return reason;
}

static void those_that_are_gone_must_be_no_quorum_with_the_leaver(void **state) {
    (void)state;
    static const struct example EXAMPLES[] = {
        {3, 3, 2, 2, true, "L....", MOVE_GOES_ON},
        {3, 3, 2, 2, true, "L...a", MOVE_GOES_ON},
        {3, 3, 3, 1, false, "L....", MOVE_NEEDS_WRITES},
        {3, 3, 1, 3, false, "L....", MOVE_NEEDS_READS},
        {3, 3, 1, 2, true, "L....", MOVE_NEEDS_READS},
        {3, 3, 1, 1, false, "...L.", MOVE_GOES_ON},
        {3, 3, 1, 1, true, "...L.", MOVE_NEEDS_WRITES},
        {3, 3, 2, 2, false, "Ls...", MOVE_NEEDS_WRITES},
        {3, 3, 2, 2, false, "Lg...", MOVE_NEEDS_WRITES},
        {3, 3, 2, 3, false, "Ls...", MOVE_NEEDS_READS},
        {3, 3, 3, 3, false, "Ls...", MOVE_GOES_ON},
        {3, 3, 2, 2, false, "L..s.", MOVE_GOES_ON},
        {3, 3, 2, 2, true, "L..s.", MOVE_NEEDS_WRITES},
        {3, 3, 2, 2, true, "L..hh", MOVE_GOES_ON},
        {3, 3, 2, 2, true, "L..hs", MOVE_NEEDS_WRITES},
        {3, 3, 2, 2, true, "Lh...", MOVE_NEEDS_WRITES},
        {3, 1, 2, 2, true, "...L.", MOVE_NEEDS_HINTS},
        {1, 1, 2, 2, false, "L....", MOVE_NEEDS_REPLICAS},
        {1, 1, 2, 2, true, "L....", MOVE_NEEDS_REPLICAS},
    };
    for (size_t i = 0; i < sizeof EXAMPLES / sizeof *EXAMPLES; i++) {
        if (judge(&EXAMPLES[i]) != EXAMPLES[i].reason)
            fail_msg("example %zu is judged wrongly", i);
    }
}

static uint64_t id_of(uint32_t number) {
    return hash64(sample_member(number).name);
}

static enum member_standing standing_of_first(const struct cluster_map *map) {
    return cluster_map_contents(map)->members[cluster_map_find(map, id_of(0))].standing;
}

/* All members but the first answer. Takes the map, and returns null if the commit is refused. */
static struct cluster_map *commit(struct cluster_map *map, bool is_first_unneeded) {
    struct give_up_survey survey = {0};
    struct buffer problem = {0};
    for (uint32_t i = 1; i < MEMBERS; i++)
        *LIST_ADD(&survey.answering) = id_of(i);
    if (is_first_unneeded)
        *LIST_ADD(&survey.unneeded) = id_of(0);
    struct cluster_map *next = give_up_commit(map, &survey, &problem);
    assert_int_equal(next == NULL, problem.size > 0);
    cluster_map_destroy(map);
    give_up_survey_deinit(&survey);
    buffer_deinit(&problem);
    return next;
}

static struct cluster_map *plan_removal(void) {
    struct map_change removal = {.kind = MAP_REMOVE, .name = sample_member(0).name};
    return sample_stage(sample_map(MEMBERS), &removal);
}

static void a_commit_gives_up_a_leaver_that_nobody_needs(void **state) {
    (void)state;
    struct cluster_map *map = commit(plan_removal(), true);
    assert_int_equal(standing_of_first(map), STANDING_LOST);
    assert_null(commit(map, true));
}

static void a_member_that_stays_is_never_given_up(void **state) {
    (void)state;
    assert_null(commit(sample_map(MEMBERS), true));
}

/* A replica may have got a write from the leaver since the next ones compared with it. */
static void a_later_commit_gives_it_up_and_streams_its_partitions_again(void **state) {
    (void)state;
    struct cluster_map *map = commit(plan_removal(), false);
    assert_int_equal(standing_of_first(map), STANDING_LEAVING);
    map = commit(map, true);
    assert_int_equal(standing_of_first(map), STANDING_LOST);
    const struct map_contents *contents = cluster_map_contents(map);
    uint32_t owned = 0;
    for (uint32_t i = 0; i < contents->partition_count; i++) {
        const struct map_partition *partition = &contents->partitions[i];
        for (uint32_t j = 0; j < partition->owners.count; j++) {
            if (contents->members[partition->owners.members[j]].id != id_of(0))
                continue;
            assert_int_equal(partition->since, contents->version);
            owned++;
        }
    }
    assert_true(owned > 0);
    cluster_map_destroy(map);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(those_that_are_gone_must_be_no_quorum_with_the_leaver),
        cmocka_unit_test(a_commit_gives_up_a_leaver_that_nobody_needs),
        cmocka_unit_test(a_member_that_stays_is_never_given_up),
        cmocka_unit_test(a_later_commit_gives_it_up_and_streams_its_partitions_again),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
