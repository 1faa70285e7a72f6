#include "server/tools/cluster/loss_command.h"

#include "server/client/change_client.h"
#include "server/options/options.h"
#include "server/subcommand.h"
#include "server/tools/cluster/status/status_screen.h"
#include "server/tools/cluster/view/cluster_options.h"
#include "server/tools/cluster/view/cluster_view.h"

#include <poll.h>
#include <stdio.h>

static const char USAGE[] =
    "usage: dunlin cluster accept-loss [--yes] [OPTIONS]\n"
    "\n"
    "Has the cluster go on without the data that `status` reports as lost. Lost keys then read\n"
    "as absent or older, and a lost lock can be granted again. If a disk or a backup still has\n"
    "the data, start its node from that instead. Without --yes, this only shows the losses.\n"
    "\n" OPTIONS_HERE "\n"
    "exit code:\n"
    "  0  no loss is reported any more\n"
    "  1  a node does not answer or refuses, or --yes is missing\n"
    "  2  wrong usage\n"
    "  3  nodes still repair what is left after a minute, and may report more\n"
    "\n"
    "examples:\n"
    "  dunlin cluster accept-loss --address 10.0.0.1:7000\n"
    "  dunlin cluster accept-loss --yes\n";

enum { EXIT_GOES_ON = 3, PAUSE_MILLISECONDS = 250, PATIENCE_MILLISECONDS = 60000 };

/* A bad block that is given up is reported once more, as a lost range of keys. */
static int accept_all(const struct cluster_view *view) {
    int code = EXIT_DONE;
    for (uint32_t i = 0; i < view->node_count; i++) {
        const struct node_view *node = &view->nodes[i];
        struct client_problem problem;
        if (node->damages + node->blocks_unreadable + node->partitions_with_holes > 0 ||
            node_view_has_lost(node))
            code = EXIT_GOES_ON;
        if (!node_view_has_lost(node))
            continue;
        redisReply *reply = client_ask_once(&(struct client_options){.address = node->address},
                                            &problem, "DLOSS ACCEPT");
        if (reply == NULL) {
            (void)fprintf(stderr, "dunlin: %s: %s\n", node->name, problem.sentence);
            return EXIT_FAILED;
        }
        freeReplyObject(reply);
    }
    return code;
}

static int look(const struct cluster_view *view, bool is_first, bool is_sure) {
    if (view->state == CLUSTER_UNREACHABLE) {
        (void)fprintf(stderr, "dunlin: %s\n", view->problem);
        return EXIT_FAILED;
    }
    if (is_first && !status_losses_print(stdout, view)) {
        puts("No node that answers reports a loss.");
        return EXIT_DONE;
    }
    int code = is_sure ? accept_all(view) : EXIT_FAILED;
    if (!is_sure)
        puts("Nothing was changed. Add --yes to go on without that data.");
    else if (code == EXIT_DONE)
        puts("The loss is accepted.");
    return code;
}

int run_cluster_accept_loss(int argc, char **argv) {
    struct cluster_options options = {0};
    bool is_sure = false;
    const struct option_row rows[] = {
        ACCESS_OPTIONS(&options.access,
                       "; may be given several times: the first that answers is taken"),
        option_flag("--yes", &is_sure, "accept the losses"),
        OPTIONS_END,
    };
    if (options_read("dunlin cluster accept-loss", USAGE, rows, argc, argv).count > 0)
        return options_refuse("accept-loss is for the whole cluster, and takes no names");
    cluster_options_settle(&options);
    uint64_t until = change_milliseconds_now() + PATIENCE_MILLISECONDS;
    for (bool is_first = true; change_milliseconds_now() < until; is_first = false) {
        struct cluster_view view;
        cluster_view_take(&view, options.access.addresses, options.access.count);
        int code = look(&view, is_first, is_sure);
        cluster_view_free(&view);
        if (code != EXIT_GOES_ON)
            return code;
        (void)poll(NULL, 0, PAUSE_MILLISECONDS);
    }
    puts("The nodes still repair: `dunlin cluster status` shows what is left.");
    return EXIT_GOES_ON;
}
