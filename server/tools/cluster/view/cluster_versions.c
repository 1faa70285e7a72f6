#include "server/tools/cluster/view/cluster_versions.h"

#include "engine/cluster/peer_releases.h"
#include "engine/data/stored_formats.h"

#include <inttypes.h>
#include <stdio.h>

static bool has_line(const redisReply *info, const char *name) {
    char text[2];
    return info_text(info, name, text, sizeof text);
}

/* 0 when it is not known. Releases 0.1 and 0.2 do not say it, and are told by their INFO. */
uint32_t cluster_versions_spoken(const struct node_answer *answer) {
    if (has_line(answer->info, "format_peer_protocol"))
        return (uint32_t)info_number(answer->info, "format_peer_protocol");
    if (has_line(answer->info, "keys_held"))
        return PEER_PROTOCOL_OF_0_2;
    return has_line(answer->info, "partitions_not_held") ? PEER_PROTOCOL_OF_0_1 : 0;
}

uint32_t cluster_versions_in_use(const struct cluster_view *view) {
    uint64_t greatest = 0;
    for (uint32_t i = 0; i < view->node_count; i++) {
        uint64_t own = info_number(view->answers[i].info, "cluster_version");
        if (view->nodes[i].state != STATE_OTHER_CLUSTER && own > greatest)
            greatest = own;
    }
    return (uint32_t)greatest;
}

/* All programs that speak the version that is `needed` count as alike. */
static uint64_t protocol_of(const struct node_answer *answer, uint32_t needed) {
    uint32_t spoken = cluster_versions_spoken(answer);
    return spoken < needed ? spoken : needed;
}

static uint32_t count_speakers(const struct cluster_view *view, uint64_t protocol) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < view->node_count; i++)
        count += view->answers[i].kind == NODE_ANSWERED &&
                 protocol_of(&view->answers[i], PROTOCOL_FIRST) == protocol;
    return count;
}

static uint64_t protocol_of_most(const struct cluster_view *view) {
    uint64_t best = protocol_of(&view->lists, PROTOCOL_FIRST);
    for (uint32_t i = 0; i < view->node_count; i++) {
        uint64_t own = protocol_of(&view->answers[i], PROTOCOL_FIRST);
        if (own != 0 && own != best && count_speakers(view, own) > count_speakers(view, best))
            best = own;
    }
    return best;
}

static void judge_data(struct node_view *node, const redisReply *info) {
    uint64_t to_convert = info_number(info, "partitions_to_convert");
    if (info_number(info, "objects_unreadable") > 0)
        (void)snprintf(node->problem, sizeof node->problem,
                       "it cannot read some of its keys: stop it, and run `dunlin store check`");
    else if (to_convert > 0)
        (void)snprintf(node->problem, sizeof node->problem,
                       "it converts the data of an earlier release: %" PRIu64 " partitions to go",
                       to_convert);
}

void cluster_versions_judge(struct cluster_view *view) {
    uint32_t in_use = cluster_versions_in_use(view);
    uint32_t needed = in_use > PROTOCOL_FIRST ? in_use : PROTOCOL_FIRST;
    uint64_t usual = needed > PROTOCOL_FIRST ? needed : protocol_of_most(view);
    for (uint32_t i = 0; i < view->node_count; i++) {
        struct node_view *node = &view->nodes[i];
        uint64_t own = protocol_of(&view->answers[i], needed);
        if (own != 0 && own != usual) {
            node->state = STATE_OTHER_VERSION;
            node->agrees = false;
            (void)snprintf(
                node->problem, sizeof node->problem,
                "another version: %s speaks peer protocol %" PRIu64 "%s, the cluster %" PRIu64 "%s",
                node->name, own, peer_protocol_release(own), usual, peer_protocol_release(usual));
        } else if (node->problem[0] == 0) {
            judge_data(node, view->answers[i].info);
        }
    }
}

void cluster_versions_explain_seed(struct cluster_view *view, const char *address) {
    if (cluster_versions_spoken(&view->lists) == PEER_PROTOCOL_OF_0_1)
        (void)snprintf(view->problem, sizeof view->problem,
                       "%s runs another version, release 0.1: ask it with that release's program, "
                       "or ask another node",
                       address);
}

/* "7 on n1, n2". Returns how many nodes that is. */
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
