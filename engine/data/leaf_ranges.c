#include "engine/data/leaf_ranges.h"

#include "engine/base/check.h"
#include "engine/base/min_max.h"
#include "engine/data/entry_key.h"

enum { POSITION_BYTES = 3, RANGE_BYTES = 8 };

struct leaf_range leaf_range_of_partition(uint32_t partition) {
    CHECK(partition <= UINT16_MAX);
    return (struct leaf_range){partition << 8, partition << 8 | UINT8_MAX};
}

/* The bound of a block may be shorter than any key. */
static uint32_t position_of(struct bytes entry) {
    uint32_t position = 0;
    for (size_t i = 1; i <= POSITION_BYTES; i++)
        position = position << 8 | (i < entry.size ? entry.data[i] : 0U);
    return position;
}

struct leaf_range leaf_range_of_entries(struct bytes from, struct bytes to) {
    uint8_t first_space = from.size == 0 ? 0 : from.data[0];
    uint8_t last_space = to.size == 0 ? UINT8_MAX : to.data[0];
    if (first_space > ENTRY_DATA || last_space < ENTRY_DATA)
        return (struct leaf_range){1, 0};
    return (struct leaf_range){first_space < ENTRY_DATA ? 0 : position_of(from),
                               last_space > ENTRY_DATA ? LEAF_POSITION_MAX : position_of(to)};
}

struct leaf_range leaf_range_common(struct leaf_range one, struct leaf_range other) {
    return (struct leaf_range){max_u32(one.first, other.first), min_u32(one.last, other.last)};
}

static struct leaf_range take_range(struct reader *from) {
    uint32_t first = reader_u32(from);
    return (struct leaf_range){first, reader_u32(from)};
}

void leaf_ranges_add(struct buffer *set, struct leaf_range range) {
    CHECK(set->size % RANGE_BYTES == 0 && set->size / RANGE_BYTES <= LEAF_RANGES_MAX);
    if (leaf_range_is_empty(range))
        return;
    if (set->size > 0) {
        struct reader end = reader_of(bytes_of(set->data + set->size - RANGE_BYTES, RANGE_BYTES));
        struct leaf_range last = take_range(&end);
        bool touches = range.first <= last.last + 1 && last.first <= range.last + 1;
        if (touches || set->size / RANGE_BYTES == LEAF_RANGES_MAX) {
            range = (struct leaf_range){min_u32(range.first, last.first),
                                        max_u32(range.last, last.last)};
            set->size -= RANGE_BYTES;
        }
    }
    buffer_put_u32(set, range.first);
    buffer_put_u32(set, range.last);
}

bool leaf_ranges_meet(struct bytes set, struct leaf_range range) {
    struct reader reader = reader_of(set);
    while (reader.left > 0 && !leaf_range_is_empty(range)) {
        if (!leaf_range_is_empty(leaf_range_common(take_range(&reader), range)) || reader.failed)
            return true;
    }
    return false;
}

void leaf_ranges_add_within(struct buffer *set, struct bytes other, struct leaf_range range) {
    for (struct reader reader = reader_of(other); reader.left >= RANGE_BYTES;)
        leaf_ranges_add(set, leaf_range_common(take_range(&reader), range));
}

bool leaf_ranges_share(struct bytes set, struct bytes other, struct leaf_range range) {
    for (struct reader reader = reader_of(set); reader.left >= RANGE_BYTES;) {
        if (leaf_ranges_meet(other, leaf_range_common(take_range(&reader), range)))
            return true;
    }
    return false;
}

/* The ranges of a set have no order, and may touch. */
static bool covers(struct bytes set, struct leaf_range range) {
    for (struct reader reader = reader_of(set);
         !leaf_range_is_empty(range) && reader.left >= RANGE_BYTES;) {
        struct leaf_range part = leaf_range_common(take_range(&reader), range);
        if (leaf_range_is_empty(part) || part.first != range.first)
            continue;
        range.first = part.last + 1;
        reader = reader_of(set);
    }
    return leaf_range_is_empty(range);
}

bool leaf_ranges_cover(struct bytes set, struct bytes other, struct leaf_range range) {
    for (struct reader reader = reader_of(other); reader.left >= RANGE_BYTES;) {
        if (!covers(set, leaf_range_common(take_range(&reader), range)))
            return false;
    }
    return true;
}
