#include "server/text/quoting.h"

#include "engine/base/text.h"

#include <stdarg.h>
#include <stdio.h>
#include <strings.h>
#include <utf8proc.h>

#define LETTERS_AND_DIGITS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

void append_format(struct buffer *to, const char *format, ...) {
    va_list arguments, again;
    va_start(arguments, format);
    va_copy(again, arguments);
    enum { USUAL_SIZE = 128 };
    int size = vsnprintf((char *)buffer_reserve(to, USUAL_SIZE), USUAL_SIZE, format, arguments);
    CHECK(size >= 0);
    if (size >= USUAL_SIZE)
        (void)vsnprintf((char *)buffer_reserve(to, (size_t)size + 1), (size_t)size + 1, format,
                        again);
    to->size += (size_t)size;
    va_end(again);
    va_end(arguments);
}

/* A UTF-8 character, or a single byte that is not part of one. */
struct character {
    struct bytes bytes;
    uint32_t number;
    bool is_valid;
};

/* Takes the first one off a text that is not empty. */
static struct character utf8_take(struct bytes *text) {
    int32_t number;
    utf8proc_ssize_t size = utf8proc_iterate(text->data, (utf8proc_ssize_t)text->size, &number);
    struct character first = {bytes_slice(*text, 0, size > 0 ? (size_t)size : 1),
                              size > 0 ? (uint32_t)number : text->data[0], size > 0};
    *text = bytes_slice(*text, first.bytes.size, text->size - first.bytes.size);
    return first;
}

bool is_utf8(struct bytes text) {
    while (text.size > 0) {
        if (!utf8_take(&text).is_valid)
            return false;
    }
    return true;
}

void append_as_utf8(struct buffer *to, struct bytes text) {
    enum { CHARACTER_BYTES_MAX = 4 };
    while (text.size > 0) {
        uint8_t *room = buffer_reserve(to, CHARACTER_BYTES_MAX);
        to->size += (size_t)utf8proc_encode_char((int32_t)utf8_take(&text).number, room);
    }
}

/* Not a control character, and nothing that YAML forbids or takes for the end of a line. */
static bool is_printable(uint32_t number) {
    return number >= ' ' && (number < 0x7f || number >= 0xa0) && number != 0x2028 &&
           number != 0x2029 && number != 0xfeff && number != 0xfffe && number != 0xffff;
}

void append_json_bytes(struct buffer *to, struct bytes text) {
    text_append(to, "\"");
    while (text.size > 0) {
        struct character character = utf8_take(&text);
        if (character.number == '"' || character.number == '\\')
            buffer_put_u8(to, '\\');
        if (character.is_valid && is_printable(character.number))
            buffer_append(to, character.bytes);
        else
            append_format(to, "\\u%04x", character.number);
    }
    text_append(to, "\"");
}

void append_json_text(struct buffer *to, const char *text) {
    append_json_bytes(to, bytes_of_text(text));
}

void append_yaml_text(struct buffer *to, const char *text) {
    bool is_simple = text[strspn(text, LETTERS_AND_DIGITS "_./+-")] == 0;
    if (is_simple && text[strspn(text, "-.")] != 0 && strcasecmp(text, "null") != 0)
        text_append(to, text);
    else
        append_json_text(to, text);
}

void append_xml_text(struct buffer *to, struct bytes text) {
    while (text.size > 0) {
        struct character character = utf8_take(&text);
        uint32_t number = character.number;
        if (!character.is_valid)
            text_append(to, "\xef\xbf\xbd");
        else if (number == '<' || number == '>' || number == '&' || number == '"')
            append_format(to, "&#%u;", number);
        else if (is_printable(number) || number == '\n' || number == '\t')
            buffer_append(to, character.bytes);
        else
            buffer_put_u8(to, '?');
    }
}

void append_one_line(struct buffer *to, struct bytes text) {
    while (text.size > 0) {
        struct character character = utf8_take(&text);
        bool is_kept = character.is_valid && is_printable(character.number);
        buffer_append(to, is_kept ? character.bytes : bytes_of_text(" "));
    }
}

void append_shell_word(struct buffer *to, const char *word) {
    static const char PLAIN[] = LETTERS_AND_DIGITS "_-./:,=+@%";
    if (word[0] != 0 && word[strspn(word, PLAIN)] == 0) {
        text_append(to, word);
        return;
    }
    text_append(to, "'");
    for (; *word != 0; word++) {
        if (*word == '\'')
            text_append(to, "'\\''");
        else
            buffer_put_u8(to, (uint8_t)*word);
    }
    text_append(to, "'");
}
