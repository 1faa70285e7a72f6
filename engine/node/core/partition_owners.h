/* partition_owners: the placement of a keyspace's keys in one partition, without a node. Tools that
 * have a ring and a map from elsewhere place keys by the same rule as requests.
 *
 *     struct placement place = partition_owners(&ring, &moving, keyspace, 3, partition);
 */
#ifndef DUNLIN_NODE_PARTITION_OWNERS_H
#define DUNLIN_NODE_PARTITION_OWNERS_H

#include "engine/node/core/moving.h"
#include "engine/node/core/placement.h"

/* `n` is the number of owners of a partition that stays. The fields about a key and about this node
 * are zero. The first `replicas` of the list answer reads. */
static inline struct placement partition_owners(const struct ring *ring,
                                                const struct moving *moving,
                                                const struct keyspace *keyspace, uint8_t n,
                                                uint16_t partition) {
    const struct moving_list *move = moving_list_of(moving, partition, keyspace->key_class);
    struct placement place = {.keyspace = keyspace, .partition = partition};
    if (move == NULL) {
        place.list = ring_preference(ring, partition);
        place.list_size = (uint8_t)ring->list_size;
        place.n = place.before = place.after = place.replicas = n;
        place.was = place.will = (1U << n) - 1;
    } else {
        place.list = move->members;
        place.list_size = move->size;
        place.n = move->owners;
        place.before = move->before;
        place.after = move->after;
        place.replicas = move->readers;
        place.was = move->was;
        place.will = move->will;
    }
    return place;
}

#endif
