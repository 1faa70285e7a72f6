#include "engine/node/coordinator/quorum/reach.h"

#include "engine/base/text.h"
#include "engine/data/slot.h"
#include "engine/node/coordinator/quorum/route.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

enum { TO_READ = 1, TO_WRITE = 2 };

static bool owner_is_usable(struct node *node, uint32_t member) {
    return is_self(node, member) || peer_is_usable(node, member);
}

/* A stand-in counts only for what it keeps, so a key that none keeps needs the owners. A read that
 * repairs first needs as many as a write does. */
static bool can_read(struct node *node, const struct quorum *quorum) {
    uint32_t owners = route_readers(node, quorum, (struct instant){0});
    bool can_repair = quorum->centres.reads_own || quorum_can_reach_w(quorum, owners, NULL);
    return route_reads_alone(node, quorum) || (quorum_can_read(quorum, owners, 0, NULL) &&
                                               (!quorum_repairs_first(quorum) || can_repair));
}

static bool can_write(struct node *node, const struct quorum *quorum) {
    /* An owner mints. To it, this node is one more that may stand in for another. */
    uint32_t fallbacks = route_fallbacks(node, quorum, (struct instant){0}, true);
    if (quorum->self_is_owner)
        return quorum_can_write(quorum, route_owners(node, quorum, (struct instant){0}), fallbacks,
                                NULL);
    uint32_t owners = route_owners(node, quorum, instant_after(node->now, (struct duration){1}));
    return owners != 0 && quorum_meets_pw(quorum, owners) &&
           quorum_can_reach_dw(quorum, owners | fallbacks) &&
           quorum_can_reach_w(quorum, owners | fallbacks, NULL);
}

static bool reaches_quorums(struct node *node, const struct keyspace *keyspace, uint16_t partition,
                            unsigned needed) {
    struct placement place = placement_in(node, keyspace, partition);
    struct quorum quorum;
    bool fits = route_plan(node, &place, &QUORUMS_OF_KEYSPACE, &quorum);
    CHECK(fits);
    return gate_refusal(node, keyspace, partition) == NULL &&
           ((needed & TO_READ) == 0 || can_read(node, &quorum)) &&
           ((needed & TO_WRITE) == 0 || can_write(node, &quorum));
}

bool node_refuses_key(struct node *node, struct bytes key, bool writes) {
    if (lone_clock_refusal(node) != NULL)
        return true;
    if (writes && node->memory_is_short)
        return true;
    return node->peers->was_minority &&
           !reaches_quorums(node, keyspace_of(node, key), partition_of_key(node, key),
                            writes ? TO_WRITE : TO_READ);
}

static bool is_served(struct node *node, uint16_t partition) {
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        if (!reaches_quorums(node, &node->keyspaces[i], partition, TO_READ | TO_WRITE))
            return false;
    }
    return true;
}

static bool is_whole(struct node *node, uint16_t partition) {
    struct preference preference = preference_of(node, partition, KEYS_ANY);
    for (uint32_t i = 0; i < preference.owners; i++) {
        if (!owner_is_usable(node, preference.list[i]))
            return false;
    }
    return true;
}

void node_reach(struct node *node, struct node_reach *reach) {
    uint32_t slots = SLOT_COUNT / node->config.partition_count;
    *reach = (struct node_reach){0};
    if (settings_match_refusal(node) != NULL) {
        reach->slots_unserved = SLOT_COUNT;
        return;
    }
    for (uint32_t i = 0; i < node->config.partition_count; i++) {
        if (!is_served(node, (uint16_t)i))
            reach->slots_unserved += slots;
        else if (is_whole(node, (uint16_t)i))
            reach->slots_whole += slots;
        else
            reach->slots_served += slots;
    }
}

bool node_serves_all(struct node *node) {
    bool serves = settings_match_refusal(node) == NULL;
    for (uint32_t i = 0; serves && i < node->config.partition_count; i++)
        serves = is_served(node, (uint16_t)i);
    return serves;
}

/* --- readiness -------------------------------------------------------------------------------- */

/* Null, or why this node cannot store although it can read. */
static const char *own_ailment(const struct node *node) {
    enum store_condition disk = store_condition(node->store);
    if (disk == STORE_CONDITION_FULL)
        return "the disk is full";
    if (disk == STORE_CONDITION_STALLED)
        return "the disk does not answer";
    return node->memory_is_short ? "the node is short of memory" : NULL;
}

/* Null, or what is wrong with this node itself. */
static const char *own_obstacle(const struct node *node) {
    enum store_condition disk = store_condition(node->store);
    if (node->phase == NODE_NEW || node->phase == NODE_RECOVERING)
        return "the node is recovering its store";
    if (node->phase != NODE_SERVING || node->is_handing_over)
        return "the node is draining, and will stop";
    if (!node->takes_clients)
        return "the node is connecting to the other members";
    if (disk != STORE_CONDITION_SOUND && disk != STORE_CONDITION_TROUBLED &&
        disk != STORE_CONDITION_FULL && disk != STORE_CONDITION_STALLED)
        return "the disk fails";
    if (lone_clock_refusal(node) != NULL)
        return lone_clock_refusal(node);
    if (own_ailment(node) != NULL && member_health_finds_better(node))
        return own_ailment(node);
    if (!node->identity.is_marked)
        return "the node " GATE_UNMARKED;
    if (first_placement_is_lost(node))
        return "the node has lost the record of its cluster's placement";
    return settings_match_refusal(node);
}

/* Where the majority cannot write, no other node can. */
static bool serves_most_partitions(struct node *node) {
    unsigned needed = member_health_is_minority(node) ? TO_READ | TO_WRITE : TO_READ;
    const struct keyspace *keyspace = keyspace_of(node, (struct bytes){0});
    uint32_t all = node->config.partition_count, served = 0;
    for (uint32_t i = 0; i < all && 2 * served <= all; i++)
        served += reaches_quorums(node, keyspace, (uint16_t)i, needed);
    return 2 * served > all;
}

bool node_is_cut_off(struct node *node) {
    return member_health_is_minority(node) && !serves_most_partitions(node);
}

bool node_is_ready(struct node *node, struct buffer *why_not) {
    const char *obstacle = own_obstacle(node);
    if (obstacle != NULL) {
        text_append(why_not, obstacle);
        return false;
    }
    if (serves_most_partitions(node))
        return true;
    uint32_t reached = 0;
    for (uint32_t member = 0; members_next(node, &member); member++)
        reached += owner_is_usable(node, member);
    text_append(why_not, "no quorum for half or more of the default keyspace: the node reaches ");
    text_append_u64(why_not, reached);
    text_append(why_not, " of ");
    text_append_u64(why_not, members_count(node));
    text_append(why_not, " members");
    if (!node->identity.is_valid || replica_trust(node)->out_of_sync > 0)
        text_append(why_not, ", and is not in sync yet");
    return false;
}

/* A replica does not vote in an incomplete range, which closes some syncs after the last key has
 * arrived. A reported one is left out, because waiting does not close it. */
static bool awaits_closing_of_range(const struct node *node, uint16_t partition) {
    const struct incomplete_ranges *incomplete = replica_incomplete(node);
    return (incomplete_in(incomplete, partition) & ~incomplete->of[partition].reported) != 0;
}

/* A next replica that is being filled counts for no read yet, so nobody would miss it. */
static bool is_missed(const struct node *node, uint16_t partition) {
    const struct trust *trust = replica_trust(node);
    const struct replica_set *replicas = trust_replicas(trust, partition);
    return (trust_is_out_of_sync(trust, partition) || awaits_closing_of_range(node, partition)) &&
           ((replicas->self & replicas->current) != 0 || node->moving.phase == MOVING_JOINT);
}

bool node_has_its_data(const struct node *node, struct buffer *why_not) {
    uint32_t missed = 0;
    for (uint32_t i = 0; i < node->config.partition_count; i++)
        missed += is_missed(node, (uint16_t)i);
    if (missed == 0)
        return true;
    text_append(why_not, "the node has yet to get ");
    text_append_u64(why_not, missed);
    text_append(why_not, missed == 1 ? " partition" : " partitions");
    return false;
}

uint32_t node_count_usable(struct node *node) {
    uint32_t count = 0;
    for (uint32_t member = 0; members_next(node, &member); member++)
        count += owner_is_usable(node, member);
    return count;
}
