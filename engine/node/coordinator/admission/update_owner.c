#include "engine/node/coordinator/admission/update_owner.h"

#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/coordinator/quorum/owner_order.h"

bool update_goes_elsewhere(const struct quorum *quorum) {
    return (quorum_to_forward(quorum) & quorum->readers) == 0;
}

uint32_t update_first_owner(struct node *node, const struct quorum *quorum, uint32_t usable,
                            bool from_peer) {
    struct owner_order order = owner_order_of(node, quorum->keyspace, quorum->partition);
    uint32_t candidates = usable & quorum->readers & ~(uint32_t)quorum->left_out;
    if (!from_peer && !update_goes_elsewhere(quorum))
        candidates &= quorum_to_forward(quorum);
    struct candidate best = {.member = MEMBER_NONE};
    for (uint32_t i = 0; i < order.count && best.health != HEALTH_SOUND; i++) {
        uint32_t member = order.members[i];
        if ((quorum_places_of(quorum, member) & candidates) == 0 ||
            (from_peer && !is_self(node, member)))
            continue;
        /* In the pause between two owners, updates wait for the one that steps back or returns. */
        bool is_slow = slow_members_standing(node, member) == STANDING_SLOW;
        enum health health = is_slow ? member_health(node, member) : HEALTH_SOUND;
        health_consider(&best, (struct candidate){member, health, 0});
    }
    return best.member;
}
