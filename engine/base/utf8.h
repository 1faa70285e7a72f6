/* utf8: reads characters from bytes that need not be text (RFC 3629). */
#ifndef DUNLIN_BASE_UTF8_H
#define DUNLIN_BASE_UTF8_H

#include "engine/base/bytes.h"

/* A UTF-8 character, or a single byte that is not part of one. */
struct character {
    struct bytes bytes;
    uint32_t number;
    bool is_valid;
};

/* Takes the first one off a text that is not empty. */
struct character utf8_take(struct bytes *text);

#endif
