#include "engine/node/coordinator/coordinator_internal.h"

void farewell_say(struct node *node) {
    struct peer_message message = {.kind = PEER_FAREWELL};
    for (uint32_t member = 0; members_next(node, &member); member++) {
        const struct peer *peer = node->peers->members[member];
        if (peer->accepted == NULL)
            continue;
        node->coordinator->members[member].farewell.is_awaited = true;
        peer_reply(node, peer->accepted->id, &message);
    }
}

bool farewell_is_over(const struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (node->coordinator->members[member].farewell.is_awaited &&
            node->peers->members[member]->accepted != NULL)
            return false;
    }
    return true;
}

void farewell_answered(struct node *node, uint32_t member) {
    node->coordinator->members[member].farewell.is_awaited = false;
}

void farewell_heard(struct node *node, uint32_t member) {
    struct peer_message message = {.kind = PEER_FAREWELL};
    peer_stops(node, member);
    (void)peer_send(node, member, &message);
}
