#include "engine/node/replica/loss/divergence.h"

#include "engine/base/mark.h"
#include "engine/base/min_max.h"
#include "engine/cluster/map/cluster_map.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

/* Streaming ends only when all members know of it. So a node that has not seen it has lost a map,
 * while one that has merely skipped a plan or a commit has written to the right replicas. */
static bool has_missed_streaming(const struct node *node, const struct map_contents *next,
                                 uint16_t partition) {
    const struct replica_set *was = trust_replicas(&node->replica->trust, partition);
    const struct map_partition *now = &next->partitions[partition];
    bool is_joint = next->is_joint && map_partition_moves(next, now);
    if (now->moved + is_joint <= was->handovers)
        return false;
    if (now->moved + is_joint > was->handovers + was->moves)
        return true;
    /* The move that the node knows may have been planned anew. */
    const struct map_owners *readers = is_joint ? &now->next : &now->owners;
    for (uint32_t i = 0; i < readers->count; i++) {
        uint32_t member = member_of_id(node, next->members[readers->members[i]].id), place = 0;
        while (place < was->count && was->members[place] != member)
            place++;
        if (place == was->count)
            return true;
    }
    return false;
}

/* The other half of the news may come after a restart. */
static void save_half(struct node *node) {
    struct incomplete_ranges *incomplete = &node->replica->loss.incomplete;
    incomplete->may_diverge = incomplete->is_unsaved = true;
    loss_note_news(node);
}

/* A member with a newer map does not count as heard, and takes no write by the old one. */
static void note_astray(struct node *node, uint32_t keyspace, uint16_t partition) {
    struct placement place = placement_in(node, &node->keyspaces[keyspace], partition);
    const struct keyspace_config *config = &node->keyspaces[keyspace].before;
    uint32_t *astray = node->replica->loss.incomplete.of[partition].astray;
    uint32_t heard = 0, takers = config->sloppy ? place.list_size : place.n;
    uint32_t needed = min_u32(config->w, most_of(place.before));
    if (!place.self_is_owner)
        return;
    for (uint32_t i = 0; i < takers; i++)
        heard += is_self(node, place.list[i]) || write_floor_is_heard(node, place.list[i]);
    if (heard >= needed && node->takes_clients && node->replica->rollback.last_write != 0)
        astray[SERVED_NOT] |= 1U << keyspace;
    astray[needed > 1 ? SERVED_WITH_OTHERS : SERVED_ALONE] |= 1U << keyspace;
    save_half(node);
}

static void report(struct node *node) {
    struct loss_state *loss = &node->replica->loss;
    const struct rollback *rollback = &node->replica->rollback;
    enum service earlier = rollback->last_lost == 0
                               ? SERVED_NOT
                               : own_lives_service_after(&rollback->lives, rollback->last_lost);
    if (!loss->has_old_disk || !incomplete_diverge(&loss->incomplete, earlier))
        return;
    MARK(node, DIVERGENCE_REPORTED);
    narrate(
        node, NOTE_ERROR,
        "has served on an old disk, by a cluster map that was outdated: writes of that time may "
        "replace later ones, or be lost");
    loss_note_news(node);
}

void divergence_note_map(struct node *node, const struct map_contents *next) {
    if (!node->replica->rollback.is_possible)
        return;
    static_assert(MAP_PARTITIONS_MAX <= UINT16_MAX);
    for (uint16_t partition = 0; partition < (uint16_t)next->partition_count; partition++) {
        if (!has_missed_streaming(node, next, partition))
            continue;
        for (uint32_t i = 0; i < node->keyspace_count; i++)
            note_astray(node, i, partition);
    }
    report(node);
}

/* Unless the node knows which lives it lacks, only the present one counts. */
static void save_old_disk(struct node *node) {
    const struct rollback *rollback = &node->replica->rollback;
    struct incomplete_ranges *incomplete = &node->replica->loss.incomplete;
    uint64_t present = rollback->lives.of[rollback->lives.count - 1].incarnation;
    uint64_t old_after = rollback->last_lost != 0 ? rollback->last_lost : present - 1;
    if (!rollback->is_possible || incomplete->old_after == old_after)
        return;
    incomplete->old_after = old_after;
    save_half(node);
}

void divergence_resume(struct node *node) {
    node->replica->rollback.last_lost = node->replica->loss.incomplete.old_after;
    node->replica->loss.has_old_disk = node->replica->loss.incomplete.old_after != 0;
}

void divergence_note_old_disk(struct node *node) {
    node->replica->loss.has_old_disk = true;
    save_old_disk(node);
    report(node);
}

/* A node that has heard all members has their newest map, and all that they know of its disk. */
void divergence_look(struct node *node) {
    struct incomplete_ranges *incomplete = &node->replica->loss.incomplete;
    report(node);
    if (incomplete->may_diverge && write_floor_has_heard_all(node)) {
        incomplete->may_diverge = false;
        incomplete->old_after = 0;
        incomplete->is_unsaved = true;
        loss_note_news(node);
    } else if (incomplete->old_after != 0) {
        save_old_disk(node);
    }
    if (!node->takes_clients || !node->replica->rollback.is_possible)
        return;
    enum service service = SERVED_ALONE;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member) && write_floor_is_heard(node, member))
            service = SERVED_WITH_OTHERS;
    }
    rollback_note_service(node, service);
}
