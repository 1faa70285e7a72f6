#include "server/tools/cluster/loss_command.h"

#include "server/client/change_client.h"
#include "server/options/options.h"
#include "server/subcommand.h"
#include "server/tools/cluster/change/loss_acceptance.h"
#include "server/tools/cluster/view/loss_lines.h"

#include <poll.h>
#include <stdio.h>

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

enum { PAUSE_MILLISECONDS = 250, PATIENCE_MILLISECONDS = 60000 };

static const char *find_unknown_keyspace(const struct loss_acceptance *work) {
    for (int i = 0; i < work->keyspaces.count; i++) {
        bool is_known = false;
        for (uint32_t j = 0; j < work->shown.keyspace_count; j++)
            is_known |=
                loss_acceptance_keyspace_has_name(&work->shown, j, work->keyspaces.items[i]);
        if (!is_known)
            return work->keyspaces.items[i];
    }
    return NULL;
}

static void print_what_is_left(const struct loss_acceptance *work, const char *sentence) {
    struct cluster_view view;
    puts(sentence);
    if (loss_acceptance_take_view(work, &view))
        (void)status_losses_print(stdout, &view);
    cluster_view_free(&view);
}

static int accept_shown(const struct loss_acceptance *work) {
    uint64_t until = change_milliseconds_now() + PATIENCE_MILLISECONDS;
    int code = loss_acceptance_send(work, &work->shown);
    while (code == EXIT_GOES_ON && change_milliseconds_now() < until) {
        struct cluster_view view;
        (void)poll(NULL, 0, PAUSE_MILLISECONDS);
        code = loss_acceptance_take_view(work, &view) ? loss_acceptance_send(work, &view)
                                                      : EXIT_FAILED;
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

static int run(struct loss_acceptance *work, bool is_sure) {
    if ((is_sure && !loss_acceptance_describe(work)) ||
        !loss_acceptance_take_view(work, &work->shown))
        return EXIT_FAILED;
    const char *unknown = find_unknown_keyspace(work);
    if (unknown != NULL)
        return options_refuse("the cluster has no keyspace %s", unknown);
    if (!status_losses_print(stdout, &work->shown)) {
        puts("No node that answers reports a loss.");
        return EXIT_DONE;
    }
    if (work->keyspaces.count > 0 && loss_acceptance_is_over(work, &work->shown)) {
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
    struct loss_acceptance work = {0};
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
    loss_acceptance_deinit(&work);
    return code;
}
