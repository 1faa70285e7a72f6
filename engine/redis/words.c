#include "engine/redis/words.h"

enum { SHOWN_NAME_BYTES = 128 };

void command_append_lower(struct buffer *to, struct bytes name) {
    size_t from = to->size;
    resp_append_clean(to, name, SHOWN_NAME_BYTES);
    for (size_t i = from; i < to->size; i++) {
        if (to->data[i] >= 'A' && to->data[i] <= 'Z')
            to->data[i] = (uint8_t)(to->data[i] + ('a' - 'A'));
    }
}

void command_put_wrong_count(struct buffer *out, struct bytes name) {
    resp_open_error(out, "ERR wrong number of arguments for '");
    command_append_lower(out, name);
    text_append(out, "' command");
    resp_close_error(out);
}

void command_put_siblings_error(struct buffer *out, uint32_t count) {
    resp_open_error(out, "SIBLINGS the key has ");
    text_append_u64(out, count);
    text_append(out, " concurrent values: read them with DGET, then write one with DSET and the "
                     "context");
    resp_close_error(out);
}

void command_put_too_large(struct buffer *out, const char *what, uint64_t bytes_max) {
    resp_open_error(out, "REFUSED nothing was done: the ");
    text_append(out, what);
    text_append(out, " has more than ");
    text_append_u64(out, bytes_max);
    text_append(out, " bytes");
    resp_close_error(out);
}
