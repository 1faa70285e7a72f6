/* dunlin local-cluster: N nodes as processes of this machine, on loopback, for trying out. */
#include "server/subcommand.h"

#include "engine/base/bytes.h"
#include "engine/base/text.h"
#include "server/files/whole_file.h"
#include "server/offline/mark_file.h"
#include "server/options/options.h"
#include "server/text/quoting.h"
#include "server/tools/init_plan.h"
#include "server/yaml/config_reader.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

enum { CLUSTER_NODES_MAX = 64, PEER_PORT_DISTANCE = 1000, PORT_MAX = 65535 };

static const char USAGE[] =
    "usage: dunlin local-cluster N [OPTIONS]\n"
    "\n"
    "Starts N nodes on 127.0.0.1 and stays in the foreground; Ctrl-C stops them gracefully.\n"
    "Their data and configuration files stay in the directory: the same command goes on where\n"
    "the last one ended.\n"
    "\n" OPTIONS_HERE "\n"
    "examples:\n"
    "  dunlin local-cluster 3\n"
    "  dunlin local-cluster 3 --linearizable\n"
    "  dunlin local-cluster 5 --port 9000 --dir /tmp/five --sync always --n 3 --r 1 --w 1\n";

struct local_cluster {
    uint64_t nodes, port;
    const char *directory, *sync, *log_level;
    uint64_t n, r, w;
    bool is_linearizable, has_linearizable;
    pid_t processes[CLUSTER_NODES_MAX];
};

/* The signals that the command waits for; blocked otherwise, so that none is missed. */
static void block_signals(sigset_t *signals) {
    sigemptyset(signals);
    sigaddset(signals, SIGINT);
    sigaddset(signals, SIGTERM);
    sigaddset(signals, SIGQUIT);
    sigaddset(signals, SIGHUP);
    sigaddset(signals, SIGCHLD);
    sigprocmask(SIG_BLOCK, signals, NULL);
}

/* Writes one node's configuration file; `path` receives its name. */
static bool write_config(const struct local_cluster *cluster, uint64_t node, char path[PATH_MAX]) {
    snprintf(path, PATH_MAX, "%s/n%llu.yaml", cluster->directory, (unsigned long long)node + 1);
    FILE *file = fopen(path, "w");
    if (file == NULL)
        return false;
    struct buffer head = {0};
    append_format(&head, "cluster: local\nnode: n%llu\ndirectory: ./n%llu\nlog_level: ",
                  (unsigned long long)node + 1, (unsigned long long)node + 1);
    append_yaml_text(&head, cluster->log_level);
    append_format(&head, "\nstore:\n  sync: ");
    append_yaml_text(&head, cluster->sync);
    fprintf(file, "%.*s\n", (int)head.size, (const char *)head.data);
    buffer_deinit(&head);
    fprintf(file, "listen: 127.0.0.1:%llu\nlisten_peers: 127.0.0.1:%llu\n",
            (unsigned long long)(cluster->port + node),
            (unsigned long long)(cluster->port + PEER_PORT_DISTANCE + node));
    fputs("scripts: true\n", file); /* also for a cluster that an earlier release has founded */
    fputs("keyspaces:\n", file);
    if (cluster->is_linearizable)
        fprintf(file, INIT_ALL_LINEARIZABLE, (unsigned)cluster->n);
    else
        fprintf(file, "  - name: default\n    n: %u\n    r: %u\n    w: %u\n", (unsigned)cluster->n,
                (unsigned)cluster->r, (unsigned)cluster->w);
    if (cluster->has_linearizable)
        fprintf(file, INIT_LINEARIZABLE, (unsigned)cluster->n);
    fputs(cluster->is_linearizable ? INIT_SINGLE_SERVER : "", file);
    fprintf(file, "members:\n");
    for (uint64_t i = 0; i < cluster->nodes; i++)
        fprintf(
            file,
            "  - name: n%llu\n    address: 127.0.0.1:%llu\n    client_address: 127.0.0.1:%llu\n",
            (unsigned long long)i + 1, (unsigned long long)(cluster->port + PEER_PORT_DISTANCE + i),
            (unsigned long long)(cluster->port + i));
    return fclose(file) == 0;
}

static pid_t start_node(const char *config_path) {
    char program[PATH_MAX];
    ssize_t size = readlink("/proc/self/exe", program, sizeof program - 1);
    if (size <= 0)
        return -1;
    program[size] = 0;
    pid_t parent = getpid();
    pid_t process = fork();
    if (process != 0)
        return process;
    /* A node must not outlive the command, nor be stopped by the terminal before the command says
     * so. */
    prctl(PR_SET_PDEATHSIG, SIGTERM);
    if (getppid() != parent)
        _exit(EXIT_FAILED);
    setpgid(0, 0);
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
    execl(program, program, "serve", "--config", config_path, (char *)NULL);
    _exit(EXIT_FAILED);
}

static void stop_nodes(struct local_cluster *cluster) {
    for (uint64_t i = 0; i < cluster->nodes; i++) {
        if (cluster->processes[i] > 0)
            kill(cluster->processes[i], SIGTERM);
    }
    for (uint64_t i = 0; i < cluster->nodes; i++) {
        if (cluster->processes[i] > 0)
            waitpid(cluster->processes[i], NULL, 0);
    }
}

/* This command and its nodes hold the lock for as long as one of them runs, so that no other
 * command writes over their configuration. */
static bool lock_directory(const struct local_cluster *cluster) {
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/lock", cluster->directory);
    int descriptor = open(path, O_RDWR | O_CREAT, 0640);
    if (descriptor >= 0 && flock(descriptor, LOCK_EX | LOCK_NB) == 0)
        return true;
    if (descriptor >= 0 && errno == EWOULDBLOCK)
        fprintf(
            stderr,
            "dunlin: nodes of another local-cluster run in %s: stop them, or take another --dir\n",
            cluster->directory);
    else
        fprintf(stderr, "dunlin: cannot lock %s: %s\n", path, strerror(errno));
    return false;
}

/* The data of a former cluster belongs to so many nodes, and would not start with others. */
static bool fits_data(const struct local_cluster *cluster) {
    char path[PATH_MAX];
    uint64_t found = 0;
    do
        snprintf(path, sizeof path, "%s/n%llu/", cluster->directory, (unsigned long long)found + 1);
    while (access(path, F_OK) == 0 && ++found < CLUSTER_NODES_MAX);
    if (found == 0 || found == cluster->nodes)
        return true;
    fprintf(stderr,
            "dunlin: %s has the data of %llu nodes: `dunlin local-cluster %llu` goes on with them, "
            "and `--dir` begins elsewhere\n",
            cluster->directory, (unsigned long long)found, (unsigned long long)found);
    return false;
}

/* Whether the former run's file has a linearizable keyspace of this name; `otherwise` if there was
 * no such run. */
static bool was_linearizable(const struct local_cluster *cluster, const char *name,
                             bool otherwise) {
    char path[PATH_MAX], line[256];
    snprintf(path, sizeof path, "%s/n1.yaml", cluster->directory);
    FILE *file = fopen(path, "r");
    if (file == NULL)
        return otherwise;
    bool was = false;
    while (!was && fgets(line, sizeof line, file) != NULL)
        was = strstr(line, name) != NULL && strstr(line, "linearizable: true") != NULL;
    fclose(file);
    return was;
}

/* Only a committed change can safely alter what stored keys are promised. */
static bool fits_promise(const struct local_cluster *cluster) {
    bool was = was_linearizable(cluster, "default", cluster->is_linearizable);
    if (was == cluster->is_linearizable)
        return true;
    const char *how = was ? "with" : "without";
    fprintf(stderr,
            "dunlin: the cluster in %s was founded %s --linearizable: start it %s that flag, or "
            "take another --dir. `dunlin cluster keyspace` changes a running cluster\n",
            cluster->directory, how, how);
    return false;
}

/* A cluster is new until its nodes have their files. */
static bool mark_if_new(const struct local_cluster *cluster) {
    char path[PATH_MAX];
    struct buffer problem = {0};
    snprintf(path, sizeof path, "%s/n1.yaml", cluster->directory);
    bool is_new = access(path, F_OK) != 0, is_marked = true;
    for (uint64_t node = 1; is_new && is_marked && node <= cluster->nodes; node++) {
        snprintf(path, sizeof path, "%s/n%llu", cluster->directory, (unsigned long long)node);
        is_marked = mark_file_set(path, &problem);
    }
    if (!is_marked)
        fprintf(stderr, "dunlin: %.*s\n", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
    return is_marked;
}

static bool start_nodes(struct local_cluster *cluster) {
    if (mkdir(cluster->directory, 0750) == 0 ? !whole_file_sync_name(cluster->directory)
                                             : errno != EEXIST) {
        fprintf(stderr, "dunlin: cannot make directory %s: %s\n", cluster->directory,
                strerror(errno));
        return false;
    }
    if (!lock_directory(cluster) || !fits_data(cluster) || !fits_promise(cluster) ||
        !mark_if_new(cluster))
        return false;
    /* A cluster that was founded without the keyspace may have such keys already. */
    cluster->has_linearizable = was_linearizable(cluster, "cas", true);
    for (uint64_t i = 0; i < cluster->nodes; i++) {
        char path[PATH_MAX];
        if (!write_config(cluster, i, path)) {
            fprintf(stderr, "dunlin: cannot write %s: %s\n", path, strerror(errno));
            return false;
        }
        cluster->processes[i] = start_node(path);
        if (cluster->processes[i] < 0) {
            fprintf(stderr, "dunlin: cannot start a process: %s\n", strerror(errno));
            return false;
        }
        printf("n%llu  clients 127.0.0.1:%llu  process %d  data %s/n%llu\n",
               (unsigned long long)i + 1, (unsigned long long)(cluster->port + i),
               (int)cluster->processes[i], cluster->directory, (unsigned long long)i + 1);
    }
    printf("try: redis-cli -p %llu SET greeting hello\nstop: Ctrl-C\n",
           (unsigned long long)cluster->port);
    fflush(stdout);
    return true;
}

/* Takes note of nodes that ended by themselves. Returns how many. */
static uint64_t reap(struct local_cluster *cluster) {
    uint64_t count = 0;
    int status;
    pid_t ended;
    while ((ended = waitpid(-1, &status, WNOHANG)) > 0) {
        for (uint64_t i = 0; i < cluster->nodes; i++) {
            if (cluster->processes[i] != ended)
                continue;
            cluster->processes[i] = 0;
            count++;
            fprintf(stderr, "dunlin: n%llu ended (%s %d); the cluster goes on without it\n",
                    (unsigned long long)i + 1, WIFSIGNALED(status) ? "signal" : "exit code",
                    WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status));
        }
    }
    return count;
}

static int watch(struct local_cluster *cluster, const sigset_t *signals) {
    uint64_t running = cluster->nodes;
    while (running > 0) {
        int number;
        sigwait(signals, &number);
        if (number != SIGCHLD)
            return EXIT_DONE;
        running -= reap(cluster);
    }
    return EXIT_FAILED;
}

static int run(struct local_cluster *cluster) {
    sigset_t signals;
    block_signals(&signals);
    int code = start_nodes(cluster) ? watch(cluster, &signals) : EXIT_FAILED;
    stop_nodes(cluster);
    return code;
}

/* A cluster that exists keeps the number that its data was placed by. */
static uint64_t default_replicas(const struct local_cluster *cluster) {
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/n1.yaml", cluster->directory);
    struct buffer text = {0};
    struct config_problem problem = {0};
    struct config_file *file = config_read_text(path, CONFIG_FILE_MEBIBYTES_MAX, &text, &problem)
                                   ? config_file_load(buffer_bytes(&text), &problem)
                                   : NULL;
    uint64_t replicas;
    if (file == NULL || file->keyspaces_count == 0 || file->keyspaces[0].n == NULL ||
        !text_parse_u64(bytes_of_text(file->keyspaces[0].n), &replicas))
        replicas = INIT_REPLICAS;
    if (file != NULL)
        config_file_free(file);
    buffer_deinit(&text);
    return replicas;
}

/* Fills what the flags left out, and checks that it fits together. */
static int complete(struct local_cluster *cluster) {
    if (cluster->is_linearizable && (cluster->r != 0 || cluster->w != 0))
        return options_refuse("with --linearizable, quorums are majorities: leave --r and --w out");
    if (cluster->n > cluster->nodes)
        return options_refuse("--n may be at most the number of nodes (%llu)",
                              (unsigned long long)cluster->nodes);
    if (cluster->n == 0)
        cluster->n = default_replicas(cluster);
    if (cluster->r == 0)
        cluster->r = cluster->n / 2 + 1;
    if (cluster->w == 0)
        cluster->w = cluster->n / 2 + 1;
    if (cluster->r > cluster->n || cluster->w > cluster->n)
        return options_refuse("--r and --w may be at most --n");
    if (cluster->port + PEER_PORT_DISTANCE + cluster->nodes > PORT_MAX)
        return options_refuse("--port is too high: peers listen %d ports higher",
                              PEER_PORT_DISTANCE);
    return EXIT_DONE;
}

int subcommand_local_cluster(int argc, char **argv) {
    struct local_cluster cluster = {
        .port = 7000, .directory = "dunlin-cluster", .sync = "interval", .log_level = "warning"};
    const struct option_row rows[] = {
        option_number("--port PORT", &cluster.port, 1, PORT_MAX,
                      "of the first node's clients; the next nodes take the next ports (default "
                      "7000). Peers listen 1000 ports higher"),
        option_text("--dir DIRECTORY", &cluster.directory,
                    "where the nodes keep data (default dunlin-cluster)"),
        option_flag("--linearizable", &cluster.is_linearizable, INIT_LINEARIZABLE_HELP),
        option_text("--sync POLICY", &cluster.sync, "always, interval (default) or never"),
        option_number("--n N", &cluster.n, 1, KEYSPACE_REPLICAS_MAX,
                      "replicas (default 3, as far as there are nodes for them)"),
        option_number("--r R", &cluster.r, 1, KEYSPACE_REPLICAS_MAX,
                      "the quorum of reads (default: a majority of the replicas)"),
        option_number("--w W", &cluster.w, 1, KEYSPACE_REPLICAS_MAX,
                      "the quorum of writes (default: a majority of the replicas)"),
        option_text("--log-level LEVEL", &cluster.log_level,
                    "none, error, warning (default), info or detail"),
        OPTIONS_END,
    };
    struct operands words = options_read("dunlin local-cluster", USAGE, rows, argc, argv);
    if (words.count != 1 || !text_parse_u64(bytes_of_text(words.items[0]), &cluster.nodes) ||
        cluster.nodes < 1 || cluster.nodes > CLUSTER_NODES_MAX)
        return options_refuse("say how many nodes, from 1 to %d: dunlin local-cluster 3",
                              CLUSTER_NODES_MAX);
    int code = complete(&cluster);
    return code == EXIT_DONE ? run(&cluster) : code;
}
