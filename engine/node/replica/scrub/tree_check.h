/* tree_check: compares one leaf of a partition's Merkle trees, or all of them, with the entries
 * that they sum up. It writes nothing, and writes may go on meanwhile.
 *
 *     tree_check_begin(&check, partition, leaf, waiter);
 *     tree_check_note_write(&check, store, &batch);        // with every write
 *     verdict = tree_check_advance(node, &check);          // in each slice
 */
#ifndef DUNLIN_NODE_TREE_CHECK_H
#define DUNLIN_NODE_TREE_CHECK_H

#include "engine/data/merkle.h"
#include "engine/node/replica/scrub/live_scan.h"

enum { TREE_CHECK_ALL_LEAVES = MERKLE_LEAVES };

enum tree_verdict {
    TREE_CHECK_GOES_ON,
    TREE_CHECK_AWAITS_BLOCK,
    TREE_CHECK_AWAITS_STORE, /* which is busy, and wakes nobody */
    TREE_IS_RIGHT,
    TREE_IS_WRONG,
    TREE_IS_UNREADABLE,
};

/* The zero value does not run. */
struct tree_check {
    uint64_t *digests; /* by leaf, over all classes of keys; null unless the check runs */
    int64_t live_keys; /* two equal errors cancel in a digest, but not here */
    uint16_t partition, leaf;
    struct live_scan scan;
    uint64_t slice_bytes; /* read by the last tree_check_advance() */
};

void tree_check_begin(struct tree_check *check, uint16_t partition, uint16_t leaf, uint64_t waiter);
/* Frees all. A check ends by itself with its verdict, and when it cannot follow a write. */
void tree_check_end(struct tree_check *check);
static inline bool tree_check_is_running(const struct tree_check *check) {
    return check->digests != NULL;
}
void tree_check_note_write(struct tree_check *check, const struct store *store,
                           const struct store_batch *batch);
MUST_USE enum tree_verdict tree_check_advance(struct node *node, struct tree_check *check);

#endif
