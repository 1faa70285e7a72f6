/* key_census: one replica's counts of the keys that exist in some partitions, for DBSIZE.
 *
 *     census = partition*                        one for each that is wanted, in ascending order
 *     partition = in_sync u8 | [counted u8 | tree*]      a tree for each bit of `counted`
 *     tree = digest u64 | databases varint | count varint*   a count for each bit of `databases`
 *
 * `in_sync` has a bit for each class of keys as in key_range.h, and `counted` one for each of those
 * whose counts are known. Digests and counts are the store's (database_counts.h), less the keys
 * that have expired but are still stored. Only those are read, by the index of deadlines. So
 * replicas that have removed different expired keys still give the same census.
 *
 *     key_census_begin(node, &census, &wanted, wall);
 *     if (key_census_continue(node, &census, waiter) == STORE_OK)
 *         send(buffer_bytes(&census.answer));
 *     key_census_deinit(&census);
 */
#ifndef DUNLIN_NODE_KEY_CENSUS_H
#define DUNLIN_NODE_KEY_CENSUS_H

#include "engine/base/list.h"
#include "engine/data/object/full_key.h"
#include "engine/node/core/key_class.h"
#include "engine/node/core/partition_set.h"
#include "engine/store/store.h"

struct node;

struct expired_key {
    uint32_t partition, tally;
    uint8_t key_class, database;
    uint64_t digest;
    uint64_t leaf_digest; /* While that stays the same, the key is still stored. */
};

struct key_census {
    struct partition_set wanted;
    struct wall_time wall; /* by which deadlines are judged */
    struct instant until;
    uint64_t entries_left;    /* of the index; beyond them a walk over all keys costs less */
    uint64_t arrivals_before; /* expiry_late_arrivals() */
    struct buffer entry;      /* of the index: the last one that was found, or where to begin */
    enum { CENSUS_BEGINS, CENSUS_READS_OBJECT, CENSUS_SEEKS_NEXT } phase;
    LIST_OF(struct expired_key) expired;
    struct buffer answer;
};

/* One partition of a census. */
struct census_item {
    uint8_t in_sync, counted;
    struct bytes trees[KEY_CLASSES]; /* of `in_sync` only; equal where the keys are */
};

void key_census_begin(struct node *node, struct key_census *census,
                      const struct partition_set *wanted, struct wall_time wall);
/* STORE_OK: the answer is there. STORE_BUSY: call again in a later step. STORE_NEED_BLOCK: when the
 * waiter is woken. */
MUST_USE enum store_status key_census_continue(struct node *node, struct key_census *census,
                                               uint64_t waiter);
void key_census_deinit(struct key_census *census);

/* The reader fails on what is no partition of a census. */
void key_census_take_item(struct reader *from, struct census_item *item);
/* Adds the counts of a tree that key_census_take_item() has given. */
void key_census_add_tree(struct bytes tree, uint64_t counts[DATABASES_MAX]);

#endif
