/* Objects of a peer go into a leaf without a merge only where a merge would do nothing else. */
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { KEYS = 2 * STORE_BATCH_MAX + 3, LEAF = 7, AT = 1000 };

struct fixture {
    struct small_cluster *cluster;
    struct node *node;
    char keys[KEYS][16]; /* of one leaf, in their order */
    struct placement place;
    struct buffer object;
};

static void two_partitions(struct node_config *config) {
    config->partition_count = 2;
}

/* The next key from this number on that lies there. */
static struct bytes find_key(const struct node *node, uint32_t *number, uint16_t partition,
                             uint8_t leaf, char key[16]) {
    struct placement place;
    do {
        (void)snprintf(key, 16, "key:%07u", (*number)++ % 10000000);
        place = placement_of(node, bytes_of_text(key));
    } while (place.partition != partition || place.leaf != leaf);
    return bytes_of_text(key);
}

static void encode(struct buffer *to, uint32_t siblings, bool deletes) {
    static const struct version_vector NOTHING;
    static struct object object;
    struct object_write write = {.value = bytes_of_text("v"), .at = {AT}, .tombstone = deletes};
    struct dot dot;
    object_clear(&object);
    for (uint32_t i = 0; i < siblings; i++)
        assert_int_equal(object_write(&object, i + 1, &NOTHING, &write, &dot), OBJECT_OK);
    buffer_clear(to);
    object_encode(&object, to);
}

static void begin(struct fixture *fixture) {
    *fixture = (struct fixture){0};
    fixture->cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 1, .n = 1, .r = 1, .w = 1, .configure = two_partitions});
    small_cluster_start_all(fixture->cluster);
    fixture->node = small_cluster_node(fixture->cluster, 0);
    for (uint32_t i = 0, number = 0; i < KEYS; i++)
        (void)find_key(fixture->node, &number, 0, LEAF, fixture->keys[i]);
    fixture->place = placement_of(fixture->node, bytes_of_text(fixture->keys[0]));
    encode(&fixture->object, 1, false);
}

static void end(struct fixture *fixture) {
    buffer_deinit(&fixture->object);
    small_cluster_destroy(fixture->cluster);
}

static bool add(struct fixture *fixture, struct empty_leaf *leaf, const char *key) {
    return empty_leaf_add(fixture->node, leaf, bytes_of_text(key), buffer_bytes(&fixture->object));
}

static void a_filled_leaf_is_what_single_merges_make_of_it(void **state) {
    (void)state;
    static const struct origin NOBODY = {0};
    struct fixture filled, merged;
    struct empty_leaf leaf;
    begin(&filled);
    begin(&merged);
    assert_true(empty_leaf_begin(filled.node, &filled.place, &leaf));
    for (uint32_t i = 0; i < KEYS; i++) {
        if (!add(&filled, &leaf, filled.keys[i])) {
            assert_int_equal(i % STORE_BATCH_MAX, 0);
            assert_true(empty_leaf_write(filled.node, &leaf, &NOBODY));
            assert_true(add(&filled, &leaf, filled.keys[i]));
        }
        (void)replica_write(merged.node,
                            &(struct replica_write){.key = bytes_of_text(merged.keys[i]),
                                                    .object = buffer_bytes(&merged.object)});
    }
    assert_true(empty_leaf_write(filled.node, &leaf, &NOBODY));
    assert_false(empty_leaf_write(filled.node, &leaf, &NOBODY));
    assert_true(replica_may_lose(filled.node, &filled.place));
    assert_int_equal(store_count_total(filled.node->store), KEYS);
    assert_memory_equal(tree_leaves(filled.node, 0), tree_leaves(merged.node, 0),
                        MERKLE_LEAVES * sizeof(uint64_t));
    for (uint32_t i = 0; i < KEYS; i++)
        assert_string_equal(small_cluster_ask(filled.cluster, 0, "GET", filled.keys[i], NULL), "v");
    end(&filled);
    end(&merged);
}

static void a_leaf_is_not_empty_with_a_delete_in_it_or_before_a_recount(void **state) {
    (void)state;
    struct fixture fixture;
    struct empty_leaf leaf;
    begin(&fixture);
    struct placement beside = fixture.place;
    beside.leaf++;
    (void)small_cluster_ask(fixture.cluster, 0, "DEL", fixture.keys[0], NULL);
    assert_false(empty_leaf_begin(fixture.node, &fixture.place, &leaf));
    assert_true(empty_leaf_begin(fixture.node, &beside, &leaf));
    recount_want(fixture.node, 0);
    assert_false(empty_leaf_begin(fixture.node, &beside, &leaf));
    end(&fixture);
}

static void a_key_that_comes_again_or_lies_elsewhere_is_not_taken(void **state) {
    (void)state;
    struct fixture fixture;
    struct empty_leaf leaf;
    char key[16];
    uint32_t number = 9000000;
    begin(&fixture);
    assert_true(empty_leaf_begin(fixture.node, &fixture.place, &leaf));
    assert_true(add(&fixture, &leaf, fixture.keys[1]));
    assert_false(add(&fixture, &leaf, fixture.keys[1]));
    assert_false(add(&fixture, &leaf, fixture.keys[0]));
    (void)find_key(fixture.node, &number, 1, LEAF, key);
    assert_false(add(&fixture, &leaf, key));
    (void)find_key(fixture.node, &number, 0, LEAF + 1, key);
    assert_false(add(&fixture, &leaf, key));
    assert_true(add(&fixture, &leaf, fixture.keys[2]));
    end(&fixture);
}

static void only_one_value_that_may_still_be_live_is_taken(void **state) {
    (void)state;
    struct fixture fixture;
    struct empty_leaf leaf;
    begin(&fixture);
    fixture.node->replica->horizon.known[0].value = AT;
    assert_true(empty_leaf_begin(fixture.node, &fixture.place, &leaf));
    assert_false(add(&fixture, &leaf, fixture.keys[0]));
    fixture.node->replica->horizon.known[0].value = AT - 1;
    assert_true(empty_leaf_begin(fixture.node, &fixture.place, &leaf));
    assert_true(add(&fixture, &leaf, fixture.keys[0]));
    fixture.object.size--;
    assert_false(add(&fixture, &leaf, fixture.keys[1]));
    encode(&fixture.object, 1, true);
    assert_false(add(&fixture, &leaf, fixture.keys[1]));
    encode(&fixture.object, 2, false);
    assert_false(add(&fixture, &leaf, fixture.keys[1]));
    end(&fixture);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_filled_leaf_is_what_single_merges_make_of_it),
        cmocka_unit_test(a_leaf_is_not_empty_with_a_delete_in_it_or_before_a_recount),
        cmocka_unit_test(a_key_that_comes_again_or_lies_elsewhere_is_not_taken),
        cmocka_unit_test(only_one_value_that_may_still_be_live_is_taken),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
