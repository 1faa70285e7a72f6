/* key_class: keys with the same owners, whatever keyspace they belong to.
 *
 *     keyspace     n            class
 *     ""           3            2       its keys are on the first 3 owners of their partition
 *     "cache:"     3            2
 *     "log:"       2            1
 *
 * Each class has a Merkle tree of its own in each partition (replica/trees.h): two members may own
 * different keys of one partition, and a digest over all of them would differ for ever.
 *
 *     if (member_owns(node, partition, KEYS_ANY, member)) ...      // some keys of the partition
 */
#ifndef DUNLIN_NODE_KEY_CLASS_H
#define DUNLIN_NODE_KEY_CLASS_H

#include "engine/data/keyspace_config.h"

enum {
    KEY_CLASSES = KEYSPACE_CLASSES_MAX,
    /* Two more that have no tree: */
    KEYS_ANY = KEY_CLASSES, /* as the class with the most replicas */
    KEYS_ALL,               /* as the class with the fewest */
    KEY_CLASS_PLACES,
};

/* How many replicas the keys have. Both are the same but for the time of a change. */
struct key_class {
    uint8_t before, after; /* 0: there is no such class */
};

/* How many replicas to allow for, in whatever is sized by them. */
static inline uint32_t key_class_sized_for(struct key_class n) {
    return replicas_sized_for(n.before > n.after ? n.before : n.after);
}

#endif
