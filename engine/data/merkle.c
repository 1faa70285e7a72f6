#include "engine/data/merkle.h"

#include "engine/data/object/full_key.h"

uint8_t merkle_leaf_of_key(struct bytes key) {
    return merkle_leaf_of_hash(full_key_hash(key));
}

uint64_t merkle_root(const uint64_t *leaves) {
    if (leaves == NULL)
        return 0;
    /* Four leaves a round halve the instructions. */
    static_assert(MERKLE_LEAVES % 4 == 0, "whole rounds");
    uint64_t root = 0;
    for (size_t leaf = 0; leaf < MERKLE_LEAVES; leaf += 4)
        root ^= leaves[leaf] ^ leaves[leaf + 1] ^ leaves[leaf + 2] ^ leaves[leaf + 3];
    return root;
}
