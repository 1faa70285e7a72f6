/* The line that matters most: how many more nodes may fail, and what comes first. */
#include "server/plan/change_keyspace.h"
#include "server/procedures/change/change_print.h"
#include "server/procedures/view/loss_lines.h"
#include "server/tools/cluster/status/status_centres.h"
#include "server/tools/cluster/status/status_screen.h"

#include <ctype.h>
#include <string.h>

enum { NAMES_SHOWN = 4 };

static const char *const COLOURS[] = {
    [CLUSTER_HEALTHY] = "\033[1;32m",
    [CLUSTER_UNREACHABLE] = "\033[1;31m",
    [CLUSTER_DEGRADED] = "\033[1;33m",
    [CLUSTER_AT_RISK] = "\033[1;31m",
};

static void print_state(const struct screen *screen, const struct cluster_view *view) {
    fputs(screen->has_colours ? COLOURS[view->state] : "", screen->file);
    for (const char *at = cluster_state_name(view->state); *at != 0; at++)
        fputc(toupper((unsigned char)*at), screen->file);
    fputs(screen->has_colours ? "\033[0m" : "", screen->file);
}

static const char *between(uint32_t place, uint32_t count) {
    return place == 0 ? "" : place + 1 == count ? " and " : ", ";
}

/* The keyspace that the fewest failures harm. */
static const struct keyspace_verdict *find_weakest(const struct cluster_view *view,
                                                   enum loss *loss) {
    const struct keyspace_verdict *weakest = NULL;
    for (uint32_t i = 0; i < view->keyspace_count; i++) {
        for (uint32_t j = 0; j < LOSSES; j++) {
            const struct keyspace_verdict *keyspace = &view->keyspaces[i];
            if (weakest != NULL &&
                keyspace->now[view->unit][j].failures >= weakest->now[view->unit][*loss].failures)
                continue;
            weakest = keyspace;
            *loss = (enum loss)j;
        }
    }
    return weakest;
}

static bool comes_with(const struct tolerance *left, const struct tolerance *right) {
    return left->failures == right->failures && left->partitions == right->partitions &&
           memcmp(left->units, right->units, left->failures * sizeof left->units[0]) == 0;
}

/* "stop reads and writes of sessions and lose data of it": what the same failures do to it. */
static void print_losses(FILE *file, const struct keyspace_verdict *keyspace,
                         enum failure_unit unit, enum loss first) {
    const struct tolerance *now = keyspace->now[unit];
    bool stops[LOSSES];
    for (uint32_t i = 0; i < LOSSES; i++)
        stops[i] = i >= first && comes_with(&now[first], &now[i]);
    int size = (int)keyspace->config.name.size;
    const char *name = (const char *)keyspace->config.name.data;
    if (stops[LOSES_READS] || stops[LOSES_WRITES])
        fprintf(file, "stop %s%s%s of %.*s", stops[LOSES_READS] ? "reads" : "",
                stops[LOSES_READS] && stops[LOSES_WRITES] ? " and " : "",
                stops[LOSES_WRITES] ? "writes" : "", size, name);
    if (stops[LOSES_COPIES])
        fprintf(file, first == LOSES_COPIES ? "lose data of %.*s" : " and lose its data", size,
                name);
}

static void print_names(FILE *file, const struct cluster_view *view,
                        const struct tolerance *tolerance) {
    uint32_t shown = tolerance->failures <= NAMES_SHOWN ? tolerance->failures : NAMES_SHOWN - 1;
    for (uint32_t i = 0; i < shown; i++)
        fprintf(file, "%s%s", between(i, tolerance->failures),
                cluster_unit_name(view, view->unit, tolerance->units[i]));
    if (shown < tolerance->failures)
        fprintf(file, " and %u others", tolerance->failures - shown);
}

/* False when it is the same everywhere, and nothing is printed. */
static bool print_stopped_centres(FILE *file, const struct cluster_view *view,
                                  const struct keyspace_verdict *keyspace, enum loss loss) {
    struct centre_stops stops = status_centres_find(view, keyspace, loss);
    bool differ = stops.differ;
    for (uint32_t i = 0; differ && i < stops.list.count; i++) {
        const struct centre_stop *stop = &stops.list.items[i];
        fprintf(file, "%s of %.*s %s %s%s", loss == LOSES_READS ? "Reads" : "Writes",
                (int)keyspace->config.name.size, (const char *)keyspace->config.name.data,
                stop->partitions == 0 ? "go on" : "are stopped",
                stop->name[0] == 0 ? "on nodes without a data centre" : "in data centre ",
                stop->name);
        if (stop->partitions > 0)
            fprintf(file, " for %.3g %% of its keys",
                    100.0 * stop->partitions / view->partition_count);
        fputs(".\n", file);
    }
    LIST_DEINIT(&stops.list);
    return differ;
}

/* What does not work now. */
static void print_stopped(const struct screen *screen, const struct cluster_view *view,
                          const struct keyspace_verdict *keyspace) {
    static const char *const SENTENCES[LOSSES] = {
        "Reads of %.*s are stopped for %.3g %% of its keys.\n",
        "Writes of %.*s are stopped for %.3g %% of its keys.\n",
        "No complete copy answers in %.*s for %.3g %% of its keys.\n",
    };
    for (uint32_t loss = 0; loss < LOSSES; loss++) {
        const struct tolerance *now = &keyspace->now[view->unit][loss];
        if (now->failures == 0 &&
            !print_stopped_centres(screen->file, view, keyspace, (enum loss)loss))
            fprintf(screen->file, SENTENCES[loss], (int)keyspace->config.name.size,
                    (const char *)keyspace->config.name.data,
                    100.0 * now->partitions / view->partition_count);
    }
}

static void print_missing_hosts(FILE *file, const struct cluster_view *view) {
    const struct keyspace_config *keyspace = cluster_view_short_of_hosts(view);
    if (keyspace != NULL)
        fprintf(file, "Keyspace %.*s has only %u of its %u replicas: add a host, or lower n.\n",
                (int)keyspace->name.size, (const char *)keyspace->name.data,
                view->copies.ring.list_size, keyspace->n);
}

static void print_single_copies(FILE *file, const struct cluster_view *view) {
    struct buffer lines = {0};
    for (uint32_t i = 0; i < view->keyspace_count; i++)
        change_keyspace_warn_of_one_copy(&view->keyspaces[i].config, view->copies.ring.list_size,
                                         &lines);
    change_print_lines(file, &lines, "warning: ");
    buffer_deinit(&lines);
}

static void print_missing_links(FILE *file, const struct cluster_view *view, uint32_t node) {
    uint32_t count = 0;
    for (uint32_t i = 0; view->nodes[node].state == STATE_CUT_OFF && i < view->node_count; i++) {
        if (view->nodes[i].state != STATE_UP || (cluster_view_told(view, node, i)->is_reached &&
                                                 cluster_view_told(view, i, node)->is_reached))
            continue;
        if (count++ == 0)
            fprintf(file, "%s: has no link with %s", view->nodes[node].name, view->nodes[i].name);
    }
    if (count > 1)
        fprintf(file, " and %u more", count - 1);
    fputs(count > 0 ? "\n" : "", file);
}

static void print_lone_clocks(FILE *file, const struct cluster_view *view) {
    for (uint32_t i = 0; i < view->node_count; i++) {
        const struct node_view *node = &view->nodes[view->by_name[i]];
        if (node->has_lone_clock)
            fprintf(file, "%s: %s\n", node->name, node->problem);
    }
}

/* All such nodes say the same. */
static void print_unfounded(FILE *file, const struct cluster_view *view) {
    for (uint32_t i = 0; i < view->node_count; i++) {
        const struct node_view *node = &view->nodes[view->by_name[i]];
        if (node->awaits_founding) {
            fprintf(file, "%s: %s\n", node->name, node->problem);
            return;
        }
    }
}

void status_verdict_print(const struct screen *screen, const struct cluster_view *view) {
    print_state(screen, view);
    if (view->state == CLUSTER_UNREACHABLE) {
        fprintf(screen->file, "  %s\n", view->problem);
        return;
    }
    uint32_t up = 0;
    for (uint32_t i = 0; i < view->node_count; i++)
        up += view->copies.members[i].serves && !view->nodes[i].has_lone_clock;
    fprintf(screen->file, "  %u of %u nodes serve\n", up, view->node_count);
    print_lone_clocks(screen->file, view);
    print_unfounded(screen->file, view);
    if (view->unit == FAILS_HOST)
        status_hosts_print(screen, view);
    if (status_losses_print(screen->file, view))
        fputs("Acknowledged writes may be lost. Bring a disk back, or run `dunlin "
              "cluster accept-loss`.\n`dunlin copies KEY` says whether a key may be affected.\n",
              screen->file);
    if (view->map_is_stuck)
        fputs(
            "The map cannot change: too few nodes can vote. Start those that are down. When they "
            "or their\ndisks are lost for good, see --force in `dunlin cluster give-up --help`.\n",
            screen->file);
    enum loss loss = LOSES_READS;
    const struct keyspace_verdict *weakest = find_weakest(view, &loss);
    if (view->map_awaits_voter && weakest->now[view->unit][loss].failures > 1) {
        fputs("No other node may fail until a node with a new disk has its vote on the cluster "
              "map.\n",
              screen->file);
        return;
    }
    const struct tolerance *tolerance = &weakest->now[view->unit][loss];
    if (tolerance->failures == 0) {
        for (uint32_t i = 0; i < view->keyspace_count; i++)
            print_stopped(screen, view, &view->keyspaces[i]);
        return;
    }
    const char *unit = view->unit == FAILS_HOST ? "host" : "node";
    if (tolerance->failures == 1)
        fprintf(screen->file, "No other %s may fail: the loss of ", unit);
    else if (tolerance->failures == 2)
        fprintf(screen->file, "One more %s may fail. The loss of ", unit);
    else
        fprintf(screen->file, "%u more %ss may fail. The loss of ", tolerance->failures - 1, unit);
    print_names(screen->file, view, tolerance);
    fputs(loss == LOSES_COPIES ? " could " : " would ", screen->file);
    print_losses(screen->file, weakest, view->unit, loss);
    fputs(".\n", screen->file);
    print_missing_hosts(screen->file, view);
    for (uint32_t i = 0; i < view->node_count; i++)
        print_missing_links(screen->file, view, i);
    print_single_copies(screen->file, view);
}
