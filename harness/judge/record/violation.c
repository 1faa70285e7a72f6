#include "harness/judge/record/violation.h"

#include "engine/base/text.h"

#include <stdio.h>
#include <string.h>

void violation_take_rule(struct violation *violation, const char *format) {
    if (violation->rule[0] != 0)
        return;
    for (size_t size = 0; *format != 0 && size < sizeof violation->rule - 1;) {
        size_t words = strcspn(format, "%");
        size += (size_t)snprintf(violation->rule + size, sizeof violation->rule - size, "%.*s%s",
                                 (int)words, format, format[words] == 0 ? "" : "…");
        format += words;
        format += strcspn(format, "dufsx");
        format += *format != 0;
    }
}

static const char ANYTHING[] = "…";

/* Cuts the first word off. */
static struct bytes take_word(struct bytes *sentence) {
    const uint8_t *blank = memchr(sentence->data, ' ', sentence->size);
    size_t size = blank == NULL ? sentence->size : (size_t)(blank - sentence->data);
    struct bytes word = bytes_slice(*sentence, 0, size);
    size += blank != NULL;
    *sentence = bytes_slice(*sentence, size, sentence->size - size);
    return word;
}

void violation_append_shape(struct bytes line, struct buffer *to) {
    while (line.size > 0) {
        struct bytes word = take_word(&line);
        bool has_digit = false;
        for (size_t i = 0; i < word.size; i++)
            has_digit |= word.data[i] >= '0' && word.data[i] <= '9';
        text_append(to, " ");
        buffer_append(to, has_digit ? bytes_of_text(ANYTHING) : word);
    }
}
