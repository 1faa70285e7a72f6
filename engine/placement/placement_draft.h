/* placement_draft: the lists of owners while placement.c writes them, one position after another.
 *
 * At each position, every partition has one slot. The draft knows who holds each slot, how many of
 * the slots so far each member has, who may take a slot, and what data moves if it does.
 */
#ifndef DUNLIN_DATA_PLACEMENT_DRAFT_H
#define DUNLIN_DATA_PLACEMENT_DRAFT_H

#include "engine/placement/placement_goal.h"

enum { NO_PARTITION = UINT16_MAX };

struct slot {
    uint64_t urgent; /* see goal_urgent() */
    uint16_t next;   /* partitions whose slot has the same holder */
    uint16_t previous;
    uint8_t newcomer_here; /* 1 when a newcomer is a copy more among those up to this position */
    uint8_t newcomer_last; /* 1 when it is a copy more in the whole list */
};

struct draft {
    const struct placement_goal *goal;
    uint16_t *lists;        /* partition_count x copies */
    const uint16_t *former; /* the same shape; NOBODY where the owner has left */
    /* Of the position that is being filled: */
    uint32_t position;
    struct slot *slots; /* by partition */
    uint16_t *first;    /* by member: the first partition whose slot it holds */
    uint32_t *loads;    /* by member: how many slots it holds, here and at earlier positions */
};

/* Both borrow their arguments. */
void draft_init(struct draft *draft, const struct placement_goal *goal, uint16_t *lists,
                const uint16_t *former);
void draft_deinit(struct draft *draft);

/* Empties the slots of the next position. */
void draft_open(struct draft *draft, uint32_t position);

static inline uint16_t *draft_list(const struct draft *draft, uint32_t partition) {
    return draft->lists + (size_t)partition * draft->goal->copies;
}
static inline const uint16_t *draft_former(const struct draft *draft, uint32_t partition) {
    return draft->former + (size_t)partition * draft->goal->copies;
}

static inline bool draft_fits(const struct draft *draft, uint32_t partition, uint32_t member) {
    uint64_t urgent = draft->slots[partition].urgent;
    return (urgent == 0 || (urgent & draft->goal->stands_in[member]) != 0) &&
           places_differ(&draft->goal->places, draft_list(draft, partition), draft->position,
                         member);
}

/* How much more moves when the member takes the slot: 0 nothing, 1 a copy for the keyspaces that
 * use the list up to this position, 2 a copy for all. */
uint32_t draft_cost(const struct draft *draft, uint32_t partition, uint32_t member);

/* Gives the slot to a member, and takes it from its holder. */
void draft_assign(struct draft *draft, uint32_t partition, uint16_t member);

#endif
