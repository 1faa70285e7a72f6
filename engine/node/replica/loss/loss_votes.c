/* Where a replica casts no vote because it may have lost one, and how that is shown. */
#include "engine/base/bits.h"
#include "engine/base/mark.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

static uint32_t keyspace_index(const struct node *node, const struct placement *place) {
    uint32_t index = (uint32_t)(place->keyspace - node->keyspaces);
    CHECK(index < NODE_KEYSPACES_MAX);
    return index;
}

/* --- a log that may have lost its end --------------------------------------------------------- */

/* Only consensus is harmed by one lost copy: the next round would replace all others. Such a record
 * was most likely never acknowledged, so this is no incomplete range, and needs no intact
 * replica. */
void loss_doubt_log(struct node *node, const char *why) {
    struct trust *trust = &node->replica->trust;
    bool has_votes = false;
    for (uint32_t i = 0; i < node->keyspace_count; i++)
        has_votes |= voting_concerns(node, &node->keyspaces[i]);
    for (uint32_t i = 0; has_votes && i < trust->own.count; i++) {
        if (!trust_must_sync(trust, trust->own.items[i]))
            trust_require_sync(trust, trust->own.items[i], TRUST_BROKEN_LOG);
    }
    node->replica->loss.doubts_log = has_votes && trust_count_to_sync(trust) > 0;
    if (!node->replica->loss.doubts_log)
        return;
    MARK(node, LOG_END_DOUBTED);
    narrate(node, NOTE_WARNING, why);
    node->replica->loss.incomplete.is_unsaved = true;
}

/* A torn record is the normal result of a power cut, so the node waits for no replica that is down.
 * It knows which are up by the time that it takes clients. */
static bool awaits_replica_that_is_up(const struct node *node, uint16_t partition) {
    const struct trust *trust = &node->replica->trust;
    uint32_t awaited = trust_awaited(trust, partition);
    for (uint32_t place = 0; awaited >> place != 0; place++) {
        uint32_t member = trust_replicas(trust, partition)->members[place];
        bool is_up = node->peers->members[member]->phase == PEER_READY &&
                     membership_is_usable(node->membership, member);
        if ((awaited >> place & 1) != 0 && (is_up || !node->takes_clients))
            return true;
    }
    return false;
}

bool loss_checks_log_in(const struct node *node, uint16_t partition) {
    return loss_doubts_log_in(node, partition) && awaits_replica_that_is_up(node, partition);
}

bool loss_doubts_log_in(const struct node *node, uint16_t partition) {
    const struct trust *trust = &node->replica->trust;
    return node->replica->loss.doubts_log && trust_must_sync(trust, partition) &&
           (awaits_replica_that_is_up(node, partition) || trust->partitions[partition].synced == 0);
}

/* No session ends on a full disk or without anti-entropy, and reads must not wait for ever. */
bool loss_lacks_unsynced_in(const struct node *node, uint16_t partition) {
    return node->replica->loss.lacks_unsynced &&
           trust_must_sync(&node->replica->trust, partition) &&
           node->config.anti_entropy_interval.nanoseconds > 0 &&
           store_condition(node->store) != STORE_CONDITION_FULL &&
           awaits_replica_that_is_up(node, partition);
}

void loss_review_log(struct node *node) {
    struct loss_state *loss = &node->replica->loss;
    const struct trust *trust = &node->replica->trust;
    if (!loss->doubts_log)
        return;
    for (uint32_t i = 0; i < trust->own.count; i++) {
        if (loss_doubts_log_in(node, trust->own.items[i]))
            return;
    }
    loss->doubts_log = loss->lacks_unsynced = false;
    loss->incomplete.is_unsaved = true;
}

/* The keyspaces in which the node has no vote, although it need not be incomplete. */
static uint32_t abstains_in(const struct node *node, uint16_t partition) {
    uint32_t keyspaces = 0;
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        if (!node->keyspaces[i].config.linearizable)
            continue;
        struct placement place = placement_in(node, &node->keyspaces[i], partition);
        if (place.self_is_owner && (loss_doubts_log_in(node, partition) ||
                                    !replica_may(node, DUTY_PROMISE, partition, place.keyspace)))
            keyspaces |= 1U << i;
    }
    return keyspaces;
}

/* --- incomplete ranges ------------------------------------------------------------------------ */

/* A repair may have put an older value in the place of the lost one, so the store's answer for the
 * key does not tell. */
bool loss_is_quarantined(const struct node *node, const struct placement *place, struct bytes key) {
    struct buffer name = {0};
    struct store_damage damage = {0};
    bool is = false;
    entry_key_encode(
        &(struct entry_key){
            .space = ENTRY_DATA, .partition = place->partition, .leaf = place->leaf, .key = key},
        &name);
    while (!is && store_next_damage(node->store, damage.id, &damage))
        is = bytes_compare(buffer_bytes(&name), damage.from) >= (damage.after ? 1 : 0) &&
             (damage.to.size == 0 || bytes_compare(buffer_bytes(&name), damage.to) <= 0);
    buffer_deinit(&name);
    return is;
}

/* Whether the key is in one of the keyspaces, and this node may lack it. */
static bool lacks_key(const struct node *node, const struct placement *place, struct bytes key,
                      uint32_t keyspaces) {
    const struct incomplete_range *range = &node->replica->loss.incomplete.of[place->partition];
    return keyspaces != 0 && (keyspaces >> keyspace_index(node, place) & 1) != 0 &&
           (incomplete_is_any_key(range, keyspace_index(node, place)) ||
            loss_is_quarantined(node, place, key));
}

uint32_t loss_damaged_only_copies(const struct node *node, uint16_t partition) {
    uint32_t keyspaces = 0;
    if (node->classes[KEYS_ALL].before > 1 || only_copy_is_given_up(node) ||
        !partition_is_damaged(node, partition))
        return 0;
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        struct placement place = placement_in(node, &node->keyspaces[i], partition);
        keyspaces |= (uint32_t)(place.self_is_owner && only_copy_is_here(node, &place)) << i;
    }
    return keyspaces;
}

struct keyspace_losses loss_of_member(const struct node *node, uint32_t member,
                                      uint16_t partition) {
    const struct loss_state *loss = &node->replica->loss;
    struct keyspace_losses found = {0};
    if (node->phase == NODE_RECOVERING)
        return found;
    if (is_self(node, member)) {
        found.incomplete =
            incomplete_in(&loss->incomplete, partition) | abstains_in(node, partition);
        found.hopeless = loss->incomplete.of[partition].hopeless;
        found.lost =
            loss->incomplete.of[partition].reported | loss_damaged_only_copies(node, partition);
        return found;
    }
    const struct statement *told = &loss->peers.items[member].latest.told;
    for (uint32_t i = 0; told->keyspaces.size + told->leaves.size > 0 && i < node->keyspace_count;
         i++) {
        struct bytes leaves = statement_leaves(told, keyspace_scope(&node->keyspaces[i].config));
        found.incomplete |= (uint32_t)leaf_ranges_meet(leaves, leaf_range_of_partition(partition))
                            << i;
    }
    return found;
}

bool loss_covers_key(const struct node *node, const struct placement *place, struct bytes key) {
    struct keyspace_losses own = loss_of_member(node, node->self, place->partition);
    return lacks_key(node, place, key, own.hopeless | own.lost);
}

bool loss_is_incomplete(const struct node *node, const struct placement *place, uint32_t member) {
    uint32_t incomplete = is_self(node, member)
                              ? incomplete_in(&node->replica->loss.incomplete, place->partition)
                              : loss_of_member(node, member, place->partition).incomplete;
    return incomplete != 0 && (incomplete >> keyspace_index(node, place) & 1) != 0;
}

static bool stops_majority(const struct node *node, const struct placement *place,
                           uint32_t places) {
    uint32_t incomplete = 0, given_up = 0;
    for (uint32_t i = 0; i < place->n; i++) {
        bool is_given_up = member_parting(node, place->list[i]) == MEMBER_IS_LOST;
        if ((places >> i & 1) == 0)
            continue;
        given_up += is_given_up;
        incomplete += !is_given_up && loss_is_incomplete(node, place, place->list[i]);
    }
    return incomplete > 0 && incomplete + given_up >= most_of(bits_count(places));
}

/* With `w: local`, a ballot also needs most of the replicas in its client's data centre. */
bool loss_stops_key(const struct node *node, const struct placement *place) {
    const struct keyspace_config *config = &place->keyspace->config;
    uint32_t near = 0;
    for (uint32_t i = 0; config->w_place == QUORUM_LOCAL && i < place->n; i++)
        near |= (uint32_t)member_is_near(node, place->list[i]) << i;
    return stops_majority(node, place, place->was) ||
           (!config->linearizable && stops_majority(node, place, place->was & near));
}

/* If another directory of this node has voted, every majority with this node has an intact replica
 * that knows of it. So a process hears such a majority before it votes. */
bool loss_may_be_outdated(const struct node *node, uint16_t partition,
                          const struct keyspace *keyspace) {
    const struct loss_state *loss = &node->replica->loss;
    uint32_t heard = 0, intact = 0;
    if (loss->has_heard_all)
        return false;
    struct placement place = placement_in(node, keyspace, partition);
    for (uint32_t i = 0; i < place.n; i++) {
        uint32_t member = place.list[i];
        if (rollback_awaits_voter(node, member))
            return true;
        bool counts = is_self(node, member) || member_parting(node, member) == MEMBER_IS_LOST;
        if ((place.was >> i & 1) == 0 || !(counts || node->peers->members[member]->has_told_floor))
            continue;
        heard++;
        intact += is_self(node, member) || (loss->peers.items[member].latest.told.is_aware &&
                                            !loss_is_incomplete(node, &place, member));
    }
    return heard < place.before && intact < most_of(place.before);
}
