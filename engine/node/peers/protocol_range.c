#include "engine/node/peers/protocol_range.h"

#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"

uint32_t node_cluster_version(const struct node *node) {
    return node->peers->protocol.in_use;
}

uint32_t protocol_newest(const struct node *node) {
    return node->config.protocol_newest;
}

uint32_t protocol_least(const struct node *node) {
    uint32_t in_use = node_cluster_version(node);
    return in_use > PEER_PROTOCOL_OLDEST ? in_use : PEER_PROTOCOL_OLDEST;
}

bool protocol_admit(struct node *node, uint32_t version) {
    if (version <= protocol_newest(node))
        return true;
    node->peers->protocol.too_new = version;
    module_wake(node, MODULE_OUTDATED);
    return false;
}

void protocol_use(struct node *node, uint32_t version, uint32_t founded) {
    CHECK(version <= protocol_newest(node));
    node->peers->protocol.in_use = version;
    node->peers->protocol.founded = founded;
}

bool protocol_may_be_new_cluster(const struct node *node) {
    uint32_t founded = node->peers->protocol.founded;
    return protocol_newest(node) >= PROTOCOL_DEFAULTS &&
           (founded == 0 || founded >= PROTOCOL_DEFAULTS);
}

void protocol_announce(struct node *node, struct node_link *link) {
    if (link->role != LINK_PEER || !link->greeted || link->closing)
        return;
    if (link->protocol.told < node_cluster_version(node))
        introduction_send(node, link);
    if (link->protocol.offered < protocol_least(node))
        peer_give_up(node, link);
}

uint32_t protocol_of_member(const struct node *node, uint32_t member) {
    if (is_self(node, member))
        return protocol_newest(node);
    const struct peer *peer = node->peers->members[member];
    return peer->phase == PEER_READY ? peer->dialled->protocol.offered : 0;
}

uint32_t protocol_of_all(const struct node *node) {
    uint32_t common = protocol_newest(node);
    for (uint32_t member = 0; common > 0 && members_next(node, &member); member++) {
        uint32_t spoken = protocol_of_member(node, member);
        common = spoken < common ? spoken : common;
    }
    return common;
}
