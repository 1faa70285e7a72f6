#include "engine/base/prng.h"
#include "engine/placement/fair_shares.h"
#include "engine/placement/placement.h"
#include "tests/data/support/members.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

enum { PARTITIONS = 1024 };

static struct ring_member take_out(struct cluster *cluster, uint32_t index) {
    struct ring_member member = cluster->members[index];
    cluster->count--;
    for (uint32_t i = index; i < cluster->count; i++)
        cluster->members[i] = cluster->members[i + 1];
    return member;
}

static struct ring_member alone(struct prng *prng) {
    uint64_t id = prng_u64(prng);
    return (struct ring_member){.id = id, .weight = 1, .host = id, .rack = 1, .datacentre = 1};
}

static struct cluster equals(struct prng *prng, uint32_t count) {
    struct cluster cluster = {0};
    for (uint32_t i = 0; i < count; i++)
        members_add(&cluster, alone(prng));
    return cluster;
}

/* What the members of a random cluster are like. */
struct kind {
    uint32_t datacentres;
    uint32_t racks; /* of each data centre */
    uint32_t weight_max;
};

static struct kind random_kind(struct prng *prng) {
    return (struct kind){.datacentres = 1 + prng_below(prng, 4),
                         .racks = 1 + prng_below(prng, 4),
                         .weight_max = prng_chance(prng, 1, 2) ? 1 : 8};
}

static struct ring_member random_member(struct prng *prng, struct kind kind) {
    struct ring_member member = alone(prng);
    member.weight = 1 + prng_below(prng, kind.weight_max);
    member.datacentre = prng_below(prng, kind.datacentres);
    member.rack = prng_below(prng, kind.racks);
    return member;
}

static struct cluster random_cluster(struct prng *prng, struct kind kind) {
    struct cluster cluster = {0};
    uint32_t count = 3 + prng_below(prng, 40);
    for (uint32_t i = 0; i < count; i++)
        members_add(&cluster, random_member(prng, kind));
    return cluster;
}

static struct owners decide(const struct cluster *cluster, uint32_t copies,
                            const struct owners *former) {
    struct owners owners;
    placement_decide(&owners, cluster->members, cluster->count, PARTITIONS, copies, former);
    return owners;
}

static void count_loads(const struct owners *owners, uint32_t copies, uint32_t *loads) {
    memset(loads, 0, MEMBERS_MAX * sizeof *loads);
    for (uint32_t partition = 0; partition < owners->partition_count; partition++) {
        for (uint32_t i = 0; i < copies; i++)
            loads[placement_owners(owners, partition)[i]]++;
    }
}

static bool owns(const struct owners *owners, uint32_t partition, uint32_t copies, uint64_t id) {
    const uint16_t *list = placement_owners(owners, partition);
    for (uint32_t i = 0; i < copies && i < owners->copies; i++) {
        if (owners->members[list[i]].id == id)
            return true;
    }
    return false;
}

/* How many members own a partition now that did not before, among the first copies. */
static uint32_t count_moved(const struct owners *before, const struct owners *after,
                            uint32_t copies) {
    uint32_t moved = 0;
    for (uint32_t partition = 0; partition < after->partition_count; partition++) {
        for (uint32_t i = 0; i < copies; i++) {
            uint64_t id = after->members[placement_owners(after, partition)[i]].id;
            moved += !owns(before, partition, copies, id);
        }
    }
    return moved;
}

/* --- balance ---------------------------------------------------------------------------------- */

static void assert_equal_shares(const struct owners *owners) {
    uint32_t loads[MEMBERS_MAX];
    for (uint32_t copies = 1; copies <= owners->copies; copies++) {
        count_loads(owners, copies, loads);
        uint32_t held = PARTITIONS * copies;
        uint32_t count = owners->member_count;
        for (uint32_t i = 0; i < count; i++)
            assert_in_range(loads[i], (held - 1) / count, (held + count - 1) / count);
    }
}

static void equal_members_have_equal_shares_of_the_first_copies_too(void **state) {
    (void)state;
    static const uint32_t counts[] = {3, 10, 30, 100, 300};
    struct prng prng;
    prng_init(&prng, 1, 1);
    for (size_t i = 0; i < sizeof counts / sizeof counts[0]; i++) {
        struct cluster cluster = equals(&prng, counts[i]);
        struct owners owners = decide(&cluster, 3, NULL);
        assert_equal_shares(&owners);
        placement_deinit(&owners);
    }
}

static void shares_follow_weights_to_within_one_partition(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 2, 1);
    uint32_t loads[MEMBERS_MAX];
    for (unsigned round = 0; round < 50; round++) {
        struct cluster cluster = {0};
        uint32_t weights = 0;
        while (cluster.count < 30) {
            struct ring_member member = alone(&prng);
            member.weight = 1 + prng_below(&prng, 8);
            weights += member.weight;
            members_add(&cluster, member);
        }
        struct owners owners = decide(&cluster, 3, NULL);
        for (uint32_t copies = 1; copies <= 3; copies++) {
            count_loads(&owners, copies, loads);
            for (uint32_t i = 0; i < cluster.count; i++) {
                uint32_t share = PARTITIONS * copies * cluster.members[i].weight;
                assert_in_range(loads[i] * weights, share - weights, share + weights);
            }
        }
        placement_deinit(&owners);
    }
}

static void nobody_has_more_than_fair_shares_allow_wherever_members_stand(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 9, 1);
    uint32_t loads[MEMBERS_MAX];
    for (unsigned round = 0; round < 200; round++) {
        struct cluster cluster = random_cluster(&prng, random_kind(&prng));
        struct owners owners = decide(&cluster, 3, NULL);
        struct places places;
        places_init(&places, cluster.members, cluster.count);
        uint64_t shares[MEMBERS_MAX] = {0};
        for (uint32_t position = 0; position < owners.copies; position++) {
            fair_shares_raise(shares, cluster.members, cluster.count, &places, position,
                              PARTITIONS);
            count_loads(&owners, position + 1, loads);
            for (uint32_t i = 0; i < cluster.count; i++)
                assert_in_range(loads[i], fair_share_most(shares[i]) - 1,
                                fair_share_most(shares[i]));
        }
        places_deinit(&places);
        placement_deinit(&owners);
    }
}

/* --- spread ----------------------------------------------------------------------------------- */

static uint64_t host_of(const struct ring_member *member) {
    return member->host;
}
static uint64_t rack_of(const struct ring_member *member) {
    return member->datacentre << 32 | member->rack;
}
static uint64_t datacentre_of(const struct ring_member *member) {
    return member->datacentre;
}

/* How many different places are among the listed members; a null list has all. */
static uint32_t distinct(const struct cluster *cluster, const uint16_t *list, uint32_t count,
                         uint64_t (*place_of)(const struct ring_member *)) {
    uint32_t found = 0;
    for (uint32_t i = 0; i < count; i++) {
        bool first = true;
        for (uint32_t j = 0; j < i && first; j++)
            first = place_of(&cluster->members[list == NULL ? i : list[i]]) !=
                    place_of(&cluster->members[list == NULL ? j : list[j]]);
        found += first;
    }
    return found;
}

static uint32_t smaller(uint32_t left, uint32_t right) {
    return left < right ? left : right;
}

static void assert_spread(const struct cluster *cluster, const struct owners *owners) {
    uint32_t hosts = distinct(cluster, NULL, cluster->count, host_of);
    uint32_t racks = distinct(cluster, NULL, cluster->count, rack_of);
    uint32_t datacentres = distinct(cluster, NULL, cluster->count, datacentre_of);
    assert_true(owners->copies <= hosts);
    for (uint32_t partition = 0; partition < PARTITIONS; partition++) {
        const uint16_t *list = placement_owners(owners, partition);
        for (uint32_t copies = 1; copies <= owners->copies; copies++) {
            assert_int_equal(distinct(cluster, list, copies, host_of), copies);
            assert_int_equal(distinct(cluster, list, copies, rack_of), smaller(copies, racks));
            assert_int_equal(distinct(cluster, list, copies, datacentre_of),
                             smaller(copies, datacentres));
        }
    }
}

static void copies_lie_on_other_hosts_then_data_centres_then_racks(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 3, 1);
    for (unsigned round = 0; round < 60; round++) {
        struct kind kind = random_kind(&prng);
        struct cluster cluster = random_cluster(&prng, kind);
        struct owners before = decide(&cluster, 1 + prng_below(&prng, 5), NULL);
        assert_spread(&cluster, &before);
        /* Also when members have moved elsewhere, and some now share a host. */
        struct cluster later = cluster;
        for (uint32_t i = 0; i < later.count; i += 3) {
            const struct ring_member *other = &later.members[i == 0 ? later.count - 1 : i - 1];
            later.members[i].host = other->host;
            later.members[i].rack = other->rack;
            later.members[i].datacentre = other->datacentre;
        }
        struct owners after = decide(&later, 3, &before);
        assert_int_equal(after.copies, smaller(3, distinct(&later, NULL, later.count, host_of)));
        assert_spread(&later, &after);
        placement_deinit(&before);
        placement_deinit(&after);
    }
}

/* --- movement --------------------------------------------------------------------------------- */

static void a_newcomer_takes_its_share_and_gives_it_back(void **state) {
    (void)state;
    static const uint32_t counts[] = {3, 10, 30, 100, 300};
    struct prng prng;
    prng_init(&prng, 4, 1);
    for (size_t i = 0; i < sizeof counts / sizeof counts[0]; i++) {
        struct cluster small = equals(&prng, counts[i]);
        struct cluster large = small;
        members_add(&large, alone(&prng));
        struct owners before = decide(&small, 3, NULL);
        struct owners during = decide(&large, 3, &before);
        struct owners after = decide(&small, 3, &during);
        for (uint32_t copies = 1; copies <= 3; copies++) {
            uint32_t least = PARTITIONS * copies / large.count;
            assert_in_range(count_moved(&before, &during, copies), least, least * 105 / 100 + 1);
            assert_in_range(count_moved(&during, &after, copies), least, least * 105 / 100 + 1);
        }
        assert_equal_shares(&during);
        assert_equal_shares(&after);
        placement_deinit(&before);
        placement_deinit(&during);
        placement_deinit(&after);
    }
}

static void nothing_moves_when_nothing_changes(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 5, 1);
    for (unsigned round = 0; round < 50; round++) {
        struct cluster cluster = random_cluster(&prng, random_kind(&prng));
        struct owners before = decide(&cluster, 3, NULL);
        struct owners after = decide(&cluster, 3, &before);
        assert_memory_equal(before.lists, after.lists,
                            PARTITIONS * before.copies * sizeof *before.lists);
        placement_deinit(&before);
        placement_deinit(&after);
    }
}

static void a_replacement_takes_exactly_the_places_of_the_replaced(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 6, 1);
    for (unsigned round = 0; round < 50; round++) {
        struct cluster cluster = random_cluster(&prng, random_kind(&prng));
        struct owners before = decide(&cluster, 3, NULL);
        struct cluster later = cluster;
        uint64_t new_id = prng_u64(&prng);
        struct ring_member member = take_out(&later, prng_below(&prng, later.count));
        uint64_t old_id = member.id;
        member.id = member.host = new_id;
        members_add(&later, member);
        struct owners after = decide(&later, 3, &before);
        for (size_t i = 0; i < (size_t)PARTITIONS * before.copies; i++) {
            uint64_t id = cluster.members[before.lists[i]].id;
            assert_int_equal(later.members[after.lists[i]].id, id == old_id ? new_id : id);
        }
        placement_deinit(&before);
        placement_deinit(&after);
    }
}

static void after_hundreds_of_changes_shares_are_as_equal_as_at_first(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 7, 1);
    struct cluster clusters[2] = {equals(&prng, 20)};
    struct owners owners = decide(&clusters[0], 3, NULL);
    for (unsigned step = 1; step <= 500; step++) {
        struct cluster *cluster = &clusters[step % 2];
        *cluster = clusters[(step + 1) % 2];
        bool joins = cluster->count < 5 || (cluster->count < 60 && prng_chance(&prng, 1, 2));
        if (joins)
            members_add(cluster, alone(&prng));
        else
            (void)take_out(cluster, prng_below(&prng, cluster->count));
        struct owners next = decide(cluster, 3, &owners);
        assert_equal_shares(&next);
        placement_deinit(&owners);
        owners = next;
    }
    placement_deinit(&owners);
}

/* --- everywhere the same ---------------------------------------------------------------------- */

static void any_number_of_partitions_members_and_copies_will_do(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 8, 1);
    struct owners former = {0};
    placement_decide(&former, NULL, 0, 1, 3, NULL);
    assert_int_equal(former.copies, 0);
    placement_deinit(&former);
    for (uint32_t partitions = 1; partitions <= PLACEMENT_PARTITIONS_MAX; partitions *= 4) {
        for (uint32_t count = 1; count <= 256; count *= 4) {
            struct cluster cluster = equals(&prng, count);
            struct owners owners;
            placement_decide(&owners, cluster.members, count, partitions, 8, NULL);
            assert_int_equal(owners.copies, smaller(8, count));
            placement_deinit(&owners);
        }
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(equal_members_have_equal_shares_of_the_first_copies_too),
        cmocka_unit_test(shares_follow_weights_to_within_one_partition),
        cmocka_unit_test(nobody_has_more_than_fair_shares_allow_wherever_members_stand),
        cmocka_unit_test(copies_lie_on_other_hosts_then_data_centres_then_racks),
        cmocka_unit_test(a_newcomer_takes_its_share_and_gives_it_back),
        cmocka_unit_test(nothing_moves_when_nothing_changes),
        cmocka_unit_test(a_replacement_takes_exactly_the_places_of_the_replaced),
        cmocka_unit_test(after_hundreds_of_changes_shares_are_as_equal_as_at_first),
        cmocka_unit_test(any_number_of_partitions_members_and_copies_will_do),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
