/* dunlin cluster: how a running cluster is, for people (status) and for scripts (health). */
#include "server/client/change_client.h"
#include "server/options/options.h"
#include "server/subcommand.h"
#include "server/tools/cluster/address_command.h"
#include "server/tools/cluster/change/change_command.h"
#include "server/tools/cluster/probe/probe_command.h"
#include "server/tools/cluster/scrub_command.h"
#include "server/tools/cluster/status/status_screen.h"
#include "server/tools/cluster/status/status_watch.h"
#include "server/tools/cluster/upgrade_command.h"
#include "server/tools/cluster/view/cluster_options.h"

#include <poll.h>
#include <string.h>

static const char USAGE[] =
    "usage: dunlin cluster status [OPTIONS]\n"
    "       dunlin cluster health [--wait [TIME]] [--by-host] [OPTIONS]\n"
    "       dunlin cluster probe FILE [OPTIONS]\n"
    "       dunlin cluster address [NAME=PEERS[,CLIENTS] ...] [OPTIONS]\n"
    "       dunlin cluster scrub [NODE ...] [--wait [TIME]] [OPTIONS]\n"
    "       dunlin cluster upgrade [--check] [OPTIONS]\n"
    "       dunlin cluster add | remove | give-up | replace | weight | place | plan | commit | "
    "cancel ...\n"
    "\n"
    "The last line changes the cluster: `dunlin cluster add --help` tells how.\n"
    "\n"
    "Asks all nodes, and tells how many more of them may fail before which keyspace stops or\n"
    "loses data. `status` also shows each node; `health` is for scripts.\n"
    "\n" OPTIONS_HERE "\n"
    "exit code:\n"
    "  0  healthy: all nodes are up, and all copies are there. With --wait: another node may fail\n"
    "  1  unreachable: no node answers, or it refuses the password\n"
    "  2  wrong usage\n"
    "  3  degraded: something is missing, and another node may fail all the same\n"
    "  4  at risk: the next failure may stop a keyspace or lose data, or has done so\n"
    "A keyspace that cannot lose a node even when all is well does not count as at risk for that.\n"
    "Several nodes on fewer hosts than a keyspace's n are degraded, and --wait accepts that.\n"
    "\n"
    "examples:\n"
    "  dunlin cluster status --watch\n"
    "  dunlin cluster status --address 10.0.0.2:7000 --password-file admin.password --json\n"
    "  systemctl restart dunlin@n1 && dunlin cluster health --wait 5m\n";

enum { PAUSE_MILLISECONDS = 500 };

static int show_status(struct seeds *seeds, bool json, bool all) {
    struct cluster_view view;
    seeds_ask(seeds, &view);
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

/* What waiting does not change. */
static bool is_hopeless(const struct cluster_view *view) {
    return view->state == CLUSTER_UNREACHABLE &&
           (error_has_code(view->problem, "NOAUTH") || error_has_code(view->problem, "WRONGPASS"));
}

static void ask_health(struct seeds *seeds, bool is_by_host, struct cluster_view *view) {
    seeds_ask(seeds, view);
    if (is_by_host)
        cluster_view_judge_hosts(view);
}

static int show_health(struct seeds *seeds, const struct cluster_options *options,
                       bool is_by_host) {
    uint64_t until = change_milliseconds_now() + options->patience.nanoseconds / 1000000;
    bool is_timed = options->patience.nanoseconds > 0;
    struct cluster_view view;
    ask_health(seeds, is_by_host, &view);
    while (options->waits && !cluster_may_lose_a_node(&view) && !is_hopeless(&view) &&
           !(is_timed && change_milliseconds_now() >= until)) {
        poll(NULL, 0, PAUSE_MILLISECONDS);
        cluster_view_free(&view);
        ask_health(seeds, is_by_host, &view);
    }
    struct screen screen = {.file = stdout, .has_colours = status_has_colours()};
    if (options->json)
        status_json_print(&view);
    else
        status_verdict_print(&screen, &view);
    int code = options->waits && cluster_may_lose_a_node(&view)
                   ? EXIT_DONE
                   : cluster_state_exit_code(view.state);
    cluster_view_free(&view);
    return code;
}

/* --- options ---------------------------------------------------------------------------------- */

int subcommand_cluster(int argc, char **argv) {
    if (argc > 1 && is_cluster_change(argv[1]))
        return run_cluster_change(argc, argv);
    if (argc > 1 && strcmp(argv[1], "probe") == 0)
        return run_cluster_probe(argc - 1, argv + 1);
    if (argc > 1 && strcmp(argv[1], "address") == 0)
        return run_cluster_address(argc - 1, argv + 1);
    if (argc > 1 && strcmp(argv[1], "upgrade") == 0)
        return run_cluster_upgrade(argc - 1, argv + 1);
    if (argc > 1 && strcmp(argv[1], "scrub") == 0)
        return run_cluster_scrub(argc - 1, argv + 1);
    struct cluster_options options = {0};
    bool watches = false, all = false, is_by_host = false;
    const struct option_row rows[] = {
        ACCESS_OPTIONS(&options.access,
                       "; may be given several times: the first that answers is taken"),
        option_flag("--json", &options.json, "one JSON object on standard output"),
        option_flag("--watch", &watches,
                    "of `status`: shows it anew every two seconds, until Ctrl-C"),
        option_flag("--all", &all, "of `status` without --watch: a line for every node"),
        option_flag("--by-host", &is_by_host,
                    "of `health`: lists the hosts, and judges whether a whole one may fail"),
        cluster_wait_option(
            &options,
            "of `health`: until another node may fail, but no longer than TIME, such as 5m"),
        OPTIONS_END,
    };
    struct operands words = options_read("dunlin cluster", USAGE, rows, argc, argv);
    cluster_options_settle(&options);
    struct seeds seeds = {.access = &options.access};
    const char *what = words.count == 1 ? words.items[0] : "";
    int code = EXIT_USAGE;
    if (is_by_host && strcmp(what, "health") != 0)
        code = options_refuse("--by-host goes with `health`: `status` counts hosts without it");
    else if (strcmp(what, "status") == 0 && watches && !options.waits)
        status_watch(&seeds, options.json);
    else if (strcmp(what, "status") == 0 && !options.waits)
        code = show_status(&seeds, options.json, all);
    else if (strcmp(what, "health") == 0 && !watches)
        code = show_health(&seeds, &options, is_by_host);
    else
        code = options_refuse(
            "say `dunlin cluster status [--watch]` or `dunlin cluster health [--wait]`");
    seeds_free(&seeds);
    return code;
}
