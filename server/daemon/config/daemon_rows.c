#include "server/daemon/config/daemon_rows.h"

#include "engine/base/text.h"
#include "server/yaml/config_file.h"

#include <stdio.h>

#define ROW(name, type, standard, form, qualities, meaning)                                        \
    {.setting = {.key = #name,                                                                     \
                 .value = (standard),                                                              \
                 .sentence = (meaning),                                                            \
                 .text_at = offsetof(struct config_file, name),                                    \
                 .at = offsetof(struct server_config, name),                                       \
                 .size = sizeof(FIELD_OF_##type),                                                  \
                 ROW_OF_##type},                                                                   \
     .flag = (form),                                                                               \
     .flag_at = offsetof(struct server_overrides, name),                                           \
     .traits = (qualities)},
const struct daemon_row DAEMON_ROWS[DAEMON_ROW_COUNT] = {DAEMON_SETTINGS(ROW)};

static const char *text_in(const void *texts, size_t at) {
    const char *text = NULL;
    if (texts != NULL)
        memcpy(&text, (const char *)texts + at, sizeof text);
    return text;
}

bool daemon_row_read(const struct daemon_row *row, const char *text, struct server_config *config,
                     struct setting_problem *problem) {
    struct setting_row alone = row->setting;
    if (alone.kind == SETTING_IS_TEXT) {
        memcpy((char *)config + alone.at, &text, sizeof text);
        return true;
    }
    CHECK(text != NULL); /* all but texts have a default */
    if (alone.besides != NULL && text_equal_ignoring_case(bytes_of_text(text), alone.besides)) {
        memcpy((char *)config + alone.at, &(uint32_t){DAEMON_AUTO}, sizeof(uint32_t));
        return true;
    }
    alone.text_at = 0;
    return settings_read(&(struct setting_table){&alone, 1}, &text, config, problem);
}

void daemon_rows_apply(struct server_config *config, const struct server_overrides *flags,
                       struct bytes text, struct config_problem *problem) {
    for (const struct daemon_row *row = DAEMON_ROWS; row < DAEMON_ROWS + DAEMON_ROW_COUNT; row++) {
        const char *flag = text_in(flags, row->flag_at);
        const char *given = flag != NULL ? flag : text_in(config->file, row->setting.text_at);
        if (given == NULL && row->setting.value[0] != 0)
            given = row->setting.value;
        struct setting_problem refused = {0};
        if (!daemon_row_read(row, given, config, &refused))
            config_refuse_setting(problem, text, flag != NULL ? "--" : "", &refused);
    }
}

bool daemon_row_differs(const struct daemon_row *row, const struct server_config *left,
                        const struct server_config *right) {
    size_t at = row->setting.at;
    if (row->setting.kind != SETTING_IS_TEXT)
        return memcmp((const char *)left + at, (const char *)right + at, row->setting.size) != 0;
    const char *one = text_in(left, at), *other = text_in(right, at);
    return one == NULL || other == NULL ? one != other : strcmp(one, other) != 0;
}

void daemon_options_init(struct daemon_options *options, struct server_overrides *flags) {
    for (size_t i = 0; i < DAEMON_ROW_COUNT; i++) {
        const struct setting_row *setting = &DAEMON_ROWS[i].setting;
        char *help = options->helps[i];
        int size = setting->value[0] == 0
                       ? snprintf(help, DAEMON_HELP_SIZE, "%s", setting->sentence)
                       : snprintf(help, DAEMON_HELP_SIZE, "%s (default %s)", setting->sentence,
                                  setting->value);
        CHECK(size < DAEMON_HELP_SIZE);
        void *text = (char *)flags + DAEMON_ROWS[i].flag_at;
        options->rows[i] = option_text(DAEMON_ROWS[i].flag, text, help);
    }
    options->rows[DAEMON_ROW_COUNT] = OPTIONS_END;
}
