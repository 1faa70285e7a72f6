/* dunlin: the daemon, and the commands around it.
 *
 * A folder includes only those above it in this list:
 *
 *     text/       quoting, JSON, files of secrets
 *     options/    command lines and their help, from tables
 *     yaml/       the reader of configuration files and scenarios
 *     release/    version, commit and format versions
 *     recording/  the file of `dunlin serve --record`
 *     memory/     what the engine allocates, and what happens when there is none left
 *     files/      the store's files: locked, read, written, mapped, synced
 *     library/    the store alone, for other programs
 *     offline/    reading a store on which no node runs
 *     log/        log lines, as text or JSON
 *     tls/        certificates, and TLS as a transform of bytes
 *     client/     connections to running nodes, their replies, and their cluster map
 *     plan/       what a cluster map means: which partitions would move, and how many bytes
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
#include "server/release/release.h"
#include "server/subcommand.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>

static const struct {
    const char *name, *summary;
    int (*run)(int argc, char **argv);
} COMMANDS[] = {
#define COMMAND_ROW(name, function, summary) {name, summary, subcommand_##function},
    SUBCOMMANDS(COMMAND_ROW)};
enum { COMMAND_COUNT = sizeof COMMANDS / sizeof COMMANDS[0] };

static void print_usage(FILE *stream) {
    fputs("dunlin: a leaderless key-value store\n\nusage: dunlin COMMAND [OPTIONS]\n\n", stream);
    for (size_t i = 0; i < COMMAND_COUNT; i++)
        fprintf(stream, "  %-14s %s\n", COMMANDS[i].name, COMMANDS[i].summary);
    fputs("\n"
          "examples:\n"
          "  dunlin local-cluster 3                 three nodes on 127.0.0.1:7000 to 7002\n"
          "  dunlin put cart:17 apples              write through the node on 127.0.0.1:7000\n"
          "  dunlin get cart:17\n"
          "  redis-cli -p 7001 GET cart:17          any Redis client works too\n"
          "\n"
          "`dunlin COMMAND --help` tells the options of a command.\n"
          "`dunlin --version` tells the version, the commit and the versions of the formats.\n",
          stream);
}

int main(int argc, char **argv) {
    signal(SIGPIPE, SIG_IGN);
    signal(SIGXFSZ, SIG_IGN);
    if (argc < 2) {
        print_usage(stderr);
        return EXIT_USAGE;
    }
    if (strcmp(argv[1], "--help") == 0 || strcmp(argv[1], "-h") == 0 ||
        strcmp(argv[1], "help") == 0) {
        print_usage(stdout);
        return EXIT_DONE;
    }
    if (strcmp(argv[1], "--version") == 0) {
        release_print("dunlin");
        return EXIT_DONE;
    }
    for (size_t i = 0; i < COMMAND_COUNT; i++) {
        if (strcmp(argv[1], COMMANDS[i].name) == 0)
            return COMMANDS[i].run(argc - 1, argv + 1);
    }
    fprintf(stderr, "dunlin: '%s' is not a command; `dunlin --help` lists them\n", argv[1]);
    return EXIT_USAGE;
}
