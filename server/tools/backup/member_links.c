#include "server/tools/backup/member_links.h"

#include "engine/base/memory.h"
#include "engine/cluster/peer_message.h"
#include "server/tools/backup/transfer.h"

#include <stdio.h>
#include <stdlib.h>

/* A flush before a backup, or a write behind a busy disk, can take long. */
enum { MEMBER_ANSWER_SECONDS = 120 };

static void copy_text(char *to, size_t room, struct bytes text) {
    (void)snprintf(to, room, "%.*s", (int)text.size, text.size > 0 ? (const char *)text.data : "");
}

bool member_links_have_expiry(const struct member_links *links) {
    return cluster_map_protocol(links->client.map) >= PROTOCOL_TYPES;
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
    return true;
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

bool member_links_connect_all(struct member_links *links) {
    bool all_answer = true;
    for (uint32_t i = 0; i < links->count; i++) {
        if (!links->items[i].is_absent && !member_links_connect(links, &links->items[i]))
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

/* Addresses may have been corrected since the map was made. Older releases have no DADDRESS. */
static void take_present_addresses(struct member_links *links) {
    redisReply *rows = client_ask(&links->client.node, "DADDRESS");
    for (size_t i = 0; rows != NULL && i < rows->elements; i++) {
        const redisReply *row = rows->element[i];
        if (row->elements >= 3)
            set_address(links, reply_bytes(row->element[0]), reply_bytes(row->element[2]));
    }
    freeReplyObject(rows);
}

/* An address that the operator gave may lead through a tunnel or a mapped port. */
static void take_given_address(struct member_links *links, const char *address) {
    struct member_link given = {0};
    copy_text(given.address, sizeof given.address, bytes_of_text(address));
    if (!dial(&given))
        return;
    (void)info_text(given.info, "node_name", given.name, sizeof given.name);
    if (links->cluster_id[0] == 0)
        (void)info_text(given.info, "cluster_id", links->cluster_id, sizeof links->cluster_id);
    set_address(links, bytes_of_text(given.name), bytes_of_text(address));
    member_link_close(&given);
}

static void close_members(struct member_links *links) {
    for (uint32_t i = 0; i < links->count; i++)
        member_link_close(&links->items[i]);
    memory_release(links->items);
    links->items = NULL;
    links->count = 0;
}

bool member_links_open(struct member_links *links, const struct cluster_access *access) {
    *links = (struct member_links){.client = {.access = access}};
    return member_links_reopen(links);
}

bool member_links_reopen(struct member_links *links) {
    const struct cluster_access *access = links->client.access;
    close_members(links);
    if (!change_client_read(&links->client))
        return transfer_say("%s", links->client.node.problem.sentence);
    const struct map_contents *map = cluster_map_contents(links->client.map);
    links->count = map->member_count;
    links->items = memory_allocate_zeroed(links->count, sizeof *links->items);
    for (uint32_t i = 0; i < links->count; i++) {
        struct member_link *link = &links->items[i];
        copy_text(link->name, sizeof link->name, map->members[i].name);
        copy_text(link->address, sizeof link->address, map->members[i].client_address);
        link->is_absent = map_member_is_absent(&map->members[i]);
    }
    take_present_addresses(links);
    for (uint32_t i = 0; i < access->count; i++)
        take_given_address(links, access->addresses[i]);
    return true;
}

void member_links_close(struct member_links *links) {
    close_members(links);
    change_client_close(&links->client);
    *links = (struct member_links){0};
}

uint64_t member_links_sum(const struct member_links *links, const char *figure) {
    uint64_t sum = 0;
    for (uint32_t i = 0; i < links->count; i++) {
        if (links->items[i].info != NULL)
            sum += info_number(links->items[i].info, figure);
    }
    return sum;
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
