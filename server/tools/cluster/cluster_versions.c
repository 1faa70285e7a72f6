#include "server/tools/cluster/cluster_versions.h"

#include "engine/cluster/peer_releases.h"

#include <inttypes.h>
#include <stdio.h>

static bool has_line(const redisReply *info, const char *name) {
    char text[2];
    return info_text(info, name, text, sizeof text);
}

/* 0 when it is not known. Releases 0.1 and 0.2 do not say it, and are told by their INFO. */
static uint64_t protocol_of(const struct node_answer *answer) {
    if (has_line(answer->info, "format_peer_protocol"))
        return info_number(answer->info, "format_peer_protocol");
    if (has_line(answer->info, "keys_held"))
        return PEER_PROTOCOL_OF_0_2;
    return has_line(answer->info, "partitions_not_held") ? PEER_PROTOCOL_OF_0_1 : 0;
}

static uint32_t count_speakers(const struct cluster_view *view, uint64_t protocol) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < view->node_count; i++)
        count +=
            view->answers[i].kind == NODE_ANSWERED && protocol_of(&view->answers[i]) == protocol;
    return count;
}

static uint64_t protocol_of_most(const struct cluster_view *view) {
    uint64_t best = protocol_of(&view->lists);
    for (uint32_t i = 0; i < view->node_count; i++) {
        uint64_t own = protocol_of(&view->answers[i]);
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
    uint64_t usual = protocol_of_most(view);
    for (uint32_t i = 0; i < view->node_count; i++) {
        struct node_view *node = &view->nodes[i];
        uint64_t own = protocol_of(&view->answers[i]);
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
    if (protocol_of(&view->lists) == PEER_PROTOCOL_OF_0_1)
        (void)snprintf(view->problem, sizeof view->problem,
                       "%s runs another version, release 0.1: ask it with that release's program, "
                       "or ask another node",
                       address);
}
