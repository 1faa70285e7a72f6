/* Members that are known by name, and a name server that is gone: it costs no client an answer. */
#include "tests/server/support/conversation.h"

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

static const char SETTINGS[] = "keyspaces:\n"
                               "  - {name: default, n: 2, r: 2, w: 2, sloppy: false}\n"
                               "  - {name: own, prefix: \"own:\", n: 1, r: 1, w: 1}\n"
                               "timing: {reconnect_after: 100ms}\n";

static void begin(struct test_cluster *cluster, const char *names) {
    cluster_prepare(cluster, 2, "dunlin_other_host");
    cluster->by_name = true;
    cluster_tell(cluster, "names", names);
    for (int i = 0; i < 2; i++)
        cluster_configure(cluster, i, SETTINGS);
    for (int i = 0; i < 2; i++)
        cluster_start_node(cluster, i);
}

/* More look-ups hang than libuv's pool has threads, and a node that syncs needs that pool. */
static void a_name_server_that_never_answers_holds_up_neither_clients_nor_files(void **state) {
    (void)state;
    static const char ALONE[] = "keyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n"
                                "store: {sync: always}\n"
                                "timing: {reconnect_after: 10ms}\n";
    struct test_cluster cluster;
    cluster_prepare(&cluster, TEST_NODES_MAX, "dunlin_other_host");
    cluster.by_name = true;
    cluster_tell(
        &cluster, "names",
        "n1 127.0.0.1\nn2 never\nn3 never\nn4 never\nn5 never\nn6 never\nn7 never\nn8 never\n");
    cluster_configure(&cluster, 0, ALONE);
    cluster_start_node(&cluster, 0);
    redisContext *client = cluster_connect(&cluster, 0);
    cluster_await_note(&cluster, 0, "cannot be looked up (the name server does not answer)");
    /* A new node that has met nobody writes only the keys that it owns alone, an eighth of them.
     * It refuses the others at once, and its files are synced. */
    int written = 0;
    for (int i = 0; i < 100; i++)
        written += answers(client, "OK", "SET key:%d value", i);
    assert_in_range(written, 1, 25);
    expect(client, "OK", "SAVE");
    redisFree(client);
    int status = cluster_end_node(&cluster, 0, SIGTERM);
    assert_true(WIFEXITED(status) && WEXITSTATUS(status) == 0);
    cluster_stop(&cluster);
}

static void every_result_of_a_name_is_tried(void **state) {
    (void)state;
    struct test_cluster cluster;
    begin(&cluster, "n1 127.0.0.2,127.0.0.1\nn2 127.0.0.3,127.0.0.2,127.0.0.1\n");
    redisContext *client = cluster_connect(&cluster, 0);
    await_answer(client, "OK", "SET fruit apple");
    redisFree(client);
    cluster_stop(&cluster);
}

static void members_are_found_where_they_were_when_the_name_server_is_gone(void **state) {
    (void)state;
    struct test_cluster cluster;
    begin(&cluster, "n1 127.0.0.1\nn2 127.0.0.1\n");
    redisContext *client = cluster_connect(&cluster, 0);
    await_answer(client, "OK", "SET fruit apple");
    cluster_tell(&cluster, "names", "n1 127.0.0.1\nn2 never\n");
    cluster_end_node(&cluster, 1, SIGKILL);
    cluster_start_node(&cluster, 1);
    await_answer(client, "OK", "SET fruit pear");
    cluster_await_note(&cluster, 0, "goes on with the last one known");
    cluster_tell(&cluster, "names", "n1 127.0.0.1\n");
    cluster_end_node(&cluster, 1, SIGKILL);
    cluster_start_node(&cluster, 1);
    await_answer(client, "OK", "SET fruit plum");
    redisFree(client);
    cluster_stop(&cluster);
}

static void a_member_that_has_no_name_yet_is_met_when_it_has_one(void **state) {
    (void)state;
    struct test_cluster cluster;
    begin(&cluster, "n1 127.0.0.1\n");
    cluster_await_note(&cluster, 0, "tries again");
    cluster_tell(&cluster, "names", "n1 127.0.0.1\nn2 127.0.0.1\n");
    redisContext *client = cluster_connect(&cluster, 0);
    await_answer(client, "OK", "SET fruit apple");
    redisFree(client);
    cluster_stop(&cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_name_server_that_never_answers_holds_up_neither_clients_nor_files),
        cmocka_unit_test(every_result_of_a_name_is_tried),
        cmocka_unit_test(members_are_found_where_they_were_when_the_name_server_is_gone),
        cmocka_unit_test(a_member_that_has_no_name_yet_is_met_when_it_has_one),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
