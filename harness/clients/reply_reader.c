#include "harness/clients/reply_reader.h"

#include "engine/base/text.h"
#include "engine/redis/resp.h"

enum { LINE_MAX_BYTES = 4096 };

enum reply_state reply_take_part(struct reader *reader, struct reply_part *part) {
    const uint8_t *begin = reader->data;
    const uint8_t *end = reader->left > 0 ? memchr(begin, '\n', reader->left) : NULL;
    int64_t count = 0;
    if (end == NULL)
        return REPLY_CUT;
    struct bytes line = reader_take(reader, (size_t)(end - begin) + 1);
    if (line.size < strlen("_\r\n") || end[-1] != '\r')
        return REPLY_MALFORMED;
    *part = (struct reply_part){.kind = *begin,
                                .is_head = *begin == '*' || *begin == '~' || *begin == '%' ||
                                           *begin == '>',
                                .is_bulk = *begin == '$' || *begin == '=',
                                .text = bytes_slice(line, 1, line.size - strlen("_\r\n"))};
    if ((part->is_head || part->is_bulk) &&
        (!text_parse_i64(part->text, &count) || count < -1 || count > REPLY_BULK_MAX))
        return REPLY_MALFORMED;
    part->count = count;
    part->is_null = count < 0 || part->kind == '_';
    if (part->is_bulk && !part->is_null) {
        part->text = reader_take(reader, (size_t)count);
        (void)reader_take(reader, strlen("\r\n"));
    } else if (!part->is_null) {
        part->elements = (uint64_t)count * (part->kind == '%' ? 2 : 1);
    }
    part->encoded = bytes_of(begin, (size_t)(reader->data - begin));
    return reader->failed ? REPLY_CUT : REPLY_WHOLE;
}

static bool decode_resp2(const struct reply_part *part, struct reply *reply) {
    *reply = (struct reply){.text = part->text, .integer = part->count};
    switch (part->kind) {
    case '+':
    case '-':
        reply->kind = part->kind == '+' ? REPLY_STATUS : REPLY_ERROR;
        return memchr(part->encoded.data, '\r', 1 + part->text.size) == NULL;
    case ':':
        reply->kind = REPLY_INTEGER;
        return text_parse_i64(part->text, &reply->integer);
    case '$':
    case '*':
        reply->kind = part->is_null ? REPLY_NULL : part->is_bulk ? REPLY_BULK : REPLY_ARRAY;
        return part->elements <= REPLY_ELEMENTS_MAX;
    default:
        return false;
    }
}

enum reply_state reply_next(struct reply_reader *reader, struct reply *reply) {
    size_t left = reader->bytes.size - reader->at;
    struct reader rest = reader_of(bytes_slice(reader->bytes, reader->at, left));
    struct reply_part part = {0};
    enum reply_state state = reply_take_part(&rest, &part);
    if (state != REPLY_WHOLE)
        return !part.is_bulk && left > LINE_MAX_BYTES ? REPLY_MALFORMED : state;
    reader->at += part.encoded.size;
    return decode_resp2(&part, reply) ? REPLY_WHOLE : REPLY_MALFORMED;
}

enum reply_state reply_next_value(struct reply_reader *reader, struct reply *reply) {
    enum reply_state state = reply_next(reader, reply);
    if (state != REPLY_WHOLE || reply->kind != REPLY_ARRAY)
        return state;
    int64_t count = reply->integer;
    state = reply_next(reader, reply);
    if (state != REPLY_WHOLE)
        return state;
    if (count != (bytes_equal(reply->text, bytes_of_text("set")) ? 2 : 3))
        return REPLY_MALFORMED;
    bool ends_with_score = bytes_equal(reply->text, bytes_of_text("zset"));
    struct reply score;
    while (state == REPLY_WHOLE && --count > 0)
        state = reply_next(reader, ends_with_score && count == 1 ? &score : reply);
    return state;
}

enum reply_state reply_is_complete(struct bytes bytes, size_t *size) {
    struct reply_reader reader = {.bytes = bytes};
    int64_t due = 1;
    while (due > 0) {
        struct reply reply;
        enum reply_state state = reply_next(&reader, &reply);
        if (state != REPLY_WHOLE)
            return state;
        due += reply.kind == REPLY_ARRAY ? reply.integer - 1 : -1;
        if (due > REPLY_ELEMENTS_MAX)
            return REPLY_MALFORMED;
    }
    *size = reader.at;
    return REPLY_WHOLE;
}

void reply_put_command(struct buffer *to, const struct bytes *words, uint32_t count) {
    resp_put_array(to, count);
    for (uint32_t i = 0; i < count; i++)
        resp_put_bulk(to, words[i]);
}

void reply_put_select(struct buffer *to, uint8_t database) {
    struct buffer number = {0};
    text_append_u64(&number, database);
    reply_put_command(to, (struct bytes[]){bytes_of_text("SELECT"), buffer_bytes(&number)}, 2);
    buffer_deinit(&number);
}
