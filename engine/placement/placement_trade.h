/* placement_trade: evens out what no chain of slots can, as earlier positions are in the way.
 *
 * With three copies in data centres A to D, of which D is small, nearly all lists need A, B and C.
 * A list that begins with a and d can take b or c, but not both. So two lists trade owners in an
 * earlier position, which leaves every member with as many copies as before. Then the slot can pass
 * from d to c:
 *
 *     c b d        a b d        a b c
 *     a d b   ->   c d b   ->   c d b
 *
 * This moves more data than a chain, and only lopsided places need it.
 */
#ifndef DUNLIN_DATA_PLACEMENT_TRADE_H
#define DUNLIN_DATA_PLACEMENT_TRADE_H

#include "engine/placement/placement_draft.h"

/* After placement_balance(). True when it helped, and chains of slots may help further. */
bool placement_trade(struct draft *draft);

#endif
