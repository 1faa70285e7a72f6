/* collection_json: a collection in the JSON of `dunlin get` and `dunlin store dump`.
 *
 *     {"type":"hash","fields":["milk"],"values":["2"]}        {"type":"set","values":["milk"]}
 *     {"type":"zset","values":["ada"],"scores":["-inf"]}      JSON has no infinite numbers
 */
#ifndef DUNLIN_SERVER_COLLECTION_JSON_H
#define DUNLIN_SERVER_COLLECTION_JSON_H

#include "engine/data/object/collection.h"
#include "server/text/json_values.h"

/* Returns the object. */
json_t *json_set_collection(json_t *object, const struct collection *collection);

#endif
