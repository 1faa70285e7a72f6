/* Measures on real processes how fast partitions move, and what clients feel of it. */
#include "engine/base/check.h"
#include "server/options/options.h"
#include "tests/bench/cluster/distance.h"
#include "tests/bench/cluster/paced_load.h"
#include "tests/server/support/conversation.h"

#include <fcntl.h>
#include <ftw.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

enum { CALM_SECONDS = 8, REST_SECONDS = 3, TEXT_SIZE = 1 << 16 };

static const char USAGE[] =
    "usage: scripts/bench/move-benchmark [OPTIONS]\n"
    "\n"
    "Fills some nodes on loopback. One loses its disk and gets its data back, without load.\n"
    "Then clients read and write during another such refill, a backup, a join and a removal.\n"
    "\n" OPTIONS_HERE "\n"
    "example: scripts/bench/move-benchmark --rate 5000 --settings 'limits: {repair_rate: 16MiB}'\n"
    "exit code: 0 no request failed, 1 some did, 2 wrong usage\n";

struct bench {
    struct test_cluster cluster;
    struct paced_load load;
    char settings[TEXT_SIZE];
    char backups[TEST_PATH_SIZE + 16];
    const char *against;
    int round_trip, rounds;
    uint64_t failed;
};

static int parse(int argc, char **argv, struct bench *bench) {
    struct paced_load *load = &bench->load;
    const char *settings = "";
    const struct option_row rows[] = {
        option_int("--nodes N", &load->nodes, 2, 3, "2 or 3 (default), each with every key"),
        option_int("--round-trip MS", &bench->round_trip, 0, INT_MAX,
                   "loses the disk once more, with so many milliseconds between the nodes"),
        option_int("--keys N", &load->keys, 1, INT_MAX, "default 300000"),
        option_int("--value-size N", &load->value_size, 1, PACED_VALUE_MAX,
                   "bytes, up to 65536 (default 1000)"),
        option_int("--rate N", &load->rate, 0, INT_MAX,
                   "requests a second (default 1000); 0: measures the lost disk only"),
        option_text("--against PATH", &bench->against,
                    "the dunlin of another release. Both take turns on the same data, and only "
                    "the refill and the backup are measured"),
        option_int("--rounds N", &bench->rounds, 1, INT_MAX, "of --against (default 1)"),
        option_text("--settings TEXT", &settings,
                    "more lines of the nodes' configuration, in YAML"),
        OPTIONS_END,
    };
    if (options_read("scripts/bench/move-benchmark", USAGE, rows, argc, argv).count > 0)
        return options_refuse("it takes only options");
    if (bench->against != NULL && (load->rate == 0 || access(bench->against, X_OK) != 0))
        return options_refuse("--against needs the path of a program, and a --rate above 0");
    bool names_keyspaces = strstr(settings, "keyspaces:") != NULL;
    snprintf(bench->settings, sizeof bench->settings, "%s\n%s", settings,
             load->nodes == 2 && !names_keyspaces ? "keyspaces: [{name: default, n: 2}]\n" : "");
    return 0;
}

/* --- what happens to the cluster -------------------------------------------------------------- */

static void start(struct bench *bench) {
    cluster_prepare(&bench->cluster, bench->load.nodes, NULL);
    bench->cluster.has_shipped_timing = true;
    bench->cluster.program = bench->against;
    snprintf(bench->backups, sizeof bench->backups, "%s/backups", bench->cluster.directory);
    if (bench->round_trip > 0)
        distance_begin(&bench->cluster);
    for (int i = 0; i < bench->load.nodes; i++) {
        cluster_configure(&bench->cluster, i, bench->settings);
        cluster_start_node(&bench->cluster, i);
    }
}

/* `dunlin` with a command and one or two words. Returns what it printed. */
static const char *run(struct bench *bench, char *command, char *first, char *second) {
    static char output[TEXT_SIZE];
    char *address = cluster_address(&bench->cluster, 0);
    char *arguments[] = {"dunlin", command, first, "--address", address, second, NULL};
    if (run_program(arguments, output, sizeof output) != 0) {
        fprintf(stderr, "dunlin %s %s failed:\n%s", command, first, output);
        exit(1);
    }
    return output;
}

static const char *operate(struct bench *bench, char *first, char *second) {
    return run(bench, "cluster", first, second);
}

static void restart_with(struct bench *bench, const char *program) {
    bench->cluster.program = program;
    for (int i = 0; i < bench->load.nodes; i++) {
        cluster_end_node(&bench->cluster, i, SIGTERM);
        cluster_start_node(&bench->cluster, i);
        await_calm(&bench->cluster);
    }
}

static void refill(struct bench *bench) {
    int last = bench->cluster.nodes - 1;
    cluster_replace_disk(&bench->cluster, last);
    cluster_start_node(&bench->cluster, last);
    redisContext *client = cluster_connect(&bench->cluster, last);
    /* A large refill outlasts the patience of await_calm(). */
    for (bool is_full = false; !is_full; usleep(200000)) {
        redisReply *reply = redisCommand(client, "INFO");
        CHECK(reply != NULL && reply->str != NULL);
        is_full = strstr(reply->str, "partitions_not_held:0") != NULL;
        freeReplyObject(reply);
    }
    redisFree(client);
}

static void back_up(struct bench *bench) {
    run(bench, "backup", "create", bench->backups);
}

static int remove_one(const char *path, const struct stat *status, int kind, struct FTW *place) {
    (void)status, (void)kind, (void)place;
    return remove(path);
}

static int read_one(const char *path, const struct stat *status, int kind, struct FTW *place) {
    (void)status, (void)place;
    static char bytes[1 << 20];
    int file = kind == FTW_F ? open(path, O_RDONLY) : -1;
    while (file >= 0 && read(file, bytes, sizeof bytes) > 0)
        continue;
    return file >= 0 ? close(file) : 0;
}

/* Otherwise the first program's backup would fill the page cache for the second program. */
static void warm_page_cache(const struct bench *bench) {
    CHECK(nftw(bench->cluster.directory, read_one, 16, FTW_PHYS) == 0);
}

static void stay_calm(struct bench *bench) {
    (void)bench;
    sleep(CALM_SECONDS);
}

static void join(struct bench *bench) {
    cluster_join_node(&bench->cluster, bench->load.nodes, 0, bench->settings);
    for (uint64_t until = 0; strstr(operate(bench, "plan", NULL), "add n") == NULL;)
        CHECK(keeps_waiting(&until));
    operate(bench, "commit", "--wait");
}

static void leave(struct bench *bench) {
    operate(bench, "remove", bench->load.nodes == 2 ? "n3" : "n4");
    operate(bench, "commit", "--wait");
}

/* --- measuring -------------------------------------------------------------------------------- */

static double seconds_since(uint64_t began) {
    return (double)(paced_nanoseconds_now() - began) / 1e9;
}

static double megabytes(const struct bench *bench) {
    return (double)bench->load.keys * bench->load.value_size / 1e6;
}

static double processor_seconds(const struct bench *bench) {
    double seconds = 0;
    for (int i = 0; i < bench->load.nodes; i++) {
        clockid_t clock;
        struct timespec used;
        CHECK(clock_getcpuclockid(bench->cluster.processes[i], &clock) == 0);
        clock_gettime(clock, &used);
        seconds += (double)used.tv_sec + (double)used.tv_nsec / 1e9;
    }
    return seconds;
}

/* Stores compact once the writes have ended. That is not to be measured. */
static void await_rest(const struct bench *bench) {
    sleep(REST_SECONDS);
    for (double before = 0; processor_seconds(bench) > before + 0.02; usleep(300000))
        before = processor_seconds(bench);
}

static void measure_lost_disk(struct bench *bench, int round_trip) {
    await_rest(bench);
    cluster_replace_disk(&bench->cluster, bench->load.nodes - 1);
    distance_set(round_trip);
    uint64_t began = paced_nanoseconds_now();
    cluster_start_node(&bench->cluster, bench->load.nodes - 1);
    await_calm(&bench->cluster);
    double seconds = seconds_since(began);
    distance_set(0);
    printf("round trip %d ms: a lost disk is full again after %.1f s: %.0f MB/s, %.0f keys/s\n",
           round_trip, seconds, megabytes(bench) / seconds, bench->load.keys / seconds);
}

static void print_times(const struct histogram *times) {
    static const uint32_t PERMILLES[] = {500, 990, 999};
    for (size_t i = 0; i < sizeof PERMILLES / sizeof *PERMILLES; i++)
        printf(" %8.2f", (double)histogram_percentile(times, PERMILLES[i]) / 1e6);
}

/* `moved` is the part of all keys that gets another owner. */
static void measure(struct bench *bench, const char *name, void (*happen)(struct bench *),
                    double moved) {
    struct paced_times times;
    uint64_t began = paced_nanoseconds_now();
    paced_load_start(&bench->load);
    happen(bench);
    paced_load_stop(&bench->load, &times);
    double seconds = seconds_since(began);
    printf("%-12s %7.1f %6.0f", name, seconds, moved * megabytes(bench) / seconds);
    print_times(&times.reads);
    print_times(&times.writes);
    printf(" %7llu\n", (unsigned long long)times.failed);
    bench->failed += times.failed;
}

static void measure_copies(struct bench *bench, const char *title) {
    await_rest(bench);
    warm_page_cache(bench);
    printf("\n%-34sreads, in ms               writes, in ms\n"
           "             seconds   MB/s     50 %%     99 %%   99.9 %%     50 %%     99 %%   99.9 %%"
           "  failed\n",
           title);
    measure(bench, "before", stay_calm, 0);
    measure(bench, "a backup", back_up, bench->load.nodes);
    CHECK(nftw(bench->backups, remove_one, 16, FTW_DEPTH | FTW_PHYS) == 0);
    await_rest(bench);
    /* The clients leave out the node that is killed. Two nodes have no quorum without it. */
    if (bench->load.nodes == 3) {
        bench->load.nodes--;
        measure(bench, "a refill", refill, 1);
        bench->load.nodes++;
    }
}

static void measure_changes(struct bench *bench) {
    double share = bench->load.nodes / (bench->load.nodes + 1.0);
    measure_lost_disk(bench, 0);
    if (bench->round_trip > 0)
        measure_lost_disk(bench, bench->round_trip);
    if (bench->load.rate == 0)
        return;
    measure_copies(bench, "");
    await_rest(bench);
    measure(bench, "one joins", join, share);
    measure(bench, "one more", stay_calm, 0);
    measure(bench, "it leaves", leave, share);
}

static void compare_programs(struct bench *bench) {
    for (int turn = 0; turn < 2 * bench->rounds; turn++) {
        restart_with(bench, turn % 2 == 0 ? NULL : bench->against);
        measure_copies(bench, turn % 2 == 0 ? "this program" : "the other one");
    }
}

int main(int argc, char **argv) {
    static struct bench bench = {.rounds = 1,
                                 .load = {.cluster = &bench.cluster,
                                          .nodes = 3,
                                          .prefix = "key:",
                                          .keys = 300000,
                                          .value_size = 1000,
                                          .rate = 1000}};
    if (parse(argc, argv, &bench) != 0)
        return 2;
    setlinebuf(stdout);
    start(&bench);
    printf("writing %d keys, %.0f MB for each node\n", bench.load.keys, megabytes(&bench));
    await_calm(&bench.cluster);
    paced_load_fill(&bench.load);
    await_calm(&bench.cluster);
    if (bench.against != NULL)
        compare_programs(&bench);
    else
        measure_changes(&bench);
    cluster_stop(&bench.cluster);
    return bench.failed > 0;
}
