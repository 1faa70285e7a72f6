/* scenario_file: a scenario as it is written, before it is made sense of.
 *
 * The structs mirror the keys of the YAML file one to one; durations, sizes, ranges, chances and
 * sets of nodes are still texts. A null pointer means that the key was left out.
 */
#ifndef DUNLIN_HARNESS_SCENARIO_FILE_H
#define DUNLIN_HARNESS_SCENARIO_FILE_H

#include "engine/node/node.h"
#include "harness/scenario/scenario_keys.h"
#include "harness/tables/actions.h"
#include "harness/tables/oracles.h"
#include "server/yaml/config_problem.h"

/* "checked", "measured" or "off". */
struct oracle_texts {
#define ORACLE_TEXT(enumerator, name, mode) char *name;
    ORACLES(ORACLE_TEXT)
#undef ORACLE_TEXT
};

#define KEY_MEMBER(S, kind, ...) KEY_MEMBER_##kind(__VA_ARGS__);
#define KEY_MEMBER_TEXT(key, form) char *key
#define KEY_MEMBER_WORD KEY_MEMBER_TEXT
#define KEY_MEMBER_TEXT_AS(key, member, flags, form) char *member
#define KEY_MEMBER_NUMBER(key) uint32_t *key
#define KEY_MEMBER_SIGNED(key) int32_t *key
#define KEY_MEMBER_SWITCH(key) bool *key
#define KEY_MEMBER_PART(key, mapping) struct mapping *key
#define KEY_MEMBER_TEXTS(key, form)                                                                \
    char **key;                                                                                    \
    uint32_t key##_count
#define KEY_MEMBER_WORDS KEY_MEMBER_TEXTS
#define KEY_MEMBER_NUMBERS(key, most) uint32_t *key, key##_count
#define KEY_MEMBER_LIST(key, mapping, most)                                                        \
    struct mapping *key;                                                                           \
    uint32_t key##_count
#define KEY_MEMBER_SETTINGS(key) struct key##_texts key
#define KEY_MEMBER_TABLE(member, ...) member

struct distribution_file {
    PART_KEYS(KEY_MEMBER, distribution_file)
    KEY_MEMBER_LIST(parts, distribution_file, LIST_MAX);
};

#define MAPPING_STRUCT(S, KEYS)                                                                    \
    struct S {                                                                                     \
        KEYS(KEY_MEMBER, S)                                                                        \
    };
SCENARIO_MAPPINGS(MAPPING_STRUCT)

/* Null on failure: the problem says why. */
struct scenario_file *scenario_file_load(struct bytes text, struct config_problem *problem);
/* The same file in the clean form of config_clean.h; false when it has a problem. */
bool scenario_file_clean(struct bytes text, struct buffer *clean);
void scenario_file_free(struct scenario_file *file);

/* The keys that there are, as libcyaml has them. */
struct cyaml_schema_field;
const struct cyaml_schema_field *scenario_file_fields(void);

struct key_form {
    const char *key; /* null: the keys that the mapping takes from another table */
    enum text_form form;
    const char *const *words; /* in place of the form */
};

/* Of a text, or of a list of texts, in the mapping with these fields.  */
const struct key_form *scenario_file_form(const struct cyaml_schema_field *fields, const char *key);

#endif
