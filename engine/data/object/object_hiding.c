/* Which siblings of an object are hidden from readers, and what is kept of them. */
#include "engine/data/object/object.h"

#include "engine/data/object/object_shed.h"

/* What hides siblings: the newest last-write-wins write, and the greatest reach. */
struct hiders {
    struct sibling blind; /* without flags: there is none */
    struct timestamp reach;
    struct timestamp deleted; /* tombstones hide every sibling up to this */
};

/* A DEL does not hide a value with its own timestamp. */
static struct timestamp deleted_by(const struct sibling *tombstone) {
    bool is_blind = (tombstone->flags & SIBLING_BLIND) != 0 && tombstone->at.value > 0;
    return is_blind ? (struct timestamp){tombstone->at.value - 1} : tombstone->reach;
}

static struct hiders hiders_of(const struct object *object) {
    struct hiders hiders = {0};
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        hiders.reach = timestamp_later(hiders.reach, sibling->reach);
        if ((sibling->flags & SIBLING_TOMBSTONE) != 0)
            hiders.deleted = timestamp_later(hiders.deleted, deleted_by(sibling));
        if ((sibling->flags & SIBLING_BLIND) != 0 &&
            (hiders.blind.flags == 0 || sibling_is_older(&hiders.blind, sibling)))
            hiders.blind = *sibling;
    }
    return hiders;
}

static bool is_within(const struct sibling *sibling, struct timestamp reach) {
    return reach.value != 0 && !timestamp_is_later(sibling->at, reach);
}

/* A hidden tombstone stays hidden. It may stand for a deleted value that another replica still
 * shows, and the flag is all that tells the two apart in a digest. */
static bool is_hidden(const struct sibling *sibling, const struct hiders *hiders) {
    return sibling_is_hidden_tombstone(sibling) || is_within(sibling, hiders->reach) ||
           (hiders->blind.flags != 0 && sibling_is_older(sibling, &hiders->blind) &&
            !siblings_tie_undecided(sibling, &hiders->blind));
}

void object_settle(struct object *object) {
    /* No sibling hides itself. */
    if (object->sibling_count == 1 && (object->siblings[0].flags & SIBLING_OVERTAKEN) == 0)
        return;
    struct hiders hiders = hiders_of(object);
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        struct sibling *sibling = &object->siblings[i];
        if (is_within(sibling, hiders.deleted))
            *sibling = (struct sibling){.dot = sibling->dot,
                                        .at = sibling->at,
                                        .reach = sibling->reach,
                                        .flags = sibling_flags_as_tombstone(sibling)};
        uint8_t hidden = is_hidden(sibling, &hiders) ? SIBLING_OVERTAKEN : 0;
        sibling->flags = (uint8_t)((sibling->flags & ~SIBLING_OVERTAKEN) | hidden);
    }
}

uint32_t object_tombstone_count(const struct object *object) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < object->sibling_count; i++)
        count += (object->siblings[i].flags & SIBLING_TOMBSTONE) != 0;
    return count;
}

void object_leave_out_overtaken(struct object *object) {
    uint32_t kept = 0;
    bool has_room = true; /* for one more gap; beyond that, what is hidden counts as seen */
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if ((sibling->flags & SIBLING_OVERTAKEN) != 0) {
            has_room = has_room && vector_remove(&object->vector, sibling->dot);
            continue;
        }
        object->vector.reach = timestamp_later(object->vector.reach, sibling_reach(sibling));
        object->siblings[kept++] = *sibling;
    }
    object->sibling_count = kept;
    object->vector.latest = object_latest(object);
}
