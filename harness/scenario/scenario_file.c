#include "harness/scenario/scenario_file.h"

#include "harness/scenario/scenario.h"
#include "harness/scenario/scenario_words.h"
#include "server/yaml/config_clean.h"
#include "server/yaml/config_reader.h"

enum { LIST_MAX = 1024, OPERATIONS_MAX = 1000000 };

/* --- the rows as fields of libcyaml ----------------------------------------------------------- */

#define OPTIONAL (CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL)
#define FIELD(S, kind, ...) FIELD_##kind(S, __VA_ARGS__)
#define FIELD_TEXT(S, key, form) CONFIG_TEXT(S, key),
#define FIELD_WORD FIELD_TEXT
#define FIELD_TEXT_AS(S, key, member, flags, form)                                                 \
    CYAML_FIELD_STRING_PTR(#key, OPTIONAL | (flags), struct S, member, 0, CONFIG_TEXT_MAX),
#define FIELD_NUMBER(S, key) CYAML_FIELD_UINT_PTR(#key, OPTIONAL, struct S, key),
#define FIELD_SIGNED(S, key) CYAML_FIELD_INT_PTR(#key, OPTIONAL, struct S, key),
#define FIELD_SWITCH(S, key) CYAML_FIELD_BOOL_PTR(#key, OPTIONAL, struct S, key),
#define FIELD_PART(S, key, mapping)                                                                \
    CYAML_FIELD_MAPPING_PTR(#key, OPTIONAL, struct S, key, FIELDS_##mapping),
#define SEQUENCE(S, key, entry, most)                                                              \
    CYAML_FIELD_SEQUENCE(#key, OPTIONAL, struct S, key, &(entry), 0, most),
#define ENTRY(S, fields)                                                                           \
    ((const cyaml_schema_value_t){CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct S, fields)})
#define FIELD_TEXTS(S, key, form) SEQUENCE(S, key, TEXT_ENTRY, LIST_MAX)
#define FIELD_WORDS FIELD_TEXTS
#define FIELD_NUMBERS(S, key, most) SEQUENCE(S, key, NUMBER_ENTRY, most)
#define FIELD_LIST(S, key, mapping, most) SEQUENCE(S, key, ENTRY(mapping, FIELDS_##mapping), most)
#define FIELD_SETTINGS(S, key)                                                                     \
    CYAML_FIELD_MAPPING(#key, CYAML_FLAG_OPTIONAL, struct S, key, FIELDS_##key),
#define FIELD_TABLE(S, member, ROWS, ROW_FIELD, form) ROWS(ROW_FIELD)

#define CLUSTER_FIELD(group, key, ...) CONFIG_TEXT_AT(cluster_file, #key, group.key),
#define MIX_FIELD(action, word, ...) CONFIG_TEXT_AT(mix_file, #word, weights[ACTION_##action]),
#define KEY_FIELD(action, word, ...) CONFIG_TEXT_AT(operation_file, #word, keys[ACTION_##action]),
#define ORACLE_FIELD(enumerator, name, mode) CONFIG_TEXT_AT(expect_file, #name, oracles.name),

static const cyaml_schema_value_t TEXT_ENTRY = {
    CYAML_VALUE_STRING(CYAML_FLAG_POINTER, char, 0, CONFIG_TEXT_MAX)};
static const cyaml_schema_value_t NUMBER_ENTRY = {CYAML_VALUE_UINT(CYAML_FLAG_DEFAULT, uint32_t)};

#define FIELDS(name, ...)                                                                          \
    static const cyaml_schema_field_t FIELDS_##name[] = {__VA_ARGS__ CYAML_FIELD_END};
#define MAPPING_FIELDS(S, KEYS) FIELDS(S, KEYS(FIELD, S))

FIELDS(keyspace_texts, KEYSPACE_SETTINGS(CONFIG_SETTING))
FIELDS(store, STORE_SETTINGS(CONFIG_SETTING))
FIELDS(limits, LIMITS_SETTINGS(CONFIG_SETTING))
FIELDS(part, PART_KEYS(FIELD, distribution_file))
FIELDS(distribution_file,
       DISTRIBUTION_KEYS(FIELD, distribution_file)
           SEQUENCE(distribution_file, parts, ENTRY(distribution_file, FIELDS_part), LIST_MAX))
SCENARIO_MAPPINGS(MAPPING_FIELDS)

/* --- the rows as forms ------------------------------------------------------------------------ */

#define FORM(S, kind, ...) FORM_##kind(S, __VA_ARGS__)
#define FORM_TEXT(S, key, form) {FIELDS_##S, {#key, form, NULL}},
#define FORM_TEXTS FORM_TEXT
#define FORM_TEXT_AS(S, key, member, flags, form) FORM_TEXT(S, key, form)
#define FORM_WORD(S, key, words) {FIELDS_##S, {#key, ANY_TEXT, words}},
#define FORM_WORDS FORM_WORD
#define FORM_TABLE(S, member, ROWS, ROW_FIELD, form) {FIELDS_##S, {NULL, form, NULL}},
#define FORM_NUMBER(...)
#define FORM_NUMBERS(...)
#define FORM_SIGNED(...)
#define FORM_SWITCH(...)
#define FORM_PART(...)
#define FORM_LIST(...)
#define FORM_SETTINGS(...)
#define MAPPING_FORMS(S, KEYS) KEYS(FORM, S)

static const struct {
    const cyaml_schema_field_t *fields;
    struct key_form of;
} FORMS[] = {PART_KEYS(FORM, part) DISTRIBUTION_KEYS(FORM, distribution_file)
                 SCENARIO_MAPPINGS(MAPPING_FORMS)};

const struct key_form *scenario_file_form(const cyaml_schema_field_t *fields, const char *key) {
    const struct key_form *found = NULL;
    for (size_t i = 0; i < sizeof FORMS / sizeof FORMS[0]; i++) {
        const struct key_form *form = &FORMS[i].of;
        if (FORMS[i].fields == fields &&
            (form->key == NULL ? found == NULL : strcmp(form->key, key) == 0))
            found = form;
    }
    return found;
}

/* --- files ------------------------------------------------------------------------------------ */

static const cyaml_schema_value_t FILE_SCHEMA = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct scenario_file, FIELDS_scenario_file)};

struct scenario_file *scenario_file_load(struct bytes text, struct config_problem *problem) {
    return config_read(text, &FILE_SCHEMA, problem);
}

bool scenario_file_clean(struct bytes text, struct buffer *clean) {
    struct config_problem unused = {0};
    return config_clean(text, &FILE_SCHEMA, CONFIG_KEEP_MAPPINGS, clean, &unused);
}

void scenario_file_free(struct scenario_file *file) {
    config_free(file, &FILE_SCHEMA);
}

const struct cyaml_schema_field *scenario_file_fields(void) {
    return FIELDS_scenario_file;
}
