#include "engine/node/shape/map_log.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_text.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/shape/shape.h"

enum { FIELDS_MAX = 6 };

struct message {
    struct buffer line;
    struct note_field fields[FIELDS_MAX + 1];
    uint32_t field_count;
};

void map_log_deinit(struct map_log *log) {
    cluster_map_destroy(log->known);
    buffer_deinit(&log->user);
    buffer_deinit(&log->client);
}

void map_log_proposed(struct map_log *log, const struct cluster_map *map) {
    log->proposed = cluster_map_digest(map);
    buffer_clear(&log->user);
    buffer_clear(&log->client);
}

void map_log_asked(struct map_log *log, struct bytes map, struct bytes user, struct bytes client) {
    if (hash64(map) != log->proposed || log->user.size > 0)
        return;
    buffer_append(&log->user, user);
    buffer_append(&log->client, client);
}

void map_log_begin(struct node *node) {
    struct map_log *log = &node->shape->log;
    const struct cluster_map *map = agreement_map(node->shape->agreement);
    if (map == NULL || !narrates(node, NOTE_INFO))
        return;
    struct buffer problem = {0};
    cluster_map_destroy(log->known);
    log->known = cluster_map_decode(cluster_map_bytes(map), &problem);
    CHECK(log->known != NULL);
    buffer_deinit(&problem);
}

static void add_field(struct message *message, struct note_field field) {
    CHECK(message->field_count < FIELDS_MAX);
    message->fields[message->field_count++] = field;
}

static void add_number(struct message *message, const char *words, const char *name,
                       uint64_t number) {
    text_append(&message->line, words);
    text_append_u64(&message->line, number);
    add_field(message, (struct note_field){.name = name, .number = number, .is_number = true});
}

static void add_text(struct message *message, const char *words, const char *name,
                     struct bytes text) {
    text_append(&message->line, words);
    text_append_quoted(&message->line, text, MAP_TEXT_MAX);
    add_field(message, (struct note_field){.name = name, .text = text});
}

static void add_origin(struct message *message, const struct node *node,
                       const struct cluster_map *map) {
    const struct map_log *log = &node->shape->log;
    bool is_own = cluster_map_digest(map) == log->proposed;
    uint32_t proposer =
        is_own ? node->self : member_of_id(node, agreement_proposer(node->shape->agreement));
    if (proposer == MEMBER_NONE)
        return;
    add_text(message, " (proposed by ", "proposer", node->members[proposer].name);
    if (is_own && log->user.size > 0) {
        add_text(message, " for user ", "user", buffer_bytes(&log->user));
        add_text(message, " at ", "client", buffer_bytes(&log->client));
    } else if (is_own) {
        text_append(&message->line, " on its own");
    }
    text_append(&message->line, ")");
}

void map_log_change(struct node *node) {
    struct map_log *log = &node->shape->log;
    if (!narrates(node, NOTE_INFO))
        return;
    const struct cluster_map *map = agreement_map(node->shape->agreement);
    const struct map_contents *after = cluster_map_contents(map);
    struct message message = {0};
    struct buffer change = {0};
    add_number(&message, "cluster map ", "map_version", after->version);
    if (log->known == NULL) {
        text_append(&change, "this node has no earlier map to compare it with");
    } else {
        const struct map_contents *before = cluster_map_contents(log->known);
        map_describe_difference(before, after, &change);
        if (before->version + 1 != after->version)
            add_number(&message, ", after ", "previous_version", before->version);
    }
    text_append(&message.line, ": ");
    buffer_append(&message.line, buffer_bytes(&change));
    add_field(&message, (struct note_field){.name = "change", .text = buffer_bytes(&change)});
    add_origin(&message, node, map);
    narrate_fields(node, NOTE_INFO, buffer_bytes(&message.line), message.fields);
    buffer_deinit(&message.line);
    buffer_deinit(&change);
    map_log_begin(node);
}
