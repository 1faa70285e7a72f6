#include "server/text/json_values.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <math.h>
#include <nettle/base64.h>
#include <stdio.h>

/* --- values ----------------------------------------------------------------------------------- */

static json_t *string_of(struct buffer *text) {
    json_t *string = json_stringn(text->size > 0 ? (const char *)text->data : "", text->size);
    buffer_deinit(text);
    return string;
}

json_t *json_of_bytes(struct bytes text) {
    struct buffer valid = {0};
    append_as_utf8(&valid, text);
    return string_of(&valid);
}

static json_t *json_of_base64(struct bytes data) {
    struct buffer text = {0};
    size_t size = BASE64_ENCODE_RAW_LENGTH(data.size);
    base64_encode_raw((char *)buffer_reserve(&text, size), data.size, data.data);
    text.size = size;
    return string_of(&text);
}

json_t *json_of_text(const char *text) {
    return json_of_bytes(bytes_of_text(text));
}

json_t *json_of_lines(struct bytes text) {
    json_t *lines = json_array();
    for (size_t at = 0; at < text.size;) {
        const uint8_t *end = memchr(text.data + at, '\n', text.size - at);
        size_t size = (end == NULL ? text.size : (size_t)(end - text.data)) - at;
        json_add(lines, json_of_bytes(bytes_slice(text, at, size)));
        at += size + 1;
    }
    return lines;
}

json_t *json_of_count(uint64_t count) {
    return count <= INT64_MAX ? json_integer((json_int_t)count) : json_sprintf("%" PRIu64, count);
}

bool json_read_count(const json_t *value, uint64_t *count) {
    if (json_is_string(value))
        return text_parse_u64(bytes_of(json_string_value(value), json_string_length(value)), count);
    *count = (uint64_t)json_integer_value(value);
    return json_is_integer(value) && *count <= INT64_MAX;
}

json_t *json_of_known(bool is_known, uint64_t count) {
    return is_known ? json_of_count(count) : json_null();
}

json_t *json_of_decimal(double number, int digits) {
    double scale = pow(10, digits), rounded = rint(number * scale) / scale;
    if (!isfinite(rounded))
        return json_null();
    return digits == 0 ? json_integer(llrint(rounded)) : json_real(rounded);
}

/* --- arrays and objects ----------------------------------------------------------------------- */

json_t *json_of_counts(const uint64_t *counts, size_t size) {
    json_t *array = json_array();
    for (size_t i = 0; i < size; i++)
        json_add(array, json_of_count(counts[i]));
    return array;
}

/* Jansson refuses a null pointer, so these also notice a value for which there was no memory. */
void json_add(json_t *array, json_t *value) {
    CHECK(json_array_append_new(array, value) == 0);
}

void json_set(json_t *object, const char *name, json_t *value) {
    CHECK(json_object_set_new(object, name, value) == 0);
}

json_t *json_extend(json_t *object, const struct json_field *fields) {
    for (; fields->name != NULL; fields++)
        json_set(object, fields->name, fields->value);
    return object;
}

void json_set_data(json_t *object, const char *name, struct bytes data) {
    json_set(object, name, json_of_bytes(data));
    if (is_utf8(data))
        return;
    char other[64];
    (void)snprintf(other, sizeof other, "%s_base64", name);
    json_set(object, other, json_of_base64(data));
}

static json_t *array_of(const struct bytes *const *values, size_t count,
                        json_t *(*convert)(struct bytes)) {
    json_t *array = json_array();
    for (size_t i = 0; i < count; i++)
        json_add(array, values[i] == NULL ? json_null() : convert(*values[i]));
    return array;
}

void json_set_values(json_t *object, const char *name, const struct bytes *const *values,
                     size_t count) {
    bool is_text = true;
    for (size_t i = 0; i < count; i++)
        is_text = is_text && (values[i] == NULL || is_utf8(*values[i]));
    json_set(object, name, array_of(values, count, json_of_bytes));
    char other[64];
    (void)snprintf(other, sizeof other, "%s_base64", name);
    if (!is_text)
        json_set(object, other, array_of(values, count, json_of_base64));
}

/* --- writing ---------------------------------------------------------------------------------- */

static int append_piece(const char *piece, size_t size, void *to) {
    buffer_append(to, bytes_of(piece, size));
    return 0;
}

static void append_with(struct buffer *to, json_t *value, size_t flags) {
    CHECK(json_dump_callback(value, append_piece, to, JSON_STYLE | flags) == 0);
    json_decref(value);
}

void json_append(struct buffer *to, json_t *value) {
    append_with(to, value, JSON_COMPACT);
}

void json_append_line(struct buffer *to, json_t *value) {
    append_with(to, value, 0);
    buffer_put_u8(to, '\n');
}

void json_append_open(struct buffer *to, json_t *object, const char *name) {
    json_set(object, name, json_null());
    json_append(to, object);
    to->size -= strlen("null}");
}

void json_write(FILE *to, json_t *value) {
    struct buffer text = {0};
    json_append(&text, value);
    (void)fwrite(text.data, 1, text.size, to);
    buffer_deinit(&text);
}

void json_print(json_t *value) {
    json_write(stdout, value);
    putchar('\n');
}
