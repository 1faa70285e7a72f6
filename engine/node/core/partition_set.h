/* partition_set: some partitions of the ring. All zero is the empty set.
 *
 *     for (uint32_t i = 0; (i = partition_set_next(&set, i, count)) < count; i++) ...
 */
#ifndef DUNLIN_NODE_PARTITION_SET_H
#define DUNLIN_NODE_PARTITION_SET_H

#include "engine/data/slot.h"

struct partition_set {
    uint8_t bits[SLOT_COUNT / 8];
};

static inline struct partition_set partition_set_of_all(void) {
    struct partition_set set;
    memset(set.bits, UINT8_MAX, sizeof set.bits);
    return set;
}

static inline void partition_set_add(struct partition_set *set, uint32_t partition) {
    set->bits[partition / 8] |= (uint8_t)(1U << partition % 8);
}

static inline bool partition_set_has(const struct partition_set *set, uint32_t partition) {
    return (set->bits[partition / 8] >> partition % 8 & 1) != 0;
}

/* The first one that is not below `from`; `end` if there is none below that. */
static inline uint32_t partition_set_next(const struct partition_set *set, uint32_t from,
                                          uint32_t end) {
    while (from < end && !partition_set_has(set, from))
        from++;
    return from;
}

#endif
