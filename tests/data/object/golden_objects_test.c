/* What decides where a stored key is found, and how it is read, does not change unless a version
 * does. Keys, digests and placement have no version of their own: they go by the object format. */
#include "engine/data/entry_key.h"
#include "engine/data/merkle.h"
#include "engine/data/object/body.h"
#include "engine/data/object/context.h"
#include "engine/data/object/object.h"
#include "engine/data/ring.h"
#include "engine/data/slot.h"
#include "engine/data/stored_formats.h"
#include "tests/support/golden.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

/* It has every optional part. */
static void make_object(struct object *object) {
    object->vector = (struct version_vector){.count = 2,
                                             .dots = {{3, 300}, {0xa1a2, 9}},
                                             .gap_count = 2,
                                             .gaps = {{3, 5, 5}, {3, 7, 9}}};
    object->sibling_count = 3;
    object->siblings[0] = (struct sibling){
        .dot = {3, 2}, .at = {0x1000}, .flags = SIBLING_OVERTAKEN, .value = bytes_of_text("old")};
    object->siblings[1] = (struct sibling){
        .dot = {3, 300}, .at = {0x2000}, .flags = SIBLING_BLIND | SIBLING_TOMBSTONE};
    object->siblings[2] = (struct sibling){.dot = {0xa1a2, 9},
                                           .at = {0x3000},
                                           .reach = {0x1800},
                                           .expires_at_milliseconds = 70000,
                                           .value = bytes_of_text("milk")};
}

static void assert_golden(const char *name, uint32_t version, struct buffer *encoded) {
    assert_true(golden_matches(name, version, buffer_bytes(encoded)));
    buffer_deinit(encoded);
}

static void objects_digests_and_contexts_have_the_bytes_of_their_versions(void **state) {
    (void)state;
    static struct object object;
    struct buffer encoded = {0};
    make_object(&object);
    object_encode(&object, &encoded);
    assert_golden("object", OBJECT_VERSION, &encoded);
    buffer_put_u64(&encoded, object_digest(&object, bytes_of_text("cart")));
    assert_golden("digest", OBJECT_VERSION, &encoded);
    object.vector.reach.value = 0x1800;
    object.vector.latest.value = 0x2000;
    context_encode(&object.vector, bytes_of_text("cart"), (struct siphash_key){{1, 2}}, &encoded);
    assert_golden("context", CONTEXT_VERSION, &encoded);
}

static void bodies_have_the_bytes_of_their_cluster_versions(void **state) {
    (void)state;
    struct arena arena = {0};
    struct body body = {.type = BODY_COUNTER, .deadline_at = {0x2000}, .deadline = 70000};
    struct body_share share = {.actor = 0xa1a2a3a4a5, .at = {0x3000}, .sum = (uint64_t)-2};
    struct bytes encoded = body_with_share(&body, share, &arena);
    assert_true(golden_matches("body", PROTOCOL_TYPES, encoded));
    struct body folded = {.has_windows = true, .base = {.until = {0x1000}, .sum = 40}};
    share = (struct body_share){.actor = 3, .at = {0x4000}, .sum = 5, .until = {0x5000}};
    encoded = body_join(encoded, body_with_share(&folded, share, &arena), &arena);
    assert_true(golden_matches("body", PROTOCOL_ACTORS, encoded));
    arena_deinit(&arena);
}

static void keys_stay_where_they_are_in_the_store(void **state) {
    (void)state;
    static const enum entry_space SPACES[] = {ENTRY_DATA, ENTRY_GRAVE, ENTRY_HINT, ENTRY_META};
    struct bytes key = bytes_of_text("cart:{17}");
    struct entry_key entry = {.target = 0x0102,
                              .at = 0x0304,
                              .partition = partition_of_slot(slot_of_key(key), 1024),
                              .leaf = merkle_leaf_of_key(key),
                              .key = key};
    struct buffer encoded = {0};
    for (size_t i = 0; i < sizeof SPACES / sizeof SPACES[0]; i++) {
        entry.space = SPACES[i];
        entry_key_encode(&entry, &encoded);
    }
    assert_golden("keys", OBJECT_VERSION, &encoded);
}

static void partitions_stay_with_their_members(void **state) {
    (void)state;
    enum { MEMBERS = 5, PARTITIONS = 16, VNODES = 256 };
    struct ring_member members[MEMBERS];
    for (uint32_t i = 0; i < MEMBERS; i++)
        members[i] = (struct ring_member){
            .id = i + 1, .weight = 1 + i % 2, .host = i, .rack = i % 3, .datacentre = i / 4};
    struct ring ring = {0};
    struct buffer encoded = {0};
    ring_build(&ring, members, MEMBERS, PARTITIONS, VNODES, 3);
    for (uint32_t i = 0; i < PARTITIONS * ring.list_size; i++)
        buffer_put_u8(&encoded, (uint8_t)ring.preference[i]);
    ring_deinit(&ring);
    assert_golden("placement", OBJECT_VERSION, &encoded);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(objects_digests_and_contexts_have_the_bytes_of_their_versions),
        cmocka_unit_test(bodies_have_the_bytes_of_their_cluster_versions),
        cmocka_unit_test(keys_stay_where_they_are_in_the_store),
        cmocka_unit_test(partitions_stay_with_their_members),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
