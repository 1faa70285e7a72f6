#include "tests/data/support/objects.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

struct arena objects_arena;

struct dot objects_put(struct object *object, uint64_t actor, const struct version_vector *seen,
                       const char *value, uint64_t at) {
    struct object_write write = {.value = bytes_of_text(value), .at = {at}};
    struct dot dot;
    assert_int_equal(object_write(object, actor, seen, &write, &dot), OBJECT_OK);
    return dot;
}

void objects_merge(struct object *object, const struct object *other) {
    assert_int_equal(object_merge(object, other, &objects_arena), OBJECT_OK);
}

bool objects_hold(const struct object *object, const char *value) {
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        if (bytes_equal(object->siblings[i].value, bytes_of_text(value)))
            return true;
    }
    return false;
}

void objects_assert_same(const struct object *left, const struct object *right) {
    struct buffer left_bytes = {0};
    struct buffer right_bytes = {0};
    object_encode(left, &left_bytes);
    object_encode(right, &right_bytes);
    assert_true(bytes_equal(buffer_bytes(&left_bytes), buffer_bytes(&right_bytes)));
    buffer_deinit(&left_bytes);
    buffer_deinit(&right_bytes);
}
