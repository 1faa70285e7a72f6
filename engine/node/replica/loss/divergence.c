#include "engine/node/replica/loss/divergence.h"

#include "engine/base/mark.h"
#include "engine/base/min_max.h"
#include "engine/cluster/map/cluster_map.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

/* A member with a newer map does not count as heard, and takes no write by the old one. */
static bool had_write_quorum(const struct node *node, const struct keyspace *keyspace,
                             uint16_t partition) {
    struct placement place = placement_in(node, keyspace, partition);
    const struct keyspace_config *config = &keyspace->before;
    uint32_t heard = 0, takers = config->sloppy ? place.list_size : place.n;
    for (uint32_t i = 0; i < takers; i++)
        heard += is_self(node, place.list[i]) || write_floor_is_heard(node, place.list[i]);
    return place.self_is_owner && heard >= min_u32(config->w, most_of(place.before));
}

static void report(struct node *node) {
    struct loss_state *loss = &node->replica->loss;
    if (!loss->has_old_disk || !holes_diverge(&loss->holes))
        return;
    MARK(node, DIVERGENCE_REPORTED);
    narrate(node, NOTE_ERROR,
            "has taken writes on an old disk, by a cluster map that was outdated: they may replace "
            "later ones, or be lost");
    loss_note_news(node);
}

void divergence_note_map(struct node *node, const struct map_contents *next) {
    const struct rollback *rollback = &node->replica->rollback;
    if (next->version <= node->map + 1 || !node->takes_clients || !rollback->is_possible ||
        rollback->last_write == 0)
        return;
    for (uint16_t partition = 0; partition < next->partition_count; partition++) {
        for (uint32_t i = 0; i < node->keyspace_count; i++) {
            if (next->partitions[partition].since > node->map &&
                had_write_quorum(node, &node->keyspaces[i], partition))
                node->replica->loss.holes.of[partition].astray |= 1U << i;
        }
    }
    report(node);
}

void divergence_note_old_disk(struct node *node) {
    node->replica->loss.has_old_disk = true;
    report(node);
}
