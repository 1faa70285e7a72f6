#include "engine/data/object/collection.h"

#include "engine/base/text.h"

enum { SCORE_BYTES_MAX = sizeof "-1.7976931348623157e+308" - 1 };

const char *value_type_name(enum value_type type) {
    static const char *const NAMES[VALUE_TYPES] = {"string", "hash", "set", "zset"};
    return NAMES[type];
}

enum value_type value_type_named(struct bytes name) {
    enum value_type type = VALUE_STRING;
    while (type < VALUE_TYPES && !text_equal_ignoring_case(name, value_type_name(type)))
        type++;
    return type;
}

void collection_decode(struct collection *collection, enum value_type type, struct bytes encoded) {
    CHECK(value_type_is_collection(type));
    collection->type = type;
    collection->count = 0;
    struct reader reader = reader_of(encoded);
    (void)reader_u8(&reader);
    while (!reader.failed && reader.left > 0 && collection->count < COLLECTION_FIELDS_MAX) {
        struct collection_field field = {.name = reader_bytes(&reader)};
        if (collection_has_values(collection))
            field.value = reader_bytes(&reader);
        reader.failed |= type == VALUE_ZSET && field.value.size > SCORE_BYTES_MAX;
        if (!reader.failed)
            *LIST_ADD(collection) = field;
    }
}

void collection_encode(const struct collection *collection, struct buffer *to) {
    buffer_put_u8(to, (uint8_t)collection->type);
    for (uint32_t i = 0; i < collection->count; i++) {
        buffer_put_bytes(to, collection->items[i].name);
        if (collection_has_values(collection))
            buffer_put_bytes(to, collection->items[i].value);
    }
}

void collection_insert(struct collection *collection, uint32_t index,
                       struct collection_field field) {
    CHECK(index <= collection->count);
    (void)LIST_ADD(collection);
    memmove(&collection->items[index + 1], &collection->items[index],
            (collection->count - 1 - index) * sizeof field);
    collection->items[index] = field;
}

void collection_cut(struct collection *collection, uint32_t index, uint32_t count) {
    CHECK(count > 0 && index + count <= collection->count);
    collection->count -= count;
    memmove(&collection->items[index], &collection->items[index + count],
            (collection->count - index) * sizeof *collection->items);
}

/* Where the name is, or else where it belongs. */
static bool locate(const struct collection *collection, struct bytes name, uint32_t *index) {
    uint32_t low = 0, high = collection->count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (bytes_compare(collection->items[middle].name, name) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    *index = low;
    return low < collection->count && bytes_equal(collection->items[low].name, name);
}

const struct collection_field *collection_find(const struct collection *collection,
                                               struct bytes name) {
    uint32_t index;
    return locate(collection, name, &index) ? &collection->items[index] : NULL;
}

bool collection_put(struct collection *collection, struct collection_field field) {
    uint32_t index;
    bool is_new = !locate(collection, field.name, &index);
    if (is_new)
        collection_insert(collection, index, field);
    else
        collection->items[index] = field;
    return is_new;
}

bool collection_remove(struct collection *collection, struct bytes name) {
    uint32_t index;
    if (!locate(collection, name, &index))
        return false;
    collection_cut(collection, index, 1);
    return true;
}

void collection_mark(struct object *object, struct dot dot) {
    struct sibling *sibling = &object->siblings[object_sibling(object, dot) - object->siblings];
    CHECK((sibling->flags & SIBLING_BLIND) != 0 && sibling->value.size > 0);
    sibling->flags |= SIBLING_COLLECTION;
}
