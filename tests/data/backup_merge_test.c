#include "engine/data/backup_merge.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static struct backup_merge merge;

/* An object with one value, written by `actor` at that time without a context. */
static struct buffer copy_of(uint64_t actor, uint64_t at, const char *value) {
    static struct object object;
    struct version_vector nothing;
    struct object_write write = {.counter = 1, .value = bytes_of_text(value), .at = {at}};
    struct dot dot;
    struct buffer bytes = {0};
    vector_clear(&nothing);
    object_clear(&object);
    assert_int_equal(object_write(&object, actor, &nothing, &write, &dot), OBJECT_OK);
    object_encode(&object, &bytes);
    return bytes;
}

/* How many values are left, which must not depend on the order. */
static uint32_t values_of(struct bytes one, uint64_t one_knows, struct bytes other,
                          uint64_t other_knows) {
    const struct bytes copies[] = {one, other};
    const struct timestamp known[] = {{one_knows}, {other_knows}};
    uint32_t counts[2];
    for (int first = 0; first < 2; first++) {
        backup_merge_begin(&merge);
        assert_true(backup_merge_add(&merge, copies[first], known[first]));
        assert_true(backup_merge_add(&merge, copies[1 - first], known[1 - first]));
        backup_merge_end(&merge);
        counts[first] = object_live_count(&merge.object);
    }
    assert_int_equal(counts[0], counts[1]);
    return counts[0];
}

static void a_value_goes_only_if_a_checkpoint_that_knows_its_time_lacks_it(void **state) {
    (void)state;
    struct buffer old = copy_of(1, 10, "old"), young = copy_of(2, 20, "young");
    const struct bytes none = {0};
    assert_int_equal(values_of(buffer_bytes(&old), 0, none, 9), 1);
    assert_int_equal(values_of(buffer_bytes(&old), 0, none, 10), 0);
    assert_int_equal(values_of(buffer_bytes(&old), 99, buffer_bytes(&old), 99), 1);
    assert_int_equal(values_of(buffer_bytes(&old), 0, buffer_bytes(&young), 0), 2);
    assert_int_equal(values_of(buffer_bytes(&old), 15, buffer_bytes(&young), 15), 1);
    assert_true(bytes_equal(object_winner(&merge.object)->value, bytes_of_text("young")));
    assert_false(backup_merge_add(&merge, bytes_of_text("no object"), (struct timestamp){0}));
    buffer_deinit(&old);
    buffer_deinit(&young);
}

static void knowledge_is_read_back_whole_or_not_at_all(void **state) {
    (void)state;
    enum { TREES = 5 };
    const struct timestamp known[TREES] = {{0}, {7}, {7}, {0}, {UINT64_MAX}};
    struct timestamp found[TREES + 1];
    struct buffer bytes = {0};
    backup_knowledge_encode(known, TREES, &bytes);
    assert_true(backup_knowledge_decode(buffer_bytes(&bytes), found, TREES));
    assert_memory_equal(found, known, sizeof known);
    for (uint32_t trees = 0; trees <= TREES + 1; trees++)
        assert_int_equal(backup_knowledge_decode(buffer_bytes(&bytes), found, trees),
                         trees == TREES);
    for (size_t size = 0; size < bytes.size; size++)
        assert_false(backup_knowledge_decode(bytes_of(bytes.data, size), found, TREES));
    buffer_deinit(&bytes);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_value_goes_only_if_a_checkpoint_that_knows_its_time_lacks_it),
        cmocka_unit_test(knowledge_is_read_back_whole_or_not_at_all),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
