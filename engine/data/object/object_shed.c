#include "engine/data/object/object_shed.h"

#include "engine/base/hash.h"
#include "engine/data/object/dot_order.h"
#include "engine/data/object/generation.h"

static struct bytes hash_value(struct bytes value, uint8_t to[SHED_HASH_BYTES]) {
    uint64_t hash = hash64(value);
    for (uint32_t i = 0; i < SHED_HASH_BYTES; i++)
        to[i] = (uint8_t)(hash >> 8 * i);
    return bytes_of(to, SHED_HASH_BYTES);
}

bool object_encode_shed(const struct object *object, struct wall_time passed, struct buffer *to) {
    uint8_t hashes[OBJECT_SIBLINGS_MAX][SHED_HASH_BYTES];
    struct object shed;
    bool sheds = false;
    vector_copy(&shed.vector, &object->vector);
    shed.sibling_count = object->sibling_count;
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        struct sibling *sibling = &shed.siblings[i];
        *sibling = object->siblings[i];
        if (sibling->value.size < SHED_VALUE_MIN || !sibling_has_expired(sibling, passed))
            continue;
        sibling->value = hash_value(sibling->value, hashes[i]);
        sibling->flags |= SIBLING_SHED;
        sheds = true;
    }
    if (sheds)
        object_encode(&shed, to);
    return sheds;
}

bool siblings_share_value(const struct sibling *left, const struct sibling *right) {
    if (sibling_is_shed(left) == sibling_is_shed(right))
        return bytes_equal(left->value, right->value);
    const struct sibling *shed = sibling_is_shed(left) ? left : right;
    struct bytes value = (shed == left ? right : left)->value;
    uint8_t hash[SHED_HASH_BYTES];
    return value.size >= SHED_VALUE_MIN && bytes_equal(shed->value, hash_value(value, hash));
}

bool siblings_tie_undecided(const struct sibling *left, const struct sibling *right) {
    return left->at.value == right->at.value &&
           (left->flags | right->flags) == (SIBLING_BLIND | SIBLING_SHED) &&
           (left->flags & right->flags & SIBLING_BLIND) != 0 &&
           !bytes_equal(left->value, right->value);
}

static bool has_value_of(const struct sibling *giver, const struct sibling *shed) {
    return !sibling_is_shed(giver) &&
           (dot_compare(giver->dot, shed->dot) == 0 ? siblings_share_value(giver, shed)
                                                    : siblings_are_twins(giver, shed));
}

void object_give_values(const struct object *object, struct sibling *siblings, uint32_t count) {
    for (struct sibling *taker = siblings; taker < siblings + count; taker++) {
        for (uint32_t i = 0; sibling_is_shed(taker) && i < object->sibling_count; i++) {
            if (!has_value_of(&object->siblings[i], taker))
                continue;
            taker->value = object->siblings[i].value;
            taker->flags = (uint8_t)((taker->flags & ~(SIBLING_SHED | SIBLING_COLLECTION)) |
                                     (object->siblings[i].flags & SIBLING_COLLECTION));
        }
    }
}
