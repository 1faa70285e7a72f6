/* placement_goal: what a good placement looks like, for given members.
 *
 * The goal says of each position how many copies a member should hold up to there, and which place
 * may take the position at all: one that the list has not reached yet (places.h), and
 * in time for those places that should hold a copy of every partition. With weights 4, 4, 1 and 1
 * and three copies, the two heavy members belong into each list, so that the list "c d" could not
 * become a good one anymore.
 */
#ifndef DUNLIN_DATA_PLACEMENT_GOAL_H
#define DUNLIN_DATA_PLACEMENT_GOAL_H

#include "engine/placement/placement.h"
#include "engine/placement/places.h"

struct placement_goal {
    const struct ring_member *members;
    uint32_t member_count;
    uint32_t partition_count;
    uint32_t copies;
    struct places places;
    uint64_t *shares; /* by position and member: see fair_shares.h */
    uint32_t *most;   /* by position and member: the share rounded up */
    /* Places that are full, a bit for each: by member, where it stands; and by position, which
     * should be in each list by then. */
    uint64_t *stands_in;
    uint64_t due[PLACEMENT_COPIES_MAX];
};

/* The goal has as many copies as are wished for, or as there are hosts. */
void placement_goal_init(struct placement_goal *goal, const struct ring_member *members,
                         uint32_t member_count, uint32_t partition_count, uint32_t copies);
void placement_goal_deinit(struct placement_goal *goal);

static inline uint32_t goal_most(const struct placement_goal *goal, uint32_t position,
                                 uint32_t member) {
    return goal->most[(size_t)position * goal->member_count + member];
}

/* Which full places must take this position, or a list that begins like this misses one of them; 0
 * when every place may. */
uint64_t goal_urgent(const struct placement_goal *goal, const uint16_t *list, uint32_t position);

#endif
