/* config_reader: reads what people write in YAML into structs, by a schema of libcyaml: a node's
 * configuration, and scenarios.
 *
 *     static const cyaml_schema_field_t STORE[] = {STORE_SETTINGS(CONFIG_SETTING) CYAML_FIELD_END};
 *
 *     struct config_problem problem = {0};
 *     struct config_file *file = config_read(text, &SCHEMA, &problem);  // or null
 *     config_free(file, &SCHEMA);
 */
#ifndef DUNLIN_CONFIG_READER_H
#define DUNLIN_CONFIG_READER_H

#include "engine/base/setting.h"
#include "server/yaml/config_clean.h"

#include <cyaml/cyaml.h>

enum { CONFIG_TEXT_MAX = 4096 };

/* Fields that may be left out: their pointers are null then. */
#define CONFIG_TEXT_AT(structure, key, member)                                                     \
    CYAML_FIELD_STRING_PTR(key, CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL, struct structure,        \
                           member, 0, CONFIG_TEXT_MAX)
#define CONFIG_TEXT(structure, member) CONFIG_TEXT_AT(structure, #member, member)
/* One that may be left out, but not by a null. */
#define CONFIG_VITAL_TEXT(structure, key, member)                                                  \
    CYAML_FIELD_STRING_PTR(key, CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL | CONFIG_NOT_NULL,        \
                           struct structure, member, 0, CONFIG_TEXT_MAX)
/* The rows of a table of settings (engine/base/setting.h), in a mapping of their own. */
#define CONFIG_SETTING(group, key, ...) CONFIG_TEXT(group##_texts, key),

/* False when the file cannot be read, or is too large. `text` must be empty. */
MUST_USE bool config_read_text(const char *path, uint32_t mebibytes_max, struct buffer *text,
                               struct config_problem *problem);
/* As config_clean.h says. A schema may have texts, integers, booleans, lists and mappings. */
void *config_read(struct bytes text, const cyaml_schema_value_t *schema,
                  struct config_problem *problem);
void config_free(void *file, const cyaml_schema_value_t *schema);

#endif
