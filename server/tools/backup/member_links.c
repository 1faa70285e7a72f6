#include "server/tools/backup/member_links.h"

#include "engine/base/memory.h"
#include "engine/cluster/peer_message.h"
#include "server/client/at_once.h"
#include "server/client/socket_driver.h"
#include "server/tools/backup/transfer.h"

#include <stdio.h>
#include <stdlib.h>

/* A flush before a backup, or a write behind a busy disk, can take long. */
enum { MEMBER_ANSWER_SECONDS = 120 };

static void copy_text(char *to, size_t room, struct bytes text) {
    (void)snprintf(to, room, "%.*s", (int)text.size, text.size > 0 ? (const char *)text.data : "");
}

void member_link_close(struct member_link *link) {
    client_close(&link->node);
    freeReplyObject(link->info);
    link->info = NULL;
}

bool member_link_complain(const struct member_link *link) {
    return transfer_say("%s: %s", link->name, link->node.problem.sentence);
}

/* --- connecting ------------------------------------------------------------------------------- */

static bool dial(struct member_link *link) {
    const struct client_options options = {.address = link->address,
                                           .answer_seconds = ANSWER_SECONDS * 5};
    member_link_close(link);
    client_open(&link->node, &options);
    link->info = client_ask(&link->node, "INFO");
    if (link->info == NULL) {
        member_link_close(link);
        return false;
    }
    (void)redisSetTimeout(link->node.connection, (struct timeval){.tv_sec = MEMBER_ANSWER_SECONDS});
    bool is_full =
        info_number(link->info, "connected_clients") > info_number(link->info, "maxclients");
    return !is_full || client_claim_reserve(&link->node);
}

bool member_links_connect(const struct member_links *links, struct member_link *link) {
    if (link->node.connection != NULL)
        return true;
    if (link->address[0] == 0) {
        (void)snprintf(link->node.problem.sentence, sizeof link->node.problem.sentence,
                       "its client address is not known: give it with another --address");
        return false;
    }
    if (!dial(link))
        return false;
    char name[MAP_NAME_MAX + 1] = "", id[MEMBER_ID_TEXT_SIZE] = "";
    (void)info_text(link->info, "node_name", name, sizeof name);
    (void)info_text(link->info, "cluster_id", id, sizeof id);
    bool is_foreign = id[0] != 0 && links->cluster_id[0] != 0 && strcmp(id, links->cluster_id) != 0;
    if (strcmp(name, link->name) == 0 && !is_foreign)
        return true;
    (void)snprintf(link->node.problem.sentence, sizeof link->node.problem.sentence,
                   "%s answers at %s: give this member's address with another --address",
                   is_foreign ? "another cluster" : "another node", link->address);
    member_link_close(link);
    return false;
}

static void connect_unless_absent(void *context, uint32_t index) {
    struct member_links *links = context;
    if (!links->items[index].is_absent)
        (void)member_links_connect(links, &links->items[index]);
}

void member_links_connect_any(struct member_links *links) {
    at_once(links->count, connect_unless_absent, links);
}

bool member_links_connect_all(struct member_links *links) {
    bool all_answer = true;
    member_links_connect_any(links);
    for (uint32_t i = 0; i < links->count; i++) {
        if (!links->items[i].is_absent && links->items[i].node.connection == NULL)
            all_answer = member_link_complain(&links->items[i]);
    }
    return all_answer;
}

static void set_address(struct member_links *links, struct bytes name, struct bytes address) {
    for (uint32_t i = 0; i < links->count; i++) {
        if (bytes_equal(bytes_of_text(links->items[i].name), name))
            copy_text(links->items[i].address, sizeof links->items[i].address, address);
    }
}

/* Addresses may have been corrected since the map was made. */
static void take_present_addresses(struct member_links *links) {
    redisReply *rows = client_ask(&links->client.node, "DADDRESS");
    for (size_t i = 0; rows != NULL && i < rows->elements; i++) {
        const redisReply *row = rows->element[i];
        if (row->elements >= 3)
            set_address(links, reply_bytes(row->element[0]), reply_bytes(row->element[2]));
    }
    freeReplyObject(rows);
}

static void dial_given(void *context, uint32_t index) {
    struct member_link *given = context;
    (void)dial(&given[index]);
}

/* An address that the operator gave may lead through a tunnel or a mapped port. */
static void take_given_address(struct member_links *links, struct member_link *given) {
    if (given->info == NULL)
        return;
    (void)info_text(given->info, "node_name", given->name, sizeof given->name);
    if (links->cluster_id[0] == 0)
        (void)info_text(given->info, "cluster_id", links->cluster_id, sizeof links->cluster_id);
    set_address(links, bytes_of_text(given->name), bytes_of_text(given->address));
}

/* The first of these that is connected gives its connection to the reader of the map, which would
 * otherwise wait for each silent node in turn. */
static bool lend_connection(struct member_links *links, struct member_link *from, uint32_t count) {
    for (struct member_link *link = from; link < from + count; link++) {
        if (link->node.connection == NULL)
            continue;
        client_close(&links->client.node);
        links->client.node = link->node;
        link->node.connection = NULL;
        return true;
    }
    return false;
}

static bool read_map(struct member_links *links, struct member_link *given, uint32_t count) {
    bool any_answers =
        lend_connection(links, given, count) || lend_connection(links, links->items, links->count);
    if (!any_answers && count > 0)
        return transfer_say("%s", given[count - 1].node.problem.sentence);
    return DRIVE(change_client_read(tool, &links->client)) ||
           transfer_say("%s", links->client.node.problem.sentence);
}

static void close_members(struct member_links *links) {
    for (uint32_t i = 0; i < links->count; i++)
        member_link_close(&links->items[i]);
    memory_release(links->items);
    links->items = NULL;
    links->count = 0;
}

static void list_members(struct member_links *links) {
    const struct map_contents *map = cluster_map_contents(links->client.map);
    close_members(links);
    links->count = map->member_count;
    links->items = memory_allocate_zeroed(links->count, sizeof *links->items);
    for (uint32_t i = 0; i < links->count; i++) {
        struct member_link *link = &links->items[i];
        copy_text(link->name, sizeof link->name, map->members[i].name);
        copy_text(link->address, sizeof link->address, map->members[i].client_address);
        link->is_absent = map_member_is_absent(&map->members[i]);
    }
    take_present_addresses(links);
}

bool member_links_open(struct member_links *links, const struct cluster_access *access) {
    *links = (struct member_links){.client = {.access = access}};
    return member_links_reopen(links);
}

bool member_links_reopen(struct member_links *links) {
    const struct cluster_access *access = links->client.access;
    struct member_link given[CLUSTER_ADDRESSES_MAX] = {0};
    for (uint32_t i = 0; i < access->count; i++)
        copy_text(given[i].address, sizeof given[i].address, bytes_of_text(access->addresses[i]));
    at_once(access->count, dial_given, given);
    bool has_map = read_map(links, given, access->count);
    if (has_map)
        list_members(links);
    for (uint32_t i = 0; i < access->count; i++) {
        take_given_address(links, &given[i]);
        member_link_close(&given[i]);
    }
    return has_map;
}

void member_links_close(struct member_links *links) {
    close_members(links);
    change_client_close(&links->client);
    *links = (struct member_links){0};
}

uint64_t member_links_count_keys(const struct member_links *links) {
    uint64_t sum = 0;
    for (uint32_t i = 0; i < links->count; i++) {
        char keys[64];
        const redisReply *info = links->items[i].info;
        if (info != NULL && info_text(info, "db0", keys, sizeof keys) &&
            strncmp(keys, "keys=", 5) == 0)
            sum += strtoull(keys + 5, NULL, 10);
    }
    return sum;
}
