#include "server/tools/collection_json.h"

static void set_parts(json_t *object, const char *name, const struct collection *collection,
                      bool takes_names) {
    const struct bytes *parts[COLLECTION_FIELDS_MAX];
    CHECK(collection->count <= COLLECTION_FIELDS_MAX);
    for (uint32_t i = 0; i < collection->count; i++)
        parts[i] = takes_names ? &collection->items[i].name : &collection->items[i].value;
    json_set_values(object, name, parts, collection->count);
}

json_t *json_set_collection(json_t *object, const struct collection *collection) {
    json_set(object, "type", json_of_text(value_type_name(collection->type)));
    if (collection->type == VALUE_HASH)
        set_parts(object, "fields", collection, true);
    set_parts(object, "values", collection, collection->type != VALUE_HASH);
    if (collection->type == VALUE_ZSET)
        set_parts(object, "scores", collection, false);
    return object;
}
