#include "harness/scenario/scenario_schema.h"

#include "engine/base/list.h"
#include "engine/base/text.h"
#include "harness/judge/figures.h"
#include "harness/run/quoting.h"
#include "harness/scenario/scenario.h"
#include "harness/scenario/scenario_file.h"
#include "harness/scenario/scenario_words.h"

#include <cyaml/cyaml.h>
#include <stdio.h>

enum { NAME_SIZE = 128 };

/* --- texts ------------------------------------------------------------------------------------ */

#define DURATION "[0-9]+(\\\\.[0-9]+)?(ns|us|ms|s|m|h)|0"
#define SIZE "[0-9]+(\\\\.[0-9]+)?(B|KiB|MiB|GiB)?"
#define OFFSET "-?(" DURATION ")"
#define RANGE(part) "\"pattern\": \"^(" part ")(\\\\.\\\\.(" part "))?$\""
#define ONE(part) "\"pattern\": \"^(" part ")$\""
#define OR_NUMBER "\"type\": [\"string\", \"integer\"], \"minimum\": 0, "
#define OR_ZERO OR_NUMBER "\"maximum\": 0, "

#define HINT(words) ", \"patternErrorMessage\": \"write " words "\""

static const char A_DURATION[] = OR_ZERO ONE(DURATION) HINT("for instance 250us, 20ms, 1.5s, 2m"),
                  A_SIZE[] = OR_NUMBER ONE(SIZE) HINT("for instance 512, 64KiB, 1MiB"),
                  AN_OFFSET[] = OR_ZERO ONE(OFFSET) HINT("for instance 5s or -250ms"),
                  DURATIONS[] = OR_ZERO RANGE(DURATION) HINT("for instance 5s or 5s..9s"),
                  SIZES[] = OR_NUMBER RANGE(SIZE) HINT("for instance 100 or 16..4KiB"),
                  OFFSETS[] = OR_ZERO RANGE(OFFSET) HINT("for instance -5s or -5s..5s"),
                  A_CHANCE[] = OR_NUMBER "\"maximum\": 1000000, " ONE("[0-9]+(/[0-9]+)?")
                      HINT("for instance 1/1000, or 500 (per million)"),
                  A_RATE[] = OR_NUMBER ONE("[0-9]+(/[0-9]+)?") HINT("for instance 100 or 1/10"),
                  A_SEED[] = OR_NUMBER ONE("[0-9]+") HINT("a whole number"),
                  A_NAME[] = "\"type\": \"string\", " ONE("[a-z0-9_-]+")
                      HINT("lower-case letters, digits, _ and -"),
                  ANY_TEXT[] = "\"type\": [\"string\", \"number\"]";

/* What the loader makes of a text. The mapping's name tells apart keys that stand in two places. */
static const struct {
    const char *mapping, *key, *form;
    const char *const *words; /* in place of a form */
} TEXTS[] = {
    {"scenario", "name", A_NAME, NULL},
    {"scenario", "proves", ANY_TEXT, NULL},
    {"scenario", "duration", A_DURATION, NULL},
    {"scenario", "converge_within", A_DURATION, NULL},
    {"scenario", "seed_offset", A_SEED, NULL},
    {"cluster", "restart_after_halt", A_DURATION, NULL},
    {"node_settings.entry", "datacentre", ANY_TEXT, NULL},
    {"node_settings.entry", "rack", ANY_TEXT, NULL},
    {"node_settings.entry", "host", ANY_TEXT, NULL},
    {"clock", "offset", AN_OFFSET, NULL},
    {"network", "connection_timeout", A_DURATION, NULL},
    {"link", "bandwidth", A_SIZE, NULL},
    {"link", "segment", A_SIZE, NULL},
    {"link", "loss", A_CHANCE, NULL},
    {"link", "flip", A_CHANCE, NULL},
    {"link", "stall_chance", A_CHANCE, NULL},
    {"messages.entry", "kinds", ANY_TEXT, NULL},
    {"disk", "capacity", A_SIZE, NULL},
    {"disk", "sector", A_SIZE, NULL},
    {"disk", "after_sync_error", NULL, AFTERMATH_WORDS},
    {"disk", "unsynced", NULL, UNSYNCED_WORDS},
    {"disk", "read_error", A_CHANCE, NULL},
    {"disk", "write_error", A_CHANCE, NULL},
    {"disk", "sync_error", A_CHANCE, NULL},
    {"disk", "bit_rot", A_CHANCE, NULL},
    {"disk", "lost_write", A_CHANCE, NULL},
    {"disk", "misdirected_write", A_CHANCE, NULL},
    {"clients.entry", "name", ONE("[a-z_-]+"), NULL},
    {"clients.entry", "node", NULL, NODE_CHOICE_WORDS},
    {"clients.entry", "rate", A_RATE, NULL},
    {"clients.entry", "gaps", NULL, GAP_WORDS},
    {"clients.entry", "start", A_DURATION, NULL},
    {"clients.entry", "stop", A_DURATION, NULL},
    {"clients.entry", "timeout", A_DURATION, NULL},
    {"clients.entry", "key_prefix", ANY_TEXT, NULL},
    {"clients.entry", "distribution", NULL, KEY_DISTRIBUTION_WORDS},
    {"clients.entry", "value_size", SIZES, NULL},
    {"clients.entry", "context", NULL, CONTEXT_WORDS},
    {"operations.entry", "at", A_DURATION, NULL},
    {"operations.entry", "client", ANY_TEXT, NULL},
    {"operations.entry", "node", ANY_TEXT, NULL},
    {"operations.entry", "get", ANY_TEXT, NULL},
    {"operations.entry", "read", ANY_TEXT, NULL},
    {"operations.entry", "put", ANY_TEXT, NULL},
    {"operations.entry", "delete", ANY_TEXT, NULL},
    {"operations.entry", "set", ANY_TEXT, NULL},
    {"operations.entry", "remove", ANY_TEXT, NULL},
    {"operations.entry", "merge", ANY_TEXT, NULL},
    {"operations.entry", "size", A_SIZE, NULL},
    {"reaches.entry", "clients", ANY_TEXT, NULL},
    {"faults.entry", "kind", NULL, FAULT_WORDS},
    {"faults.entry", "at", DURATIONS, NULL},
    {"faults.entry", "for", DURATIONS, NULL},
    {"faults.entry", "shape", NULL, SHAPE_WORDS},
    {"faults.entry", "how", NULL, MANNER_WORDS},
    {"faults.entry", "files", ANY_TEXT, NULL},
    {"faults.entry", "by", OFFSETS, NULL},
    {"faults.entry", "datacentre", ANY_TEXT, NULL},
    {"faults.entry", "period", DURATIONS, NULL},
    {"faults.entry", "every", DURATIONS, NULL},
    {"faults.entry", "lasting", DURATIONS, NULL},
    {"faults.entry", "groups.entry", ANY_TEXT, NULL},
    {"faults.entry", "kinds.entry", NULL, FAULT_WORDS},
    {"expect", "sample_every", A_DURATION, NULL},
    {"figures.entry", "clients", ANY_TEXT, NULL},
    {"tradeoff", "faults_mean", ANY_TEXT, NULL},
    /* Sets of hosts, and distributions, wherever they stand. */
    {NULL, "nodes", ANY_TEXT, NULL},
    {NULL, "from", ANY_TEXT, NULL},
    {NULL, "to", ANY_TEXT, NULL},
    {NULL, "kind", NULL, DISTRIBUTION_WORDS},
    {NULL, "low", A_DURATION, NULL},
    {NULL, "high", A_DURATION, NULL},
    {NULL, "mean", A_DURATION, NULL},
    {NULL, "plus", A_DURATION, NULL},
    {NULL, "samples.entry", A_DURATION, NULL},
};

static void append_words(struct buffer *to, const char *const *words) {
    text_append(to, "\"enum\": [");
    for (size_t i = 0; words[i] != NULL; i++)
        append_format(to, "%s\"%s\"", i == 0 ? "" : ", ", words[i]);
    text_append(to, "]");
}

static void append_figures(struct buffer *to) {
    text_append(to, "\"enum\": [");
    for (uint32_t i = 0; i < FIGURE_COUNT; i++)
        append_format(to, "%s\"%s\"", i == 0 ? "" : ", ", figure_name((enum figure)i));
    text_append(to, "]");
}

static void append_text_form(const char *mapping, const char *key, struct buffer *to) {
    if (strcmp(key, "figure") == 0) {
        append_figures(to);
        return;
    }
    for (size_t i = 0; i < sizeof TEXTS / sizeof TEXTS[0]; i++) {
        if (strcmp(TEXTS[i].key, key) != 0 ||
            (TEXTS[i].mapping != NULL && strcmp(TEXTS[i].mapping, mapping) != 0))
            continue;
        if (TEXTS[i].form != NULL)
            text_append(to, TEXTS[i].form);
        else
            append_words(to, TEXTS[i].words);
        return;
    }
    CHECK(strcmp(mapping, "expect") == 0); /* else a key is missing among TEXTS */
    /* An editor may take `off` for false. */
    text_append(to, "\"anyOf\": [{\"const\": false}, {");
    append_words(to, ORACLE_MODE_WORDS);
    text_append(to, "}]");
}

/* --- settings --------------------------------------------------------------------------------- */

static const struct {
    const char *mapping;
    const struct setting_table *table;
} SETTINGS[] = {{"store", &STORE_TABLE},
                {"limits", &LIMITS_TABLE},
                {"keyspace", &KEYSPACE_TABLE},
                {"cluster", &GENERAL_TABLE},
                {"cluster", &TIMING_TABLE}};

static const struct setting_row *find_setting(const char *mapping, const char *key) {
    for (size_t i = 0; i < sizeof SETTINGS / sizeof SETTINGS[0]; i++) {
        const struct setting_table *table = SETTINGS[i].table;
        for (uint32_t j = 0; strcmp(SETTINGS[i].mapping, mapping) == 0 && j < table->count; j++) {
            if (strcmp(table->rows[j].key, key) == 0)
                return &table->rows[j];
        }
    }
    return NULL;
}

/* Editors read true and 0 as what they are in JSON, the loader as texts. */
static void append_word(struct buffer *to, struct bytes word, bool is_first) {
    static const char *const LITERALS[] = {"true", "false", "0", "1"};
    append_format(to, "%s\"%.*s\"", is_first ? "" : ", ", (int)word.size, (const char *)word.data);
    for (size_t i = 0; i < sizeof LITERALS / sizeof LITERALS[0]; i++) {
        if (bytes_equal(word, bytes_of_text(LITERALS[i])))
            append_format(to, ", %s", LITERALS[i]);
    }
}

/* "false=no, true=yes" */
static void append_setting_words(struct buffer *to, const char *words) {
    text_append(to, "\"enum\": [");
    for (const char *at = words; *at != 0;) {
        size_t size = strcspn(at, "=, ");
        append_word(to, bytes_of(at, size), at == words);
        at += size + strspn(at + size, "=, ");
    }
    text_append(to, "]");
}

/* "local, each, all", or a mapping as "{east: 3, west: 2}". */
static void append_besides(struct buffer *to, const char *besides) {
    text_append(to, "}, {");
    if (besides[0] == '{')
        text_append(to, "\"type\": \"object\", \"additionalProperties\": "
                        "{\"type\": \"integer\", \"minimum\": 0}");
    else
        append_setting_words(to, besides);
    text_append(to, "}]");
}

static void append_setting(const struct setting_row *row, struct buffer *to) {
    switch (row->kind) {
    case SETTING_IS_TEXT:
        text_append(to, ANY_TEXT);
        break;
    case SETTING_IS_DURATION:
        text_append(to, A_DURATION);
        break;
    case SETTING_IS_SIZE:
        text_append(to, A_SIZE);
        break;
    case SETTING_IS_NUMBER:
    case SETTING_IS_POWER_OF_TWO:
    case SETTING_IS_PART:
        text_append(to, row->besides == NULL ? "" : "\"anyOf\": [{");
        append_format(to, "\"type\": \"integer\", \"minimum\": %llu",
                      (unsigned long long)row->least);
        if (row->kind != SETTING_IS_PART)
            append_format(to, ", \"maximum\": %llu", (unsigned long long)row->most);
        if (row->besides != NULL)
            append_besides(to, row->besides);
        break;
    case SETTING_IS_CHOICE:
        append_setting_words(to, row->words);
        break;
    case SETTING_IS_LIST: /* "none, lz4" is also a text */
        text_append(to, "\"type\": \"string\"");
        break;
    }
    text_append(to, ", \"description\": ");
    append_json_text(to, row->sentence);
}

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
    append_format(&plain,
                  ",\n\"%s\": {\"type\": \"object\", \"properties\": {\"<<\": " REFERENCE
                  ", " ALTERNATIVES,
                  name, name, "left_out", name, "weights");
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
    const struct setting_row *setting = find_setting(mapping, key);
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
    if (setting != NULL)
        append_setting(setting, &plain);
    else if (value->type == CYAML_STRING)
        append_text_form(mapping, key, &plain);
    else if (value->type == CYAML_ENUM)
        text_append(&plain, "\"enum\": [true, false, \"yes\", \"no\", \"on\", \"off\"]");
    else
        append_format(&plain, "\"type\": \"integer\"%s",
                      value->type == CYAML_UINT ? ", \"minimum\": 0" : "");
    bool may_map = setting != NULL && setting->besides != NULL && setting->besides[0] == '{';
    define(writer, name,
           may_map ? ", \"anyOf\": [{\"required\": [\"one_of\"]}, {\"required\": [\"between\"]}]"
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
                    "{\"required\": [\"at\", \"kind\"]}}");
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
        "\"weights\": {\"type\": \"array\", \"items\": {\"type\": \"integer\", \"minimum\": 1}},\n"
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
