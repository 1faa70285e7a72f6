#include "server/tools/cluster/loss_command.h"

#include "engine/base/check.h"
#include "server/client/change_client.h"
#include "server/options/options.h"
#include "server/subcommand.h"
#include "server/tools/cluster/loss_comparison.h"
#include "server/tools/cluster/status/status_screen.h"
#include "server/tools/cluster/view/cluster_options.h"
#include "server/tools/cluster/view/cluster_view.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char USAGE[] =
    "usage: dunlin cluster accept-loss [KEYSPACE ...] [--yes] [OPTIONS]\n"
    "\n"
    "Has the cluster go on without the data that `status` reports as lost. Lost keys then read\n"
    "as absent or older, and a lost lock can be granted again. If a disk still has the data,\n"
    "start its node from that instead. Without --yes, this only shows the losses.\n"
    "\n"
    "It accepts only the losses that it has shown. If you name keyspaces, the others stay\n"
    "reported, and so do bad blocks, a lost map, and damage that has also taken only copies of\n"
    "other keyspaces.\n"
    "\n" OPTIONS_HERE "\n"
    "exit code:\n"
    "  0  the losses are accepted, or there are none\n"
    "  1  a node does not answer or refuses, or --yes is missing\n"
    "  2  wrong usage\n"
    "  3  nodes still repair what is left after a minute, and may report more\n"
    "  4  a new loss has appeared, and stays reported\n"
    "\n"
    "examples:\n"
    "  dunlin cluster accept-loss --address 10.0.0.1:7000\n"
    "  dunlin cluster accept-loss --yes\n"
    "  dunlin cluster accept-loss default --yes\n";

enum { EXIT_GOES_ON = 3, EXIT_NEW_LOSS = 4 };
enum { PAUSE_MILLISECONDS = 250, PATIENCE_MILLISECONDS = 60000, WORDS_BEFORE_KEYSPACES = 3 };

struct description {
    redisReply *reply; /* engine/node/repair/acceptance.h; null: the node has given none */
    bool is_of_0_9;    /* The node cannot give one. */
};

struct work {
    struct cluster_options options;
    struct operands keyspaces; /* none: all */
    /* The nodes describe their losses before the view that is shown, so that has them all. */
    struct cluster_view described, shown;
    struct description *descriptions; /* by the nodes of `described` */
};

static bool take_view(const struct work *work, struct cluster_view *view) {
    cluster_view_take(view, work->options.access.addresses, work->options.access.count);
    if (view->state == CLUSTER_UNREACHABLE)
        (void)fprintf(stderr, "dunlin: %s\n", view->problem);
    return view->state != CLUSTER_UNREACHABLE;
}

/* --- keyspaces -------------------------------------------------------------------------------- */

static bool has_name(const struct cluster_view *view, uint32_t keyspace, const char *name) {
    return bytes_equal(view->keyspaces[keyspace].config.name, bytes_of_text(name));
}

static bool is_chosen(const struct work *work, const struct cluster_view *view, uint32_t keyspace) {
    bool is = work->keyspaces.count == 0;
    for (int i = 0; i < work->keyspaces.count; i++)
        is |= has_name(view, keyspace, work->keyspaces.items[i]);
    return is;
}

static const char *find_unknown_keyspace(const struct work *work) {
    for (int i = 0; i < work->keyspaces.count; i++) {
        bool is_known = false;
        for (uint32_t j = 0; j < work->shown.keyspace_count; j++)
            is_known |= has_name(&work->shown, j, work->keyspaces.items[i]);
        if (!is_known)
            return work->keyspaces.items[i];
    }
    return NULL;
}

/* A bad block that is given up is reported once more, as a lost range of keys. */
static bool is_over(const struct work *work, const struct cluster_view *view) {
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
static struct description description_of(const struct work *work, const char *name) {
    uint32_t described = cluster_view_find(&work->described, name);
    uint32_t shown = cluster_view_find(&work->shown, name);
    if (described == work->described.node_count || shown == work->shown.node_count ||
        !work->shown.nodes[shown].answers)
        return (struct description){0};
    return work->descriptions[described];
}

/* Without a description, this is the request that release 0.9 knows. */
static int send_acceptance(const struct work *work, const struct node_view *node,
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

static int accept_on_0_9(const struct work *work, const struct cluster_view *view, uint32_t node) {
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

static int accept_once(const struct work *work, const struct cluster_view *view) {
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
    return code == EXIT_GOES_ON && is_over(work, view) ? EXIT_DONE : code;
}

static void print_what_is_left(const struct work *work, const char *sentence) {
    struct cluster_view view;
    puts(sentence);
    if (take_view(work, &view))
        (void)status_losses_print(stdout, &view);
    cluster_view_free(&view);
}

static int accept_shown(const struct work *work) {
    uint64_t until = change_milliseconds_now() + PATIENCE_MILLISECONDS;
    int code = accept_once(work, &work->shown);
    while (code == EXIT_GOES_ON && change_milliseconds_now() < until) {
        struct cluster_view view;
        (void)poll(NULL, 0, PAUSE_MILLISECONDS);
        code = take_view(work, &view) ? accept_once(work, &view) : EXIT_FAILED;
        cluster_view_free(&view);
    }
    if (code == EXIT_NEW_LOSS)
        print_what_is_left(work, "A new loss has appeared, and is not accepted. Now reported:");
    else if (code == EXIT_GOES_ON)
        puts("The nodes still repair: `dunlin cluster status` shows what is left.");
    else if (code == EXIT_DONE && work->keyspaces.count > 0)
        puts("The loss in the named keyspaces is accepted. Any other stays reported.");
    else if (code == EXIT_DONE)
        puts("The loss is accepted.");
    return code;
}

static bool describe_all(struct work *work) {
    if (!take_view(work, &work->described))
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

static int run(struct work *work, bool is_sure) {
    if ((is_sure && !describe_all(work)) || !take_view(work, &work->shown))
        return EXIT_FAILED;
    const char *unknown = find_unknown_keyspace(work);
    if (unknown != NULL)
        return options_refuse("the cluster has no keyspace %s", unknown);
    if (!status_losses_print(stdout, &work->shown)) {
        puts("No node that answers reports a loss.");
        return EXIT_DONE;
    }
    if (work->keyspaces.count > 0 && is_over(work, &work->shown)) {
        puts("No node that answers reports a loss in the named keyspaces.");
        return EXIT_DONE;
    }
    if (!is_sure) {
        puts("Nothing was changed. Add --yes to go on without that data.");
        return EXIT_FAILED;
    }
    (void)fflush(stdout);
    return accept_shown(work);
}

int run_cluster_accept_loss(int argc, char **argv) {
    struct work work = {0};
    bool is_sure = false;
    const struct option_row rows[] = {
        ACCESS_OPTIONS(&work.options.access,
                       "; may be given several times: the first that answers is taken"),
        option_flag("--yes", &is_sure, "accept the losses"),
        OPTIONS_END,
    };
    work.keyspaces = options_read("dunlin cluster accept-loss", USAGE, rows, argc, argv);
    if (work.keyspaces.count > NODE_KEYSPACES_MAX)
        return options_refuse("no cluster has so many keyspaces");
    cluster_options_settle(&work.options);
    int code = run(&work, is_sure);
    for (uint32_t i = 0; work.descriptions != NULL && i < work.described.node_count; i++)
        freeReplyObject(work.descriptions[i].reply);
    free(work.descriptions);
    cluster_view_free(&work.described);
    cluster_view_free(&work.shown);
    return code;
}
