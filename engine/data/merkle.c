#include "engine/data/merkle.h"

#include "engine/data/object/full_key.h"

uint8_t merkle_leaf_of_key(struct bytes key) {
    return merkle_leaf_of_hash(full_key_hash(key));
}

uint64_t merkle_root(const uint64_t *leaves) {
    uint64_t root = 0;
    for (size_t leaf = 0; leaves != NULL && leaf < MERKLE_LEAVES; leaf++)
        root ^= leaves[leaf];
    return root;
}
