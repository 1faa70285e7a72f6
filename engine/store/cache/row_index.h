/* row_index: from the hash of a key to the address of its row.
 *
 *     hash     | 32 bits choose the shard |     | 28 bits: the tag |
 *     slot     | address | tag |                  0: empty
 *
 * Each shard is a table with linear probing that doubles by itself, so no insertion moves more than
 * one shard. Two keys with the same shard and tag share one slot, and evict each other. So keys
 * that were chosen to collide make no long chain.
 *
 *     row_index_add(&index, hash, address);
 *     if (row_index_find(&index, hash, &address)) ... compare the key there
 */
#ifndef DUNLIN_STORE_ROW_INDEX_H
#define DUNLIN_STORE_ROW_INDEX_H

#include <stdint.h>

struct row_shard {
    uint64_t *slots;
    uint32_t capacity, count; /* the capacity is 0 or a power of two */
};

struct row_index {
    struct row_shard *shards;
    uint32_t shard_count;
    uint64_t bytes; /* of all slots */
};

enum { ROW_ADDRESS_BITS = 35 };

void row_index_init(struct row_index *index, uint32_t shard_count);
void row_index_deinit(struct row_index *index);
bool row_index_find(const struct row_index *index, uint64_t hash, uint64_t *address);
/* Returns by how many bytes the index would grow if this hash were added. */
uint64_t row_index_growth(const struct row_index *index, uint64_t hash);
/* The hash must be absent for the first, and present for the second. */
void row_index_add(struct row_index *index, uint64_t hash, uint64_t address);
void row_index_remove(struct row_index *index, uint64_t hash);
void row_index_prefetch(const struct row_index *index, uint64_t hash);

#endif
