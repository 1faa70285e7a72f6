/* placement_balance: passes slots on until no member holds too many or too few.
 *
 * A member that has too many slots seldom has one that just the neediest member may take. So the
 * slots move along a chain, found by breadth-first search: A gives one to B, and B gives another to
 * C. Chains that move no data are tried first, then those that move some.
 *
 * Source: the augmenting paths of L. Ford and D. Fulkerson, "Maximal flow through a network", 1956.
 */
#ifndef DUNLIN_DATA_PLACEMENT_BALANCE_H
#define DUNLIN_DATA_PLACEMENT_BALANCE_H

#include "engine/placement/placement_draft.h"

/* All slots of the position have a holder. */
void placement_balance(struct draft *draft);

#endif
