/* trees: the Merkle trees over what this node holds. The store keeps their leaves as tallies.
 *
 *     number of a tree: class | partition (14 bits)
 *
 * A tree belongs to a partition and to a class of keys (core/key_class.h): keyspaces with different
 * n share partitions but not owners, so a digest over all keys of a partition would differ for ever
 * between two members that own different subsets.
 */
#ifndef DUNLIN_NODE_TREES_H
#define DUNLIN_NODE_TREES_H

#include "engine/base/bytes.h"

struct node;

enum { TREE_PARTITION_BITS = 14 };

uint16_t partition_of_tree(uint32_t tree);
bool tree_is_valid(const struct node *node, uint32_t tree);
/* Null when all are 0. */
const uint64_t *tree_leaves(const struct node *node, uint32_t tree);
/* The merkle_root() of those leaves, which the store keeps up to date. */
uint64_t tree_root(const struct node *node, uint32_t tree);
/* True when this node holds no object, not even a tombstone. */
bool trees_are_empty(const struct node *node);
/* Whether leaves have so many keys that it pays to wait, if that may spare reading one. */
bool trees_are_large(const struct node *node);
/* How many keys it sums up, but for deleted ones. */
uint64_t tree_keys(const struct node *node, uint32_t tree);
uint64_t tree_keys_in_leaf(const struct node *node, uint32_t tree, uint8_t leaf);
/* True when the key belongs to the tree's class. */
bool tree_has_key(const struct node *node, uint32_t tree, struct bytes key);
/* True when the member is among the owners of what the tree sums up. */
bool tree_has_owner(const struct node *node, uint32_t tree, uint32_t member);
/* True when this node and the member both own keys of one class there. While keyspaces change, two
 * owners of a partition may have none in common: one has the keys with few copies, the other gets
 * those with many. */
bool trees_are_shared(const struct node *node, uint16_t partition, uint32_t member);

#endif
