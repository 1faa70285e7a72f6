/* heirs: who else must get a hint, because the member that it is for may not keep it.
 *
 *     the member                           its hint goes to
 *     owns the key, and keeps it           the member alone
 *     gives the partition away             the member, then the next owners
 *     gets the partition                   the member; if older than the move, the owners too
 *     owns the key no more                 all owners
 *     says that a replica has refilled     the member, then the other owners (refills.h)
 *     leaves the cluster                   the owners that stay
 *
 * A hint may be the last copy of a write. An owner that gives a partition away drops it, and the
 * next owners may have compared with it before the hint came. A next owner drops it when the move
 * is cancelled; but what was written during the move has gone to both sides.
 *
 *     if (heirs_are_needed(node, member, &place, passed_map))
 *         uint32_t places = heirs_of(node, member, &place);       // a bit for each of place.list
 */
#ifndef DUNLIN_NODE_HEIRS_H
#define DUNLIN_NODE_HEIRS_H

#include "engine/node/core/core.h"

/* The member leaves the cluster: its hints go to heirs alone. */
bool is_inherited(const struct node *node, uint32_t member);
/* All hints for the member that are older than `passed_map` have been delivered. */
bool heirs_are_needed(const struct node *node, uint32_t member, const struct placement *place,
                      uint64_t passed_map);
uint32_t heirs_of(const struct node *node, uint32_t member, const struct placement *place);
/* The member leaves, and owns the key until its heirs take over. Should they be others in the end,
 * its hint may be all that is left of a write, so the hint stays. */
bool heirs_may_change(const struct node *node, uint32_t member, const struct placement *place);

#endif
