#include "server/tools/backup/key_loader.h"

#include "engine/base/list.h"
#include "engine/base/text.h"
#include "engine/data/slot.h"
#include "engine/redis/resp.h"
#include "server/client/socket_driver.h"
#include "server/tools/backup/cluster_clock.h"

#include <inttypes.h>
#include <stdio.h>

enum { BATCH_COMMANDS = 1024, BATCH_BYTES = 2 << 20, REDIAL_MILLISECONDS = 5000, DETAIL_SIZE = 96 };

enum write_state { WRITE_DUE, WRITE_DONE, WRITE_REFUSED, WRITE_NEEDLESS };

/* All commands of one key. They begin with a SET or a DEL, or they ask first, so they can be
 * repeated as a whole. */
struct write {
    size_t from, size;         /* of the commands in the batch's text */
    size_t key_from, key_size; /* in that text too */
    uint32_t commands;
    uint32_t member; /* to which it was sent */
    bool is_large;   /* its key or its only value is over the limit */
    bool asks_first; /* whether the key exists. Such a write is alone in its batch. */
    bool is_watched; /* The answer to that question holds until its EXEC. */
    bool is_sent;
    uint8_t database;
    enum write_state state;
};

struct batch {
    struct buffer text;
    LIST_OF(struct write) writes;
    uint32_t commands;
};

struct key_loader {
    struct member_links *links;
    struct transfer *progress;
    struct cluster_clock clock;
    struct batch filling, flying;
    uint64_t key_bytes_max, value_bytes_max, databases;
    uint8_t database; /* of the keys that come now */
    uint64_t dialled; /* when members without a connection last were */
    bool *is_avoided; /* for each member, until then: it has a wrong clock, or is cut off */
    struct client_problem problem;
    bool has_told_of_keyspaces, has_told_of_databases;
    bool keeps_existing;
    bool has_failed; /* no reply is on its way any more */
};

static bool lacks_version(struct change_client *client) {
    redisReply *info = client_ask(&client->node, "INFO cluster");
    bool lacks = info != NULL && info_number(info, "cluster_version") == 0;
    freeReplyObject(info);
    return lacks;
}

bool key_loader_await_cluster(const struct cluster_access *access) {
    static const char UNMET[] = "the node has yet to meet its cluster: start all members";
    struct change_client client = {.access = access};
    struct retry retry = {0};
    bool is_ready = DRIVE(change_client_read(tool, &client)) ||
                    transfer_say("%s", client.node.problem.sentence);
    while (is_ready && lacks_version(&client))
        is_ready = DRIVE(retry_after(tool, &retry, UNMET)) || transfer_say("%s", UNMET);
    change_client_close(&client);
    return is_ready;
}

uint64_t key_loader_ask_limit(struct client *node, const char *name) {
    redisReply *reply = client_ask(node, "CONFIG GET %s", name);
    uint64_t limit = 0;
    if (reply == NULL || !reply_is_strings(reply, 2) ||
        !text_parse_u64(reply_bytes(reply->element[1]), &limit))
        limit = UINT64_MAX;
    freeReplyObject(reply);
    return limit;
}

struct key_loader *key_loader_open(struct member_links *links, struct transfer *progress) {
    struct cluster_clock clock;
    if (!cluster_clock_read(&clock, links))
        return NULL;
    struct key_loader *loader = memory_allocate_zeroed(1, sizeof *loader);
    loader->links = links;
    loader->progress = progress;
    loader->clock = clock;
    loader->is_avoided = memory_allocate_zeroed(links->count, sizeof *loader->is_avoided);
    loader->dialled = change_milliseconds_now();
    loader->key_bytes_max = key_loader_ask_limit(&links->client.node, "key-bytes-max");
    loader->value_bytes_max = key_loader_ask_limit(&links->client.node, "value-bytes-max");
    loader->databases = key_loader_ask_limit(&links->client.node, "databases");
    return loader;
}

void key_loader_keep_existing(struct key_loader *loader) {
    loader->keeps_existing = true;
}

uint64_t key_loader_value_limit(const struct key_loader *loader) {
    return loader->value_bytes_max;
}

struct wall_time key_loader_now(const struct key_loader *loader) {
    return cluster_clock_now(&loader->clock);
}

bool key_loader_select(struct key_loader *loader, uint64_t database) {
    bool is_offered = database < loader->databases && database < DATABASES_MAX;
    loader->database = loader->progress->database = is_offered ? (uint8_t)database : 0;
    if (is_offered || database >= DATABASES_MAX || loader->has_told_of_databases)
        return is_offered;
    loader->has_told_of_databases = true;
    return transfer_say("database %" PRIu64 " needs `databases: 16` in the file of every node",
                        database);
}

void key_loader_close(struct key_loader *loader) {
    buffer_deinit(&loader->filling.text);
    buffer_deinit(&loader->flying.text);
    LIST_DEINIT(&loader->filling.writes);
    LIST_DEINIT(&loader->flying.writes);
    memory_release(loader->is_avoided);
    memory_release(loader);
}

static struct bytes key_of(const struct batch *batch, const struct write *write) {
    return bytes_slice(buffer_bytes(&batch->text), write->key_from, write->key_size);
}

/* --- sending ---------------------------------------------------------------------------------- */

static void dial(struct key_loader *loader) {
    if (change_milliseconds_now() - loader->dialled < REDIAL_MILLISECONDS)
        return;
    DRIVE_VOID(
        member_links_connect_any(tool, loader->links)); /* They take the keys of the others. */
    for (uint32_t i = 0; i < loader->links->count; i++)
        loader->is_avoided[i] = false;
    loader->dialled = change_milliseconds_now();
}

/* The first owner, or else the next member with a connection that has not turned a key away. Any
 * node serves any key. */
static uint32_t route(const struct key_loader *loader, struct key_name key) {
    const struct member_links *links = loader->links;
    const struct map_contents *map = cluster_map_contents(links->client.map);
    uint16_t partition = partition_of_slot(slot_of_name(key.name), map->partition_count);
    const struct keyspace_config *keyspace =
        map_keyspace_at(map->keyspaces, map->keyspace_count, key_scope_of(key));
    uint32_t owner = map_owners_of(&map->partitions[partition].owners, keyspace).members[0];
    for (uint32_t i = 0; i < 2 * links->count; i++) {
        uint32_t member = (owner + i) % links->count;
        bool has_tried_all = i >= links->count;
        if (links->items[member].node.connection != NULL &&
            (has_tried_all || !loader->is_avoided[member]))
            return member;
    }
    return owner;
}

static void note_problem(struct key_loader *loader, uint32_t member) {
    const struct client *node = &loader->links->items[member].node;
    loader->problem = node->problem;
    loader->is_avoided[member] |=
        client_is_refused(node, "MOVED") || client_is_refused(node, "UNAVAILABLE");
}

/* Between two writes a connection is in database 0. After a SELECT that it refuses, a node refuses
 * the write too. */
static void send_write(redisContext *connection, const struct batch *batch,
                       const struct write *write) {
    if (write->database != 0)
        (void)redisAppendCommand(connection, "SELECT %u", write->database);
    (void)redisAppendFormattedCommand(connection, (const char *)batch->text.data + write->from,
                                      write->size);
    if (write->database != 0)
        (void)redisAppendCommand(connection, "SELECT 0");
}

/* Otherwise the write is needless, or has failed. */
static bool finds_key_absent(struct key_loader *loader, struct client *node, struct write *write) {
    struct bytes key = key_of(&loader->flying, write);
    bool may_ask = client_enter_database(node, write->database);
    if (may_ask && write->is_watched) {
        redisReply *watch = client_ask(node, "WATCH %b", key.data, key.size);
        may_ask = watch != NULL;
        freeReplyObject(watch);
    }
    redisReply *exists = may_ask ? client_ask(node, "EXISTS %b", key.data, key.size) : NULL;
    bool is_absent = exists != NULL && exists->integer == 0;
    if (exists == NULL)
        note_problem(loader, write->member);
    else if (!is_absent)
        write->state = WRITE_NEEDLESS;
    freeReplyObject(exists);
    if (!is_absent && write->is_watched)
        freeReplyObject(client_ask(node, "UNWATCH"));
    client_leave_database(node, write->database);
    return is_absent;
}

static void send_batch(struct key_loader *loader) {
    struct batch *batch = &loader->flying;
    dial(loader);
    for (uint32_t i = 0; i < batch->writes.count; i++) {
        struct write *write = &batch->writes.items[i];
        if (write->state != WRITE_DUE)
            continue;
        write->member = route(loader, (struct key_name){key_of(batch, write), write->database});
        struct client *node = &loader->links->items[write->member].node;
        write->is_sent = !write->asks_first || finds_key_absent(loader, node, write);
        if (write->is_sent && node->connection != NULL)
            send_write(node->connection, batch, write);
    }
    /* An error shows when the replies are read. */
    for (uint32_t i = 0; i < loader->links->count; i++) {
        redisContext *connection = loader->links->items[i].node.connection;
        int is_sent = connection == NULL;
        while (!is_sent && redisBufferWrite(connection, &is_sent) == REDIS_OK)
            continue;
    }
}

/* --- replies ---------------------------------------------------------------------------------- */

/* A transaction whose key has failed has that error for each of its commands. */
static redisReply *receive_reply(struct client *node) {
    redisReply *reply = client_receive(node);
    for (size_t i = 0; reply != NULL && reply->type == REDIS_REPLY_ARRAY && i < reply->elements;
         i++) {
        if (reply->element[i]->type != REDIS_REPLY_ERROR)
            continue;
        (void)snprintf(node->problem.sentence, sizeof node->problem.sentence, "%s",
                       reply->element[i]->str);
        node->problem.is_said_by_node = true;
        freeReplyObject(reply);
        return NULL;
    }
    return reply;
}

static enum write_state receive(struct key_loader *loader, const struct write *write) {
    struct member_link *link = &loader->links->items[write->member];
    enum write_state state = WRITE_DONE;
    struct client_problem refusal = {0};
    for (uint32_t i = 0; i < write->commands + (write->database != 0 ? 2 : 0); i++) {
        redisReply *reply = receive_reply(&link->node);
        if (reply != NULL && reply->type == REDIS_REPLY_NIL && write->is_watched) {
            loader->problem = (struct client_problem){.sentence = "a key changes all the time"};
            state = WRITE_DUE;
            freeReplyObject(reply);
        } else if (reply != NULL) {
            state = reply->type == REDIS_REPLY_NIL && write->commands == 1 ? WRITE_NEEDLESS : state;
            freeReplyObject(reply);
        } else if (client_is_refused(&link->node, "REFUSED")) {
            refusal = link->node.problem;
        } else if (client_is_refused(&link->node, "EXECABORT") &&
                   (refusal.is_said_by_node || state == WRITE_DUE)) {
            continue; /* an earlier reply has said why */
        } else {
            note_problem(loader, write->member);
            state = WRITE_DUE;
        }
    }
    if (state == WRITE_DUE || !refusal.is_said_by_node)
        return state;
    loader->progress->database = write->database;
    transfer_name_key(loader->progress, write->is_large ? NAMED_TOO_LARGE : NAMED_REFUSED,
                      key_of(&loader->flying, write), refusal.sentence);
    loader->progress->database = loader->database;
    return WRITE_REFUSED;
}

/* A later write of the same key is repeated too, or the earlier one would end up last. */
static void repeat_successors(struct batch *batch, uint32_t place) {
    struct bytes key = key_of(batch, &batch->writes.items[place]);
    for (uint32_t i = place + 1; i < batch->writes.count; i++) {
        struct write *write = &batch->writes.items[i];
        if (write->state == WRITE_DONE && write->database == batch->writes.items[place].database &&
            bytes_equal(key_of(batch, write), key))
            write->state = WRITE_DUE;
    }
}

/* How many writes are still due. */
static uint32_t receive_batch(struct key_loader *loader) {
    struct batch *batch = &loader->flying;
    uint32_t due = 0;
    for (uint32_t i = 0; i < batch->writes.count; i++) {
        if (batch->writes.items[i].state == WRITE_DUE && batch->writes.items[i].is_sent)
            batch->writes.items[i].state = receive(loader, &batch->writes.items[i]);
    }
    for (uint32_t i = 0; i < batch->writes.count; i++) {
        if (batch->writes.items[i].state == WRITE_DUE) {
            repeat_successors(batch, i);
            due++;
        }
    }
    return due;
}

static bool complete_batch(struct key_loader *loader) {
    struct batch *batch = &loader->flying;
    struct retry retry = {0};
    for (uint32_t due, fewest = UINT32_MAX; (due = receive_batch(loader)) > 0;) {
        if (due < fewest) {
            fewest = due;
            retry = (struct retry){0};
        }
        loader->has_failed = !DRIVE(retry_after(tool, &retry, loader->problem.sentence));
        if (loader->has_failed)
            return transfer_say("%s", loader->problem.sentence);
        send_batch(loader);
    }
    uint64_t written = 0;
    for (uint32_t i = 0; i < batch->writes.count; i++)
        written += batch->writes.items[i].state == WRITE_DONE;
    transfer_advance(loader->progress, written);
    buffer_clear(&batch->text);
    batch->writes.count = batch->commands = 0;
    return true;
}

static bool swap_batches(struct key_loader *loader) {
    if (!complete_batch(loader))
        return false;
    struct batch empty = loader->flying;
    loader->flying = loader->filling;
    loader->filling = empty;
    send_batch(loader);
    return true;
}

/* --- what callers ask ------------------------------------------------------------------------- */

static const struct keyspace_config *keyspace_for(const struct key_loader *loader,
                                                  struct bytes key) {
    const struct map_contents *map = cluster_map_contents(loader->links->client.map);
    uint32_t count;
    const struct keyspace_config *keyspaces = map_target_keyspaces(map, &count);
    return map_keyspace_at(keyspaces, count,
                           key_scope_of((struct key_name){key, loader->database}));
}

static bool end_write(struct key_loader *loader, struct write write) {
    struct batch *batch = &loader->filling;
    write.database = loader->database;
    *LIST_ADD(&batch->writes) = write;
    batch->commands += write.commands;
    return (batch->commands < BATCH_COMMANDS && batch->text.size < BATCH_BYTES &&
            !write.asks_first) ||
           swap_batches(loader);
}

/* For a key that has no write with NX. False after a message. */
static bool prepare_to_ask(struct key_loader *loader, bool asks_first) {
    return !asks_first || loader->filling.writes.count == 0 || swap_batches(loader);
}

static bool offers_set_nx(const struct key_loader *loader, struct bytes key) {
    const struct keyspace_config *keyspace = keyspace_for(loader, key);
    return keyspace->linearizable || keyspace_allows_best_effort(keyspace);
}

bool key_loader_put(struct key_loader *loader, struct bytes key, const struct bytes *values,
                    const uint64_t *deadlines, uint32_t count) {
    if (count > 1 && keyspace_for(loader, key)->linearizable) {
        transfer_name_key(loader->progress, NAMED_ONE_LOADED, key, "its keyspace is linearizable");
        values += count - 1;
        deadlines += count - 1;
        count = 1;
    }
    bool if_absent = loader->keeps_existing && count == 1 && offers_set_nx(loader, key);
    bool asks_first = loader->keeps_existing && !if_absent;
    if (!prepare_to_ask(loader, asks_first))
        return false;
    struct batch *batch = &loader->filling;
    struct write write = {.from = batch->text.size,
                          .key_size = key.size,
                          .commands = count,
                          .asks_first = asks_first && key.size <= loader->key_bytes_max};
    for (uint32_t i = 0; i < count; i++) {
        bool replaces = i == 0 && (count == 1 || !asks_first);
        resp_put_array(&batch->text,
                       (replaces ? 3u : 4u) + (deadlines[i] != 0 ? 2u : 0u) + if_absent);
        resp_put_text(&batch->text, replaces ? "SET" : "DSET");
        resp_put_bulk(&batch->text, key);
        write.key_from = batch->text.size - key.size - 2;
        if (!replaces)
            resp_put_text(&batch->text, ""); /* the empty context supersedes nothing */
        resp_put_bulk(&batch->text, values[i]);
        if (deadlines[i] != 0)
            transfer_put_deadline(&batch->text, deadlines[i]);
        if (if_absent)
            resp_put_text(&batch->text, "NX");
    }
    write.size = batch->text.size - write.from;
    write.is_large = key.size > loader->key_bytes_max ||
                     (count == 1 && values[0].size > loader->value_bytes_max);
    return end_write(loader, write);
}

bool key_loader_offers_collections(const struct cluster_map *map,
                                   const struct keyspace_config *keyspace) {
    return keyspace->linearizable || (cluster_map_protocol(map) >= PROTOCOL_DEFAULTS &&
                                      keyspace_allows_best_effort(keyspace));
}

bool key_loader_takes_collection(struct key_loader *loader, struct bytes key, enum value_type type,
                                 uint64_t fields) {
    char detail[DETAIL_SIZE];
    if (!key_loader_offers_collections(loader->links->client.map, keyspace_for(loader, key))) {
        if (!loader->has_told_of_keyspaces)
            (void)transfer_say("hashes, sets and sorted sets " KEY_LOADER_COLLECTIONS_NEED);
        loader->has_told_of_keyspaces = true;
        transfer_name_key(loader->progress, NAMED_OTHER_TYPE, key, value_type_name(type));
        return false;
    }
    if (fields <= COLLECTION_FIELDS_MAX)
        return true;
    (void)snprintf(detail, sizeof detail, "%" PRIu64 " fields, the most is %d", fields,
                   COLLECTION_FIELDS_MAX);
    transfer_name_key(loader->progress, NAMED_TOO_LARGE, key, detail);
    return false;
}

/* The cluster would refuse only the HSET, and carry out the DEL before it. */
static bool fits(struct key_loader *loader, struct bytes key, const struct collection *collection) {
    char detail[DETAIL_SIZE];
    struct buffer encoded = {0};
    collection_encode(collection, &encoded);
    size_t size = encoded.size;
    buffer_deinit(&encoded);
    if (size <= loader->value_bytes_max)
        return true;
    (void)snprintf(detail, sizeof detail, "%zu bytes, limits.value is %" PRIu64, size,
                   loader->value_bytes_max);
    transfer_name_key(loader->progress, NAMED_TOO_LARGE, key, detail);
    return false;
}

static void put_word(struct buffer *text, const char *command) {
    resp_put_array(text, 1);
    resp_put_text(text, command);
}

bool key_loader_put_collection(struct key_loader *loader, struct bytes key,
                               const struct collection *collection, uint64_t deadline) {
    if (!key_loader_takes_collection(loader, key, collection->type, collection->count) ||
        !fits(loader, key, collection))
        return true;
    /* Only a linearizable key can be watched, and its cluster may run no scripts. */
    bool by_script = loader->keeps_existing && !keyspace_for(loader, key)->linearizable;
    bool asks_first = loader->keeps_existing && !by_script && key.size <= loader->key_bytes_max;
    if (!prepare_to_ask(loader, asks_first))
        return false;
    struct buffer *text = &loader->filling.text;
    struct write write = {.from = text->size,
                          .key_size = key.size,
                          .is_large = key.size > loader->key_bytes_max,
                          .asks_first = asks_first,
                          .is_watched = asks_first};
    if (by_script) {
        write.commands = 1;
        transfer_put_new_collection(text, key, collection, deadline);
    } else {
        put_word(text, "MULTI");
        write.commands = 2 + transfer_put_collection(text, key, collection, deadline);
        put_word(text, "EXEC");
    }
    /* Behind the commands, where it is not sent. */
    write.size = text->size - write.from;
    write.key_from = text->size;
    buffer_append(text, key);
    return end_write(loader, write);
}

/* False when the key is left out. */
static bool select_for(struct key_loader *loader, const struct backup_key *key,
                       struct bytes *name) {
    struct key_name parts = full_key_split(key->key);
    char detail[DETAIL_SIZE];
    *name = parts.name;
    if (key_loader_select(loader, parts.database))
        return true;
    (void)snprintf(detail, sizeof detail, "database %u", parts.database);
    transfer_name_key(loader->progress, NAMED_OTHER_DATABASE, parts.name, detail);
    return false;
}

bool key_loader_restore(struct key_loader *loader, const struct backup_key *key) {
    struct bytes name;
    if (!select_for(loader, key, &name))
        return true;
    if (key->type == VALUE_STRING)
        return key_loader_put(loader, name, key->values, key->deadlines, key->value_count);
    struct collection collection = {0};
    collection_decode(&collection, key->type, key->values[0]);
    bool is_done = key_loader_put_collection(loader, name, &collection, key->deadlines[0]);
    LIST_DEINIT(&collection);
    return is_done;
}

bool key_loader_finish(struct key_loader *loader) {
    if (loader->has_failed || !swap_batches(loader) || !complete_batch(loader))
        return false;
    for (uint32_t i = 0; i < loader->links->count; i++)
        freeReplyObject(client_ask(&loader->links->items[i].node, "DPROBE DISK"));
    return true;
}
