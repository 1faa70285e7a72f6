/* A directory belongs to one process, or to one local cluster: a second process changes nothing in
 * it. */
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

static void read_file(const char *directory, const char *name, char text[4096]) {
    char path[TEST_PATH_SIZE + 32];
    snprintf(path, sizeof path, "%s/%s", directory, name);
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    text[fread(text, 1, 4095, file)] = 0;
    fclose(file);
}

static void a_second_node_on_a_directory_ends_and_the_first_goes_on(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 1, "");
    redisContext *client = cluster_connect(&cluster, 0);
    expect(client, "OK", "SET fruit apple");
    char directory[TEST_PATH_SIZE + 8], output[4096];
    snprintf(directory, sizeof directory, "%s/n1", cluster.directory);
    char *arguments[] = {"dunlin",      "serve",          "--dir",       directory, "--listen",
                         "127.0.0.1:0", "--listen-peers", "127.0.0.1:0", NULL};
    assert_int_equal(run_program(arguments, output, sizeof output), 1);
    assert_non_null(strstr(output, "another process has it open"));
    expect(client, "apple", "GET fruit");
    expect(client, "OK", "SET fruit pear");
    redisFree(client);
    cluster_stop(&cluster);
}

static void a_second_local_cluster_in_a_directory_leaves_the_first_alone(void **state) {
    (void)state;
    struct test_cluster cluster; /* only its directory, its port and its connections */
    cluster_prepare(&cluster, 2, NULL);
    char port[16], other[16], output[TEST_PATH_SIZE + 8], before[4096], after[4096];
    snprintf(port, sizeof port, "%d", cluster.port);
    snprintf(other, sizeof other, "%d", cluster.port + 4);
    snprintf(output, sizeof output, "%s/notes", cluster.directory);
    char *first[] = {
        "dunlin", "local-cluster", "2", "--port", port, "--dir",  cluster.directory, "--n",
        "2",      "--r",           "1", "--w",    "2",  "--sync", "always",          NULL};
    char *second[] = {"dunlin", "local-cluster",   "1", "--port", other,
                      "--dir",  cluster.directory, NULL};
    pid_t process = start_program(first, output);
    redisContext *client = cluster_connect(&cluster, 0);
    await_answer(client, "OK", "SET fruit apple");
    expect(client, "default_n:2\r\ndefault_r:1\r\ndefault_w:2\r\n", "INFO cluster");
    read_file(cluster.directory, "n1.yaml", before);
    assert_non_null(strstr(before, "sync: always"));
    char said[4096];
    assert_int_equal(run_program(second, said, sizeof said), 1);
    assert_non_null(strstr(said, "nodes of another local-cluster run in"));
    read_file(cluster.directory, "n1.yaml", after);
    assert_string_equal(before, after);
    expect(client, "apple", "GET fruit");
    redisFree(client);
    int status;
    assert_int_equal(kill(process, SIGHUP),
                     0); /* its terminal is closed: it takes its nodes with it */
    assert_int_equal(waitpid(process, &status, 0), process);
    assert_true(WIFEXITED(status) && WEXITSTATUS(status) == 0);
    /* Nor does one of another size take over what the first has left. */
    assert_int_equal(run_program(second, said, sizeof said), 1);
    assert_non_null(strstr(said, "has the data of 2 nodes"));
    read_file(cluster.directory, "n1.yaml", after);
    assert_string_equal(before, after);
    cluster_stop(&cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_second_node_on_a_directory_ends_and_the_first_goes_on),
        cmocka_unit_test(a_second_local_cluster_in_a_directory_leaves_the_first_alone),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
