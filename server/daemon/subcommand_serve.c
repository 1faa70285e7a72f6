/* dunlin serve: one node, until it is told to stop. */
#include "engine/node/core/budget.h"
#include "server/daemon/config_check.h"
#include "server/daemon/descriptors.h"
#include "server/daemon/discover.h"
#include "server/daemon/host.h"
#include "server/daemon/http_server.h"
#include "server/daemon/join.h"
#include "server/daemon/monitor.h"
#include "server/daemon/server_config.h"
#include "server/memory/host_memory.h"
#include "server/subcommand.h"

#include "engine/base/quantity.h"
#include "engine/base/text.h"

#include <getopt.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>

/* Enough to survive one request that asks for too much while memory is short. */
enum { MEMORY_RESERVE_BYTES = 4 << 20 };

static const char USAGE[] =
    "usage: dunlin serve [--config FILE] [OPTIONS]\n"
    "\n"
    "Runs one node in the foreground; SIGTERM and SIGINT stop it gracefully. SIGHUP reloads\n"
    "certificates, users, secrets and the log level.\n"
    "\n"
    "  --config FILE        settings in YAML (docs/deploy.md); without it, a cluster of one\n"
    "  --check              only checks the file and the options: exit code 0 or 2\n"
    "  --node NAME          which of the file's members this node is\n"
    "  --join HOST:PORT     come to the cluster of this node (its port for clients), as `join`\n"
    "                       in a file does. `dunlin init --join` writes such a file\n"
    "  --discover HOST:PORT founds, joins or rejoins the cluster whose nodes have this name,\n"
    "                       so that all nodes can have the same command line\n"
    "  --dir DIRECTORY      where it keeps its data (default dunlin-data)\n"
    "  --listen HOST:PORT   for clients (default 127.0.0.1:7000)\n"
    "  --listen-peers HOST:PORT   for the other nodes (default 127.0.0.1:8000)\n"
    "  --listen-metrics HOST:PORT   for /metrics, /live and /ready over HTTP (default: off)\n"
    "  --advertise HOST:PORT, --advertise-peers HOST:PORT   where clients and the other nodes\n"
    "                       reach it, when it listens on a wildcard or behind address translation\n"
    "  --password-file FILE   holds the password of the user `default` (docs/security.md)\n"
    "  --password TEXT      the password itself, which then shows in `ps`\n"
    "  --peer-secret-file FILE   holds the secret of the nodes (default: the password)\n"
    "  --tls-certificate FILE, --tls-key FILE, --tls-authority FILE   TLS on both ports\n"
    "  --tls-peers MODE     accept, dial or require (default): see docs/security.md\n"
    "  --tls-clients MODE   accept, require (default) or certificate\n"
    "  --sync POLICY        when the log is synced: always, interval or never\n"
    "  --sync-interval TIME for --sync interval (default 1s)\n"
    "  --log-level LEVEL    none, error, warning, info or detail\n"
    "  --log-format FORMAT  text, or json for one object a line\n"
    "  --record FILE        writes every event down, values and secrets too, for\n"
    "                       `dunlin-sim replay FILE`. If FILE is there: FILE.1, FILE.2, ...\n"
    "  --record-limit SIZE  of these files together (default 4GiB); then it only serves\n"
    "\n"
    "examples:\n"
    "  dunlin serve --dir /tmp/one --listen 127.0.0.1:7000\n"
    "  dunlin serve --config /etc/dunlin/n1.yaml --sync always\n"
    "  dunlin serve --config /etc/dunlin/n1.yaml --check\n";

enum option_name {
    OPTION_CONFIG = 256,
    OPTION_CHECK,
    OPTION_NODE,
    OPTION_JOIN,
    OPTION_DISCOVER,
    OPTION_DIRECTORY,
    OPTION_LISTEN,
    OPTION_LISTEN_PEERS,
    OPTION_LISTEN_METRICS,
    OPTION_ADVERTISE,
    OPTION_ADVERTISE_PEERS,
    OPTION_OWN_TLS_CERTIFICATE,
    OPTION_OWN_TLS_KEY,
    OPTION_OWN_TLS_AUTHORITY,
    OPTION_OWN_TLS_PEERS,
    OPTION_OWN_TLS_CLIENTS,
    OPTION_PEER_SECRET_FILE,
    OPTION_SYNC,
    OPTION_SYNC_INTERVAL,
    OPTION_LOG_LEVEL,
    OPTION_LOG_FORMAT,
    OPTION_RECORD,
    OPTION_RECORD_LIMIT,
    OPTION_HELP,
};

static const struct option OPTIONS[] = {
    {"config", required_argument, NULL, OPTION_CONFIG},
    {"check", no_argument, NULL, OPTION_CHECK},
    {"node", required_argument, NULL, OPTION_NODE},
    {"join", required_argument, NULL, OPTION_JOIN},
    {"discover", required_argument, NULL, OPTION_DISCOVER},
    {"dir", required_argument, NULL, OPTION_DIRECTORY},
    {"listen", required_argument, NULL, OPTION_LISTEN},
    {"listen-peers", required_argument, NULL, OPTION_LISTEN_PEERS},
    {"listen-metrics", required_argument, NULL, OPTION_LISTEN_METRICS},
    {"advertise", required_argument, NULL, OPTION_ADVERTISE},
    {"advertise-peers", required_argument, NULL, OPTION_ADVERTISE_PEERS},
    {"password", required_argument, NULL, OPTION_PASSWORD},
    {"password-file", required_argument, NULL, OPTION_PASSWORD_FILE},
    {"peer-secret-file", required_argument, NULL, OPTION_PEER_SECRET_FILE},
    {"tls-certificate", required_argument, NULL, OPTION_OWN_TLS_CERTIFICATE},
    {"tls-key", required_argument, NULL, OPTION_OWN_TLS_KEY},
    {"tls-authority", required_argument, NULL, OPTION_OWN_TLS_AUTHORITY},
    {"tls-peers", required_argument, NULL, OPTION_OWN_TLS_PEERS},
    {"tls-clients", required_argument, NULL, OPTION_OWN_TLS_CLIENTS},
    {"sync", required_argument, NULL, OPTION_SYNC},
    {"sync-interval", required_argument, NULL, OPTION_SYNC_INTERVAL},
    {"log-level", required_argument, NULL, OPTION_LOG_LEVEL},
    {"log-format", required_argument, NULL, OPTION_LOG_FORMAT},
    {"record", required_argument, NULL, OPTION_RECORD},
    {"record-limit", required_argument, NULL, OPTION_RECORD_LIMIT},
    {"help", no_argument, NULL, OPTION_HELP},
    {NULL, 0, NULL, 0},
};

/* Takes no more clients than there are descriptors for. False when there are too few to work
 * with. */
static bool share_descriptors(struct node_config *node, struct host_options *options,
                              struct buffer *problem) {
    uint64_t limit = descriptors_raise();
    uint64_t for_http = options->monitor != NULL ? HTTP_DESCRIPTORS : 0;
    struct descriptor_shares shares;
    if (limit < for_http ||
        !descriptors_share(limit - for_http, node->member_count, node->clients_max, &shares)) {
        text_append(problem, "the system allows this process only ");
        text_append_u64(problem, limit);
        text_append(problem, " file descriptors: raise the limit (ulimit -n, LimitNOFILE=)");
        return false;
    }
    if (shares.clients < node->clients_max) {
        note_report(NOTE_INFO,
                    "takes %u clients at once, not %u: the system allows %llu file descriptors",
                    shares.clients, node->clients_max, (unsigned long long)limit);
        node->clients_max = shares.clients;
    }
    options->files_max = shares.files;
    return true;
}

/* Beside the store's own memory, all clients and peers of this node share one budget. */
static void print_memory(const struct node_config *node) {
    unsigned part = (unsigned)((node->memory_bytes_max / BUDGET_PARTS) >> 20);
    note_report(
        NOTE_INFO,
        "memory: %u MiB for clients and peers (limits.memory), %u MiB each for requests "
        "that arrive, operations, replies, and peers; beside it the store, with a memtable of %u "
        "MiB "
        "and a cache of %u MiB",
        (unsigned)(node->memory_bytes_max >> 20), part,
        (unsigned)(node->store.memtable_bytes >> 20), (unsigned)(node->store.cache_bytes >> 20));
}

static void print_start(const struct server_config *config) {
    const struct note_field fields[] = {
        {.name = "cluster", .text = config->node.cluster},
        {.name = "listen", .text = bytes_of_text(config->listen)},
        {.name = "listen_peers", .text = bytes_of_text(config->listen_peers)},
        {.name = "directory", .text = bytes_of_text(config->directory)},
        {0}};
    note_report_fields(NOTE_INFO, fields,
                       "node %.*s of cluster %.*s, clients at %s, peers at %s, data in %s",
                       (int)config->node.name.size, (const char *)config->node.name.data,
                       (int)config->node.cluster.size, (const char *)config->node.cluster.data,
                       config->listen, config->listen_peers, config->directory);
}

static int run(const struct host_source *source, struct monitor *monitor, struct buffer *problem) {
    const struct server_config *config = source->started;
    struct node_config node = config->node;
    struct host_options options = {.node = &node,
                                   .source = *source,
                                   .monitor = monitor,
                                   .record_path = source->overrides->record,
                                   .record_bytes_max = source->overrides->record_bytes_max,
                                   .directory = config->directory,
                                   .client_address = config->listen,
                                   .peer_address = config->listen_peers};
    if (!share_descriptors(&node, &options, problem))
        return EXIT_FAILED;
    host_memory_reserve(MEMORY_RESERVE_BYTES);
    struct host *host = host_create(&options, problem);
    if (host == NULL)
        return EXIT_FAILED;
    print_start(config);
    print_memory(&config->node);
    int code = host_run(host) == 0 ? EXIT_DONE : EXIT_FAILED;
    host_destroy(host);
    return code;
}

static int check(const struct server_config *config, const char *path, const char *join,
                 struct buffer *problem) {
    if (path != NULL) {
        text_append(problem, path);
        text_append(problem, ": ");
    }
    if (!config_check(config, join, problem))
        return EXIT_USAGE;
    buffer_clear(problem);
    printf("%s: valid, for node %.*s of cluster %.*s\n", path != NULL ? path : "the options",
           (int)config->node.name.size, (const char *)config->node.name.data,
           (int)config->node.cluster.size, (const char *)config->node.cluster.data);
    return EXIT_DONE;
}

static void stop_waiting(int number) {
    (void)number;
    _exit(EXIT_DONE);
}

/* This may wait for days. The first process of a container ignores signals that it does not handle,
 * so there is a handler until the host has its own. */
static bool find_cluster(struct server_config *config, const char *path, const char *join,
                         struct server_overrides *overrides, struct buffer *problem) {
    signal(SIGTERM, stop_waiting);
    signal(SIGINT, stop_waiting);
    if (overrides->discover != NULL)
        return discover_cluster(config, path, overrides, problem);
    if (join != NULL)
        config->join = (struct cluster_access){.addresses = {join}, .count = 1};
    return config->join.count == 0 || join_cluster(config, &config->join, problem);
}

static int start(struct server_config *config, const char *path, const char *join,
                 struct server_overrides *overrides, struct buffer *problem) {
    struct monitor *monitor = NULL;
    if (config->listen_metrics != NULL) {
        monitor = monitor_open(config->listen_metrics, problem);
        if (monitor == NULL)
            return EXIT_FAILED;
        note_report(NOTE_INFO, "/metrics, /live and /ready at %s", config->listen_metrics);
    }
    if (join != NULL || config->join.count > 0 || overrides->discover != NULL)
        monitor_waits(monitor, "the node waits to be let into the cluster\n");
    int code = EXIT_FAILED;
    if (find_cluster(config, path, join, overrides, problem))
        code = run(&(struct host_source){path, overrides, config}, monitor, problem);
    monitor_close(monitor);
    return code;
}

static int serve(const char *path, const char *join, bool only_checks,
                 struct server_overrides *overrides) {
    struct buffer problem = {0};
    struct server_config config;
    int code = EXIT_USAGE;
    host_hold_reloads(true);
    bool is_loaded = server_config_load(&config, path, overrides, &problem);
    notes_set_style(&config.log);
    if (is_loaded) {
        note_report_warnings(path, buffer_bytes(&config.warnings));
        if (only_checks)
            code = check(&config, path, join, &problem);
        else
            code = start(&config, path, join, overrides, &problem);
        server_config_deinit(&config);
    }
    if (problem.size > 0)
        note_report(NOTE_ERROR, "%.*s", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
    return code;
}

/* A mistake in the options is reported in the format that they ask for, wherever they do. So they
 * are read twice, and getopt's own messages are for text only. */
static void find_log_format(int argc, char **argv) {
    struct log_style style = {0};
    int option;
    opterr = 0;
    while ((option = getopt_long(argc, argv, "-", OPTIONS, NULL)) != -1) {
        if (option == OPTION_LOG_FORMAT)
            style.is_json = text_equal_ignoring_case(bytes_of_text(optarg), "json");
    }
    notes_set_style(&style);
    opterr = !style.is_json;
    optind = 0;
}

static int refuse_option(const char *word) {
    if (opterr)
        note_report(NOTE_ERROR, "`dunlin serve --help` tells the options");
    else
        note_report(NOTE_ERROR,
                    "'%.*s' is unknown or lacks its value; `dunlin serve --help` tells the options",
                    (int)strcspn(word, "="), word);
    return EXIT_USAGE;
}

int subcommand_serve(int argc, char **argv) {
    struct server_overrides overrides = {.record_bytes_max = (uint64_t)4 << 30};
    const char *path = NULL, *join = NULL;
    bool only_checks = false;
    int option;
    find_log_format(argc, argv);
    while ((option = getopt_long(argc, argv, "", OPTIONS, NULL)) != -1) {
        switch (option) {
        case OPTION_CONFIG:
            path = optarg;
            break;
        case OPTION_CHECK:
            only_checks = true;
            break;
        case OPTION_NODE:
            overrides.node = optarg;
            break;
        case OPTION_JOIN:
            join = optarg;
            break;
        case OPTION_DISCOVER:
            overrides.discover = optarg;
            break;
        case OPTION_DIRECTORY:
            overrides.directory = optarg;
            break;
        case OPTION_LISTEN:
            overrides.listen = optarg;
            break;
        case OPTION_LISTEN_PEERS:
            overrides.listen_peers = optarg;
            break;
        case OPTION_LISTEN_METRICS:
            overrides.listen_metrics = optarg;
            break;
        case OPTION_ADVERTISE:
            overrides.advertise = optarg;
            break;
        case OPTION_ADVERTISE_PEERS:
            overrides.advertise_peers = optarg;
            break;
        case OPTION_PASSWORD:
            overrides.password = optarg;
            break;
        case OPTION_PASSWORD_FILE:
            overrides.password_file = optarg;
            break;
        case OPTION_OWN_TLS_CERTIFICATE:
            overrides.tls.certificate = optarg;
            break;
        case OPTION_OWN_TLS_KEY:
            overrides.tls.key = optarg;
            break;
        case OPTION_OWN_TLS_AUTHORITY:
            overrides.tls.authority = optarg;
            break;
        case OPTION_OWN_TLS_PEERS:
            overrides.tls.peers = optarg;
            break;
        case OPTION_OWN_TLS_CLIENTS:
            overrides.tls.clients = optarg;
            break;
        case OPTION_PEER_SECRET_FILE:
            overrides.peer_secret_file = optarg;
            break;
        case OPTION_SYNC:
            overrides.store.sync = optarg;
            break;
        case OPTION_SYNC_INTERVAL:
            overrides.store.sync_interval = optarg;
            break;
        case OPTION_LOG_LEVEL:
            overrides.general.log_level = optarg;
            break;
        case OPTION_LOG_FORMAT:
            overrides.log_format = optarg;
            break;
        case OPTION_RECORD:
            overrides.record = optarg;
            break;
        case OPTION_RECORD_LIMIT:
            if (quantity_parse_size(bytes_of_text(optarg), &overrides.record_bytes_max))
                break;
            note_report(NOTE_ERROR, "--record-limit takes a size, for instance 512MiB");
            return EXIT_USAGE;
        case OPTION_HELP:
            fputs(USAGE, stdout);
            return EXIT_DONE;
        default:
            return refuse_option(argv[optind - 1]);
        }
    }
    if (optind < argc) {
        note_report(NOTE_ERROR, "'%s' was not expected; `dunlin serve --help` tells the options",
                    argv[optind]);
        return EXIT_USAGE;
    }
    if (overrides.discover != NULL && !discover_check(overrides.discover, join))
        return EXIT_USAGE;
    return serve(path, join, only_checks, &overrides);
}
