#include "engine/base/hash.h"
#include "engine/base/prng.h"
#include "engine/placement/fallbacks.h"
#include "engine/placement/spread.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

enum { PARTITIONS = 256, MEMBERS = 20 };

static void make_members(struct ring_member *members, uint32_t count, uint32_t datacentres) {
    struct prng prng;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < count; i++) {
        uint64_t id = (uint64_t)i << 32 | prng_u32(&prng);
        members[i] = (struct ring_member){
            .id = id, .weight = 1, .host = id, .rack = 1, .datacentre = i % datacentres};
    }
}

static struct ring build(const struct ring_member *members, uint32_t count, uint32_t copies) {
    struct owners owners;
    placement_decide(&owners, members, count, PARTITIONS, copies, NULL);
    struct ring ring = {0};
    ring_build_from_owners(&ring, &owners);
    for (uint32_t partition = 0; partition < PARTITIONS; partition++)
        assert_memory_equal(ring_preference(&ring, (uint16_t)partition),
                            placement_owners(&owners, partition), copies * sizeof(uint16_t));
    placement_deinit(&owners);
    return ring;
}

static void a_list_goes_on_after_the_owners_with_other_hosts(void **state) {
    (void)state;
    struct ring_member members[MEMBERS];
    make_members(members, MEMBERS, 5);
    struct ring ring = build(members, MEMBERS, 3);
    assert_int_equal(ring.list_size, ring_list_size(3));
    for (uint32_t partition = 0; partition < PARTITIONS; partition++) {
        const uint16_t *list = ring_preference(&ring, (uint16_t)partition);
        for (uint32_t i = 0; i < ring.list_size; i++) {
            for (uint32_t j = 0; j < i; j++) {
                assert_int_not_equal(list[i], list[j]);
                /* The first five are in five data centres. */
                assert_true(i >= 5 || list[i] % 5 != list[j] % 5);
            }
        }
    }
    ring_deinit(&ring);
}

static uint32_t place_in(const struct ring *ring, uint32_t partition, uint32_t member) {
    uint32_t place = 0;
    while (place < ring->list_size && ring_preference(ring, (uint16_t)partition)[place] != member)
        place++;
    return place;
}

static void two_fallbacks_keep_their_order_when_another_member_leaves(void **state) {
    (void)state;
    struct ring_member members[MEMBERS];
    make_members(members, 12, 1);
    struct ring before = build(members, 12, 1);
    struct ring after = build(members, 11, 1);
    for (uint32_t partition = 0; partition < PARTITIONS; partition++) {
        for (uint32_t i = 0; i < 11; i++) {
            for (uint32_t j = 0; j < i; j++) {
                uint32_t places[4] = {
                    place_in(&before, partition, i), place_in(&before, partition, j),
                    place_in(&after, partition, i), place_in(&after, partition, j)};
                bool fallbacks = places[0] > 0 && places[1] > 0 && places[2] > 0 && places[3] > 0;
                assert_true(!fallbacks || (places[0] < places[1]) == (places[2] < places[3]));
            }
        }
    }
    ring_deinit(&before);
    ring_deinit(&after);
}

static void all_others_stand_in_for_one_member_alike(void **state) {
    (void)state;
    struct ring_member members[MEMBERS];
    make_members(members, 5, 1);
    struct ring ring = build(members, 5, 1);
    uint32_t first_fallback[5] = {0};
    for (uint32_t partition = 0; partition < PARTITIONS; partition++)
        first_fallback[ring_preference(&ring, (uint16_t)partition)[1]]++;
    for (uint32_t i = 0; i < 5; i++)
        assert_in_range(first_fallback[i], PARTITIONS / 5 - 25, PARTITIONS / 5 + 25);
    ring_deinit(&ring);
}

static void without_members_there_are_no_lists(void **state) {
    (void)state;
    struct owners owners;
    placement_decide(&owners, NULL, 0, PARTITIONS, 3, NULL);
    struct ring ring = {0};
    ring_build_from_owners(&ring, &owners);
    assert_int_equal(ring.list_size, 0);
    placement_deinit(&owners);
    ring_deinit(&ring);
}

static void five_regions_of_three_replicas_have_three_fallbacks_each(void **state) {
    (void)state;
    enum { REGIONS = 5, MANY = 100 };
    struct ring_member members[MANY];
    make_members(members, MANY, REGIONS);
    struct centres centres;
    assert_true(centres_parse(bytes_of_text("a: 3, b: 3, c: 3, d: 3, e: 3"), &centres));
    for (uint32_t i = 0; i < MANY; i++)
        members[i].datacentre = hash64(centres.list[i % REGIONS].name);
    struct spread spread;
    struct owners owners;
    struct ring ring = {0};
    spread_init(&spread, (const struct centres *[]){&centres}, 1);
    spread_decide(&spread, &owners, members, MANY, PARTITIONS, REPLICAS_MAX, NULL);
    ring_build_from_owners(&ring, &owners);
    for (uint32_t partition = 0; partition < PARTITIONS; partition++) {
        uint32_t counts[REGIONS] = {0};
        for (uint32_t i = REPLICAS_MAX; i < ring.list_size; i++)
            counts[ring_preference(&ring, (uint16_t)partition)[i] % REGIONS]++;
        for (uint32_t i = 0; i < REGIONS; i++)
            assert_int_equal(counts[i], 3);
    }
    placement_deinit(&owners);
    ring_deinit(&ring);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_list_goes_on_after_the_owners_with_other_hosts),
        cmocka_unit_test(two_fallbacks_keep_their_order_when_another_member_leaves),
        cmocka_unit_test(all_others_stand_in_for_one_member_alike),
        cmocka_unit_test(without_members_there_are_no_lists),
        cmocka_unit_test(five_regions_of_three_replicas_have_three_fallbacks_each),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
