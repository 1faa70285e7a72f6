/* merkle: a partition's tree: a root over 256 leaves, each the XOR of its entries' digests.
 *
 *     root = XOR of all leaves;  leaf = XOR of its objects' digests
 *
 * A write changes a leaf by (old digest XOR new digest), so keeping the tree up to date is O(1).
 * The store keeps the leaves as tallies, which are durable together with the writes that they sum
 * up. This module computes roots from them. Equal roots mean equal partitions, except with a chance
 * of 2^-64. Where roots differ, difference.h finds the leaves that do.
 *
 * Source: Merkle 1987; DeCandia et al., "Dynamo", SOSP 2007, section 4.7.
 */
#ifndef DUNLIN_DATA_MERKLE_H
#define DUNLIN_DATA_MERKLE_H

#include "engine/base/bytes.h"

enum { MERKLE_LEAVES = 256 };

/* The leaf that a key falls into. It comes from the key's XXH3 hash, so keys spread evenly, and
 * independently of their slots. */
uint8_t merkle_leaf_of_key(struct bytes key);
static inline uint8_t merkle_leaf_of_hash(uint64_t key_hash) {
    return (uint8_t)(key_hash >> 56);
}
/* `leaves` has MERKLE_LEAVES entries, or is null for a partition without any data. */
uint64_t merkle_root(const uint64_t *leaves);

#endif
