/* The owners of a cluster that is founded with `placement: balanced`. */
#include "engine/base/hash.h"
#include "engine/node/core/layout.h"
#include "engine/placement/placement.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

enum { MEMBERS = 30, PARTITIONS = 1024, COPIES = 3 };

static struct member_config members[MEMBERS];

static int compare_ids(const void *left, const void *right) {
    uint64_t first = hash64(((const struct member_config *)left)->name);
    uint64_t second = hash64(((const struct member_config *)right)->name);
    return (first > second) - (first < second);
}

static struct layout layout_of_equals(void) {
    static char names[MEMBERS][16];
    for (int i = 0; i < MEMBERS; i++) {
        (void)snprintf(names[i], sizeof names[i], "n%d", i + 1);
        members[i] = (struct member_config){.name = bytes_of_text(names[i]), .weight = 1};
    }
    qsort(members, MEMBERS, sizeof *members, compare_ids);
    return (struct layout){.partitions = PARTITIONS,
                           .vnodes = 256,
                           .is_balanced = true,
                           .members = members,
                           .member_count = MEMBERS,
                           .keyspaces = {{.n = COPIES}},
                           .keyspace_count = 1};
}

static void no_member_has_more_than_its_share_for_any_n(void **state) {
    (void)state;
    struct layout layout = layout_of_equals();
    struct ring ring = {0};
    uint32_t loads[MEMBERS] = {0};
    layout_build_ring(&layout, &ring);
    for (uint32_t n = 1; n <= REPLICAS_NARROW_MAX; n++) {
        for (uint32_t i = 0; i < PARTITIONS; i++)
            assert_in_range(++loads[ring_preference(&ring, (uint16_t)i)[n - 1]], 1,
                            (PARTITIONS * n + MEMBERS - 1) / MEMBERS);
    }
    ring_deinit(&ring);
}

static void the_first_join_moves_only_the_share_of_the_new_member(void **state) {
    (void)state;
    static uint16_t lists[PARTITIONS * COPIES];
    struct layout layout = layout_of_equals();
    struct ring ring = {0};
    struct ring_member all[MEMBERS + 1];
    layout_build_ring(&layout, &ring);
    for (uint32_t i = 0; i <= MEMBERS; i++) {
        uint64_t id = i < MEMBERS ? hash64(members[i].name) : UINT64_MAX;
        all[i] = (struct ring_member){.id = id, .weight = 1, .host = id};
    }
    for (uint32_t i = 0; i < PARTITIONS * COPIES; i++)
        lists[i] = ring_preference(&ring, (uint16_t)(i / COPIES))[i % COPIES];
    struct owners former = {all, MEMBERS, PARTITIONS, COPIES, lists}, next;
    placement_decide(&next, all, MEMBERS + 1, PARTITIONS, COPIES, &former);
    uint32_t moved = 0;
    for (uint32_t i = 0; i < PARTITIONS * COPIES; i++) {
        const uint16_t *before = placement_owners(&former, i / COPIES);
        uint16_t owner = next.lists[i];
        moved += owner != before[0] && owner != before[1] && owner != before[2];
    }
    assert_in_range(moved, 99, 101);
    placement_deinit(&next);
    ring_deinit(&ring);
}

static uint64_t hash_of_owners(const struct layout *layout) {
    struct ring ring = {0};
    uint64_t hash = 0;
    layout_build_ring(layout, &ring);
    for (uint32_t i = 0; i < PARTITIONS * REPLICAS_NARROW_MAX; i++)
        hash = hash_mix(hash, ring_preference(&ring, i % PARTITIONS)[i / PARTITIONS]);
    ring_deinit(&ring);
    return hash;
}

/* Stored keys lie where these lists say. Other rules need another version of the layout. */
static void the_owners_are_those_of_the_first_release_that_balanced(void **state) {
    (void)state;
    static const char *const PLACES[] = {"a", "b", "c", "d", "e"};
    struct layout layout = layout_of_equals();
    uint64_t hash = hash_of_owners(&layout);
    for (uint32_t i = 0; i < MEMBERS; i++) {
        members[i].weight = 1 + i % 3;
        members[i].datacentre = bytes_of_text(PLACES[i % 2]);
        members[i].rack = bytes_of_text(PLACES[i % 5]);
    }
    hash = hash_mix(hash, hash_of_owners(&layout));
    struct centres *centres = &layout.keyspaces[0].centres;
    for (; centres->count < 2; centres->count++) {
        centres->list[centres->count].name = bytes_of_text(PLACES[centres->count]);
        centres->list[centres->count].n = 2;
    }
    assert_int_equal(hash_mix(hash, hash_of_owners(&layout)), UINT64_C(0xf279107a8ac759b2));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_member_has_more_than_its_share_for_any_n),
        cmocka_unit_test(the_first_join_moves_only_the_share_of_the_new_member),
        cmocka_unit_test(the_owners_are_those_of_the_first_release_that_balanced),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
