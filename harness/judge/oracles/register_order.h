/* register_order: whether there is an order that explains what clients saw of one register: each
 * operation stands between its beginning and its end, and each read gives what was written last
 * (linearizability).
 *
 *     #1   |-write-|                |-read-|       #1 was there from `known` to `asked`, so nothing
 *               known               asked          else may stand between the two
 *     #2                 |-write-|                 does: there is no order
 *
 * A search could take for ever. Here every value is written once, so all operations with one value
 * stand together, and a look at their beginnings and ends is enough (Gibbons and Korach, Testing
 * shared memories, 1997). Only absence can come often, by deletes. A delete is used as late as it
 * may stand, and of several the one that has to end first.
 *
 *     struct register_conflict conflict;
 *     if (!register_has_order(operations, count, &conflict)) ...
 */
#ifndef DUNLIN_HARNESS_REGISTER_ORDER_H
#define DUNLIN_HARNESS_REGISTER_ORDER_H

#include <stdint.h>

#define REGISTER_OPEN UINT32_MAX

struct register_operation {
    /* Places in the sequence of all beginnings and ends; each place is taken once. A write that is
     * in doubt never ends (REGISTER_OPEN). */
    uint32_t from, until;
    uint32_t value; /* 0: absent, as at the beginning */
    bool writes;
};

enum register_conflict_kind {
    CONFLICT_BETWEEN, /* `value` was there by `known` and again at `asked`; `other` came between */
    CONFLICT_ABSENT, /* a read that ended at `asked` gave nothing. `value` was there by `known`, and
                       * no delete can stand between */
    CONFLICT_EARLY,  /* a read gave `value` and ended at `known`, before its write began */
};

struct register_conflict {
    enum register_conflict_kind kind;
    uint32_t value, other;
    uint32_t known, asked; /* places */
};

/* Changes the order of the operations. `conflict` is set when there is none. Takes as long as
 * sorting them. */
bool register_has_order(struct register_operation *operations, uint32_t count,
                        struct register_conflict *conflict);

#endif
