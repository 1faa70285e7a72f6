/* Short paths for the object that a SET or a DEL leaves: one blind value, with or without a
 * deadline, or one blind tombstone, and a vector without gaps. object_plain_test.c shows that they
 * agree with the general ones.
 */
#include "engine/data/object/object.h"

enum {
    ACTORS_MAX = 31, /* their number fits into the first byte of the vector */
    ACTOR_BYTES = sizeof(uint64_t),
};

/* A number of at most nine bytes, in its shortest form. Null when there is none before `end`. */
static inline const uint8_t *take_varint(const uint8_t *at, const uint8_t *end, uint64_t *number) {
    if (at < end && *at < 0x80) {
        *number = *at;
        return at + 1;
    }
    *number = 0;
    for (unsigned shift = 0; shift < 63 && at < end; shift += 7) {
        uint64_t byte = *at++;
        *number |= (byte & 0x7f) << shift;
        if (byte < 0x80)
            return byte != 0 ? at : NULL;
    }
    return NULL;
}

static const uint8_t *take_vector(const uint8_t *at, const uint8_t *end,
                                  struct version_vector *vector) {
    uint32_t count = *at >> 2;
    if (count > ACTORS_MAX || (*at++ & 3) != 0)
        return NULL;
    vector_clear(vector);
    for (uint32_t i = 0; i < count; i++) {
        if (end - at < ACTOR_BYTES)
            return NULL;
        struct dot dot = {.actor = load_u64(at)};
        at = take_varint(at + ACTOR_BYTES, end, &dot.counter);
        if (at == NULL || dot.counter == 0 || (i > 0 && vector->dots[i - 1].actor >= dot.actor))
            return NULL;
        vector->dots[i] = dot;
    }
    vector->count = count;
    return at;
}

bool object_decode_plain(struct bytes from, struct object *object) {
    if (from.size < 2 || from.data[0] != OBJECT_VERSION)
        return false;
    const uint8_t *end = from.data + from.size;
    const uint8_t *at = take_vector(from.data + 1, end, &object->vector);
    if (at == NULL || end - at < 2 || at[0] != 1 || at[1] >= object->vector.count)
        return false;
    struct dot dot = object->vector.dots[at[1]];
    uint64_t counter, deadline = 0, size;
    at = take_varint(at + 2, end, &counter);
    if (at == NULL || counter != dot.counter || (size_t)(end - at) <= sizeof(uint64_t))
        return false;
    struct timestamp written = {load_u64(at)};
    at += sizeof(uint64_t);
    uint8_t flags = *at++;
    if (flags == (SIBLING_BLIND | SIBLING_TOMBSTONE) && at == end) {
        object->sibling_count = 1;
        object->siblings[0] = (struct sibling){.dot = dot, .at = written, .flags = flags};
        return true;
    }
    if (flags == (SIBLING_BLIND | SIBLING_EXPIRES))
        at = take_varint(at, end, &deadline);
    if (at == NULL || (deadline == 0 && flags != SIBLING_BLIND))
        return false;
    at = take_varint(at, end, &size);
    if (at == NULL || size != (uint64_t)(end - at))
        return false;
    object->sibling_count = 1;
    object->siblings[0] = (struct sibling){.dot = dot,
                                           .at = written,
                                           .flags = SIBLING_BLIND,
                                           .expires_at_milliseconds = deadline,
                                           .value = bytes_of(at, size)};
    return true;
}

bool object_is_older_than(const struct object *object, struct timestamp at) {
    const struct sibling *only = &object->siblings[0];
    return object->sibling_count == 0 ||
           (object->sibling_count == 1 && only->body.size == 0 && timestamp_is_later(at, only->at));
}

bool object_replaces(const struct object *object, const struct object *other) {
    const struct sibling *value = &object->siblings[0];
    const struct version_vector *knows = &object->vector, *knew = &other->vector;
    if (object->sibling_count != 1 || (value->flags & ~SIBLING_TOMBSTONE) != SIBLING_BLIND ||
        value->body.size > 0 || knows->gap_count > 0 || !object_is_older_than(other, value->at))
        return false;
    const struct dot *now = knows->dots, *end = now + knows->count;
    for (const struct dot *then = knew->dots; then < knew->dots + knew->count; then++) {
        while (now < end && now->actor < then->actor)
            now++;
        if (now == end || now->actor != then->actor || now->counter < then->counter ||
            (then->actor == value->dot.actor && then->counter >= value->dot.counter))
            return false;
    }
    return true;
}
