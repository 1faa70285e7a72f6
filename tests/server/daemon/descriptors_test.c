/* File descriptors are shared out: a node refuses clients beyond their share, so they take none
 * from files and peers. */
#include "server/daemon/system/descriptors.h"
#include "tests/server/support/conversation.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

enum { ALLOWED = 192, CROWD = 120 };

/* Small tables, so that the store opens files while the crowd is there. */
static const char SETTINGS[] =
    "keyspaces:\n  - {name: default, n: 2, r: 2, w: 2, sloppy: false}\n"
    "store: {memtable: 64KiB, table: 64KiB, log_segment: 64KiB}\n";

/* Sockets that the node has open to its clients, as the system counts them. `waiting`: bytes that
 * these have not taken from it. */
static int count_clients(const struct test_cluster *cluster, int node, unsigned long *waiting) {
    char path[64], line[256], wanted[32];
    snprintf(path, sizeof path, "/proc/%d/net/tcp", (int)cluster->processes[node]);
    snprintf(wanted, sizeof wanted, ": 0100007F:%04X ", (unsigned)(cluster->port + node));
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    int count = 0;
    *waiting = 0;
    while (fgets(line, sizeof line, file) != NULL) {
        const char *state = strstr(line, " 01 ");
        if (strstr(line, wanted) == NULL || state == NULL)
            continue;
        count++;
        *waiting += strtoul(state + 4, NULL, 16);
    }
    fclose(file);
    return count;
}

static void await_descriptors(const struct test_cluster *cluster, int node, int clients) {
    unsigned long waiting;
    for (uint64_t until = 0; keeps_waiting(&until);) {
        if (count_clients(cluster, node, &waiting) <= clients)
            break;
    }
    assert_int_equal(count_clients(cluster, node, &waiting), clients);
}

static void files_and_peers_have_theirs_however_few_there_are(void **state) {
    (void)state;
    struct descriptor_shares shares;
    assert_false(descriptors_share(0, 1, 10000, &shares));
    assert_false(descriptors_share(1024, 1000, 10000, &shares));
    for (uint64_t limit = 64; limit <= 1 << 20; limit++) {
        for (uint32_t members = 1; members <= 64; members *= 4) {
            if (!descriptors_share(limit, members, 10000, &shares))
                continue;
            assert_true(shares.files >= 8 && shares.clients >= 4);
            assert_true(shares.files <= 512 || shares.clients >= 10000);
            assert_true(limit < 100000 || shares.files > 20000);
            assert_true(shares.files + shares.clients + 2 * members < limit);
        }
    }
}

static void the_soft_limit_is_raised_to_the_hard_one(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_prepare(&cluster, 1, NULL);
    cluster.descriptors_max = ALLOWED;
    cluster_configure(&cluster, 0, "");
    cluster_start_node(&cluster, 0);
    redisFree(cluster_connect(&cluster, 0));
    struct rlimit limit;
    assert_int_equal(prlimit(cluster.processes[0], RLIMIT_NOFILE, NULL, &limit), 0);
    assert_int_equal(limit.rlim_cur, ALLOWED);
    cluster_stop(&cluster);
}

static void clients_beyond_the_descriptors_are_told_so_and_the_others_served(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_prepare(&cluster, 2, NULL);
    cluster.descriptors_max = ALLOWED;
    for (int i = 0; i < 2; i++)
        cluster_configure(&cluster, i, SETTINGS);
    for (int i = 0; i < 2; i++)
        cluster_start_node(&cluster, i);
    redisContext *first = cluster_connect(&cluster, 0);
    await_answer(first, "OK", "SET key value");
    redisContext *crowd[CROWD];
    int served = 0;
    for (int i = 0; i < CROWD; i++) {
        crowd[i] = redisConnect("127.0.0.1", cluster.port);
        assert_int_equal(crowd[i]->err, 0);
        redisReply *reply = redisCommand(crowd[i], "PING");
        assert_non_null(reply);
        if (reply->type == REDIS_REPLY_ERROR)
            assert_non_null(strstr(reply->str, "max number of clients reached"));
        else
            served++;
        freeReplyObject(reply);
    }
    assert_true(served > 0 && served < CROWD);
    cluster_await_note(&cluster, 0, "refuses clients");
    char refused[40];
    snprintf(refused, sizeof refused, "rejected_connections:%d\r", CROWD - served);
    expect(first, refused, "INFO clients");
    static char value[1000];
    memset(value, 'v', sizeof value - 1);
    for (int i = 0; i < 400; i++)
        expect(first, "OK", "SET key:%d %s", i, value);
    expect(first, "OK", "SAVE");
    /* A peer that comes back finds room. */
    cluster_end_node(&cluster, 1, SIGKILL);
    cluster_start_node(&cluster, 1);
    await_answer(first, "OK", "SET key after");
    for (int i = 0; i < CROWD; i++)
        redisFree(crowd[i]);
    redisFree(first);
    cluster_stop(&cluster);
}

/* The file becomes longer each time that the node tries to accept a connection. */
static void await_attempts(const char *path) {
    enum { ATTEMPTS = 4 };
    struct stat facts = {0};
    for (uint64_t until = 0; keeps_waiting(&until) && facts.st_size < ATTEMPTS;)
        assert_int_equal(stat(path, &facts), 0);
    assert_true(facts.st_size >= ATTEMPTS);
}

/* The node neither spins, nor refuses the clients that wait. */
static void connections_that_cannot_be_accepted_wait_until_they_can(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start_with(&cluster, 1, "keyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n",
                       "dunlin_other_host");
    redisContext *first = cluster_connect(&cluster, 0);
    cluster_tell(&cluster, "full", "");
    redisContext *second = redisConnect("127.0.0.1", cluster.port);
    assert_int_equal(second->err, 0);
    cluster_await_note(&cluster, 0, "cannot accept connections for now");
    expect(first, "OK", "SET fruit apple");
    char path[TEST_PATH_SIZE + 8];
    snprintf(path, sizeof path, "%s/full", cluster.directory);
    await_attempts(path);
    assert_int_equal(unlink(path), 0);
    expect(second, "apple", "GET fruit");
    redisFree(first);
    redisFree(second);
    cluster_stop(&cluster);
}

/* Its socket holds little, from the first byte on: what it does not read stays in the node. */
static redisContext *connect_silent(const struct test_cluster *cluster) {
    redisContext *silent = redisConnect("127.0.0.1", cluster->port);
    assert_int_equal(silent->err, 0);
    static const int SMALL = 4096;
    assert_int_equal(setsockopt(silent->fd, SOL_SOCKET, SO_RCVBUF, &SMALL, sizeof SMALL), 0);
    return silent;
}

/* Each of these has sent a command that ends its connection, with more output before it than the
 * sockets hold, and reads none. */
static void clients_that_never_read_their_last_words_keep_no_descriptor(void **state) {
    (void)state;
    enum { SILENT = 4, ASKED = 6 };
    struct test_cluster cluster;
    cluster_start(&cluster, 1,
                  "keyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n"
                  "timing: {request_timeout: 100ms, client_patience: 100ms}\n");
    redisContext *client = cluster_connect(&cluster, 0);
    static char value[1 << 20];
    memset(value, 'v', sizeof value - 1);
    await_answer(client, "OK", "SET large %s", value);
    redisContext *silent[SILENT];
    for (int i = 0; i < SILENT; i++) {
        silent[i] = connect_silent(&cluster);
        for (int j = 0; j < ASKED; j++)
            redisAppendCommand(silent[i], "GET large");
        redisAppendCommand(silent[i], "QUIT");
        int is_sent = 0;
        while (!is_sent)
            assert_int_equal(redisBufferWrite(silent[i], &is_sent), REDIS_OK);
    }
    await_answer(client, "connected_clients:1\r", "INFO clients");
    await_descriptors(&cluster, 0, 1);
    for (int i = 0; i < SILENT; i++)
        redisFree(silent[i]);
    redisFree(client);
    cluster_stop(&cluster);
}

/* Whether some of the bytes that the client is owed stay in the node. The system may take them a
 * little later, so it is asked more than once. */
static bool keeps_some(const struct test_cluster *cluster, const redisContext *client,
                       unsigned long owed) {
    bool keeps = true;
    for (int i = 0; i < 5 && keeps; i++) {
        unsigned long waiting = 0;
        int heard = 0;
        usleep(i == 0 ? 0 : 20000);
        /* What has arrived waits no longer in the node's socket too. */
        assert_int_equal(setsockopt(client->fd, IPPROTO_TCP, TCP_QUICKACK, &(int){1}, sizeof(int)),
                         0);
        (void)count_clients(cluster, 0, &waiting);
        assert_int_equal(ioctl(client->fd, FIONREAD, &heard), 0);
        keeps = owed > waiting + (unsigned long)heard;
    }
    return keeps;
}

/* Asks until the system takes no more of the answers, so that a little is left in the node. When
 * that hears QUIT it has closed the connection for itself, and waits only for the socket. */
static void a_client_that_leaves_its_very_last_word_keeps_no_descriptor(void **state) {
    (void)state;
    enum { SIZE = 16000, ANSWER = SIZE + 10 }; /* $16000, and two ends of lines */
    struct test_cluster cluster;
    cluster_start(&cluster, 1,
                  "keyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n"
                  "timing: {request_timeout: 500ms, client_patience: 20s}\n");
    redisContext *client = cluster_connect(&cluster, 0);
    static char value[SIZE + 1];
    memset(value, 'v', SIZE);
    await_answer(client, "OK", "SET word %s", value);
    redisContext *silent = connect_silent(&cluster);
    unsigned long owed = 0;
    while (!keeps_some(&cluster, silent, owed)) {
        (void)send(silent->fd, "GET word\r\n", 10, MSG_NOSIGNAL);
        owed += ANSWER;
        /* The node has heard what came before the first of these when it answers the second. */
        expect(client, "PONG", "PING");
        expect(client, "PONG", "PING");
    }
    (void)send(silent->fd, "QUIT\r\n", 6, MSG_NOSIGNAL);
    await_descriptors(&cluster, 0, 1);
    redisFree(silent);
    redisFree(client);
    cluster_stop(&cluster);
}

/* TIER push TIMED */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(files_and_peers_have_theirs_however_few_there_are),
        cmocka_unit_test(the_soft_limit_is_raised_to_the_hard_one),
        cmocka_unit_test(connections_that_cannot_be_accepted_wait_until_they_can),
        cmocka_unit_test(clients_that_never_read_their_last_words_keep_no_descriptor),
        cmocka_unit_test(a_client_that_leaves_its_very_last_word_keeps_no_descriptor),
        cmocka_unit_test(clients_beyond_the_descriptors_are_told_so_and_the_others_served),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
