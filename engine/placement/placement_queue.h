/* placement_queue: the members in the order in which they should take the next slot.
 *
 * First comes who has the least part of its share. Chance decides between equals, and anew for each
 * slot that a member takes. So members share partitions with many others, and when one fails, all
 * others help to replace its copies.
 *
 *     struct placement_queue queue;
 *     placement_queue_init(&queue, &draft);          after draft_open()
 *     uint16_t member = placement_queue_find(&queue, partition);
 *     draft_assign(&draft, partition, member);       the queue notices by itself
 *     placement_queue_deinit(&queue);
 */
#ifndef DUNLIN_DATA_PLACEMENT_QUEUE_H
#define DUNLIN_DATA_PLACEMENT_QUEUE_H

#include "engine/placement/placement_draft.h"

struct turn {
    uint64_t part; /* of its share, if it took one slot more */
    uint64_t chance;
    uint32_t load; /* when this was computed */
    uint16_t member;
};

struct placement_queue {
    const struct draft *draft;
    struct turn *heap; /* the next member is at the top */
    uint32_t count;
    struct turn *passed; /* scratch: those that do not fit */
};

void placement_queue_init(struct placement_queue *queue, const struct draft *draft);
void placement_queue_deinit(struct placement_queue *queue);
/* The next member that fits; NOBODY when none does. */
uint16_t placement_queue_find(struct placement_queue *queue, uint32_t partition);

#endif
