#include "engine/node/coordinator/quorum/route.h"

#include "engine/base/text.h"
#include "engine/node/coordinator/quorum/local_centre.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

static uint32_t find_given_up(const struct node *node, const struct quorum *quorum) {
    uint32_t places = 0;
    for (uint32_t i = 0; i < quorum->n; i++)
        places |= (uint32_t)(member_parting(node, quorum->list[i]) == MEMBER_IS_LOST) << i;
    return places;
}

static struct quorum_site site_of(const struct node *node) {
    return (struct quorum_site){.members = node->members,
                                .self = node->self,
                                .is_joint = node->moving.phase == MOVING_JOINT};
}

bool route_plan_lasts(const struct node *node, const struct placement *place) {
    struct quorum_site site = site_of(node);
    return !quorum_needs_centre(&site, place);
}

bool route_plan(const struct node *node, const struct placement *place,
                const struct wished_quorums *wished, struct quorum *quorum) {
    struct quorum_site site = site_of(node);
    if (quorum_needs_centre(&site, place))
        site.elsewhere = local_centre_choose(node, place);
    bool fits = quorum_plan(quorum, &site, place, wished);
    /* Clients may take a condition for a lock as soon as consensus has been asked for. */
    bool may_grant_lock = wished->needs_majority && place->keyspace->after.linearizable &&
                          !place->keyspace->config.linearizable;
    if (keyspace_is_in_changeover(place->keyspace))
        quorum_add_witnesses(quorum, find_given_up(node, quorum));
    else if (may_grant_lock)
        quorum_add_witnesses(quorum, find_given_up(node, quorum) |
                                         (quorum_owners(quorum) & ~quorum->readers));
    return fits;
}

/* --- who can be asked ------------------------------------------------------------------------- */

static uint32_t usable_among(struct node *node, const struct quorum *quorum, uint32_t places,
                             struct instant began, bool with_self) {
    uint32_t usable = 0;
    for (uint32_t i = 0; places >> i != 0; i++) {
        uint32_t member = quorum->list[i];
        if (quorum_has(places, i) &&
            (is_self(node, member) ? with_self : peer_is_usable_since(node, member, began)))
            usable |= 1U << i;
    }
    return usable;
}

uint32_t route_owners(struct node *node, const struct quorum *quorum, struct instant began) {
    return usable_among(node, quorum, quorum_owners(quorum), began, true);
}

uint32_t route_readers(struct node *node, const struct quorum *quorum, struct instant began) {
    return usable_among(node, quorum, quorum_to_read(quorum), began,
                        route_reads_here(node, quorum) || quorum->witnesses != 0);
}

uint32_t route_fallbacks(struct node *node, const struct quorum *quorum, struct instant began,
                         bool reads) {
    if (!quorum->keyspace->config.sloppy || quorum->wished.needs_majority)
        return 0;
    uint32_t places = ((1U << quorum->list_size) - 1) & ~quorum_owners(quorum);
    for (uint32_t i = quorum->n;
         !reads && node->moving.phase != MOVING_NOT && i < quorum->list_size; i++) {
        if (member_parting(node, quorum->list[i]) != MEMBER_STAYS)
            places &= ~(1U << i);
    }
    return usable_among(node, quorum, places, began, reads);
}

bool route_reads_here(const struct node *node, const struct quorum *quorum) {
    return quorum->self_is_reader &&
           replica_may(node, DUTY_READ, quorum->partition, quorum->keyspace);
}

/* The gate may have closed since the request passed it, or the key may have other replicas. */
bool route_may_mint(const struct node *node, const struct quorum *quorum) {
    uint32_t key_class = quorum->keyspace->key_class;
    return gate_refusal(node, quorum->keyspace, quorum->partition) == NULL &&
           (replica_obstacle(node, DUTY_READ, quorum->partition, quorum->keyspace) !=
                OBSTACLE_OUT_OF_SYNC ||
            write_floor_covers_partition(node, quorum->partition, key_class));
}

bool route_reads_alone(const struct node *node, const struct quorum *quorum) {
    bool single =
        quorum->r == 1 && quorum->pr <= 1 && !(quorum_repairs_first(quorum) && quorum->w > 1);
    single = single && !quorum->keyspace->config.linearizable && quorum->witnesses == 0;
    return single && !node->members[node->self].only_coordinates && route_reads_here(node, quorum);
}

/* --- whether they are enough ------------------------------------------------------------------ */

const char *route_keep_reason(struct node *node, struct buffer *text) {
    buffer_put_u8(text, 0);
    struct bytes kept = arena_copy(&node->effects->arena, buffer_bytes(text));
    buffer_deinit(text);
    return (const char *)kept.data;
}

static const char *too_few(struct node *node, uint32_t lacking) {
    if (lacking == MEMBER_NONE)
        return "";
    struct buffer reason = {0};
    text_append(&reason, "too few in data centre ");
    text_append_quoted(&reason, node->members[lacking].datacentre, NODE_NAME_MAX);
    return route_keep_reason(node, &reason);
}

/* Fallbacks only add to the owners, so they are looked at only where these are too few. */
const char *route_read_obstacle(struct node *node, const struct quorum *quorum,
                                struct instant began) {
    uint32_t owners = route_readers(node, quorum, began), lacking = MEMBER_NONE;
    bool can =
        quorum_can_read(quorum, owners, 0, NULL) ||
        quorum_can_read(quorum, owners, route_fallbacks(node, quorum, began, true), &lacking);
    if (!can && !changeover_is_witnessed(quorum->witnesses, owners))
        return "while `linearizable` changes, a key needs all of its replicas";
    return can ? NULL : too_few(node, lacking);
}

const char *route_write_obstacle(struct node *node, const struct quorum *quorum,
                                 struct instant began) {
    uint32_t owners = route_owners(node, quorum, began), lacking = MEMBER_NONE;
    bool can =
        quorum_can_write(quorum, owners, 0, NULL) ||
        quorum_can_write(quorum, owners, route_fallbacks(node, quorum, began, false), &lacking);
    return can ? NULL : too_few(node, lacking);
}

/* A new cluster of which one node never came up would otherwise not say what it waits for. */
const char *route_why_unavailable(const struct node *node, uint16_t partition,
                                  const char *otherwise) {
    return trust_is_out_of_sync(replica_trust(node), partition)
               ? "this node has yet to compare what it holds with all other replicas of the key"
               : otherwise;
}
