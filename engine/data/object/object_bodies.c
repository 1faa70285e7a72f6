/* The bodies of an object's siblings: their join, their digest and their timestamps. */
#include "engine/data/object/object.h"

#include "engine/base/hash.h"
#include "engine/data/object/body.h"
#include "engine/data/object/dot_order.h"
#include "engine/data/object/object_shed.h"
#include "engine/data/object/revision.h"
#include "engine/data/stored_formats.h"

static bool is_blind_value(const struct sibling *sibling) {
    return (sibling->flags & (SIBLING_BLIND | SIBLING_TOMBSTONE)) == SIBLING_BLIND;
}

bool siblings_are_twins(const struct sibling *left, const struct sibling *right) {
    return left->at.value == right->at.value && is_blind_value(left) && is_blind_value(right) &&
           left->expires_at_milliseconds == right->expires_at_milliseconds &&
           siblings_share_value(left, right);
}

const struct sibling *object_twin(const struct object *object, const struct sibling *sibling) {
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        if (siblings_are_twins(&object->siblings[i], sibling))
            return &object->siblings[i];
    }
    return NULL;
}

/* Bytes from outside may give one dot two different writes. The body of one must not end up on
 * the other if it is not valid there. */
static bool is_same_write(const struct sibling *left, const struct sibling *right) {
    return dot_compare(left->dot, right->dot) == 0 &&
           (left->value.size == right->value.size || siblings_share_value(left, right)) &&
           ((left->flags ^ right->flags) & (SIBLING_BLIND | SIBLING_TOMBSTONE)) == 0;
}

void object_give_bodies(const struct object *object, struct sibling *siblings, uint32_t count,
                        struct arena *arena) {
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *giver = &object->siblings[i];
        for (uint32_t j = 0; giver->body.size > 0 && j < count; j++) {
            if (is_same_write(giver, &siblings[j]) || siblings_are_twins(giver, &siblings[j]))
                siblings[j].body = body_join(siblings[j].body, giver->body, arena);
        }
    }
}

/* A hidden sibling loses its body only on the replicas where it has met a delete. */
uint64_t object_digest_bodies(const struct object *object, uint64_t digest) {
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if (sibling->body.size > 0 && (sibling->flags & SIBLING_OVERTAKEN) == 0)
            digest = hash64_seeded(sibling->body, digest + i);
    }
    return digest;
}

struct timestamp sibling_last_change(const struct sibling *sibling) {
    struct body body = body_of(sibling->body);
    return timestamp_later(sibling->at, body_latest(&body));
}

struct timestamp object_last_change(const struct object *object) {
    struct timestamp last = {0};
    for (uint32_t i = 0; i < object->sibling_count; i++)
        last = timestamp_later(last, sibling_last_change(&object->siblings[i]));
    return last;
}

bool object_time_of(const struct object *object, struct dot dot, struct timestamp *at) {
    const struct sibling *written = object_sibling(object, dot);
    if (written != NULL) {
        *at = written->at;
        return true;
    }
    for (uint32_t i = 0; dot.counter != 0 && i < object->sibling_count; i++) {
        struct body body = body_of(object->siblings[i].body);
        *at = body_share_of(&body, dot.actor).at;
        if (at->value == dot.counter)
            return true;
    }
    return false;
}

size_t object_share_count(const struct object *object) {
    size_t most = 0;
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        size_t count = body_of(object->siblings[i].body).share_count;
        most = count > most ? count : most;
    }
    return most;
}
