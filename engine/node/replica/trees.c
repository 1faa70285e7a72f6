#include "engine/node/replica/trees.h"

#include "engine/data/merkle.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"
#include "engine/store/store_subtotals.h"

uint16_t partition_of_tree(uint32_t tree) {
    return (uint16_t)(tree & ((1u << TREE_PARTITION_BITS) - 1));
}

static uint32_t class_of_tree(uint32_t tree) {
    return tree >> TREE_PARTITION_BITS;
}

bool tree_is_valid(const struct node *node, uint32_t tree) {
    return partition_of_tree(tree) < node->config.partition_count &&
           class_of_tree(tree) < KEY_CLASSES;
}

static uint32_t page_of_tree(const struct node *node, uint32_t tree) {
    return class_of_tree(tree) * node->config.partition_count + partition_of_tree(tree);
}

const uint64_t *tree_leaves(const struct node *node, uint32_t tree) {
    return store_tally_digests(node->store, page_of_tree(node, tree));
}

uint64_t tree_root(const struct node *node, uint32_t tree) {
    return store_page_digest(node->store, page_of_tree(node, tree));
}

bool trees_are_empty(const struct node *node) {
    uint32_t pages = node->config.store.tally_count / STORE_TALLIES_PER_PAGE;
    for (uint32_t page = 0; page < pages; page++) {
        if (store_tally_digests(node->store, page) != NULL)
            return false;
    }
    return true;
}

bool trees_are_large(const struct node *node) {
    enum { SMALL_LEAF_KEYS = 4 };
    int64_t leaves = (int64_t)node->replica->trust.own.count * MERKLE_LEAVES;
    return store_count_total(node->store) > leaves * SMALL_LEAF_KEYS;
}

uint64_t tree_keys_in_leaf(const struct node *node, uint32_t tree, uint8_t leaf) {
    int64_t count =
        store_tally_count(node->store, page_of_tree(node, tree) * STORE_TALLIES_PER_PAGE + leaf);
    return count > 0 ? (uint64_t)count : 0;
}

uint64_t tree_keys(const struct node *node, uint32_t tree) {
    int64_t count = store_page_count(node->store, page_of_tree(node, tree));
    return count > 0 ? (uint64_t)count : 0;
}

bool tree_has_key(const struct node *node, uint32_t tree, struct bytes key) {
    return keyspace_of(node, key)->key_class == class_of_tree(tree);
}

bool tree_has_owner(const struct node *node, uint32_t tree, uint32_t member) {
    return member_owns(node, partition_of_tree(tree), class_of_tree(tree), member);
}

bool trees_are_shared(const struct node *node, uint16_t partition, uint32_t member) {
    for (uint32_t i = 0; i < KEY_CLASSES; i++) {
        if (node->classes[i].before > 0 && member_owns(node, partition, i, node->self) &&
            member_owns(node, partition, i, member))
            return true;
    }
    return false;
}
