#include "engine/data/object/revision.h"

#include "engine/data/object/generation.h"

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

struct timestamp revision_birth(const struct object *object, struct wall_time now) {
    struct timestamp birth = {1};
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if (sibling_lives(sibling, now))
            birth = timestamp_later(birth,
                                    sibling_has_revision(sibling) ? sibling->reach : sibling->at);
    }
    return birth;
}

void revision_keep(struct object *object, struct dot dot, struct timestamp revision) {
    struct sibling *sibling = &object->siblings[object_sibling(object, dot) - object->siblings];
    CHECK((sibling->flags & SIBLING_BLIND) != 0);
    if (timestamp_is_later(sibling->at, revision))
        sibling->reach = revision;
}
