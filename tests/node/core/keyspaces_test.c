/* What a node goes by when a map changes its keyspaces or its members. */
#include "engine/node/core/core.h"
#include "engine/node/core/keyspaces.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { NODES = 4 };

static struct small_cluster *create(void) {
    struct small_cluster *cluster = small_cluster_create(
        &(struct small_cluster_options){.nodes = NODES, .n = NODES, .r = 1, .w = 1});
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_milliseconds(10)); /* until it has recovered */
    return cluster;
}

static struct keyspace_config with_switches(const char *prefix, uint8_t n, uint32_t switches) {
    return (struct keyspace_config){.prefix = bytes_of_text(prefix),
                                    .n = n,
                                    .r = n,
                                    .sloppy = (switches & 1) != 0,
                                    .strict = (switches & 2) != 0,
                                    .siblings =
                                        (switches & 4) != 0 ? KEYSPACE_ERROR : KEYSPACE_WINNER};
}

static void during_a_change_reads_keep_the_stricter_promise(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    struct node *node = small_cluster_node(cluster, 0);
    for (uint32_t i = 0; i < 2 * 8 * 8; i++) {
        struct keyspace_terms terms = {with_switches("", 2, i), with_switches("", 3, i / 8), 1};
        bool is_joint = i >= 8 * 8;
        keyspaces_take(node, &terms, 1, is_joint);
        const struct keyspace_config *config = &keyspace_of(node, bytes_of_text("k"))->config;
        assert_int_equal(config->r, is_joint ? 3 : 2);
        assert_int_equal(config->sloppy, terms.before.sloppy && terms.after.sloppy);
        assert_int_equal(config->strict, terms.before.strict || terms.after.strict);
        assert_int_equal(config->siblings, terms.after.siblings);
    }
    small_cluster_destroy(cluster);
}

/* Three keyspaces in each order, with any number of replicas before and after. core_check() knows
 * which classes have the most and the fewest. */
static void each_key_has_the_replicas_of_its_longest_prefix(void **state) {
    (void)state;
    static const char *const PREFIXES[] = {"", "a", "ab"}, *const KEYS[] = {"b", "aa", "ab"};
    struct small_cluster *cluster = create();
    struct node *node = small_cluster_node(cluster, 0);
    for (uint32_t mixture = 0; mixture < 6 << 12; mixture += 7) {
        struct keyspace_terms terms[3];
        uint32_t order = mixture >> 12;
        for (uint8_t i = 0; i < 3; i++) {
            uint8_t before = 1 + (mixture >> 4 * i & 3), after = 1 + (mixture >> (4 * i + 2) & 3);
            terms[(order + i * (1 + order / 3)) % 3] = (struct keyspace_terms){
                with_switches(PREFIXES[i], before, 0), with_switches(PREFIXES[i], after, 0), i};
        }
        keyspaces_take(node, terms, 3, false);
        core_check(node);
        for (uint32_t i = 0; i < 3; i++)
            assert_int_equal(placement_of(node, bytes_of_text(KEYS[i])).n,
                             1 + (mixture >> 4 * i & 3));
    }
    small_cluster_destroy(cluster);
}

static void each_change_of_a_member_is_taken_by_itself(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    struct node *node = small_cluster_node(cluster, 0);
    struct member_config wanted = node->members[1], *got = &node->members[1];
    struct bytes *const texts[][2] = {{&wanted.address, &got->address},
                                      {&wanted.client_address, &got->client_address},
                                      {&wanted.host, &got->host},
                                      {&wanted.rack, &got->rack},
                                      {&wanted.datacentre, &got->datacentre}};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        char text[] = "new";
        *texts[i][0] = bytes_of_text(text);
        member_change(node, 1, &wanted);
        text[0] = 0; /* the map that it came from is gone */
        assert_true(bytes_equal(*texts[i][1], bytes_of_text("new")));
        wanted = *got;
    }
    wanted.weight++;
    member_change(node, 1, &wanted);
    assert_int_equal(got->weight, wanted.weight);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(during_a_change_reads_keep_the_stricter_promise),
        cmocka_unit_test(each_key_has_the_replicas_of_its_longest_prefix),
        cmocka_unit_test(each_change_of_a_member_is_taken_by_itself),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
