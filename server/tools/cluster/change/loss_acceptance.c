#include "server/tools/cluster/change/loss_acceptance.h"

#include "engine/base/check.h"
#include "server/subcommand.h"
#include "server/tools/cluster/change/loss_comparison.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { WORDS_BEFORE_KEYSPACES = 3 };

struct description {
    redisReply *reply; /* engine/node/repair/acceptance.h; null: the node has given none */
    bool is_of_0_9;    /* The node cannot give one. */
};

bool loss_acceptance_take_view(const struct loss_acceptance *work, struct cluster_view *view) {
    cluster_view_take(view, work->options.access.addresses, work->options.access.count);
    if (view->state == CLUSTER_UNREACHABLE)
        (void)fprintf(stderr, "dunlin: %s\n", view->problem);
    return view->state != CLUSTER_UNREACHABLE;
}

/* --- keyspaces -------------------------------------------------------------------------------- */

bool loss_acceptance_keyspace_has_name(const struct cluster_view *view, uint32_t keyspace,
                                       const char *name) {
    return bytes_equal(view->keyspaces[keyspace].config.name, bytes_of_text(name));
}

static bool is_chosen(const struct loss_acceptance *work, const struct cluster_view *view,
                      uint32_t keyspace) {
    bool is = work->keyspaces.count == 0;
    for (int i = 0; i < work->keyspaces.count; i++)
        is |= loss_acceptance_keyspace_has_name(view, keyspace, work->keyspaces.items[i]);
    return is;
}

/* A bad block that is given up is reported once more, as a lost range of keys. */
bool loss_acceptance_is_over(const struct loss_acceptance *work, const struct cluster_view *view) {
    bool is = true;
    for (uint32_t i = 0; i < view->keyspace_count; i++)
        is &= !is_chosen(work, view, i) || view->keyspaces[i].lost_partitions == 0;
    for (uint32_t i = 0; work->keyspaces.count == 0 && i < view->node_count; i++) {
        const struct node_view *node = &view->nodes[i];
        is &= node->damages + node->blocks_unreadable + node->partitions_with_holes == 0 &&
              !node_view_has_lost(node);
    }
    return is;
}

/* --- one node --------------------------------------------------------------------------------- */

static struct client_options options_of(const struct node_view *node) {
    return (struct client_options){.address = node->address, .answer_seconds = ANSWER_SECONDS};
}

static int complain(const struct node_view *node, const char *problem) {
    (void)fprintf(stderr, "dunlin: %s: %s\n", node->name, problem);
    return EXIT_FAILED;
}

static bool describe(const struct node_view *node, struct description *description) {
    struct client_options options = options_of(node);
    struct client_problem problem = {0};
    description->reply = client_ask_once(&options, &problem, "DLOSS DESCRIBE");
    description->is_of_0_9 = strstr(problem.sentence, "unknown subcommand") != NULL;
    if (description->reply != NULL || description->is_of_0_9 || !node_view_has_lost(node))
        return true;
    (void)complain(node, problem.sentence);
    return false;
}

/* The description of a node that has not answered for the screen counts for nothing. */
static struct description description_of(const struct loss_acceptance *work, const char *name) {
    uint32_t described = cluster_view_find(&work->described, name);
    uint32_t shown = cluster_view_find(&work->shown, name);
    if (described == work->described.node_count || shown == work->shown.node_count ||
        !work->shown.nodes[shown].answers)
        return (struct description){0};
    return work->descriptions[described];
}

/* Without a description, this is the request that release 0.9 knows. */
static int send_acceptance(const struct loss_acceptance *work, const struct node_view *node,
                           const redisReply *description) {
    const char *words[WORDS_BEFORE_KEYSPACES + NODE_KEYSPACES_MAX] = {"DLOSS", "ACCEPT"};
    size_t sizes[WORDS_BEFORE_KEYSPACES + NODE_KEYSPACES_MAX] = {strlen(words[0]),
                                                                 strlen(words[1])};
    int count = 2;
    if (description != NULL) {
        words[count] = description->str;
        sizes[count++] = description->len;
        for (int i = 0; i < work->keyspaces.count; i++) {
            words[count] = work->keyspaces.items[i];
            sizes[count++] = strlen(work->keyspaces.items[i]);
        }
    }
    struct client client = {0};
    struct client_options options = options_of(node);
    if (client_open(&client, &options))
        (void)redisAppendCommandArgv(client.connection, count, words, sizes);
    redisReply *reply = client_receive(&client);
    int code = reply == NULL ? complain(node, client.problem.sentence)
               : bytes_equal(reply_bytes(reply), bytes_of_text("OK")) ? EXIT_GOES_ON
                                                                      : EXIT_NEW_LOSS;
    freeReplyObject(reply);
    client_close(&client);
    return code;
}

static int accept_on_0_9(const struct loss_acceptance *work, const struct cluster_view *view,
                         uint32_t node) {
    bool has_chosen = work->keyspaces.count == 0;
    bool has_others = !has_chosen && view->nodes[node].blocks_bad > 0;
    if (losses_have_grown(&work->shown, view, node))
        return EXIT_NEW_LOSS;
    for (uint32_t i = 0; i < view->keyspace_count; i++) {
        if (losses_meet_keyspace(view, node, i))
            *(is_chosen(work, view, i) ? &has_chosen : &has_others) = true;
    }
    if (has_chosen && has_others)
        return complain(&view->nodes[node],
                        "runs release 0.9, which would accept its other losses too");
    return has_chosen ? send_acceptance(work, &view->nodes[node], NULL) : EXIT_GOES_ON;
}

/* --- the cluster ------------------------------------------------------------------------------ */

int loss_acceptance_send(const struct loss_acceptance *work, const struct cluster_view *view) {
    int code = EXIT_GOES_ON;
    for (uint32_t i = 0; code == EXIT_GOES_ON && i < view->node_count; i++) {
        const struct node_view *node = &view->nodes[i];
        struct description description = description_of(work, node->name);
        if (!node_view_has_lost(node))
            continue;
        if (description.is_of_0_9)
            code = accept_on_0_9(work, view, i);
        else if (description.reply == NULL)
            code = EXIT_NEW_LOSS;
        else
            code = send_acceptance(work, node, description.reply);
    }
    return code == EXIT_GOES_ON && loss_acceptance_is_over(work, view) ? EXIT_DONE : code;
}

bool loss_acceptance_describe(struct loss_acceptance *work) {
    if (!loss_acceptance_take_view(work, &work->described))
        return false;
    work->descriptions = calloc(work->described.node_count, sizeof *work->descriptions);
    CHECK(work->descriptions != NULL);
    for (uint32_t i = 0; i < work->described.node_count; i++) {
        const struct node_view *node = &work->described.nodes[i];
        if (node->answers && !describe(node, &work->descriptions[i]))
            return false;
    }
    return true;
}

void loss_acceptance_deinit(struct loss_acceptance *work) {
    for (uint32_t i = 0; work->descriptions != NULL && i < work->described.node_count; i++)
        freeReplyObject(work->descriptions[i].reply);
    free(work->descriptions);
    cluster_view_free(&work->described);
    cluster_view_free(&work->shown);
}
