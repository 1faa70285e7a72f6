/* The latencies that the simulation assumed. Every measured time follows from them. */
#include "engine/base/text.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "reports/tradeoff/tradeoff_words.h"
#include "server/text/quoting.h"

#include <math.h>
#include <stdlib.h>

enum { SAMPLES = 4000 };

/* Of one distribution or several, in nanoseconds. The zero value has none. */
struct spread {
    double least_median, most_median, most_tail;
    uint32_t count;
};

static int ascending(const void *left, const void *right) {
    uint64_t one = *(const uint64_t *)left, other = *(const uint64_t *)right;
    return (one > other) - (one < other);
}

/* Samples describe every kind of distribution alike, mixtures and measured ones too. */
static void spread_add(struct spread *spread, const struct distribution *distribution) {
    uint64_t samples[SAMPLES];
    struct prng prng;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < SAMPLES; i++)
        samples[i] = distribution_sample(distribution, &prng);
    qsort(samples, SAMPLES, sizeof *samples, ascending);
    uint64_t middle = samples[SAMPLES / 2], last = samples[SAMPLES - SAMPLES / 100];
    double median = (double)middle;
    spread->least_median = spread->count++ == 0 ? median : fmin(spread->least_median, median);
    spread->most_median = fmax(spread->most_median, median);
    spread->most_tail = fmax(spread->most_tail, (double)last);
}

/* "0.30 ms (0.50 ms)", or with several medians "0.30 ms to 40.0 ms (42.0 ms)". */
static void spread_append(const struct spread *spread, struct buffer *to) {
    tradeoff_append_time(to, spread->least_median);
    if (spread->most_median > spread->least_median) {
        text_append(to, " to ");
        tradeoff_append_time(to, spread->most_median);
    }
    text_append(to, " (");
    tradeoff_append_time(to, spread->most_tail);
    text_append(to, ")");
}

static void append_link(const struct link_settings *link, struct buffer *to) {
    struct spread spread = {0};
    spread_add(&spread, &link->latency);
    spread_append(&spread, to);
    if (link->message_count > 0)
        text_append(to, ", but for messages with a latency of their own");
}

/* A probe measures at most so many nodes, and the others repeat them. */
static uint32_t nodes_told(const struct scenario *scenario) {
    uint32_t nodes = scenario->cluster.node_count;
    return nodes < SCENARIO_NODES_FEW ? nodes : SCENARIO_NODES_FEW;
}

static void append_measured_links(const struct scenario *scenario, struct buffer *to) {
    size_t nodes = scenario->cluster.node_count;
    struct spread spread = {0};
    for (uint32_t from = 0; from < nodes_told(scenario); from++) {
        for (uint32_t other = 0; other < from; other++)
            spread_add(&spread, &scenario->measured_links[from * nodes + other].latency);
    }
    text_append(to, "one way between nodes, as measured, ");
    spread_append(&spread, to);
    text_append(to, "; to a client ");
    append_link(&scenario->world.link, to);
}

static bool has_datacentres(const struct scenario_cluster *cluster) {
    for (uint32_t i = 1; i < cluster->node_count; i++) {
        if (strcmp(cluster->nodes[i].datacentre, cluster->nodes[0].datacentre) != 0)
            return true;
    }
    return false;
}

static void append_links(const struct scenario *scenario, struct buffer *to) {
    text_append(to, "one way between hosts ");
    append_link(&scenario->world.link, to);
    for (uint32_t i = 0; i < scenario->datacentre_link_count; i++) {
        const struct datacentre_link *link = &scenario->datacentre_links[i];
        text_append(to, link->one_way ? "; from " : "; between ");
        append_one_line(to, bytes_of_text(link->from));
        text_append(to, link->one_way ? " to " : " and ");
        append_one_line(to, bytes_of_text(link->to));
        text_append(to, " ");
        append_link(&link->link, to);
    }
    if (scenario->datacentre_link_count == 0 && has_datacentres(&scenario->cluster))
        text_append(to, ", also between data centres, because network.datacentres is not given");
}

static void append_disks(const struct scenario *scenario, struct buffer *to) {
    struct spread writes = {0}, syncs = {0};
    for (uint32_t i = 0; i < nodes_told(scenario); i++) {
        spread_add(&writes, &scenario->cluster.nodes[i].disk.write_latency);
        spread_add(&syncs, &scenario->cluster.nodes[i].disk.sync_latency);
    }
    text_append(to, "; a write to disk ");
    spread_append(&writes, to);
    text_append(to, "; a sync ");
    spread_append(&syncs, to);
}

void tradeoff_append_assumed(const struct scenario *scenario, struct buffer *to) {
    text_append(to, "Assumed latencies, median (99th percentile): ");
    if (scenario->measured_links != NULL)
        append_measured_links(scenario, to);
    else
        append_links(scenario, to);
    append_disks(scenario, to);
    text_append(to, ".");
}
