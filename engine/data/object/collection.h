/* collection: a hash, a set or a sorted set, as the value of one sibling.
 *
 *     type u8, [index,] then for each field in byte order: name bytes [, value bytes  in a hash]
 *     index: count u16, then where each block of 16 fields begins among the fields, as u32
 *
 * A large one has an index, so that a read need not decode it whole. Its type then has the flag
 * VALUE_HAS_INDEX, which needs cluster version 14.
 *
 * A set is a hash without values. A sorted set is one whose values are scores, and is ordered by
 * those first (engine/redis/sorted_set.h). Each change rewrites the whole value, and consensus
 * orders the changes. So nothing is ever merged, and to replication a collection is a value like
 * any other.
 *
 *     struct collection cart = {0};
 *     collection_decode(&cart, VALUE_HASH, stored);
 *     collection_put(&cart, (struct collection_field){name, value});
 *     collection_encode(&cart, &buffer);
 *     LIST_DEINIT(&cart);
 */
#ifndef DUNLIN_DATA_COLLECTION_H
#define DUNLIN_DATA_COLLECTION_H

#include "engine/base/list.h"
#include "engine/data/object/object.h"

enum {
    COLLECTION_FIELDS_MAX = 4096,
    COLLECTION_BLOCK_FIELDS = 16,
    COLLECTION_INDEXED_FIELDS_MIN = 64, /* Fewer are decoded about as quickly as an index. */
};

/* Both are borrowed. */
struct collection_field {
    struct bytes name, value;
};

/* A list (list.h). */
struct collection {
    enum value_type type;
    struct collection_field *items;
    uint32_t count, capacity;
};

/* The parts of an encoded collection, which they borrow from. */
struct collection_index {
    uint32_t count; /* of fields; 0: it has no index */
    struct bytes offsets, fields;
};

static inline uint32_t collection_blocks(uint32_t count) {
    return (count + COLLECTION_BLOCK_FIELDS - 1) / COLLECTION_BLOCK_FIELDS;
}

static inline bool collection_has_values(const struct collection *collection) {
    return collection->type != VALUE_SET;
}

/* As TYPE says it. */
const char *value_type_name(enum value_type type);
/* Ignores case. VALUE_TYPES for any other name. */
enum value_type value_type_named(struct bytes name);

/* Replaces what the collection holds. No bytes are no fields. Malformed ones end the list. */
void collection_decode(struct collection *collection, enum value_type type, struct bytes encoded);
void collection_encode(const struct collection *collection, struct buffer *to);
/* The same with an index. There must be at least one field. */
void collection_encode_indexed(const struct collection *collection, struct buffer *to);

struct collection_index collection_index_of(struct bytes encoded);
/* Sets the block's items in a collection that has the index's count. Malformed ones are empty. */
void collection_decode_block(struct collection *collection, const struct collection_index *index,
                             uint32_t block);
/* The only block that can have this name, if the fields are sorted by name. */
uint32_t collection_block_of(const struct collection_index *index, struct bytes name);

void collection_insert(struct collection *collection, uint32_t index,
                       struct collection_field field);
/* Removes one or more fields from this index on. */
void collection_cut(struct collection *collection, uint32_t index, uint32_t count);

/* The next three need fields that are sorted by name. Null when there is none. */
const struct collection_field *collection_find(const struct collection *collection,
                                               struct bytes name);
/* Adds the field or replaces its value. True when it is new. */
bool collection_put(struct collection *collection, struct collection_field field);
/* Returns true if the field existed. */
bool collection_remove(struct collection *collection, struct bytes name);

/* The blind sibling with this dot has an encoded collection as its value. */
void collection_mark(struct object *object, struct dot dot);

#endif
