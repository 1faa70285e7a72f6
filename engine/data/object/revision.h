/* revision: when a key of a linearizable keyspace last changed.
 *
 *     SET k a (ballot 5)    SET k b NX (ballot 7)    GET k, not calm (ballot 9)
 *     a at 5                a at 7, revision 5       a at 9, revision 5
 *
 * Each round of consensus stores the whole value again, with its ballot as the timestamp. WATCH
 * must not take that for a change. So a value that is only stored again names the ballot at which
 * it came about. It does so in its sibling's `reach`, for which a blind write has no other use: its
 * own timestamp hides all that is older. That needs cluster version 9.
 *
 * On an ordinary key the same field has the value's *birth*: the timestamp of the write that began
 * it, which SET XX, APPEND and HSET pass on. So a DEL can tell a change of the value that it means
 * from a new value.
 *
 *     state.revision = revision_of(&object, known);
 *     revision_keep(&object, dot, state.revision);
 */
#ifndef DUNLIN_DATA_REVISION_H
#define DUNLIN_DATA_REVISION_H

#include "engine/data/object/object.h"

/* Never 0. An object without siblings may have lost a tombstone that is as late as `known`. */
struct timestamp revision_of(const struct object *object, struct timestamp known);
/* Of the youngest live value; 1 if there is none. */
struct timestamp revision_birth(const struct object *object, struct wall_time now);
/* Of the blind sibling with this dot. Does nothing unless the revision is earlier than that. */
void revision_keep(struct object *object, struct dot dot, struct timestamp revision);

static inline bool sibling_has_revision(const struct sibling *sibling) {
    return (sibling->flags & SIBLING_BLIND) != 0 && sibling->reach.value != 0;
}

#endif
