#include "harness/scenario/scenario_schema.h"

#include "engine/base/list.h"
#include "engine/base/text.h"
#include "harness/scenario/scenario.h"
#include "harness/scenario/scenario_file.h"
#include "harness/scenario/scenario_forms.h"
#include "server/text/quoting.h"
#include "server/yaml/config_aliases.h"
#include "server/yaml/config_clean.h"

#include <cyaml/cyaml.h>
#include <stdio.h>

enum { NAME_SIZE = 128 };

/* --- definitions ------------------------------------------------------------------------------ */

struct writer {
    json_t *definitions;
    /* Some mappings stand in several places, and a cluster stands in itself. */
    LIST_OF(struct named_mapping {
        const cyaml_schema_field_t *fields;
        char name[NAME_SIZE];
    })
    mappings;
};

static void define_value(struct writer *writer, const char *mapping, const char *key,
                         const struct key_form *form, const cyaml_schema_value_t *value,
                         char name[NAME_SIZE]);

static json_t *reference(const char *name) {
    return JSON_OBJECT_OF({"$ref", json_sprintf("#/definitions/%s", name)});
}

static json_t *array_of(json_t *items) {
    return JSON_OBJECT_OF({"type", json_string("array")}, {"items", items});
}

/* These properties, and no others. */
static json_t *only(json_t *schema, json_t *properties) {
    return json_extend(
        schema, JSON_FIELDS({"properties", properties}, {"additionalProperties", json_false()}));
}

static json_t *any_object(void) {
    return JSON_OBJECT_OF({"type", json_string("object")});
}

static json_t *branch(json_t *condition, json_t *then, json_t *otherwise) {
    return JSON_OBJECT_OF({"if", condition}, {"then", then}, {"else", otherwise});
}

static json_t *both(const char *first, const char *second) {
    return json_pack("{s:[o o]}", "allOf", reference(first), reference(second));
}

static json_t *add_alternatives(json_t *properties, const char *name) {
    json_t *item = JSON_OBJECT_OF({"if", reference("left_out")}, {"else", reference(name)});
    return json_extend(properties,
                       JSON_FIELDS({"one_of", array_of(item)}, {"weights", reference("weights")}));
}

/* A value is as `plain` says, or a choice between such values. */
static void define(struct writer *writer, const char *name, json_t *is_choice, json_t *plain) {
    json_t *properties = add_alternatives(json_object(), name);
    json_set(properties, "between", reference("between"));
    json_t *choice = only(json_object(), properties);
    json_set(choice, "minProperties", json_integer(1));
    json_set(writer->definitions, name, branch(is_choice, choice, plain));
}

/* As patterns, so that editors accept them and do not offer them. */
static void add_aliases(json_t *mapping, const cyaml_schema_field_t *fields, json_t *properties) {
    for (const cyaml_schema_field_t *field = fields; field->key != NULL; field++) {
        const char *alias = config_alias_of_key(field->key);
        char pattern[NAME_SIZE];
        if (alias == NULL || config_field_named(fields, alias) != field)
            continue;
        snprintf(pattern, sizeof pattern, "^%s$", alias);
        if (json_object_get(mapping, "dependencies") == NULL)
            json_extend(mapping, JSON_FIELDS({"patternProperties", json_object()},
                                             {"dependencies", json_object()}));
        json_set(json_object_get(mapping, "patternProperties"), pattern,
                 json_incref(json_object_get(properties, field->key)));
        json_set(json_object_get(mapping, "dependencies"), alias,
                 json_pack("{s:{s:[s]}}", "not", "required", field->key));
    }
}

/* Editors put what is merged (<<) into the mapping before they look at it, so the alternatives of a
 * choice may stand there beside other keys. */
static void define_mapping(struct writer *writer, const char *name,
                           const cyaml_schema_field_t *fields) {
    json_t *mapping =
        config_lone_field(fields) != NULL ? scenario_forms_lone_value() : any_object();
    json_t *properties = add_alternatives(JSON_OBJECT_OF({"<<", reference(name)}), name);
    for (const cyaml_schema_field_t *field = fields; field->key != NULL; field++) {
        char value[NAME_SIZE];
        define_value(writer, name, field->key, scenario_file_form(fields, field->key),
                     &field->value, value);
        json_set(properties, field->key, reference(value));
    }
    add_aliases(mapping, fields, properties);
    json_set(writer->definitions, name, only(mapping, properties));
}

/* Gives the mapping the name that it was defined by first. If another one has its key, the name
 * begins with that of the mapping around it. */
static void name_mapping(struct writer *writer, const cyaml_schema_field_t *fields,
                         const char *outer, const char *key, char name[NAME_SIZE]) {
    for (uint32_t i = 0; i < writer->mappings.count; i++) {
        if (writer->mappings.items[i].fields == fields) {
            memcpy(name, writer->mappings.items[i].name, NAME_SIZE);
            return;
        }
    }
    if (json_object_get(writer->definitions, name) != NULL)
        snprintf(name, NAME_SIZE, "%s.%s", outer, key);
    struct named_mapping *named = LIST_ADD(&writer->mappings);
    named->fields = fields;
    memcpy(named->name, name, NAME_SIZE);
    define_mapping(writer, name, fields);
}

/* An entry is one value, or a word that puts several in its place. */
static void define_item(struct writer *writer, const char *item, const char *entry) {
    json_t *several = JSON_OBJECT_OF({"some_of", array_of(reference(item))},
                                     {"repeat", reference("between")}, {"of", reference(item)});
    json_t *one = both(entry, strcmp(entry, "faults.entry") == 0 ? "fault_kinds" : "anything");
    json_set(writer->definitions, item,
             branch(reference("several"), only(json_object(), several), one));
}

static void define_list(struct writer *writer, const char *name, const char *item) {
    define(writer, name, json_pack("{s:s s:[s]}", "type", "object", "required", "one_of"),
           branch(any_object(), both("several", item), array_of(reference(item))));
}

/* A mapping is called by its key, anything else by its mapping and key. */
static void define_value(struct writer *writer, const char *mapping, const char *key,
                         const struct key_form *form, const cyaml_schema_value_t *value,
                         char name[NAME_SIZE]) {
    char entry[NAME_SIZE], item[NAME_SIZE];
    const struct setting_row *setting = scenario_forms_find_setting(mapping, key);
    snprintf(name, NAME_SIZE, "%s%s%s", value->type == CYAML_MAPPING ? "" : mapping,
             value->type == CYAML_MAPPING ? "" : ".", key);
    if (value->type == CYAML_MAPPING) {
        name_mapping(writer, value->mapping.fields, mapping, key, name);
        return;
    }
    if (value->type == CYAML_SEQUENCE) {
        char key_of_entry[NAME_SIZE];
        snprintf(key_of_entry, sizeof key_of_entry, "%s.entry", key);
        define_value(writer, mapping, key_of_entry, form, value->sequence.entry, entry);
        snprintf(item, sizeof item, "%s.item", name);
        define_item(writer, item, entry);
        define_list(writer, name, item);
        return;
    }
    bool may_list =
        value->type == CYAML_STRING && (config_takes_list(key) || strcmp(key, "groups.entry") == 0);
    json_t *plain = setting != NULL               ? scenario_forms_setting(setting)
                    : value->type == CYAML_STRING ? scenario_forms_text(form, key)
                    : value->type == CYAML_BOOL   ? scenario_forms_switch()
                                                : scenario_forms_integer(value->type == CYAML_INT);
    if (may_list)
        plain = json_pack("{s:[o {s:s s:i} o]}", "anyOf", plain, "type", "array", "minItems", 1,
                          reference("several"));
    bool may_map = setting != NULL && setting->besides != NULL && setting->besides[0] == '{';
    define(writer, name, may_map || may_list ? scenario_forms_choice() : any_object(), plain);
}

/* --- what kinds of faults have ---------------------------------------------------------------- */

static json_t *having_either(const char *key, const char *other) {
    return json_pack("[{s:[s]} {s:[s]}]", "required", key, "required", other);
}

static json_t *having(const char *key) {
    const char *alias = config_alias_of_key(key);
    return alias != NULL ? JSON_OBJECT_OF({"anyOf", having_either(key, alias)})
                         : json_pack("{s:[s]}", "required", key);
}

static json_t *fault_keys(enum fault_kind kind) {
    const cyaml_schema_field_t *fields = config_field_named(scenario_file_fields(), "faults");
    json_t *needed = json_array(), *allowed = json_array();
    for (fields = fields->value.sequence.entry->mapping.fields; fields->key != NULL; fields++) {
        enum fault_need need = fault_kind_need(kind, fields->key);
        const char *alias = config_alias_of_key(fields->key);
        if (need == FAULT_HAS_NO)
            continue;
        json_add(allowed, json_string(fields->key));
        if (alias != NULL)
            json_add(allowed, json_string(alias));
        if (need == FAULT_NEEDS)
            json_add(needed, having(fields->key));
    }
    return json_pack("{s:o s:{s:o}}", "allOf", needed, "propertyNames", "enum", allowed);
}

static json_t *being_of_kind(enum fault_kind kind) {
    const char *name = fault_kind_name(kind);
    json_t *words = json_pack("{s:[s s*]}", "enum", name, config_alias_of_word("kind", name));
    json_t *keys = json_pack("{s:O s:o}", "kind", words, config_alias_of_key("kind"), words);
    return json_extend(having("kind"), JSON_FIELDS({"properties", keys}));
}

/* It holds only where all keys stand in the fault itself. */
static json_t *fault_rule(json_t *condition, json_t *then) {
    json_set(condition, "not", JSON_OBJECT_OF({"anyOf", having_either("<<", "one_of")}));
    return JSON_OBJECT_OF({"if", condition}, {"then", then});
}

static json_t *fault_kinds(void) {
    json_t *rules = json_array();
    json_add(rules, fault_rule(json_object(), json_pack("{s:[o] s:o}", "allOf", having("kind"),
                                                        "anyOf", having_either("at", "when"))));
    for (enum fault_kind kind = 0; kind < FAULT_KINDS; kind++)
        json_add(rules, fault_rule(being_of_kind(kind), fault_keys(kind)));
    return JSON_OBJECT_OF({"allOf", rules});
}

/* --- the whole -------------------------------------------------------------------------------- */

static json_t *common_definitions(void) {
    json_t *weight = json_pack("{s:[s s] s:i}", "type", "number", "string", "exclusiveMinimum", 0);
    json_t *several = json_pack("{s:s s:[{s:[s]} {s:[s s]}]}", "type", "object", "anyOf",
                                "required", "some_of", "required", "repeat", "of");
    return JSON_OBJECT_OF(
        {"between", json_pack("{s:[s s]}", "type", "string", "integer")},
        {"weights", array_of(weight)}, {"anything", json_true()},
        {"left_out", json_pack("{s:[{s:s} o]}", "anyOf", "type", "null", reference("several"))},
        {"several", several}, {"fault_kinds", fault_kinds()});
}

/* Editors accept `edition` as they do an alias, and do not offer it. */
static void hide_edition(json_t *definitions) {
    json_t *scenario = json_object_get(definitions, "scenario");
    json_object_del(definitions, "scenario.edition");
    json_object_del(json_object_get(scenario, "properties"), "edition");
    json_set(json_object_get(scenario, "patternProperties"), "^edition$",
             JSON_OBJECT_OF({"const", json_integer(SCENARIO_EDITION)}));
}

/* A line for each definition, so that a change of the file shows what it is about. */
void scenario_schema_append(struct buffer *to) {
    struct writer writer = {.definitions = common_definitions()};
    char name[NAME_SIZE] = "scenario";
    name_mapping(&writer, scenario_file_fields(), "", "", name);
    hide_edition(writer.definitions);
    text_append(to,
                "{\"$schema\": \"http://json-schema.org/draft-07/schema#\",\n"
                "\"title\": \"A scenario of dunlin-sim\",\n"
                "\"allOf\": [{\"$ref\": \"#/definitions/scenario\"}], \"required\": [\"name\"],\n"
                "\"definitions\": {");
    const char *key, *separator = "\n";
    json_t *definition;
    json_object_foreach(writer.definitions, key, definition) {
        char *text = json_dumps(definition, JSON_ENCODE_ANY);
        CHECK(text != NULL);
        append_format(to, "%s\"%s\": %s", separator, key, text);
        separator = ",\n";
        free(text);
    }
    text_append(to, "\n}}\n");
    json_decref(writer.definitions);
    LIST_DEINIT(&writer.mappings);
}
