#include "engine/base/hash.h"
#include "engine/base/prng.h"
#include "engine/placement/spread.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { PARTITIONS = 256, MEMBERS = 12, VNODES = 64 };

static const char *const NAMES[] = {"east", "west", "north"};

static uint64_t centre_of(uint32_t number) {
    return hash64(bytes_of_text(NAMES[number]));
}

static void make_members(struct ring_member *members, uint32_t count, uint32_t centres) {
    struct prng prng;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < count; i++) {
        uint64_t id = (uint64_t)i << 32 | prng_u32(&prng);
        members[i] = (struct ring_member){
            .id = id, .weight = 1, .host = id, .rack = 1, .datacentre = centre_of(i % centres)};
    }
}

static struct spread spread_of(const char *first, const char *second) {
    struct centres lists[2] = {{.count = 0}};
    const struct centres *pointers[] = {&lists[0], &lists[1]};
    assert_true(centres_parse(bytes_of_text(first), &lists[0]));
    assert_true(second == NULL || centres_parse(bytes_of_text(second), &lists[1]));
    struct spread spread;
    spread_init(&spread, pointers, 2);
    return spread;
}

/* "ewe" */
static void assert_centres(const struct ring_member *members, const uint16_t *list,
                           const char *wanted) {
    for (uint32_t i = 0; wanted[i] != 0; i++) {
        uint32_t centre = 0;
        while (NAMES[centre][0] != wanted[i])
            centre++;
        assert_true(members[list[i]].datacentre == centre_of(centre));
        for (uint32_t j = 0; j < i; j++)
            assert_int_not_equal(list[i], list[j]);
    }
}

static void each_keyspace_has_its_replicas_at_the_beginning(void **state) {
    (void)state;
    struct ring_member members[MEMBERS];
    make_members(members, MEMBERS, 2);
    struct spread spread = spread_of("east: 3, west: 2", "west: 1");
    struct ring ring = {0};
    spread_build_ring(&spread, &ring, members, MEMBERS, PARTITIONS, VNODES, 4);
    assert_int_equal(ring.list_size, MEMBERS);
    for (uint32_t partition = 0; partition < PARTITIONS; partition++)
        assert_centres(members, ring_preference(&ring, (uint16_t)partition), "weewewewewew");
    ring_deinit(&ring);
}

static void a_placement_has_the_same_order_and_is_even_in_each_data_centre(void **state) {
    (void)state;
    struct ring_member members[MEMBERS];
    uint32_t loads[MEMBERS] = {0};
    make_members(members, MEMBERS, 3);
    struct spread spread = spread_of("east: 2, west: 1", NULL);
    struct owners owners;
    spread_decide(&spread, &owners, members, MEMBERS, PARTITIONS, 4, NULL);
    assert_int_equal(owners.copies, 4);
    for (uint32_t partition = 0; partition < PARTITIONS; partition++) {
        assert_centres(members, placement_owners(&owners, partition), "ewen");
        for (uint32_t i = 0; i < owners.copies; i++)
            loads[placement_owners(&owners, partition)[i]]++;
    }
    for (uint32_t i = 0; i < MEMBERS; i++)
        assert_int_equal(loads[i], PARTITIONS * (i % 3 == 0 ? 2 : 1) / (MEMBERS / 3));
    placement_deinit(&owners);
}

static bool has(const uint16_t *list, uint32_t count, const struct ring_member *members,
                uint64_t id) {
    for (uint32_t i = 0; i < count; i++) {
        if (members[list[i]].id == id)
            return true;
    }
    return false;
}

/* The cluster had two copies anywhere, has grown by a member, and gets another data centre. */
static void what_is_in_one_data_centre_stays_when_another_one_comes(void **state) {
    (void)state;
    struct ring_member members[MEMBERS], before[MEMBERS];
    uint32_t count = 0;
    make_members(members, MEMBERS, 2);
    for (uint32_t i = 0; i < MEMBERS; i += 2)
        before[count++] = members[i];
    struct owners first, former, next;
    placement_decide(&first, before, count - 1, PARTITIONS, 2, NULL);
    placement_decide(&former, before, count, PARTITIONS, 2, &first);
    struct spread spread = spread_of("east: 2, west: 2", NULL);
    spread_decide(&spread, &next, members, MEMBERS, PARTITIONS, 4, &former);
    for (uint32_t partition = 0; partition < PARTITIONS; partition++) {
        const uint16_t *list = placement_owners(&former, partition);
        assert_centres(members, placement_owners(&next, partition), "ewew");
        for (uint32_t i = 0; i < 2; i++)
            assert_true(has(placement_owners(&next, partition), 4, members, before[list[i]].id));
    }
    placement_deinit(&first);
    placement_deinit(&former);
    placement_deinit(&next);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_keyspace_has_its_replicas_at_the_beginning),
        cmocka_unit_test(a_placement_has_the_same_order_and_is_even_in_each_data_centre),
        cmocka_unit_test(what_is_in_one_data_centre_stays_when_another_one_comes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
