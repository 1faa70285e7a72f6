/* Pauses that a node can easily miss. A write that has waited in a socket meanwhile is refused. */
#include "tests/server/support/conversation.h"

#include <glob.h>
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

enum { SUSPENDED_MILLISECONDS = 1200 };

static const char OLD[] = "SET key old\r\n";

static long milliseconds(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

static void expect_refusal(redisContext *client) {
    char text[256] = "";
    assert_true(read(client->fd, text, sizeof text - 1) > 0);
    assert_non_null(strstr(text, "-BUSY"));
    await_answer(client, "new", "GET key");
    await_answer(client, "OK", "SET key newer");
}

/* CLOCK_MONOTONIC stands still meanwhile. Here the time of day does so, too, so only CLOCK_BOOTTIME
 * shows the pause. */
static void a_write_that_waited_in_the_socket_of_a_suspended_machine_is_refused(void **state) {
    (void)state;
    struct test_cluster cluster;
    char text[256] = "";
    cluster_start_with(&cluster, 1, "timing: {request_timeout: 1s}\n", "dunlin_other_host");
    redisContext *client = cluster_connect(&cluster, 0);
    await_answer(client, "OK", "SET key new");
    cluster_pause_node(&cluster, 0);
    long began = milliseconds();
    assert_int_equal(write(client->fd, OLD, strlen(OLD)), strlen(OLD));
    poll(NULL, 0, SUSPENDED_MILLISECONDS);
    (void)snprintf(text, sizeof text, "%ld\n", milliseconds() - began);
    cluster_tell(&cluster, "suspended", text);
    cluster_resume_node(&cluster, 0);
    expect_refusal(client);
    redisFree(client);
    cluster_stop(&cluster);
}

static pid_t find_io_thread(pid_t process) {
    char text[64];
    glob_t names;
    pid_t found = 0;
    int start = snprintf(text, sizeof text, "/proc/%d/task/", (int)process);
    (void)snprintf(text + start, sizeof text - (size_t)start, "*/comm");
    assert_int_equal(glob(text, 0, NULL, &names), 0);
    for (size_t i = 0; i < names.gl_pathc; i++) {
        FILE *file = fopen(names.gl_pathv[i], "r");
        if (file == NULL)
            continue; /* The thread has ended. */
        if (fgets(text, sizeof text, file) != NULL && strcmp(text, "dunlin-io\n") == 0)
            found = (pid_t)strtol(names.gl_pathv[i] + start, NULL, 10);
        (void)fclose(file);
    }
    globfree(&names);
    assert_int_not_equal(found, 0);
    return found;
}

/* The engine's thread could go on, as when it is the first to wake from a pause of the process. */
static void a_write_that_waited_for_an_io_thread_is_refused(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 1, "io_threads: 1\ntiming: {request_timeout: 1s}\n");
    redisContext *client = cluster_connect(&cluster, 0);
    await_answer(client, "OK", "SET key new");
    pid_t thread = find_io_thread(cluster.processes[0]);
    bool may_trace = ptrace(PTRACE_SEIZE, thread, NULL, NULL) == 0;
    if (may_trace) {
        assert_int_equal(ptrace(PTRACE_INTERRUPT, thread, NULL, NULL), 0);
        assert_int_equal(waitpid(thread, NULL, __WALL), thread);
        assert_int_equal(write(client->fd, OLD, strlen(OLD)), strlen(OLD));
        poll(NULL, 0, SUSPENDED_MILLISECONDS);
        assert_int_equal(ptrace(PTRACE_DETACH, thread, NULL, NULL), 0);
        expect_refusal(client);
    }
    redisFree(client);
    cluster_stop(&cluster);
    if (!may_trace)
        skip();
}

/* TIER push TIMED */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_write_that_waited_in_the_socket_of_a_suspended_machine_is_refused),
        cmocka_unit_test(a_write_that_waited_for_an_io_thread_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
