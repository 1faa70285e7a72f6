/* json_values: what the tools need beside Jansson, which builds and writes their JSON.
 *
 *     json_t *node = JSON_OBJECT_OF({"name", json_of_text(name)}, {"keys", json_of_count(keys)});
 *     json_set(node, "share", json_of_decimal(0.25, 4));
 *     json_print(node);                            // {"name":"n1","keys":7,"share":0.25}
 *
 * Fields keep their order. Functions that take a value take its reference too.
 *
 * Jansson has no integers from 2^63 on, so such a count is a string of its digits.
 */
#ifndef DUNLIN_SERVER_JSON_VALUES_H
#define DUNLIN_SERVER_JSON_VALUES_H

#include "engine/base/bytes.h"

#include <jansson.h>

/* With 15 digits, a rounded number shows no trace of its binary form. ASCII keeps the control
 * characters and line separators of Unicode away from terminals and readers of lines. */
enum { JSON_STYLE = JSON_ENCODE_ANY | JSON_ENSURE_ASCII | JSON_REAL_PRECISION(15) };

struct json_field {
    const char *name;
    json_t *value;
};

#define JSON_FIELDS(...) ((const struct json_field[]){__VA_ARGS__, {NULL, NULL}})
#define JSON_OBJECT_OF(...) json_extend(json_object(), JSON_FIELDS(__VA_ARGS__))

/* A byte that is not part of a UTF-8 character becomes \u00NN. */
json_t *json_of_bytes(struct bytes text);
json_t *json_of_text(const char *text);
/* An array of the lines, without their line feeds. */
json_t *json_of_lines(struct bytes text);
json_t *json_of_count(uint64_t count);
json_t *json_of_counts(const uint64_t *counts, size_t size);
/* False unless `value`, which may be null, is a count. Takes no reference. */
MUST_USE bool json_read_count(const json_t *value, uint64_t *count);
/* Returns JSON's null unless `is_known`. */
json_t *json_of_known(bool is_known, uint64_t count);
/* Rounded to so many digits after the point. Returns JSON's null unless the number is finite. */
json_t *json_of_decimal(double number, int digits);

void json_add(json_t *array, json_t *value);
void json_set(json_t *object, const char *name, json_t *value);
/* Returns the object. */
json_t *json_extend(json_t *object, const struct json_field *fields);
/* Sets `name`, and also name_base64 when the data is not UTF-8. */
void json_set_data(json_t *object, const char *name, struct bytes data);
/* Like json_set_data(), for an array. A null pointer becomes JSON's null. */
void json_set_values(json_t *object, const char *name, const struct bytes *const *values,
                     size_t count);

/* Without spaces. */
void json_append(struct buffer *to, json_t *value);
/* With a space after each comma and colon, and a line feed at the end. */
void json_append_line(struct buffer *to, json_t *value);
/* Appends the object with a new last field, but not that field's value or the closing brace. The
 * caller appends those: it has the value as JSON already, or too much of it to hold as a tree. */
void json_append_open(struct buffer *to, json_t *object, const char *name);
/* As json_append(). */
void json_write(FILE *to, json_t *value);
/* The same on standard output, and a line feed. */
void json_print(json_t *value);

#endif
