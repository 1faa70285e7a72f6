#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"

void horizon_exchange_begins(struct node *node, uint32_t member, bool is_whole) {
    struct timestamp none = {0};
    node->replica->horizon.partners[member].base = is_whole ? horizon_least_promise(node) : none;
}

/* What was compared before a replica lost something proves nothing: a copy may have been made since
 * on a replica that was compared already, and the one that it was made from is gone. */
void horizon_forget_exchanges(struct node *node, uint32_t but) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        struct horizon_partner *partner = &node->replica->horizon.partners[member];
        if (member != but)
            partner->base = partner->met = (struct timestamp){0};
    }
}

void horizon_exchange_answered(struct node *node, uint32_t member, uint64_t incarnation) {
    struct horizon_partner *partner = &node->replica->horizon.partners[member];
    partner->was_seen = true;
    if (partner->incarnation == incarnation)
        return;
    MARK_IF(node, partner->incarnation != 0, PEER_RESTART_VOIDS_SESSIONS);
    partner->incarnation = incarnation;
    horizon_forget_exchanges(node, member);
}

void horizon_exchange_ends(struct node *node, uint32_t member) {
    struct horizon_partner *partner = &node->replica->horizon.partners[member];
    if (partner->base.value == 0)
        return;
    MARK_IF(node, timestamp_is_later(horizon_least_promise(node), partner->base),
            SESSION_OUTLASTED_PROMISE);
    partner->met = partner->base;
    horizon_learn(node);
}
