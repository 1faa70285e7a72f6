/* config_clean: checks a file against its schema, and writes it again in one clean form.
 *
 *     keys: 1_000                   {"keys": 1000,
 *     failover: False        ->      "failover": false,
 *     nodes: [n1, n2]                "nodes": "n1 n2"}
 *     mix:   # none yet
 *
 * libcyaml fills the structs from the clean form only. By itself libcyaml would take "15k" for 15,
 * and knows one shape for each key. docs/simulation/scenarios.md lists the rules.
 */
#ifndef DUNLIN_CONFIG_CLEAN_H
#define DUNLIN_CONFIG_CLEAN_H

#include "server/yaml/config_problem.h"

#include <cyaml/cyaml.h>

/* A flag for an optional key whose default could do harm. Null there, or a list or a mapping
 * without entries, more often comes from a template that lacked a value or from a commented line
 * than from a wish for the default, so it is refused. libcyaml ignores this flag on such keys. */
#define CONFIG_NOT_NULL CYAML_FLAG_STRICT

/* A flag for a text: a single value in place of the whole mapping is the value of this key.
 * `latency: 40ms` means `latency: {low: 40ms}`. libcyaml ignores this flag on texts too. */
#define CONFIG_STANDS_ALONE CYAML_FLAG_CASE_SENSITIVE
/* Returns the field with CONFIG_STANDS_ALONE, or null if the mapping has none. */
const cyaml_schema_field_t *config_lone_field(const cyaml_schema_field_t *fields);

/* What becomes of `n: {east: 3, west: 2}`: libcyaml needs the text "east: 3, west: 2". */
enum config_mappings { CONFIG_FOLD_MAPPINGS, CONFIG_KEEP_MAPPINGS };

MUST_USE bool config_clean(struct bytes text, const cyaml_schema_value_t *schema,
                           enum config_mappings mappings, struct buffer *clean,
                           struct config_problem *problem);
/* Whether the text under this key is several words, which may also be written as a list. */
bool config_takes_list(const char *key);

#endif
