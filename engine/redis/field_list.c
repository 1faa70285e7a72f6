#include "engine/redis/field_list.h"

#include "engine/base/min_max.h"

void field_list_deinit(struct field_list *fields) {
    LIST_DEINIT(&fields->collection);
    id_map_deinit(&fields->names);
    arena_deinit(&fields->mapped);
}

void field_list_forget_names(struct field_list *fields) {
    id_map_deinit(&fields->names);
    arena_clear(&fields->mapped);
}

void field_list_open(struct field_list *fields, enum value_type type, struct bytes stored) {
    struct collection *collection = &fields->collection;
    field_list_forget_names(fields);
    fields->searches = 0;
    fields->index = collection_index_of(stored);
    fields->blocks_left = collection_blocks(fields->index.count);
    if (fields->blocks_left == 0) {
        collection_decode(collection, type, stored);
        fields->visits += collection->count;
        return;
    }
    while (collection->capacity < fields->index.count)
        collection->items =
            list_grow(collection->items, sizeof *collection->items, &collection->capacity);
    collection->type = type;
    collection->count = fields->index.count;
    memset(fields->is_decoded, 0, fields->blocks_left * sizeof *fields->is_decoded);
}

static void need_block(struct field_list *fields, uint32_t block) {
    if (fields->blocks_left == 0 || fields->is_decoded[block])
        return;
    collection_decode_block(&fields->collection, &fields->index, block);
    fields->is_decoded[block] = true;
    fields->blocks_left--;
    fields->visits += COLLECTION_BLOCK_FIELDS;
}

const struct collection_field *field_list_at(struct field_list *fields, uint32_t position) {
    CHECK(position < fields->collection.count);
    need_block(fields, position / COLLECTION_BLOCK_FIELDS);
    fields->visits++;
    return &fields->collection.items[position];
}

const struct collection_field *field_list_find(struct field_list *fields, struct bytes name) {
    CHECK(fields->collection.type != VALUE_ZSET);
    if (fields->blocks_left == 0)
        return collection_find(&fields->collection, name);
    uint32_t block = collection_block_of(&fields->index, name);
    uint32_t first = block * COLLECTION_BLOCK_FIELDS;
    need_block(fields, block);
    struct collection part = {
        .items = &fields->collection.items[first],
        .count = min_u32(fields->collection.count - first, COLLECTION_BLOCK_FIELDS)};
    return collection_find(&part, name);
}

struct collection *field_list_all(struct field_list *fields) {
    for (uint32_t block = 0; fields->blocks_left > 0; block++)
        need_block(fields, block);
    return &fields->collection;
}
