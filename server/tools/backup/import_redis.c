/* Import from a running Redis: SCAN, then the type, expiry and length of each key, then the
 * values of those that fit. Of a Redis Cluster, every master is scanned. Nothing is written to
 * Redis. */
#include "server/tools/backup/import_sources.h"
#include "server/tools/backup/redis_servers.h"
#include "server/tools/store/subcommand_store.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { SCAN_COUNT = 500, DETAIL_SIZE = 64 };

/* --- one page of keys ------------------------------------------------------------------------- */

struct examined {
    enum value_type type;
    long long size;    /* bytes, of a collection about so many; -1: the key is not imported */
    uint64_t deadline; /* 0: none */
};

/* The key has had another type since the last look, or has one now. */
static bool is_wrong_type(const struct member_link *redis) {
    return client_is_refused(&redis->node, "WRONGTYPE");
}

static bool is_wanted(struct import *import, struct bytes key, const char *type, long long size) {
    char detail[DETAIL_SIZE];
    if (strcmp(type, "none") == 0)
        return false; /* it is gone since the scan */
    if (value_type_named(bytes_of_text(type)) == VALUE_TYPES) {
        transfer_name_key(&import->progress, NAMED_OTHER_TYPE, key, type);
        return false;
    }
    /* Such a value is not even fetched. */
    uint64_t limit = key_loader_value_limit(import->loader);
    if ((uint64_t)size > limit) {
        (void)snprintf(detail, sizeof detail, "%lld bytes, limits.value is %" PRIu64, size, limit);
        transfer_name_key(&import->progress, NAMED_TOO_LARGE, key, detail);
        return false;
    }
    return true;
}

/* By this machine's clock, so a key keeps its remaining lifetime whatever Redis's clock says. */
static uint64_t deadline_of(struct import *import, struct bytes key, long long milliseconds) {
    char detail[DETAIL_SIZE];
    if (milliseconds < 0)
        return 0;
    uint64_t deadline = store_wall().milliseconds + (uint64_t)milliseconds;
    if (!import->drops_expiry)
        return deadline < INT64_MAX ? deadline : INT64_MAX;
    (void)snprintf(detail, sizeof detail, "in %lld s", milliseconds / 1000);
    transfer_name_key(&import->progress, NAMED_EXPIRY_DROPPED, key, detail);
    return 0;
}

/* Reads the replies to TYPE, PTTL and STRLEN. */
static bool examine(struct import *import, struct member_link *redis, struct bytes key,
                    struct examined *examined) {
    redisReply *type = client_receive(&redis->node);
    redisReply *ttl = type == NULL ? NULL : client_receive(&redis->node);
    redisReply *length = ttl == NULL ? NULL : client_receive(&redis->node);
    bool is_read = ttl != NULL && type->str != NULL && (length != NULL || is_wrong_type(redis));
    examined->size = length == NULL ? 0 : length->integer;
    if (is_read && is_wanted(import, key, type->str, examined->size)) {
        examined->type = value_type_named(reply_bytes(type));
        examined->deadline = deadline_of(import, key, ttl->integer);
    } else {
        examined->size = -1;
    }
    freeReplyObject(type);
    freeReplyObject(ttl);
    freeReplyObject(length);
    return is_read || member_link_complain(redis);
}

/* Without fields, it is gone since the scan. */
static bool take_collection(struct import *import, struct bytes key, const redisReply *fields,
                            const struct examined *examined) {
    struct collection collection = {.type = examined->type};
    bool is_taken =
        reply_take_fields(fields->element, fields->elements, &collection)
            ? collection.count == 0 ||
                  key_loader_put_collection(import->loader, key, &collection, examined->deadline)
            : transfer_say("Redis: unexpected reply to HGETALL or SMEMBERS");
    LIST_DEINIT(&collection);
    return is_taken;
}

static bool take_value(struct import *import, struct member_link *redis, struct bytes key,
                       const struct examined *examined) {
    redisReply *reply = client_receive(&redis->node);
    if (reply == NULL && !is_wrong_type(redis))
        return member_link_complain(redis);
    if (reply == NULL) {
        transfer_name_key(&import->progress, NAMED_OTHER_TYPE, key, "changed during the import");
        return true;
    }
    struct bytes value = reply_bytes(reply);
    bool is_taken = examined->type != VALUE_STRING
                        ? take_collection(import, key, reply, examined)
                        : reply->type != REDIS_REPLY_STRING ||
                              key_loader_put(import->loader, key, &value, &examined->deadline, 1);
    freeReplyObject(reply);
    return is_taken;
}

static void append(struct member_link *redis, const char *command, const redisReply *key) {
    (void)redisAppendCommand(redis->node.connection, "%s %b", command, key->str, key->len);
}

static bool is_collection(const struct examined *examined) {
    return examined->size >= 0 && examined->type != VALUE_STRING;
}

/* One with too many fields is not even fetched. */
static bool count_fields(struct import *import, struct member_link *redis, const redisReply *keys,
                         struct examined *examined) {
    enum { USUAL_FIELD_BYTES = 256 };
    for (size_t i = 0; i < keys->elements; i++) {
        if (is_collection(&examined[i]))
            append(redis, examined[i].type == VALUE_HASH ? "HLEN" : "SCARD", keys->element[i]);
    }
    for (size_t i = 0; i < keys->elements; i++) {
        if (!is_collection(&examined[i]))
            continue;
        redisReply *reply = client_receive(&redis->node);
        if (reply == NULL && !is_wrong_type(redis))
            return member_link_complain(redis);
        long long fields = reply != NULL ? reply->integer : 0;
        freeReplyObject(reply);
        bool is_taken = key_loader_takes_collection(import->loader, reply_bytes(keys->element[i]),
                                                    examined[i].type, (uint64_t)fields);
        examined[i].size = is_taken ? fields * USUAL_FIELD_BYTES : -1;
    }
    return true;
}

/* Redis buffers all replies to a pipeline, so one asks for a bounded number of bytes. */
static bool fetch_values(struct import *import, struct member_link *redis, const redisReply *keys,
                         const struct examined *examined) {
    enum { PIPELINE_BYTES = 8 << 20 };
    static const char *const READS[VALUE_TYPES] = {"GET", "HGETALL", "SMEMBERS"};
    for (size_t first = 0, next = 0; first < keys->elements;) {
        for (long long bytes = 0; next < keys->elements && bytes < PIPELINE_BYTES; next++) {
            if (examined[next].size >= 0)
                append(redis, READS[examined[next].type], keys->element[next]);
            bytes += examined[next].size;
        }
        for (; first < next; first++) {
            if (examined[first].size >= 0 &&
                !take_value(import, redis, reply_bytes(keys->element[first]), &examined[first]))
                return false;
        }
    }
    return true;
}

static bool import_keys(struct import *import, struct member_link *redis, const redisReply *keys) {
    for (size_t i = 0; i < keys->elements; i++) {
        append(redis, "TYPE", keys->element[i]);
        append(redis, "PTTL", keys->element[i]);
        append(redis, "STRLEN", keys->element[i]);
    }
    struct examined *examined = memory_allocate_zeroed(keys->elements, sizeof *examined);
    bool is_done = true;
    for (size_t i = 0; is_done && i < keys->elements; i++)
        is_done = examine(import, redis, reply_bytes(keys->element[i]), &examined[i]);
    is_done = is_done && count_fields(import, redis, keys, examined) &&
              fetch_values(import, redis, keys, examined);
    memory_release(examined);
    return is_done;
}

/* --- servers and their databases -------------------------------------------------------------- */

static bool scan_database(struct import *import, struct member_link *redis, uint64_t database) {
    char cursor[DETAIL_SIZE] = "0", detail[DETAIL_SIZE];
    (void)snprintf(detail, sizeof detail, "database %" PRIu64, database);
    bool is_done =
        database == 0 || redis_check_reply(redis, client_ask(&redis->node, "SELECT %llu",
                                                             (unsigned long long)database));
    for (bool has_more = true; is_done && has_more; has_more = strcmp(cursor, "0") != 0) {
        redisReply *reply = client_ask(&redis->node, "SCAN %s COUNT %d", cursor, SCAN_COUNT);
        if (reply == NULL || !reply_is_scan(reply))
            return redis_check_reply(redis, reply) &&
                   transfer_say("Redis: unexpected reply to SCAN");
        (void)snprintf(cursor, sizeof cursor, "%s", reply->element[0]->str);
        const redisReply *keys = reply->element[1];
        if (database == import->database)
            is_done = import_keys(import, redis, keys);
        for (size_t i = 0; database != import->database && i < keys->elements; i++)
            transfer_name_key(&import->progress, NAMED_OTHER_DATABASE,
                              reply_bytes(keys->element[i]), detail);
        freeReplyObject(reply);
    }
    return is_done;
}

/* INFO has a line "db3:keys=120,..." for each database with keys, in ascending order. */
static bool import_server(struct import *import, struct member_link *redis) {
    char *info = strdup(redis->info->str != NULL ? redis->info->str : "");
    CHECK(info != NULL);
    bool is_done = strstr(info, "# Keyspace") != NULL ||
                   transfer_say("Redis: INFO does not list the databases");
    for (char *line = info; is_done && (line = strstr(line, "\ndb")) != NULL;) {
        uint64_t database = strtoull(line + 3, &line, 10);
        if (strncmp(line, ":keys=", 6) != 0)
            continue;
        if (database == import->database)
            import->progress.total += strtoull(line + 6, NULL, 10);
        is_done = scan_database(import, redis, database);
    }
    free(info);
    return is_done;
}

/* Every server is looked at before the first scan and after the last. A key that moves from one
 * that is yet to be scanned to one that has been would be missed. */
bool import_from_redis(struct import *import, const struct redis_source *source) {
    struct redis_servers servers = {0};
    bool is_done = redis_servers_find(&servers, source);
    for (uint32_t i = 0; is_done && i < servers.count; i++) {
        struct member_link *redis = &servers.items[i].link;
        is_done = redis_connect(redis, source) && import_server(import, redis);
        member_link_close(redis);
    }
    is_done = is_done && redis_servers_are_unchanged(&servers, source);
    LIST_DEINIT(&servers);
    return is_done;
}
