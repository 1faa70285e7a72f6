#include "server/procedures/view/cluster_versions.h"

#include "engine/base/min_max.h"
#include "engine/cluster/peer_message.h"

#include <inttypes.h>
#include <stdio.h>

uint32_t cluster_versions_spoken(const struct node_answer *answer) {
    return (uint32_t)answer->info.format_peer_protocol.number;
}

/* Below the oldest version, a newer program does not help: its directory needs a migration. */
static uint32_t reachable_version(const struct node_answer *answer) {
    uint32_t used = (uint32_t)answer->info.cluster_version.number;
    return used != 0 && used < PEER_PROTOCOL_OLDEST ? used : cluster_versions_spoken(answer);
}

bool cluster_versions_is_too_old(const struct node_answer *answer, const char *address,
                                 char *problem, size_t size) {
    uint32_t version = reachable_version(answer);
    if (version == 0 || version >= PEER_PROTOCOL_OLDEST)
        return false;
    (void)snprintf(problem, size,
                   "%s runs at cluster version %u, and this program needs %d. Ask it with the "
                   "`dunlin` of its own release. To upgrade, raise the version with release 0.9, "
                   "or stop all nodes and run `dunlin serve --migrate` on each",
                   address, version, PEER_PROTOCOL_OLDEST);
    return true;
}

uint32_t cluster_versions_in_use(const struct cluster_view *view) {
    uint64_t greatest = 0;
    for (uint32_t i = 0; i < view->node_count; i++) {
        uint64_t own = view->answers[i].info.cluster_version.number;
        if (view->nodes[i].state != STATE_OTHER_CLUSTER && own > greatest)
            greatest = own;
    }
    return (uint32_t)greatest;
}

static void judge_data(struct node_view *node, const struct node_info *info) {
    uint64_t to_convert = info->partitions_to_convert.number;
    if (info->objects_unreadable.number > 0)
        (void)snprintf(node->problem, sizeof node->problem,
                       "it cannot read some of its keys: stop it, and run `dunlin store check`");
    else if (to_convert > 0)
        (void)snprintf(node->problem, sizeof node->problem,
                       "it converts the data of an earlier release: %" PRIu64 " partitions to go",
                       to_convert);
}

void cluster_versions_judge(struct cluster_view *view) {
    uint32_t needed = max_u32(cluster_versions_in_use(view), PEER_PROTOCOL_OLDEST);
    for (uint32_t i = 0; i < view->node_count; i++) {
        struct node_view *node = &view->nodes[i];
        uint32_t own = reachable_version(&view->answers[i]);
        if (own == 0 || own >= needed) {
            if (node->problem[0] == 0)
                judge_data(node, &view->answers[i].info);
            continue;
        }
        node->state = STATE_OTHER_VERSION;
        node->agrees = false;
        (void)snprintf(node->problem, sizeof node->problem,
                       "another version: %s has peer protocol %u, and needs %u", node->name, own,
                       needed);
    }
}

/* "13 on n1, n2". Returns how many nodes that is. */
static uint32_t print_speakers(FILE *file, const struct cluster_view *view, uint32_t version) {
    enum { NAMES_MAX = 5 };
    uint32_t count = 0;
    (void)fprintf(file, "%u on", version);
    for (uint32_t place = 0; place < view->node_count; place++) {
        uint32_t i = view->by_name[place];
        if (cluster_versions_spoken(&view->answers[i]) == version && count++ < NAMES_MAX)
            (void)fprintf(file, "%s %s", count > 1 ? "," : "", view->nodes[i].name);
    }
    if (count > NAMES_MAX)
        (void)fprintf(file, " and %u more", count - NAMES_MAX);
    return count;
}

/* The newest version below `limit` that some node speaks; 0: none. */
static uint32_t spoken_below(const struct cluster_view *view, uint32_t limit) {
    uint32_t newest = 0;
    for (uint32_t i = 0; i < view->node_count; i++) {
        uint32_t spoken = cluster_versions_spoken(&view->answers[i]);
        newest = spoken < limit && spoken > newest ? spoken : newest;
    }
    return newest;
}

void cluster_versions_print(FILE *file, const struct cluster_view *view) {
    uint32_t in_use = cluster_versions_in_use(view);
    uint32_t newest = spoken_below(view, UINT32_MAX);
    if (in_use == 0)
        return;
    (void)fprintf(file, "Cluster version: %u. Programs speak ", in_use);
    bool all_are_ready = print_speakers(file, view, newest) == view->node_count;
    for (uint32_t older = newest; (older = spoken_below(view, older)) != 0;) {
        (void)fputs("; ", file);
        (void)print_speakers(file, view, older);
    }
    (void)fputs(all_are_ready && newest > in_use ? ": run `dunlin cluster upgrade`\n" : "\n", file);
}
