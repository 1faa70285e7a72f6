#include "server/yaml/config_aliases.h"

#include "engine/base/decimal.h"

static const struct {
    const char *key, *alias;
} KEYS[] = {
    {"datacentre", "datacenter"},
    {"datacentres", "datacenters"},
    {"figure", "metric"},
    {"figures", "metrics"},
    {"for", "duration"},
    {"kind", "type"},
    {"n", "N"},
    {"nodes", "node"},
    {"proves", "description"},
    {"r", "R"},
    {"remove", "del"},
    {"w", "W"},
};

static const struct {
    const char *key, *word, *alias;
} WORDS[] = {
    {"distribution", "zipf", "zipfian"},
    {"kind", "datacentre_outage", "datacenter_outage"},
    {"kind", "leave", "decommission"},
    {"operation", "remove", "del"},
};

const char *config_alias_of_key(const char *key) {
    for (size_t i = 0; i < sizeof KEYS / sizeof KEYS[0]; i++) {
        if (strcmp(KEYS[i].key, key) == 0)
            return KEYS[i].alias;
    }
    return NULL;
}

/* A list of `kinds` has the words of a `kind`. */
static bool takes_word(const char *key, size_t row) {
    return strncmp(WORDS[row].key, key, strlen(WORDS[row].key)) == 0;
}

const char *config_alias_of_word(const char *key, const char *word) {
    for (size_t i = 0; i < sizeof WORDS / sizeof WORDS[0]; i++) {
        if (takes_word(key, i) && strcmp(WORDS[i].word, word) == 0)
            return WORDS[i].alias;
    }
    return NULL;
}

const cyaml_schema_field_t *config_field_named(const cyaml_schema_field_t *fields,
                                               const char *written) {
    for (const cyaml_schema_field_t *field = fields; field->key != NULL; field++) {
        if (strcmp(field->key, written) == 0)
            return field;
    }
    for (const cyaml_schema_field_t *field = fields; field->key != NULL; field++) {
        const char *alias = config_alias_of_key(field->key);
        if (alias != NULL && strcmp(alias, written) == 0)
            return field;
    }
    return NULL;
}

struct bytes config_usual_value(const char *key, const char *written) {
    const char *slash = strchr(written, '/');
    bool is_per_second = strcmp(key, "rate") == 0 || strstr(key, "bandwidth") != NULL;
    if (is_per_second && slash != NULL && strcmp(slash, "/s") == 0)
        return decimal_trim(bytes_of(written, (size_t)(slash - written)));
    for (size_t i = 0; i < sizeof WORDS / sizeof WORDS[0]; i++) {
        if (strcmp(WORDS[i].alias, written) == 0 && takes_word(key, i))
            return bytes_of_text(WORDS[i].word);
    }
    return bytes_of_text(written);
}
