/* fallbacks: who stands in when the owners of a partition cannot be reached, in order.
 *
 *     owners of partition 7: c a f        preference list: c a f | b e d
 *
 * Each member draws a number from the partition and its own id, and the highest number comes first.
 * So the order of any two fallbacks never changes, whoever else joins or leaves, and the work of a
 * member that failed spreads over all others. The list goes on as the owners begin it: first to
 * data centres that it has not reached yet, then to other racks, then to other hosts.
 *
 * A fallback stands in only within its data centre, where keyspaces name them. Many replicas lie in
 * so many that chance would leave some without. So there each owner's data centre gets one in turn.
 *
 * Source: D. Thaler and C. Ravishankar, "A name-based mapping scheme for rendezvous", 1996.
 *
 *     struct ring ring = {0};
 *     ring_build_from_owners(&ring, &owners);
 *     const uint16_t *list = ring_preference(&ring, partition);   // ring.list_size member indexes
 *     ring_deinit(&ring);
 */
#ifndef DUNLIN_DATA_FALLBACKS_H
#define DUNLIN_DATA_FALLBACKS_H

#include "engine/placement/placement.h"

/* Gives the ring the same form as ring_build() does: lists of ring_list_size() members, or one for
 * each host. Rebuilds in place when the ring was built before. */
void ring_build_from_owners(struct ring *ring, const struct owners *owners);

#endif
