#include "engine/data/object/full_key.h"

#include "engine/base/text.h"

enum { LEAF_SHIFT = 56 };

static uint8_t leaf_in_database_0(struct bytes stored) {
    return (uint8_t)(hash64(stored) >> LEAF_SHIFT);
}

void full_key_append(struct key_name parts, struct buffer *to) {
    CHECK(parts.database < DATABASES_MAX);
    if (parts.database == 0 && !full_key_is_marked(parts.name)) {
        buffer_append(to, parts.name);
        return;
    }
    size_t from = to->size;
    buffer_put_u8(to, parts.database);
    buffer_append(to, parts.name);
    if (parts.database != 0)
        buffer_append(to, bytes_of(FULL_KEY_MARK, FULL_KEY_MARK_SIZE));
    to->data[from] ^= leaf_in_database_0(bytes_of(to->data + from + 1, to->size - from - 1));
}

void full_key_describe(struct key_name parts, size_t bytes_max, struct buffer *to) {
    text_append_quoted(to, parts.name, bytes_max);
    if (parts.database == 0)
        return;
    text_append(to, " (database ");
    text_append_u64(to, parts.database);
    text_append(to, ")");
}

struct key_name full_key_split_stored(uint8_t leaf, struct bytes stored) {
    uint8_t database = full_key_is_marked(stored) ? leaf ^ leaf_in_database_0(stored) : 0;
    stored.size -= database == 0 ? 0 : FULL_KEY_MARK_SIZE;
    return (struct key_name){stored, database};
}

uint64_t full_key_hash_marked(struct bytes key) {
    uint64_t below_leaf = hash64(full_key_stored(key)) & ((UINT64_C(1) << LEAF_SHIFT) - 1);
    return (uint64_t)key.data[0] << LEAF_SHIFT | below_leaf;
}

void full_key_put(struct buffer *to, struct bytes key) {
    struct sent_key sent = full_key_sent(key);
    buffer_put_varint(to, sent.length);
    buffer_append(to, sent.bytes);
}

struct bytes full_key_take(struct reader *from, struct buffer *spare) {
    bool lacks_leaf;
    struct bytes sent = full_key_take_sent(from, &lacks_leaf);
    if (!lacks_leaf)
        return sent;
    buffer_clear(spare);
    full_key_append((struct key_name){.name = sent}, spare);
    return buffer_bytes(spare);
}
