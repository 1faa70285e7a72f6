/* How many more nodes may fail: compared with the rounds of real requests when they do, in every
 * way that there is, for small clusters drawn at random. Most of them are in a move. */
#include "engine/node/coordinator/quorum/tolerance.h"

#include "engine/base/prng.h"
#include "engine/node/coordinator/quorum/quorum_round.h"
#include "engine/node/core/partition_owners.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { MEMBERS_MAX = 7, PARTITIONS_MAX = 2, CENTRES = 3, CLUSTERS = 8000 };

static const char *const NAMES[MEMBERS_MAX] = {"a", "b", "c", "d", "e", "f", "g"};

struct small_cluster {
    struct copies copies;
    struct map_contents map;
    struct map_member members[MEMBERS_MAX];
    struct map_partition partitions[PARTITIONS_MAX];
    struct keyspace keyspace;
    struct moving moving;
    enum failure_unit unit; /* what fails */
};

/* --- the model: what requests do once some members have failed -------------------------------- */

/* A request through one node. Sets are of places in its list. */
struct request {
    struct quorum quorum;
    bool moves;
    uint32_t up, readers, writable, fallbacks;
};

static struct placement place_of(const struct small_cluster *cluster, uint32_t partition) {
    return partition_owners(&cluster->copies.ring, &cluster->moving, &cluster->keyspace,
                            cluster->keyspace.before.n, (uint16_t)partition);
}

static struct request plan(const struct small_cluster *cluster, uint32_t partition, uint32_t node,
                           const struct member_config *elsewhere, uint32_t failed) {
    const struct copies *copies = &cluster->copies;
    struct placement place = place_of(cluster, partition);
    struct quorum_site site = {copies->configs, node, cluster->map.is_joint, NULL};
    if (quorum_needs_centre(&site, &place))
        site.elsewhere = elsewhere;
    struct request request = {.moves = cluster->partitions[partition].next.count > 0};
    assert_true(quorum_plan(&request.quorum, &site, &place, &QUORUMS_OF_KEYSPACE));
    for (uint32_t i = 0; i < request.quorum.list_size; i++) {
        uint32_t member = request.quorum.list[i];
        const struct copies_member *state = &copies->members[member];
        if (!state->serves || quorum_has(failed, member))
            continue;
        bool keeps = cluster->keyspace.config.sloppy && state->takes_writes && state->takes_hints &&
                     cluster->members[member].standing == STANDING_SERVING;
        request.up |= 1U << i;
        request.readers |= (uint32_t) !(*copies_lack(copies, partition, member) & COPY_NOT_HELD)
                           << i;
        request.writable |= (uint32_t)state->takes_writes << i;
        request.fallbacks |= (uint32_t)keeps << i;
    }
    request.readers &= request.quorum.readers & quorum_to_read(&request.quorum);
    return request;
}

static void hear(struct quorum_round *round, const struct request *request, enum round_kind kind,
                 uint32_t owners) {
    *round = (struct quorum_round){.quorum = request->quorum};
    quorum_round_reset(round, kind);
    quorum_round_open(round, owners);
    for (uint32_t i = 0; i < round->quorum.n; i++) {
        if (quorum_has(owners, i))
            quorum_round_set(round, &round->slots[i], SLOT_ANSWERED);
        if (kind == ROUND_WRITE)
            round->slots[i].write.is_durable = true;
    }
}

static bool can_read(const struct request *request) {
    struct quorum_round round;
    hear(&round, request, ROUND_READ, request->readers);
    uint32_t filling = request->moves ? request->writable & quorum_to_read(&round.quorum) : 0;
    round.revision = 1;
    for (uint32_t i = 0; i < round.quorum.n; i++)
        round.slots[i].read = (struct read_slot){
            .revision = 1, .repair_revision = 1, .is_filling = quorum_has(filling, i)};
    return quorum_round_read_is_met(&round, false) &&
           (!quorum_repairs_first(&round.quorum) || quorum_round_repair_is_met(&round));
}

/* The missing owners among `first` get their fallbacks before the others. */
static bool write_is_met(const struct request *request, uint32_t first) {
    struct quorum_round round;
    hear(&round, request, ROUND_WRITE, request->writable);
    for (uint32_t turn = 0; turn < 2; turn++) {
        for (uint8_t owner = 0; owner < round.quorum.n; owner++) {
            if (quorum_has(request->writable, owner) || quorum_has(first, owner) != (turn == 0))
                continue;
            struct round_slot *slot = quorum_round_add_stand_in(&round, owner, request->fallbacks);
            if (slot == NULL)
                continue;
            quorum_round_set(&round, slot, SLOT_ANSWERED);
            slot->write.is_durable = true;
        }
    }
    return quorum_round_write_is_met(&round);
}

static bool can_write(const struct request *request) {
    const struct quorum *quorum = &request->quorum;
    struct quorum_round query;
    hear(&query, request, ROUND_QUERY, request->readers);
    return (request->writable & quorum_to_forward(quorum)) != 0 &&
           (!quorum_queries_first(quorum) || quorum_round_query_is_met(&query)) &&
           write_is_met(request, ~quorum->sides[0].owners) &&
           write_is_met(request, ~quorum->sides[1].owners);
}

static bool has_centres(const struct small_cluster *cluster) {
    return cluster->keyspace.before.centres.count > 0;
}

/* A data centre whose only rack has failed has no clients. */
static bool has_clients(const struct small_cluster *cluster, uint32_t node, uint32_t failed) {
    const struct copies_member *members = cluster->copies.members;
    bool has = !has_centres(cluster) || cluster->unit < FAILS_RACK || !quorum_has(failed, node);
    for (uint32_t i = 0; i < cluster->copies.member_count; i++)
        has |= members[i].serves &&
               members[i].units[FAILS_DATACENTRE] == members[node].units[FAILS_DATACENTRE] &&
               members[i].units[cluster->unit] != members[node].units[cluster->unit];
    return members[node].serves && has;
}

static bool is_served(const struct small_cluster *cluster, uint32_t partition, enum loss loss,
                      uint32_t failed) {
    struct request any = plan(cluster, partition, 0, NULL, failed);
    if ((any.up & quorum_owners(&any.quorum)) == 0)
        return false;
    uint32_t asked = 0; /* data centres */
    for (uint32_t node = 0; node < cluster->copies.member_count; node++) {
        uint32_t centre = cluster->copies.members[node].units[FAILS_DATACENTRE];
        if (!has_clients(cluster, node, failed) || quorum_has(asked, centre))
            continue;
        asked |= 1U << centre;
        struct placement place = place_of(cluster, partition);
        bool can = false; /* A node without replicas nearby may turn to any data centre. */
        for (uint32_t i = 0; !can && i < place.replicas; i++) {
            struct request request =
                plan(cluster, partition, node, &cluster->copies.configs[place.list[i]], failed);
            can = loss == LOSES_READS ? can_read(&request) : can_write(&request);
        }
        if (!can)
            return false;
    }
    return true;
}

/* Some owner that answers reads has its disk, and those that keep hints for it have theirs. */
static bool has_data(const struct small_cluster *cluster, uint32_t partition, uint32_t failed) {
    const struct copies *copies = &cluster->copies;
    struct placement place = place_of(cluster, partition);
    for (uint32_t i = 0; i < place.replicas; i++) {
        uint32_t owner = place.list[i];
        bool is_whole = copies->members[owner].has_disk && !quorum_has(failed, owner) &&
                        *copies_lack(copies, partition, owner) == 0;
        for (uint32_t keeper = 0; keeper < copies->member_count; keeper++) {
            if (copies->keeps_hints[keeper * copies->member_count + owner])
                is_whole = is_whole && !quorum_has(failed, keeper);
        }
        if (is_whole)
            return true;
    }
    return false;
}

static bool goes_on(const struct small_cluster *cluster, uint32_t partition, enum loss loss,
                    uint32_t units) {
    uint32_t failed = 0;
    for (uint32_t i = 0; i < cluster->copies.member_count; i++)
        failed |= (units >> cluster->copies.members[i].units[cluster->unit] & 1) << i;
    return loss == LOSES_COPIES ? has_data(cluster, partition, failed)
                                : is_served(cluster, partition, loss, failed);
}

/* Tries every set of units. */
static uint32_t fewest_failures(const struct small_cluster *cluster, uint32_t partition,
                                enum loss loss) {
    uint32_t fewest = UINT32_MAX;
    for (uint32_t units = 0; units < 1U << cluster->copies.member_count; units++) {
        if (quorum_count(units) < fewest && !goes_on(cluster, partition, loss, units))
            fewest = quorum_count(units);
    }
    return fewest;
}

/* --- clusters --------------------------------------------------------------------------------- */

static uint32_t draw(struct prng *prng, uint32_t low, uint32_t high) {
    return (uint32_t)prng_between(prng, low, high);
}

static bool is_usual(struct prng *prng) {
    return draw(prng, 0, 11) != 0;
}

static void draw_members(struct small_cluster *cluster, struct prng *prng, uint32_t count) {
    struct member_config configs[MEMBERS_MAX];
    uint32_t centres = draw(prng, 1, CENTRES);
    for (uint32_t i = 0; i < count; i++) {
        configs[i] =
            (struct member_config){.name = bytes_of_text(NAMES[i]),
                                   .rack = bytes_of_text(NAMES[draw(prng, 0, 2)]),
                                   .datacentre = bytes_of_text(NAMES[draw(prng, 1, centres)])};
        cluster->members[i] = (struct map_member){
            .name = configs[i].name,
            .standing = draw(prng, 0, 5) == 0 ? STANDING_LEAVING : STANDING_SERVING};
    }
    copies_init(&cluster->copies, configs, count, draw(prng, 1, PARTITIONS_MAX), count);
    for (uint32_t i = 0; i < count; i++) {
        struct copies_member *member = &cluster->copies.members[i];
        member->serves = is_usual(prng);
        member->takes_writes = is_usual(prng);
        member->takes_hints = is_usual(prng);
        member->has_disk = is_usual(prng);
    }
    for (uint32_t i = 0; i < count * count; i++)
        cluster->copies.keeps_hints[i] = i / count != i % count && draw(prng, 0, 15) == 0;
}

static void draw_order(struct prng *prng, uint16_t *order, uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        uint32_t other = draw(prng, 0, i);
        order[i] = order[other];
        order[other] = (uint16_t)i;
    }
}

static struct keyspace_config draw_keyspace(struct prng *prng, uint32_t members, bool by_centres) {
    uint8_t n = (uint8_t)draw(prng, 1, members < 5 ? members : 5);
    enum quorum_place last = by_centres ? QUORUM_EACH : QUORUM_ANYWHERE;
    return (struct keyspace_config){
        .n = n,
        .r = (uint8_t)draw(prng, 1, n),
        .w = (uint8_t)draw(prng, 1, n),
        .dw = (uint8_t)(draw(prng, 0, 2) == 0 ? draw(prng, 0, n) : 0),
        .pr = (uint8_t)(draw(prng, 0, 2) == 0 ? draw(prng, 0, n) : 0),
        .pw = (uint8_t)(draw(prng, 0, 2) == 0 ? draw(prng, 0, n) : 0),
        .sloppy = draw(prng, 0, 2) != 0,
        .strict = draw(prng, 0, 1) == 1,
        .centres.count = by_centres,
        .r_place = (enum quorum_place)draw(prng, QUORUM_ANYWHERE, last),
        .w_place = (enum quorum_place)draw(prng, QUORUM_ANYWHERE, last),
    };
}

static void draw_partition(struct small_cluster *cluster, struct prng *prng, uint32_t partition,
                           bool moves) {
    uint32_t count = cluster->copies.member_count;
    struct map_partition *owned = &cluster->partitions[partition];
    draw_order(prng, owned->owners.members, count);
    draw_order(prng, owned->next.members, count);
    memcpy(cluster->copies.ring.preference + (size_t)partition * count, owned->owners.members,
           count * sizeof(uint16_t));
    owned->owners.count = cluster->keyspace.before.n;
    owned->next.count = moves ? cluster->keyspace.after.n : 0;
    for (uint32_t i = 0; i < count; i++)
        *copies_lack(&cluster->copies, partition, i) =
            (uint8_t)(is_usual(prng) ? 0 : draw(prng, COPY_NOT_HELD, COPY_DIFFERS));
}

static void draw_cluster(struct small_cluster *cluster, struct prng *prng) {
    *cluster = (struct small_cluster){0};
    uint32_t count = draw(prng, 1, MEMBERS_MAX);
    bool by_centres = draw(prng, 0, 1) == 1, moves = draw(prng, 0, 2) != 0;
    bool changes = moves && draw(prng, 0, 2) == 0;
    struct keyspace *keyspace = &cluster->keyspace;
    draw_members(cluster, prng, count);
    keyspace->before = draw_keyspace(prng, count, by_centres);
    keyspace->after = changes ? draw_keyspace(prng, count, by_centres) : keyspace->before;
    cluster->map = (struct map_contents){.is_joint = moves && draw(prng, 0, 1) == 1,
                                         .members = cluster->members,
                                         .member_count = count,
                                         .partitions = cluster->partitions,
                                         .partition_count = cluster->copies.ring.partition_count,
                                         .keyspaces = &keyspace->before,
                                         .keyspace_count = 1,
                                         .next_keyspaces = &keyspace->after,
                                         .next_keyspace_count = changes};
    keyspace->config =
        keyspace_config_in_change(&keyspace->before, &keyspace->after, cluster->map.is_joint);
    for (uint32_t i = 0; i < cluster->map.partition_count; i++)
        draw_partition(cluster, prng, i, changes || (moves && i == 0));
    assert_true(copies_follow_map(&cluster->copies, &cluster->map));
    struct key_class classes[KEY_CLASS_PLACES] = {
        {.before = keyspace->before.n, .after = keyspace->after.n}};
    moving_take(&cluster->moving, cluster->copies.phase, cluster->copies.moves, classes,
                &cluster->copies.ring, cluster->copies.configs);
}

/* --- claims ----------------------------------------------------------------------------------- */

/* Where the count may be too low: tolerance.h has the first case, and quorum_needs.c the second. */
static bool is_exact(const struct small_cluster *cluster, enum loss loss) {
    const struct keyspace_config *config = &cluster->keyspace.config;
    bool shares_fallbacks =
        config->sloppy && cluster->copies.phase != MOVING_NOT && cluster->unit >= FAILS_RACK;
    bool queries_centres = config->strict && !config->sloppy && has_centres(cluster);
    return loss != LOSES_WRITES || !(shares_fallbacks || queries_centres);
}

static void check(const struct small_cluster *cluster, enum loss loss) {
    struct tolerance told =
        tolerance_of(&cluster->copies, &cluster->keyspace.config, cluster->unit, loss);
    uint32_t fewest = UINT32_MAX, partitions = 0, units = 0;
    for (uint32_t i = 0; i < cluster->map.partition_count; i++) {
        uint32_t found = fewest_failures(cluster, i, loss);
        partitions = found < fewest ? 1 : partitions + (found == fewest);
        fewest = found < fewest ? found : fewest;
    }
    assert_in_range(told.failures, is_exact(cluster, loss) ? fewest : 0, fewest);
    if (!is_exact(cluster, loss))
        return;
    assert_int_equal(told.partitions, partitions);
    for (uint32_t i = 0; i < told.failures; i++)
        units |= 1U << told.units[i];
    bool all_go_on = true;
    for (uint32_t i = 0; i < cluster->map.partition_count; i++)
        all_go_on = all_go_on && goes_on(cluster, i, loss, units);
    assert_false(all_go_on);
}

static void no_fewer_failures_do_harm_than_it_says_and_those_it_names_do(void **state) {
    (void)state;
    struct small_cluster cluster;
    struct prng prng;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < CLUSTERS; i++) {
        draw_cluster(&cluster, &prng);
        for (cluster.unit = 0; cluster.unit < FAILURE_UNITS; cluster.unit++) {
            for (enum loss loss = 0; loss < LOSSES; loss++)
                check(&cluster, loss);
        }
        moving_deinit(&cluster.moving);
        copies_deinit(&cluster.copies);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_fewer_failures_do_harm_than_it_says_and_those_it_names_do),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
