/* The lines that `health --by-host` has for each host. */
#include "server/tools/cluster/status/status_screen.h"

struct host_tally {
    uint32_t nodes, serving, well;
    uint64_t votes, all_votes;
};

static uint32_t host_of(const struct cluster_view *view, uint32_t node) {
    return view->copies.members[node].units[FAILS_HOST];
}

static struct host_tally tally_of(const struct cluster_view *view, uint32_t host) {
    struct host_tally tally = {0};
    for (uint32_t i = 0; i < view->node_count; i++) {
        if (host_of(view, i) != host)
            continue;
        tally.nodes++;
        tally.serving += view->copies.members[i].serves;
        tally.well += node_view_is_well(&view->nodes[i]);
        /* Nodes learn of a map one after the other, and each map has its own voters. */
        if (view->nodes[i].answers &&
            view->answers[i].info.map_version.number == view->lists.info.map_version.number) {
            tally.votes += view->answers[i].info.map_voter.number;
            tally.all_votes = view->answers[i].info.map_voters.number;
        }
    }
    return tally;
}

void status_hosts_print(const struct screen *screen, const struct cluster_view *view) {
    for (uint32_t i = 0; i < view->node_count; i++) {
        uint32_t host = view->by_name[i];
        if (host_of(view, host) != host)
            continue;
        struct host_tally tally = tally_of(view, host);
        (void)fprintf(screen->file, "  %s: %u of %u nodes serve",
                      cluster_unit_name(view, FAILS_HOST, host), tally.serving, tally.nodes);
        if (tally.well < tally.serving)
            (void)fprintf(screen->file, ", %u degraded", tally.serving - tally.well);
        if (tally.votes > 0 && 2 * tally.votes >= tally.all_votes)
            (void)fputs("; without its votes, the topology cannot change", screen->file);
        (void)fputc('\n', screen->file);
    }
}
