#include "engine/data/object/collection.h"

#include "engine/data/object/object_shed.h"
#include "engine/data/object/update.h"
#include "engine/data/stored_formats.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static struct collection_field field_of(const char *name, const char *value) {
    return (struct collection_field){bytes_of_text(name), bytes_of_text(value)};
}

static void a_collection_has_the_bytes_of_the_format_in_whatever_order_it_was_made(void **state) {
    (void)state;
    struct collection fields = {.type = VALUE_HASH};
    struct buffer encoded = {0};
    assert_true(collection_put(&fields, field_of("milk", "1")));
    assert_true(collection_put(&fields, field_of("tea", "3")));
    assert_true(collection_put(&fields, field_of("eggs", "12")));
    assert_false(collection_put(&fields, field_of("milk", "2")));
    assert_true(collection_remove(&fields, bytes_of_text("tea")));
    assert_false(collection_remove(&fields, bytes_of_text("tea")));
    collection_encode(&fields, &encoded);
    fields.type = VALUE_SET;
    collection_encode(&fields, &encoded);
    assert_true(bytes_equal(buffer_bytes(&encoded), bytes_of_text("\1\4eggs\00212\4milk\0012"
                                                                  "\2\4eggs\4milk")));
    buffer_deinit(&encoded);
    LIST_DEINIT(&fields);
}

static void words_of_any_length_are_decoded_as_they_were_encoded(void **state) {
    (void)state;
    enum { FIELDS = 140 };
    uint8_t noise[2 * FIELDS];
    for (uint32_t i = 0; i < sizeof noise; i++)
        noise[i] = (uint8_t)(i * 37 + 1);
    struct collection fields = {.type = VALUE_HASH}, decoded = {0};
    struct buffer encoded = {0};
    for (uint32_t i = 0; i < FIELDS; i++)
        *LIST_ADD(&fields) =
            (struct collection_field){bytes_of(noise, i), bytes_of(noise + i, FIELDS - i)};
    collection_encode_indexed(&fields, &encoded);
    for (uint32_t missing = 0; missing <= 1; missing++) {
        collection_decode(&decoded, VALUE_HASH, bytes_of(encoded.data, encoded.size - missing));
        assert_int_equal(decoded.count, FIELDS - missing);
        for (uint32_t i = 0; i < decoded.count; i++)
            assert_true(bytes_equal(decoded.items[i].name, fields.items[i].name) &&
                        bytes_equal(decoded.items[i].value, fields.items[i].value));
    }
    buffer_deinit(&encoded);
    LIST_DEINIT(&fields);
    LIST_DEINIT(&decoded);
}

static struct object object, other;

static void write_collection(struct object *to, const char *value, struct buffer *encoded) {
    struct object_write write = {
        .value = bytes_of_text(value), .at = {5}, .deadline = 9, .blind = true};
    struct dot dot;
    object_clear(to);
    assert_int_equal(object_write(to, 1, NULL, &write, &dot), OBJECT_OK);
    collection_mark(to, dot);
    buffer_clear(encoded);
    object_encode(to, encoded);
}

static void an_object_keeps_the_type(void **state) {
    (void)state;
    struct buffer encoded = {0}, told = {0};
    write_collection(&other, "\2\4eggs", &encoded);
    assert_true(object_decode(buffer_bytes(&encoded), &object));
    struct key_state before = key_state_of(&object, (struct wall_time){1}, false), after;
    key_state_encode(&before, false, &told);
    assert_true(key_state_decode(buffer_bytes(&told), &after));
    assert_int_equal(after.type, VALUE_SET);
    write_collection(&other, "\4\4eggs", &encoded);
    assert_false(object_decode(buffer_bytes(&encoded), &object));
    buffer_deinit(&encoded);
    buffer_deinit(&told);
}

static void a_collection_that_is_shed_or_deleted_is_still_a_valid_object(void **state) {
    (void)state;
    struct buffer encoded = {0}, shed = {0};
    struct arena arena = {0};
    struct dot dot;
    char value[100] = "\2\140";
    memset(value + 2, 'x', 0140);
    write_collection(&other, value, &encoded);
    assert_true(object_encode_shed(&other, (struct wall_time){10}, &shed));
    assert_true(object_decode(buffer_bytes(&shed), &object));
    assert_int_equal(object_merge(&object, &other, &arena), OBJECT_OK);
    assert_int_equal(key_state_of(&object, (struct wall_time){1}, false).type, VALUE_SET);

    object_clear(&other);
    struct object_write deletion = {.at = {6}, .tombstone = true, .blind = true};
    assert_int_equal(object_write(&other, 2, NULL, &deletion, &dot), OBJECT_OK);
    assert_int_equal(object_merge(&object, &other, &arena), OBJECT_OK);
    object_settle(&object);
    buffer_clear(&encoded);
    object_encode(&object, &encoded);
    assert_true(object_decode(buffer_bytes(&encoded), &other));
    assert_int_equal(object_tombstone_count(&other), 2);
    buffer_deinit(&encoded);
    buffer_deinit(&shed);
    arena_deinit(&arena);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_collection_has_the_bytes_of_the_format_in_whatever_order_it_was_made),
        cmocka_unit_test(words_of_any_length_are_decoded_as_they_were_encoded),
        cmocka_unit_test(an_object_keeps_the_type),
        cmocka_unit_test(a_collection_that_is_shed_or_deleted_is_still_a_valid_object),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
