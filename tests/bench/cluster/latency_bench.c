/* Measures the latency of reads on running clusters of three nodes, at one fixed rate of requests.
 * The clusters take turns of a second, so that a disturbance of the machine is as likely to meet
 * one as another. scripts/benchmark starts them. */
#include "tests/bench/cluster/paced_load.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { CLUSTERS_MAX = 4, FIRST_PORT_ARGUMENT = 3, NUMBER_MAX = 1000000 };

static const char USAGE[] =
    "usage: latency_bench RATE SECONDS PORT...\n"
    "\n"
    "Each of up to four clusters listens on PORT and the next two ports of 127.0.0.1, and gets\n"
    "RATE requests a second for SECONDS, half of them GET and half SET. Prints a line for each:\n"
    "the 50th, 99th and 99.9th percentile of GET in milliseconds.\n"
    "exit code: 0 no request failed, 1 some did, 2 wrong usage\n";

struct subject {
    struct test_cluster cluster;
    struct paced_load load;
    struct histogram reads;
};

static int parse_number(const char *text) {
    char *end;
    long number = strtol(text, &end, 10);
    if (*end == 0 && number > 0 && number <= NUMBER_MAX)
        return (int)number;
    (void)fputs(USAGE, stderr);
    exit(2);
}

static void prepare(struct subject *subject, int port, int rate) {
    subject->cluster.port = port;
    subject->load = (struct paced_load){.cluster = &subject->cluster,
                                        .nodes = 3,
                                        .prefix = "key:",
                                        .keys = 10000,
                                        .value_size = 100,
                                        .rate = rate,
                                        .has_random_gaps = true};
    paced_load_fill(&subject->load);
}

/* Returns how many requests failed. */
static uint64_t take_turn(struct subject *subject) {
    struct paced_times times;
    paced_load_start(&subject->load);
    sleep(1);
    paced_load_stop(&subject->load, &times);
    histogram_join(&subject->reads, &times.reads);
    return times.failed;
}

static double milliseconds(const struct subject *subject, uint32_t permille) {
    return (double)histogram_percentile(&subject->reads, permille) / 1e6;
}

int main(int argc, char **argv) {
    static struct subject subjects[CLUSTERS_MAX];
    int count = argc - FIRST_PORT_ARGUMENT;
    if (count < 1 || count > CLUSTERS_MAX) {
        (void)fputs(USAGE, stderr);
        return 2;
    }
    int rate = parse_number(argv[1]), seconds = parse_number(argv[2]);
    for (int i = 0; i < count; i++)
        prepare(&subjects[i], parse_number(argv[FIRST_PORT_ARGUMENT + i]), rate);
    sleep(1); /* with W = 1, the last keys are still on their way to two of the nodes */
    uint64_t failed = 0;
    for (int turn = 0; turn < seconds * count; turn++)
        failed += take_turn(&subjects[turn % count]);
    for (int i = 0; i < count; i++)
        printf("%.2f %.2f %.2f\n", milliseconds(&subjects[i], 500), milliseconds(&subjects[i], 990),
               milliseconds(&subjects[i], 999));
    return failed > 0;
}
