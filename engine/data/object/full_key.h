/* full_key: a database and a name as one run of bytes, which is what the engine calls a key.
 *
 * Every run of bytes is a name in database 0 already, so no prefix or suffix is free for the other
 * databases. But the store has a key's Merkle leaf before it, and no release has stored a key in
 * any leaf but that of its hash. So the leaf tells the database (docs/formats/keys.md):
 *
 *     database                   stored       leaf                          full key
 *     0                          name         top byte of hash(stored)      stored
 *     0, name ends in MARK       name         the same                      leaf stored
 *     1 to 15                    name MARK    the same, XOR the database    leaf stored
 *
 * The mark only says that a full key begins with its leaf. It spares ordinary keys all work.
 *
 *     full_key_append((struct key_name){bytes_of_text("cart"), 3}, &key);
 *     struct key_name parts = full_key_split(buffer_bytes(&key));          // "cart", 3
 */
#ifndef DUNLIN_DATA_FULL_KEY_H
#define DUNLIN_DATA_FULL_KEY_H

#include "engine/base/hash.h"

#define FULL_KEY_MARK "\000db\377"

enum {
    DATABASES_MAX = 16,
    DATABASES_ALL = (1 << DATABASES_MAX) - 1, /* as a set, with a bit for each */
    FULL_KEY_MARK_SIZE = sizeof FULL_KEY_MARK - 1,
    FULL_KEY_EXTRA_MAX = 1 + FULL_KEY_MARK_SIZE, /* bytes beyond those of the name */
    FULL_KEY_SENT_WHOLE = 1 << 16,               /* added to a length: see struct sent_key */
};

/* A key as its client knows it. */
struct key_name {
    struct bytes name;
    uint8_t database;
};

static inline bool databases_have(uint32_t databases, uint64_t database) {
    return database < DATABASES_MAX && (databases >> database & 1) != 0;
}

static inline bool full_key_is_marked(struct bytes bytes) {
    return bytes.size >= FULL_KEY_MARK_SIZE && memcmp(bytes.data + bytes.size - FULL_KEY_MARK_SIZE,
                                                      FULL_KEY_MARK, FULL_KEY_MARK_SIZE) == 0;
}

/* The name must not lie in `to`. */
void full_key_append(struct key_name parts, struct buffer *to);
/* For people: "cart", or "cart (database 3)", with at most so many bytes of the name. */
void full_key_describe(struct key_name parts, size_t bytes_max, struct buffer *to);

/* --- in the store */

static inline struct bytes full_key_stored(struct bytes key) {
    return full_key_is_marked(key) ? bytes_of(key.data + 1, key.size - 1) : key;
}
/* From a leaf and the stored bytes behind it. */
static inline struct bytes full_key_in_leaf(struct bytes leaf_and_stored) {
    struct bytes stored = bytes_slice(leaf_and_stored, 1, leaf_and_stored.size - 1);
    return full_key_is_marked(stored) ? leaf_and_stored : stored;
}

struct key_name full_key_split_stored(uint8_t leaf, struct bytes stored);
static inline struct key_name full_key_split(struct bytes key) {
    return full_key_is_marked(key) ? full_key_split_stored(key.data[0], full_key_stored(key))
                                   : (struct key_name){.name = key};
}

uint64_t full_key_hash_marked(struct bytes key);
/* The hash's highest byte is the leaf. In database 0 the hash is hash64() of the name. */
static inline uint64_t full_key_hash(struct bytes key) {
    return full_key_is_marked(key) ? full_key_hash_marked(key) : hash64(key);
}

/* --- between nodes */

/* A key of database 0 travels as its name, as in every release. Any other travels whole, behind a
 * length that no name can have. */
struct sent_key {
    uint64_t length;
    struct bytes bytes;
};

static inline struct sent_key full_key_sent(struct bytes key) {
    struct key_name parts = full_key_split(key);
    return parts.database == 0 ? (struct sent_key){parts.name.size, parts.name}
                               : (struct sent_key){FULL_KEY_SENT_WHOLE + key.size, key};
}
void full_key_put(struct buffer *to, struct bytes key);

/* `lacks_leaf`: the result is a name of database 0 that differs from its full key. */
static inline struct bytes full_key_take_sent(struct reader *from, bool *lacks_leaf) {
    uint64_t length = reader_varint(from);
    struct bytes bytes = reader_take(from, length & ~(uint64_t)FULL_KEY_SENT_WHOLE);
    *lacks_leaf = length < FULL_KEY_SENT_WHOLE && full_key_is_marked(bytes);
    if (length >= FULL_KEY_SENT_WHOLE)
        from->failed |= !databases_have(DATABASES_ALL - 1, full_key_split(bytes).database);
    return bytes;
}
/* The result is borrowed from the reader, or replaces what `spare` has. */
struct bytes full_key_take(struct reader *from, struct buffer *spare);

#endif
