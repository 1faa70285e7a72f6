/* json_values: what the tools need beside Jansson, which builds and writes their JSON.
 *
 *     json_t *node = JSON_OBJECT_OF({"name", json_of_text(name)}, {"keys", json_of_count(keys)});
 *     json_set(node, "share", json_of_decimal(0.25, 4));
 *     json_print(node);                            // {"name":"n1","keys":7,"share":0.2500}
 *
 * Fields keep their order. Functions that take a value take its reference too.
 *
 * Jansson has no numbers above 2^63, no fixed digits, and no texts that are not UTF-8. The values
 * here have all three, so they must be written by the functions here, never by json_dump*().
 */
#ifndef DUNLIN_SERVER_JSON_VALUES_H
#define DUNLIN_SERVER_JSON_VALUES_H

#include "engine/base/bytes.h"

#include <jansson.h>

struct json_field {
    const char *name;
    json_t *value;
};

#define JSON_FIELDS(...) ((const struct json_field[]){__VA_ARGS__, {NULL, NULL}})
#define JSON_OBJECT_OF(...) json_extend(json_object(), JSON_FIELDS(__VA_ARGS__))

/* Spelled as by append_json_bytes(). */
json_t *json_of_bytes(struct bytes text);
json_t *json_of_text(const char *text);
/* An array of the lines, without their line feeds. */
json_t *json_of_lines(struct bytes text);
json_t *json_of_count(uint64_t count);
/* Returns JSON's null unless `is_known`. */
json_t *json_of_known(bool is_known, uint64_t count);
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
/* As json_append(), on standard output; json_print() ends the line. */
void json_put(json_t *value);
void json_print(json_t *value);

#endif
