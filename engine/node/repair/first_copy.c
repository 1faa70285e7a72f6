#include "engine/node/repair/first_copy.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"

static const struct replica_set *replicas_of(const struct node *node, uint32_t partition) {
    return &replica_trust(node)->partitions[partition].replicas;
}

bool first_copy_is_missing(const struct node *node, uint16_t partition) {
    const struct trust *trust = replica_trust(node);
    if (node->moving.phase != MOVING_FILLING || !replicas_of(node, partition)->moves ||
        !trust_is_out_of_sync(trust, partition))
        return false;
    uint32_t sources = trust_required(trust, partition) & replicas_of(node, partition)->current;
    return sources != 0 && (sources & trust->partitions[partition].synced) == 0;
}

bool first_copy_comes_before(const struct node *node, uint16_t partition, uint32_t member) {
    const struct replica_set *set = replicas_of(node, partition);
    return first_copy_is_missing(node, partition) &&
           (replica_set_place_bit(set, member) & set->current) == 0;
}

bool first_copy_may_refuse(const struct node *node) {
    if (node->moving.phase != MOVING_FILLING)
        return false;
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
        if ((replicas_of(node, partition)->self & replicas_of(node, partition)->current) != 0)
            return false;
    }
    return true;
}
