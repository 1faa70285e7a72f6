#include "server/procedures/core/node_info.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

static const struct field {
    const char *name;
    size_t offset;
} FIELDS[] = {
#define INFO_FIELD(name) {#name, offsetof(struct node_info, name)},
    INFO_FIELDS
#undef INFO_FIELD
};
enum { FIELD_COUNT = sizeof FIELDS / sizeof *FIELDS };

/* Nodes write their fields in the order of the table, so the search begins at `*next`. */
static void take_line(struct node_info *info, char *line, size_t *next) {
    char *colon = strchr(line, ':');
    if (colon == NULL)
        return;
    *colon = 0;
    for (size_t i = 0; i < FIELD_COUNT; i++) {
        size_t at = (*next + i) % FIELD_COUNT;
        if (strcmp(FIELDS[at].name, line) != 0)
            continue;
        *(struct info_value *)((char *)info + FIELDS[at].offset) =
            (struct info_value){colon + 1, strtoull(colon + 1, NULL, 10)};
        *next = at + 1;
        return;
    }
}

bool node_info_take(struct node_info *info, redisReply *reply) {
    node_info_deinit(info);
    info->reply = reply;
    if (reply == NULL || reply->str == NULL)
        return reply != NULL;
    char *rest = NULL;
    size_t next = 0;
    for (char *line = strtok_r(reply->str, "\r\n", &rest); line != NULL;
         line = strtok_r(NULL, "\r\n", &rest))
        take_line(info, line, &next);
    return true;
}

void node_info_deinit(struct node_info *info) {
    freeReplyObject(info->reply);
    *info = (struct node_info){0};
}

uint64_t node_info_stored_bytes(const struct node_info *info) {
    return info->table_bytes.number + info->memtable_bytes.number +
           info->frozen_memtable_bytes.number;
}
