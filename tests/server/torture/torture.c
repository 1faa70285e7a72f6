#include "tests/server/torture/torture.h"
#include "server/options/options.h"

#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

enum { SETTINGS_SIZE = 4096 };

static const char USAGE[] =
    "usage: scripts/torture [OPTIONS]\n"
    "\n"
    "Runs a cluster on loopback, ends, pauses and starts its nodes at random while clients\n"
    "write, and compares in the end what was acknowledged with what is there.\n"
    "\n" OPTIONS_HERE "\n"
    "exit code: 0 all is well, 1 something is wrong, 2 wrong usage\n";

static int parse(int argc, char **argv, struct torture_options *options) {
    bool spares_kills = false, spares_pauses = false;
    const struct option_row rows[] = {
        option_number("--seed N", &options->seed, 0, UINT64_MAX, "of all choices (default 1)"),
        option_int("--seconds N", &options->seconds, 0, INT_MAX,
                   "of faults (default 30); the end takes a few more"),
        option_int("--nodes N", &options->nodes, 1, TEST_NODES_MAX, "1 to 8 (default 3)"),
        option_int("--clients N", &options->clients, 1, WRITERS_MAX, "1 to 64 (default 8)"),
        option_int("--away N", &options->away_max, 0, INT_MAX,
                   "nodes that are ended or paused at once (default 1)"),
        option_flag("--no-kills", &spares_kills, "ends no node"),
        option_flag("--no-pauses", &spares_pauses, "pauses no node"),
        option_flag(
            "--rolling", &options->rolling,
            "restarts the nodes gracefully, one after the other: clients should notice nothing"),
        option_text("--settings TEXT", &options->settings,
                    "more lines of the nodes' configuration, in YAML"),
        OPTIONS_END,
    };
    if (options_read("scripts/torture", USAGE, rows, argc, argv).count > 0)
        return options_refuse("it takes only options");
    options->kills = !spares_kills;
    options->pauses = !spares_pauses;
    return 0;
}

static void tell_answers(const struct writers *writers) {
    writers_tell_errors(writers);
    const uint64_t *answers = writers->answers;
    printf("writes: %llu acknowledged, %llu refused, %llu in doubt, %llu without an answer\n",
           (unsigned long long)answers[ANSWER_DONE], (unsigned long long)answers[ANSWER_REFUSED],
           (unsigned long long)answers[ANSWER_IN_DOUBT], (unsigned long long)answers[ANSWER_LOST]);
}

static bool stop_all(struct test_cluster *cluster) {
    bool clean = true;
    for (int i = 0; i < cluster->nodes; i++) {
        int status = cluster_end_node(cluster, i, SIGTERM);
        clean = clean && WIFEXITED(status) && WEXITSTATUS(status) == 0;
    }
    if (!clean)
        puts("a node did not stop cleanly in the end");
    return clean;
}

static bool run(const struct torture_options *options, struct test_cluster *cluster,
                struct writers *writers) {
    for (int i = 0; i < cluster->nodes; i++)
        redisFree(cluster_connect(cluster, i));
    writers_know(writers, 0, cluster->nodes);
    writers_start(writers);
    bool good = torture_faults(cluster, options);
    writers_stop(writers);
    tell_answers(writers);
    if (!good || writers_check(writers) > 0 || !stop_all(cluster))
        return false;
    for (int i = 0; i < cluster->nodes; i++)
        cluster_start_node(cluster, i);
    return writers_check(writers) == 0;
}

int main(int argc, char **argv) {
    struct torture_options options = {
        .seed = 1, .seconds = 30, .nodes = 3, .clients = 8, .away_max = 1, .settings = ""};
    if (parse(argc, argv, &options) != 0)
        return 2;
    struct test_cluster cluster;
    char settings[SETTINGS_SIZE]; /* whole lines */
    snprintf(settings, sizeof settings, "%s\n", options.settings);
    cluster_start(&cluster, options.nodes, settings);
    struct writers writers = {.cluster = &cluster, .count = options.clients, .seed = options.seed};
    bool good = run(&options, &cluster, &writers);
    writers_free(&writers);
    if (good) {
        cluster_stop(&cluster);
        puts("all is well");
        return 0;
    }
    printf("FAILED; notes and data are kept in %s; again: scripts/torture", cluster.directory);
    for (int i = 1; i < argc; i++)
        printf(" '%s'", argv[i]);
    putchar('\n');
    return 1;
}
