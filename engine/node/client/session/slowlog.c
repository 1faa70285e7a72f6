#include "engine/node/client/session/slowlog.h"

#include "engine/node/client/session/session.h"

enum { WORDS_MAX = 32, WORD_BYTES_MAX = 128 };

/* --- keeping ---------------------------------------------------------------------------------- */

/* The last place is for the note of how many words are left out. */
static uint32_t words_shown(uint32_t count) {
    return count > WORDS_MAX ? WORDS_MAX - 1 : count;
}

static size_t bytes_kept(size_t size) {
    return size < WORD_BYTES_MAX ? size : WORD_BYTES_MAX;
}

void slowlog_excerpt(const struct call *call, struct buffer *excerpt) {
    uint32_t kept = words_shown(command_public_words(call));
    buffer_clear(excerpt);
    uint8_t *to = buffer_reserve(excerpt, sizeof kept + kept * (sizeof kept + WORD_BYTES_MAX));
    memcpy(to, &call->count, sizeof call->count);
    to += sizeof call->count;
    for (uint32_t i = 0; i < kept; i++) {
        struct bytes word = call->has_marked_keys ? command_sent_word(call, i) : call->words[i];
        uint32_t size = (uint32_t)word.size;
        memcpy(to, &size, sizeof size);
        /* gcc makes a bounded memcpy() a string instruction, which is slow for short words. */
        if (size > 0)
            memmove(to + sizeof size, word.data, bytes_kept(size));
        to += sizeof size + bytes_kept(size);
    }
    excerpt->size = (size_t)(to - excerpt->data);
}

static void replace(struct buffer *buffer, struct bytes bytes) {
    buffer_clear(buffer);
    buffer_append(buffer, bytes);
}

void slowlog_add(struct slowlog *log, const struct session *session, struct bytes excerpt,
                 uint64_t microseconds) {
    struct slowlog_entry *entry;
    if (log->ring.count < session->config->slowlog_max) {
        entry = LIST_ADD(&log->ring);
        *entry = (struct slowlog_entry){0};
    } else {
        entry = &log->ring.items[log->oldest];
        log->oldest = (log->oldest + 1) % log->ring.count;
    }
    entry->id = log->next_id++;
    entry->wall_seconds = node_wall(session->node).milliseconds / 1000;
    entry->microseconds = microseconds;
    replace(&entry->excerpt, excerpt);
    replace(&entry->client_address, buffer_bytes(&session->remote));
    replace(&entry->client_name, buffer_bytes(&session->name));
}

void slowlog_reset(struct slowlog *log) {
    for (uint32_t i = 0; i < log->ring.count; i++) {
        buffer_deinit(&log->ring.items[i].excerpt);
        buffer_deinit(&log->ring.items[i].client_address);
        buffer_deinit(&log->ring.items[i].client_name);
    }
    LIST_DEINIT(&log->ring);
    log->oldest = 0;
}

/* --- showing ---------------------------------------------------------------------------------- */

static void put_word(struct buffer *out, struct bytes kept, uint64_t more, const char *of_what) {
    struct buffer word = {0};
    buffer_append(&word, kept);
    if (more > 0) {
        text_append(&word, "... (");
        text_append_u64(&word, more);
        text_append(&word, of_what);
    }
    resp_put_bulk(out, buffer_bytes(&word));
    buffer_deinit(&word);
}

void slowlog_put_excerpt(struct buffer *out, struct bytes excerpt, bool shows_arguments) {
    struct reader reader = reader_of(excerpt);
    uint32_t count = reader_u32(&reader), shown = words_shown(count);
    resp_put_array(out, shown + (shown < count));
    for (uint32_t i = 0; i < shown; i++) {
        if (reader_finished(&reader) || (i > 0 && !shows_arguments)) {
            resp_put_text(out, "(redacted)");
            continue;
        }
        uint32_t size = reader_u32(&reader);
        struct bytes kept = reader_take(&reader, bytes_kept(size));
        put_word(out, kept, size - kept.size, " more bytes)");
    }
    if (shown < count)
        put_word(out, (struct bytes){0}, count - shown, " more arguments)");
}
