/* tree_payload: what both sides of an exchange put into its messages, and how they name entries.
 *
 *     numbers    count varint, the first varint, then each one's distance from the one before it
 *     entries    key bytes, object bytes     each, up to the end
 *
 * Numbers ascend, so most distances take a byte.
 */
#ifndef DUNLIN_NODE_TREE_PAYLOAD_H
#define DUNLIN_NODE_TREE_PAYLOAD_H

#include "engine/base/hash.h"
#include "engine/data/difference.h"
#include "engine/data/object/full_key.h"

struct node;

void tree_put_numbers(struct buffer *to, const uint32_t *numbers, uint32_t count);
/* False unless there are at most `most`, and they ascend. */
MUST_USE bool tree_read_numbers(struct reader *from, uint32_t *numbers, uint32_t most,
                                uint32_t *count);

/* The salt is another one for each question, so entries that share an id once do not share the next
 * one. `leaf` is the place of the entry's leaf in the question. */
static inline uint32_t tree_entry_id(uint64_t salt, uint32_t leaf, struct bytes key) {
    return difference_id(leaf, hash64_seeded(full_key_stored(key), salt));
}

/* Sums over the leaves of some trees: a group for each tree, in which a leaf's number is its
 * hash. */
void tree_sum_up_leaves(const struct node *node, const uint32_t *trees, uint32_t count,
                        struct difference *sums);

#endif
