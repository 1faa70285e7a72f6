/* dunlin serve: one node, until it is told to stop. */
#include "engine/node/core/budget.h"
#include "server/client/address.h"
#include "server/daemon/config/client_limit.h"
#include "server/daemon/config/config_check.h"
#include "server/daemon/config/daemon_rows.h"
#include "server/daemon/config/io_thread_count.h"
#include "server/daemon/config/server_config.h"
#include "server/daemon/host/host.h"
#include "server/daemon/join/discover.h"
#include "server/daemon/join/founding_watch.h"
#include "server/daemon/join/join.h"
#include "server/daemon/join/keyspace_edits.h"
#include "server/daemon/join/old_directory.h"
#include "server/daemon/monitor/http_server.h"
#include "server/daemon/monitor/monitor.h"
#include "server/daemon/system/descriptors.h"
#include "server/daemon/system/huge_pages.h"
#include "server/daemon/system/spare_memory.h"
#include "server/daemon/wire/io_threads.h"
#include "server/files/empty_directory.h"
#include "server/memory/host_memory.h"
#include "server/offline/mark_file.h"
#include "server/offline/unfinished_restore.h"
#include "server/subcommand.h"

#include "engine/base/quantity.h"
#include "engine/base/text.h"
#include "server/options/options.h"
#include "server/text/quoting.h"
#include "server/yaml/config_file.h"

#include <signal.h>
#include <stdio.h>
#include <unistd.h>

/* Each thread has a heap, and no trim reaches its end. So that may keep only this part of
 * limits.memory. */
enum { KEPT_PAGES_ONE_IN = 16 };

static const char USAGE[] =
    "usage: dunlin serve [--config FILE] [OPTIONS]\n"
    "\n"
    "Runs one node in the foreground; SIGTERM and SIGINT stop it gracefully. SIGHUP reloads\n"
    "certificates, users, secrets, limits.clients and the log level.\n"
    "\n" OPTIONS_HERE "\n"
    "examples:\n"
    "  dunlin serve --dir /tmp/one --listen 127.0.0.1:7000 --founding always\n"
    "  dunlin serve --config /etc/dunlin/n1.yaml --sync always\n"
    "  dunlin serve --config /etc/dunlin/n1.yaml --check\n";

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
                                   .read_threads = config->read_threads,
                                   .record_path = source->overrides->record,
                                   .record_bytes_max = source->overrides->record_bytes_max,
                                   .directory = config->directory,
                                   .client_address = config->listen,
                                   .peer_address = config->listen_peers};
    uint64_t descriptors = descriptors_raise();
    if (!io_thread_count_choose(config, descriptors, &options.io_threads, problem))
        return EXIT_USAGE;
    options.loop_descriptors =
        (monitor != NULL ? HTTP_DESCRIPTORS : 0) + options.io_threads * IO_THREAD_DESCRIPTORS;
    const struct client_demand demand = {.wanted = node.clients_max,
                                         .loop_descriptors = options.loop_descriptors};
    struct descriptor_shares shares;
    if (!client_limit_choose(&node, demand, &shares, problem))
        return EXIT_FAILED;
    node.clients_max = shares.clients;
    options.files_max = shares.files;
    uint64_t kept_bytes = node.memory_bytes_max / KEPT_PAGES_ONE_IN;
    spare_memory_begin(node.memory_bytes_max);
    host_memory_keep_pages(kept_bytes);
    if (config->huge_pages == HUGE_PAGES_ASK)
        huge_pages_begin(kept_bytes);
    struct host *host = host_create(&options, problem);
    if (host == NULL)
        return EXIT_FAILED;
    print_start(config);
    print_memory(&config->node);
    if (options.io_threads > 0)
        note_report(NOTE_INFO, "threads for sockets and TLS: %u (io_threads)", options.io_threads);
    int code = host_run(host) == 0 ? EXIT_DONE : EXIT_FAILED;
    host_destroy(host);
    return code;
}

/* Release 0.9 resolved a file's relative `directory` from the working directory. */
static bool misses_no_data(const struct server_config *config, struct buffer *problem) {
    if (config->resolved_directory.size == 0 || directory_has_entries(config->directory) ||
        !directory_has_entries(config->file->directory))
        return true;
    append_format(problem,
                  "`directory` is relative to the node's file, and so means %s, which is empty. "
                  "But ./%s has data: move it there, or write its absolute path",
                  config->directory, config->file->directory);
    return false;
}

static bool is_not_half_restored(const struct server_config *config, struct buffer *problem) {
    if (!unfinished_restore_is_in(config->directory))
        return true;
    append_format(problem,
                  "a restore into %s has not finished: wait for it, or run that command again",
                  config->directory);
    return false;
}

static bool fits_directory(const struct server_config *config, struct buffer *problem) {
    return old_directory_may_start(config, problem) && keyspace_edits_are_allowed(config, problem);
}

static int check(const struct server_config *config, const char *path, const char *join,
                 struct buffer *problem) {
    if (path != NULL) {
        text_append(problem, path);
        text_append(problem, ": ");
    }
    if (!config_check(config, join, problem) || !fits_directory(config, problem))
        return EXIT_USAGE;
    buffer_clear(problem);
    printf("%s: valid, for node %.*s of cluster %.*s\n", path != NULL ? path : "the options",
           (int)config->node.name.size, (const char *)config->node.name.data,
           (int)config->node.cluster.size, (const char *)config->node.cluster.data);
    return EXIT_DONE;
}

/* It does not go on to serve, so the flag cannot stay in a service's command line. */
static int found(const struct server_config *config, const char *path, bool joins,
                 struct buffer *problem) {
    if (joins || config->join.count > 0) {
        text_append(problem, "a node that joins a cluster founds none: leave --found out");
        return EXIT_USAGE;
    }
    if (!founding_use_ticket(config, path, problem) || !mark_file_set(config->directory, problem))
        return EXIT_FAILED;
    printf("%s is marked. Its node founds the cluster if it runs, or starts within an hour\n",
           config->directory);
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
    if (!fits_directory(config, problem))
        return EXIT_USAGE;
    if (!founding_use_ticket(config, path, problem))
        return EXIT_FAILED;
    if (config->listen_metrics != NULL) {
        monitor = monitor_open(config->listen_metrics, problem);
        if (monitor == NULL)
            return EXIT_FAILED;
        note_report(NOTE_INFO, "/metrics, /live, /ready and /in-sync at %s",
                    config->listen_metrics);
    }
    if (join != NULL || config->join.count > 0 || overrides->discover != NULL)
        monitor_waits(monitor, "the node waits to be let into the cluster\n");
    int code = EXIT_FAILED;
    if (find_cluster(config, path, join, overrides, problem))
        code = run(&(struct host_source){path, overrides, config}, monitor, problem);
    monitor_close(monitor);
    return code;
}

struct serve_options {
    struct server_overrides overrides;
    const char *path, *join;
    bool only_checks, only_founds, only_migrates;
};

static int serve(struct serve_options *options) {
    struct server_overrides *overrides = &options->overrides;
    const char *path = options->path, *join = options->join;
    struct buffer problem = {0};
    struct server_config config;
    int code = EXIT_USAGE;
    host_hold_reloads(true);
    bool is_loaded = server_config_load(&config, path, overrides, &problem);
    notes_set_style(&config.log);
    if (is_loaded) {
        note_report_warnings(path, buffer_bytes(&config.warnings));
        if (!misses_no_data(&config, &problem) || !is_not_half_restored(&config, &problem))
            code = EXIT_USAGE;
        else if (options->only_checks)
            code = check(&config, path, join, &problem);
        else if (options->only_migrates)
            code = old_directory_request_migration(&config, &problem);
        else if (options->only_founds)
            code = found(&config, path, join != NULL, &problem);
        else
            code = start(&config, path, join, overrides, &problem);
        server_config_deinit(&config);
    }
    if (problem.size > 0)
        note_report(NOTE_ERROR, "%.*s", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
    return code;
}

static bool take_size(const struct option_value *value) {
    return quantity_parse_size(bytes_of_text(value->text), value->to) ||
           option_wants(value, "a size, for instance 512MiB");
}

static struct operands read_options(struct serve_options *options, int argc, char **argv,
                                    struct buffer *problem) {
    struct server_overrides *set = &options->overrides;
    struct daemon_options daemon;
    daemon_options_init(&daemon, set);
    const struct option_row rows[] = {
        option_heading("the node and its cluster"),
        option_text("--config FILE", &options->path,
                    "settings in YAML (docs/deploy.md); without it, a cluster of one"),
        option_flag("--check", &options->only_checks,
                    "only checks the file and the options: exit code 0 or 2"),
        option_flag("--found", &options->only_founds,
                    "only marks the directory, so that its node founds a new cluster. Run it once, "
                    "for one founder: while that waits, or up to an hour before it starts"),
        option_flag("--migrate", &options->only_migrates,
                    "only marks a directory from before release 0.9, so that the next start "
                    "migrates it. Stop all nodes first: see docs/upgrade.md"),
        option_text("--node NAME", &set->node, "which of the file's members this node is"),
        option_text("--join HOST:PORT", &options->join,
                    "come to the cluster of this node (its port for clients), as `join` in a file "
                    "does. `dunlin init --join` writes such a file"),
        option_text("--discover HOST:PORT", &set->discover,
                    "founds, joins or rejoins the cluster whose nodes have this name, so that all "
                    "nodes can have the same command line"),
        option_heading("directory, addresses and process"),
        {.group = daemon.rows},
        option_heading("passwords and TLS"),
        option_text("--password-file FILE", &set->password_file,
                    "holds the password of the user `default` (docs/security.md)"),
        option_text("--password TEXT", &set->password,
                    "the password itself, which then shows in `ps`"),
        option_text("--peer-secret-file FILE", &set->peer_secret_file,
                    "holds the secret of the nodes (default: the password)"),
        option_text("--tls-certificate FILE", &set->tls.certificate, "for TLS on both ports"),
        option_text("--tls-key FILE", &set->tls.key, "its key"),
        option_text("--tls-authority FILE", &set->tls.authority,
                    "signs the certificates that it trusts"),
        option_text("--tls-peers MODE", &set->tls.peers,
                    "accept, dial or require (default): see docs/security.md"),
        option_text("--tls-clients MODE", &set->tls.clients,
                    "accept, require (default) or certificate"),
        option_heading("durability"),
        option_text("--sync POLICY", &set->store.sync,
                    "when the log is synced: always, interval or never"),
        option_text("--sync-interval TIME", &set->store.sync_interval,
                    "for --sync interval (default 1s)"),
        option_heading("debugging"),
        option_text("--log-level LEVEL", &set->general.log_level,
                    "none, error, warning, info or detail"),
        option_text("--record FILE", &set->record,
                    "writes every event down, values and secrets too, for `dunlin-sim replay "
                    "FILE`. If FILE is there: FILE.1, FILE.2, ..."),
        option_call("--record-limit SIZE", take_size, &set->record_bytes_max,
                    "of these files together (default 4GiB); then it only serves"),
        OPTIONS_END,
    };
    return options_try_to_read("dunlin serve", USAGE, rows, argc, argv, problem);
}

/* Without a file or a directory, and out of reach of other machines. */
static bool is_trial(const struct serve_options *options) {
    const struct server_overrides *set = &options->overrides;
    const char *const addresses[] = {set->listen, set->listen_peers, set->advertise_peers};
    bool is = options->path == NULL && set->directory == NULL;
    for (size_t i = 0; i < sizeof addresses / sizeof *addresses; i++)
        is = is && (addresses[i] == NULL || address_is_loopback(addresses[i]));
    return is;
}

int subcommand_serve(int argc, char **argv) {
    struct serve_options options = {.overrides.record_bytes_max = (uint64_t)4 << 30};
    struct server_overrides *overrides = &options.overrides;
    struct buffer problem = {0};
    struct operands words = read_options(&options, argc, argv, &problem);
    if (problem.size == 0 && words.count > 0)
        append_format(&problem, "'%s' was not expected", words.items[0]);
    /* A mistake in the options is reported in the format that they ask for, wherever they do. */
    const char *format = overrides->log_format != NULL ? overrides->log_format : "";
    notes_set_style(
        &(struct log_style){.is_json = text_equal_ignoring_case(bytes_of_text(format), "json")});
    if (problem.size > 0) {
        note_report(NOTE_ERROR, "%.*s; see `dunlin serve --help`", (int)problem.size,
                    (const char *)problem.data);
        buffer_deinit(&problem);
        return EXIT_USAGE;
    }
    if (overrides->discover != NULL && !discover_check(overrides->discover, options.join))
        return EXIT_USAGE;
    if (overrides->founding == NULL && is_trial(&options))
        overrides->founding = "always";
    return serve(&options);
}
