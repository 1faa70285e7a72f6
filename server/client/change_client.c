#include "server/client/change_client.h"

#include "server/client/at_once.h"
#include "server/log/notes.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

enum {
    DMAP_SECONDS = 15, /* a node gives a proposal up after ten */
    ROUNDS = 20,       /* over all members, before it is sure that none answers */
    EDITS = 30,
    PROPOSE_MILLISECONDS = 25000,
    PAUSE_MILLISECONDS = 300,
};

uint64_t change_milliseconds_now(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}

static void say(struct change_client *client, const char *sentence) {
    snprintf(client->node.problem.sentence, sizeof client->node.problem.sentence, "%s", sentence);
}

static void take_sentence(struct change_client *client, const struct buffer *problem) {
    snprintf(client->node.problem.sentence, sizeof client->node.problem.sentence, "%.*s",
             (int)problem->size, (const char *)problem->data);
}

void change_client_close(struct change_client *client) {
    client_close(&client->node);
    cluster_map_destroy(client->map);
    client->map = NULL;
}

/* --- reading ---------------------------------------------------------------------------------- */

/* False when the node has none, or an older one than is known. */
static bool take_map(struct change_client *client) {
    redisReply *reply = client_ask(&client->node, "DMAP");
    if (reply == NULL)
        return false;
    struct buffer problem = {0};
    struct bytes bytes = bytes_of(reply->str, reply->len);
    client->is_outdated |= cluster_map_is_too_new(bytes, "the cluster", &problem);
    struct cluster_map *map = problem.size > 0 ? NULL : cluster_map_decode(bytes, &problem);
    freeReplyObject(reply);
    if (map == NULL) {
        take_sentence(client, &problem);
        buffer_deinit(&problem);
        return false;
    }
    if (client->map != NULL &&
        cluster_map_contents(map)->version < cluster_map_contents(client->map)->version) {
        say(client, "the nodes that answer have yet to hear of the last change");
        cluster_map_destroy(map);
        return false;
    }
    cluster_map_destroy(client->map);
    client->map = map;
    return true;
}

static bool ask_at(struct change_client *client, const char *address, const char *server_name) {
    const struct client_options options = {
        .address = address, .answer_seconds = DMAP_SECONDS, .server_name = server_name};
    return client_open(&client->node, &options) && take_map(client);
}

static bool ask_members(struct change_client *client) {
    const struct map_contents *map = cluster_map_contents(client->map);
    for (uint32_t i = 0; i < map->member_count && !client->is_outdated; i++) {
        char address[MAP_TEXT_MAX + 1];
        snprintf(address, sizeof address, "%.*s", (int)map->members[i].client_address.size,
                 (const char *)map->members[i].client_address.data);
        if (address[0] != 0 && ask_at(client, address, NULL))
            return true;
    }
    return false;
}

bool change_client_read(struct change_client *client) {
    if (take_map(client))
        return true;
    for (int round = 0; round < ROUNDS && !client->is_outdated; round++) {
        for (uint32_t i = 0; i < client->access->count && !client->is_outdated; i++) {
            if (ask_at(client, client->access->addresses[i], client->access->server_name))
                return true;
        }
        if (client->map == NULL)
            return false;
        if (ask_members(client))
            return true;
        poll(NULL, 0, PAUSE_MILLISECONDS);
    }
    return false;
}

/* --- changing --------------------------------------------------------------------------------- */

enum outcome { MADE, OVERTAKEN, FAILED };

static const char NO_MAJORITY[] =
    "too few nodes can vote on a change, so nothing has changed: start those that are down "
    "(`dunlin cluster status` shows them). A node with a new disk has no vote until the others "
    "agree. When most nodes or their disks are lost for good, `dunlin cluster give-up [NAME ...] "
    "--force` is the last resort";
static const char NOT_ALL[] = "--force needs every node that is not given up, and they do not all "
                              "reach one another: nothing has changed";

/* What the node answers does not tell everything: it may end, or be in doubt. The next map does. So
 * the same proposal is sent until there is a newer map, and that does no harm. */
static enum outcome propose(struct change_client *client, const struct cluster_map *next) {
    uint64_t version = cluster_map_contents(client->map)->version;
    struct bytes bytes = cluster_map_bytes(next);
    uint64_t until = change_milliseconds_now() + PROPOSE_MILLISECONDS;
    while (change_milliseconds_now() < until) {
        if (client->node.connection != NULL)
            client->node.problem = (struct client_problem){0};
        freeReplyObject(client_ask(&client->node, "DMAP PROPOSE %b", bytes.data, bytes.size));
        struct client_problem problem = client->node.problem;
        if (!change_client_read(client))
            return FAILED;
        if (cluster_map_stems_from(client->map, cluster_map_digest(next)))
            return MADE;
        if (cluster_map_contents(client->map)->version > version)
            return OVERTAKEN;
        client->node.problem = problem;
        if (client_is_refused(&client->node, "UNAVAILABLE")) {
            say(client, cluster_map_is_forced(client->map, next) ? NOT_ALL : NO_MAJORITY);
            return FAILED;
        }
        poll(NULL, 0, PAUSE_MILLISECONDS);
    }
    return FAILED;
}

bool change_client_edit(struct change_client *client, change_edit *edit, const void *wanted) {
    enum outcome outcome = OVERTAKEN;
    for (int i = 0; i < EDITS && outcome == OVERTAKEN; i++) {
        struct buffer problem = {0};
        struct cluster_map *next = edit(client->map, wanted, &problem);
        if (next == NULL) {
            bool is_done = problem.size == 0;
            take_sentence(client, &problem);
            buffer_deinit(&problem);
            return is_done;
        }
        outcome = propose(client, next);
        cluster_map_destroy(next);
        buffer_deinit(&problem);
        if (outcome == OVERTAKEN)
            note_report(NOTE_INFO, "another change came first; this one is made anew after it");
    }
    if (outcome == OVERTAKEN)
        say(client, "other changes come first again and again: try again later");
    return outcome == MADE;
}

redisReply *change_member_ask(const struct map_member *member, const char *command) {
    enum { INFO_SECONDS = 2 };
    char address[MAP_TEXT_MAX + 1];
    if (member->client_address.size == 0)
        return NULL;
    snprintf(address, sizeof address, "%.*s", (int)member->client_address.size,
             (const char *)member->client_address.data);
    const struct client_options options = {.address = address, .answer_seconds = INFO_SECONDS};
    return client_ask_once(&options, NULL, command);
}

struct survey {
    const struct map_member *const *members;
    const char *command;
    redisReply **replies;
};

static void ask_one(void *context, uint32_t index) {
    const struct survey *survey = context;
    const struct map_member *member = survey->members[index];
    survey->replies[index] = member == NULL ? NULL : change_member_ask(member, survey->command);
}

void change_members_ask(const struct map_member *const *members, uint32_t count,
                        const char *command, redisReply **replies) {
    at_once(count, ask_one, &(struct survey){members, command, replies});
}

bool change_member_has_said(const struct map_member *member, const redisReply *info) {
    char name[MAP_NAME_MAX + 2];
    return info != NULL && info_text(info, "node_name", name, sizeof name) &&
           bytes_equal(bytes_of_text(name), member->name);
}

bool change_member_answers(const struct map_member *member) {
    redisReply *info = change_member_ask(member, "INFO");
    bool answers = change_member_has_said(member, info);
    freeReplyObject(info);
    return answers;
}
