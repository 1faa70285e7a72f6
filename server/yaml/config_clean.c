#include "server/yaml/config_clean.h"

#include "engine/base/decimal.h"
#include "engine/base/text.h"
#include "server/text/quoting.h"
#include "server/yaml/config_aliases.h"
#include "server/yaml/config_events.h"
#include "server/yaml/config_hints.h"
#include "server/yaml/retired_names.h"

#include <stdio.h>
#include <strings.h>

enum { FIELDS_MAX = 128, PART_MAX = 100 };

struct cleaner {
    struct config_events *events;
    struct config_problem *problem;
    enum config_mappings mappings;
    uint64_t secret_line; /* of the last key whose value is a secret */
    char path[sizeof(((struct config_problem *)0)->key)];
};

#define REFUSE(cleaner, line, ...)                                                                 \
    config_refuse_at((cleaner)->problem, line, (cleaner)->path, __VA_ARGS__)
#define REFUSE_AS(cleaner, cause, ...)                                                             \
    (config_note_cause((cleaner)->problem, cause), REFUSE(cleaner, __VA_ARGS__))

/* Returns the length of the path before, at which the caller cuts it again. It runs for every key,
 * for which snprintf() is too slow. */
static size_t enter(struct cleaner *cleaner, const char *part) {
    size_t size = strlen(cleaner->path);
    size_t at = size, last = sizeof cleaner->path - 1;
    if (at > 0 && at < last && part[0] != '[')
        cleaner->path[at++] = '.';
    for (size_t i = 0; at < last && i < PART_MAX && part[i] != 0; i++)
        cleaner->path[at++] = part[i];
    cleaner->path[at] = 0;
    return size;
}

/* --- single values ---------------------------------------------------------------------------- */

static bool is_null(struct config_event event) {
    return event.kind == CONFIG_SCALAR && config_is_null(event.text, event.style);
}

static void refuse_null(struct cleaner *cleaner, struct config_event event) {
    if (is_null(event))
        REFUSE(cleaner, event.line, "needs a value, and YAML takes %s for none", event.text);
}

static void clean_number(struct cleaner *cleaner, const cyaml_schema_value_t *schema,
                         struct config_event event, struct buffer *to) {
    struct bytes text = decimal_trim(bytes_of_text(event.text));
    bool is_signed = schema->type == CYAML_INT, has_minus = text.size > 0 && text.data[0] == '-';
    uint64_t size = 0, most = UINT64_MAX >> (64 - 8 * schema->data_size + is_signed);
    if (has_minus)
        text = bytes_slice(text, 1, text.size - 1);
    if (!decimal_parse_whole(text, &size))
        REFUSE(cleaner, event.line, "'%.80s' is not a whole number" SETTING_NUMBER_HINT,
               event.text);
    else if (has_minus && !is_signed)
        REFUSE(cleaner, event.line, "'%.80s' is negative: write 0 or more", event.text);
    else if (size > most)
        REFUSE(cleaner, event.line, "'%.80s' is too large", event.text);
    text_append(to, has_minus ? "-" : "");
    text_append_u64(to, size);
}

static void clean_switch(struct cleaner *cleaner, struct config_event event, struct buffer *to) {
    bool is_on = false;
    if (!setting_parse_switch(bytes_of_text(event.text), &is_on))
        REFUSE(cleaner, event.line, "'%.80s' is not one of: false, true", event.text);
    text_append(to, is_on ? "true" : "false");
}

bool config_takes_list(const char *key) {
    static const char *const KEYS[] = {"compression", "nodes", "from",  "to",
                                       "groups",      "files", "kinds", "join"};
    for (size_t i = 0; i < sizeof KEYS / sizeof KEYS[0]; i++) {
        if (strcmp(KEYS[i], key) == 0)
            return true;
    }
    return false;
}

/* [n1, n2] as "n1 n2", and {east: 3, west: 2} as "east: 3, west: 2" with each word as `append`
 * writes it. */
static void join(struct cleaner *cleaner, struct config_event first, size_t most,
                 void (*append)(struct buffer *, const char *), struct buffer *to) {
    struct config_event event = config_events_next(cleaner->events);
    for (uint32_t i = 0; event.kind != CONFIG_END && to->size <= most; i++) {
        if (event.kind != CONFIG_SCALAR || event.text[0] == 0)
            REFUSE(cleaner, event.line, "may hold single values only");
        refuse_null(cleaner, event);
        if (i > 0)
            text_append(to, first.kind == CONFIG_LIST ? " " : i % 2 == 1 ? ": " : ", ");
        append(to, event.text);
        event = config_events_next(cleaner->events);
    }
}

static void clean_text(struct cleaner *cleaner, const char *key, const cyaml_schema_value_t *schema,
                       struct config_event event, struct buffer *to) {
    struct buffer joined = {0};
    bool stays_mapping = event.kind == CONFIG_MAPPING && cleaner->mappings == CONFIG_KEEP_MAPPINGS;
    struct bytes text = config_usual_value(key, event.text);
    if (event.kind != CONFIG_SCALAR) {
        if (event.kind == CONFIG_LIST ? !config_takes_list(key) : strcmp(key, "n") != 0)
            REFUSE_AS(cleaner, BECAUSE(CONFIG_NEEDS_ONE_VALUE), event.line,
                      "must be one value, not a list or a mapping; quote a text that has brackets");
        join(cleaner, event, schema->string.max, stays_mapping ? append_yaml_text : text_append,
             &joined);
        text = buffer_bytes(&joined);
    }
    if (text.size < schema->string.min)
        REFUSE(cleaner, event.line, "is empty: write a value, in quotes if it begins with #");
    if (text.size > schema->string.max)
        REFUSE(cleaner, event.line, "is longer than %u bytes", schema->string.max);
    if (stays_mapping)
        append_format(to, "{%.*s}", (int)text.size, text.size > 0 ? (const char *)text.data : "");
    else if (!cleaner->problem->found)
        append_json_bytes(to, text);
    buffer_deinit(&joined);
}

/* --- lists and mappings ----------------------------------------------------------------------- */

static void clean_value(struct cleaner *cleaner, const char *key,
                        const cyaml_schema_value_t *schema, struct config_event event,
                        struct buffer *to);

static bool is_vital(const cyaml_schema_value_t *schema) {
    return (schema->flags & CONFIG_NOT_NULL) != 0;
}

static void refuse_emptiness(struct cleaner *cleaner, uint64_t line) {
    REFUSE(cleaner, line, "is empty: add an entry, or remove the key to do without its protection");
}

static void clean_list(struct cleaner *cleaner, const char *key, const cyaml_schema_value_t *schema,
                       uint64_t line, struct buffer *to) {
    uint32_t count = 0;
    text_append(to, "[");
    for (struct config_event event = config_events_next(cleaner->events); event.kind != CONFIG_END;
         event = config_events_next(cleaner->events)) {
        char index[16];
        if (count == schema->sequence.max)
            REFUSE(cleaner, event.line, "has more than %u entries", schema->sequence.max);
        text_append(to, count > 0 ? ",\n" : "");
        (void)snprintf(index, sizeof index, "[%u]", count++);
        size_t outer = enter(cleaner, index);
        clean_value(cleaner, key, schema->sequence.entry, event, to);
        cleaner->path[outer] = 0;
    }
    if (count == 0 && is_vital(schema))
        refuse_emptiness(cleaner, line);
    if (count < schema->sequence.min)
        REFUSE(cleaner, line, "needs at least %u entry, or leave the key out",
               schema->sequence.min);
    text_append(to, "]");
}

/* The fields of one mapping, as they are written into a buffer. */
struct written_fields {
    struct buffer *to;
    struct {
        uint64_t line; /* 0: not given */
        size_t from, end;
    } fields[FIELDS_MAX];
};

static bool lacks_parts(const cyaml_schema_value_t *schema, struct config_event event) {
    bool has_parts = schema->type == CYAML_MAPPING || schema->type == CYAML_SEQUENCE;
    bool looks_null =
        event.text[0] == 0 || strcmp(event.text, "~") == 0 || strcasecmp(event.text, "null") == 0;
    return has_parts && event.kind == CONFIG_SCALAR && looks_null;
}

/* An optional key with null counts as left out, and so does a section or a list that holds only
 * comments. A single value that is blank is left to its own rules: most refuse it. */
static bool is_left_out(const cyaml_schema_value_t *schema, struct config_event event) {
    if ((schema->flags & (CYAML_FLAG_OPTIONAL | CONFIG_NOT_NULL)) != CYAML_FLAG_OPTIONAL)
        return false;
    return lacks_parts(schema, event) || is_null(event);
}

/* Behind "password" or "secret" in a key; null when it has neither. */
static const char *behind_secret_word(const char *key) {
    const char *password = strcasestr(key, "password"), *secret = strcasestr(key, "secret");
    if (password != NULL && (secret == NULL || password < secret))
        return password + strlen("password");
    return secret == NULL ? NULL : secret + strlen("secret");
}

/* What YAML takes for a key may be a secret: in `password:abc`, or the end of `password: a,bc`. */
static void refuse_unknown_key(struct cleaner *cleaner, const cyaml_schema_field_t *fields,
                               struct config_event key) {
    struct buffer hint = {0};
    const char *meant = config_hint_at_keys(fields, key.text, &hint);
    if (key.line == cleaner->secret_line) {
        text_append(&hint, "; quote a secret that has a comma");
    } else {
        size_t outer = enter(cleaner, key.text);
        const char *behind = behind_secret_word(cleaner->path + outer);
        if (behind != NULL)
            cleaner
                ->path[behind + strspn(behind, "_abcdefghijklmnopqrstuvwxyz256") - cleaner->path] =
                0;
    }
    REFUSE_AS(cleaner, BECAUSE(CONFIG_UNKNOWN_KEY, .suggested = meant), key.line,
              CONFIG_KEY_IS_UNKNOWN "%.*s", (int)hint.size, (const char *)hint.data);
    buffer_deinit(&hint);
}

static void pass_retired(struct cleaner *cleaner, struct config_event key) {
    char name[PART_MAX];
    (void)snprintf(name, sizeof name, "%s", key.text);
    struct config_event value = config_events_next(cleaner->events);
    if (!is_null(value))
        cleaner->problem->unmet_retired |= retired_names_unmet(name, value.text);
    config_events_skip(cleaner->events, value);
}

static void clean_field(struct cleaner *cleaner, const cyaml_schema_field_t *fields,
                        struct config_event key, struct written_fields *written) {
    const cyaml_schema_field_t *field = config_field_named(fields, key.text);
    if (field == NULL) {
        if (retired_names_have_setting(fields, key.text))
            pass_retired(cleaner, key);
        else
            refuse_unknown_key(cleaner, fields, key);
        return;
    }
    size_t index = (size_t)(field - fields);
    CHECK(index < FIELDS_MAX);
    size_t outer = enter(cleaner, key.text);
    if (behind_secret_word(key.text) != NULL)
        cleaner->secret_line = key.line;
    if (written->fields[index].line != 0)
        REFUSE_AS(cleaner, BECAUSE(CONFIG_REPEATED_KEY), key.line, CONFIG_KEY_IS_TWICE,
                  (unsigned long long)written->fields[index].line);
    written->fields[index].line = key.line;
    written->fields[index].from = written->to->size;
    struct config_event value = config_events_next(cleaner->events);
    if (is_vital(&field->value) && lacks_parts(&field->value, value)) {
        refuse_emptiness(cleaner, key.line);
    } else if (!is_left_out(&field->value, value)) {
        append_json_text(written->to, field->key);
        text_append(written->to, ": ");
        clean_value(cleaner, field->key, &field->value, value, written->to);
        text_append(written->to, ", ");
    }
    written->fields[index].end = written->to->size;
    cleaner->path[outer] = 0;
}

/* What a mapping has itself wins over what `<<` brings. */
static void take_merged(const struct written_fields *merged, struct written_fields *written) {
    for (size_t i = 0; i < FIELDS_MAX; i++) {
        if (merged->fields[i].line == 0 || written->fields[i].line != 0)
            continue;
        written->fields[i].line = merged->fields[i].line;
        written->fields[i].from = written->to->size;
        buffer_append(written->to, bytes_slice(buffer_bytes(merged->to), merged->fields[i].from,
                                               merged->fields[i].end - merged->fields[i].from));
        written->fields[i].end = written->to->size;
    }
}

static void clean_fields(struct cleaner *cleaner, const cyaml_schema_field_t *fields,
                         struct written_fields *written) {
    struct buffer text = {0};
    struct written_fields merged = {.to = &text};
    uint64_t merge_line = 0;
    for (struct config_event key = config_events_next(cleaner->events); key.kind != CONFIG_END;
         key = config_events_next(cleaner->events)) {
        if (key.kind != CONFIG_SCALAR) {
            REFUSE(cleaner, key.line, CONFIG_KEY_IS_NO_WORD);
        } else if (strcmp(key.text, "<<") != 0) {
            clean_field(cleaner, fields, key, written);
        } else if (merge_line != 0) {
            REFUSE(cleaner, key.line, "<< " CONFIG_KEY_IS_TWICE, (unsigned long long)merge_line);
        } else {
            merge_line = key.line;
            if (config_events_next(cleaner->events).kind != CONFIG_MAPPING)
                REFUSE(cleaner, key.line, "<<: needs a mapping to take keys from");
            clean_fields(cleaner, fields, &merged);
        }
    }
    if (merge_line != 0 && !cleaner->problem->found)
        take_merged(&merged, written);
    buffer_deinit(&text);
}

static void clean_mapping(struct cleaner *cleaner, const cyaml_schema_value_t *schema,
                          uint64_t line, struct buffer *to) {
    const cyaml_schema_field_t *fields = schema->mapping.fields;
    struct written_fields written = {.to = to};
    text_append(to, "{");
    size_t start = to->size;
    clean_fields(cleaner, fields, &written);
    if (to->size == start && is_vital(schema))
        refuse_emptiness(cleaner, line);
    text_append(to, "}");
    for (size_t i = 0; fields[i].key != NULL; i++) {
        CHECK(i < FIELDS_MAX);
        if (written.fields[i].line == 0 && (fields[i].value.flags & CYAML_FLAG_OPTIONAL) == 0)
            REFUSE_AS(cleaner, BECAUSE(CONFIG_MISSING_KEY, .suggested = fields[i].key), line,
                      "needs the key %s", fields[i].key);
    }
}

const cyaml_schema_field_t *config_lone_field(const cyaml_schema_field_t *fields) {
    while (fields->key != NULL && (fields->value.flags & CONFIG_STANDS_ALONE) == 0)
        fields++;
    return fields->key != NULL ? fields : NULL;
}

static void clean_value(struct cleaner *cleaner, const char *key,
                        const cyaml_schema_value_t *schema, struct config_event event,
                        struct buffer *to) {
    refuse_null(cleaner, event);
    const cyaml_schema_field_t *lone = schema->type == CYAML_MAPPING && event.kind == CONFIG_SCALAR
                                           ? config_lone_field(schema->mapping.fields)
                                           : NULL;
    if (lone != NULL) {
        append_format(to, "{\"%s\": ", lone->key);
        clean_text(cleaner, lone->key, &lone->value, event, to);
        text_append(to, "}");
    } else if (schema->type == CYAML_MAPPING) {
        if (strstr(event.text, CONFIG_NO_BREAK_SPACE) != NULL)
            REFUSE(cleaner, event.line, CONFIG_PLAIN_SPACE);
        if (event.kind != CONFIG_MAPPING)
            REFUSE(cleaner, event.line, "must be a mapping: {key: value, ...}");
        clean_mapping(cleaner, schema, event.line, to);
    } else if (schema->type == CYAML_SEQUENCE) {
        if (event.kind != CONFIG_LIST)
            REFUSE_AS(cleaner, BECAUSE(CONFIG_NEEDS_LIST), event.line,
                      "must be a list: [first, second, ...]");
        clean_list(cleaner, key, schema, event.line, to);
    } else if (schema->type == CYAML_STRING) {
        clean_text(cleaner, key, schema, event, to);
    } else if (event.kind != CONFIG_SCALAR) {
        REFUSE_AS(cleaner, BECAUSE(CONFIG_NEEDS_ONE_VALUE), event.line,
                  "must be one value, not a list or a mapping");
    } else if (schema->type == CYAML_BOOL) {
        clean_switch(cleaner, event, to);
    } else {
        CHECK(schema->type == CYAML_UINT || schema->type == CYAML_INT);
        clean_number(cleaner, schema, event, to);
    }
}

bool config_clean(struct bytes text, const cyaml_schema_value_t *schema,
                  enum config_mappings mappings, struct buffer *clean,
                  struct config_problem *problem) {
    struct cleaner cleaner = {config_events_open(text, problem), problem, mappings, 0, ""};
    clean_value(&cleaner, "", schema, config_events_next(cleaner.events), clean);
    config_events_close(cleaner.events);
    return !problem->found;
}
