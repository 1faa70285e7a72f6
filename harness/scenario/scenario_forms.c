#include "harness/scenario/scenario_forms.h"

#include "engine/base/text.h"
#include "harness/judge/figures.h"
#include "harness/scenario/mark_names.h"
#include "harness/scenario/scenario.h"
#include "harness/scenario/scenario_file.h"
#include "harness/scenario/scenario_words.h"
#include "server/text/quoting.h"

/* --- texts ------------------------------------------------------------------------------------ */

#define DIGITS "[0-9]+(_[0-9]+)*"
#define NUMBER "\\\\+?" DIGITS "(\\\\." DIGITS ")?([eE][-+]?[0-9]+)?"
#define WHOLE NUMBER "|0x[0-9a-fA-F]+"
#define FRACTION NUMBER "( */ *" DIGITS ")?"
#define TIME_UNIT                                                                                  \
    "d|days?|h|hrs?|hours?|m|mins?|minutes?|[mu]?sec|secs|[num\\u00b5\\u03bc]?s|(milli|micro|"     \
    "nano)?seconds?"
#define DURATION "(" NUMBER " *(" TIME_UNIT ") *)+|0"
#define SIZE NUMBER " *(B|bytes?|[KMGT](B|i|iB)|ki?B|[kmgt]i?b)?"
#define OFFSET "-?(" DURATION ")"
#define RANGE(part) "\"pattern\": \"^(" part ")( *\\\\.\\\\. *(" part "))?$\""
#define ONE(part) "\"pattern\": \"^(" part ")$\""
#define OR_FRACTION "\"type\": [\"string\", \"number\"], \"minimum\": 0, "
#define OR_NUMBER "\"type\": [\"string\", \"integer\"], \"minimum\": 0, "
#define OR_ZERO OR_NUMBER "\"maximum\": 0, "

#define HINT(words) ", \"patternErrorMessage\": \"write " words "\""

static const char A_DURATION[] = OR_ZERO ONE(DURATION) HINT("for instance 250us, 20ms, 1.5s, 2m"),
                  A_SIZE[] = OR_NUMBER ONE(SIZE) HINT("for instance 512, 64KiB, 1MiB"),
                  AN_OFFSET[] = OR_ZERO ONE(OFFSET) HINT("for instance 5s or -250ms"),
                  DURATIONS[] = OR_ZERO RANGE(DURATION) HINT("for instance 5s or 5s..9s"),
                  SIZES[] = OR_NUMBER RANGE(SIZE) HINT("for instance 100 or 16..4KiB"),
                  OFFSETS[] = OR_ZERO RANGE(OFFSET) HINT("for instance -5s or -5s..5s"),
                  A_CHANCE[] = OR_NUMBER
                  "\"maximum\": 1000000, " ONE(DIGITS "|" NUMBER " *(%|/ *" DIGITS ")")
                      HINT("for instance 1/1000, 0.1%, or 500 (per million)"),
                  A_RATE[] = OR_FRACTION ONE(FRACTION) HINT("for instance 100, 0.5 or 1/10"),
                  A_WEIGHT[] = OR_FRACTION ONE(FRACTION " *%?") HINT("for instance 3, 0.5 or 25%"),
                  A_BOUND[] = OR_NUMBER ONE(NUMBER " *%|" SIZE "|" DURATION)
                      HINT("for instance 15, 99.9% or 20ms"),
                  A_WHOLE[] = OR_NUMBER ONE(WHOLE) HINT("a whole number"),
                  A_NAME[] = "\"type\": \"string\", " ONE("[a-z0-9_-]+")
                      HINT("lower-case letters, digits, _ and -"),
                  /* An editor may take `no` for false. */
                  A_REPLY[] = "\"type\": [\"string\", \"integer\", \"boolean\"], " ONE(
                      "ok|no|nil|value|error|[A-Z]+|-?[0-9]+(\\\\.\\\\.-?[0-9]+)?"),
                  ANY_TEXT[] = "\"type\": [\"string\", \"number\"]";

#define KEY_OF_ACTION(enumerator, word, ...) {"operations.entry", #word, ANY_TEXT, NULL},

/* What the loader makes of a text. The mapping's name tells apart keys that stand in two places. */
static const struct {
    const char *mapping, *key, *form;
    const char *const *words; /* in place of a form */
} TEXTS[] = {
    {"scenario", "name", A_NAME, NULL},
    {"scenario", "proves", ANY_TEXT, NULL},
    {"scenario", "duration", A_DURATION, NULL},
    {"scenario", "converge_within", A_DURATION, NULL},
    {"scenario", "seed_offset", A_WHOLE, NULL},
    {"cluster", "config", ANY_TEXT, NULL},
    {"cluster", "names.entry", ANY_TEXT, NULL},
    {"cluster", "restart_after_halt", A_DURATION, NULL},
    {"node_settings.entry", "datacentre", ANY_TEXT, NULL},
    {"node_settings.entry", "rack", ANY_TEXT, NULL},
    {"node_settings.entry", "host", ANY_TEXT, NULL},
    {"clock", "offset", AN_OFFSET, NULL},
    {"work_cost", "entry", A_DURATION, NULL},
    {"work_cost", "kibibyte", A_DURATION, NULL},
    {"network", "connection_timeout", A_DURATION, NULL},
    {"link", "bandwidth", A_SIZE, NULL},
    {"link", "segment", A_SIZE, NULL},
    {"link", "loss", A_CHANCE, NULL},
    {"link", "flip", A_CHANCE, NULL},
    {"link", "stall_chance", A_CHANCE, NULL},
    {"messages.entry", "kinds", ANY_TEXT, NULL},
    {"disk", "capacity", A_SIZE, NULL},
    {"disk", "bandwidth", A_SIZE, NULL},
    {"disk", "sector", A_SIZE, NULL},
    {"disk", "after_sync_error", NULL, AFTERMATH_WORDS},
    {"disk", "unsynced", NULL, UNSYNCED_WORDS},
    {"disk", "read_error", A_CHANCE, NULL},
    {"disk", "write_error", A_CHANCE, NULL},
    {"disk", "sync_error", A_CHANCE, NULL},
    {"disk", "refusal", A_CHANCE, NULL},
    {"disk", "bit_rot", A_CHANCE, NULL},
    {"disk", "lost_write", A_CHANCE, NULL},
    {"disk", "misdirected_write", A_CHANCE, NULL},
    {"clients.entry", "name", "\"type\": \"string\", " ONE("[a-z_-]+"), NULL},
    {"clients.entry", "datacentre", ANY_TEXT, NULL},
    {"clients.entry", "node", NULL, NODE_CHOICE_WORDS},
    {"clients.entry", "rate", A_RATE, NULL},
    {"clients.entry", "gaps", NULL, GAP_WORDS},
    {"clients.entry", "after_changes", A_DURATION, NULL},
    {"clients.entry", "start", A_DURATION, NULL},
    {"clients.entry", "stop", A_DURATION, NULL},
    {"clients.entry", "timeout", A_DURATION, NULL},
    {"clients.entry", "key_prefix", ANY_TEXT, NULL},
    {"clients.entry", "distribution", NULL, KEY_DISTRIBUTION_WORDS},
    {"clients.entry", "value_size", SIZES, NULL},
    {"clients.entry", "values", NULL, VALUE_WORDS},
    {"clients.entry", "ttl", DURATIONS, NULL},
    {"clients.entry", "ttl_form", NULL, TTL_FORM_WORDS},
    {"clients.entry", "expire_if", NULL, EXPIRE_IF_WORDS},
    {"clients.entry", "context", NULL, CONTEXT_WORDS},
    {"operations.entry", "at", A_DURATION, NULL},
    {"operations.entry", "client", ANY_TEXT, NULL},
    {"operations.entry", "node", ANY_TEXT, NULL},
    CLIENT_ACTIONS(KEY_OF_ACTION) /* a row each */
    {"operations.entry", "ttl", A_DURATION, NULL},
    {"operations.entry", "ttl_form", NULL, TTL_FORM_WORDS},
    {"operations.entry", "expire_if", NULL, EXPIRE_IF_WORDS},
    {"operations.entry", "reply", A_REPLY, NULL},
    {"operations.entry", "size", A_SIZE, NULL},
    {"when", "node", ANY_TEXT, NULL},
    {"when", "delay", A_DURATION, NULL},
    {"reaches.entry", "clients", ANY_TEXT, NULL},
    {"faults.entry", "kind", NULL, FAULT_WORDS},
    {"faults.entry", "at", DURATIONS, NULL},
    {"faults.entry", "for", DURATIONS, NULL},
    {"faults.entry", "shape", NULL, SHAPE_WORDS},
    {"faults.entry", "how", NULL, MANNER_WORDS},
    {"faults.entry", "files", ANY_TEXT, NULL},
    {"faults.entry", "operation", NULL, ACTION_WORDS},
    {"faults.entry", "by", OFFSETS, NULL},
    {"faults.entry", "datacentre", ANY_TEXT, NULL},
    {"faults.entry", "period", DURATIONS, NULL},
    {"faults.entry", "every", DURATIONS, NULL},
    {"faults.entry", "lasting", DURATIONS, NULL},
    {"faults.entry", "groups.entry", ANY_TEXT, NULL},
    {"faults.entry", "kinds.entry", NULL, FAULT_WORDS},
    {"expect", "sample_every", A_DURATION, NULL},
    {"expect", "longest_step", A_DURATION, NULL},
    {"figures.entry", "clients", ANY_TEXT, NULL},
    {"tradeoff", "faults_mean", ANY_TEXT, NULL},
    /* Sets of hosts, and distributions, wherever they stand. */
    {NULL, "nodes", ANY_TEXT, NULL},
    {NULL, "from", ANY_TEXT, NULL},
    {NULL, "to", ANY_TEXT, NULL},
    {NULL, "kind", NULL, DISTRIBUTION_WORDS},
    {NULL, "weight", A_WEIGHT, NULL},
    {NULL, "at_least", A_BOUND, NULL},
    {NULL, "at_most", A_BOUND, NULL},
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

static void append_marks(struct buffer *to) {
    text_append(to, "\"enum\": [");
    for (enum mark mark = 0; mark < MARK_COUNT; mark++)
        append_format(to, "%s\"%s\"", mark == 0 ? "" : ", ", mark_name(mark));
    text_append(to, "]");
}

void scenario_forms_append_text(const char *mapping, const char *key, struct buffer *to) {
    if (strcmp(key, "mark") == 0 || strcmp(key, "marks.entry") == 0) {
        append_marks(to);
        return;
    }
    if (strcmp(key, "figure") == 0) {
        append_figures(to);
        return;
    }
    if (strcmp(mapping, "mix") == 0) {
        text_append(to, A_WEIGHT);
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
                        "{\"anyOf\": [{\"type\": \"integer\", \"minimum\": 0}, "
                        "{\"type\": \"object\", \"anyOf\": "
                        "[{\"required\": [\"one_of\"]}, {\"required\": [\"between\"]}]}]}");
    else
        append_setting_words(to, besides);
    text_append(to, "}]");
}

void scenario_forms_append_lone_value(struct buffer *to) {
    append_format(to, "\"if\": {\"type\": \"object\"}, \"else\": {%s}", DURATIONS);
}

void scenario_forms_append_switch(struct buffer *to) {
    append_setting_words(to, SETTING_SWITCH_WORDS);
}

void scenario_forms_append_integer(bool is_signed, struct buffer *to) {
    text_append(to,
                is_signed ? "\"type\": [\"string\", \"integer\"], " ONE("-?(" WHOLE ")") : A_WHOLE);
}

void scenario_forms_append_setting(const struct setting_row *row, struct buffer *to) {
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
        append_format(to, "\"type\": [\"string\", \"integer\"], %s, \"minimum\": %llu", ONE(WHOLE),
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
