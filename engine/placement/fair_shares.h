/* fair_shares: how many partitions each member should hold among the first copies of all lists.
 *
 * Without bounds a member's share is copies x partitions x weight / all weights. But the first
 * copies of a partition lie in different places (places.h), so no place can hold more
 * of them than there are partitions; and a member holds no fewer of the first three copies than of
 * the first two. Shares fill up like water: all members rise at the same level, in proportion to
 * their weights, until their place is full.
 *
 *     first copies of 1000 partitions     A (weight 3)   B (1)   C (1)
 *                                     1        600        200     200
 *                                     2       1000        500     500     A is full
 *                                     3       1000       1000    1000
 *
 *     uint64_t *shares = memory_allocate_zeroed(member_count, sizeof *shares);
 *     for (uint32_t position = 0; position < copies; position++)
 *         fair_shares_raise(shares, members, member_count, &places, position, partition_count);
 */
#ifndef DUNLIN_DATA_FAIR_SHARES_H
#define DUNLIN_DATA_FAIR_SHARES_H

#include "engine/placement/places.h"

/* Shares are counted in parts of a partition. */
#define FAIR_SHARE_ONE ((uint64_t)1 << 32)

/* Takes the shares of the copies before `position`, and leaves those of the copies up to it. */
void fair_shares_raise(uint64_t *shares, const struct ring_member *members, uint32_t member_count,
                       const struct places *places, uint32_t position, uint32_t partition_count);

/* The share rounded up: no member should hold more. Shares are exact to a millionth; no fraction of
 * a share is smaller than 1/64000, the greatest sum of weights. */
static inline uint32_t fair_share_most(uint64_t share) {
    return (uint32_t)((share + FAIR_SHARE_ONE - (FAIR_SHARE_ONE >> 20)) / FAIR_SHARE_ONE);
}

#endif
