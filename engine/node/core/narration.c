#include "engine/node/core/narration.h"

#include "engine/base/text.h"
#include "engine/node/core/core.h"

enum { NARRATED_KEY_MAX = 64 };

bool narrates(const struct node *node, enum note_level level) {
    return level <= node->config.note_level;
}

void narrate_fields(struct node *node, enum note_level level, struct bytes sentence,
                    const struct note_field *fields) {
    if (narrates(node, level))
        effects_note_fields(node->effects, level, sentence, fields);
}

static void note(struct node *node, enum note_level level, struct buffer *line) {
    narrate_fields(node, level, buffer_bytes(line), NULL);
    buffer_deinit(line);
}

/* `more` may be {0}. */
static void note_member(struct node *node, enum note_level level, struct buffer *line,
                        uint32_t member, struct note_field more) {
    const struct note_field fields[] = {
        {.name = "member", .text = node->members[member].name}, more, {0}};
    narrate_fields(node, level, buffer_bytes(line), fields);
    buffer_deinit(line);
}

static void append_member(const struct node *node, uint32_t member, struct buffer *line) {
    buffer_append(line, node->members[member].name);
}

void narrate(struct node *node, enum note_level level, const char *sentence) {
    if (!narrates(node, level))
        return;
    struct buffer line = {0};
    text_append(&line, sentence);
    note(node, level, &line);
}

void narrate_member(struct node *node, enum note_level level, uint32_t member, const char *words) {
    if (!narrates(node, level))
        return;
    struct buffer line = {0};
    append_member(node, member, &line);
    text_append(&line, " ");
    text_append(&line, words);
    note_member(node, level, &line, member, (struct note_field){0});
}

void narrate_count(struct node *node, enum note_level level, const char *before, uint64_t count,
                   const char *after, uint32_t member) {
    if (!narrates(node, level))
        return;
    struct buffer line = {0};
    text_append(&line, before);
    text_append(&line, " ");
    text_append_u64(&line, count);
    text_append(&line, " ");
    text_append(&line, after);
    text_append(&line, " ");
    append_member(node, member, &line);
    note_member(node, level, &line, member,
                (struct note_field){.name = "count", .number = count, .is_number = true});
}

void narrate_about_key(struct node *node, enum note_level level, const char *words, uint32_t member,
                       struct bytes key) {
    if (!narrates(node, level))
        return;
    struct buffer line = {0};
    text_append(&line, words);
    text_append(&line, " ");
    append_member(node, member, &line);
    text_append(&line, ": key ");
    size_t start = line.size;
    full_key_describe(full_key_split(key), NARRATED_KEY_MAX, &line);
    struct bytes quoted = bytes_slice(buffer_bytes(&line), start, line.size - start);
    note_member(node, level, &line, member, (struct note_field){.name = "key", .text = quoted});
}

void narrate_bytes(struct node *node, enum note_level level, const char *words, struct bytes why) {
    if (!narrates(node, level))
        return;
    struct buffer line = {0};
    text_append(&line, words);
    text_append(&line, ": ");
    buffer_append(&line, why);
    narrate_fields(node, level, buffer_bytes(&line),
                   (const struct note_field[]){{.name = "detail", .text = why}, {0}});
    buffer_deinit(&line);
}

void narrate_entries(struct node *node, const struct store_batch *batch) {
    if (!narrates(node, NOTE_ENTRY))
        return;
    struct buffer line = {0};
    for (uint32_t i = 0; i < batch->count; i++) {
        buffer_put_bytes(&line, batch->entries[i].key);
        buffer_put_bytes(&line, batch->entries[i].value);
    }
    note(node, NOTE_ENTRY, &line);
}

void narrate_removed(struct node *node, struct bytes prefix) {
    struct store_batch batch = {.count = 1};
    batch.entries[0].key = prefix;
    narrate_entries(node, &batch);
}
