#include "server/yaml/retired_names.h"

#include "server/text/quoting.h"
#include "server/yaml/config_aliases.h"

static const struct retired_name {
    const char *name;
    const char *place; /* a flag's command, or a key of the mapping that had the setting */
    const char *kept_value, *behaviour;
} RETIRED[] = {
    {"scan", "redirects", "cluster", "SCAN covers the whole cluster"},
    {"dbsize", "redirects", "cluster", "DBSIZE counts the keys of the whole cluster"},
    {"refusal_code", "redirects", "unsupported", "a missing command gets -UNSUPPORTED"},
    {.name = "--recommended", .place = "dunlin local-cluster"},
};
enum { RETIRED_COUNT = sizeof RETIRED / sizeof RETIRED[0] };

static const struct retired_name *find(const char *name) {
    for (size_t i = 0; i < RETIRED_COUNT; i++) {
        if (strcmp(RETIRED[i].name, name) == 0)
            return &RETIRED[i];
    }
    return NULL;
}

bool retired_names_have_setting(const cyaml_schema_field_t *fields, const char *key) {
    const struct retired_name *row = find(key);
    return row != NULL && config_field_named(fields, row->place) != NULL;
}

uint32_t retired_names_unmet(const char *key, const char *value) {
    const struct retired_name *row = find(key);
    CHECK(row != NULL && row->kept_value != NULL);
    return strcmp(value, row->kept_value) == 0 ? 0 : 1U << (row - RETIRED);
}

void retired_names_warn(uint32_t unmet, struct buffer *warnings) {
    for (size_t i = 0; i < RETIRED_COUNT; i++) {
        if ((unmet >> i & 1) != 0 && RETIRED[i].behaviour != NULL)
            append_format(warnings, "%s: this setting is gone, and %s. Delete the line\n",
                          RETIRED[i].name, RETIRED[i].behaviour);
    }
}

bool retired_names_have_flag(const char *command, const char *flag) {
    const struct retired_name *row = find(flag);
    return row != NULL && strcmp(row->place, command) == 0;
}
