/* placement: decides which members own each partition.
 *
 * Every partition has an ordered list of owners. Keyspaces with one, two or three copies use the
 * first, the first two or the first three of the same list, so each beginning of the lists is as
 * even as the whole. No member holds more than its fair share, rounded up, of the first copies, of
 * the first two, and so on.
 *
 *     partition   owners
 *             0   c a f      a list takes one member of each data centre first, then of each other
 *             1   e b a      rack, then of each other host (engine/placement/places.h)
 *             2   a f d
 *
 * Spread wins over balance. When a data centre has few members and every list needs one of them,
 * they hold more than others; engine/placement/fair_shares.h says how much.
 *
 * The owners follow from the members and from the former owners, which stay where they can:
 *
 *     placement_carry      names the former owners as they are now, or who replaces them
 *     placement_adjust     rewrites lists one at a time: newcomers take their shares
 *     placement_queue      fills what is still empty
 *     placement_balance    passes slots on along chains, position by position
 *     placement_trade      opens the way for more chains where places are lopsided
 *
 * Measured with 1,024 partitions, three copies and equal members in one data centre. Least is what
 * the newcomer must hold, and what the leaver held:
 *
 *     members   mean / greatest load   moved / least: one joins   and leaves again
 *           3                  1.000                  768 / 768          768 / 768
 *          10                  0.997                  279 / 279          279 / 279
 *          30                  0.994                    99 / 99            99 / 99
 *         100                  0.991                    30 / 30            30 / 30
 *         300                  0.931 (11 of 10.24)      10 / 10            10 / 10
 *
 * Measured also with up to 60 members of random weights (1 to 8) in up to 4 data centres of up to 4
 * racks, 950 changes, against the least that a minimum cost flow finds: joins moved 1.01 times as
 * much, leaves and new weights 1.03 times, and members that changed their place 1.16 times. Single
 * changes moved up to 1.3 times as much, and 1.8 times for a new place. In about one of 4,000 such
 * placements a member holds more than its share, because the search for trades is bounded.
 *
 * A cluster that was founded balanced computes its owners at each start, so the result for such
 * arguments must never change. tests/node/core/balanced_test.c pins it.
 *
 *     struct owners next;
 *     placement_decide(&next, members, member_count, 1024, 3, &former);
 *     const uint16_t *list = placement_owners(&next, partition);   // next.copies member indexes
 *     placement_deinit(&next);
 */
#ifndef DUNLIN_DATA_PLACEMENT_H
#define DUNLIN_DATA_PLACEMENT_H

#include "engine/data/ring.h"

enum { PLACEMENT_COPIES_MAX = REPLICAS_MAX, PLACEMENT_PARTITIONS_MAX = 16384 };

struct owners {
    const struct ring_member *members; /* borrowed; ascending by id */
    uint32_t member_count;
    uint32_t partition_count;
    uint32_t copies; /* of each partition: as many as wished, or as there are hosts */
    uint16_t *lists; /* partition_count x copies indexes of members */
};

/* Members are sorted by id, ids distinct, weights 1 to RING_WEIGHT_MAX. `former` may be null, or
 * have other members and another number of copies, but it has as many partitions. `owners` need not
 * be initialised. All who call this with the same arguments get the same lists.
 * It takes milliseconds for 1,024 partitions, and up to half a second for 16,384 partitions, 1,000
 * members and 8 copies. */
void placement_decide(struct owners *owners, const struct ring_member *members,
                      uint32_t member_count, uint32_t partition_count, uint32_t copies,
                      const struct owners *former);
void placement_deinit(struct owners *owners);

static inline const uint16_t *placement_owners(const struct owners *owners, uint32_t partition) {
    CHECK(partition < owners->partition_count);
    return owners->lists + (size_t)partition * owners->copies;
}

#endif
