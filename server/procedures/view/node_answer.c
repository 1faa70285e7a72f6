#include "server/procedures/view/node_answer.h"

#include "engine/base/check.h"
#include "engine/base/text.h"
#include "engine/data/slot.h"
#include "server/procedures/view/differing_settings.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    PARTITIONS_PER_PAGE = 1024, /* as a node sends them */
    SAMPLE_MILLISECONDS = 50,   /* a write has reached all its replicas by then */
};

/* --- one node --------------------------------------------------------------------------------- */

static bool ask_pages(struct tool *tool, struct client *client, const struct node_answer *answer,
                      const char *what, struct pages *pages) {
    uint64_t partitions = answer->info.partitions.number;
    redisReply *reply;
    STEPS(unsigned long long from;) {
        pages->replies = calloc(SLOT_COUNT / PARTITIONS_PER_PAGE, sizeof(redisReply *));
        CHECK(pages->replies != NULL);
        for (; my->from < partitions && my->from < SLOT_COUNT; my->from += PARTITIONS_PER_PAGE) {
            AWAIT(reply = tool_ask(tool, client, "CLUSTER %s %llu", what, my->from));
            if (reply == NULL)
                return false;
            pages->replies[pages->count++] = reply;
        }
    }
    return true;
}

/* A map has voters from its first change on. Before that, asking would make the node begin one. */
static bool ask_map(struct tool *tool, struct client *client, struct node_answer *answer) {
    if (answer->info.map_voters.number == 0)
        return true;
    redisReply *reply;
    STEPS() {
        AWAIT(reply = tool_ask(tool, client, "DMAP"));
    }
    if (reply == NULL)
        return false;
    struct buffer problem = {0};
    struct bytes bytes = bytes_of(reply->str, reply->len);
    if (!cluster_map_is_too_new(bytes, "the cluster", &problem))
        answer->map = cluster_map_decode(bytes, &problem);
    if (answer->map == NULL)
        snprintf(client->problem.sentence, sizeof client->problem.sentence, "%.*s",
                 (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
    freeReplyObject(reply);
    return answer->map != NULL;
}

/* The earlier INFO stays while the tool waits for this one. */
static bool ask_info(struct tool *tool, struct client *client, struct node_answer *answer) {
    redisReply *reply;
    STEPS() {
        AWAIT(reply = tool_ask(tool, client, "INFO"));
    }
    return node_info_take(&answer->info, reply);
}

static bool ask_lists(struct tool *tool, struct client *client, struct node_answer *answer) {
    bool answers;
    STEPS() {
        AWAIT(answers = ask_pages(tool, client, answer, "PREFERENCES", &answer->preferences));
        if (answers)
            AWAIT(answers = ask_map(tool, client, answer));
    }
    return answers;
}

static bool ask_copies(struct tool *tool, struct client *client, struct node_answer *answer) {
    bool answers;
    STEPS() {
        if (info_word(answer->info.differing_settings)[0] != 0)
            AWAIT(answer->settings = tool_ask(tool, client, DIFFERING_SETTINGS_QUESTION));
        AWAIT(answers = ask_pages(tool, client, answer, "COPIES", &answer->copies[0]));
        if (!answers)
            return false;
        AWAIT(tool_pause(tool, SAMPLE_MILLISECONDS));
        AWAIT(answers = ask_pages(tool, client, answer, "COPIES", &answer->copies[1]));
        if (answers && answer->info.partitions_with_holes.text != NULL)
            AWAIT(answers = ask_pages(tool, client, answer, "HOLES", &answer->incomplete));
        /* Again, so that its version of the map is at least that of all the other answers. */
        if (answers)
            AWAIT(answers = ask_info(tool, client, answer));
    }
    return answers;
}

static bool ask_all(struct tool *tool, struct client *client, struct node_answer *answer,
                    uint32_t members) {
    bool answers;
    STEPS() {
        AWAIT(answers = ask_info(tool, client, answer));
        if (!answers)
            return false;
        /* All that each member says of each would grow with the square. */
        answer->is_brief = members > 0 && answer->info.members.number == members;
        AWAIT(answer->members = tool_ask(
                  tool, client, answer->is_brief ? "CLUSTER MEMBERS AMISS" : "CLUSTER MEMBERS"));
        AWAIT(answer->keyspaces = tool_ask(tool, client, "CLUSTER KEYSPACES"));
        if (answer->members == NULL || answer->keyspaces == NULL)
            return false;
        AWAIT(answers = (members == 0 ? ask_lists : ask_copies)(tool, client, answer));
    }
    return answers;
}

static void free_pages(struct pages *pages) {
    for (uint32_t i = 0; i < pages->count; i++)
        freeReplyObject(pages->replies[i]);
    free(pages->replies);
}

void node_answer_free(struct node_answer *answer) {
    node_info_deinit(&answer->info);
    freeReplyObject(answer->members);
    freeReplyObject(answer->keyspaces);
    freeReplyObject(answer->settings);
    for (uint32_t i = 0; i < SAMPLES; i++)
        free_pages(&answer->copies[i]);
    free_pages(&answer->preferences);
    free_pages(&answer->incomplete);
    cluster_map_destroy(answer->map);
    *answer = (struct node_answer){0};
}

struct key_scope node_answer_scope(const redisReply *keyspace) {
    struct key_scope scope = {.prefix = bytes_of_text(map_text(keyspace, "prefix"))};
    uint64_t database;
    if (text_parse_u64(bytes_of_text(map_text(keyspace, "database")), &database))
        scope.database = (enum scope_database)(SCOPE_DATABASE_0 + database);
    return scope;
}

/* --- many nodes ------------------------------------------------------------------------------- */

struct round {
    const char *const *addresses;
    uint32_t members;
    struct node_answer *answers;
};

/* What a node has said before its time was over counts for nothing. */
static void ask_node(struct tool *tool, void *context, uint32_t index) {
    const struct round *round = context;
    struct node_answer *answer = &round->answers[index];
    const struct client_options options = {.address = round->addresses[index],
                                           .answer_seconds = ANSWER_SECONDS,
                                           .deadline = tool->now + (uint64_t)ANSWER_SECONDS * 1000};
    bool answers;
    VOID_STEPS(struct client client;) {
        *answer = (struct node_answer){.kind = NODE_SILENT};
        AWAIT(answers = tool_connect(tool, &my->client, &options));
        if (answers)
            AWAIT(answers = ask_all(tool, &my->client, answer, round->members));
    }
    if (answers) {
        answer->kind = NODE_ANSWERED;
    } else if (my->client.problem.is_said_by_node) {
        answer->kind = NODE_REFUSED;
    } else if (tool->now >= my->client.deadline) {
        node_answer_free(answer);
        (void)client_fail(&my->client, "%s does not answer", options.address);
    }
    answer->problem = my->client.problem;
    client_close(&my->client);
}

void ask_nodes(struct tool *tool, const char *const *addresses, uint32_t count, uint32_t members,
               struct node_answer *answers) {
    VOID_STEPS(struct round round;) {
        my->round = (struct round){addresses, members, answers};
        AWAIT(tool_run_jobs(tool, count, ask_node, &my->round));
    }
}
