/* At every signal from an operator, a shell or a supervisor, a node stops cleanly or goes on. */
#include "tests/server/support/conversation.h"

#include <fcntl.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

static const char ALONE[] = "keyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n";

static void signals_that_mean_no_stop_change_nothing(void **state) {
    (void)state;
    static const int SIGNALS[] = {SIGHUP, SIGUSR1, SIGUSR2, SIGPIPE, SIGXFSZ};
    struct test_cluster cluster;
    cluster_start(&cluster, 1, ALONE);
    redisContext *client = cluster_connect(&cluster, 0);
    for (size_t i = 0; i < sizeof SIGNALS / sizeof SIGNALS[0]; i++) {
        assert_int_equal(kill(cluster.processes[0], SIGNALS[i]), 0);
        expect(client, "OK", "SET signal %d", SIGNALS[i]);
    }
    cluster_await_note(&cluster, 0, "has reloaded its configuration");
    cluster_await_note(&cluster, 0, "signal USR1 changes nothing");
    expect(client, "PONG", "PING");
    redisFree(client);
    cluster_stop(&cluster);
}

static void each_way_to_ask_for_a_stop_is_graceful_also_when_it_is_said_twice(void **state) {
    (void)state;
    static const int SIGNALS[] = {SIGTERM, SIGINT, SIGQUIT};
    struct test_cluster cluster;
    cluster_start(&cluster, 1, ALONE);
    for (size_t i = 0; i < sizeof SIGNALS / sizeof SIGNALS[0]; i++) {
        redisContext *client = cluster_connect(&cluster, 0);
        expect(client, "OK", "SET stopped %d", SIGNALS[i]);
        kill(cluster.processes[0], SIGNALS[i]);
        int status = cluster_end_node(&cluster, 0, SIGNALS[i]);
        assert_true(WIFEXITED(status));
        assert_int_equal(WEXITSTATUS(status), 0);
        redisFree(client);
        cluster_start_node(&cluster, 0);
    }
    cluster_stop(&cluster);
}

static bool has_ended(pid_t process) {
    siginfo_t ended = {0};
    assert_int_equal(waitid(P_PID, (id_t)process, &ended, WEXITED | WNOHANG | WNOWAIT), 0);
    return ended.si_pid != 0;
}

static void no_signal_kills_a_node_that_is_stopping(void **state) {
    (void)state;
    static const int SIGNALS[] = {SIGTERM, SIGHUP, SIGINT, SIGUSR1};
    struct test_cluster cluster;
    cluster_start(&cluster, 1, ALONE);
    for (int life = 0; life < 3; life++) {
        redisFree(cluster_connect(&cluster, 0));
        for (size_t i = 0; !has_ended(cluster.processes[0]); i++) {
            assert_int_equal(kill(cluster.processes[0], SIGNALS[i % 4]), 0);
            usleep(20);
        }
        assert_int_equal(cluster_end_node(&cluster, 0, SIGTERM), 0);
        cluster_start_node(&cluster, 0);
    }
    redisFree(cluster_connect(&cluster, 0));
    cluster_stop(&cluster);
}

/* A full pipe: the program that was to read the notes stands still, or has gone. */
static void a_node_does_not_wait_for_those_who_read_its_notes(void **state) {
    (void)state;
    int pipes[2];
    assert_int_equal(pipe(pipes), 0);
    struct test_cluster cluster;
    cluster_prepare(&cluster, 1, NULL);
    cluster.notes = pipes[1];
    cluster_configure(&cluster, 0, ALONE);
    cluster_start_node(&cluster, 0);
    redisContext *client = cluster_connect(&cluster, 0);
    static char rest[1 << 16];
    assert_int_equal(fcntl(pipes[1], F_SETFL, O_NONBLOCK), 0);
    while (write(pipes[1], rest, sizeof rest) > 0) {
    }
    assert_int_equal(fcntl(pipes[1], F_SETFL, 0), 0);
    for (int reader_is_there = 1; reader_is_there >= 0; reader_is_there--) {
        assert_int_equal(kill(cluster.processes[0], SIGHUP), 0);
        expect(client, "OK", "SET reader %d", reader_is_there);
        expect(client, "PONG", "PING");
        if (reader_is_there)
            close(pipes[0]);
    }
    close(pipes[1]);
    redisFree(client);
    assert_true(WIFEXITED(cluster_end_node(&cluster, 0, SIGTERM)));
    cluster_stop(&cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(signals_that_mean_no_stop_change_nothing),
        cmocka_unit_test(each_way_to_ask_for_a_stop_is_graceful_also_when_it_is_said_twice),
        cmocka_unit_test(no_signal_kills_a_node_that_is_stopping),
        cmocka_unit_test(a_node_does_not_wait_for_those_who_read_its_notes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
