#include "server/log/log_json.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"

enum {
    FIELD_BYTES_MAX = 1024,
    /* Further fields are left out, so that the message has room. */
    HEAD_BYTES_MAX = 2048,
    /* A byte can become \u00NN. */
    ESCAPE_BYTES = 6,
};

/* Appends a string of at most `room` bytes, quotes included. A cut one ends in "...". */
static void append_cut(struct buffer *to, struct bytes text, size_t room) {
    size_t start = to->size, size = text.size < room ? text.size : room;
    for (;; size -= size / 8 + 1) {
        /* A cut inside a UTF-8 character would leave stray bytes. */
        for (int i = 0; i < 3 && size > 0 && size < text.size && text.data[size] >> 6 == 2; i++)
            size--;
        to->size = start;
        append_json_bytes(to, bytes_slice(text, 0, size));
        if (size < text.size) {
            to->size--;
            text_append(to, "...\"");
        }
        if (to->size - start <= room)
            return;
    }
}

static void append_field(struct buffer *to, const struct note_field *field) {
    append_format(to, ",\"%s\":", field->name);
    if (field->is_number)
        text_append_u64(to, field->number);
    else
        append_cut(to, field->text, FIELD_BYTES_MAX);
}

size_t log_json_format(const struct log_record *record, char line[LOG_LINE_BYTES_MAX]) {
    /* So large that the buffer never grows. */
    uint8_t space[(ESCAPE_BYTES + 1) * LOG_LINE_BYTES_MAX];
    struct buffer to = {.data = space, .capacity = sizeof space};
    append_format(&to, "{\"time\":\"%s\",\"level\":\"%s\",\"node\":", record->time, record->level);
    if (record->node[0] == 0)
        text_append(&to, "null");
    else
        append_cut(&to, bytes_of_text(record->node), FIELD_BYTES_MAX);
    for (const struct note_field *field = record->fields;
         field != NULL && field->name != NULL && to.size < HEAD_BYTES_MAX; field++)
        append_field(&to, field);
    text_append(&to, ",\"message\":");
    append_cut(&to, record->message, LOG_LINE_BYTES_MAX - to.size - strlen("}\n"));
    text_append(&to, "}\n");
    memcpy(line, to.data, to.size);
    return to.size;
}
