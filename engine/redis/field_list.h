/* field_list: the fields of the hash, set or sorted set that an update works on.
 *
 *     blocks of the stored value    [ 0..15 ][ 16..31 ][ 32..47 ][ 48..50 ]
 *     after HGET                                decoded  decoded
 *     after HSET                      decoded   decoded  decoded   decoded
 *
 * A read decodes only the blocks that it visits, if the value has an index (collection.h). The list
 * stays open from one command of an update to the next, so a transaction decodes it once.
 *
 *     field_list_open(&fields, VALUE_HASH, stored);
 *     const struct collection_field *price = field_list_find(&fields, name);
 *     collection_put(field_list_all(&fields), field);
 */
#ifndef DUNLIN_REDIS_FIELD_LIST_H
#define DUNLIN_REDIS_FIELD_LIST_H

#include "engine/base/arena.h"
#include "engine/base/id_map.h"
#include "engine/data/object/collection.h"

/* Begins as the zero value. */
struct field_list {
    struct collection collection; /* Only the items of decoded blocks are valid. */
    struct collection_index index;
    uint32_t blocks_left; /* that are not decoded */
    bool is_decoded[COLLECTION_FIELDS_MAX / COLLECTION_BLOCK_FIELDS];
    uint64_t visits; /* of fields, for the meter of steps, which resets it */
    /* Of a sorted set, which is not in the order of its names: see sorted_set.c. */
    struct id_map names;
    struct arena mapped; /* has what `names` leads to */
    uint32_t searches;
};

void field_list_deinit(struct field_list *fields);
void field_list_forget_names(struct field_list *fields);
/* The fields borrow from `stored`. No bytes are no fields. */
void field_list_open(struct field_list *fields, enum value_type type, struct bytes stored);

static inline uint32_t field_list_count(const struct field_list *fields) {
    return fields->collection.count;
}
const struct collection_field *field_list_at(struct field_list *fields, uint32_t position);
/* Not for a sorted set. Null when there is none. */
const struct collection_field *field_list_find(struct field_list *fields, struct bytes name);
/* Decodes all fields. The caller may change them. */
struct collection *field_list_all(struct field_list *fields);

#endif
