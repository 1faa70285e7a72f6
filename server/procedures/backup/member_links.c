#include "server/procedures/backup/member_links.h"

#include "engine/base/memory.h"
#include "engine/cluster/peer_message.h"

#include <stdio.h>
#include <stdlib.h>

/* A flush before a backup, or a write behind a busy disk, can take long. */
enum { MEMBER_ANSWER_SECONDS = 120 };

static void copy_text(char *to, size_t room, struct bytes text) {
    (void)snprintf(to, room, "%.*s", (int)text.size, text.size > 0 ? (const char *)text.data : "");
}

void member_link_close(struct member_link *link) {
    client_close(&link->node);
    node_info_deinit(&link->info);
    freeReplyObject(link->redis_info);
    link->redis_info = NULL;
}

bool member_link_say_problem(const struct tool *tool, const struct member_link *link) {
    return tool_say(tool, "%s: %s", link->name, link->node.problem.sentence);
}

/* --- connecting ------------------------------------------------------------------------------- */

/* Beyond its limit on clients, a node runs most commands only after an admin command. */
static bool dial(struct tool *tool, struct member_link *link) {
    const struct client_options options = {.address = link->address,
                                           .answer_seconds = ANSWER_SECONDS * 5};
    STEPS() {
        member_link_close(link);
        AWAIT(tool_connect(tool, &link->node, &options));
        AWAIT(node_info_take(&link->info, tool_ask(tool, &link->node, "INFO")));
        if (link->info.reply == NULL) {
            member_link_close(link);
            return false;
        }
        link->node.answer_seconds = MEMBER_ANSWER_SECONDS;
        if (link->info.connected_clients.number > link->info.maxclients.number)
            AWAIT(freeReplyObject(tool_ask(tool, &link->node, "DADDRESS")));
    }
    return link->node.link != NULL;
}

bool member_links_connect(struct tool *tool, const struct member_links *links,
                          struct member_link *link) {
    bool answers;
    STEPS() {
        if (link->node.link != NULL)
            return true;
        if (link->address[0] == 0)
            return client_fail(&link->node,
                               "its client address is not known: give it with another --address");
        AWAIT(answers = dial(tool, link));
    }
    if (!answers)
        return false;
    const char *name = info_word(link->info.node_name), *id = info_word(link->info.cluster_id);
    bool is_foreign = id[0] != 0 && links->cluster_id[0] != 0 && strcmp(id, links->cluster_id) != 0;
    if (strcmp(name, link->name) == 0 && !is_foreign)
        return true;
    (void)snprintf(link->node.problem.sentence, sizeof link->node.problem.sentence,
                   "%s answers at %s: give this member's address with another --address",
                   is_foreign ? "another cluster" : "another node", link->address);
    member_link_close(link);
    return false;
}

static void connect_unless_absent(struct tool *tool, void *context, uint32_t index) {
    struct member_links *links = context;
    if (!links->items[index].is_absent)
        (void)member_links_connect(tool, links, &links->items[index]);
}

void member_links_connect_any(struct tool *tool, struct member_links *links) {
    tool_run_jobs(tool, links->count, connect_unless_absent, links);
}

bool member_links_connect_all(struct tool *tool, struct member_links *links) {
    STEPS() {
        AWAIT(member_links_connect_any(tool, links));
    }
    bool all_answer = true;
    for (uint32_t i = 0; i < links->count; i++) {
        if (!links->items[i].is_absent && links->items[i].node.link == NULL)
            all_answer = member_link_say_problem(tool, &links->items[i]);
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
static void take_present_addresses(struct tool *tool, struct member_links *links) {
    redisReply *rows;
    VOID_STEPS() {
        AWAIT(rows = tool_ask(tool, &links->client.node, "DADDRESS"));
    }
    for (size_t i = 0; rows != NULL && i < rows->elements; i++) {
        const redisReply *row = rows->element[i];
        if (row->elements >= 3)
            set_address(links, reply_bytes(row->element[0]), reply_bytes(row->element[2]));
    }
    freeReplyObject(rows);
}

static void dial_given(struct tool *tool, void *context, uint32_t index) {
    struct member_link *given = context;
    (void)dial(tool, &given[index]);
}

/* An address that the operator gave may lead through a tunnel or a mapped port. */
static void take_given_address(struct member_links *links, struct member_link *given) {
    if (given->info.reply == NULL)
        return;
    copy_text(given->name, sizeof given->name, bytes_of_text(info_word(given->info.node_name)));
    if (links->cluster_id[0] == 0)
        copy_text(links->cluster_id, sizeof links->cluster_id,
                  bytes_of_text(info_word(given->info.cluster_id)));
    set_address(links, bytes_of_text(given->name), bytes_of_text(given->address));
}

/* The first of these that is connected gives its connection to the reader of the map, which would
 * otherwise wait for each silent node in turn. */
static bool lend_connection(struct member_links *links, struct member_link *from, uint32_t count) {
    for (struct member_link *link = from; link < from + count; link++) {
        if (link->node.link == NULL)
            continue;
        client_close(&links->client.node);
        links->client.node = link->node;
        link->node.link = NULL;
        return true;
    }
    return false;
}

static bool read_map(struct tool *tool, struct member_links *links, struct member_link *given,
                     uint32_t count) {
    bool has_map;
    STEPS() {
        if (!lend_connection(links, given, count) &&
            !lend_connection(links, links->items, links->count) && count > 0)
            return tool_say(tool, "%s", given[count - 1].node.problem.sentence);
        AWAIT(has_map = change_client_read(tool, &links->client));
    }
    return has_map || tool_say(tool, "%s", links->client.node.problem.sentence);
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
}

bool member_links_open(struct tool *tool, struct member_links *links,
                       const struct cluster_access *access) {
    bool has_map;
    STEPS() {
        *links = (struct member_links){.client = {.access = access}};
        AWAIT(has_map = member_links_reopen(tool, links));
    }
    return has_map;
}

bool member_links_reopen(struct tool *tool, struct member_links *links) {
    const struct cluster_access *access = links->client.access;
    STEPS(struct member_link given[CLUSTER_ADDRESSES_MAX]; bool has_map;) {
        for (uint32_t i = 0; i < access->count; i++)
            copy_text(my->given[i].address, sizeof my->given[i].address,
                      bytes_of_text(access->addresses[i]));
        AWAIT(tool_run_jobs(tool, access->count, dial_given, my->given));
        AWAIT(my->has_map = read_map(tool, links, my->given, access->count));
        if (my->has_map) {
            list_members(links);
            AWAIT(take_present_addresses(tool, links));
        }
    }
    for (uint32_t i = 0; i < access->count; i++) {
        take_given_address(links, &my->given[i]);
        member_link_close(&my->given[i]);
    }
    return my->has_map;
}

void member_links_close(struct member_links *links) {
    close_members(links);
    change_client_close(&links->client);
    *links = (struct member_links){0};
}

uint64_t member_links_count_keys(const struct member_links *links) {
    uint64_t sum = 0;
    for (uint32_t i = 0; i < links->count; i++) {
        const char *keys = info_word(links->items[i].info.db0);
        if (strncmp(keys, "keys=", 5) == 0)
            sum += strtoull(keys + 5, NULL, 10);
    }
    return sum;
}
