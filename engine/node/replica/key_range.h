/* key_range: one replica's list of the keys that it stores in a range, for a cluster-wide scan.
 *
 *     list  = in_sync u8 (one for each partition of the range) | entry*
 *     entry = position varint | key bytes | digest u64 | deadline varint
 *
 * `in_sync` has a bit for each class of keys for which a read would count this replica. Entries
 * are in the store's order. They are the objects with a value, expired or not: the node that
 * answers the client judges the deadline, as it does for a read. A flush asks for each key's
 * timestamp in place of its deadline, and gets no digests.
 *
 *     key_range_begin(node, &walk, &range);
 *     if (key_range_continue(node, &walk, waiter) == STORE_OK)      // else perhaps NEED_BLOCK
 *         send(key_mark_place(&walk.at), buffer_bytes(&walk.list));
 *     key_range_deinit(&walk);
 */
#ifndef DUNLIN_NODE_KEY_RANGE_H
#define DUNLIN_NODE_KEY_RANGE_H

#include "engine/data/object/causal.h"
#include "engine/store/store.h"

struct node;

enum {
    KEY_RANGE_PARTITIONS_MAX = 1024,
    KEY_RANGE_BYTES_MAX = 64 << 10, /* a list ends with the entry that reaches this size */
};

/* A place in the order of the store. An empty key stands for the beginning of its leaf. */
struct key_place {
    uint32_t position; /* partition << 8 | leaf */
    struct bytes key;  /* as it is stored: full_key.h */
};

/* A place that owns its key. */
struct key_mark {
    uint32_t position;
    struct buffer key;
};

struct key_range {
    struct key_place from;
    uint32_t to;     /* the first position behind it */
    uint32_t wanted; /* a list may end at the first leaf that begins after so many keys */
    bool wants_timestamps;
    struct bytes prefix; /* of the names of the keys that are listed */
};

struct key_range_entry {
    struct key_place place;
    uint64_t digest;
    union {
        uint64_t deadline;        /* as in struct key_view */
        struct timestamp written; /* of its newest value; of a linearizable key, its revision */
    };
};

struct key_range_walk {
    struct key_mark at; /* the last entry that was passed; at the end, where the list ends */
    uint32_t first_partition, to, wanted, found, examined;
    bool wants_timestamps;
    struct instant until;
    struct buffer entry; /* `at` as a key of the store */
    struct buffer prefix, list;
};

int key_place_compare(struct key_place left, struct key_place right);
static inline struct key_place key_mark_place(const struct key_mark *mark) {
    return (struct key_place){mark->position, buffer_bytes(&mark->key)};
}
/* `place` must not borrow from the mark. */
void key_mark_set(struct key_mark *mark, struct key_place place);

/* For a range that a peer has named. */
bool key_range_is_valid(const struct node *node, const struct key_range *range);
uint32_t key_range_partitions(const struct key_range *range);

void key_range_put_entry(struct buffer *to, const struct key_range_entry *entry);
/* False at the end, and when the bytes are no entry: then the reader has failed. */
MUST_USE bool key_range_take_entry(struct reader *from, struct key_range_entry *entry);

/* A bit for each class of keys for which a read would count this replica. */
uint8_t key_range_classes_in_sync(const struct node *node, uint16_t partition);
void key_range_begin(struct node *node, struct key_range_walk *walk, const struct key_range *range);
/* STORE_OK: the list is complete up to `walk->at`, which lies behind the range's beginning. It may
 * end early, so that its size and the time that it takes are bounded. */
MUST_USE enum store_status key_range_continue(struct node *node, struct key_range_walk *walk,
                                              uint64_t waiter);
void key_range_deinit(struct key_range_walk *walk);

#endif
