/* dunlin cluster: how a running cluster is, for people (status) and for scripts (health). */
#include "server/client/cluster_options.h"
#include "server/client/socket_driver.h"
#include "server/options/command_set.h"
#include "server/procedures/health_check.h"
#include "server/subcommand.h"
#include "server/tools/cluster/address_command.h"
#include "server/tools/cluster/change_command.h"
#include "server/tools/cluster/loss_command.h"
#include "server/tools/cluster/probe/probe_command.h"
#include "server/tools/cluster/scrub_command.h"
#include "server/tools/cluster/status/status_screen.h"
#include "server/tools/cluster/status/status_watch.h"
#include "server/tools/cluster/upgrade_command.h"

#include <string.h>

#define EXIT_CODES                                                                                 \
    "\nexit code:\n"                                                                               \
    "  0  healthy: all nodes are up, and all copies are there\n"                                   \
    "  1  unreachable: no node answers, or it refuses the password\n"                              \
    "  2  wrong usage\n"                                                                           \
    "  3  degraded: something is missing, and another node may fail all the same\n"                \
    "  4  at risk: the next failure may stop a keyspace or lose data, or has done so\n"            \
    "A keyspace that cannot lose a node even when all is well is not at risk for that.\n"          \
    "Several nodes on fewer hosts than a keyspace's n are degraded.\n"

static const char STATUS_HELP[] =
    "usage: dunlin cluster status [OPTIONS]\n"
    "\n"
    "Shows each node, and tells how many more of them may fail before a keyspace stops or loses\n"
    "data.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin cluster status --watch\n"
    "  dunlin cluster status --address 10.0.0.2:7000 --json\n";

static const char HEALTH_HELP[] =
    "usage: dunlin cluster health [--wait [TIME]] [--by-host] [OPTIONS]\n"
    "\n"
    "Prints only the verdict of `dunlin cluster status`, for scripts. With --wait, it exits with\n"
    "0 as soon as another node may fail, even if the cluster is degraded. It does not while a\n"
    "clock stands alone, or while the cluster map cannot change.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin cluster health --wait 5m    # after a restart, before you stop the next node\n";

static const char USAGE[] =
    "usage: dunlin cluster COMMAND [OPTIONS]\n"
    "\n"
    "Shows and changes a cluster while it serves. A change is only planned until you commit it,\n"
    "so that several can be made together (docs/topology.md).\n"
    "\n" OPTIONS_HERE "\n"
    "`dunlin help cluster COMMAND` prints the options of a command.\n";

static const struct command_entry COMMANDS[] = {
    {.summary = "check"},
    {"status", "show each node, and how many more may fail", .help = STATUS_HELP},
    {"health", "print only the verdict, or wait for a good one", .help = HEALTH_HELP},
    {"scrub", "have nodes check their data, and repair it", .run = run_cluster_scrub},
    {"accept-loss", "go on without data that is reported as lost", .run = run_cluster_accept_loss},
    {"probe", "measure the network and the disks, for simulations", .run = run_cluster_probe},
    {.summary = "plan a change"},
    {"add", "add a node", .run = run_cluster_change},
    {"remove", "move the data off a node, and remove it", .run = run_cluster_change},
    {"replace", "put a new node in the place of another", .run = run_cluster_change},
    {"give-up", "stop waiting for a node that is lost for good", .run = run_cluster_change},
    {"weight", "change a node's share of the data", .run = run_cluster_change},
    {"place", "set a node's host, rack or data centre", .run = run_cluster_change},
    {"keyspace", "create a keyspace, or change its replicas, quorums and guarantees",
     .run = run_cluster_change},
    {.summary = "carry it out"},
    {"plan", "show what is planned, and what would move", .run = run_cluster_change},
    {"commit", "begin the planned changes", .run = run_cluster_change},
    {"cancel", "drop the planned changes", .run = run_cluster_change},
    {.summary = "maintain"},
    {"address", "show or correct the members' addresses", .run = run_cluster_address},
    {"upgrade", "raise the cluster's version, once all nodes run the new program",
     .run = run_cluster_upgrade},
    {0},
};
const struct command_set subcommands_of_cluster = {"dunlin cluster", USAGE, COMMANDS};

static int show_status(struct seeds *seeds, bool json, bool all) {
    struct cluster_view view;
    DRIVE_VOID(seeds_ask(tool, seeds, &view));
    struct screen screen = {.file = stdout,
                            .has_colours = status_has_colours(),
                            .rows = status_rows(),
                            .shows_all = all};
    if (json)
        status_json_print(&view);
    else
        status_screen_print(&screen, &view);
    int code = cluster_state_exit_code(view.state);
    cluster_view_free(&view);
    return code;
}

/* --- health ----------------------------------------------------------------------------------- */

static int show_health(const struct cluster_options *options, bool is_by_host) {
    struct cluster_view view;
    int code = DRIVE(health_check(tool, options, is_by_host, &view));
    struct screen screen = {.file = stdout, .has_colours = status_has_colours()};
    if (options->json)
        status_json_print(&view);
    else
        status_verdict_print(&screen, &view);
    cluster_view_free(&view);
    return code;
}

/* --- options ---------------------------------------------------------------------------------- */

int subcommand_cluster(int argc, char **argv) {
    struct cluster_options options = {0};
    bool watches = false, all = false, is_by_host = false;
    const struct option_row rows[] = {
        ACCESS_OPTIONS(&options.access,
                       "; may be given several times: the first that answers is taken"),
        option_flag("--json", &options.json, "one JSON object on standard output"),
        option_of("status", option_flag("--watch", &watches,
                                        "shows it again every two seconds, until Ctrl-C")),
        option_of("status",
                         option_flag("--all", &all, "a line for every node (not with --watch)")),
        option_of("health",
                  option_flag("--by-host", &is_by_host,
                              "lists the hosts, and judges whether a whole one may fail")),
        option_of(
            "health",
            cluster_wait_option(
                &options, "until another node may fail, but no longer than TIME, such as 5m")),
        OPTIONS_END,
    };
    const struct command_entry *chosen =
        command_set_choose(&subcommands_of_cluster, rows, argc, argv);
    if (chosen->run != NULL)
        return chosen->run(argc - 1, argv + 1);
    struct operands words = command_set_read(&subcommands_of_cluster, chosen, rows, argc, argv);
    cluster_options_settle(&options);
    struct seeds seeds = {.access = &options.access};
    int code = EXIT_USAGE;
    if (words.count > 0)
        code = options_refuse("%s takes only options", chosen->name);
    else if (strcmp(chosen->name, "health") == 0)
        code = show_health(&options, is_by_host);
    else if (watches)
        status_watch(&seeds, options.json);
    else
        code = show_status(&seeds, options.json, all);
    seeds_free(&seeds);
    return code;
}
