#include "engine/node/coordinator/quorum/owner_order.h"

#include "engine/base/hash.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"

/* A plain n has its places in the same list, so it would follow the names too. */
static bool any_keyspace_names_centres(const struct node *node) {
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        if (node->keyspaces[i].config.centres.count > 0)
            return true;
    }
    return false;
}

/* The greater comes first. */
static uint64_t rank_of(const struct node *node, const struct placement *place, uint32_t member) {
    enum { DRAW_BITS = 56, WEIGHT_OF_HOME = REPLICAS_MAX + 1 };
    struct bytes centre = node->members[member].datacentre, home = place->keyspace->config.home;
    uint64_t weight = home.size > 0 && bytes_equal(centre, home) ? WEIGHT_OF_HOME : 0;
    for (uint32_t i = 0; i < place->replicas; i++)
        weight += bytes_equal(node->members[place->list[i]].datacentre, centre);
    return weight << DRAW_BITS | hash_mix(place->partition, hash64(centre)) >> (64 - DRAW_BITS);
}

static void sort_readers(const struct node *node, const struct placement *place,
                         uint16_t *members) {
    uint64_t ranks[RING_LIST_MAX];
    for (uint32_t i = 0; i < place->replicas; i++) {
        uint64_t rank = rank_of(node, place, place->list[i]);
        uint32_t at = i;
        for (; at > 0 && ranks[at - 1] < rank; at--) {
            ranks[at] = ranks[at - 1];
            members[at] = members[at - 1];
        }
        ranks[at] = rank;
        members[at] = place->list[i];
    }
}

struct owner_order owner_order_of(const struct node *node, const struct keyspace *keyspace,
                                  uint16_t partition) {
    struct placement place = placement_in(node, keyspace, partition);
    struct owner_order order = {.count = place.n};
    memcpy(order.members, place.list, place.n * sizeof *place.list);
    if (any_keyspace_names_centres(node) && cluster_allows(node, PROTOCOL_DEFAULTS))
        sort_readers(node, &place, order.members);
    return order;
}

bool update_goes_elsewhere(const struct quorum *quorum) {
    return (quorum_to_forward(quorum) & quorum->readers) == 0;
}

uint32_t update_first_owner(struct node *node, const struct quorum *quorum, uint32_t usable,
                            uint32_t slow, bool from_peer) {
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
        bool is_slow = (quorum_places_of(quorum, member) & slow) != 0;
        enum health health = is_slow ? member_health(node, member) : HEALTH_SOUND;
        health_consider(&best, (struct candidate){member, health, 0});
    }
    return best.member;
}
