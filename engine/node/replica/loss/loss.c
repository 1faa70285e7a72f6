#include "engine/node/replica/loss/loss.h"

#include "engine/base/bits.h"
#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

static_assert((int)NODE_KEYSPACES_MAX <= (int)INCOMPLETE_KEYSPACES_MAX, "a bit for each keyspace");

void loss_add_member(struct node *node, uint32_t member) {
    CHECK(member == node->replica->loss.peers.count);
    *LIST_ADD(&node->replica->loss.peers) = (struct loss_peer){0};
}

void loss_init(struct node *node) {
    incomplete_init(&node->replica->loss.incomplete, node->config.partition_count);
    for (uint32_t member = 0; member < node->member_places; member++)
        loss_add_member(node, member);
}

void kept_statement_deinit(struct kept_statement *kept) {
    buffer_deinit(&kept->bytes);
    buffer_deinit(&kept->leaves);
    *kept = (struct kept_statement){0};
}

void loss_deinit(struct loss_state *loss) {
    for (uint32_t member = 0; member < loss->peers.count; member++)
        kept_statement_deinit(&loss->peers.items[member].latest);
    LIST_DEINIT(&loss->peers);
    incomplete_deinit(&loss->incomplete);
}

void loss_note_news(struct node *node) {
    node->replica->loss.has_news = true;
    module_wake(node, MODULE_DAMAGE);
}

void loss_list_quarantine(const struct node *node, struct buffer *leaves) {
    for (struct store_damage damage = {0}; store_next_damage(node->store, damage.id, &damage);)
        leaf_ranges_add(leaves, leaf_range_of_entries(damage.from, damage.to));
}

/* --- a partition, as the rule sees it --------------------------------------------------------- */

/* A ballot's majority includes most of the replicas of some data centre, too. Not so a write from
 * before `place` gave a replica another data centre, which shows in the numbers. */
static bool has_local_quorums(const struct node *node, const struct keyspace_config *config,
                              const struct placement *place, uint32_t places) {
    bool has = config->w_place == QUORUM_LOCAL;
    for (uint32_t i = 0; has && i < config->centres.count; i++) {
        uint32_t there = 0;
        for (uint32_t j = 0; j < place->n; j++)
            there += (places >> j & 1) != 0 && bytes_equal(node->members[place->list[j]].datacentre,
                                                           config->centres.list[i].name);
        has = there == config->centres.list[i].n;
    }
    return has;
}

static uint32_t places_beside(const struct node *node, const struct replica_set *set,
                              uint32_t member) {
    uint32_t places = 0;
    for (uint32_t place = 0; place < set->count; place++)
        places |= (uint32_t)bytes_equal(node->members[set->members[place]].datacentre,
                                        node->members[member].datacentre)
                  << place;
    return places;
}

/* The next replicas of a move have all writes from its joint phase on. */
static struct keyspace_replicas view_keyspace(const struct node *node,
                                              const struct keyspace *keyspace, uint16_t partition) {
    const struct replica_set *set = trust_replicas(&node->replica->trust, partition);
    struct placement place = placement_in(node, keyspace, partition);
    struct keyspace_replicas view = {.is_replica = place.self_is_owner,
                                     .is_only_copy = only_copy_is_here(node, &place),
                                     .has_votes = voting_concerns(node, keyspace) ||
                                                  keyspace_is_ever_linearizable(keyspace),
                                     .is_linearizable = keyspace_is_ever_linearizable(keyspace)};
    for (uint32_t side = 0; side < (node->moving.phase == MOVING_JOINT ? 2U : 1U); side++) {
        const struct keyspace_config *config = side == 0 ? &keyspace->before : &keyspace->after;
        uint32_t places = side == 0 ? place.was : place.will, replicas = 0;
        for (uint32_t i = 0; i < place.n; i++)
            replicas |= (places >> i & 1) != 0 ? replica_set_place_bit(set, place.list[i]) : 0;
        view.sides[side].replicas = replicas;
        /* A ballot needs only a majority, also where `w: each` is more. */
        uint32_t most = most_of(bits_count(replicas));
        bool is_fewer = view.has_votes && config->w_place != QUORUM_ANYWHERE && most < config->w;
        view.sides[side].w = config->linearizable || is_fewer ? most : config->w;
        view.sides[side].is_local = has_local_quorums(node, config, &place, places);
    }
    /* An unconfirmed directory may go by an old map. It casts no such vote, and lists nothing. */
    view.is_next =
        view.is_replica && (view.sides[0].replicas & set->self) == 0 && node->identity.is_valid;
    return view;
}

static void view_partition(const struct node *node, uint16_t partition, struct bytes quarantined,
                           struct partition_view *view) {
    const struct replica_set *set = trust_replicas(&node->replica->trust, partition);
    *view = (struct partition_view){.partition = partition,
                                    .quarantined = quarantined,
                                    .is_forced = node->replica->loss.is_forced};
    for (uint32_t i = 0; i < node->keyspace_count; i++)
        view->keyspaces[i] = view_keyspace(node, &node->keyspaces[i], partition);
    for (uint32_t place = 0; place < set->count; place++) {
        uint32_t member = set->members[place];
        view->centres[place] = places_beside(node, set, member);
        view->given_up |= (uint32_t)(member_parting(node, member) == MEMBER_IS_LOST) << place;
        if (!is_self(node, member) && (view->given_up >> place & 1) == 0)
            view->peers[place] = &node->replica->loss.peers.items[member].latest.told;
    }
}

static void follow_keyspaces(struct node *node) {
    struct key_scope scopes[NODE_KEYSPACES_MAX];
    for (uint32_t i = 0; i < node->keyspace_count; i++)
        scopes[i] = keyspace_scope(&node->keyspaces[i].config);
    incomplete_take_keyspaces(&node->replica->loss.incomplete, scopes, node->keyspace_count);
}

/* --- closing ---------------------------------------------------------------------------------- */

bool loss_can_close_ranges(const struct node *node) {
    return node_cluster_version(node) != 0;
}

static void accept_in(struct node *node, uint16_t partition, uint32_t keyspaces) {
    struct incomplete_ranges *incomplete = &node->replica->loss.incomplete;
    uint32_t before = incomplete->of[partition].reported;
    incomplete_accept(incomplete, partition, keyspaces);
    uint32_t closed = before & ~incomplete->of[partition].reported;
    MARK_IF(node, closed != 0, HOLE_ACCEPTED, .partition = partition, .number = closed);
}

/* A replica may have refilled just before another lost its disk, and its statement may still be
 * under way. So an incomplete range must stay hopeless for a moment before it is reported. */
static bool review_partition(struct node *node, struct partition_view *view) {
    struct loss_state *loss = &node->replica->loss;
    const struct incomplete_range *range = &loss->incomplete.of[view->partition];
    uint32_t was_hopeless = range->hopeless;
    view->withheld = instant_before(node->now, loss->reports_from) ? ~0U : ~was_hopeless;
    bool wants_sessions = incomplete_review(&loss->incomplete, view);
    if ((range->hopeless & ~was_hopeless) != 0)
        loss->reports_from = instant_after(
            node->now, (struct duration){node->config.request_timeout.nanoseconds / 8});
    loss->withholds_report |= view->is_compared && range->hopeless != range->reported;
    return wants_sessions;
}

/* A node concludes nothing about a partition before it has the map of each member that it heard. */
static void review_partitions(struct node *node, const uint32_t *accepted) {
    struct loss_state *loss = &node->replica->loss;
    struct trust *trust = &node->replica->trust;
    struct buffer quarantined = {0};
    uint32_t heard = 0;
    bool has_map = !write_floor_awaits_map(node);
    bool has_newest_map = node->identity.is_valid && write_floor_has_heard_all(node);
    loss_list_quarantine(node, &quarantined);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        heard += !is_self(node, member) && write_floor_is_heard(node, member);
        if (trust->peers[member].shares)
            statement_weigh(&loss->peers.items[member].latest.told, &loss->incomplete.directories);
    }
    for (uint32_t i = 0; i < node->config.partition_count; i++) {
        struct partition_view view;
        if (incomplete_keyspaces(&loss->incomplete.of[i]) == 0)
            continue;
        view_partition(node, (uint16_t)i, buffer_bytes(&quarantined), &view);
        view.is_compared = has_map && !trust_must_sync(trust, view.partition);
        view.has_newest_map = has_newest_map;
        view.has_second_opinion = heard >= 2 || has_newest_map;
        if (accepted != NULL && view.is_compared)
            accept_in(node, view.partition, accepted[i]);
        if (review_partition(node, &view) && loss_can_close_ranges(node))
            trust_require_sync(trust, view.partition, TRUST_DATA_RETURNS);
    }
    buffer_deinit(&quarantined);
}

/* A floor that only announces a confirmation has no records, and no gaps. */
static bool has_heard_records(const struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member) && node->peers->members[member]->floor_gaps.size > 0)
            return true;
    }
    return node->replica->loss.has_heard_all;
}

void loss_review(struct node *node) {
    struct loss_state *loss = &node->replica->loss;
    follow_keyspaces(node);
    loss->withholds_report = false;
    if (loss->incomplete.open > 0)
        review_partitions(node, NULL);
    map_doubt_review(node);
    loss->has_news = loss->awaits_disk = false;
    loss->has_heard_all =
        loss->has_heard_all || (node->identity.is_marked && write_floor_has_heard_all(node));
    if (!loss->incomplete.was_confirmed)
        loss->incomplete.was_confirmed = node->identity.is_valid && has_heard_records(node);
    if (loss->incomplete.is_restored && node->identity.is_valid && loss->has_heard_all &&
        node->replica->trust.out_of_sync == 0) {
        loss->incomplete.is_restored = false;
        loss->incomplete.is_unsaved = true;
    }
}

void loss_open_range(struct node *node, uint16_t partition, uint32_t keyspaces) {
    incomplete_open(&node->replica->loss.incomplete, partition, INCOMPLETE_ANY_KEY, keyspaces);
}

bool loss_accept(struct node *node, const uint32_t *keyspaces) {
    const struct incomplete_ranges *incomplete = &node->replica->loss.incomplete;
    uint64_t before = incomplete->changes;
    if (incomplete->reported > 0)
        review_partitions(node, keyspaces);
    return incomplete->changes != before;
}

void loss_note_map(struct node *node, bool has_forced) {
    struct loss_state *loss = &node->replica->loss;
    loss->is_forced = node_moves(node) && (loss->is_forced || has_forced);
    follow_keyspaces(node);
}

/* A dormant range must count again before the node answers a session by the new map. */
void loss_placement_changed(struct node *node) {
    follow_keyspaces(node);
    incomplete_replicas_changed(&node->replica->loss.incomplete);
    if (node->replica->loss.incomplete.open == 0 && !node->replica->loss.incomplete.doubts_map)
        return;
    review_partitions(node, NULL);
    loss_note_news(node);
}

void loss_note_session(struct node *node, uint32_t member, struct statement *told,
                       const uint32_t *trees, uint32_t count) {
    struct incomplete_ranges *incomplete = &node->replica->loss.incomplete;
    struct buffer quarantined = {0};
    if (incomplete->count == 0 || told->directory == 0)
        return;
    statement_weigh(told, &incomplete->directories);
    loss_list_quarantine(node, &quarantined);
    for (uint32_t i = 0; i < count; i++) {
        struct partition_view view;
        view_partition(node, partition_of_tree(trees[i]), buffer_bytes(&quarantined), &view);
        uint32_t bit =
            replica_set_place_bit(trust_replicas(&node->replica->trust, view.partition), member);
        if (bit != 0)
            incomplete_note_session(incomplete, &view, bits_count(bit - 1), told);
    }
    buffer_deinit(&quarantined);
    loss_note_news(node);
}

/* --- what waits for incomplete ranges --------------------------------------------------------- */

bool loss_may_need_member(const struct node *node, uint32_t member) {
    const struct trust *trust = &node->replica->trust;
    for (uint32_t i = 0; i < trust->own.count; i++) {
        if (incomplete_in(&node->replica->loss.incomplete, trust->own.items[i]) != 0 &&
            replica_set_place_bit(trust_replicas(trust, trust->own.items[i]), member) != 0)
            return true;
    }
    return false;
}

bool loss_could_be_filled(struct node *node, struct leaf_range range) {
    struct buffer leaves = {0};
    bool could = true;
    leaf_ranges_add(&leaves, range);
    for (uint32_t i = 0; could && i < node->config.partition_count; i++) {
        const struct replica_set *set = trust_replicas(&node->replica->trust, (uint16_t)i);
        struct partition_view view;
        if (!leaf_ranges_meet(buffer_bytes(&leaves), leaf_range_of_partition(i)))
            continue;
        view_partition(node, (uint16_t)i, buffer_bytes(&leaves), &view);
        for (uint32_t place = 0; replica_set_next_other(set, &place); place++) {
            if (!peer_is_usable(node, set->members[place]))
                view.peers[place] = NULL;
        }
        could = incomplete_could_be_filled(&node->replica->loss.incomplete, &view);
    }
    buffer_deinit(&leaves);
    return could;
}
