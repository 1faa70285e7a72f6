/* Merges into entries that the store then overwrites in place. */
#include "engine/data/object/body.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { VALUE_SIZE = 64 };

/* Supersedes all that the object has. */
static void write_value(struct object *object, uint64_t actor, size_t size, struct timestamp at) {
    static const uint8_t ZEROS[VALUE_SIZE];
    struct version_vector context;
    struct dot dot;
    vector_copy(&context, &object->vector);
    struct object_write write = {.value = bytes_of(ZEROS, size), .at = at};
    assert_int_equal(object_write(object, actor, &context, &write, &dot), OBJECT_OK);
}

static void keep_as_hint(struct node *node, const struct object *object) {
    struct buffer encoded = {0};
    struct replica_answer answer = {0};
    object_encode(object, &encoded);
    struct replica_write write = {.key = bytes_of_text("key"),
                                  .object = buffer_bytes(&encoded),
                                  .target = node->member_ids[!node->self]};
    struct effects effects = {0};
    node->effects = &effects;
    assert_int_equal(replica_try_write(node, &write, 1, &answer), ATTEMPT_ANSWERED);
    node->effects = NULL;
    effects_deinit(&effects);
    assert_int_equal(answer.status, PEER_OK);
    buffer_deinit(&encoded);
}

/* The first sibling shrinks, so the body of the second moves within the memtable's entry. */
static void a_merged_hint_is_counted_by_its_new_bytes(void **state) {
    (void)state;
    struct small_cluster_options options = {.nodes = 2, .n = 2, .r = 1, .w = 1};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    struct node *node = small_cluster_node(cluster, 0);
    struct timestamp at = node->clock.last, later = {at.value + 1};
    struct arena arena = {0};
    struct object shrinking, expiring;
    object_clear(&shrinking);
    object_clear(&expiring);
    write_value(&shrinking, 1, VALUE_SIZE, at);
    write_value(&expiring, 2, VALUE_SIZE, at);
    struct body body = {.deadline_at = later, .deadline = node->wall.milliseconds + 1000};
    expiring.siblings[0].body =
        body_with_share(&body, (struct body_share){.actor = 2, .at = later}, &arena);
    keep_as_hint(node, &expiring);
    keep_as_hint(node, &shrinking);

    struct hint_shedding *shedding = &node->replica->hint_shedding;
    memset(shedding->spans, 0, sizeof shedding->spans);
    write_value(&shrinking, 1, VALUE_SIZE - 3, later);
    keep_as_hint(node, &shrinking);
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < HINT_SPANS; i++)
        bytes += shedding->spans[i].earliest == body.deadline ? shedding->spans[i].bytes : 0;
    assert_int_equal(bytes, VALUE_SIZE);
    arena_deinit(&arena);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_merged_hint_is_counted_by_its_new_bytes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
