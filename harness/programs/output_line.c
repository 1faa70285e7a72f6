#include "harness/programs/output_line.h"

#include "server/text/quoting.h"

#include <ctype.h>
#include <stdio.h>

enum { ESCAPE = 27 };

struct output_line output_line_of(struct bytes printed, struct buffer *storage) {
    bool is_escaped = false;
    size_t indent = 0;
    for (size_t i = 0; i < printed.size; i++) {
        is_escaped |= printed.data[i] == ESCAPE;
        if (!is_escaped && (storage->size > 0 || !isspace(printed.data[i])))
            buffer_put_u8(storage, printed.data[i]);
        else if (!is_escaped)
            indent++;
        is_escaped &= !isalpha(printed.data[i]);
    }
    while (storage->size > 0 && isspace(storage->data[storage->size - 1]))
        storage->size--;
    buffer_put_u8(storage, 0);
    return (struct output_line){(const char *)storage->data, indent};
}

struct bytes output_line_group(const char *text, regmatch_t match) {
    return match.rm_so < 0 ? (struct bytes){0}
                           : bytes_of(text + match.rm_so, (size_t)(match.rm_eo - match.rm_so));
}

void test_text_append(char to[TEST_TEXT_MAX], struct bytes text) {
    struct buffer line = {0};
    size_t used = strlen(to);
    append_one_line(&line, text);
    if (line.size > 0)
        (void)snprintf(to + used, TEST_TEXT_MAX - used, "%s%.*s", used > 0 ? " " : "",
                       (int)line.size, (const char *)line.data);
    for (used = strlen(to); !is_utf8(bytes_of(to, used));)
        to[--used] = 0;
    buffer_deinit(&line);
}
