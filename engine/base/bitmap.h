/* bitmap: a set of small numbers in a buffer. Number i is bit i % 8 of byte i / 8. No zero byte
 * stands at the end, so equal sets have equal bytes, and an empty set has none.
 *
 *     bitmap_put(&set, 9, true);
 *     if (bitmap_has(buffer_bytes(&set), 9)) ...
 */
#ifndef DUNLIN_BASE_BITMAP_H
#define DUNLIN_BASE_BITMAP_H

#include "engine/base/bytes.h"

static inline bool bitmap_has(struct bytes set, size_t number) {
    return number / 8 < set.size && (set.data[number / 8] >> number % 8 & 1) != 0;
}

/* True when the set has changed. */
static inline bool bitmap_put(struct buffer *set, size_t number, bool is_member) {
    if (bitmap_has(buffer_bytes(set), number) == is_member)
        return false;
    while (set->size <= number / 8)
        buffer_put_u8(set, 0);
    set->data[number / 8] ^= (uint8_t)(1U << number % 8);
    while (set->size > 0 && set->data[set->size - 1] == 0)
        set->size--;
    return true;
}

#endif
