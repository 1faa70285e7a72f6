/* config_aliases: other spellings that can mean only one thing, and are therefore accepted.
 *
 *     {node: n1, datacenter: east, rate: 20/s}   ->   {nodes: n1, datacentre: east, rate: 20}
 *
 * The clean form (config_clean.h) has only the usual spellings, so no other code knows these.
 */
#ifndef DUNLIN_CONFIG_ALIASES_H
#define DUNLIN_CONFIG_ALIASES_H

#include "engine/base/bytes.h"

#include <cyaml/cyaml.h>

/* Null when the key, or the word as a value of that key, has no other spelling. */
const char *config_alias_of_key(const char *key);
const char *config_alias_of_word(const char *key, const char *word);

/* The field with this key, or else with this alias. Null when there is none. */
const cyaml_schema_field_t *config_field_named(const cyaml_schema_field_t *fields,
                                               const char *written);
/* The value of this key in its usual spelling. */
struct bytes config_usual_value(const char *key, const char *written);

#endif
