#include "engine/node/peers/gate.h"

#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

void gate_close(struct node *node) {
    if (!node->identity.is_valid)
        return;
    node->identity.is_valid = false;
    identity_changed(node);
}

static bool has_met_confirmed_member(const struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member) && write_floor_is_heard(node, member) &&
            node->peers->members[member]->floor_is_valid)
            return true;
    }
    return false;
}

static bool has_met_enough(const struct node *node) {
    return has_met_confirmed_member(node) ||
           (node->identity.is_marked && write_floor_has_heard_all(node) &&
            first_placement_is_known(node));
}

/* The note of this life saves the floor together with the bit. */
void gate_look(struct node *node) {
    if (node->identity.is_valid || node->phase == NODE_RECOVERING || !has_met_enough(node))
        return;
    MARK(node, WRITE_FLOOR_KNOWN);
    first_placement_confirm(node);
    node->identity.is_valid = true;
    identity_changed(node);
    narrate(node, NOTE_INFO, "is confirmed: it has met enough members to serve all keys");
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member) && node->peers->members[member]->phase == PEER_READY)
            write_floor_tell(node, member, &(struct floor_news){.may_keep_last_copies = true});
    }
}

/* A changed map shows that the cluster is not new, and only a member can tell if it is the last. */
static bool has_unchecked_map(const struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member) && write_floor_is_heard(node, member))
            return false;
    }
    return node->map > 1;
}

/* Only a key's replicas could discard a write, so their floors are enough. */
static bool has_met_replicas(const struct node *node, const struct keyspace *keyspace,
                             uint16_t partition) {
    struct placement place = placement_in(node, keyspace, partition);
    for (uint32_t i = 0; i < place.n; i++) {
        if (write_floor_is_awaited(node, place.list[i]))
            return false;
    }
    return !write_floor_awaits_map(node) && !has_unchecked_map(node);
}

const char *gate_refusal(const struct node *node, const struct keyspace *keyspace,
                         uint16_t partition) {
    /* A map that it waited for may have come since the last look. */
    if (node->identity.is_valid || has_met_enough(node))
        return NULL;
    if (!node->identity.is_marked)
        return "this node " GATE_UNMARKED;
    if (first_placement_is_lost(node))
        return "this node " FIRST_PLACEMENT_LOST;
    if (first_placement_may_differ(node, keyspace, partition))
        return "this node is new, and knows the replicas of this key only once all members have "
               "met";
    return has_met_replicas(node, keyspace, partition) ? NULL : WRITE_FLOOR_REFUSAL;
}
