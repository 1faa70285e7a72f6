#include "server/tools/cluster/status/status_keyspaces.h"

#include "engine/base/text.h"
#include "server/text/json_values.h"

enum { COLUMNS = 80 };

/* Keys and values in turn; null when the node does not tell. */
static const redisReply *settings_of(const struct cluster_view *view, uint32_t keyspace) {
    const redisReply *all = view->lists.keyspaces;
    const redisReply *settings = all == NULL ? NULL : map_field(all->element[keyspace], "settings");
    return settings != NULL && reply_is_strings(settings, settings->elements) ? settings : NULL;
}

static uint32_t print_settings(FILE *file, const redisReply *settings) {
    struct buffer word = {0};
    uint32_t lines = 1;
    int column = 0;
    for (size_t i = 0; i + 1 < settings->elements; i += 2) {
        bool is_name = i == 0;
        struct bytes value = reply_bytes(settings->element[i + 1]);
        if (value.size == 0 && strcmp(settings->element[i]->str, "home") == 0)
            continue;
        buffer_clear(&word);
        text_append(&word, is_name ? "keyspace" : settings->element[i]->str);
        text_append(&word, is_name ? " " : "=");
        text_append_quoted(&word, value, MAP_TEXT_MAX);
        text_append(&word, is_name ? ":" : value.size == 0 ? "\"\"" : "");
        if (!is_name && column + (int)word.size >= COLUMNS) {
            column = fprintf(file, "\n ") - 1;
            lines++;
        }
        column +=
            fprintf(file, "%s%.*s", is_name ? "" : " ", (int)word.size, (const char *)word.data);
    }
    (void)fputc('\n', file);
    buffer_deinit(&word);
    return lines;
}

uint32_t status_keyspaces_print(FILE *file, const struct cluster_view *view) {
    uint32_t lines = 0;
    for (uint32_t i = 0; i < view->keyspace_count; i++) {
        const redisReply *settings = settings_of(view, i);
        if (settings != NULL)
            lines += print_settings(file, settings);
    }
    return lines;
}

json_t *status_keyspaces_describe(const struct cluster_view *view, uint32_t keyspace) {
    const redisReply *settings = settings_of(view, keyspace);
    if (settings == NULL)
        return json_null();
    json_t *object = json_object();
    for (size_t i = 0; i + 1 < settings->elements; i += 2)
        json_set(object, settings->element[i]->str,
                 json_of_bytes(reply_bytes(settings->element[i + 1])));
    return object;
}
