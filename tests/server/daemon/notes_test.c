/* A node says no more than `log_level` lets it, whoever in it speaks. */
#include "tests/server/support/conversation.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/wait.h>

#include <cmocka.h>

/* A signal that changes nothing gives a warning, and the end of a node some information. */
static void a_node_says_what_its_log_level_lets_it(void **state) {
    (void)state;
    static const char *const LEVELS[] = {"none", "error", "warning", "info", "detail"};
    enum { WARNING = 2, INFO = 3, COUNT = 5 };
    for (int level = 0; level < COUNT; level++) {
        char settings[100];
        snprintf(settings, sizeof settings,
                 "log_level: %s\nkeyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n",
                 LEVELS[level]);
        struct test_cluster cluster;
        cluster_start(&cluster, 1, settings);
        redisContext *client = cluster_connect(&cluster, 0);
        assert_int_equal(kill(cluster.processes[0], SIGUSR1), 0);
        expect(client, "PONG", "PING");
        redisFree(client);
        int status = cluster_end_node(&cluster, 0, SIGTERM);
        assert_true(WIFEXITED(status) && WEXITSTATUS(status) == 0);
        assert_int_equal(cluster_has_noted(&cluster, 0, "Z warning: "), level >= WARNING);
        assert_int_equal(cluster_has_noted(&cluster, 0, "Z info: "), level >= INFO);
        cluster_stop(&cluster);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_node_says_what_its_log_level_lets_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
