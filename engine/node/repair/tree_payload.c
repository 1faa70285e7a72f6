#include "engine/node/repair/tree_payload.h"

#include "engine/node/repair/anti_entropy.h"
#include "engine/node/replica/replica.h"

void tree_put_numbers(struct buffer *to, const uint32_t *numbers, uint32_t count) {
    buffer_put_varint(to, count);
    for (uint32_t i = 0; i < count; i++)
        buffer_put_varint(to, numbers[i] - (i == 0 ? 0 : numbers[i - 1]));
}

bool tree_read_numbers(struct reader *from, uint32_t *numbers, uint32_t most, uint32_t *count) {
    uint64_t told = reader_varint(from);
    if (told > most)
        return false;
    uint64_t number = 0;
    for (uint32_t i = 0; i < told; i++) {
        uint64_t distance = reader_varint(from);
        if (from->failed || distance > UINT32_MAX - number || (distance == 0 && i > 0))
            return false;
        number += distance;
        numbers[i] = (uint32_t)number;
    }
    *count = (uint32_t)told;
    return !from->failed;
}

void tree_sum_up_leaves(const struct node *node, const uint32_t *trees, uint32_t count,
                        struct difference *sums) {
    static_assert((int)DIFFERENCE_ROW == MERKLE_LEAVES, "the leaves of a tree are one row");
    difference_begin(sums, count, EXCHANGE_SUMS_MAX);
    for (uint32_t i = 0; i < count; i++) {
        const uint64_t *leaves = tree_leaves(node, trees[i]);
        if (leaves != NULL)
            difference_add_row(sums, i, leaves);
    }
}
