/* The bytes of an object. object.h draws them. */
#include "engine/data/object/object.h"

#include "engine/data/object/body.h"
#include "engine/data/object/dot_order.h"
#include "engine/data/object/object_shed.h"

enum {
    SIBLING_FLAGS_KNOWN = SIBLING_TOMBSTONE | SIBLING_BLIND | SIBLING_OVERTAKEN | SIBLING_SHED,
    SIBLING_SIZE_MAX = 2 + 10 + 8 + 1 + 10 + 10 + 10, /* without value and body */
};

/* A sibling names its actor by the place in the vector, where it must stand anyway. */
static void encode_sibling(const struct sibling *sibling, uint32_t actor_position,
                           struct buffer *to) {
    bool expires = sibling->expires_at_milliseconds != 0;
    bool reaches = sibling->reach.value != 0;
    uint8_t *at = buffer_reserve(to, SIBLING_SIZE_MAX);
    at = varint_put(varint_put(at, actor_position), sibling->dot.counter);
    memcpy(at, &sibling->at.value, sizeof sibling->at.value);
    at += sizeof sibling->at.value;
    *at++ =
        (uint8_t)(sibling->flags | (expires ? SIBLING_EXPIRES : 0) |
                  (reaches ? SIBLING_REACHES : 0) | (sibling->body.size > 0 ? SIBLING_UPDATED : 0));
    if (reaches)
        at = varint_put(at, sibling->at.value - sibling->reach.value);
    if (expires)
        at = varint_put(at, sibling->expires_at_milliseconds);
    bool has_value = (sibling->flags & SIBLING_TOMBSTONE) == 0;
    to->size = (size_t)((has_value ? varint_put(at, sibling->value.size) : at) - to->data);
    if (has_value)
        buffer_append(to, sibling->value);
    if (sibling->body.size > 0)
        buffer_put_bytes(to, sibling->body);
}

void object_encode(const struct object *object, struct buffer *to) {
    size_t size = 1 + vector_size(&object->vector) + 2;
    for (uint32_t i = 0; i < object->sibling_count; i++)
        size += SIBLING_SIZE_MAX + object->siblings[i].value.size;
    (void)buffer_reserve(to, size);
    buffer_put_u8(to, OBJECT_VERSION);
    vector_encode(&object->vector, to);
    buffer_put_varint(to, object->sibling_count);
    struct coverage known = {.vector = &object->vector};
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        bool covered = covers_next(&known, object->siblings[i].dot);
        CHECK(covered);
        encode_sibling(&object->siblings[i], known.position, to);
    }
}

/* A tombstone is never updated, and a counter is founded by no SET. */
static bool decode_body(struct reader *from, struct sibling *sibling) {
    sibling->body = reader_bytes(from);
    if ((sibling->flags & SIBLING_TOMBSTONE) != 0 || !body_is_valid(sibling->body))
        return false;
    return body_of(sibling->body).type != BODY_COUNTER ||
           ((sibling->flags & SIBLING_BLIND) == 0 && sibling->value.size == 0);
}

/* Only a round of consensus writes one. Whoever reads its fields checks those. */
static bool is_collection(const struct sibling *sibling) {
    if ((sibling->flags & ~(SIBLING_OVERTAKEN | SIBLING_SHED)) !=
            (SIBLING_BLIND | SIBLING_COLLECTION) ||
        sibling->value.size == 0)
        return false;
    return sibling_is_shed(sibling) || value_type_is_collection(sibling_type(sibling));
}

static bool decode_sibling(struct reader *from, const struct version_vector *vector,
                           struct sibling *sibling) {
    uint64_t actor_position = reader_varint(from);
    if (from->failed || actor_position >= vector->count)
        return false;
    struct dot last = vector->dots[actor_position];
    sibling->dot = (struct dot){.actor = last.actor, .counter = reader_varint(from)};
    sibling->at.value = reader_u64(from);
    uint8_t flags = reader_u8(from);
    bool expires = (flags & SIBLING_EXPIRES) != 0;
    bool reaches = (flags & SIBLING_REACHES) != 0;
    sibling->flags = (uint8_t)(flags & ~(SIBLING_EXPIRES | SIBLING_REACHES | SIBLING_UPDATED));
    uint64_t before = reaches ? reader_varint(from) : 0;
    sibling->reach.value = reaches ? sibling->at.value - before : 0;
    bool reach_valid = !reaches || (before > 0 && before < sibling->at.value);
    sibling->expires_at_milliseconds = expires ? reader_varint(from) : 0;
    bool tombstone = (sibling->flags & SIBLING_TOMBSTONE) != 0;
    sibling->value = tombstone ? (struct bytes){0} : reader_bytes(from);
    sibling->body = (struct bytes){0};
    if ((flags & SIBLING_UPDATED) != 0 && !decode_body(from, sibling))
        return false;
    bool covered = sibling->dot.counter > 0 && sibling->dot.counter <= last.counter &&
                   (vector->gap_count == 0 || !vector_has_gap(vector, sibling->dot));
    bool flags_known = (sibling->flags & ~SIBLING_FLAGS_KNOWN) == 0 || is_collection(sibling);
    bool expiry_needed = !expires || sibling->expires_at_milliseconds != 0;
    bool shed_valid = !sibling_is_shed(sibling) ||
                      (sibling->value.size == SHED_HASH_BYTES && !sibling_is_plain(sibling));
    return !from->failed && covered && shed_valid && flags_known && expiry_needed && reach_valid;
}

/* Format 1 begins its vector with the plain number of entries, and has no gaps. */
static bool decode_vector(struct reader *from, uint8_t format, struct version_vector *vector) {
    if (format == OBJECT_VERSION_OF_0_1)
        return vector_decode_entries(from, reader_varint(from), vector);
    return format == OBJECT_VERSION && vector_decode(from, vector) && vector->reach.value == 0;
}

static bool fits_format(const struct sibling *sibling, uint8_t format) {
    return format != OBJECT_VERSION_OF_0_1 ||
           ((sibling->flags & (SIBLING_OVERTAKEN | SIBLING_SHED | SIBLING_COLLECTION)) == 0 &&
            sibling->reach.value == 0 && sibling->body.size == 0);
}

static bool decode_all(struct reader *from, struct object *object) {
    uint8_t format = reader_u8(from);
    if (!decode_vector(from, format, &object->vector))
        return false;
    uint64_t count = reader_varint(from);
    if (from->failed || count > OBJECT_SIBLINGS_MAX)
        return false;
    for (uint32_t i = 0; i < count; i++) {
        struct sibling *sibling = &object->siblings[i];
        if (!decode_sibling(from, &object->vector, sibling) || !fits_format(sibling, format) ||
            (i > 0 && dot_compare(sibling[-1].dot, sibling->dot) >= 0))
            return false;
        object->sibling_count = i + 1;
    }
    return reader_finished(from);
}

bool object_decode_any(struct bytes from, struct object *object) {
    struct reader reader = reader_of(from);
    object_clear(object);
    if (decode_all(&reader, object))
        return true;
    object_clear(object);
    return false;
}

bool object_decode(struct bytes from, struct object *object) {
    return object_decode_plain(from, object) || object_decode_any(from, object);
}
