/* A partition is at risk exactly where the missing members may be a write quorum. */
#include "engine/cluster/backup_risk.h"

#include "engine/data/backup_merge.h"
#include "engine/data/backup_statement.h"
#include "tests/cluster/support/sample_map.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

enum { MEMBERS = 10, LISTED = 8, KNOWN = 100 };

/* The cluster has one partition. `members` has a letter for each: the owners, then the fallbacks,
 * then two that are neither. With data centres, those in the east come first among each kind.
 *
 *     .  vouches       A  absent       S  makes no statement       O  out of sync
 *     R  restarted, and has not compared with the absent ones      U  has not seen them since
 *     L  lost data later than any replica knows                    l  earlier than that
 *     E  started empty, and has not seen the absent ones           N  has never met them
 *     M  started empty, and has not met those with an x            m  restarted, and has not
 */
struct situation {
    const char *members;
    struct keyspace_texts keyspace;
    bool is_at_risk;
    uint8_t least_w;
    bool has_moved;
    bool grows; /* all members are becoming replicas */
};

static struct cluster_map *map_of(const struct situation *situation) {
    struct map_member members[MEMBERS];
    struct keyspace_config keyspace = keyspace_config_default();
    struct setting_problem fault;
    struct keyspace_texts texts = situation->keyspace;
    texts.dw = texts.dw == NULL ? "0" : texts.dw;
    assert_true(keyspace_config_read(&keyspace, &texts, &fault));
    for (uint32_t i = 0; i < MEMBERS; i++) {
        members[i] = sample_member(i);
        members[i].datacentre = bytes_of_text(i % 2 == 0 ? "east" : "west");
    }
    struct map_contents founding = {.protocol = PROTOCOL_DEFAULTS,
                                    .members = members,
                                    .member_count = MEMBERS,
                                    .keyspaces = &keyspace,
                                    .keyspace_count = 1,
                                    .partition_count = 1};
    struct buffer problem = {0};
    struct cluster_map *map = sample_step(NULL, cluster_map_found(&founding, &problem), &problem);
    if (!situation->grows)
        return map;
    struct map_change change = {.kind = MAP_KEYSPACE, .keyspace = keyspace};
    change.keyspace.n = MEMBERS;
    return sample_commit(sample_stage(map, &change));
}

static uint32_t rank_of(const struct map_contents *map, uint32_t member) {
    const struct map_owners *owners = &map->partitions[0].owners;
    bool is_owner = false;
    for (uint32_t i = 0; i < owners->count; i++)
        is_owner |= owners->members[i] == member;
    return (is_owner ? 0U : 2U) +
           bytes_equal(map->members[member].datacentre, bytes_of_text("west"));
}

/* Sets the place in the map of each letter. */
static void order_members(const struct map_contents *map, uint32_t places[MEMBERS]) {
    uint32_t count = 0;
    for (uint32_t rank = 0; rank < 4; rank++) {
        for (uint32_t i = 0; i < MEMBERS; i++) {
            if (rank_of(map, i) == rank)
                places[count++] = i;
        }
    }
}

static void make_statement(const struct situation *situation, const struct map_contents *map,
                           const uint32_t *places, uint32_t self, struct buffer *to) {
    char letter = situation->members[self];
    uint64_t loss = letter == 'L' ? KNOWN + 1 : strchr("lUm", letter) != NULL ? KNOWN : 0;
    struct backup_statement statement = {.least_w = self == MEMBERS - 1 ? situation->least_w : 0,
                                         .loss_until = {loss},
                                         .move_until = {situation->has_moved ? KNOWN + 1 : KNOWN}};
    for (uint32_t i = 0; i < MEMBERS; i++) {
        uint64_t id = map->members[places[i]].id;
        if (situation->members[i] == 'A')
            *LIST_ADD(&statement.peers) = (struct stated_peer){
                id, letter == 'R', letter == 'U' || letter == 'E', letter == 'N'};
        if (situation->members[i] == 'x' && (letter == 'M' || letter == 'm'))
            *LIST_ADD(&statement.peers) = (struct stated_peer){id, true, true, true};
        if (i < LISTED)
            *LIST_ADD(&statement.lists) = id;
    }
    if (self < map->partitions[0].owners.count)
        *LIST_ADD(&statement.partitions) =
            (struct stated_partition){.is_in_sync = letter != 'O', .count = LISTED};
    if (letter != 'S' && letter != 'A')
        backup_statement_encode(&statement, to);
    backup_statement_deinit(&statement);
}

static bool is_at_risk(const struct situation *situation) {
    struct cluster_map *map = map_of(situation);
    struct backup_witness witnesses[MEMBERS];
    struct buffer statements[MEMBERS] = {0}, knowledge = {0};
    struct timestamp known[MAP_CLASSES_MAX];
    uint32_t places[MEMBERS];
    for (uint32_t i = 0; i < MAP_CLASSES_MAX; i++)
        known[i].value = KNOWN;
    backup_knowledge_encode(known, MAP_CLASSES_MAX, &knowledge);
    order_members(cluster_map_contents(map), places);
    for (uint32_t i = 0; i < MEMBERS; i++) {
        make_statement(situation, cluster_map_contents(map), places, i, &statements[i]);
        witnesses[places[i]] = (struct backup_witness){.is_absent = situation->members[i] == 'A',
                                                       .knowledge = buffer_bytes(&knowledge),
                                                       .statement = buffer_bytes(&statements[i])};
    }
    struct backup_risk risk = backup_risk_judge(map, witnesses);
    bool result = risk.partitions[0];
    assert_int_equal(risk.count, result);
    backup_risk_deinit(&risk);
    for (uint32_t i = 0; i < MEMBERS; i++)
        buffer_deinit(&statements[i]);
    buffer_deinit(&knowledge);
    cluster_map_destroy(map);
    return result;
}

static void check_all(const struct situation *situations, size_t count) {
    for (size_t i = 0; i < count; i++) {
        if (is_at_risk(&situations[i]) != situations[i].is_at_risk)
            fail_msg("case %zu, %s, is judged wrongly", i, situations[i].members);
    }
}

#define CHECK_ALL(...)                                                                             \
    const struct situation situations[] = {__VA_ARGS__};                                           \
    check_all(situations, sizeof situations / sizeof *situations)
#define SAFE(letters, ...)                                                                         \
    {                                                                                              \
        .members = letters, .keyspace = { __VA_ARGS__ }                                            \
    }
#define RISKY(letters, ...) {.members = letters, .keyspace = {__VA_ARGS__}, .is_at_risk = true}

static void fewer_than_w_replicas_may_be_absent(void **state) {
    (void)state;
    CHECK_ALL(SAFE("A.........", .w = "2"), RISKY("A.A.......", .w = "2"),
              RISKY(".A........", .w = "1"), SAFE("...AAAAAAA", .w = "1"),
              SAFE("AA........", .w = "3"), RISKY("AAA.......", .w = "3"));
}

static void fallbacks_count_where_they_may_acknowledge(void **state) {
    (void)state;
    CHECK_ALL(RISKY("A...A.....", .w = "2"), SAFE("A.......AA", .w = "2"),
              SAFE("...AA.....", .w = "2"), SAFE("A...A.....", .sloppy = "false"),
              SAFE("A...A.....", .pw = "2"), RISKY("A..AA.....", .w = "3"),
              SAFE("A..AA.....", .w = "3", .pw = "2"));
}

static void a_member_that_does_not_vouch_is_missing_too(void **state) {
    (void)state;
    CHECK_ALL(
        RISKY("AO........", .w = "2"), RISKY("AS........", .w = "2"), RISKY("AR........", .w = "2"),
        SAFE("AR........", .dw = "2"), SAFE("AR........", .dw = "w"), RISKY("A...L.....", .w = "2"),
        RISKY("L...A.....", .w = "2"), RISKY("A...U.....", .w = "2"), SAFE("Allllll.LL", .w = "2"),
        SAFE("AL..L.....", .sloppy = "false"), SAFE("OO.......A", .w = "2"));
}

static void an_empty_member_vouches_only_when_it_has_heard_the_other_holders(void **state) {
    (void)state;
    CHECK_ALL(RISKY("E...A.....", .w = "2"), RISKY("A...E.....", .w = "2"),
              RISKY("EEE.A.....", .w = "1"), RISKY("N...A.....", .w = "2"),
              RISKY("AM..x.....", .w = "2"), SAFE("AM.......x", .w = "2"),
              SAFE("Amx.......", .w = "2"), SAFE("E........A", .w = "2"),
              SAFE("E...A.....", .sloppy = "false"));
}

static void data_centres_count_by_themselves(void **state) {
    (void)state;
    static const char N[] = "{east: 3, west: 3}";
    CHECK_ALL(SAFE("A..A......", .n = N, .w = "local"), RISKY("...AA.....", .n = N, .w = "local"),
              RISKY("A.....A...", .n = N, .w = "local"), SAFE("...A..A...", .n = N, .w = "local"),
              SAFE("AAAA..AA..", .n = N, .w = "each"), RISKY("AA.AA.....", .n = N, .w = "each"));
}

static void requests_and_moves_widen_the_risk(void **state) {
    (void)state;
    CHECK_ALL({"A.........", .least_w = 1, .is_at_risk = true},
              {"A...A.....", {.pw = "2"}, .least_w = 2, .is_at_risk = true},
              {"A.........", .has_moved = true},
              {"....A...A.", .has_moved = true, .is_at_risk = true});
}

static void the_last_copy_may_be_on_a_member_that_did_not_acknowledge(void **state) {
    (void)state;
    CHECK_ALL({"OO.......A", {.sloppy = "false"}, .grows = true, .is_at_risk = true},
              {"RR.......A", {.sloppy = "false"}, .grows = true, .is_at_risk = true},
              {"NN.......A", {.sloppy = "false"}, .grows = true, .is_at_risk = true},
              {"O.......AA", {.sloppy = "false"}, .grows = true},
              SAFE("OO..A.....", .sloppy = "false"), RISKY("OO..A.....", .pw = "2"));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(fewer_than_w_replicas_may_be_absent),
        cmocka_unit_test(fallbacks_count_where_they_may_acknowledge),
        cmocka_unit_test(a_member_that_does_not_vouch_is_missing_too),
        cmocka_unit_test(an_empty_member_vouches_only_when_it_has_heard_the_other_holders),
        cmocka_unit_test(data_centres_count_by_themselves),
        cmocka_unit_test(requests_and_moves_widen_the_risk),
        cmocka_unit_test(the_last_copy_may_be_on_a_member_that_did_not_acknowledge),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
