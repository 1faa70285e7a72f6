/* The oracle of placement against a count by hand: for each set of three nodes that could hold the
 * copies of a key. */
#include "tests/harness/support/recorded_history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* n1 and n2 are processes of one machine. Racks of different data centres have the same names. */
#define SEVEN                                                                                      \
    "name: seven\n"                                                                                \
    "clients: [{}]\n"                                                                              \
    "cluster:\n"                                                                                   \
    "  nodes: 7\n"                                                                                 \
    "  node_settings:\n"                                                                           \
    "    - {nodes: n1 n2, datacentre: east, rack: a, host: first}\n"                               \
    "    - {nodes: n3, datacentre: east, rack: b}\n"                                               \
    "    - {nodes: n4, datacentre: west, rack: a}\n"                                               \
    "    - {nodes: n5 n6, datacentre: west, rack: b}\n"                                            \
    "    - {nodes: n7, datacentre: west, rack: c}\n"

enum { NODES = 7, COPIES = 3 };
static const uint8_t HOST[NODES] = {1, 1, 2, 3, 4, 5, 6}, RACK[NODES] = {1, 1, 2, 3, 4, 4, 5},
                     IS_WEST[NODES] = {0, 0, 0, 1, 1, 1, 1};

static bool are_different(const uint8_t places[NODES], const uint16_t owners[COPIES]) {
    return places[owners[0]] != places[owners[1]] && places[owners[0]] != places[owners[2]] &&
           places[owners[1]] != places[owners[2]];
}

/* `west`: how many copies are to lie there; 0: any number, but some in each data centre. */
static void judge_each_set(const char *scenario, uint32_t west) {
    struct recorded recorded;
    uint32_t good = 0;
    for (uint32_t set = 0; set < 1 << NODES; set++) {
        uint16_t owners[NODES];
        uint32_t count = 0, there = 0;
        for (uint8_t i = 0; i < NODES; i++) {
            if ((set >> i & 1) != 0)
                owners[count++] = i;
        }
        if (count != COPIES)
            continue;
        for (uint32_t i = 0; i < COPIES; i++)
            there += IS_WEST[owners[i]];
        bool is_good = are_different(HOST, owners) && are_different(RACK, owners) &&
                       (west == 0 ? there > 0 && there < COPIES : there == west);
        recorded_begin(&recorded, scenario);
        oracle_check_placement(recorded.history, 0, owners, COPIES, &recorded.scenario->cluster,
                               (struct instant){0});
        if (is_good)
            assert_oracle_silent(&recorded);
        else
            assert_oracle_speaks(&recorded, ORACLE_PLACEMENT);
        recorded_end(&recorded);
        good += is_good;
    }
    assert_in_range(good, 1, 34);
}

static void copies_lie_as_far_apart_as_they_can(void **state) {
    (void)state;
    judge_each_set(SEVEN "  keyspace: {n: 3}\n", 0);
}

static void each_data_centre_has_the_copies_that_the_keyspace_names(void **state) {
    (void)state;
    judge_each_set(SEVEN "  keyspace: {n: {east: 1, west: 2}}\n", 2);
    judge_each_set(SEVEN "  keyspace: {n: {east: 2, west: 1}}\n", 1);
}

static void copies_beyond_the_named_ones_go_to_different_data_centres(void **state) {
    (void)state;
    static const char SCENARIO[] = "name: beyond\nclients: [{}]\ncluster:\n  nodes: 6\n"
                                   "  keyspace: {n: 4}\n  keyspaces: [{prefix: x, n: {a: 2}}]\n"
                                   "  node_settings:\n"
                                   "    - {nodes: n1 n2, datacentre: a}\n"
                                   "    - {nodes: n3 n4, datacentre: b}\n"
                                   "    - {nodes: n5, datacentre: c}\n"
                                   "    - {nodes: n6, datacentre: d}\n";
    static const uint16_t APART[] = {0, 1, 2, 4}, TOGETHER[] = {0, 1, 2, 3};
    struct recorded recorded;
    recorded_begin(&recorded, SCENARIO);
    const struct scenario_cluster *cluster = &recorded.scenario->cluster;
    oracle_check_placement(recorded.history, 0, APART, 4, cluster, (struct instant){0});
    assert_oracle_silent(&recorded);
    oracle_check_placement(recorded.history, 0, TOGETHER, 4, cluster, (struct instant){0});
    assert_oracle_speaks(&recorded, ORACLE_PLACEMENT);
    recorded_end(&recorded);
}

static void a_plain_n_goes_by_the_data_centres_that_are_named_now(void **state) {
    (void)state;
    static const uint16_t IN_THE_WEST[] = {3, 4, 6};
    struct recorded founded, changed;
    recorded_begin(&founded, SEVEN "  keyspace: {n: 3}\n");
    recorded_begin(&changed, SEVEN "  keyspace: {n: 3}\n"
                                   "  keyspaces: [{prefix: x, n: {west: 3}}]\n");
    oracle_check_placement(founded.history, 0, IN_THE_WEST, COPIES, &changed.scenario->cluster,
                           (struct instant){0});
    assert_oracle_silent(&founded);
    oracle_check_placement(founded.history, 0, IN_THE_WEST, COPIES, &founded.scenario->cluster,
                           (struct instant){0});
    assert_oracle_speaks(&founded, ORACLE_PLACEMENT);
    recorded_end(&changed);
    recorded_end(&founded);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(copies_lie_as_far_apart_as_they_can),
        cmocka_unit_test(each_data_centre_has_the_copies_that_the_keyspace_names),
        cmocka_unit_test(copies_beyond_the_named_ones_go_to_different_data_centres),
        cmocka_unit_test(a_plain_n_goes_by_the_data_centres_that_are_named_now),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
