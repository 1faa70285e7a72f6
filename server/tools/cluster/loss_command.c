#include "server/tools/cluster/loss_command.h"

#include "server/client/cluster_options.h"
#include "server/client/socket_driver.h"
#include "server/procedures/accept_loss.h"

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

int run_cluster_accept_loss(int argc, char **argv) {
    struct cluster_options options = {0};
    bool is_sure = false;
    const struct option_row rows[] = {
        ACCESS_OPTIONS(&options.access,
                       "; may be given several times: the first that answers is taken"),
        option_flag("--yes", &is_sure, "accept the losses"),
        OPTIONS_END,
    };
    struct operands names = options_read("dunlin cluster accept-loss", USAGE, rows, argc, argv);
    if (names.count > NODE_KEYSPACES_MAX)
        return options_refuse("no cluster has so many keyspaces");
    cluster_options_settle(&options);
    struct accept_loss request = {
        .access = &options.access, .keyspaces = {names.items, names.count}, .is_sure = is_sure};
    int code = DRIVE(accept_loss_run(tool, &request));
    if (request.unknown != NULL)
        return options_refuse("the cluster has no keyspace %s", request.unknown);
    return code;
}
