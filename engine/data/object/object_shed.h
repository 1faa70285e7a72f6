/* object_shed: expired generations without their values, for a node that cannot remove them.
 *
 *     dot, timestamp, deadline, body, "a long value ..."    the generation
 *     dot, timestamp, deadline, body, hash of the value     the same one, shed
 *
 * Both have one digest, hide the same older values and are removed by the same rule. A shed
 * generation never lives, so nobody extends it. An extension that was made elsewhere travels with
 * the value, and a merge takes the value back. So shedding needs no proof that all updates are
 * known, and cannot lose one.
 *
 *     if (object_encode_shed(&object, slowest_clock, &encoded)) ...    // store that instead
 */
#ifndef DUNLIN_DATA_OBJECT_SHED_H
#define DUNLIN_DATA_OBJECT_SHED_H

#include "engine/data/object/object.h"

enum {
    SHED_HASH_BYTES = 8,
    SHED_VALUE_MIN = 32, /* shorter ones save little, and may be counters */
};

static inline bool sibling_is_shed(const struct sibling *sibling) {
    return (sibling->flags & SIBLING_SHED) != 0;
}

/* Appends the object without the values that have expired by `passed`. False, and nothing is
 * appended, when it has no such value. */
MUST_USE bool object_encode_shed(const struct object *object, struct wall_time passed,
                                 struct buffer *to);
/* Whether both were written with the same value, which either may have shed. */
bool siblings_share_value(const struct sibling *left, const struct sibling *right);
/* Whether only their values could decide between two blind writes, and one of these is shed. Then
 * neither hides the other, until they meet a copy that has the value or was decided before. */
bool siblings_tie_undecided(const struct sibling *left, const struct sibling *right);
/* Gives those of `siblings` that are shed their values back, if the object has them. */
void object_give_values(const struct object *object, struct sibling *siblings, uint32_t count);

#endif
