/* replies: the fields of what a node answers. A node's sentences are for people: tools show them,
 * and decide by fields and by the codes of errors. */
#ifndef DUNLIN_SERVER_REPLIES_H
#define DUNLIN_SERVER_REPLIES_H

#include "engine/data/object/collection.h"

#include <hiredis/hiredis.h>

static inline struct bytes reply_bytes(const redisReply *reply) {
    return bytes_of(reply->str, reply->len);
}
/* Whether the reply is an array of at least `least` strings, and of nothing else. */
bool reply_is_strings(const redisReply *reply, size_t least);
/* True for a cursor and an array of keys. */
bool reply_is_scan(const redisReply *reply);
/* Replaces the collection's fields with these strings, in their order: names, each with its value
 * or score unless in a set. The strings are borrowed. False if they have another form. */
MUST_USE bool reply_take_fields(redisReply *const *strings, size_t count,
                                struct collection *collection);
/* Like reply_take_fields(), for an array value of DGET, which names its own type. */
MUST_USE bool reply_take_collection(const redisReply *value, struct collection *collection);
/* Whether the first word of an error is this code. */
bool error_has_code(const char *error, const char *code);

/* Copies the value of one field of INFO, also of a Redis server. False if the field is missing.
 * node_info.h has all fields of a node. */
bool info_text(const redisReply *info, const char *name, char *to, size_t room);
/* Returns 0 if the field is missing. */
uint64_t info_number(const redisReply *info, const char *name);
/* A field of a map: null, "" or 0 when there is none. */
const redisReply *map_field(const redisReply *map, const char *name);
const char *map_text(const redisReply *map, const char *name);
uint64_t map_number(const redisReply *map, const char *name);
/* Finds the map with this name in an array of maps, such as CLUSTER MEMBERS, or returns null. */
const redisReply *map_named(const redisReply *maps, struct bytes name);

#endif
