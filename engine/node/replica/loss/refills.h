/* refills: when each member last had to fetch lost data, so that a late hint reaches it too.
 *
 *     a write with w = 2 is on    n1, a replica    and    n4, as a hint for n2
 *
 * If n1 loses its disk and refills before the hint is delivered, it gets no copy. Once n4 removed
 * the hint, the write would be on n2 alone, and n1 would vouch for a partition that lacks it. So n2
 * answers such a hint with PEER_FLAG_FOR_ALL, and n4 keeps it for the other replicas as well.
 *
 * Members save these times with the positions of logs, and pass them on when they meet.
 *
 *     refills_note(node, member);                    // it says that it is incomplete
 *     if (refills_may_have_missed(node, &place, &object)) ...
 */
#ifndef DUNLIN_NODE_REFILLS_H
#define DUNLIN_NODE_REFILLS_H

#include "engine/data/object/object.h"
#include "engine/node/core/placement.h"

void refills_note(struct node *node, uint32_t member);
/* Whether another replica of the key has refilled since some write of the object. */
bool refills_may_have_missed(const struct node *node, const struct placement *place,
                             const struct object *object);
/* Ends a list of positions with the member id 0 and all times, if there are any. */
void refills_encode(const struct node *node, struct buffer *to);
/* Takes the times that follow that id. */
void refills_decode(struct node *node, struct reader *from);

#endif
