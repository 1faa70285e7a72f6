#include "harness/scenario/scenario_schema.h"

#include "engine/base/list.h"
#include "engine/base/text.h"
#include "harness/scenario/scenario.h"
#include "harness/scenario/scenario_file.h"
#include "harness/scenario/scenario_forms.h"
#include "server/text/quoting.h"
#include "server/yaml/config_clean.h"

#include <cyaml/cyaml.h>
#include <stdio.h>

enum { NAME_SIZE = 128 };

/* --- definitions ------------------------------------------------------------------------------ */

struct writer {
    struct buffer definitions;
    /* Some mappings stand in several places, and a cluster stands in itself. */
    LIST_OF(struct named_mapping {
        const cyaml_schema_field_t *fields;
        char name[NAME_SIZE];
    })
    mappings;
};

static void define_value(struct writer *writer, const char *mapping, const char *key,
                         const cyaml_schema_value_t *value, char name[NAME_SIZE]);

#define REFERENCE "{\"$ref\": \"#/definitions/%s\"}"

#define ALTERNATIVES                                                                               \
    "\"one_of\": {\"type\": \"array\", \"items\": {\"if\": " REFERENCE ", \"else\": " REFERENCE    \
    "}}, \"weights\": " REFERENCE

/* A value is as `plain` says, or a choice between such values. */
static void define(struct writer *writer, const char *name, const char *is_choice,
                   const struct buffer *plain) {
    append_format(
        &writer->definitions,
        ",\n\"%s\": {\"if\": {\"type\": \"object\"%s}, \"then\": {\"properties\": {" ALTERNATIVES
        ", \"between\": " REFERENCE "}, \"additionalProperties\": false, "
        "\"minProperties\": 1}, \"else\": {%.*s}}",
        name, is_choice, "left_out", name, "weights", "between", (int)plain->size,
        (const char *)plain->data);
}

/* Editors put what is merged (<<) into the mapping before they look at it, so the alternatives of a
 * choice may stand there beside other keys. */
static void define_mapping(struct writer *writer, const char *name,
                           const cyaml_schema_field_t *fields) {
    struct buffer plain = {0};
    append_format(&plain, ",\n\"%s\": {", name);
    if (config_lone_field(fields) != NULL)
        scenario_forms_append_lone_value(&plain);
    else
        text_append(&plain, "\"type\": \"object\"");
    append_format(&plain, ", \"properties\": {\"<<\": " REFERENCE ", " ALTERNATIVES, name,
                  "left_out", name, "weights");
    for (; fields->key != NULL; fields++) {
        char value[NAME_SIZE];
        define_value(writer, name, fields->key, &fields->value, value);
        append_format(&plain, ", \"%s\": " REFERENCE, fields->key, value);
    }
    text_append(&plain, "}, \"additionalProperties\": false}");
    buffer_append(&writer->definitions, buffer_bytes(&plain));
    buffer_deinit(&plain);
}

/* Gives the mapping the name that it was defined by first. */
static void name_mapping(struct writer *writer, const cyaml_schema_field_t *fields,
                         char name[NAME_SIZE]) {
    for (uint32_t i = 0; i < writer->mappings.count; i++) {
        if (writer->mappings.items[i].fields == fields) {
            memcpy(name, writer->mappings.items[i].name, NAME_SIZE);
            return;
        }
    }
    struct named_mapping *named = LIST_ADD(&writer->mappings);
    named->fields = fields;
    memcpy(named->name, name, NAME_SIZE);
    define_mapping(writer, name, fields);
}

/* An entry is one value, or a word that puts several in its place. */
static void define_item(struct writer *writer, const char *item, const char *entry) {
    append_format(
        &writer->definitions,
        ",\n\"%s\": {\"if\": " REFERENCE ", \"then\": {\"properties\": {\"some_of\": {\"type\": "
        "\"array\", \"items\": " REFERENCE "}, \"repeat\": " REFERENCE ", \"of\": " REFERENCE
        "}, \"additionalProperties\": false}, \"else\": {\"allOf\": [" REFERENCE ", " REFERENCE
        "]}}",
        item, "several", item, "between", item, entry,
        strcmp(entry, "faults.entry") == 0 ? "fault_kinds" : "anything");
}

static void define_list(struct writer *writer, const char *name, const char *item) {
    struct buffer plain = {0};
    append_format(&plain,
                  "\"if\": {\"type\": \"object\"}, \"then\": {\"allOf\": [" REFERENCE ", " REFERENCE
                  "]}, \"else\": {\"type\": \"array\", \"items\": " REFERENCE "}",
                  "several", item, item);
    define(writer, name, ", \"required\": [\"one_of\"]", &plain);
    buffer_deinit(&plain);
}

/* A mapping is called by its key, anything else by its mapping and key. */
static void define_value(struct writer *writer, const char *mapping, const char *key,
                         const cyaml_schema_value_t *value, char name[NAME_SIZE]) {
    struct buffer plain = {0};
    char entry[NAME_SIZE], item[NAME_SIZE];
    const struct setting_row *setting = scenario_forms_find_setting(mapping, key);
    snprintf(name, NAME_SIZE, "%s%s%s", value->type == CYAML_MAPPING ? "" : mapping,
             value->type == CYAML_MAPPING ? "" : ".", key);
    if (value->type == CYAML_MAPPING) {
        name_mapping(writer, value->mapping.fields, name);
        return;
    }
    if (value->type == CYAML_SEQUENCE) {
        char key_of_entry[NAME_SIZE];
        snprintf(key_of_entry, sizeof key_of_entry, "%s.entry", key);
        define_value(writer, mapping, key_of_entry, value->sequence.entry, entry);
        snprintf(item, sizeof item, "%s.item", name);
        define_item(writer, item, entry);
        define_list(writer, name, item);
        return;
    }
    bool may_list =
        value->type == CYAML_STRING && (config_takes_list(key) || strcmp(key, "groups.entry") == 0);
    text_append(&plain, may_list ? "\"anyOf\": [{" : "");
    if (setting != NULL)
        scenario_forms_append_setting(setting, &plain);
    else if (value->type == CYAML_STRING)
        scenario_forms_append_text(mapping, key, &plain);
    else if (value->type == CYAML_BOOL)
        scenario_forms_append_switch(&plain);
    else
        scenario_forms_append_integer(value->type == CYAML_INT, &plain);
    if (may_list)
        append_format(&plain, "}, {\"type\": \"array\", \"minItems\": 1}, " REFERENCE "]",
                      "several");
    bool may_map = setting != NULL && setting->besides != NULL && setting->besides[0] == '{';
    define(writer, name,
           may_map || may_list
               ? ", \"anyOf\": [{\"required\": [\"one_of\"]}, {\"required\": [\"between\"]}]"
               : "",
           &plain);
    buffer_deinit(&plain);
}

/* --- what kinds of faults have ---------------------------------------------------------------- */

static void append_fault_keys(struct buffer *to, enum fault_kind kind, enum fault_need least) {
    const cyaml_schema_field_t *fields = scenario_file_fields();
    while (strcmp(fields->key, "faults") != 0)
        fields++;
    const char *separator = "";
    for (fields = fields->value.sequence.entry->mapping.fields; fields->key != NULL; fields++) {
        if (fault_kind_need(kind, fields->key) < least)
            continue;
        append_format(to, "%s\"%s\"", separator, fields->key);
        separator = ", ";
    }
}

/* Only where all keys stand in the fault itself. */
#define IS_WHOLE "\"not\": {\"anyOf\": [{\"required\": [\"<<\"]}, {\"required\": [\"one_of\"]}]}"

static void append_fault_kinds(struct buffer *to) {
    text_append(to, "\"fault_kinds\": {\"allOf\": [{\"if\": {" IS_WHOLE "}, \"then\": "
                    "{\"required\": [\"kind\"], \"anyOf\": [{\"required\": [\"at\"]}, "
                    "{\"required\": [\"when\"]}]}}");
    for (int i = 0; i < FAULT_KINDS; i++) {
        append_format(to,
                      ",\n{\"if\": {\"properties\": {\"kind\": {\"const\": \"%s\"}}, \"required\": "
                      "[\"kind\"], " IS_WHOLE "}, \"then\": {\"required\": [",
                      fault_kind_name((enum fault_kind)i));
        append_fault_keys(to, (enum fault_kind)i, FAULT_NEEDS);
        text_append(to, "], \"propertyNames\": {\"enum\": [");
        append_fault_keys(to, (enum fault_kind)i, FAULT_MAY_HAVE);
        text_append(to, "]}}}");
    }
    text_append(to, "]}");
}

void scenario_schema_append(struct buffer *to) {
    static const char HEAD[] =
        "{\"$schema\": \"http://json-schema.org/draft-07/schema#\",\n"
        "\"title\": \"A scenario of dunlin-sim\",\n"
        "\"allOf\": [{\"$ref\": \"#/definitions/scenario\"}], \"required\": [\"name\"],\n"
        "\"definitions\": {\n"
        "\"between\": {\"type\": [\"string\", \"integer\"]},\n"
        "\"weights\": {\"type\": \"array\", \"items\": {\"type\": [\"number\", \"string\"], "
        "\"exclusiveMinimum\": 0}},\n"
        "\"anything\": true,\n"
        "\"left_out\": {\"anyOf\": [{\"type\": \"null\"}, {\"$ref\": "
        "\"#/definitions/several\"}]},\n"
        "\"several\": {\"type\": \"object\", \"anyOf\": [{\"required\": [\"some_of\"]}, "
        "{\"required\": [\"repeat\", \"of\"]}]},\n";
    struct writer writer = {0};
    char name[NAME_SIZE] = "scenario";
    name_mapping(&writer, scenario_file_fields(), name);
    text_append(to, HEAD);
    append_fault_kinds(to);
    buffer_append(to, buffer_bytes(&writer.definitions));
    text_append(to, "\n}}\n");
    buffer_deinit(&writer.definitions);
    LIST_DEINIT(&writer.mappings);
}
