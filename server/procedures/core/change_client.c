#include "server/procedures/core/change_client.h"

#include "engine/base/memory.h"

#include <stdio.h>
#include <string.h>

enum {
    DMAP_SECONDS = 15, /* a node gives a proposal up after ten */
    ROUNDS = 20,       /* over all members, before it is sure that none answers */
    EDITS = 30,
    PROPOSE_MILLISECONDS = 25000,
    PAUSE_MILLISECONDS = 300,
};

static void say(struct change_client *client, const char *sentence) {
    snprintf(client->node.problem.sentence, sizeof client->node.problem.sentence, "%s", sentence);
}

static void take_sentence(struct change_client *client, struct bytes problem) {
    snprintf(client->node.problem.sentence, sizeof client->node.problem.sentence, "%.*s",
             (int)problem.size, (const char *)problem.data);
}

void change_client_close(struct change_client *client) {
    client_close(&client->node);
    cluster_map_destroy(client->map);
    client->map = NULL;
}

/* --- reading ---------------------------------------------------------------------------------- */

/* False when the node has none, or an older one than is known. */
static bool take_map(struct tool *tool, struct change_client *client) {
    redisReply *reply;
    STEPS() {
        AWAIT(reply = tool_ask(tool, &client->node, "DMAP"));
    }
    if (reply == NULL)
        return false;
    struct buffer problem = {0};
    struct bytes bytes = bytes_of(reply->str, reply->len);
    client->is_outdated |= cluster_map_is_too_new(bytes, "the cluster", &problem);
    struct cluster_map *map = problem.size > 0 ? NULL : cluster_map_decode(bytes, &problem);
    freeReplyObject(reply);
    if (map == NULL) {
        take_sentence(client, buffer_bytes(&problem));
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

static bool ask_at(struct tool *tool, struct change_client *client, const char *address,
                   const char *server_name) {
    const struct client_options options = {
        .address = address, .answer_seconds = DMAP_SECONDS, .server_name = server_name};
    bool has_map;
    STEPS() {
        AWAIT(tool_connect(tool, &client->node, &options));
        AWAIT(has_map = take_map(tool, client));
    }
    return has_map;
}

static void copy_address(const struct map_member *member, char address[MAP_TEXT_MAX + 1]) {
    snprintf(address, MAP_TEXT_MAX + 1, "%.*s", (int)member->client_address.size,
             (const char *)member->client_address.data);
}

static bool ask_members(struct tool *tool, struct change_client *client) {
    const struct map_contents *map = cluster_map_contents(client->map);
    bool has_map;
    STEPS(uint32_t i; char address[MAP_TEXT_MAX + 1];) {
        for (; my->i < map->member_count && !client->is_outdated; my->i++) {
            if (map->members[my->i].client_address.size == 0)
                continue;
            copy_address(&map->members[my->i], my->address);
            AWAIT(has_map = ask_at(tool, client, my->address, NULL));
            if (has_map)
                return true;
        }
    }
    return false;
}

bool change_client_read(struct tool *tool, struct change_client *client) {
    const struct cluster_access *access = client->access;
    bool has_map;
    STEPS(uint32_t round, i;) {
        AWAIT(has_map = take_map(tool, client));
        if (has_map)
            return true;
        for (; my->round < ROUNDS && !client->is_outdated; my->round++) {
            for (my->i = 0; my->i < access->count && !client->is_outdated; my->i++) {
                AWAIT(has_map =
                          ask_at(tool, client, access->addresses[my->i], access->server_name));
                if (has_map)
                    return true;
            }
            if (client->map == NULL)
                return false;
            AWAIT(has_map = ask_members(tool, client));
            if (has_map)
                return true;
            AWAIT(tool_pause(tool, PAUSE_MILLISECONDS));
        }
    }
    return false;
}

/* --- changing --------------------------------------------------------------------------------- */

enum change_outcome { CHANGE_FAILED, CHANGE_MADE, CHANGE_OVERTAKEN };

static const char NO_MAJORITY[] =
    "too few nodes can vote on a change, so nothing has changed: start those that are down "
    "(`dunlin cluster status` shows them). A node with a new disk has no vote until the others "
    "agree. When most nodes or their disks are lost for good, `dunlin cluster give-up [NAME ...] "
    "--force` is the last resort";
static const char NOT_ALL[] = "--force needs every node that is not given up, and they do not all "
                              "reach one another: nothing has changed";

/* What the node answers does not tell everything: it may end, or be in doubt. The next map does. So
 * the same proposal is sent until there is a newer map, and that does no harm. */
static enum change_outcome propose(struct tool *tool, struct change_client *client,
                                   const struct cluster_map *next) {
    struct bytes bytes = cluster_map_bytes(next);
    bool has_map;
    STEPS(uint64_t version, until; struct client_problem problem;) {
        my->version = cluster_map_contents(client->map)->version;
        my->until = tool->now + PROPOSE_MILLISECONDS;
        while (tool->now < my->until) {
            if (client->node.link != NULL)
                client->node.problem = (struct client_problem){0};
            AWAIT(freeReplyObject(
                tool_ask(tool, &client->node, "DMAP PROPOSE %b", bytes.data, bytes.size)));
            my->problem = client->node.problem;
            AWAIT(has_map = change_client_read(tool, client));
            if (!has_map)
                return CHANGE_FAILED;
            if (cluster_map_stems_from(client->map, cluster_map_digest(next)))
                return CHANGE_MADE;
            if (cluster_map_contents(client->map)->version > my->version)
                return CHANGE_OVERTAKEN;
            client->node.problem = my->problem;
            if (client_is_refused(&client->node, "UNAVAILABLE")) {
                say(client, cluster_map_is_forced(client->map, next) ? NOT_ALL : NO_MAJORITY);
                return CHANGE_FAILED;
            }
            AWAIT(tool_pause(tool, PAUSE_MILLISECONDS));
        }
    }
    return CHANGE_FAILED;
}

/* `next` and `problem` are what an edit has made of the client's map. */
static enum change_outcome offer(struct tool *tool, struct change_client *client,
                                 const struct cluster_map *next, struct bytes problem) {
    if (next != NULL)
        return propose(tool, client, next);
    take_sentence(client, problem);
    return problem.size == 0 ? CHANGE_MADE : CHANGE_FAILED;
}

bool change_client_edit_waiting(struct tool *tool, struct change_client *client,
                                change_waiting_edit *edit, const void *wanted) {
    enum change_outcome outcome;
    STEPS(uint32_t round; struct cluster_map * next; struct buffer problem;) {
        for (; my->round < EDITS; my->round++) {
            AWAIT(my->next = edit(tool, client->map, wanted, &my->problem));
            AWAIT(outcome = offer(tool, client, my->next, buffer_bytes(&my->problem)));
            cluster_map_destroy(my->next);
            buffer_deinit(&my->problem);
            if (outcome != CHANGE_OVERTAKEN)
                return outcome == CHANGE_MADE;
            tool_note(tool, "another change came first; this one is made anew after it");
        }
    }
    say(client, "other changes come first again and again: try again later");
    return false;
}

struct plain_edit {
    change_edit *edit;
    const void *wanted;
};

static struct cluster_map *edit_at_once(struct tool *, const struct cluster_map *map,
                                        const void *wanted, struct buffer *problem) {
    const struct plain_edit *plain = wanted;
    return plain->edit(map, plain->wanted, problem);
}

bool change_client_edit(struct tool *tool, struct change_client *client, change_edit *edit,
                        const void *wanted) {
    return change_client_edit_waiting(tool, client, edit_at_once,
                                      &(struct plain_edit){edit, wanted});
}

/* --- asking members --------------------------------------------------------------------------- */

redisReply *change_member_ask(struct tool *tool, const struct map_member *member,
                              const char *command) {
    enum { INFO_SECONDS = 2 };
    char address[MAP_TEXT_MAX + 1];
    if (member->client_address.size == 0)
        return NULL;
    copy_address(member, address);
    const struct client_options options = {.address = address, .answer_seconds = INFO_SECONDS};
    return tool_ask_once(tool, &options, NULL, command);
}

struct survey {
    const struct map_member *const *members;
    const char *command;
    redisReply **replies;
};

static void ask_one(struct tool *tool, void *context, uint32_t index) {
    const struct survey *survey = context;
    const struct map_member *member = survey->members[index];
    survey->replies[index] =
        member == NULL ? NULL : change_member_ask(tool, member, survey->command);
}

void change_members_ask(struct tool *tool, const struct map_member *const *members, uint32_t count,
                        const char *command, redisReply **replies) {
    VOID_STEPS(struct survey survey;) {
        my->survey = (struct survey){members, command, replies};
        AWAIT(tool_run_jobs(tool, count, ask_one, &my->survey));
    }
}

struct node_info *change_members_ask_info(struct tool *tool,
                                          const struct map_member *const *members, uint32_t count) {
    STEPS(redisReply * *replies;) {
        my->replies = memory_allocate_zeroed(count + 1, sizeof(redisReply *));
        AWAIT(change_members_ask(tool, members, count, "INFO", my->replies));
    }
    struct node_info *infos = memory_allocate_zeroed(count + 1, sizeof *infos);
    for (uint32_t i = 0; i < count; i++)
        (void)node_info_take(&infos[i], my->replies[i]);
    memory_release(my->replies);
    return infos;
}

void change_infos_free(struct node_info *infos, uint32_t count) {
    for (uint32_t i = 0; i < count; i++)
        node_info_deinit(&infos[i]);
    memory_release(infos);
}

bool change_member_has_said(const struct map_member *member, const struct node_info *info) {
    return bytes_equal(bytes_of_text(info_word(info->node_name)), member->name);
}

bool change_member_answers(struct tool *tool, const struct map_member *member) {
    STEPS(struct node_info info;) {
        AWAIT(node_info_take(&my->info, change_member_ask(tool, member, "INFO")));
    }
    bool answers = change_member_has_said(member, &my->info);
    node_info_deinit(&my->info);
    return answers;
}
