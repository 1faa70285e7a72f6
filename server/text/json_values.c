#include "server/text/json_values.h"

#include "server/text/quoting.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

/* A value that Jansson cannot spell goes through it as a string: this mark, and then its JSON.
 * No other string has the mark, U+FFFF, because append_json_bytes() escapes it. */
#define VERBATIM "\xef\xbf\xbf"

/* --- values ----------------------------------------------------------------------------------- */

static json_t *spelled_by(void (*append)(struct buffer *, struct bytes), struct bytes text) {
    struct buffer quoted = {0};
    append(&quoted, text);
    const char *json = (const char *)quoted.data;
    json_t *value = memchr(json, '\\', quoted.size) == NULL
                        ? json_stringn(json + 1, quoted.size - 2)
                        : json_sprintf(VERBATIM "%.*s", (int)quoted.size, json);
    buffer_deinit(&quoted);
    return value;
}

json_t *json_of_bytes(struct bytes text) {
    return spelled_by(append_json_bytes, text);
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
    return count <= INT64_MAX ? json_integer((json_int_t)count)
                              : json_sprintf(VERBATIM "%" PRIu64, count);
}

json_t *json_of_known(bool is_known, uint64_t count) {
    return is_known ? json_of_count(count) : json_null();
}

json_t *json_of_decimal(double number, int digits) {
    return isfinite(number) ? json_sprintf(VERBATIM "%.*f", digits, number) : json_null();
}

/* --- arrays and objects ----------------------------------------------------------------------- */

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
    json_set(object, other, spelled_by(append_json_base64, data));
}

static json_t *array_of(const struct bytes *const *values, size_t count,
                        void (*append)(struct buffer *, struct bytes)) {
    json_t *array = json_array();
    for (size_t i = 0; i < count; i++)
        json_add(array, values[i] == NULL ? json_null() : spelled_by(append, *values[i]));
    return array;
}

void json_set_values(json_t *object, const char *name, const struct bytes *const *values,
                     size_t count) {
    bool is_text = true;
    for (size_t i = 0; i < count; i++)
        is_text = is_text && (values[i] == NULL || is_utf8(*values[i]));
    json_set(object, name, array_of(values, count, append_json_bytes));
    char other[64];
    (void)snprintf(other, sizeof other, "%s_base64", name);
    if (!is_text)
        json_set(object, other, array_of(values, count, append_json_base64));
}

/* --- writing ---------------------------------------------------------------------------------- */

static void append_with(struct buffer *to, json_t *value, size_t flags) {
    char *text = json_dumps(value, flags | JSON_ENCODE_ANY);
    CHECK(text != NULL);
    const char *at = text;
    for (const char *mark; (mark = strstr(at, "\"" VERBATIM)) != NULL; at++) {
        buffer_append(to, bytes_of(at, (size_t)(mark - at)));
        /* Its JSON is printable, so Jansson has escaped only quotes and backslashes. */
        for (at = mark + strlen("\"" VERBATIM); *at != '"'; at++) {
            at += *at == '\\';
            buffer_put_u8(to, (uint8_t)*at);
        }
    }
    buffer_append(to, bytes_of_text(at));
    free(text);
    json_decref(value);
}

void json_append(struct buffer *to, json_t *value) {
    append_with(to, value, JSON_COMPACT);
}

void json_append_line(struct buffer *to, json_t *value) {
    append_with(to, value, 0);
    buffer_put_u8(to, '\n');
}

void json_put(json_t *value) {
    struct buffer text = {0};
    json_append(&text, value);
    (void)fwrite(text.data, 1, text.size, stdout);
    buffer_deinit(&text);
}

void json_print(json_t *value) {
    json_put(value);
    putchar('\n');
}
