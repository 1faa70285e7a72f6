/* collection_json: a hash or a set in the JSON of `dunlin get` and `dunlin store dump`.
 *
 *     {"type":"hash","fields":["milk"],"values":["2"]}        {"type":"set","values":["milk"]}
 */
#ifndef DUNLIN_SERVER_COLLECTION_JSON_H
#define DUNLIN_SERVER_COLLECTION_JSON_H

#include "engine/data/collection.h"
#include "server/text/json_values.h"

/* Returns the object. */
json_t *json_set_collection(json_t *object, const struct collection *collection);

#endif
