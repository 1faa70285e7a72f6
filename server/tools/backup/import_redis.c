/* Import from a running Redis: SCAN, then the length, type and expiry of each key, then the
 * values of those that fit. Of a Redis Cluster, every master is scanned. Nothing is written to
 * Redis. */
#include "engine/redis/resp.h"
#include "server/tools/backup/import_sources.h"
#include "server/tools/backup/redis_servers.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { SCAN_COUNT = 500, DETAIL_SIZE = 64, PIPELINE_BYTES = 1 << 20, PIECE_FIELDS = 8 };

/* --- one page of keys ------------------------------------------------------------------------- */

struct examined {
    enum value_type type;
    long long size;    /* bytes, of a collection about so many; -1: the key is not imported */
    uint64_t deadline; /* 0: none */
    struct collection fields;
    uint64_t fetched; /* bytes of those */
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

/* By the cluster's clock, so a key keeps its remaining lifetime whatever Redis's clock says. */
static uint64_t deadline_of(struct import *import, struct bytes key, long long milliseconds) {
    char detail[DETAIL_SIZE];
    if (milliseconds < 0)
        return 0;
    uint64_t deadline = key_loader_now(import->loader).milliseconds + (uint64_t)milliseconds;
    if (!import->drops_expiry)
        return deadline < INT64_MAX ? deadline : INT64_MAX;
    (void)snprintf(detail, sizeof detail, "in %lld s", milliseconds / 1000);
    transfer_name_key(&import->progress, NAMED_EXPIRY_DROPPED, key, detail);
    return 0;
}

static void append(struct member_link *redis, const char *command, const redisReply *key) {
    client_append(&redis->node, command, reply_bytes(key), NULL);
}

/* The size stays 0 unless the key is a string. */
static bool take_length(struct member_link *redis, struct examined *examined) {
    redisReply *length = client_receive(&redis->node);
    if (length == NULL)
        return is_wrong_type(redis) || member_link_complain(redis);
    examined->size = length->integer;
    freeReplyObject(length);
    return true;
}

/* Reads the replies to TYPE, if the key has no length, and to PTTL. */
static bool examine(struct import *import, struct member_link *redis, struct bytes key,
                    struct examined *examined) {
    redisReply *told = examined->size > 0 ? NULL : client_receive(&redis->node);
    const char *type = examined->size > 0 ? "string" : told != NULL ? told->str : NULL;
    redisReply *ttl = type == NULL ? NULL : client_receive(&redis->node);
    bool is_read = ttl != NULL;
    if (is_read && is_wanted(import, key, type, examined->size)) {
        examined->type = value_type_named(bytes_of_text(type));
        examined->deadline = deadline_of(import, key, ttl->integer);
    } else {
        examined->size = -1;
    }
    freeReplyObject(told);
    freeReplyObject(ttl);
    return is_read || member_link_complain(redis);
}

static bool examine_all(struct import *import, struct member_link *redis, const redisReply *keys,
                        struct examined *examined) {
    bool is_done = true;
    for (size_t i = 0; i < keys->elements; i++)
        append(redis, "STRLEN", keys->element[i]);
    for (size_t i = 0; is_done && i < keys->elements; i++)
        is_done = take_length(redis, &examined[i]);
    for (size_t i = 0; is_done && i < keys->elements; i++) {
        if (examined[i].size <= 0)
            append(redis, "TYPE", keys->element[i]);
        append(redis, "PTTL", keys->element[i]);
    }
    for (size_t i = 0; is_done && i < keys->elements; i++)
        is_done = examine(import, redis, reply_bytes(keys->element[i]), &examined[i]);
    return is_done;
}

static const struct {
    const char *whole, *count, *scan;
} READS[VALUE_TYPES] = {
    [VALUE_HASH] = {"HGETALL %b", "HLEN", "HSCAN"},
    [VALUE_SET] = {"SMEMBERS %b", "SCARD", "SSCAN"},
    [VALUE_ZSET] = {"ZRANGE %b 0 -1 WITHSCORES", "ZCARD", "ZSCAN"},
};

static void ask_for_whole(struct member_link *redis, enum value_type type, const redisReply *key) {
    if (type == VALUE_STRING)
        append(redis, "GET", key);
    else
        (void)redisAppendCommand(redis->node.connection, READS[type].whole, key->str, key->len);
}

static bool is_collection(const struct examined *examined) {
    return examined->size >= 0 && examined->type != VALUE_STRING;
}

static void skip_as_large(struct import *import, const redisReply *key, struct examined *examined) {
    char detail[DETAIL_SIZE];
    (void)snprintf(detail, sizeof detail, "more than limits.value, %" PRIu64 " bytes",
                   key_loader_value_limit(import->loader));
    transfer_name_key(&import->progress, NAMED_TOO_LARGE, reply_bytes(key), detail);
    examined->size = -1;
}

/* Reads the replies to the count, and to MEMORY USAGE, which a server may refuse. The memory
 * includes Redis's own structures, so only a gross excess proves that the key cannot fit. */
static bool measure(struct import *import, struct member_link *redis, const redisReply *key,
                    struct examined *examined) {
    enum { REPLY_BYTES_PER_FIELD = 32, SLACK_FACTOR = 4, SLACK_BYTES = 8 << 20 };
    redisReply *count = client_receive(&redis->node);
    if (count == NULL && !is_wrong_type(redis))
        return member_link_complain(redis);
    redisReply *usage = client_receive(&redis->node);
    long long fields = count != NULL ? count->integer : 0;
    long long memory = usage != NULL ? usage->integer : PIPELINE_BYTES;
    freeReplyObject(count);
    freeReplyObject(usage);
    if (!key_loader_takes_collection(import->loader, reply_bytes(key), examined->type,
                                     (uint64_t)fields))
        examined->size = -1;
    else if ((uint64_t)memory > SLACK_FACTOR * key_loader_value_limit(import->loader) + SLACK_BYTES)
        skip_as_large(import, key, examined);
    else
        examined->size = memory + fields * REPLY_BYTES_PER_FIELD;
    return redis->node.connection != NULL || member_link_complain(redis);
}

static bool measure_collections(struct import *import, struct member_link *redis,
                                const redisReply *keys, struct examined *examined) {
    for (size_t i = 0; i < keys->elements; i++) {
        const redisReply *key = keys->element[i];
        if (!is_collection(&examined[i]))
            continue;
        append(redis, READS[examined[i].type].count, key);
        (void)redisAppendCommand(redis->node.connection, "MEMORY USAGE %b SAMPLES %d", key->str,
                                 key->len, COLLECTION_FIELDS_MAX);
    }
    for (size_t i = 0; i < keys->elements; i++) {
        if (is_collection(&examined[i]) && !measure(import, redis, keys->element[i], &examined[i]))
            return false;
    }
    return true;
}

/* --- values ----------------------------------------------------------------------------------- */

/* Keys of a page whose values are asked for together. */
struct batch {
    struct import *import;
    struct member_link *redis;
    redisReply *const *keys;
    struct examined *examined;
    size_t count;
    struct arena fields;
};

static bool comes_in_pieces(const struct examined *examined) {
    return is_collection(examined) && examined->size >= PIPELINE_BYTES;
}

/* For a reply that has not come. False unless the key has changed its type. */
static bool skip_if_changed(struct batch *batch, size_t i) {
    if (!is_wrong_type(batch->redis))
        return member_link_complain(batch->redis);
    transfer_name_key(&batch->import->progress, NAMED_OTHER_TYPE, reply_bytes(batch->keys[i]),
                      "changed during the import");
    batch->examined[i].size = -1;
    return true;
}

/* A scan may show a field twice. */
static bool add_fields(struct batch *batch, struct examined *examined, const redisReply *strings) {
    struct collection piece = {.type = examined->type};
    bool is_read = reply_take_fields(strings->element, strings->elements, &piece);
    examined->fields.type = examined->type;
    for (uint32_t i = 0; is_read && i < piece.count; i++) {
        struct collection_field field = {arena_copy(&batch->fields, piece.items[i].name),
                                         arena_copy(&batch->fields, piece.items[i].value)};
        if (collection_put(&examined->fields, field))
            examined->fetched += field.name.size + field.value.size;
    }
    LIST_DEINIT(&piece);
    return is_read || transfer_say("Redis: unexpected reply for the fields of a hash or a set");
}

static bool take_whole(struct batch *batch, size_t i) {
    struct examined *examined = &batch->examined[i];
    redisReply *reply = client_receive(&batch->redis->node);
    if (reply == NULL)
        return skip_if_changed(batch, i);
    struct bytes value = reply_bytes(reply);
    bool is_taken = examined->type != VALUE_STRING
                        ? add_fields(batch, examined, reply)
                        : reply->type != REDIS_REPLY_STRING ||
                              key_loader_put(batch->import->loader, reply_bytes(batch->keys[i]),
                                             &value, &examined->deadline, 1);
    freeReplyObject(reply);
    return is_taken;
}

/* It stops as soon as the key is known not to fit. */
static bool take_pieces(struct batch *batch, size_t i) {
    struct examined *examined = &batch->examined[i];
    const redisReply *key = batch->keys[i];
    char cursor[DETAIL_SIZE] = "0";
    bool is_read = true;
    do {
        redisReply *reply =
            client_ask(&batch->redis->node, "%s %b %s COUNT %d", READS[examined->type].scan,
                       key->str, key->len, cursor, PIECE_FIELDS);
        if (reply == NULL)
            return skip_if_changed(batch, i);
        is_read = reply_is_scan(reply)
                      ? add_fields(batch, examined, reply->element[1])
                      : transfer_say("Redis: unexpected reply to a scan of fields");
        if (is_read)
            (void)snprintf(cursor, sizeof cursor, "%s", reply->element[0]->str);
        freeReplyObject(reply);
        if (examined->fetched > key_loader_value_limit(batch->import->loader))
            skip_as_large(batch->import, key, examined);
    } while (is_read && examined->size >= 0 && strcmp(cursor, "0") != 0);
    return is_read;
}

/* Since Redis 7.4 and Valkey 9, a field can have a deadline of its own. */
static void ask_for_field_deadlines(struct batch *batch, size_t i) {
    const struct collection *fields = &batch->examined[i].fields;
    struct buffer command = {0};
    resp_put_array(&command, 4 + fields->count);
    resp_put_text(&command, "HPTTL");
    resp_put_bulk(&command, reply_bytes(batch->keys[i]));
    resp_put_text(&command, "FIELDS");
    resp_put_number_text(&command, fields->count);
    for (uint32_t j = 0; j < fields->count; j++)
        resp_put_bulk(&command, fields->items[j].name);
    (void)redisAppendFormattedCommand(batch->redis->node.connection, (const char *)command.data,
                                      command.size);
    buffer_deinit(&command);
}

static bool take_field_deadlines(struct batch *batch, size_t i) {
    enum { FIELD_IS_GONE = -2 };
    struct import *import = batch->import;
    struct collection *fields = &batch->examined[i].fields;
    redisReply *reply = client_receive(&batch->redis->node);
    uint32_t kept = 0, expiring = 0;
    char detail[DETAIL_SIZE];
    if (reply == NULL) {
        import->lacks_field_deadlines =
            strstr(batch->redis->node.problem.sentence, "unknown command") != NULL ||
            client_is_refused(&batch->redis->node, "UNSUPPORTED");
        return import->lacks_field_deadlines || skip_if_changed(batch, i);
    }
    for (uint32_t j = 0; j < fields->count && j < reply->elements; j++) {
        expiring += reply->element[j]->integer >= 0;
        if (reply->element[j]->integer != FIELD_IS_GONE)
            fields->items[kept++] = fields->items[j];
    }
    bool is_read = reply->elements == fields->count;
    freeReplyObject(reply);
    fields->count = expiring == 0 || import->drops_expiry ? kept : 0;
    (void)snprintf(detail, sizeof detail, "on %u of its fields", expiring);
    if (expiring > 0)
        transfer_name_key(&import->progress,
                          import->drops_expiry ? NAMED_EXPIRY_DROPPED : NAMED_EXPIRES,
                          reply_bytes(batch->keys[i]), detail);
    return is_read || transfer_say("Redis: unexpected reply to HPTTL");
}

/* A collection without fields is gone since the scan. */
static bool has_fields(const struct examined *examined) {
    return is_collection(examined) && examined->fields.count > 0;
}

static bool load_collections(struct batch *batch) {
    bool asks = !batch->import->lacks_field_deadlines, is_done = true;
    for (size_t i = 0; asks && i < batch->count; i++) {
        if (has_fields(&batch->examined[i]) && batch->examined[i].type == VALUE_HASH)
            ask_for_field_deadlines(batch, i);
    }
    for (size_t i = 0; is_done && i < batch->count; i++) {
        const struct examined *examined = &batch->examined[i];
        if (asks && has_fields(examined) && examined->type == VALUE_HASH)
            is_done = take_field_deadlines(batch, i);
        if (is_done && has_fields(examined))
            is_done = key_loader_put_collection(batch->import->loader, reply_bytes(batch->keys[i]),
                                                &examined->fields, examined->deadline);
    }
    return is_done;
}

/* Redis buffers all replies to a pipeline, so one asks for a bounded number of bytes. A key that
 * comes in pieces fills its batch, and is therefore the last. */
static bool fetch_batch(struct batch *batch, size_t most) {
    bool is_done = true;
    for (long long bytes = 0; batch->count < most && bytes < PIPELINE_BYTES; batch->count++) {
        const struct examined *examined = &batch->examined[batch->count];
        if (examined->size >= 0 && !comes_in_pieces(examined))
            ask_for_whole(batch->redis, examined->type, batch->keys[batch->count]);
        bytes += examined->size >= 0 ? examined->size : 0;
    }
    for (size_t i = 0; is_done && i < batch->count; i++) {
        if (batch->examined[i].size >= 0)
            is_done =
                comes_in_pieces(&batch->examined[i]) ? take_pieces(batch, i) : take_whole(batch, i);
    }
    is_done = is_done && load_collections(batch);
    for (size_t i = 0; i < batch->count; i++)
        LIST_DEINIT(&batch->examined[i].fields);
    arena_deinit(&batch->fields);
    return is_done;
}

static bool import_keys(struct import *import, struct member_link *redis, const redisReply *keys) {
    struct examined *examined = memory_allocate_zeroed(keys->elements, sizeof *examined);
    bool is_done = examine_all(import, redis, keys, examined) &&
                   measure_collections(import, redis, keys, examined);
    for (size_t first = 0; is_done && first < keys->elements;) {
        struct batch batch = {.import = import,
                              .redis = redis,
                              .keys = keys->element + first,
                              .examined = examined + first};
        is_done = fetch_batch(&batch, keys->elements - first);
        first += batch.count;
    }
    memory_release(examined);
    return is_done;
}

/* --- servers and their databases -------------------------------------------------------------- */

static bool scan_database(struct import *import, struct member_link *redis, uint64_t database) {
    char cursor[DETAIL_SIZE] = "0", detail[DETAIL_SIZE];
    (void)snprintf(detail, sizeof detail, "database %" PRIu64, database);
    bool is_imported = import_select(import, database);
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
        if (is_imported)
            is_done = import_keys(import, redis, keys);
        for (size_t i = 0; !is_imported && i < keys->elements; i++)
            transfer_name_key(&import->progress, NAMED_OTHER_DATABASE,
                              reply_bytes(keys->element[i]), detail);
        freeReplyObject(reply);
    }
    return is_done;
}

/* INFO has a line "db3:keys=120,..." for each database with keys, in ascending order. */
static bool import_server(struct import *import, struct member_link *redis) {
    char *info = strdup(redis->redis_info->str != NULL ? redis->redis_info->str : "");
    CHECK(info != NULL);
    import->lacks_field_deadlines = false;
    bool is_done = strstr(info, "# Keyspace") != NULL ||
                   transfer_say("Redis: INFO does not list the databases");
    for (char *line = info; is_done && (line = strstr(line, "\ndb")) != NULL;) {
        uint64_t database = strtoull(line + 3, &line, 10);
        if (strncmp(line, ":keys=", 6) != 0 || !import_wants(import, database))
            continue;
        if (import_select(import, database))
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
