#include "engine/node/map_handover.h"

#include "engine/base/text.h"
#include "engine/cluster/agreement/agreement_message.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/opening.h"
#include "engine/node/peers/peers.h"
#include "engine/node/reshape.h"
#include "engine/node/shape/shape.h"

void map_handover_give(struct node *node, struct node_link *link) {
    const struct agreement *agreement = node->shape->agreement;
    const struct cluster_map *map = agreement == NULL ? NULL : agreement_map(agreement);
    if (map == NULL)
        return;
    struct agreement_message told = {.version = cluster_map_contents(map)->version,
                                     .map = cluster_map_bytes(map)};
    struct buffer payload = {0};
    agreement_message_encode(&told, &payload);
    greeting_give_map(node, link, buffer_bytes(&payload));
    buffer_deinit(&payload);
}

/* A cluster of copies has its original's identity, but its members have other addresses. */
static bool has_other_addresses(const struct node *node, const struct map_contents *map) {
    for (uint32_t i = 0; i < map->member_count; i++) {
        uint32_t member = member_of_id(node, map->members[i].id);
        if (member != MEMBER_NONE && !is_self(node, member) &&
            !bytes_equal(node->members[member].address, map->members[i].address))
            return true;
    }
    return false;
}

static bool follows_own_map(const struct node *node, const struct cluster_map *map) {
    const struct agreement *agreement = node->shape->agreement;
    const struct cluster_map *own = agreement == NULL ? NULL : agreement_map(agreement);
    return own != NULL && cluster_map_stems_from(map, cluster_map_digest(own));
}

/* Null when the map fits. */
static const char *why_refused(const struct node *node, const struct map_offer *offer,
                               const struct cluster_map *map) {
    if (map == NULL)
        return "its cluster map cannot be read";
    const struct map_contents *contents = cluster_map_contents(map);
    uint16_t self = cluster_map_find(map, node->member_ids[node->self]);
    if (contents->version <= node->map)
        return "its cluster map is no newer than this node's";
    if (cluster_map_find(map, offer->sender) == MAP_MEMBER_NONE || self == MAP_MEMBER_NONE ||
        contents->members[self].standing == STANDING_LOST)
        return "its cluster map does not have both as members";
    if (!offer->has_same_identity && !follows_own_map(node, map))
        return "nothing shows that its cluster map is of this cluster";
    if (has_other_addresses(node, contents))
        return "its cluster map has other addresses for this node's members";
    return NULL;
}

void map_handover_take(struct node *node, const struct node_link *link,
                       const struct peer_message *message) {
    struct agreement_message told;
    struct buffer problem = {0};
    /* A member may have told it meanwhile. */
    if (node->phase != NODE_SERVING || member_of_id(node, link->map_offer.sender) != MEMBER_NONE ||
        !agreement_message_decode(message->payload, &told))
        return;
    struct cluster_map *map = cluster_map_decode(told.map, &problem);
    const char *why = why_refused(node, &link->map_offer, map);
    cluster_map_destroy(map);
    buffer_deinit(&problem);
    if (why != NULL) {
        settings_match_meets_unknown(node);
        if (unknown_peers_may_be_told(node))
            narrate_bytes(node, NOTE_WARNING, "refuses a peer that is none of its members",
                          bytes_of_text(why));
        return;
    }
    if (!shape_take_told(node, link->map_offer.sender, message->payload))
        return;
    reshape_settle(node);
    if (newer_members_are_awaited(node))
        opening_begin(node);
}
