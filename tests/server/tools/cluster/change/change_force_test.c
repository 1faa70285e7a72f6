/* `dunlin cluster give-up --force` brings a cluster of real processes back that has lost most of
 * its voters. */
#include "tests/server/support/conversation.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

enum { OUTPUT_SIZE = 1 << 14, WORDS_MAX = 8, KEYS = 50 };

static const char SETTINGS[] =
    "partitions: 16\n"
    "timing: {request_timeout: 60s, suspect_after: 2s, dead_after: 2s, gossip_interval: 50ms, "
    "anti_entropy_interval: 100ms}\n"
    "keyspaces: [{name: default, n: 3, r: 2, w: 2}]\n";

/* `dunlin cluster` with these words, through this node, until it says so and ends with the code. */
#define AWAIT(cluster, node, code, says, ...)                                                      \
    await_command(cluster, node, code, says, (char *[WORDS_MAX]){__VA_ARGS__})

static void await_command(const struct test_cluster *cluster, int node, int code, const char *says,
                          char *const words[WORDS_MAX]) {
    static char output[OUTPUT_SIZE];
    char *arguments[WORDS_MAX + 5] = {"dunlin", "cluster"};
    int count = 2;
    for (int i = 0; i < WORDS_MAX && words[i] != NULL; i++)
        arguments[count++] = words[i];
    arguments[count++] = "--address";
    arguments[count] = cluster_address(cluster, node);
    for (uint64_t until = 0; keeps_waiting(&until);) {
        if (run_program(arguments, output, sizeof output) == code && strstr(output, says) != NULL)
            return;
    }
    fail_msg("`dunlin cluster %s` does not say '%s':\n%s", words[0], says, output);
}

static void reads_come_back_after_one_of_three_died_and_one_lost_its_disk(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 3, SETTINGS);
    await_calm(&cluster);
    AWAIT(&cluster, 0, 0, "", "weight", "n1", "2", "--now", "--wait");
    redisContext *client = cluster_connect(&cluster, 0);
    for (int i = 0; i < KEYS; i++)
        expect(client, "OK", "SET k%d kept", i);
    await_calm(&cluster);
    AWAIT(&cluster, 0, 1, "n3 answers", "give-up", "n3", "--force");

    cluster_end_node(&cluster, 2, SIGKILL);
    cluster_replace_disk(&cluster, 1);
    AWAIT(&cluster, 0, 1, "n2 does not answer", "give-up", "n3", "--force");
    cluster_start_node(&cluster, 1);
    AWAIT(&cluster, 0, 4, "The map cannot change", "health");
    AWAIT(&cluster, 1, 1, "--force` is the last resort", "give-up", "n3", "--now");
    AWAIT(&cluster, 1, 1, "default may lose writes to up to 100 %", "give-up", "n3", "--force");
    AWAIT(&cluster, 1, 0, "all partitions have moved", "give-up", "n3", "--force", "--accept-loss",
          "--wait");
    for (int i = 0; i < KEYS; i++)
        await_answer(client, "kept", "GET k%d", i);

    cluster_start_node(&cluster, 2);
    cluster_await_note(&cluster, 2, "was removed from the cluster");
    AWAIT(&cluster, 1, 0, "", "weight", "n2", "2", "--now", "--wait");
    AWAIT(&cluster, 0, 0, "", "health", "--wait");
    AWAIT(&cluster, 0, 3, "2 of 2 nodes serve", "health"); /* degraded, because n is 3 */
    redisFree(client);
    cluster_stop(&cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(reads_come_back_after_one_of_three_died_and_one_lost_its_disk),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
