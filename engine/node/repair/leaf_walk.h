/* leaf_walk: walks over this node's entries in some leaves of Merkle trees, leaf by leaf. Both
 * sides of an exchange do this, to sum up what they hold, and to find what differs.
 *
 *     leaf_walk_begin(&walk, leaves, count);
 *     while (leaf_walk_entry(node, &walk, waiter, &entry) == STORE_OK) {
 *         ...
 *         leaf_walk_pass(&walk, &entry);
 *     }
 *
 * An entry that was not passed comes again, so a caller may stop at any and go on later.
 */
#ifndef DUNLIN_NODE_LEAF_WALK_H
#define DUNLIN_NODE_LEAF_WALK_H

#include "engine/store/store.h"

struct node;

struct leaf_walk {
    const uint32_t *leaves; /* tree << 8 | leaf: those of one tree beside each other, ascending */
    uint32_t count, at;
    uint32_t compared;    /* so many leaves have been compared with their entries */
    uint64_t digest;      /* of the entries that were passed in the next one */
    struct buffer cursor; /* the last entry that was passed, or where the leaf begins */
    bool is_passed;
    bool omits_digests; /* set by a caller that needs none, after leaf_walk_begin() */
};

/* Borrowed from the store, until it is asked for something else. */
struct leaf_entry {
    uint32_t leaf; /* its place among those of the walk */
    struct bytes entry, key, object;
    uint64_t digest;
};

void leaf_walk_begin(struct leaf_walk *walk, const uint32_t *leaves, uint32_t count);
/* STORE_ABSENT after the last one. Entries of other trees, and those that the horizon has passed,
 * do not show. */
MUST_USE enum store_status leaf_walk_entry(struct node *node, struct leaf_walk *walk,
                                           uint64_t waiter, struct leaf_entry *entry);
void leaf_walk_pass(struct leaf_walk *walk, const struct leaf_entry *entry);
void leaf_walk_deinit(struct leaf_walk *walk);

#endif
