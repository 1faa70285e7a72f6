#include "engine/data/object/collection.h"

#include "engine/base/min_max.h"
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

/* --- decoding --------------------------------------------------------------------------------- */

struct collection_index collection_index_of(struct bytes encoded) {
    struct reader reader = reader_of(encoded);
    struct collection_index index = {0};
    if ((reader_u8(&reader) & VALUE_HAS_INDEX) != 0) {
        index.count = reader_u16(&reader);
        index.offsets = reader_take(&reader, collection_blocks(index.count) * sizeof(uint32_t));
    }
    if (reader.failed || index.count > COLLECTION_FIELDS_MAX)
        return (struct collection_index){0};
    index.fields = reader_take(&reader, reader.left);
    return index;
}

/* Only the rare path takes the reader's address, so a loop keeps its reader in registers. */
static inline struct bytes take_word(struct reader *reader) {
    if (reader->failed || reader->left == 0 || *reader->data >= min_u64(0x80, reader->left)) {
        struct reader copy = *reader;
        struct bytes word = reader_bytes(&copy);
        *reader = copy;
        return word;
    }
    struct bytes word = bytes_of(reader->data + 1, *reader->data);
    reader->data += 1 + word.size;
    reader->left -= 1 + word.size;
    return word;
}

__attribute__((always_inline)) static inline struct collection_field
take_field(struct reader *reader, enum value_type type) {
    struct collection_field field = {.name = take_word(reader)};
    if (type != VALUE_SET)
        field.value = take_word(reader);
    reader->failed |= type == VALUE_ZSET && field.value.size > SCORE_BYTES_MAX;
    return reader->failed ? (struct collection_field){0} : field;
}

void collection_decode(struct collection *collection, enum value_type type, struct bytes encoded) {
    CHECK(value_type_is_collection(type));
    collection->type = type;
    collection->count = 0;
    struct reader reader = reader_of(collection_index_of(encoded).fields);
    while (!reader.failed && reader.left > 0 && collection->count < COLLECTION_FIELDS_MAX) {
        struct collection_field field = take_field(&reader, type);
        if (!reader.failed)
            *LIST_ADD(collection) = field;
    }
}

static struct reader reader_of_block(const struct collection_index *index, uint32_t block) {
    CHECK(block < collection_blocks(index->count));
    struct reader reader = reader_of(index->fields);
    (void)reader_take(&reader, load_u32(index->offsets.data + block * sizeof(uint32_t)));
    return reader;
}

void collection_decode_block(struct collection *collection, const struct collection_index *index,
                             uint32_t block) {
    CHECK(collection->count == index->count);
    struct reader reader = reader_of_block(index, block);
    uint32_t first = block * COLLECTION_BLOCK_FIELDS;
    for (uint32_t i = first; i < index->count && i < first + COLLECTION_BLOCK_FIELDS; i++)
        collection->items[i] = take_field(&reader, collection->type);
}

uint32_t collection_block_of(const struct collection_index *index, struct bytes name) {
    uint32_t low = 0, high = collection_blocks(index->count);
    while (high - low > 1) {
        uint32_t middle = low + (high - low) / 2;
        struct reader reader = reader_of_block(index, middle);
        if (bytes_compare(reader_bytes(&reader), name) <= 0)
            low = middle;
        else
            high = middle;
    }
    return low;
}

/* --- encoding --------------------------------------------------------------------------------- */

/* Most words are shorter than a call of memcpy() is worth. */
static inline uint8_t *put_word(uint8_t *at, struct bytes word) {
    at = varint_put(at, word.size);
    if (word.size > 2 * sizeof(uint32_t)) {
        memcpy(at, word.data, word.size);
    } else if (word.size >= sizeof(uint32_t)) {
        size_t last = word.size - sizeof(uint32_t);
        store_u32(at, load_u32(word.data));
        store_u32(at + last, load_u32(word.data + last));
    } else if (word.size > 0) {
        at[0] = word.data[0];
        at[word.size / 2] = word.data[word.size / 2];
        at[word.size - 1] = word.data[word.size - 1];
    }
    return at + word.size;
}

static void put_block(const struct collection *collection, uint32_t block, struct buffer *to) {
    uint32_t first = block * COLLECTION_BLOCK_FIELDS;
    uint32_t count = min_u32(COLLECTION_BLOCK_FIELDS, collection->count - first);
    const struct collection_field *fields = &collection->items[first];
    bool has_values = collection_has_values(collection);
    size_t most = (size_t)count * 2 * VARINT_BYTES_MAX;
    for (uint32_t i = 0; i < count; i++)
        most += fields[i].name.size + fields[i].value.size;
    uint8_t *at = buffer_reserve(to, most);
    for (uint32_t i = 0; i < count; i++) {
        at = put_word(at, fields[i].name);
        if (has_values)
            at = put_word(at, fields[i].value);
    }
    to->size = (size_t)(at - to->data);
}

void collection_encode(const struct collection *collection, struct buffer *to) {
    buffer_put_u8(to, (uint8_t)collection->type);
    for (uint32_t block = 0; block < collection_blocks(collection->count); block++)
        put_block(collection, block, to);
}

void collection_encode_indexed(const struct collection *collection, struct buffer *to) {
    CHECK(collection->count > 0 && collection->count <= COLLECTION_FIELDS_MAX);
    buffer_put_u8(to, (uint8_t)(collection->type | VALUE_HAS_INDEX));
    buffer_put_u16(to, (uint16_t)collection->count);
    size_t offsets = to->size;
    for (uint32_t block = 0; block < collection_blocks(collection->count); block++)
        buffer_put_u32(to, 0);
    size_t fields = to->size;
    for (uint32_t block = 0; block < collection_blocks(collection->count); block++) {
        store_u32(to->data + offsets + block * sizeof(uint32_t), (uint32_t)(to->size - fields));
        put_block(collection, block, to);
    }
}

/* --- changing and finding --------------------------------------------------------------------- */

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
