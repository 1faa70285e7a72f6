#include "engine/base/utf8.h"

static struct character first_character(struct bytes text) {
    /* The least that each length may stand for: what is shorter must be written so. */
    static const uint32_t LEAST[] = {0, 0, 0x80, 0x800, 0x10000};
    uint8_t first = text.data[0];
    struct character byte = {bytes_slice(text, 0, 1), first, first < 0x80};
    size_t size = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
    if (first < 0xc0 || first >= 0xf8 || size > text.size)
        return byte;
    uint32_t number = first & (0x7fu >> size);
    for (size_t i = 1; i < size; i++) {
        if ((text.data[i] & 0xc0) != 0x80)
            return byte;
        number = number << 6 | (text.data[i] & 0x3fu);
    }
    bool is_surrogate = number >= 0xd800 && number < 0xe000;
    if (number < LEAST[size] || number > 0x10ffff || is_surrogate)
        return byte;
    return (struct character){bytes_slice(text, 0, size), number, true};
}

struct character utf8_take(struct bytes *text) {
    struct character first = first_character(*text);
    *text = bytes_slice(*text, first.bytes.size, text->size - first.bytes.size);
    return first;
}
