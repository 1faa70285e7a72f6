/* The real half of scripts/bench/probe-benchmark: three nodes serve clients with R = W = 1, 2 and
 * 3, and are probed meanwhile. Prints a line for each quorum and kind of request: quorum, kind, and
 * the microseconds within which 50 and 99 % were answered. */
#include "tests/bench/cluster/paced_load.h"
#include "tests/server/support/conversation.h"

#include <stdio.h>

enum { NODES = 3, KEYS = 1000, VALUE_SIZE = 100, RATE = 200, TEXT_SIZE = 1 << 14 };

static const char *const PREFIXES[NODES] = {"one:", "two:", "three:"};
static const char KEYSPACES[] = "keyspaces:\n"
                                "  - {name: default, n: 3}\n"
                                "  - {name: one, prefix: 'one:', n: 3, r: 1, w: 1}\n"
                                "  - {name: two, prefix: 'two:', n: 3, r: 2, w: 2}\n"
                                "  - {name: three, prefix: 'three:', n: 3, r: 3, w: 3}\n";

static void print_times(int quorum, const char *kind, const struct histogram *times) {
    printf("%d %s %.0f %.0f\n", quorum, kind, (double)histogram_percentile(times, 500) / 1e3,
           (double)histogram_percentile(times, 990) / 1e3);
}

static int probe(struct test_cluster *cluster, char *file, char *seconds) {
    static char output[TEXT_SIZE];
    char *arguments[] = {"dunlin",    "cluster", "probe",     file,
                         "--seconds", seconds,   "--address", cluster_address(cluster, 0),
                         NULL};
    int code = run_program(arguments, output, sizeof output);
    fputs(output, stderr);
    return code;
}

int main(int argc, char **argv) {
    static struct test_cluster cluster;
    static struct paced_load loads[NODES];
    if (argc != 3) {
        fputs("usage: probe_bench FILE SECONDS; scripts/bench/probe-benchmark calls it\n", stderr);
        return 2;
    }
    cluster_prepare(&cluster, NODES, NULL);
    cluster.has_shipped_timing = true;
    for (int i = 0; i < NODES; i++) {
        cluster_configure(&cluster, i, KEYSPACES);
        cluster_start_node(&cluster, i);
    }
    await_calm(&cluster);
    for (int i = 0; i < NODES; i++) {
        loads[i] = (struct paced_load){.cluster = &cluster,
                                       .nodes = NODES,
                                       .prefix = PREFIXES[i],
                                       .keys = KEYS,
                                       .value_size = VALUE_SIZE,
                                       .rate = RATE,
                                       .has_random_gaps = true};
        paced_load_fill(&loads[i]);
    }
    for (int i = 0; i < NODES; i++)
        paced_load_start(&loads[i]);
    int code = probe(&cluster, argv[1], argv[2]);
    for (int i = 0; i < NODES; i++) {
        struct paced_times times;
        paced_load_stop(&loads[i], &times);
        print_times(i + 1, "read", &times.reads);
        print_times(i + 1, "write", &times.writes);
        code |= times.failed > 0;
    }
    cluster_stop(&cluster);
    return code;
}
