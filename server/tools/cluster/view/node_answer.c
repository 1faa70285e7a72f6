#include "server/tools/cluster/view/node_answer.h"

#include "engine/base/check.h"
#include "engine/base/text.h"
#include "engine/data/slot.h"
#include "server/daemon/system/descriptors.h"
#include "server/tools/cluster/view/differing_settings.h"

#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum {
    PARTITIONS_PER_PAGE = 1024, /* as a node sends them */
    SAMPLE_MILLISECONDS = 50,   /* a write has reached all its replicas by then */
};

/* --- one node --------------------------------------------------------------------------------- */

static bool ask_pages(struct client *client, struct node_answer *answer, const char *what,
                      struct pages *pages) {
    uint64_t partitions = info_number(answer->info, "partitions");
    pages->replies = calloc(SLOT_COUNT / PARTITIONS_PER_PAGE, sizeof(redisReply *));
    CHECK(pages->replies != NULL);
    for (uint64_t from = 0; from < partitions && from < SLOT_COUNT; from += PARTITIONS_PER_PAGE) {
        redisReply *reply = client_ask(client, "CLUSTER %s %llu", what, (unsigned long long)from);
        if (reply == NULL)
            return false;
        pages->replies[pages->count++] = reply;
    }
    return true;
}

/* All that each member says of each would grow with the square. */
static void ask_members(struct client *client, struct node_answer *answer, uint32_t members) {
    answer->is_brief = members > 0 && info_number(answer->info, "members") == members;
    answer->members = answer->is_brief ? client_ask(client, "CLUSTER MEMBERS AMISS")
                                       : client_ask(client, "CLUSTER MEMBERS");
}

/* A map has voters from its first change on. Before that, asking would make the node begin one. */
static bool ask_map(struct client *client, struct node_answer *answer) {
    if (info_number(answer->info, "map_voters") == 0)
        return true;
    redisReply *reply = client_ask(client, "DMAP");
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

static bool ask_all(struct client *client, struct node_answer *answer, uint32_t members) {
    answer->info = client_ask(client, "INFO");
    if (answer->info == NULL)
        return false;
    ask_members(client, answer, members);
    answer->keyspaces = client_ask(client, "CLUSTER KEYSPACES");
    if (answer->members == NULL || answer->keyspaces == NULL)
        return false;
    if (members == 0)
        return ask_pages(client, answer, "PREFERENCES", &answer->preferences) &&
               ask_map(client, answer);
    char first[2] = "";
    if (info_text(answer->info, "differing_settings", first, sizeof first) && first[0] != 0)
        answer->settings = client_ask(client, DIFFERING_SETTINGS_QUESTION);
    if (!ask_pages(client, answer, "COPIES", &answer->copies[0]))
        return false;
    poll(NULL, 0, SAMPLE_MILLISECONDS);
    if (!ask_pages(client, answer, "COPIES", &answer->copies[1]))
        return false;
    if (info_text(answer->info, "partitions_with_holes", first, sizeof first) &&
        !ask_pages(client, answer, "HOLES", &answer->holes))
        return false;
    /* Again, so that its version of the map is at least that of all the other answers. */
    freeReplyObject(answer->info);
    answer->info = client_ask(client, "INFO");
    return answer->info != NULL;
}

static struct node_answer ask_node(const struct client_options *options, uint32_t members) {
    struct node_answer answer = {.kind = NODE_SILENT};
    struct client client = {0};
    if (client_open(&client, options) && ask_all(&client, &answer, members))
        answer.kind = NODE_ANSWERED;
    else if (client.problem.is_said_by_node)
        answer.kind = NODE_REFUSED;
    answer.problem = client.problem;
    client_close(&client);
    return answer;
}

static void free_pages(struct pages *pages) {
    for (uint32_t i = 0; i < pages->count; i++)
        freeReplyObject(pages->replies[i]);
    free(pages->replies);
}

void node_answer_free(struct node_answer *answer) {
    freeReplyObject(answer->info);
    freeReplyObject(answer->members);
    freeReplyObject(answer->keyspaces);
    freeReplyObject(answer->settings);
    for (uint32_t i = 0; i < SAMPLES; i++)
        free_pages(&answer->copies[i]);
    free_pages(&answer->preferences);
    free_pages(&answer->holes);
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

struct question {
    struct round *round;
    struct client_options options;
    uint32_t members;
    bool is_answered;
    struct node_answer answer;
};

/* Belongs to the one who asks and to the threads that have not ended. */
struct round {
    pthread_mutex_t lock;
    pthread_cond_t news;
    uint32_t users;
    uint32_t unanswered;
    uint32_t count;
    struct question questions[];
};

static char *copy_text(const char *text) {
    char *copy = text == NULL ? NULL : strdup(text);
    CHECK(text == NULL || copy != NULL);
    return copy;
}

/* With the lock; the last one frees it. */
static void leave(struct round *round) {
    bool is_last = --round->users == 0;
    pthread_mutex_unlock(&round->lock);
    if (!is_last)
        return;
    for (uint32_t i = 0; i < round->count; i++) {
        struct question *question = &round->questions[i];
        node_answer_free(&question->answer);
        free((void *)(uintptr_t)question->options.address);
    }
    pthread_mutex_destroy(&round->lock);
    pthread_cond_destroy(&round->news);
    free(round);
}

static void *answer_question(void *argument) {
    struct question *question = argument;
    struct node_answer answer = ask_node(&question->options, question->members);
    struct round *round = question->round;
    pthread_mutex_lock(&round->lock);
    question->answer = answer;
    question->is_answered = true;
    round->unanswered--;
    pthread_cond_signal(&round->news);
    leave(round);
    return NULL;
}

/* A machine that has no thread left: the node counts as one that does not answer. */
static void start_thread(struct question *question) {
    pthread_t thread;
    struct round *round = question->round;
    pthread_mutex_lock(&round->lock);
    round->users++;
    round->unanswered++;
    if (pthread_create(&thread, NULL, answer_question, question) == 0) {
        pthread_detach(thread);
    } else {
        round->users--;
        round->unanswered--;
    }
    pthread_mutex_unlock(&round->lock);
}

static struct round *begin_round(const char *const *addresses, uint32_t count, uint32_t members) {
    struct round *round = calloc(1, sizeof *round + count * sizeof round->questions[0]);
    CHECK(round != NULL);
    pthread_condattr_t attributes;
    pthread_condattr_init(&attributes);
    pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
    pthread_cond_init(&round->news, &attributes);
    pthread_condattr_destroy(&attributes);
    pthread_mutex_init(&round->lock, NULL);
    round->users = 1;
    round->count = count;
    for (uint32_t i = 0; i < count; i++) {
        round->questions[i] = (struct question){
            .round = round,
            .members = members,
            .options = {.address = copy_text(addresses[i]), .answer_seconds = ANSWER_SECONDS},
        };
        start_thread(&round->questions[i]);
    }
    return round;
}

void ask_nodes(const char *const *addresses, uint32_t count, uint32_t members,
               struct node_answer *answers) {
    struct timespec until;
    (void)descriptors_raise();
    clock_gettime(CLOCK_MONOTONIC, &until);
    until.tv_sec += ANSWER_SECONDS;
    struct round *round = begin_round(addresses, count, members);
    pthread_mutex_lock(&round->lock);
    while (round->unanswered > 0 && pthread_cond_timedwait(&round->news, &round->lock, &until) == 0)
        continue;
    for (uint32_t i = 0; i < count; i++) {
        struct question *question = &round->questions[i];
        answers[i] = question->answer;
        if (!question->is_answered)
            snprintf(answers[i].problem.sentence, sizeof answers[i].problem.sentence,
                     "%s does not answer", addresses[i]);
        question->answer = (struct node_answer){0};
    }
    leave(round);
}
