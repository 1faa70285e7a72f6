#include "engine/node/coordinator/relay.h"

#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"

/* A relay that is a map behind would leave the next owners out. */
static bool knows_owners(const struct node *node, uint32_t relay, uint16_t partition) {
    return node->moving.phase != MOVING_FILLING ||
           membership_horizon(node->membership, relay)->map >= node->history[partition].since;
}

uint32_t relay_place(const struct node *node, const struct quorum *quorum, uint32_t place,
                     uint32_t usable) {
    uint32_t member = quorum->list[place];
    uint32_t relays = usable & ~(uint32_t)quorum->left_out;
    if (member_is_near(node, member) || (relays >> place & 1) == 0)
        return place;
    uint32_t first = 0;
    while ((relays >> first & 1) == 0 || !members_are_near(node, quorum->list[first], member))
        first++;
    return knows_owners(node, quorum->list[first], quorum->partition) ? first : place;
}

void relay_pass_on(struct node *node, uint32_t from, const struct peer_message *message,
                   const struct placement *place) {
    MARK(node, WRITE_RELAYED);
    struct peer_message passed = *message;
    passed.flags = (message->flags & ~(uint32_t)PEER_FLAG_PASS_ON) | PEER_FLAG_PASSED;
    /* The sender may have heard of the raised version before this node. */
    if (!cluster_allows(node, PROTOCOL_DEFAULTS))
        passed.flags &= ~(uint32_t)PEER_FLAG_BACKLOG;
    passed.member = node->member_ids[from];
    for (uint32_t i = 0; i < place->n; i++) {
        uint32_t member = place->list[i];
        if (!is_self(node, member) && member != from && member_is_near(node, member) &&
            !node->members[member].only_coordinates && peer_is_usable(node, member))
            (void)peer_send(node, member, &passed);
    }
}

struct node_link *relay_asker(const struct node *node, struct node_link *link,
                              const struct peer_message *message) {
    if ((message->flags & PEER_FLAG_PASSED) == 0)
        return link;
    uint32_t member = member_of_id(node, message->member);
    bool is_other = member != MEMBER_NONE && !is_self(node, member);
    return is_other ? node->peers->members[member]->accepted : NULL;
}
