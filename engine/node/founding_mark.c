#include "engine/node/founding_mark.h"

#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

/* A directory in which a node has only waited has records too, but no identity and no keys. It may
 * have heard a version in a handshake, so that counts only where the identity may be lost. */
static bool has_belonged_to_cluster(const struct node *node, bool has_damaged_record) {
    bool may_lack_identity =
        has_damaged_record || store_was_rolled_back(node->store) || node->cluster_id.is_restored;
    return node->identity.is_valid || node->cluster_id.value != 0 || !trees_are_empty(node) ||
           (may_lack_identity && node_cluster_version(node) != 0);
}

void founding_mark_load(struct node *node, bool has_damaged_record) {
    node->identity.is_marked |= has_belonged_to_cluster(node, has_damaged_record);
}

/* A member that was heard on an empty directory may have its disk back by now, and know of a
 * newer map. Those that still wait tell their floors again when the mark reaches them. */
void founding_mark_take(struct node *node) {
    node->identity.is_marked = true;
    write_floor_forget_all(node);
}

/* Unmarked peers have passed over this node's notes, so they get the whole floor again. */
void founding_mark_spread(struct node *node) {
    module_wake(node, MODULE_SHAPE);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member) && node->peers->members[member]->phase == PEER_READY)
            replica_tell_floor(node, member, true);
    }
    gate_look(node);
}

bool node_is_durably_confirmed(const struct node *node) {
    return node->phase == NODE_SERVING && node->identity.is_valid && !node->identity.is_unsaved &&
           store_durable(node->store) >= node->identity.sequence;
}
