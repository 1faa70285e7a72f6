#include "server/yaml/former_values.h"

#include "engine/base/text.h"

#include <stdio.h>
#include <stdlib.h>

static void drop_zero(const char *group, const char *key, const char **text,
                      struct buffer *warnings) {
    if (*text == NULL || strcmp(*text, "0") != 0)
        return;
    free((void *)*text);
    *text = NULL;
    text_append(warnings, group);
    text_append(warnings, key);
    text_append(warnings, ": 0 stands for the default: leave the key out\n");
}

static void limit_spares(const char **text, struct buffer *warnings) {
    uint64_t spares = 0;
    if (*text == NULL || !text_parse_u64(bytes_of_text(*text), &spares) ||
        spares <= STORE_LOG_SPARES_MAX)
        return;
    struct buffer most = {0};
    text_append_u64(&most, STORE_LOG_SPARES_MAX);
    free((void *)*text);
    *text = strndup((const char *)most.data, most.size);
    CHECK(*text != NULL);
    text_append(warnings, "store.log_spares: ");
    text_append_u64(warnings, spares);
    text_append(warnings, " is more than a store keeps, so it is ");
    text_append(warnings, *text);
    text_append(warnings, "\n");
    buffer_deinit(&most);
}

void former_values_translate(struct config_file *file, struct buffer *warnings) {
    drop_zero("", "partitions", &file->general.partitions, warnings);
    drop_zero("", "vnodes", &file->general.vnodes, warnings);
    drop_zero("limits.", "requests", &file->limits.requests, warnings);
    drop_zero("limits.", "clients", &file->limits.clients, warnings);
    drop_zero("limits.", "pipeline", &file->limits.pipeline, warnings);
    limit_spares(&file->store.log_spares, warnings);
    for (uint32_t i = 0; i < file->keyspaces_count; i++) {
        char group[32];
        (void)snprintf(group, sizeof group, "keyspaces[%u].", i);
        drop_zero(group, "n", &file->keyspaces[i].n, warnings);
        drop_zero(group, "r", &file->keyspaces[i].r, warnings);
        drop_zero(group, "w", &file->keyspaces[i].w, warnings);
    }
}
