#include "engine/data/object/revision.h"

struct timestamp revision_of(const struct object *object, struct timestamp known) {
    struct timestamp revision = {1};
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        bool is_kept = sibling_has_revision(sibling) && sibling->body.size == 0;
        if ((sibling->flags & SIBLING_OVERTAKEN) == 0)
            revision =
                timestamp_later(revision, is_kept ? sibling->reach : sibling_last_change(sibling));
    }
    return object->sibling_count > 0 ? revision : timestamp_later(revision, known);
}

void revision_keep(struct object *object, struct dot dot, struct timestamp revision) {
    struct sibling *sibling = &object->siblings[object_sibling(object, dot) - object->siblings];
    CHECK((sibling->flags & SIBLING_BLIND) != 0);
    if (timestamp_is_later(sibling->at, revision))
        sibling->reach = revision;
}
