/* leaf_ranges: a set of Merkle leaves, as ranges of their positions in the order of stored keys.
 *
 *     position = partition * 256 + leaf
 *     set      = (first u32, last u32) ...
 *
 * The set is its own encoding, so a peer's is used as it came. A full set grows by widening its
 * last range: it may hold more than was added, but never less.
 *
 *     leaf_ranges_add(&set, leaf_range_of_partition(7));
 *     if (leaf_ranges_meet(buffer_bytes(&set), leaf_range_of_entries(from, to))) ...
 */
#ifndef DUNLIN_DATA_LEAF_RANGES_H
#define DUNLIN_DATA_LEAF_RANGES_H

#include "engine/base/bytes.h"

enum { LEAF_RANGES_MAX = 512, LEAF_POSITION_MAX = (1 << 24) - 1 };

/* Both ends belong to it. It is empty if `first` is the greater. */
struct leaf_range {
    uint32_t first, last;
};

static inline bool leaf_range_is_empty(struct leaf_range range) {
    return range.first > range.last;
}
struct leaf_range leaf_range_of_partition(uint32_t partition);
/* The leaves whose data may lie between two keys of the store. An empty `to` is the end of all. */
struct leaf_range leaf_range_of_entries(struct bytes from, struct bytes to);
struct leaf_range leaf_range_common(struct leaf_range one, struct leaf_range other);

void leaf_ranges_add(struct buffer *set, struct leaf_range range);
/* A set that is malformed meets every range. */
bool leaf_ranges_meet(struct bytes set, struct leaf_range range);
/* Adds what another set has within the range. */
void leaf_ranges_add_within(struct buffer *set, struct bytes other, struct leaf_range range);
/* Whether both sets have some leaf of the range. */
bool leaf_ranges_share(struct bytes set, struct bytes other, struct leaf_range range);
/* Whether `set` has all leaves of the range that `other` has. */
bool leaf_ranges_cover(struct bytes set, struct bytes other, struct leaf_range range);

#endif
