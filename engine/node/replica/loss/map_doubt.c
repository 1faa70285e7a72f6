#include "engine/node/replica/loss/map_doubt.h"

#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

void map_doubt_set(struct node *node, bool doubts) {
    struct incomplete_ranges *incomplete = &node->replica->loss.incomplete;
    incomplete->is_unsaved |= incomplete->doubts_map != doubts;
    incomplete->changes += incomplete->doubts_map != doubts;
    incomplete->doubts_map = doubts;
}

/* A floor without gaps only announces a confirmation, and its sender's statement may be older. */
void map_doubt_review(struct node *node) {
    const struct loss_state *loss = &node->replica->loss;
    bool doubts = loss->incomplete.doubts_map;
    if (!doubts && loss->incomplete.was_confirmed)
        return;
    bool is_settled = node->moving.phase == MOVING_JOINT && !node->replica->leftovers.wait;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (is_self(node, member) || !write_floor_is_heard(node, member))
            continue;
        bool peer_doubts = loss_peer_of(loss, member)->latest.told.doubts_map;
        doubts |= peer_doubts;
        is_settled |= !peer_doubts && node->peers->members[member]->floor_gaps.size > 0;
    }
    map_doubt_set(node, doubts && !is_settled);
}

bool map_doubt_needs_operator(const struct node *node) {
    return node->replica->loss.incomplete.doubts_map && node->replica->leftovers.wait &&
           write_floor_has_heard_all(node);
}
