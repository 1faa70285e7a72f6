#include "server/procedures/core/replies.h"

#include <stdio.h>
#include <stdlib.h>

enum { NUMBER_SIZE = 24, NAME_SIZE = 64 };

bool reply_is_strings(const redisReply *reply, size_t least) {
    bool fits = reply->type == REDIS_REPLY_ARRAY && reply->elements >= least;
    for (size_t i = 0; fits && i < reply->elements; i++)
        fits = reply->element[i]->type == REDIS_REPLY_STRING;
    return fits;
}

bool reply_is_scan(const redisReply *reply) {
    return reply->type == REDIS_REPLY_ARRAY && reply->elements == 2 &&
           reply->element[0]->type == REDIS_REPLY_STRING && reply_is_strings(reply->element[1], 0);
}

bool reply_take_fields(redisReply *const *strings, size_t count, struct collection *collection) {
    size_t step = collection_has_values(collection) ? 2 : 1;
    collection->count = 0;
    for (size_t i = 0; i < count; i++) {
        if (strings[i]->type != REDIS_REPLY_STRING)
            return false;
        if ((i + 1) % step == 0)
            *LIST_ADD(collection) =
                (struct collection_field){reply_bytes(strings[i + 1 - step]),
                                          step == 2 ? reply_bytes(strings[i]) : (struct bytes){0}};
    }
    return count % step == 0;
}

bool reply_take_collection(const redisReply *value, struct collection *collection) {
    if (!reply_is_strings(value, 2))
        return false;
    collection->type = value_type_named(reply_bytes(value->element[0]));
    return value_type_is_collection(collection->type) &&
           reply_take_fields(value->element + 1, value->elements - 1, collection);
}

bool error_has_code(const char *error, const char *code) {
    return bytes_equal(bytes_of(error, strcspn(error, " ")), bytes_of_text(code));
}

bool info_text(const redisReply *info, const char *name, char *to, size_t room) {
    char wanted[NAME_SIZE];
    (void)snprintf(wanted, sizeof wanted, "\n%s:", name);
    const char *found = info == NULL || info->str == NULL ? NULL : strstr(info->str, wanted);
    if (found == NULL)
        return false;
    found += strlen(wanted);
    (void)snprintf(to, room, "%.*s", (int)strcspn(found, "\r\n"), found);
    return true;
}

uint64_t info_number(const redisReply *info, const char *name) {
    char text[NUMBER_SIZE] = "";
    return info_text(info, name, text, sizeof text) ? strtoull(text, NULL, 10) : 0;
}

const redisReply *map_field(const redisReply *map, const char *name) {
    for (size_t i = 0; i + 1 < map->elements; i += 2) {
        if (map->element[i]->str != NULL && strcmp(map->element[i]->str, name) == 0)
            return map->element[i + 1];
    }
    return NULL;
}

const char *map_text(const redisReply *map, const char *name) {
    const redisReply *field = map_field(map, name);
    return field == NULL || field->str == NULL ? "" : field->str;
}

uint64_t map_number(const redisReply *map, const char *name) {
    const redisReply *field = map_field(map, name);
    return field == NULL ? 0 : (uint64_t)field->integer;
}

const redisReply *map_named(const redisReply *maps, struct bytes name) {
    for (size_t i = 0; maps != NULL && i < maps->elements; i++) {
        if (bytes_equal(bytes_of_text(map_text(maps->element[i], "name")), name))
            return maps->element[i];
    }
    return NULL;
}
