#include "tests/server/support/processes.h"

#include "server/yaml/daemon_settings.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

/* Below the ports that the system gives to clients. */
enum {
    PORT_FIRST = 21000,
    PORTS_PER_TEST = 2 * TEST_NODES_MAX,
    PORT_BLOCKS = 600,
    LOCAL_PEERS_DISTANCE = 1000, /* The peers of `local-cluster` listen this much higher. */
    NOTES_SIZE = 1 << 20,
    PAUSE_MILLISECONDS = 25,
};

/* A test that fails leaves its nodes running, on the ports of the next one. */
static pid_t left_running[TEST_NODES_MAX];

static void end_what_is_left(void) {
    for (int i = 0; i < TEST_NODES_MAX; i++) {
        if (left_running[i] == 0)
            continue;
        kill(left_running[i], SIGKILL);
        waitpid(left_running[i], NULL, 0);
        left_running[i] = 0;
    }
}

bool keeps_waiting(uint64_t *until) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    uint64_t milliseconds = (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
    if (*until == 0) {
        *until = milliseconds + TEST_PATIENCE_SECONDS * 1000;
        return true;
    }
    poll(NULL, 0, PAUSE_MILLISECONDS);
    return milliseconds < *until;
}

const char *dunlin_program(void) {
    static char path[TEST_PATH_SIZE];
    ssize_t size = readlink("/proc/self/exe", path, sizeof path - 16);
    assert_true(size > 0);
    path[size] = 0;
    strcpy(strrchr(path, '/'), "/dunlin");
    return path;
}

/* Binding fails if anybody has the port. Afterwards only a server that reuses addresses, as a node
 * does, can bind it too. Returns the socket, or -1. */
static int reserve_port(int port) {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons((uint16_t)port)};
    int reserved = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_true(reserved >= 0);
    if (bind(reserved, (struct sockaddr *)&address, sizeof address) != 0) {
        close(reserved);
        return -1;
    }
    assert_int_equal(setsockopt(reserved, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int)), 0);
    return reserved;
}

static bool reserve_ports(int first) {
    int reserved[2 * PORTS_PER_TEST];
    int count = 0;
    while (count < 2 * PORTS_PER_TEST &&
           (reserved[count] = reserve_port(first + count / 2 + count % 2 * LOCAL_PEERS_DISTANCE)) >=
               0)
        count++;
    if (count == 2 * PORTS_PER_TEST)
        return true;
    while (count > 0)
        close(reserved[--count]);
    return false;
}

/* The ports stay reserved until the process ends, so no other test takes those of a node that is
 * down. */
static int first_own_port(void) {
    static int first;
    for (int tried = 0; first == 0 && tried < PORT_BLOCKS; tried++) {
        int candidate = PORT_FIRST + (int)((getpid() + tried) % PORT_BLOCKS) * PORTS_PER_TEST;
        if (reserve_ports(candidate))
            first = candidate;
    }
    assert_int_not_equal(first, 0);
    return first;
}

void cluster_prepare(struct test_cluster *cluster, int nodes, const char *program) {
    end_what_is_left();
    memset(cluster, 0, sizeof *cluster);
    cluster->program = program;
    cluster->nodes = nodes;
    cluster->port = first_own_port();
    /* Faults are as good on a file system in memory, and its syncs take no time. */
    bool in_memory = program != NULL && access("/dev/shm", W_OK) == 0;
    strcpy(cluster->directory,
           in_memory ? "/dev/shm/dunlin-test-XXXXXX" : "/tmp/dunlin-test-XXXXXX");
    assert_non_null(mkdtemp(cluster->directory));
}

static FILE *open_file(const struct test_cluster *cluster, const char *name, const char *mode) {
    char path[TEST_PATH_SIZE + 32];
    snprintf(path, sizeof path, "%s/%s", cluster->directory, name);
    return fopen(path, mode);
}

/* A slow disk or a busy machine must neither fail a request nor look like a failed node. */
static void write_with_long_timeouts(FILE *file, const char *settings) {
    static const char TIMING[] = "timing: {";
    static const char *const KEYS[] = {"request_timeout:", "suspect_after:"};
    const char *own = strstr(settings, TIMING);
    fprintf(file, "%.*s%s", own == NULL ? 0 : (int)(own - settings), settings, TIMING);
    for (size_t i = 0; i < sizeof KEYS / sizeof *KEYS; i++) {
        if (strstr(settings, KEYS[i]) == NULL)
            fprintf(file, "%s 20s, ", KEYS[i]);
    }
    if (own == NULL)
        fprintf(file, "}\n%s", settings);
    else
        fputs(own + strlen(TIMING), file);
}

/* A founder's first file comes with a ticket, like that of `dunlin init`. */
static void give_ticket_once(const struct test_cluster *cluster, const char *file_name) {
    char ticket[48];
    FILE *earlier = open_file(cluster, file_name, "r");
    snprintf(ticket, sizeof ticket, "%s" FOUNDING_TICKET, file_name);
    if (earlier != NULL)
        fclose(earlier);
    else
        cluster_tell(cluster, ticket, "");
}

void cluster_configure(const struct test_cluster *cluster, int node, const char *settings) {
    char name[32];
    snprintf(name, sizeof name, "n%d.yaml", node + 1);
    if (cluster->asks[node] == 0)
        give_ticket_once(cluster, name);
    FILE *file = open_file(cluster, name, "w");
    assert_non_null(file);
    fprintf(file,
            "cluster: test\nnode: n%d\ndirectory: %s/n%d\nlisten: 127.0.0.1:%d\nlisten_peers: "
            "127.0.0.1:%d\n",
            node + 1, cluster->directory, node + 1, cluster->port + node,
            cluster->port + TEST_NODES_MAX + node);
    if (cluster->has_shipped_timing)
        fputs(settings, file);
    else
        write_with_long_timeouts(file, settings);
    if (cluster->asks[node] == 0)
        fputs("members:\n", file);
    for (int i = 0; i < cluster->nodes && cluster->asks[node] == 0; i++) {
        char host[32] = "127.0.0.1";
        if (cluster->peer_host != NULL)
            snprintf(host, sizeof host, "%s", cluster->peer_host);
        if (cluster->by_name)
            snprintf(host, sizeof host, "n%d", i + 1);
        fprintf(file, "  - {name: n%d, address: \"%s:%d\", client_address: \"127.0.0.1:%d\"}\n",
                i + 1, host, cluster->port + TEST_NODES_MAX + i, cluster->port + i);
    }
    assert_int_equal(fclose(file), 0);
}

/* A process that reads it meanwhile sees the old text or the new one. */
void cluster_tell(const struct test_cluster *cluster, const char *name, const char *text) {
    char path[TEST_PATH_SIZE + 32], next[TEST_PATH_SIZE + 32];
    snprintf(path, sizeof path, "%s/%s", cluster->directory, name);
    snprintf(next, sizeof next, "%s/%s.next", cluster->directory, name);
    FILE *file = fopen(next, "w");
    assert_non_null(file);
    fputs(text, file);
    assert_int_equal(fclose(file), 0);
    assert_int_equal(rename(next, path), 0);
}

void cluster_start(struct test_cluster *cluster, int nodes, const char *settings) {
    cluster_start_with(cluster, nodes, settings, NULL);
}

void cluster_start_with(struct test_cluster *cluster, int nodes, const char *settings,
                        const char *program) {
    cluster_prepare(cluster, nodes, program);
    for (int i = 0; i < nodes; i++)
        cluster_configure(cluster, i, settings);
    for (int i = 0; i < nodes; i++)
        cluster_start_node(cluster, i);
}

/* In the child: what a node of this cluster is surrounded by. */
static void surround(const struct test_cluster *cluster, int node) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    char path[TEST_PATH_SIZE + 32];
    snprintf(path, sizeof path, "%s/n%d.notes", cluster->directory, node + 1);
    dup2(cluster->notes != 0 ? cluster->notes : open(path, O_WRONLY | O_CREAT | O_APPEND, 0600),
         STDERR_FILENO);
    syscall(SYS_close_range, STDERR_FILENO + 1, ~0u, 0);
    snprintf(path, sizeof path, "%s/faults", cluster->directory);
    setenv("DUNLIN_FAULTS", path, 1);
    setenv("DUNLIN_HOST", cluster->directory, 1);
    rlim_t descriptors = (rlim_t)cluster->descriptors_max;
    if (descriptors != 0)
        setrlimit(RLIMIT_NOFILE,
                  &(struct rlimit){.rlim_cur = descriptors / 2, .rlim_max = descriptors});
}

void cluster_start_node(struct test_cluster *cluster, int node) {
    char config[TEST_PATH_SIZE + 32];
    snprintf(config, sizeof config, "%s/n%d.yaml", cluster->directory, node + 1);
    char other[TEST_PATH_SIZE + 32];
    const char *program = dunlin_program();
    if (cluster->program != NULL && strchr(cluster->program, '/') != NULL) {
        program = cluster->program;
    } else if (cluster->program != NULL) {
        snprintf(other, sizeof other, "%.*s/%s", (int)(strrchr(program, '/') - program), program,
                 cluster->program);
        program = other;
    }
    pid_t process = fork();
    assert_true(process >= 0);
    if (process == 0) {
        surround(cluster, node);
        int asked = cluster->asks[node];
        execl(program, program, "serve", "--config", config, asked == 0 ? NULL : "--join",
              cluster_address(cluster, asked - 1), (char *)NULL);
        _exit(127);
    }
    cluster->processes[node] = left_running[node] = process;
}

void cluster_join_node(struct test_cluster *cluster, int node, int known, const char *settings) {
    cluster->asks[node] = known + 1;
    if (cluster->nodes <= node)
        cluster->nodes = node + 1;
    cluster_configure(cluster, node, settings);
    cluster_start_node(cluster, node);
}

char *cluster_address(const struct test_cluster *cluster, int node) {
    static char addresses[4][32];
    static int next;
    char *address = addresses[next++ % 4];
    snprintf(address, sizeof *addresses, "127.0.0.1:%d", cluster->port + node);
    return address;
}

int cluster_end_node(struct test_cluster *cluster, int node, int signal) {
    int status = 0;
    assert_int_equal(kill(cluster->processes[node], signal), 0);
    assert_int_equal(waitpid(cluster->processes[node], &status, 0), cluster->processes[node]);
    cluster->processes[node] = left_running[node] = 0;
    return status;
}

void cluster_pause_node(const struct test_cluster *cluster, int node) {
    int status;
    assert_int_equal(kill(cluster->processes[node], SIGSTOP), 0);
    assert_int_equal(waitpid(cluster->processes[node], &status, WUNTRACED),
                     cluster->processes[node]);
}

void cluster_resume_node(const struct test_cluster *cluster, int node) {
    assert_int_equal(kill(cluster->processes[node], SIGCONT), 0);
}

void cluster_replace_disk(struct test_cluster *cluster, int node) {
    char command[TEST_PATH_SIZE + 32];
    snprintf(command, sizeof command, "rm -r %s/n%d", cluster->directory, node + 1);
    cluster_end_node(cluster, node, SIGKILL);
    assert_int_equal(system(command), 0);
}

void cluster_stop(struct test_cluster *cluster) {
    for (int i = 0; i < cluster->nodes; i++) {
        if (cluster->processes[i] > 0)
            cluster_end_node(cluster, i, SIGKILL);
    }
    char command[TEST_PATH_SIZE + 32];
    snprintf(command, sizeof command, "rm -rf %s", cluster->directory);
    assert_int_equal(system(command), 0);
}

bool cluster_has_noted(const struct test_cluster *cluster, int node, const char *words) {
    static char notes[NOTES_SIZE];
    char name[32];
    snprintf(name, sizeof name, "n%d.notes", node + 1);
    FILE *file = open_file(cluster, name, "r");
    size_t size = file == NULL ? 0 : fread(notes, 1, sizeof notes - 1, file);
    if (file != NULL)
        fclose(file);
    notes[size] = 0;
    return strstr(notes, words) != NULL;
}

/* Whether its process is over although no test ended it. */
static bool has_gone(const struct test_cluster *cluster, int node) {
    siginfo_t end = {0};
    return cluster->processes[node] > 0 &&
           waitid(P_PID, (id_t)cluster->processes[node], &end, WEXITED | WNOHANG | WNOWAIT) == 0 &&
           end.si_pid != 0;
}

void cluster_await_note(const struct test_cluster *cluster, int node, const char *words) {
    for (uint64_t until = 0; keeps_waiting(&until);) {
        bool was_its_last = has_gone(cluster, node);
        if (cluster_has_noted(cluster, node, words))
            return;
        if (was_its_last)
            fail_msg("n%d is gone, and never said '%s'", node + 1, words);
    }
    fail_msg("n%d never said '%s'", node + 1, words);
}

redisContext *cluster_connect(const struct test_cluster *cluster, int node) {
    static const struct timeval PATIENCE = {.tv_sec = TEST_PATIENCE_SECONDS};
    for (uint64_t until = 0; keeps_waiting(&until);) {
        redisContext *connection = redisConnect("127.0.0.1", cluster->port + node);
        assert_non_null(connection);
        if (connection->err == 0)
            assert_int_equal(redisSetTimeout(connection, PATIENCE), REDIS_OK);
        redisReply *reply = connection->err == 0 ? redisCommand(connection, "PING") : NULL;
        bool serves = reply != NULL && reply->type == REDIS_REPLY_STATUS;
        if (reply != NULL)
            freeReplyObject(reply);
        if (serves)
            return connection;
        if (connection->err == REDIS_ERR_IO && errno == EAGAIN)
            fail_msg("n%d accepts connections and does not answer", node + 1);
        if (has_gone(cluster, node))
            fail_msg("n%d is gone: see %s/n%d.notes", node + 1, cluster->directory, node + 1);
        redisFree(connection);
    }
    fail_msg("n%d does not serve on port %d", node + 1, cluster->port + node);
    return NULL;
}

int run_program(char *const arguments[], char *output, size_t size) {
    int pipes[2];
    assert_int_equal(pipe(pipes), 0);
    pid_t process = fork();
    assert_true(process >= 0);
    if (process == 0) {
        dup2(pipes[1], STDOUT_FILENO);
        dup2(pipes[1], STDERR_FILENO);
        close(pipes[0]);
        execv(dunlin_program(), arguments);
        _exit(127);
    }
    close(pipes[1]);
    size_t used = 0;
    ssize_t got;
    while (used + 1 < size && (got = read(pipes[0], output + used, size - 1 - used)) > 0)
        used += (size_t)got;
    output[used] = 0;
    close(pipes[0]);
    int status;
    assert_int_equal(waitpid(process, &status, 0), process);
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

pid_t start_program(char *const arguments[], const char *output_path) {
    pid_t process = fork();
    assert_true(process >= 0);
    if (process == 0) {
        prctl(PR_SET_PDEATHSIG, SIGTERM);
        int output = open(output_path, O_WRONLY | O_CREAT | O_APPEND, 0600);
        dup2(output, STDOUT_FILENO);
        dup2(output, STDERR_FILENO);
        execv(dunlin_program(), arguments);
        _exit(127);
    }
    return process;
}
