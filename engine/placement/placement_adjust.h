/* placement_adjust: changes the former lists as little as the new members need.
 *
 * It rewrites one list at a time and looks at all positions at once, because a member that enters a
 * list near its beginning is among the first two copies, the first three, and so on:
 *
 *     b has left         a - c  ->  a d c     d has room among the first two and the first three
 *     n has too few      a b c  ->  n a c     a has too many first copies, b too many of the rest
 *
 * So a newcomer takes its share, and next to nothing moves between members that stay. Some members
 * find no list in which every position suits them; placement_balance.h does the rest.
 */
#ifndef DUNLIN_DATA_PLACEMENT_ADJUST_H
#define DUNLIN_DATA_PLACEMENT_ADJUST_H

#include "engine/placement/placement_goal.h"

/* `lists` are partition_count x copies members, NOBODY where an owner has left. Some stay so. */
void placement_adjust(const struct placement_goal *goal, uint16_t *lists);

#endif
