/* empty_leaf: stores objects that came from a peer where this node holds nothing yet.
 *
 *     a leaf whose digest is 0     a b c ... p | q r s
 *                                  one batch     the next
 *
 * There is nothing to merge them with, so no key is looked up, and many go into one write. That is
 * how a new or wiped node gets most of its keys. The keys must rise, so that none comes twice. A
 * leaf is known to be empty only within one step, because clients may write in the next.
 *
 *     struct empty_leaf leaf;
 *     if (empty_leaf_begin(node, &place, &leaf)) {
 *         while (empty_leaf_add(node, &leaf, key, object)) ...      // the next key
 *         if (!empty_leaf_write(node, &leaf, &origin)) ...          // then: replica_write()
 *     }
 */
#ifndef DUNLIN_NODE_EMPTY_LEAF_H
#define DUNLIN_NODE_EMPTY_LEAF_H

#include "engine/node/core/core.h"

struct origin;

struct empty_leaf {
    struct placement place;
    struct timestamp known; /* horizon_known() of the place */
    bool has_last;
    struct bytes last;        /* the greatest key so far */
    struct store_batch batch; /* its keys are still those of clients */
};

/* False when something may be held in the leaf. */
MUST_USE bool empty_leaf_begin(const struct node *node, const struct placement *place,
                               struct empty_leaf *leaf);
/* Borrows key and object. False when the batch is full, the key does not come next in this leaf, or
 * the object needs more than to be stored. */
MUST_USE bool empty_leaf_add(struct node *node, struct empty_leaf *leaf, struct bytes key,
                             struct bytes object);
/* Stores what was added, and the origin gets one answer for all of it. Then more may be added.
 * False when nothing was added, or the store takes nothing now: that is the end of this leaf. */
MUST_USE bool empty_leaf_write(struct node *node, struct empty_leaf *leaf,
                               const struct origin *origin);

#endif
