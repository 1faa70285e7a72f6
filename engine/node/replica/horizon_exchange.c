#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"

void horizon_exchange_begins(struct node *node, uint32_t member, bool is_whole) {
    struct timestamp none = {0};
    node->replica->horizon.partners[member].known = (struct timestamp){UINT64_MAX};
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
    partner->incarnation = incarnation;
    horizon_forget_exchanges(node, member);
}

struct timestamp horizon_known_of(const struct node *node, const struct peer_message *roots) {
    struct timestamp least = {UINT64_MAX};
    for (uint32_t i = 0; i < roots->item_count; i++) {
        uint32_t tree = peer_tree_item_at(roots, i).position;
        least = timestamp_earlier(least, horizon_known_in_tree(node, tree));
    }
    return least;
}

void horizon_exchange_learns(struct node *node, uint32_t member, struct timestamp known) {
    struct horizon_partner *partner = &node->replica->horizon.partners[member];
    partner->known = timestamp_earlier(partner->known, known);
}

/* A node that has lost what it knew of a partition takes over what another owner knows, once it has
 * got everything that this owner holds. From then on it refuses values from before a delete, which
 * a third owner may still hold. */
static void adopt_knowledge(struct node *node, uint32_t member, const uint32_t *trees,
                            uint32_t count) {
    struct horizon *horizon = &node->replica->horizon;
    struct timestamp known = horizon->partners[member].known;
    for (uint32_t i = 0; i < count; i++) {
        if (!horizon_know_tree(node, trees[i], known))
            continue;
        horizon->unsaved = true;                  /* no tombstone here would tell the next life */
        horizon->learned = (struct timestamp){0}; /* this is to be durable, too */
    }
}

void horizon_exchange_ends(struct node *node, uint32_t member, const uint32_t *trees,
                           uint32_t count) {
    struct horizon_partner *partner = &node->replica->horizon.partners[member];
    adopt_knowledge(node, member, trees, count);
    if (partner->base.value == 0)
        return;
    partner->met = partner->base;
    horizon_learn(node);
}
