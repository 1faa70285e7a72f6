/* Import from a running Redis: SCAN, then the type, expiry and length of each key, then GET of
 * those that fit. Of a Redis Cluster, every master is scanned. Nothing is written to Redis. */
#include "engine/base/list.h"
#include "server/daemon/address.h"
#include "server/tools/backup/import_sources.h"
#include "server/tools/client_tls.h"
#include "server/tools/cluster/node_answer.h"
#include "server/tools/store/subcommand_store.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { SCAN_COUNT = 500, DETAIL_SIZE = 64, REDIS_CONNECT_SECONDS = 5, REDIS_ANSWER_SECONDS = 120 };

/* Frees the reply. False after a message when there was none. */
static bool check_reply(struct member_link *redis, redisReply *reply) {
    freeReplyObject(reply);
    return reply != NULL || member_link_complain(redis);
}

static bool begin_tls(struct member_link *redis, const char *host, const struct tls_files *files) {
    struct setting_problem problem = {0};
    struct tls_context *context = tls_context_open(files, &problem);
    bool is_open = context != NULL && client_tls_begin(redis->connection, context, host,
                                                       REDIS_ANSWER_SECONDS, &problem.why);
    if (!is_open)
        (void)transfer_say("TLS with Redis at %s fails: %.*s", redis->address,
                           (int)problem.why.size, (const char *)problem.why.data);
    buffer_deinit(&problem.why);
    tls_context_close(context);
    return is_open;
}

/* Not client_open(): the cluster's password and its other settings are not for this server. */
static bool connect_to(struct member_link *redis, const struct redis_source *source) {
    char host[ADDRESS_TEXT_SIZE];
    int port;
    (void)snprintf(redis->name, sizeof redis->name, "Redis");
    if (!address_split(redis->address, host, &port))
        return transfer_say("'%s' is not an address: write HOST:PORT", redis->address);
    redis->connection =
        redisConnectWithTimeout(host, port, (struct timeval){.tv_sec = REDIS_CONNECT_SECONDS});
    CHECK(redis->connection != NULL);
    if (redis->connection->err != 0)
        return transfer_say("no Redis answers at %s (%s)", redis->address,
                            redis->connection->errstr);
    if (source->tls.authority != NULL && !begin_tls(redis, host, &source->tls))
        return false;
    (void)redisSetTimeout(redis->connection, (struct timeval){.tv_sec = REDIS_ANSWER_SECONDS});
    if (source->password != NULL &&
        !check_reply(redis,
                     source->user != NULL
                         ? member_link_ask(redis, "AUTH %s %s", source->user, source->password)
                         : member_link_ask(redis, "AUTH %s", source->password)))
        return false;
    redis->info = member_link_ask(redis, "INFO");
    if (redis->info == NULL && strncmp(redis->problem.sentence, "NOAUTH", 6) == 0)
        return transfer_say("Redis asks for a password: give it with --redis-password");
    return redis->info != NULL || member_link_complain(redis);
}

/* --- one page of keys ------------------------------------------------------------------------- */

struct examined {
    long long size;    /* -1: the key is not imported */
    uint64_t deadline; /* 0: none */
};

/* The key has had another type since the last look, or has one now. */
static bool is_wrong_type(const struct member_link *redis) {
    return redis->connection != NULL && strncmp(redis->problem.sentence, "WRONGTYPE", 9) == 0;
}

static bool is_wanted(struct import *import, struct bytes key, const char *type, long long size) {
    char detail[DETAIL_SIZE];
    if (strcmp(type, "none") == 0)
        return false; /* it is gone since the scan */
    if (strcmp(type, "string") != 0) {
        transfer_name_key(&import->progress, NAMED_OTHER_TYPE, key, type);
        return false;
    }
    if ((uint64_t)size > import->value_bytes_max) {
        (void)snprintf(detail, sizeof detail, "%lld bytes, limits.value is %" PRIu64, size,
                       import->value_bytes_max);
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
    redisReply *type = member_link_receive(redis);
    redisReply *ttl = type == NULL ? NULL : member_link_receive(redis);
    redisReply *length = ttl == NULL ? NULL : member_link_receive(redis);
    bool is_read = ttl != NULL && type->str != NULL && (length != NULL || is_wrong_type(redis));
    examined->size = length == NULL ? 0 : length->integer;
    if (is_read && is_wanted(import, key, type->str, examined->size))
        examined->deadline = deadline_of(import, key, ttl->integer);
    else
        examined->size = -1;
    freeReplyObject(type);
    freeReplyObject(ttl);
    freeReplyObject(length);
    return is_read || member_link_complain(redis);
}

static bool take_value(struct import *import, struct member_link *redis, struct bytes key,
                       uint64_t deadline) {
    redisReply *reply = member_link_receive(redis);
    if (reply == NULL && !is_wrong_type(redis))
        return member_link_complain(redis);
    if (reply == NULL) {
        transfer_name_key(&import->progress, NAMED_OTHER_TYPE, key, "changed during the import");
        return true;
    }
    struct bytes value = reply_bytes(reply);
    bool is_taken = reply->type != REDIS_REPLY_STRING ||
                    key_loader_put(import->loader, key, &value, &deadline, 1);
    freeReplyObject(reply);
    return is_taken;
}

static void append(struct member_link *redis, const char *command, const redisReply *key) {
    (void)redisAppendCommand(redis->connection, "%s %b", command, key->str, key->len);
}

/* Redis buffers all replies to a pipeline, so one asks for a bounded number of bytes. */
static bool fetch_values(struct import *import, struct member_link *redis, const redisReply *keys,
                         const struct examined *examined) {
    enum { PIPELINE_BYTES = 8 << 20 };
    for (size_t first = 0, next = 0; first < keys->elements;) {
        for (long long bytes = 0; next < keys->elements && bytes < PIPELINE_BYTES; next++) {
            if (examined[next].size >= 0)
                append(redis, "GET", keys->element[next]);
            bytes += examined[next].size;
        }
        for (; first < next; first++) {
            if (examined[first].size >= 0 &&
                !take_value(import, redis, reply_bytes(keys->element[first]),
                            examined[first].deadline))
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
    is_done = is_done && fetch_values(import, redis, keys, examined);
    memory_release(examined);
    return is_done;
}

/* --- servers and their databases -------------------------------------------------------------- */

static bool scan_database(struct import *import, struct member_link *redis, uint64_t database) {
    char cursor[DETAIL_SIZE] = "0", detail[DETAIL_SIZE];
    (void)snprintf(detail, sizeof detail, "database %" PRIu64, database);
    bool is_done =
        database == 0 ||
        check_reply(redis, member_link_ask(redis, "SELECT %llu", (unsigned long long)database));
    for (bool has_more = true; is_done && has_more; has_more = strcmp(cursor, "0") != 0) {
        redisReply *reply = member_link_ask(redis, "SCAN %s COUNT %d", cursor, SCAN_COUNT);
        if (reply == NULL || !reply_is_scan(reply))
            return check_reply(redis, reply) && transfer_say("Redis: unexpected reply to SCAN");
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

/* A range of CLUSTER SLOTS is [first, last, [host, port, ...], replicas...]. An empty host is that
 * of the node that was asked. */
static bool master_of(const redisReply *range, const char *asked, struct member_link *master) {
    const redisReply *node = range->elements >= 3 ? range->element[2] : NULL;
    char host[ADDRESS_TEXT_SIZE];
    int port;
    if (node == NULL || node->elements < 2 || !address_split(asked, host, &port))
        return transfer_say("Redis: unexpected reply to CLUSTER SLOTS");
    const char *name = node->element[0]->len > 0 ? node->element[0]->str : host;
    *master = (struct member_link){0};
    int size = snprintf(master->address, sizeof master->address,
                        strchr(name, ':') != NULL ? "[%s]:%lld" : "%s:%lld", name,
                        node->element[1]->integer);
    return size < (int)sizeof master->address || transfer_say("Redis: %s is too long", name);
}

static bool import_cluster(struct import *import, struct member_link *seed,
                           const struct redis_source *source) {
    redisReply *ranges = member_link_ask(seed, "CLUSTER SLOTS");
    if (ranges == NULL)
        return member_link_complain(seed);
    LIST_OF(struct member_link) done = {0};
    bool is_done = ranges->elements > 0 || transfer_say("Redis: the cluster has no slots");
    for (size_t i = 0; is_done && i < ranges->elements; i++) {
        struct member_link master;
        is_done = master_of(ranges->element[i], seed->address, &master);
        bool is_new = is_done;
        for (uint32_t j = 0; is_new && j < done.count; j++)
            is_new = strcmp(done.items[j].address, master.address) != 0;
        if (!is_new)
            continue;
        is_done = connect_to(&master, source) && import_server(import, &master);
        member_link_close(&master);
        *LIST_ADD(&done) = master;
    }
    LIST_DEINIT(&done);
    freeReplyObject(ranges);
    return is_done;
}

bool import_from_redis(struct import *import, const struct redis_source *source) {
    struct member_link redis = {0};
    char server[DETAIL_SIZE] = "";
    (void)snprintf(redis.address, sizeof redis.address, "%s", source->address);
    bool is_done = connect_to(&redis, source);
    if (is_done && info_text(redis.info, "server_name", server, sizeof server) &&
        strcmp(server, "dunlin") == 0)
        is_done =
            transfer_say("%s is a Dunlin node: use `dunlin export`, or a backup", source->address);
    if (is_done)
        is_done = info_number(redis.info, "cluster_enabled") == 1
                      ? import_cluster(import, &redis, source)
                      : import_server(import, &redis);
    member_link_close(&redis);
    return is_done;
}
