#include "harness/scenario/scenario_forms.h"

#include "harness/scenario/scenario.h"
#include "harness/scenario/scenario_file.h"
#include "harness/scenario/scenario_words.h"
#include "harness/tables/figures.h"
#include "harness/tables/mark_names.h"
#include "server/yaml/config_aliases.h"

/* --- texts ------------------------------------------------------------------------------------ */

#define DIGITS "[0-9]+(_[0-9]+)*"
#define NUMBER "\\+?" DIGITS "(\\." DIGITS ")?([eE][-+]?[0-9]+)?"
#define WHOLE NUMBER "|0x[0-9a-fA-F]+"
#define FRACTION NUMBER "( */ *" DIGITS ")?"
#define TIME_UNIT                                                                                  \
    "d|days?|h|hrs?|hours?|m|mins?|minutes?|[mu]?sec|secs|[num\u00b5\u03bc]?s|(milli|micro|"       \
    "nano)?seconds?"
#define DURATION "(" NUMBER " *(" TIME_UNIT ") *)+|0"
#define SIZE NUMBER " *(B|bytes?|[KMGT](B|i|iB)|ki?B|[kmgt]i?b)?"
#define OFFSET "-?(" DURATION ")"
#define RANGE(part) "^(" part ")( *\\.\\. *(" part "))?$"
#define ONE(part) "^(" part ")$"

/* What may stand in place of the text, because an editor reads it as a value of another type. */
enum other_type {
    ONLY_TEXT,
    OR_ANY_NUMBER,
    OR_INTEGER,
    OR_INTEGER_OR_SWITCH, /* an editor may take `no` for false */
    OR_FRACTION,          /* from here on nothing is negative */
    OR_WHOLE,
    OR_ZERO,
    OR_PER_MILLION,
};

struct form {
    enum other_type other;
    const char *pattern, *hint;
};

static const struct form FORMS[] = {
    [A_DURATION] = {OR_ZERO, ONE(DURATION), "for instance 250us, 20ms, 1.5s, 2m"},
    [A_SIZE] = {OR_WHOLE, ONE(SIZE), "for instance 512, 64KiB, 1MiB"},
    [A_BANDWIDTH] = {OR_WHOLE, ONE(SIZE "( */s)?"), "for instance 10MiB or 10MiB/s"},
    [AN_OFFSET] = {OR_ZERO, ONE(OFFSET), "for instance 5s or -250ms"},
    [DURATIONS] = {OR_ZERO, RANGE(DURATION), "for instance 5s or 5s..9s"},
    [SIZES] = {OR_WHOLE, RANGE(SIZE), "for instance 100 or 16..4KiB"},
    [OFFSETS] = {OR_ZERO, RANGE(OFFSET), "for instance -5s or -5s..5s"},
    [A_CHANCE] = {OR_PER_MILLION, ONE(DIGITS "|" NUMBER " *(%|/ *" DIGITS ")"),
                  "for instance 1/1000, 0.1%, or 500 (per million)"},
    [A_RATE] = {OR_FRACTION, ONE(FRACTION "|" NUMBER " */s"), "for instance 100, 0.5 or 1/10"},
    [A_WEIGHT] = {OR_FRACTION, ONE(FRACTION " *%?"), "for instance 3, 0.5 or 25%"},
    [A_BOUND] = {OR_WHOLE, ONE(NUMBER " *%|" SIZE "|" DURATION), "for instance 15, 99.9% or 20ms"},
    [A_WHOLE] = {OR_WHOLE, ONE(WHOLE), "a whole number"},
    [A_QUORUM] = {OR_WHOLE, ONE(WHOLE "|local|each"), "a number, local or each"},
    [AN_INTEGER] = {OR_INTEGER, ONE("-?(" WHOLE ")"), NULL},
    [A_SETTING_NUMBER] = {OR_INTEGER, ONE(WHOLE), NULL},
    [A_NAME] = {ONLY_TEXT, ONE("[a-z0-9_-]+"), "lower-case letters, digits, _ and -"},
    [A_GROUP_NAME] = {ONLY_TEXT, ONE("[a-z_-]+"), NULL},
    [A_REPLY] = {OR_INTEGER_OR_SWITCH,
                 ONE("ok|no|nil|value|error|[A-Z]+|-?[0-9]+(\\.\\.-?[0-9]+)?"), NULL},
    [ANY_TEXT] = {OR_ANY_NUMBER, NULL, NULL},
};

static json_t *describe(const struct form *form) {
    enum other_type other = form->other;
    bool has_fractions = other == OR_ANY_NUMBER || other == OR_FRACTION;
    json_t *type = other == ONLY_TEXT
                       ? json_string("string")
                       : json_pack("[s s s*]", "string", has_fractions ? "number" : "integer",
                                   other == OR_INTEGER_OR_SWITCH ? "boolean" : NULL);
    json_t *schema = JSON_OBJECT_OF({"type", type});
    if (other >= OR_FRACTION)
        json_set(schema, "minimum", json_integer(0));
    if (other >= OR_ZERO)
        json_set(schema, "maximum", json_integer(other == OR_ZERO ? 0 : 1000000));
    if (form->pattern != NULL)
        json_set(schema, "pattern", json_string(form->pattern));
    if (form->hint != NULL)
        json_set(schema, "patternErrorMessage", json_sprintf("write %s", form->hint));
    return schema;
}

static json_t *one_of(const char *key, const char *const *words) {
    json_t *names = json_array();
    for (; *words != NULL; words++) {
        const char *alias = config_alias_of_word(key, *words);
        json_add(names, json_string(*words));
        if (alias != NULL)
            json_add(names, json_string(alias));
    }
    return JSON_OBJECT_OF({"enum", names});
}

json_t *scenario_forms_text(const struct key_form *row, const char *key) {
    if (row->form == A_MARK) {
        const char *names[MARK_COUNT + 1] = {0};
        for (enum mark mark = 0; mark < MARK_COUNT; mark++)
            names[mark] = mark_name(mark);
        return one_of(key, names);
    }
    if (row->form == A_FIGURE) {
        const char *names[FIGURE_COUNT + 1] = {0};
        for (enum figure figure = 0; figure < FIGURE_COUNT; figure++)
            names[figure] = figure_name(figure);
        return one_of(key, names);
    }
    if (row->form != AN_ORACLE_MODE)
        return row->words != NULL ? one_of(key, row->words) : describe(&FORMS[row->form]);
    /* An editor may take `off` for false. */
    return json_pack("{s:[{s:b} o]}", "anyOf", "const", false, one_of(key, ORACLE_MODE_WORDS));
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

const struct setting_row *scenario_forms_find_setting(const char *mapping, const char *key) {
    for (size_t i = 0; i < sizeof SETTINGS / sizeof SETTINGS[0]; i++) {
        const struct setting_table *table = SETTINGS[i].table;
        for (uint32_t j = 0; strcmp(SETTINGS[i].mapping, mapping) == 0 && j < table->count; j++) {
            if (strcmp(table->rows[j].key, key) == 0)
                return &table->rows[j];
        }
    }
    return NULL;
}

/* "false=no, true=yes". Editors read true and 0 as what they are in JSON, the loader as texts. */
static json_t *one_of_setting_words(const char *words) {
    json_t *values = json_array();
    for (const char *at = words; *at != 0;) {
        size_t size = strcspn(at, "=, ");
        json_add(values, json_stringn(at, size));
        json_t *literal = json_loadb(at, size, JSON_DECODE_ANY, NULL);
        if (literal != NULL)
            json_add(values, literal);
        at += size + strspn(at + size, "=, ");
    }
    return JSON_OBJECT_OF({"enum", values});
}

json_t *scenario_forms_choice(void) {
    return json_pack("{s:s s:[{s:[s]} {s:[s]}]}", "type", "object", "anyOf", "required", "one_of",
                     "required", "between");
}

/* Besides a number it may take "local, each, all", or a mapping as "{east: 3, west: 2}". */
static json_t *describe_number(const struct setting_row *row) {
    json_t *number = describe(&FORMS[A_SETTING_NUMBER]);
    json_set(number, "minimum", json_integer((json_int_t)row->least));
    if (row->kind != SETTING_IS_PART && row->most <= INT64_MAX)
        json_set(number, "maximum", json_integer((json_int_t)row->most));
    if (row->besides == NULL)
        return number;
    if (row->besides[0] != '{')
        return json_pack("{s:[o o]}", "anyOf", number, one_of_setting_words(row->besides));
    json_t *entry = json_pack("{s:[{s:s s:i} o]}", "anyOf", "type", "integer", "minimum", 0,
                              scenario_forms_choice());
    return json_pack("{s:[o {s:s s:o}]}", "anyOf", number, "type", "object", "additionalProperties",
                     entry);
}

json_t *scenario_forms_lone_value(void) {
    return json_pack("{s:{s:s} s:o}", "if", "type", "object", "else", describe(&FORMS[DURATIONS]));
}

json_t *scenario_forms_switch(void) {
    return one_of_setting_words(SETTING_SWITCH_WORDS);
}

json_t *scenario_forms_integer(bool is_signed) {
    return describe(&FORMS[is_signed ? AN_INTEGER : A_WHOLE]);
}

static json_t *describe_setting(const struct setting_row *row) {
    switch (row->kind) {
    case SETTING_IS_TEXT:
        return describe(&FORMS[ANY_TEXT]);
    case SETTING_IS_DURATION:
        return describe(&FORMS[A_DURATION]);
    case SETTING_IS_SIZE:
        return row->besides == NULL ? describe(&FORMS[A_SIZE])
                                    : json_pack("{s:[o o]}", "anyOf", describe(&FORMS[A_SIZE]),
                                                one_of_setting_words(row->besides));
    case SETTING_IS_NUMBER:
    case SETTING_IS_POWER_OF_TWO:
    case SETTING_IS_PART:
        return describe_number(row);
    case SETTING_IS_CHOICE:
        return one_of_setting_words(row->words);
    case SETTING_IS_LIST: /* "none, lz4" is also a text */
        return describe(&(struct form){.other = ONLY_TEXT});
    }
    CHECK_UNREACHABLE("a setting is of a known kind");
}

json_t *scenario_forms_setting(const struct setting_row *row) {
    return json_extend(describe_setting(row),
                       JSON_FIELDS({"description", json_string(row->sentence)}));
}
