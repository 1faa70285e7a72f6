/* entry_key: the keys under which a node keeps its entries in the store.
 *
 *     data   'd' partition(2, big-endian) leaf(1) key
 *     hint   'h' target member id(8, big-endian) partition(2) leaf(1) key
 *     grave  'g' timestamp(8, big-endian) partition(2) leaf(1) key    (reaper.h)
 *     due    'e' deadline(8, big-endian) partition(2) leaf(1) key     (expiry.h)
 *     meta   'm' name
 *
 * By this order each of these is one contiguous range: a partition, a Merkle leaf of it, all hints
 * for one member, and all graves up to some time. Keys that begin with a zero byte belong to the
 * store itself.
 */
#ifndef DUNLIN_DATA_ENTRY_KEY_H
#define DUNLIN_DATA_ENTRY_KEY_H

#include "engine/base/bytes.h"

enum entry_space {
    ENTRY_DATA = 'd',
    ENTRY_DEADLINE = 'e',
    ENTRY_GRAVE = 'g',
    ENTRY_HINT = 'h',
    ENTRY_META = 'm',
};
enum { ENTRY_LEAF_PREFIX_SIZE = 4 };

struct entry_key {
    enum entry_space space;
    uint64_t target;    /* of a hint */
    uint64_t at;        /* of a grave: the tombstone's timestamp; of a deadline: when it is due */
    uint16_t partition; /* of all but meta entries */
    uint8_t leaf;       /* the same */
    struct bytes key;   /* a full key (full_key.h), or a meta entry's name; borrowed */
};

void entry_key_encode(const struct entry_key *entry, struct buffer *to);
MUST_USE bool entry_key_decode(struct bytes from, struct entry_key *entry);
/* Each appends the prefix of all entries of a partition, of a leaf, or of the hints for a
 * member. */
void entry_key_partition_prefix(uint16_t partition, struct buffer *to);
void entry_key_leaf_prefix(uint16_t partition, uint8_t leaf, struct buffer *to);
void entry_key_hint_prefix(uint64_t target, struct buffer *to);

#endif
