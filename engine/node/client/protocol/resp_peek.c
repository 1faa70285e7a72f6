#include "engine/node/client/protocol/resp_peek.h"

enum { WORDS_MAX = 16, DIGITS_MAX = 6, DECIMAL = 10, LINE_END = 2 };

/* Of a line such as "$12\r\n". */
static inline size_t take_size(struct reader *input, uint8_t type) {
    size_t size = 0, at = 1;
    for (; at < input->left && at <= DIGITS_MAX && input->data[at] != '\r'; at++)
        size = size * DECIMAL + (uint8_t)(input->data[at] - '0');
    struct bytes line = reader_take(input, at + LINE_END);
    input->failed |= line.size == 0 || line.data[0] != type || line.data[at] != '\r';
    return size;
}

bool resp_peek_key(struct reader *input, struct bytes *key) {
    size_t count = take_size(input, '*');
    *key = (struct bytes){0};
    input->failed |= count > WORDS_MAX;
    for (size_t i = 0; i < count && !input->failed; i++) {
        size_t size = take_size(input, '$');
        struct bytes line = reader_take(input, size + LINE_END);
        if (i == 1)
            *key = (struct bytes){line.data, size};
    }
    return !input->failed;
}
