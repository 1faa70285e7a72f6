#include "server/daemon/join_settings.h"

#include "engine/base/quantity.h"
#include "engine/base/text.h"
#include "server/daemon/notes.h"
#include "server/tools/cluster/node_answer.h"

enum unit { UNIT_POLICY, UNIT_MILLISECONDS, UNIT_BYTES, UNIT_COUNT };

struct compared {
    const char *setting, *asked; /* its names in a file and in CONFIG GET */
    uint64_t ours;
    enum unit unit;
    bool is_settled; /* it was warned of, or does not matter */
};

static const struct {
    const char *setting, *asked;
} POLICIES[] = {[STORE_SYNC_ALWAYS] = {"always", "always"},
                [STORE_SYNC_INTERVAL] = {"interval", "everysec"},
                [STORE_SYNC_NEVER] = {"never", "no"}};

/* False when the member does not tell: an older release. */
static bool parse(const char *text, enum unit unit, uint64_t *value) {
    if (unit != UNIT_POLICY)
        return text_parse_u64(bytes_of_text(text), value);
    for (*value = 0; *value < sizeof POLICIES / sizeof POLICIES[0]; ++*value) {
        if (strcmp(text, POLICIES[*value].asked) == 0)
            return true;
    }
    return false;
}

static void append_value(struct buffer *to, enum unit unit, uint64_t value) {
    if (unit == UNIT_POLICY)
        text_append(to, POLICIES[value].setting);
    else if (unit == UNIT_MILLISECONDS)
        quantity_append_duration(to, duration_of_milliseconds(value));
    else if (unit == UNIT_BYTES)
        quantity_append_size(to, value);
    else
        text_append_u64(to, value);
}

static void compare(struct compared *row, const redisReply *settings, struct bytes member) {
    uint64_t theirs;
    if (row->is_settled || !parse(map_text(settings, row->asked), row->unit, &theirs) ||
        theirs == row->ours)
        return;
    struct buffer text = {0};
    append_value(&text, row->unit, row->ours);
    text_append(&text, " here, and ");
    append_value(&text, row->unit, theirs);
    text_append(&text, " on ");
    text_append_quoted(&text, member, MAP_NAME_MAX);
    note_report(NOTE_WARNING, "%s is %.*s. It is not inherited: set it in this node's file",
                row->setting, (int)text.size, (const char *)text.data);
    buffer_deinit(&text);
    row->is_settled = true;
}

void join_settings_warn(const struct change_client *client, const struct node_config *config) {
    struct compared rows[] = {
        {"store.sync", "appendfsync", config->store.sync, UNIT_POLICY, false},
        {"store.sync_interval", "sync-interval-ms",
         config->store.sync_interval.nanoseconds / duration_of_milliseconds(1).nanoseconds,
         UNIT_MILLISECONDS, config->store.sync != STORE_SYNC_INTERVAL},
        {"limits.key", "key-bytes-max", config->key_bytes_max, UNIT_BYTES, false},
        {"limits.value", "value-bytes-max", config->value_bytes_max, UNIT_BYTES, false},
        {"limits.hints", "hint-bytes-max", config->hint_bytes_max, UNIT_BYTES, false},
        {"limits.requests", "requests-max", config->requests_max, UNIT_COUNT, false},
        {"limits.pipeline", "pipeline-max", config->pipeline_max, UNIT_COUNT, false},
    };
    const struct map_contents *map = cluster_map_contents(client->map);
    for (uint32_t i = 0; i < map->member_count; i++) {
        const struct map_member *member = &map->members[i];
        if (bytes_equal(member->name, config->name))
            continue;
        redisReply *settings = change_member_ask(member, 3, (const char *[]){"CONFIG", "GET", "*"});
        for (size_t j = 0; settings != NULL && j < sizeof rows / sizeof rows[0]; j++)
            compare(&rows[j], settings, member->name);
        freeReplyObject(settings);
    }
}
