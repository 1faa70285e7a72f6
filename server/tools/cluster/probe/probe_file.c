/* What a probe has found, as the key `measured` of a scenario: docs/simulation/scenarios.md. */
#include "server/tools/cluster/probe/cluster_probe.h"
#include "server/tools/cluster/probe/one_way.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The slowest hundredth is written out, the rest in steps of a hundredth. */
enum { RAREST = ONE_WAYS / 100 };

struct sorted_times {
    struct probe_times ways, pings, reads;
};

static void show(const char *what, const struct probe_times *times) {
    printf("%-28s %8.0f us %8.0f us %8.0f us %9u\n", what, probe_times_at(times, 0.5),
           probe_times_at(times, 0.9), probe_times_at(times, 0.99), times->count);
}

/* A thousand sorted times, 109 of them written. */
static void write_times(FILE *file, const double times[ONE_WAYS]) {
    fputs("{parts: [{weight: 99, samples: [", file);
    for (uint32_t i = RAREST / 2; i < ONE_WAYS - RAREST; i += RAREST)
        fprintf(file, "%s%.1fus", i > RAREST ? ", " : "", times[i]);
    fputs("]}, {weight: 1, samples: [", file);
    for (uint32_t i = ONE_WAYS - RAREST; i < ONE_WAYS; i++)
        fprintf(file, "%s%.1fus", i > ONE_WAYS - RAREST ? ", " : "", times[i]);
    fputs("]}]}", file);
}

static void write_one_way(FILE *file, const struct probe_times *round_trips) {
    double times[ONE_WAYS];
    one_way_find(round_trips->items, round_trips->count, times);
    write_times(file, times);
}

static void write_quantiles(FILE *file, const struct probe_times *from, double without) {
    double times[ONE_WAYS];
    for (uint32_t i = 0; i < ONE_WAYS; i++) {
        double time = probe_times_at(from, (i + 0.5) / (double)ONE_WAYS) - without;
        times[i] = time > 0 ? time : 0;
    }
    write_times(file, times);
}

/* Both ways together. False, with a sentence on standard error, when the two did not answer each
 * other. */
static bool write_link(FILE *file, const struct cluster_probe *probe, uint32_t i, uint32_t j) {
    const struct probe_member *left = &probe->members[i], *right = &probe->members[j];
    struct probe_times times = {0};
    char what[2 * MEMBER_TEXT_SIZE + 32];
    probe_times_merge(&times, &left->peers[j]);
    if (i != j)
        probe_times_merge(&times, &right->peers[i]);
    if (times.count == 0) {
        fprintf(stderr, "dunlin: %s and %s did not answer each other; try more --seconds\n",
                left->name, right->name);
        return false;
    }
    snprintf(what, sizeof what, "%s - %s and back", left->name, i == j ? "another" : right->name);
    show(what, &times);
    fprintf(file, "    - nodes: [%u, %u]\n      latency: ", i + 1, j + 1);
    write_one_way(file, &times);
    fputs("\n", file);
    probe_times_deinit(&times);
    return true;
}

/* The node takes note of a write in a step of its own, which a simulated node does, too. */
static void write_disk(FILE *file, const struct probe_member *member, double step) {
    struct probe_times written = {0}, synced = {0};
    char what[MEMBER_TEXT_SIZE + 32];
    probe_times_merge(&written, &member->written);
    probe_times_merge(&synced, &member->synced);
    snprintf(what, sizeof what, "%s writes to its log", member->name);
    show(what, &written);
    snprintf(what, sizeof what, "%s syncs it", member->name);
    show(what, &synced);
    fputs("    - write_latency: ", file);
    write_quantiles(file, &written, step);
    fputs("\n      sync_latency: ", file);
    write_quantiles(file, &synced, 0);
    fputs("\n", file);
    probe_times_deinit(&written);
    probe_times_deinit(&synced);
}

/* The `left_out` longest of the thousand delays are cut to the one before them. */
static void write_delay(FILE *file, const struct probe_times *plain,
                        const struct probe_times *delayed, uint32_t left_out) {
    double times[ONE_WAYS];
    one_way_find_delay(plain->items, plain->count, delayed->items, delayed->count, times);
    for (uint32_t i = ONE_WAYS - left_out; i < ONE_WAYS; i++)
        times[i] = times[i - 1];
    write_times(file, times);
}

/* A PING meets only the way to a node and back. A step that reads costs more than one that answers
 * it. A node that asks others wakes them, and may have to wait for a processor afterwards. */
static void write_nodes(FILE *file, const struct probe_cpu *cpu, const struct sorted_times *times) {
    show("client - node and back", &times->pings);
    show("  when the node asks others", &times->ways);
    fputs("  clients: ", file);
    write_one_way(file, &times->pings);
    if (cpu->is_measured) {
        fprintf(file, "\n  step_cost: %.3fus\n  work_cost: {socket: %.3fus, kibibyte: %.3fus}\n",
                cpu->step, cpu->socket, cpu->kibibyte);
        return;
    }
    fputs("\n  step_cost: ", file);
    /* Whether the rarest stalls hit a read or a PING is chance, and a request has many steps. */
    write_delay(file, &times->pings, &times->reads, 2 * RAREST);
    fputs("\n  asking_cost: ", file);
    write_delay(file, &times->pings, &times->ways, 0);
    fputs("\n", file);
}

static void write_likes(FILE *file, const struct cluster_probe *probe) {
    enum { IN_A_LINE = 24 };
    fputs("  like: [", file);
    for (uint32_t i = 0; i < probe->node_count; i++)
        fprintf(file, "%s%u",
                i == 0               ? ""
                : i % IN_A_LINE == 0 ? ",\n    "
                                     : ", ",
                probe->nodes[i].member + 1);
    fputs("]\n", file);
}

static bool write_all(FILE *file, const struct cluster_probe *probe,
                      const struct sorted_times *times) {
    double step = probe_times_at(&times->reads, 0.5) - probe_times_at(&times->pings, 0.5);
    bool good = true;
    if (probe->is_pooled)
        printf("%u of %u nodes were asked. The nodes of a data centre count as one.\n\n",
               probe->asked_count, probe->node_count);
    printf("%-28s %11s %11s %11s %9s\n", "", "median", "90 %", "99 %", "measured");
    fputs("# What dunlin cluster probe has measured: for dunlin-sim tradeoff --measured, or to\n"
          "# append to a scenario.\nmeasured:\n",
          file);
    write_nodes(file, &probe->cpu, times);
    if (probe->is_pooled)
        write_likes(file, probe);
    fputs("  links:\n", file);
    for (uint32_t i = 0; good && i < probe->count; i++) {
        bool has_inside = probe->members[i].node_count > 1;
        for (uint32_t j = has_inside ? i : i + 1; good && j < probe->count; j++)
            good = write_link(file, probe, i, j);
    }
    fputs("  disks:\n", file);
    for (uint32_t i = 0; good && i < probe->count; i++)
        write_disk(file, &probe->members[i], step > 0 ? step : 0);
    return good;
}

bool cluster_probe_write(const struct cluster_probe *probe, const char *path) {
    if (probe->ways.count == 0 || probe->pings.count == 0 || probe->reads.count == 0) {
        fputs("dunlin: too few questions were answered; try more --seconds\n", stderr);
        return false;
    }
    struct sorted_times times = {0};
    probe_times_merge(&times.ways, &probe->ways);
    probe_times_merge(&times.pings, &probe->pings);
    probe_times_merge(&times.reads, &probe->reads);
    FILE *file = fopen(path, "w");
    bool good = file != NULL && write_all(file, probe, &times);
    if (file == NULL || fclose(file) != 0) {
        perror(path);
        good = false;
    }
    probe_times_deinit(&times.ways);
    probe_times_deinit(&times.pings);
    probe_times_deinit(&times.reads);
    if (good)
        printf("\nThe 99 %% of the second line are known to %.0f %%.\n",
               100 * cluster_probe_error(probe));
    if (good && probe->cpu.is_measured)
        printf("A busy node spends %.1f us on a step, %.1f us on a call to a socket, and %.2f us "
               "on a KiB.\n",
               probe->cpu.step, probe->cpu.socket, probe->cpu.kibibyte);
    return good;
}
