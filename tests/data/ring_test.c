#include "engine/base/hash.h"
#include "engine/base/prng.h"
#include "engine/base/text.h"
#include "engine/data/ring.h"
#include "tests/data/support/members.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { PARTITIONS = 1024, VNODES = 256, COPIES_MAX = 3 };

/* The cluster without its member at `index`. */
static struct cluster without(const struct cluster *cluster, uint32_t index) {
    struct cluster rest = {0};
    for (uint32_t i = 0; i < cluster->count; i++) {
        if (i != index)
            members_add(&rest, cluster->members[i]);
    }
    return rest;
}

static uint64_t named(const char *prefix, uint64_t number) {
    struct buffer name = {0};
    text_append(&name, prefix);
    text_append_u64(&name, number);
    uint64_t id = hash64(buffer_bytes(&name));
    buffer_deinit(&name);
    return id;
}

static struct ring_member alone(uint64_t id) {
    return (struct ring_member){.id = id, .weight = 1, .host = id, .rack = 1, .datacentre = 1};
}

static struct cluster equals(uint32_t count) {
    struct cluster cluster = {0};
    for (uint32_t i = 1; i <= count; i++)
        members_add(&cluster, alone(named("n", i)));
    return cluster;
}

/* Any mixture of hosts, racks, data centres and weights. */
static struct cluster random_cluster(struct prng *prng) {
    struct cluster cluster = {0};
    uint32_t hosts = 1 + prng_below(prng, 30);
    uint32_t racks = 1 + prng_below(prng, 5);
    uint32_t datacentres = 1 + prng_below(prng, 3);
    uint32_t count = 2 + prng_below(prng, 28);
    bool is_even = prng_chance(prng, 1, 2); /* or all racks but one have a single host */
    for (uint32_t i = 0; i < count; i++) {
        /* A host stands in one rack, a rack in one data centre. */
        uint32_t host = prng_below(prng, hosts);
        uint32_t rack = is_even ? host % racks : host < racks ? host : 0;
        members_add(&cluster, (struct ring_member){.id = prng_u64(prng),
                                                   .weight = 1 + prng_below(prng, 3),
                                                   .host = host,
                                                   .rack = rack,
                                                   .datacentre = rack % datacentres});
    }
    return cluster;
}

static struct ring build(const struct cluster *cluster, uint32_t partitions, uint32_t vnodes) {
    struct ring ring = {0};
    ring_build(&ring, cluster->members, cluster->count, partitions, vnodes, 3);
    return ring;
}

static bool among(const struct cluster *cluster, const uint16_t *list, uint32_t copies,
                  uint64_t id) {
    for (uint32_t i = 0; i < copies; i++) {
        if (cluster->members[list[i]].id == id)
            return true;
    }
    return false;
}

struct movement {
    uint32_t to_newcomer;
    uint32_t between_stayers;
};

/* What moves when `small` grows to `large` by the member `newcomer`, with so many copies of each
 * partition. */
static struct movement compare(const struct cluster *small, const struct cluster *large,
                               uint64_t newcomer, uint32_t copies) {
    struct movement movement = {0};
    struct ring before = build(small, PARTITIONS, VNODES);
    struct ring after = build(large, PARTITIONS, VNODES);
    uint32_t old_copies = copies < before.list_size ? copies : before.list_size;
    uint32_t new_copies = copies < after.list_size ? copies : after.list_size;
    for (uint32_t partition = 0; partition < PARTITIONS; partition++) {
        const uint16_t *old_list = ring_preference(&before, (uint16_t)partition);
        const uint16_t *new_list = ring_preference(&after, (uint16_t)partition);
        for (uint32_t i = 0; i < new_copies; i++) {
            uint64_t id = large->members[new_list[i]].id;
            bool moved = !among(small, old_list, old_copies, id);
            movement.to_newcomer += moved && id == newcomer;
            movement.between_stayers += moved && id != newcomer;
        }
    }
    ring_deinit(&before);
    ring_deinit(&after);
    return movement;
}

static void the_eleventh_equal_member_moves_at_most_its_share_and_a_tenth(void **state) {
    (void)state;
    struct cluster small = equals(10);
    struct cluster large = equals(11);
    for (uint32_t copies = 1; copies <= COPIES_MAX; copies++) {
        struct movement moved = compare(&small, &large, named("n", 11), copies);
        assert_int_equal(moved.between_stayers, 0);
        assert_true(moved.to_newcomer * 110 <= PARTITIONS * copies * 11);
        assert_true(moved.to_newcomer * 110 >= PARTITIONS * copies * 9);
    }
}

static void over_many_memberships_a_newcomer_gets_its_share(void **state) {
    (void)state;
    enum { MEMBERSHIPS = 150 };
    struct prng prng;
    prng_init(&prng, 11, 1);
    for (uint32_t copies = 1; copies <= COPIES_MAX; copies++) {
        uint64_t moved = 0;
        uint32_t above = 0;
        for (unsigned i = 0; i < MEMBERSHIPS; i++) {
            struct cluster large = {0};
            for (uint32_t j = 0; j < 11; j++)
                members_add(&large, alone(prng_u64(&prng)));
            uint32_t newcomer = prng_below(&prng, 11);
            struct cluster small = without(&large, newcomer);
            struct movement movement = compare(&small, &large, large.members[newcomer].id, copies);
            moved += movement.to_newcomer;
            above += movement.to_newcomer * 110 > PARTITIONS * copies * 11;
        }
        uint64_t fair = (uint64_t)MEMBERSHIPS * PARTITIONS * copies / 11;
        assert_true(moved * 100 >= fair * 98 && moved * 100 <= fair * 102);
        /* By chance alone more than 1.1/11 may move: in 8.5 %, 1 % and 0.05 % of cases. */
        static const uint32_t above_max[] = {25, 8, 2};
        assert_true(above <= above_max[copies - 1]);
    }
}

static void nothing_moves_between_members_that_stay(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 12, 1);
    for (unsigned round = 0; round < 120; round++) {
        struct cluster large = random_cluster(&prng);
        uint32_t newcomer = prng_below(&prng, large.count);
        struct cluster small = without(&large, newcomer);
        uint32_t copies = 1 + prng_below(&prng, 5);
        struct ring ring = build(&small, PARTITIONS, 1);
        uint32_t hosts = ring.list_size;
        ring_deinit(&ring);
        /* With fewer hosts than copies every host has everything, and its members share it by
         * tokens. */
        if (copies > hosts)
            copies = hosts;
        struct movement moved = compare(&small, &large, large.members[newcomer].id, copies);
        assert_int_equal(moved.between_stayers, 0);
    }
}

static void a_heavier_member_only_takes(void **state) {
    (void)state;
    struct cluster before = equals(6);
    struct cluster after = before;
    after.members[2].weight = 2;
    struct movement moved = compare(&before, &after, after.members[2].id, 3);
    assert_int_equal(moved.between_stayers, 0);
    assert_true(moved.to_newcomer > 0);
}

/* How many different values one property has among the members, or among a list's first places. */
static uint32_t distinct(const struct cluster *cluster, const uint16_t *list, uint32_t count,
                         uint64_t (*property)(const struct ring_member *)) {
    uint32_t found = 0;
    for (uint32_t i = 0; i < count; i++) {
        bool first = true;
        for (uint32_t j = 0; j < i; j++) {
            uint32_t left = list == NULL ? i : list[i];
            uint32_t right = list == NULL ? j : list[j];
            first =
                first && property(&cluster->members[left]) != property(&cluster->members[right]);
        }
        found += first;
    }
    return found;
}

static uint64_t host_of(const struct ring_member *member) {
    return member->host;
}
static uint64_t rack_of(const struct ring_member *member) {
    return hash_mix(member->datacentre, member->rack);
}
static uint64_t datacentre_of(const struct ring_member *member) {
    return member->datacentre;
}

static uint32_t smaller(uint32_t left, uint32_t right) {
    return left < right ? left : right;
}

static void lists_take_hosts_once_and_spread_over_data_centres_then_racks(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 13, 1);
    for (unsigned round = 0; round < 100; round++) {
        struct cluster cluster = random_cluster(&prng);
        struct ring ring = build(&cluster, 256, 64);
        uint32_t hosts = distinct(&cluster, NULL, cluster.count, host_of);
        uint32_t racks = distinct(&cluster, NULL, cluster.count, rack_of);
        uint32_t datacentres = distinct(&cluster, NULL, cluster.count, datacentre_of);
        assert_int_equal(ring.list_size, smaller(hosts, ring_list_size(3)));
        for (uint16_t partition = 0; partition < 256; partition++) {
            const uint16_t *list = ring_preference(&ring, partition);
            for (uint32_t copies = 1; copies <= ring.list_size; copies++) {
                assert_int_equal(distinct(&cluster, list, copies, host_of), copies);
                assert_int_equal(distinct(&cluster, list, copies, datacentre_of),
                                 smaller(copies, datacentres));
                assert_int_equal(distinct(&cluster, list, copies, rack_of), smaller(copies, racks));
            }
        }
        ring_deinit(&ring);
    }
}

static void shares_follow_weights(void **state) {
    (void)state;
    static const uint32_t weights[] = {1, 2, 3, 4, 6};
    struct cluster cluster = {0};
    for (uint32_t i = 0; i < 5; i++) {
        struct ring_member member = alone(named("w", i));
        member.weight = weights[i];
        members_add(&cluster, member);
    }
    enum { MANY = 16384 };
    struct ring ring = build(&cluster, MANY, 4096);
    uint32_t owned[5] = {0};
    for (uint32_t partition = 0; partition < MANY; partition++)
        owned[ring_preference(&ring, (uint16_t)partition)[0]]++;
    for (uint32_t i = 0; i < 5; i++) {
        uint32_t fair = MANY * cluster.members[i].weight / 16;
        assert_in_range(owned[i], fair * 92 / 100, fair * 108 / 100);
    }
    ring_deinit(&ring);
}

static void equal_members_share_equally(void **state) {
    (void)state;
    for (uint32_t count = 1; count <= 12; count++) {
        struct cluster cluster = equals(count);
        struct ring ring = build(&cluster, PARTITIONS, VNODES);
        uint32_t copies = smaller(3, count);
        uint32_t held[12] = {0};
        for (uint16_t partition = 0; partition < PARTITIONS; partition++) {
            for (uint32_t i = 0; i < copies; i++)
                held[ring_preference(&ring, partition)[i]]++;
        }
        for (uint32_t i = 0; i < count; i++) {
            uint32_t fair = PARTITIONS * copies / count;
            assert_in_range(held[i], fair * 85 / 100, fair * 115 / 100 + 1);
        }
        ring_deinit(&ring);
    }
}

static void every_shape_of_ring_can_be_built(void **state) {
    (void)state;
    static const uint32_t vnodes[] = {1, 3, 64, 1000};
    struct ring ring = {0};
    ring_build(&ring, NULL, 0, 1024, 64, 3);
    assert_int_equal(ring.list_size, 0);
    for (uint32_t partitions = 1; partitions <= 16384; partitions *= 4) {
        for (size_t i = 0; i < 4; i++) {
            struct cluster cluster = equals(1 + (uint32_t)i * 9);
            ring_build(&ring, cluster.members, cluster.count, partitions, vnodes[i], 3);
            assert_int_equal(ring.partition_count, partitions);
            assert_int_equal(ring.list_size, smaller(cluster.count, ring_list_size(3)));
            assert_true(ring_preference(&ring, (uint16_t)(partitions - 1))[0] < cluster.count);
        }
    }
    ring_deinit(&ring);
    ring_deinit(&ring);
}

/* All nodes of a cluster must compute the same: a change of this number moves the data of every
 * cluster. */
static void the_placement_is_the_same_everywhere(void **state) {
    (void)state;
    struct cluster cluster = equals(5);
    struct ring ring = build(&cluster, PARTITIONS, VNODES);
    size_t size = (size_t)PARTITIONS * ring.list_size * sizeof ring.preference[0];
    assert_int_equal(hash64(bytes_of(ring.preference, size)), 0xa4764789f65251a9);
    ring_deinit(&ring);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_eleventh_equal_member_moves_at_most_its_share_and_a_tenth),
        cmocka_unit_test(over_many_memberships_a_newcomer_gets_its_share),
        cmocka_unit_test(nothing_moves_between_members_that_stay),
        cmocka_unit_test(a_heavier_member_only_takes),
        cmocka_unit_test(lists_take_hosts_once_and_spread_over_data_centres_then_racks),
        cmocka_unit_test(shares_follow_weights),
        cmocka_unit_test(equal_members_share_equally),
        cmocka_unit_test(every_shape_of_ring_can_be_built),
        cmocka_unit_test(the_placement_is_the_same_everywhere),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
