/* config_hints: what to write in place of a key that a mapping does not have.
 *
 *     log_spars   ->   did you mean log_spares?
 */
#ifndef DUNLIN_CONFIG_HINTS_H
#define DUNLIN_CONFIG_HINTS_H

#include "engine/base/bytes.h"

#include <cyaml/cyaml.h>

/* Levenshtein's distance from a lower-case word, ignoring case. */
size_t config_count_edits(const char *known, const char *written);
void config_hint_at_keys(const cyaml_schema_field_t *fields, const char *written,
                         struct buffer *to);

#endif
