#include "server/procedures/change/loss_acceptance.h"

#include "engine/base/check.h"
#include "server/procedures/change/loss_comparison.h"
#include "server/subcommand.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { WORDS_BEFORE_KEYSPACES = 3 };

struct description {
    redisReply *reply; /* engine/node/repair/acceptance.h; null: the node has given none */
    bool is_of_0_9;    /* The node cannot give one. */
};

bool loss_acceptance_take_view(struct tool *tool, const struct loss_acceptance *work,
                               struct cluster_view *view) {
    STEPS() {
        AWAIT(cluster_view_take(tool, view, work->access->addresses, work->access->count));
    }
    return view->state != CLUSTER_UNREACHABLE || tool_say(tool, "%s", view->problem);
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

static int complain(const struct tool *tool, const struct node_view *node, const char *problem) {
    (void)tool_say(tool, "%s: %s", node->name, problem);
    return EXIT_FAILED;
}

static bool describe(struct tool *tool, const struct node_view *node,
                     struct description *description) {
    struct client_options options = options_of(node);
    STEPS(struct client_problem problem;) {
        AWAIT(description->reply = tool_ask_once(tool, &options, &my->problem, "DLOSS DESCRIBE"));
    }
    description->is_of_0_9 = strstr(my->problem.sentence, "unknown subcommand") != NULL;
    if (description->reply != NULL || description->is_of_0_9 || !node_view_has_lost(node))
        return true;
    (void)complain(tool, node, my->problem.sentence);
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
static void append_acceptance(struct tool *tool, const struct loss_acceptance *work,
                              const redisReply *description) {
    struct bytes words[WORDS_BEFORE_KEYSPACES + NODE_KEYSPACES_MAX] = {bytes_of_text("DLOSS"),
                                                                       bytes_of_text("ACCEPT")};
    uint32_t count = 2;
    if (description != NULL) {
        words[count++] = reply_bytes(description);
        for (int i = 0; i < work->keyspaces.count; i++)
            words[count++] = bytes_of_text(work->keyspaces.items[i]);
    }
    tool_append_words(tool, words, count);
}

static int send_acceptance(struct tool *tool, const struct loss_acceptance *work,
                           const struct node_view *node, const redisReply *description) {
    struct client_options options = options_of(node);
    redisReply *reply;
    STEPS(struct client client;) {
        AWAIT(tool_connect(tool, &my->client, &options));
        append_acceptance(tool, work, description);
        AWAIT(reply = tool_receive(tool, &my->client));
    }
    int code = reply == NULL ? complain(tool, node, my->client.problem.sentence)
               : bytes_equal(reply_bytes(reply), bytes_of_text("OK")) ? EXIT_GOES_ON
                                                                      : EXIT_NEW_LOSS;
    freeReplyObject(reply);
    client_close(&my->client);
    return code;
}

static int accept_on_0_9(struct tool *tool, const struct loss_acceptance *work,
                         const struct cluster_view *view, uint32_t node) {
    bool has_chosen = work->keyspaces.count == 0;
    bool has_others = !has_chosen && view->nodes[node].blocks_bad > 0;
    if (losses_have_grown(&work->shown, view, node))
        return EXIT_NEW_LOSS;
    for (uint32_t i = 0; i < view->keyspace_count; i++) {
        if (losses_meet_keyspace(view, node, i))
            *(is_chosen(work, view, i) ? &has_chosen : &has_others) = true;
    }
    if (has_chosen && has_others)
        return complain(tool, &view->nodes[node],
                        "runs release 0.9, which would accept its other losses too");
    return has_chosen ? send_acceptance(tool, work, &view->nodes[node], NULL) : EXIT_GOES_ON;
}

/* --- the cluster ------------------------------------------------------------------------------ */

static int accept_on(struct tool *tool, const struct loss_acceptance *work,
                     const struct cluster_view *view, uint32_t node) {
    struct description description = description_of(work, view->nodes[node].name);
    if (description.is_of_0_9)
        return accept_on_0_9(tool, work, view, node);
    if (description.reply == NULL)
        return EXIT_NEW_LOSS;
    return send_acceptance(tool, work, &view->nodes[node], description.reply);
}

int loss_acceptance_send(struct tool *tool, const struct loss_acceptance *work,
                         const struct cluster_view *view) {
    int code = EXIT_GOES_ON;
    STEPS(uint32_t i;) {
        for (; code == EXIT_GOES_ON && my->i < view->node_count; my->i++) {
            if (node_view_has_lost(&view->nodes[my->i]))
                AWAIT(code = accept_on(tool, work, view, my->i));
        }
    }
    return code == EXIT_GOES_ON && loss_acceptance_is_over(work, view) ? EXIT_DONE : code;
}

bool loss_acceptance_describe(struct tool *tool, struct loss_acceptance *work) {
    const struct cluster_view *view = &work->described;
    bool answers;
    STEPS(uint32_t i;) {
        AWAIT(answers = loss_acceptance_take_view(tool, work, &work->described));
        if (!answers)
            return false;
        work->descriptions = calloc(view->node_count, sizeof *work->descriptions);
        CHECK(work->descriptions != NULL);
        for (; answers && my->i < view->node_count; my->i++) {
            if (view->nodes[my->i].answers)
                AWAIT(answers = describe(tool, &view->nodes[my->i], &work->descriptions[my->i]));
        }
    }
    return answers;
}

void loss_acceptance_deinit(struct loss_acceptance *work) {
    for (uint32_t i = 0; work->descriptions != NULL && i < work->described.node_count; i++)
        freeReplyObject(work->descriptions[i].reply);
    free(work->descriptions);
    cluster_view_free(&work->described);
    cluster_view_free(&work->shown);
}
