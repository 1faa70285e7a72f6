#include "server/daemon/config/tls_config.h"

#include "engine/base/text.h"

enum { FILE_COUNT = 3 }; /* the first rows of the table */

static const char *text_at(const struct tls_texts *texts, const struct setting_row *row) {
    return *(const char *const *)((const char *)texts + row->text_at);
}

/* Blames the flag or the line that the value came from. */
static void refuse(const struct tls_config_source *source, struct setting_problem *found,
                   struct config_problem *problem) {
    bool is_flag = source->path == NULL;
    for (uint32_t i = 0; i < TLS_TABLE.count; i++) {
        const struct setting_row *row = &TLS_TABLE.rows[i];
        is_flag |= strcmp(row->key, found->key) == 0 && text_at(source->flags, row) != NULL;
    }
    config_refuse_setting(problem, source->text, is_flag ? "--tls-" : "tls.", found);
}

static bool find_file(const struct tls_config_source *source, const struct setting_row *row,
                      struct buffer *path, struct setting_problem *found) {
    const char *flag = text_at(source->flags, row);
    const char *name = flag != NULL ? flag : text_at(source->file, row);
    if (name == NULL || name[0] == 0) {
        found->key = row->key;
        text_append(&found->why, "is missing: TLS needs a certificate, a key and an authority");
        return false;
    }
    const char *slash = source->path == NULL ? NULL : strrchr(source->path, '/');
    if (flag == NULL && name[0] != '/' && slash != NULL)
        buffer_append(path, bytes_of(source->path, (size_t)(slash + 1 - source->path)));
    text_append(path, name);
    buffer_put_u8(path, 0);
    return true;
}

static bool open_context(struct tls_config *config, const struct tls_config_source *source,
                         struct setting_problem *found) {
    struct buffer paths[FILE_COUNT] = {0};
    bool has_all = true;
    for (uint32_t i = 0; i < FILE_COUNT && has_all; i++)
        has_all = find_file(source, &TLS_TABLE.rows[i], &paths[i], found);
    const struct tls_files files = {.certificate = (const char *)paths[0].data,
                                    .key = (const char *)paths[1].data,
                                    .authority = (const char *)paths[2].data};
    if (has_all)
        config->context = tls_context_open(&files, found);
    for (uint32_t i = 0; i < FILE_COUNT; i++)
        buffer_deinit(&paths[i]);
    return config->context != NULL &&
           tls_context_check_member(config->context, source->node, found);
}

void tls_config_load(struct tls_config *config, const struct tls_config_source *source,
                     struct config_problem *problem) {
    bool is_wanted = false;
    for (uint32_t i = 0; i < TLS_TABLE.count; i++) {
        const struct setting_row *row = &TLS_TABLE.rows[i];
        is_wanted |= text_at(source->file, row) != NULL || text_at(source->flags, row) != NULL;
    }
    if (!is_wanted || problem->found)
        return;
    struct tls_settings settings = {0};
    struct setting_problem found = {0};
    settings_reset(&TLS_TABLE, &settings);
    if (!settings_read(&TLS_TABLE, source->file, &settings, &found))
        config_refuse_setting(problem, source->text, "tls.", &found);
    else if (!settings_read(&TLS_TABLE, source->flags, &settings, &found) ||
             !open_context(config, source, &found))
        refuse(source, &found, problem);
    config->settings = settings;
}
