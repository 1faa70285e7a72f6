/* smallest_cut: the fewest failures that leave one need of a request unmet.
 *
 *     2 of a b c, or the fallback e      racks: {a e} {b} {c}      the cut: {a e} and {b}
 *
 * Sets have a bit for each place in the quorum's list.
 *
 *     struct cut cut = CUT_NONE;
 *     smallest_cut_lower(&cut, &quorum, &groups, &need);
 */
#ifndef DUNLIN_NODE_SMALLEST_CUT_H
#define DUNLIN_NODE_SMALLEST_CUT_H

#include "engine/node/coordinator/quorum/quorum_needs.h"

/* No group lies in two of the quorum's data centres. */
struct failure_groups {
    uint32_t with[RING_LIST_MAX]; /* For each place, all places that fail together with it. */
    uint32_t spared;              /* The places that do not fail. */
};

struct cut {
    uint32_t failures; /* of groups */
    uint32_t places;
};
#define CUT_NONE ((struct cut){.failures = RING_LIST_MAX + 1})

/* Replaces the cut if fewer failures leave this need unmet. */
void smallest_cut_lower(struct cut *cut, const struct quorum *quorum,
                        const struct failure_groups *groups, const struct quorum_need *need);

#endif
