/* A machine is suspended: CLOCK_MONOTONIC stands still meanwhile. Here the time of day does so,
 * too, so only CLOCK_BOOTTIME shows the pause. */
#include "tests/server/support/conversation.h"

#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

enum { SUSPENDED_MILLISECONDS = 1200 };

static long milliseconds(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

static void a_write_that_waited_in_the_socket_of_a_suspended_machine_is_refused(void **state) {
    (void)state;
    static const char OLD[] = "SET key old\r\n";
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
    assert_true(read(client->fd, text, sizeof text - 1) > 0);
    assert_non_null(strstr(text, "-BUSY"));
    await_answer(client, "new", "GET key");
    await_answer(client, "OK", "SET key newer");
    redisFree(client);
    cluster_stop(&cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_write_that_waited_in_the_socket_of_a_suspended_machine_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
