/* key_class: keys with the same owners, whatever keyspace they belong to.
 *
 *     keyspace     n            class
 *     ""           3            2       its keys are on the first 3 owners of their partition
 *     "cache:"     3            2
 *     "log:"       2            1
 *
 * Where keyspaces name data centres, keys with as many replicas can be on other owners, and then
 * have another class (engine/placement/key_places.h).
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
    KEYS_ANY = KEY_CLASSES, /* has the owners of all classes */
    KEYS_ALL,               /* has as many as the class with the fewest */
    KEY_CLASS_PLACES,
};

/* How many replicas the keys have. Both are the same but for the time of a change. */
struct key_class {
    uint8_t before, after; /* 0: there is no such class */
    uint16_t was, will;    /* their places in a partition's list; 0: the first so many */
};

/* How many replicas to allow for, in whatever is sized by them. */
static inline uint32_t key_class_sized_for(struct key_class n) {
    return replicas_sized_for(n.before > n.after ? n.before : n.after);
}

#endif
