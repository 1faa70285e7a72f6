/* placement_carry: the former lists of owners, in terms of the new members.
 *
 * A newcomer with the weight, rack and data centre of a member that left takes its places. Where a
 * member has moved and now stands beside another owner, the list changes its order, or one leaves.
 */
#ifndef DUNLIN_DATA_PLACEMENT_CARRY_H
#define DUNLIN_DATA_PLACEMENT_CARRY_H

#include "engine/placement/placement_goal.h"

/* Writes partition_count x copies members, NOBODY where an owner has left. `former` may be null.
 * True when the lists can stay as they are, because the members are the same, or alike. */
bool placement_carry(const struct placement_goal *goal, const struct owners *former,
                     uint16_t *lists);

#endif
