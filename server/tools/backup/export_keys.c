#include "server/tools/backup/export_keys.h"

#include "engine/base/list.h"
#include "engine/data/entry_key.h"
#include "engine/data/merkle.h"
#include "engine/data/slot.h"
#include "engine/redis/resp.h"
#include "server/client/socket_driver.h"
#include "server/plan/change_plan.h"
#include "server/procedures/backup/reported_loss.h"
#include "server/tools/backup/import_sources.h"

#include <inttypes.h>

enum { BATCH_KEYS = 512, TEXT_SIZE = 64 };

/* The keys of one member. */
struct listing {
    redisReply *page; /* null before the first */
    size_t next;
    struct buffer place; /* of the next key in the store's order; empty at the end */
};

struct wanted {
    size_t from, size; /* of the key in the batch */
    uint32_t member;   /* one that holds it */
    bool is_done;
};

struct export {
    struct member_links *links;
    FILE *stream;
    const char *name;
    struct transfer *progress;
    uint8_t file_database;    /* that the file has selected */
    struct listing *listings; /* by member */
    struct buffer keys, text;
    LIST_OF(struct wanted) batch;
    uint64_t stopped; /* linearizable keys that a loss of data keeps from being read */
};

/* --- writing ---------------------------------------------------------------------------------- */

static bool write_text(struct export *export) {
    return fwrite(export->text.data, 1, export->text.size, export->stream) == export->text.size ||
           transfer_say_errno(export->name);
}

static bool write_command(struct export *export, const char *name, const struct bytes *words,
                          uint32_t count, uint64_t deadline) {
    struct buffer *text = &export->text;
    buffer_clear(text);
    resp_put_array(text, 1 + count + (deadline != 0 ? 2u : 0u));
    resp_put_text(text, name);
    for (uint32_t i = 0; i < count; i++)
        resp_put_bulk(text, words[i]);
    if (deadline != 0)
        transfer_put_deadline(text, deadline);
    return write_text(export);
}

static bool write_echo(struct export *export, const char *text) {
    struct bytes word = bytes_of_text(text);
    return write_command(export, "ECHO", &word, 1, 0);
}

static bool write_select(struct export *export, uint8_t database) {
    char number[TEXT_SIZE];
    if (database == export->file_database)
        return true;
    export->file_database = database;
    (void)snprintf(number, sizeof number, "%u", database);
    struct bytes word = bytes_of_text(number);
    return write_command(export, "SELECT", &word, 1, 0);
}

/* `value` is one of DGET's. */
static bool write_key(struct export *export, struct key_name key, const redisReply *value,
                      uint64_t deadline) {
    transfer_advance(export->progress, 1);
    if (!write_select(export, key.database))
        return false;
    if (value->type == REDIS_REPLY_STRING)
        return write_command(export, "SET", (struct bytes[]){key.name, reply_bytes(value)}, 2,
                             deadline);
    struct collection collection = {0};
    bool is_known = reply_take_collection(value, &collection);
    buffer_clear(&export->text);
    if (is_known)
        (void)transfer_put_collection(&export->text, key.name, &collection, deadline);
    LIST_DEINIT(&collection);
    return is_known ? write_text(export) : transfer_say("unexpected value in a reply to DGET");
}

/* GET cannot show one value of the key. */
static bool is_beyond_get(const struct member_link *link) {
    return client_is_refused(&link->node, "SIBLINGS") ||
           client_is_refused(&link->node, "WRONGTYPE");
}

static bool is_stopped_by_loss(const struct member_link *link) {
    return client_is_refused(&link->node, "UNAVAILABLE") &&
           strstr(link->node.problem.sentence, "data was lost") != NULL;
}

static bool is_stopped_by_clock(const struct member_link *link) {
    return client_is_refused(&link->node, "UNAVAILABLE") &&
           strstr(link->node.problem.sentence, "this node's clock") != NULL;
}

/* A member whose clock stands alone lists the keys that it holds, but reads none. */
static uint32_t next_reader(const struct export *export, uint32_t member) {
    for (uint32_t i = 1; i < export->links->count; i++) {
        uint32_t other = (member + i) % export->links->count;
        const struct member_link *link = &export->links->items[other];
        if (!link->is_absent && !is_stopped_by_clock(link))
            return other;
    }
    return member;
}

/* --- values ----------------------------------------------------------------------------------- */

static redisReply *ask_patiently(struct export *export, struct member_link *link,
                                 const char *command, struct key_name word, const char *rest) {
    char format[TEXT_SIZE];
    (void)snprintf(format, sizeof format, "%s %%b%s", command, rest);
    struct retry retry = {0};
    redisReply *reply = NULL;
    do {
        if (DRIVE(member_links_connect(tool, export->links, link)) &&
            client_enter_database(&link->node, word.database))
            reply = client_ask(&link->node, format, word.name.data, word.name.size);
        client_leave_database(&link->node, word.database);
    } while (reply == NULL && !is_beyond_get(link) &&
             DRIVE(retry_after(tool, &retry, link->node.problem.sentence)));
    return reply;
}

/* Redis has one value per key: the one that GET shows, or else the last that DGET lists. */
static bool write_sibling(struct export *export, struct member_link *link, struct key_name key,
                          const redisReply *siblings, uint64_t deadline) {
    char detail[TEXT_SIZE];
    (void)snprintf(detail, sizeof detail, "%zu values", siblings->elements - 1);
    export->progress->database = key.database;
    transfer_name_key(export->progress, NAMED_SIBLINGS, key.name, detail);
    redisReply *winner = ask_patiently(export, link, "GET", key, "");
    if (winner == NULL && !is_beyond_get(link))
        return member_link_complain(link);
    const redisReply *value = winner != NULL ? winner : siblings->element[siblings->elements - 1];
    bool is_written = value->type == REDIS_REPLY_NIL || write_key(export, key, value, deadline);
    freeReplyObject(winner);
    return is_written;
}

static bool has_siblings(const redisReply *answer) {
    return answer->elements == 2 && answer->element[1]->elements > 2;
}

/* A key without a value was deleted, or has expired, since it was listed. */
static bool write_values(struct export *export, struct member_link *link, struct key_name key,
                         const redisReply *answer) {
    bool has_values = answer->elements == 2 && answer->element[1]->type == REDIS_REPLY_ARRAY;
    if (!has_values || answer->element[1]->elements == 0)
        return transfer_say("%s: unexpected reply to DGET", link->name);
    const redisReply *reply = answer->element[1]; /* the context and the values */
    long long told = answer->element[0]->integer;
    uint64_t deadline = told > 0 ? (uint64_t)told : 0;
    if (reply->elements > 2)
        return write_sibling(export, link, key, reply, deadline);
    return reply->elements == 1 || write_key(export, key, reply->element[1], deadline);
}

static struct key_name key_of(const struct export *export, const struct wanted *wanted) {
    return full_key_split_stored(export->keys.data[wanted->from - 1],
                                 bytes_of(export->keys.data + wanted->from, wanted->size));
}

/* Between two reads a connection is in database 0. After a SELECT that it refuses, a node refuses
 * the read too. */
/* One read gives values and deadline, so that no write comes between them. */
static void send_read(struct client *node, struct key_name key) {
    if (key.database != 0)
        (void)redisAppendCommand(node->connection, "SELECT %u", key.database);
    client_append(node, "DGET", key.name, "EXPIRY");
    if (key.database != 0)
        (void)redisAppendCommand(node->connection, "SELECT 0");
}

static redisReply *receive_read(struct client *node, struct key_name key) {
    if (key.database != 0)
        freeReplyObject(client_receive(node));
    redisReply *reply = client_receive(node);
    if (key.database != 0)
        freeReplyObject(client_receive(node));
    return reply;
}

/* The first pass takes the replies of the pipeline. What failed or has siblings needs further
 * requests, and waits for the second. */
static bool take_values(struct export *export, bool is_pipelined) {
    for (uint32_t i = 0; i < export->batch.count; i++) {
        struct wanted *wanted = &export->batch.items[i];
        if (wanted->is_done)
            continue;
        struct member_link *link = &export->links->items[wanted->member];
        struct key_name key = key_of(export, wanted);
        redisReply *reply = is_pipelined ? receive_read(&link->node, key)
                                         : ask_patiently(export, link, "DGET", key, " EXPIRY");
        if (reply == NULL && is_pipelined && is_stopped_by_clock(link))
            wanted->member = next_reader(export, wanted->member);
        if (reply == NULL && !is_pipelined && is_stopped_by_loss(link)) {
            export->stopped++;
            continue;
        }
        if (reply == NULL && !is_pipelined)
            return member_link_complain(link);
        wanted->is_done = reply != NULL && (!is_pipelined || !has_siblings(reply));
        bool has_failed = wanted->is_done && !write_values(export, link, key, reply);
        freeReplyObject(reply);
        if (has_failed)
            return false;
    }
    return true;
}

static bool export_batch(struct export *export) {
    for (uint32_t i = 0; i < export->batch.count; i++) {
        const struct wanted *wanted = &export->batch.items[i];
        struct client *node = &export->links->items[wanted->member].node;
        if (node->connection != NULL)
            send_read(node, key_of(export, wanted));
    }
    bool is_done = take_values(export, true) && take_values(export, false);
    export->batch.count = 0;
    buffer_clear(&export->keys);
    return is_done;
}

/* --- keys ------------------------------------------------------------------------------------- */

static bool advance(struct export *export, uint32_t member) {
    struct listing *listing = &export->listings[member];
    struct member_link *link = &export->links->items[member];
    buffer_clear(&listing->place);
    while (listing->page == NULL || listing->next == listing->page->element[1]->elements) {
        const char *cursor = listing->page == NULL ? "0" : listing->page->element[0]->str;
        if (link->is_absent || (listing->page != NULL && strcmp(cursor, "0") == 0))
            return true;
        redisReply *page =
            ask_patiently(export, link, "SCAN", (struct key_name){.name = bytes_of_text(cursor)},
                          " COUNT 1000 FULLKEYS");
        freeReplyObject(listing->page);
        *listing = (struct listing){.page = page, .place = listing->place};
        if (page == NULL)
            return member_link_complain(link);
        if (!reply_is_scan(page))
            return transfer_say("%s: unexpected reply to SCAN", link->name);
    }
    struct bytes key = reply_bytes(listing->page->element[1]->element[listing->next++]);
    uint32_t partitions = cluster_map_contents(export->links->client.map)->partition_count;
    entry_key_leaf_prefix(partition_of_slot(slot_of_key(key), partitions), merkle_leaf_of_key(key),
                          &listing->place);
    buffer_append(&listing->place, full_key_stored(key));
    return true;
}

/* The member whose next key comes first; links->count at the end. */
static uint32_t find_least(const struct export *export) {
    uint32_t count = export->links->count, least = count;
    for (uint32_t i = 0; i < count; i++) {
        struct bytes place = buffer_bytes(&export->listings[i].place);
        if (place.size > 0 &&
            (least == count ||
             bytes_compare(place, buffer_bytes(&export->listings[least].place)) < 0))
            least = i;
    }
    return least;
}

static bool export_all(struct export *export) {
    uint32_t count = export->links->count;
    for (uint32_t i = 0; i < count; i++) {
        if (!advance(export, i))
            return false;
    }
    for (uint32_t least; (least = find_least(export)) < count;) {
        struct bytes place = buffer_bytes(&export->listings[least].place);
        *LIST_ADD(&export->batch) =
            (struct wanted){.from = export->keys.size + ENTRY_LEAF_PREFIX_SIZE,
                            .size = place.size - ENTRY_LEAF_PREFIX_SIZE,
                            .member = least};
        buffer_append(&export->keys, place);
        /* From the end, because the least one lends `place`. */
        for (uint32_t i = count; i-- > least;) {
            if (bytes_equal(buffer_bytes(&export->listings[i].place), place) && !advance(export, i))
                return false;
        }
        if (export->batch.count == BATCH_KEYS && !export_batch(export))
            return false;
    }
    return export_batch(export);
}

/* A partition that moves may be gone from one member's list before it shows in another's. */
static bool is_at_rest(struct change_client *client, uint64_t version) {
    if (!DRIVE(change_client_read(tool, client)))
        return transfer_say("%s", client->node.problem.sentence);
    const struct map_contents *map = cluster_map_contents(client->map);
    bool has_moved = change_partitions_moving(map) > 0;
    for (uint32_t i = 0; i < map->partition_count; i++)
        has_moved = has_moved || map->partitions[i].since > version;
    return !has_moved || transfer_say("partitions are moving, so keys could be missed: export "
                                      "again after `dunlin cluster commit --wait`");
}

/* --- damage ----------------------------------------------------------------------------------- */

/* A member's list passes over keys that its disk has lost, and lacks those that it has yet to
 * fetch. The lists together are whole if every key has a replica that did neither. */
struct doubt {
    uint64_t damages_found;
    bool is_damaged, is_behind;
};

static void note_doubt(const struct member_link *link, struct doubt *doubt, bool is_first) {
    uint64_t found = link->info.damages_found.number;
    doubt->is_damaged |=
        link->info.damages.number > 0 || (!is_first && found != doubt->damages_found);
    doubt->is_behind |= link->info.partitions_not_held.number > 0;
    doubt->damages_found = found;
}

static bool note_doubts(struct member_links *links, struct doubt *doubts, bool is_first) {
    for (uint32_t i = 0; !is_first && i < links->count; i++)
        member_link_close(&links->items[i]); /* for a fresh INFO */
    if (!DRIVE(member_links_connect_all(tool, links)))
        return false;
    for (uint32_t i = 0; i < links->count; i++) {
        if (!links->items[i].is_absent)
            note_doubt(&links->items[i], &doubts[i], is_first);
    }
    return true;
}

/* A damaged one of the owners if none of them is beyond doubt, else MAP_MEMBER_NONE. */
static uint16_t damaged_owner(const struct map_owners *owners, const struct doubt *doubts) {
    uint16_t damaged = MAP_MEMBER_NONE;
    for (uint32_t i = 0; i < owners->count; i++) {
        const struct doubt *doubt = &doubts[owners->members[i]];
        if (doubt->is_damaged)
            damaged = owners->members[i];
        else if (!doubt->is_behind)
            return MAP_MEMBER_NONE;
    }
    return damaged;
}

static bool has_listed_all(const struct member_links *links, const struct doubt *doubts) {
    const struct map_contents *map = cluster_map_contents(links->client.map);
    if (map->member_count != links->count)
        return transfer_say("keys may be missing: the members have changed. Export again");
    for (uint32_t k = 0; k < map->keyspace_count; k++) {
        for (uint32_t i = 0; i < map->partition_count; i++) {
            struct map_owners owners =
                map_owners_of(&map->partitions[i].owners, &map->keyspaces[k]);
            uint16_t owner = damaged_owner(&owners, doubts);
            if (owner != MAP_MEMBER_NONE)
                return transfer_say("keys may be missing: the disk of %s has lost some, and no "
                                    "other replica is known to be sound. Export again when no "
                                    "member counts `damages` in INFO",
                                    links->items[owner].name);
        }
    }
    return true;
}

static bool export_and_judge(struct export *export) {
    struct member_links *links = export->links;
    struct doubt *doubts = memory_allocate_zeroed(links->count, sizeof *doubts);
    bool is_done = note_doubts(links, doubts, true);
    bool has_loss = is_done && DRIVE(reported_loss_find(tool, links)) > 0;
    is_done = is_done && export_all(export) && note_doubts(links, doubts, false);
    if (export->stopped > 0)
        (void)transfer_say("%" PRIu64 " linearizable keys cannot be read, and are left out. "
                           "`dunlin backup create` saves the copies that are left of them",
                           export->stopped);
    has_loss =
        is_done && (has_loss || export->stopped > 0 || DRIVE(reported_loss_find(tool, links)) > 0);
    is_done = is_done && (!has_loss || write_echo(export, EXPORT_HAS_LOSS));
    export->progress->lacks_keys = is_done && (!has_listed_all(links, doubts) || has_loss);
    memory_release(doubts);
    return is_done;
}

bool export_keys(struct member_links *links, FILE *stream, const char *name,
                 struct transfer *progress) {
    struct export export = {.links = links, .stream = stream, .name = name, .progress = progress};
    export.listings = memory_allocate_zeroed(links->count, sizeof *export.listings);
    uint64_t version = cluster_map_contents(links->client.map)->version;
    bool is_done = is_at_rest(&links->client, version) && write_echo(&export, EXPORT_BEGINS) &&
                   export_and_judge(&export) && is_at_rest(&links->client, version);
    char end[TEXT_SIZE];
    (void)snprintf(end, sizeof end, EXPORT_ENDS "%" PRIu64, progress->done);
    is_done = is_done && write_select(&export, 0) && write_echo(&export, end);
    for (uint32_t i = 0; i < links->count; i++) {
        freeReplyObject(export.listings[i].page);
        buffer_deinit(&export.listings[i].place);
    }
    memory_release(export.listings);
    buffer_deinit(&export.keys);
    buffer_deinit(&export.text);
    LIST_DEINIT(&export.batch);
    return is_done;
}
