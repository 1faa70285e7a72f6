#include "server/procedures/view/differing_settings.h"

/* Cuts off the first line, with its line feed. Empty when there is none. */
static struct bytes take_line(struct bytes *text) {
    const uint8_t *end = text->size == 0 ? NULL : memchr(text->data, '\n', text->size);
    struct bytes line = bytes_slice(*text, 0, end == NULL ? 0 : (size_t)(end - text->data) + 1);
    *text = bytes_slice(*text, line.size, text->size - line.size);
    return line;
}

static struct bytes subject_of(struct bytes line) {
    const uint8_t *end = memmem(line.data, line.size, ": ", 2);
    return end == NULL ? line : bytes_slice(line, 0, (size_t)(end - line.data));
}

static void add_line(struct buffer *lines, struct bytes added) {
    struct buffer merged = {0};
    bool is_known = false;
    struct bytes left = buffer_bytes(lines), line;
    while ((line = take_line(&left)).size > 0) {
        bool is_same = bytes_equal(subject_of(line), subject_of(added));
        buffer_append(&merged, is_same && added.size > line.size ? added : line);
        is_known |= is_same;
    }
    if (!is_known)
        buffer_append(&merged, added);
    buffer_deinit(lines);
    *lines = merged;
}

void differing_settings_add(struct buffer *lines, const redisReply *answer) {
    if (answer == NULL || answer->type != REDIS_REPLY_STRING)
        return;
    struct bytes left = bytes_of(answer->str, answer->len), line;
    while ((line = take_line(&left)).size > 0)
        add_line(lines, line);
}
