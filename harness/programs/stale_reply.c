#include "harness/programs/stale_reply.h"

#include "engine/base/text.h"
#include "harness/programs/reply_text.h"
#include "harness/scenario/name_set.h"
#include "server/text/quoting.h"

#include <inttypes.h>

bool stale_reply_is_possible(const struct command *command) {
    return name_set_has_term("GET MGET EXISTS STRLEN TTL PTTL", command->name);
}

static void append_value(const struct stale_read *read, struct buffer *to) {
    if (!read->existed) {
        text_append(to, read->speaks_resp3 ? "_\r\n" : "$-1\r\n");
        return;
    }
    append_format(to, "$%zu\r\n", read->value.size);
    buffer_append(to, read->value);
    text_append(to, "\r\n");
}

static int64_t number_of(const struct stale_read *read, int64_t fresh) {
    int64_t left = read->existed ? read->milliseconds_left : -2;
    if (read->command->place == PLACE_OF_EXISTS)
        return fresh - (read->exists && fresh > 0) + read->existed;
    if (read->command->place == PLACE_OF_STRLEN)
        return read->existed ? (int64_t)read->value.size : 0;
    return read->command->place == PLACE_OF_TTL && left > 0 ? (left + 500) / 1000 : left;
}

void stale_reply_append(const struct stale_read *read, struct bytes fresh, struct buffer *to) {
    struct reply_reader reader = {.bytes = fresh};
    struct reply head = {0};
    size_t size = 0;
    if (read->command->place == PLACE_OF_GET) {
        append_value(read, to);
        return;
    }
    CHECK(reply_next(&reader, &head) == REPLY_WHOLE);
    if (head.kind != REPLY_ARRAY) {
        append_format(to, ":%" PRId64 "\r\n", number_of(read, head.integer));
        return;
    }
    buffer_append(to, bytes_slice(fresh, 0, reader.at));
    for (size_t i = 0, at = reader.at; at < fresh.size; i++, at += size) {
        CHECK(reply_measure(bytes_slice(fresh, at, fresh.size - at), &size) == REPLY_WHOLE);
        if (i == read->key_index)
            append_value(read, to);
        else
            buffer_append(to, bytes_slice(fresh, at, size));
    }
}
