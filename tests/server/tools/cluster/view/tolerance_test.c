/* How many more nodes may fail: compared with what happens when they do, in every way that there
 * is, for small clusters drawn at random. */
#include "server/plan/tolerance.h"

#include "engine/base/prng.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { MEMBERS_MAX = 7, PARTITIONS_MAX = 3, CENTRES = 3, CLUSTERS = 20000 };

struct small_cluster {
    struct copies copies;
    struct copies_member members[MEMBERS_MAX];
    uint16_t preference[PARTITIONS_MAX * MEMBERS_MAX];
    bool holds[PARTITIONS_MAX * MEMBERS_MAX];
    bool is_complete[PARTITIONS_MAX * MEMBERS_MAX];
    bool keeps_hints[MEMBERS_MAX * MEMBERS_MAX];
    struct keyspace_config keyspace;
    enum failure_unit unit; /* what fails */
};

/* --- the model: what is left once some members have failed ------------------------------------ */

/* Whether most of the owners in this data centre answer. Where requests are local, those of a data
 * centre that has nothing left, or fails as a whole, do not count. */
static bool centre_goes_on(const struct small_cluster *cluster, uint32_t partition, bool reads,
                           uint32_t failed, uint32_t centre) {
    const struct keyspace_config *keyspace = &cluster->keyspace;
    uint32_t size = cluster->copies.list_size, owners = 0, answers = 0, units = 0;
    for (uint32_t i = 0; i < size; i++) {
        uint32_t place = partition * size + i, member = cluster->preference[place];
        const struct copies_member *state = &cluster->members[member];
        bool is_owner = i < keyspace->n;
        if (state->units[FAILS_DATACENTRE] != centre)
            continue;
        owners += is_owner;
        if (!state->serves || !(reads ? is_owner && cluster->holds[place]
                                      : state->takes_writes && (is_owner || keyspace->sloppy)))
            continue;
        units |= 1u << state->units[cluster->unit];
        answers += !(failed >> member & 1);
    }
    bool is_local = (reads ? keyspace->r_place : keyspace->w_place) == QUORUM_LOCAL;
    bool fails_whole = units == 0 || (cluster->unit >= FAILS_RACK && (units & (units - 1)) == 0);
    return owners == 0 || (is_local && fails_whole) || answers > owners / 2;
}

static bool centres_go_on(const struct small_cluster *cluster, uint32_t partition, bool reads,
                          uint32_t failed) {
    if ((reads ? cluster->keyspace.r_place : cluster->keyspace.w_place) == QUORUM_ANYWHERE)
        return true;
    for (uint32_t centre = 0; centre < CENTRES; centre++) {
        if (!centre_goes_on(cluster, partition, reads, failed, centre))
            return false;
    }
    return true;
}

static bool can_read(const struct small_cluster *cluster, uint32_t partition, uint32_t failed) {
    const struct keyspace_config *keyspace = &cluster->keyspace;
    uint32_t size = cluster->copies.list_size, answers = 0;
    uint32_t n = keyspace->n < size ? keyspace->n : size;
    uint32_t r = keyspace->r < n ? keyspace->r : n;
    uint32_t w = keyspace->w < n ? keyspace->w : n;
    uint32_t pr = keyspace->pr < n ? keyspace->pr : n;
    for (uint32_t i = partition * size; i < partition * size + n; i++) {
        uint32_t member = cluster->preference[i];
        answers += cluster->members[member].serves && cluster->holds[i] && !(failed >> member & 1);
    }
    return answers >= r && answers >= pr && !(keyspace->strict && r + w > n && answers < w) &&
           centres_go_on(cluster, partition, true, failed);
}

static bool can_write(const struct small_cluster *cluster, uint32_t partition, uint32_t failed) {
    const struct keyspace_config *keyspace = &cluster->keyspace;
    uint32_t size = cluster->copies.list_size, owners = 0, all = 0;
    uint32_t n = keyspace->n < size ? keyspace->n : size;
    for (uint32_t i = 0; i < size; i++) {
        uint32_t member = cluster->preference[partition * size + i];
        const struct copies_member *state = &cluster->members[member];
        bool takes_it = state->serves && state->takes_writes && !(failed >> member & 1);
        owners += takes_it && i < n;
        all += takes_it && (i < n || keyspace->sloppy);
    }
    uint32_t w = keyspace->w < n ? keyspace->w : n;
    uint32_t dw = keyspace->dw < n ? keyspace->dw : n;
    uint32_t pw = keyspace->pw < n ? keyspace->pw : n;
    return owners >= 1 && owners >= pw && all >= w && all >= dw &&
           centres_go_on(cluster, partition, false, failed);
}

/* Some owner has its disk, and those that keep hints for it have theirs. */
static bool has_data(const struct small_cluster *cluster, uint32_t partition, uint32_t failed) {
    uint32_t size = cluster->copies.list_size;
    for (uint32_t i = 0; i < size && i < cluster->keyspace.n; i++) {
        uint32_t owner = cluster->preference[partition * size + i];
        bool is_whole = cluster->members[owner].has_disk && !(failed >> owner & 1) &&
                        cluster->is_complete[partition * size + i];
        for (uint32_t keeper = 0; keeper < cluster->copies.member_count; keeper++) {
            if (cluster->keeps_hints[keeper * cluster->copies.member_count + owner])
                is_whole = is_whole && !(failed >> keeper & 1);
        }
        if (is_whole)
            return true;
    }
    return false;
}

static bool goes_on(const struct small_cluster *cluster, uint32_t partition, enum loss loss,
                    uint32_t failed) {
    return loss == LOSES_READS    ? can_read(cluster, partition, failed)
           : loss == LOSES_WRITES ? can_write(cluster, partition, failed)
                                  : has_data(cluster, partition, failed);
}

static uint32_t members_of(const struct small_cluster *cluster, enum failure_unit unit,
                           uint32_t units) {
    uint32_t members = 0;
    for (uint32_t i = 0; i < cluster->copies.member_count; i++)
        members |= (units >> cluster->members[i].units[unit] & 1) << i;
    return members;
}

/* Tries every set of units. */
static uint32_t fewest_failures(const struct small_cluster *cluster, uint32_t partition,
                                enum failure_unit unit, enum loss loss) {
    uint32_t fewest = UINT32_MAX;
    for (uint32_t units = 0; units < 1u << MEMBERS_MAX; units++) {
        uint32_t count = (uint32_t)__builtin_popcount(units);
        if (count < fewest && !goes_on(cluster, partition, loss, members_of(cluster, unit, units)))
            fewest = count;
    }
    return fewest;
}

/* --- clusters --------------------------------------------------------------------------------- */

static uint32_t draw(struct prng *prng, uint32_t low, uint32_t high) {
    return (uint32_t)prng_between(prng, low, high);
}

/* Members of a host stand in one rack, and racks in one data centre. */
static void draw_members(struct small_cluster *cluster, struct prng *prng) {
    uint32_t racks[MEMBERS_MAX], centres[MEMBERS_MAX];
    for (uint32_t i = 0; i < MEMBERS_MAX; i++) {
        racks[i] = draw(prng, 0, MEMBERS_MAX - 1);
        centres[i] = draw(prng, 0, CENTRES - 1);
    }
    for (uint32_t i = 0; i < cluster->copies.member_count; i++) {
        uint32_t host = draw(prng, 0, 3) == 0 ? draw(prng, 0, i) : i;
        cluster->members[i] = (struct copies_member){
            .serves = draw(prng, 0, 7) != 0,
            .takes_writes = draw(prng, 0, 7) != 0,
            .has_disk = draw(prng, 0, 7) != 0,
            .units = {i, host, racks[host], centres[racks[host]]},
        };
    }
}

/* A list has each host once. */
static void draw_list(struct small_cluster *cluster, struct prng *prng, uint16_t *list) {
    uint32_t count = cluster->copies.member_count, hosts = 0, size = 0;
    uint16_t order[MEMBERS_MAX];
    for (uint32_t i = 0; i < count; i++) {
        uint32_t other = draw(prng, 0, i);
        order[i] = order[other];
        order[other] = (uint16_t)i;
    }
    for (uint32_t i = 0; i < count; i++) {
        uint32_t host = cluster->members[order[i]].units[FAILS_HOST];
        if ((hosts >> host & 1) == 0)
            list[size++] = order[i];
        hosts |= 1u << host;
    }
    cluster->copies.list_size = size;
}

static void draw_cluster(struct small_cluster *cluster, struct prng *prng) {
    uint32_t members = draw(prng, 1, MEMBERS_MAX);
    cluster->copies = (struct copies){.member_count = members,
                                      .partition_count = draw(prng, 1, PARTITIONS_MAX),
                                      .members = cluster->members,
                                      .preference = cluster->preference,
                                      .holds = cluster->holds,
                                      .is_complete = cluster->is_complete,
                                      .keeps_hints = cluster->keeps_hints};
    draw_members(cluster, prng);
    uint16_t *list = cluster->preference;
    for (uint32_t i = 0; i < cluster->copies.partition_count; i++) {
        draw_list(cluster, prng, list);
        list += cluster->copies.list_size;
    }
    for (uint32_t i = 0; i < PARTITIONS_MAX * MEMBERS_MAX; i++) {
        cluster->holds[i] = draw(prng, 0, 7) != 0;
        cluster->is_complete[i] = draw(prng, 0, 7) != 0;
    }
    for (uint32_t i = 0; i < MEMBERS_MAX * MEMBERS_MAX; i++)
        cluster->keeps_hints[i] = i / members != i % members && draw(prng, 0, 15) == 0;
    uint8_t n = (uint8_t)draw(prng, 1, 5);
    cluster->keyspace = (struct keyspace_config){
        .n = n,
        .r = (uint8_t)draw(prng, 1, n),
        .w = (uint8_t)draw(prng, 1, n),
        .dw = (uint8_t)draw(prng, 0, n),
        .pr = (uint8_t)draw(prng, 0, n),
        .pw = (uint8_t)draw(prng, 0, n),
        .sloppy = draw(prng, 0, 1) == 1,
        .strict = draw(prng, 0, 1) == 1,
        .r_place = (enum quorum_place)draw(prng, QUORUM_ANYWHERE, QUORUM_EACH),
        .w_place = (enum quorum_place)draw(prng, QUORUM_ANYWHERE, QUORUM_EACH),
    };
}

/* --- claims ----------------------------------------------------------------------------------- */

static void check(const struct small_cluster *cluster, enum failure_unit unit, enum loss loss) {
    struct tolerance told = tolerance_of(&cluster->copies, &cluster->keyspace, unit, loss);
    uint32_t fewest = UINT32_MAX, partitions = 0, units = 0;
    for (uint32_t i = 0; i < cluster->copies.partition_count; i++) {
        uint32_t found = fewest_failures(cluster, i, unit, loss);
        partitions = found < fewest ? 1 : partitions + (found == fewest);
        fewest = found < fewest ? found : fewest;
    }
    assert_int_equal(told.failures, fewest);
    assert_int_equal(told.partitions, partitions);
    for (uint32_t i = 0; i < told.failures; i++)
        units |= 1u << told.units[i];
    bool all_go_on = true;
    for (uint32_t i = 0; i < cluster->copies.partition_count; i++)
        all_go_on = all_go_on && goes_on(cluster, i, loss, members_of(cluster, unit, units));
    assert_false(all_go_on);
}

static void no_fewer_failures_do_harm_than_it_says_and_those_it_names_do(void **state) {
    (void)state;
    struct small_cluster cluster;
    struct prng prng;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < CLUSTERS; i++) {
        draw_cluster(&cluster, &prng);
        for (uint32_t unit = 0; unit < FAILURE_UNITS; unit++) {
            cluster.unit = (enum failure_unit)unit;
            for (uint32_t loss = 0; loss < LOSSES; loss++)
                check(&cluster, (enum failure_unit)unit, (enum loss)loss);
        }
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_fewer_failures_do_harm_than_it_says_and_those_it_names_do),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
