/* dunlin: the daemon, and the commands around it.
 *
 * A folder includes only those above it in this list:
 *
 *     text/       quoting, JSON, files of secrets
 *     yaml/       the reader of configuration files and scenarios
 *     options/    command lines and their help, from tables
 *     release/    version, commit and format versions
 *     recording/  the file of `dunlin serve --record`
 *     memory/     what the engine allocates, and what happens when there is none left
 *     files/      the store's files: locked, read, written, mapped, synced
 *     library/    the store alone, for other programs
 *     offline/    reading a store on which no node runs
 *     log/        log lines, as text or JSON
 *     tls/        certificates, and TLS as a transform of bytes
 *     procedures/ what operators do to a cluster, as state machines that the simulator runs too:
 *         core/       the machine, its connections, replies, INFO and the cluster map
 *         view/       one picture of a cluster, from what all its nodes say
 *         change/     plans, commits, forced maps and acceptances of losses
 *         backup/     pins of all members, and the copying of their files
 *     plan/       what a cluster map would move. It lies between core/ and view/
 *     client/     sockets to running nodes, and the driver that runs a procedure on them
 *     daemon/     one node, `dunlin serve`. Below it, in this order:
 *         system/     descriptors, listening sockets, name lookups, systemd
 *         config/     the node's file and flags: read, checked, compared
 *         join/       finding a cluster, and being let in
 *         monitor/    /metrics, /live, /ready and /in-sync
 *         wire/       sockets and their TLS, and the I/O threads that run them
 *         host/       the event loop, which gives the engine its links, files and time
 *     tools/      the other commands: tools/store/ for the files of a stopped node, tools/cluster/
 *                 for all nodes of a cluster, tools/backup/ for its keys
 *
 * packaging/ has what is installed beside the programs: man pages, units, Debian packages.
 * What a client can ask (commands, passwords, the figures of INFO) is in engine/node/client/.
 */
#include "server/options/command_set.h"
#include "server/release/release.h"
#include "server/subcommand.h"

#include <signal.h>
#include <string.h>

static const char USAGE[] =
    "usage: dunlin COMMAND [OPTIONS]\n"
    "\n"
    "Dunlin is a leaderless key-value store that speaks the Redis protocol.\n"
    "\n" OPTIONS_HERE "\n"
    "examples:\n"
    "  dunlin local-cluster 3 &    # three nodes on 127.0.0.1:7000 to 7002\n"
    "  dunlin cluster health --wait 30s\n"
    "  dunlin put cart:17 apples\n"
    "  dunlin get cart:17\n"
    "  redis-cli -p 7001 GET cart:17             # any Redis client works too\n"
    "\n"
    "`dunlin help COMMAND` prints the options of a command.\n"
    "`dunlin --version` prints the version, the commit and the versions of the formats.\n";

#define HEADING_ROW(title) {.summary = (title)},
#define COMMAND_ROW(name, function, summary) {name, summary, .run = subcommand_##function},
#define SET_ROW(name, function, summary)                                                           \
    {name, summary, .run = subcommand_##function, .subcommands = &subcommands_of_##function},
static const struct command_entry COMMANDS[] = {SUBCOMMANDS(HEADING_ROW, COMMAND_ROW, SET_ROW){0}};

int main(int argc, char **argv) {
    signal(SIGPIPE, SIG_IGN);
    signal(SIGXFSZ, SIG_IGN);
    if (argc > 1 && strcmp(argv[1], "--version") == 0) {
        release_print("dunlin");
        return EXIT_DONE;
    }
    const struct command_set all = {"dunlin", USAGE, COMMANDS};
    return command_set_choose(&all, &OPTIONS_END, argc, argv)->run(argc - 1, argv + 1);
}
