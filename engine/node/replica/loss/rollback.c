#include "engine/node/replica/loss/rollback.h"

#include "engine/base/min_max.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

enum { SAVE_EVERY_MILLISECONDS = 100, SAVES_PER_HEARTBEAT_MAX = 5 };
enum { MEMBERS_PER_INTERVAL = 8, BUSY_INTERVALS = 10, BUSY_QUEUE = 16 };

static struct peer_positions *positions_of(const struct node *node, uint32_t member) {
    return &loss_peer_of(&node->replica->loss, member)->positions;
}

static uint32_t own_directory(const struct node *node) {
    return (uint32_t)node->replica->loss.incomplete.directories.own;
}

static void put_positions(const struct node *node, uint32_t member, struct buffer *to) {
    const struct peer_positions *kept = positions_of(node, member);
    for (uint32_t i = 0; i < kept->count; i++) {
        buffer_put_u64(to, node->member_ids[member]);
        log_position_encode(&kept->of[i], to);
    }
}

/* --- the record ------------------------------------------------------------------------------- */

void rollback_load(struct node *node, struct bytes saved) {
    struct rollback *rollback = &node->replica->rollback;
    struct reader reader =
        reader_of(node->replica->loss.starts_restored ? (struct bytes){0} : saved);
    own_lives_decode(&rollback->lives, &reader);
    own_lives_begin(&rollback->lives, node->identity.incarnation, store_written(node->store));
    while (reader.left > 0 && !reader.failed) {
        uint64_t id = reader_u64(&reader);
        if (id == 0)
            break;
        uint32_t member = member_of_id(node, id);
        struct log_position position = log_position_decode(&reader);
        if (!reader.failed && member != MEMBER_NONE)
            (void)peer_positions_merge(positions_of(node, member), &position, false);
    }
    refills_decode(node, &reader);
    rollback->is_possible = !store_was_born(node->store) && cluster_allows(node, PROTOCOL_DEFAULTS);
    rollback_save_again(node);
}

/* The record grows with the members, so larger clusters save it less often. So does a node whose
 * disk has a queue of writes. */
static struct duration pause_after_save(const struct node *node) {
    size_t queued = node->replica->written.count + node->replica->durable.count;
    uint64_t intervals =
        (queued > BUSY_QUEUE ? BUSY_INTERVALS : 1) + members_count(node) / MEMBERS_PER_INTERVAL;
    uint64_t interval = max_u64(duration_of_milliseconds(SAVE_EVERY_MILLISECONDS).nanoseconds,
                                node->config.gossip_interval.nanoseconds / SAVES_PER_HEARTBEAT_MAX);
    return (struct duration){intervals * interval};
}

/* Later changes wait until the life is durable, or a slow disk would never get that far. */
void rollback_save(struct node *node) {
    struct rollback *rollback = &node->replica->rollback;
    struct buffer body = {0};
    if (!rollback->is_unsaved || rollback->record == LIFE_IS_STAGED ||
        !cluster_allows(node, PROTOCOL_DEFAULTS))
        return;
    own_lives_encode(&rollback->lives, &body);
    for (uint32_t member = 0; members_next(node, &member); member++)
        put_positions(node, member, &body);
    refills_encode(node, &body);
    records_stage(&node->replica->records, NODE_RECORD_POSITIONS, buffer_bytes(&body));
    buffer_deinit(&body);
    if (rollback->record == LIFE_IS_UNSAVED) {
        records_want_sync(&node->replica->records);
        rollback->record = LIFE_IS_STAGED;
    }
    rollback->saves_at = instant_after(node->now, pause_after_save(node));
    rollback->is_unsaved = false;
}

void rollback_save_again(struct node *node) {
    node->replica->rollback.is_unsaved = true;
    rollback_save(node);
}

/* The writes of other nodes must not use up the reserve of a full disk. */
static void save_if_due(struct node *node) {
    if (instant_reached(node->now, node->replica->rollback.saves_at) &&
        store_condition(node->store) != STORE_CONDITION_FULL)
        rollback_save(node);
}

/* --- the node's own position ------------------------------------------------------------------ */

static bool is_life_durable(struct node *node) {
    struct rollback *rollback = &node->replica->rollback;
    if (rollback->record == LIFE_IS_UNSAVED)
        rollback_save(node);
    else if (rollback->record == LIFE_IS_STAGED &&
             records_is_durable(&node->replica->records, NODE_RECORD_POSITIONS,
                                store_durable(node->store)))
        rollback->record = LIFE_IS_DURABLE;
    return rollback->record == LIFE_IS_DURABLE;
}

void rollback_note_service(struct node *node, enum service service) {
    struct rollback *rollback = &node->replica->rollback;
    struct own_life *life = &rollback->lives.of[rollback->lives.count - 1];
    if (service <= life->service)
        return;
    life->service = service;
    if (!is_life_durable(node))
        rollback->record = LIFE_IS_UNSAVED;
    rollback_save_again(node);
}

/* Promises count as data, because the ceiling is all that the disk has of them. A write that waits
 * for no sync counts once it has one, because until then a power loss could take it too. */
void rollback_refresh(struct node *node) {
    struct rollback *rollback = &node->replica->rollback;
    if (node->member_places == 1 || (rollback->record != LIFE_IS_DURABLE && !is_life_durable(node)))
        return;
    uint64_t last =
        max_u64(rollback->last_write, node->replica->records.list[NODE_RECORD_CEILING].sequence);
    uint64_t synced = min_u64(last, store_durable(node->store)), written = synced;
    if (rollback->last_awaited > synced && last > synced)
        written = max_u64(synced, min_u64(last, store_written(node->store)));
    struct log_position *own = &rollback->own;
    if (synced == own->synced && written <= own->written && own->directory == own_directory(node))
        return;
    *own = (struct log_position){own_directory(node),
                                 rollback->lives.of[rollback->lives.count - 1].incarnation, synced,
                                 written};
    log_position_encode(own, peers_renew_position(node->peers));
}

void rollback_on_heartbeat(struct node *node) {
    rollback_refresh(node);
    save_if_due(node);
}

/* --- what peers tell -------------------------------------------------------------------------- */

bool rollback_hear(struct node *node, uint32_t member, struct bytes position) {
    struct reader reader = reader_of(position);
    struct log_position told = log_position_decode(&reader);
    if (!reader_finished(&reader))
        return false;
    if (peer_positions_merge(positions_of(node, member), &told, true)) {
        node->replica->rollback.is_unsaved = true;
        save_if_due(node);
    }
    return true;
}

void rollback_note_directory(struct node *node, uint32_t member, uint64_t directory) {
    struct log_position met = {.directory = (uint32_t)directory};
    node->replica->rollback.is_unsaved |=
        peer_positions_merge(positions_of(node, member), &met, true);
}

void rollback_tell_all(const struct node *node, uint32_t member, bool is_new_link,
                       struct buffer *to) {
    if (!cluster_allows(node, PROTOCOL_DEFAULTS))
        return;
    put_positions(node, member, to);
    for (uint32_t other = 0; is_new_link && members_next(node, &other); other++) {
        if (other != member && node->replica->trust.peers[other].shares)
            put_positions(node, other, to);
    }
    if (is_new_link)
        refills_encode(node, to);
}

/* A silent replica counts as down once the node has waited for it, and takes clients. */
bool rollback_awaits_replica(const struct node *node, uint16_t partition) {
    const struct replica_set *set = trust_replicas(&node->replica->trust, partition);
    if (newer_members_are_awaited(node))
        return true;
    if (!node->replica->rollback.is_possible || node->takes_clients)
        return false;
    for (uint32_t place = 0; replica_set_next_other(set, &place); place++) {
        const struct peer *peer = node->peers->members[set->members[place]];
        if (!peer->has_told_floor && (peer->phase != PEER_AWAY || peer->accepted != NULL))
            return true;
    }
    return false;
}

bool rollback_awaits_voter(const struct node *node, uint32_t member) {
    const struct peer *peer = node->peers->members[member];
    return node->replica->rollback.is_possible && !peer->has_told_floor &&
           (peer->phase == PEER_READY || peer->accepted != NULL) &&
           membership_is_usable(node->membership, member);
}
