/* register_order: the fast path of command_order.h, for commands that only read, set and delete.
 * Each read must give what was written last.
 *
 *     #1   |-write-|                |-read-|       #1 was there from `known` to `asked`, so nothing
 *               known               asked          else may stand between the two
 *     #2                 |-write-|                 does: there is no order
 *
 * A search could take for ever. Here every value is written once, so all operations with one value
 * stand together, and a look at their beginnings and ends is enough (Gibbons and Korach, Testing
 * shared memories, 1997). Only absence can come often, by deletes. A delete is used as late as it
 * may stand, and of several the one that has to end first.
 */
#ifndef DUNLIN_HARNESS_REGISTER_ORDER_H
#define DUNLIN_HARNESS_REGISTER_ORDER_H

#include "harness/judge/oracles/command_order.h"

bool register_takes(const struct ordered_command *commands, uint32_t count);
/* Takes as long as sorting the commands. `conflict` is set when there is no order. */
bool register_has_order(const struct ordered_command *commands, uint32_t count,
                        struct order_conflict *conflict);

#endif
