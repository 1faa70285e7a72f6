#include "engine/node/coordinator/quorum/local_centre.h"

#include "engine/base/min_max.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"

/* A sloppy write may still succeed where a single replica is up. */
enum replicas_up { NONE_ARE_UP, SOME_ARE_UP, MOST_ARE_UP };

struct centre_offer {
    const struct member_config *replica;
    enum replicas_up up;
    bool is_usual;
    uint64_t distance; /* the shortest handshake with a replica there, in nanoseconds */
};

/* A full link does not count as down: a burst of load must not send reads elsewhere. */
static bool is_up(const struct node *node, uint32_t member) {
    const struct peer *peer = node->peers->members[member];
    return !peer->stops && peer->phase == PEER_READY &&
           membership_is_usable(node->membership, member);
}

/* A strict read writes back only within its data centre. */
static bool nodes_must_agree(const struct keyspace *keyspace) {
    return keyspace->before.w_place == QUORUM_LOCAL || keyspace->after.w_place == QUORUM_LOCAL ||
           keyspace->config.strict;
}

static struct bytes usual_centre(const struct node *node, const struct placement *place) {
    struct bytes home = place->keyspace->config.home;
    for (uint32_t i = 0; home.size > 0 && i < place->replicas; i++) {
        if (bytes_equal(node->members[place->list[i]].datacentre, home))
            return home;
    }
    return node->members[place->list[0]].datacentre;
}

static struct centre_offer offer_of(const struct node *node, const struct placement *place,
                                    const struct member_config *replica) {
    struct centre_offer offer = {.replica = replica, .distance = UINT64_MAX};
    uint32_t replicas = 0, up = 0;
    for (uint32_t i = 0; i < place->replicas; i++) {
        uint32_t member = place->list[i];
        if (!bytes_equal(node->members[member].datacentre, replica->datacentre) ||
            node->members[member].only_coordinates)
            continue;
        replicas++;
        if (!is_up(node, member))
            continue;
        up++;
        offer.distance =
            min_u64(offer.distance, node->peers->members[member]->greeting_took.nanoseconds);
    }
    offer.up = up >= most_of(replicas) ? MOST_ARE_UP : up > 0 ? SOME_ARE_UP : NONE_ARE_UP;
    offer.is_usual = nodes_must_agree(place->keyspace) &&
                     bytes_equal(replica->datacentre, usual_centre(node, place));
    return offer;
}

static bool is_better(const struct centre_offer *one, const struct centre_offer *other) {
    if (one->up != other->up)
        return one->up > other->up;
    return one->is_usual != other->is_usual ? one->is_usual : one->distance < other->distance;
}

const struct member_config *local_centre_choose(const struct node *node,
                                                const struct placement *place) {
    struct centre_offer best = offer_of(node, place, &node->members[place->list[0]]);
    for (uint32_t i = 1; i < place->replicas; i++) {
        const struct member_config *replica = &node->members[place->list[i]];
        if (bytes_equal(replica->datacentre, best.replica->datacentre))
            continue;
        struct centre_offer offer = offer_of(node, place, replica);
        if (is_better(&offer, &best))
            best = offer;
    }
    return best.replica;
}
