/* What `dunlin cluster probe` measures of real processes is what the simulator takes for a
 * cluster. */
#include "tests/server/support/conversation.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { NODES = 3, OUTPUT_SIZE = 1 << 14 };

/* The simulated machines are as slow as this one was, so they get much time. */
static const char SCENARIO[] = "name: probed\n"
                               "duration: 2m\n"
                               "cluster: {nodes: 3, request_timeout: 20s}\n"
                               "clients:\n"
                               "  - {count: 3, think_time: 400ms}\n";

/* Writes the scenario with what was measured behind it, as the documents say. */
static void append_measured(const char *measured, const char *scenario) {
    char line[OUTPUT_SIZE];
    FILE *from = fopen(measured, "r"), *to = fopen(scenario, "w");
    assert_non_null(from);
    assert_non_null(to);
    fputs(SCENARIO, to);
    while (fgets(line, sizeof line, from) != NULL)
        fputs(line, to);
    fclose(from);
    assert_int_equal(fclose(to), 0);
}

/* The cluster begins with one node, and the others join: what was in its file when a node began is
 * not what there is to measure. */
static void grow(struct test_cluster *cluster) {
    static char output[OUTPUT_SIZE];
    cluster_start(cluster, 1,
                  "partitions: 16\nkeyspaces:\n  - {name: default, n: 3, r: 2, w: 2}\n");
    await_calm(cluster);
    char *address = cluster_address(cluster, 0);
    char *plan[] = {"dunlin", "cluster", "plan", "--address", address, NULL};
    char *commit[] = {"dunlin", "cluster", "commit", "--wait", "100s", "--address", address, NULL};
    for (int node = 1; node < NODES; node++) {
        char name[16];
        snprintf(name, sizeof name, "add n%d", node + 1);
        cluster_join_node(cluster, node, 0, "");
        for (uint64_t until = 0; keeps_waiting(&until) && strstr(output, name) == NULL;)
            assert_int_equal(run_program(plan, output, sizeof output), 0);
    }
    if (run_program(commit, output, sizeof output) != 0)
        fail_msg("%s", output);
}

static void what_was_measured_can_be_simulated(void **state) {
    (void)state;
    static char output[OUTPUT_SIZE];
    char measured[TEST_PATH_SIZE + 32], scenario[TEST_PATH_SIZE + 32], command[4 * TEST_PATH_SIZE];
    struct test_cluster cluster;
    grow(&cluster);
    snprintf(measured, sizeof measured, "%s/measured.yaml", cluster.directory);
    snprintf(scenario, sizeof scenario, "%s/probed.yaml", cluster.directory);
    char *probe[] = {"dunlin", "cluster",   "probe", measured,    "--rate",
                     "1000",   "--seconds", "2",     "--address", cluster_address(&cluster, 0),
                     NULL};
    if (run_program(probe, output, sizeof output) != 0)
        fail_msg("%s", output);
    append_measured(measured, scenario);
    snprintf(command, sizeof command, "%s-sim run %s --seeds 1 --quiet >%s/said 2>&1",
             dunlin_program(), scenario, cluster.directory);
    assert_int_equal(system(command), 0);
    cluster_stop(&cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_was_measured_can_be_simulated),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
