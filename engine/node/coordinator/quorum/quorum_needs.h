/* quorum_needs: all that a request needs, as thresholds that must each be met.
 *
 *     a write while a partition moves from a b c to b c d, with the fallback e
 *
 *     1 of a b c d         one of them mints it
 *     2 of a b c, or e     w of the owners before
 *     2 of b c d, or e     w of the next ones
 *
 * quorum.h plans the numbers, and quorum_round.h counts a request's answers against them. This is
 * the same count in a form that tolerance.h can search; its test compares the two. Sets have a bit
 * for each place in the quorum's list.
 *
 *     struct quorum_needs needs;
 *     quorum_needs_of_write(&needs, &quorum, &states);
 */
#ifndef DUNLIN_NODE_QUORUM_NEEDS_H
#define DUNLIN_NODE_QUORUM_NEEDS_H

#include "engine/node/core/quorum.h"

/* What the members in a quorum's list can do now. */
struct list_states {
    uint32_t serving;
    uint32_t in_sync;  /* The members whose reads count. */
    uint32_t writable; /* whose disks take writes */
    uint32_t keepers;  /* The members that take hints. */
    bool moves;
    bool lacks_floor; /* no owner mints before it has met all the others */
};

struct quorum_need {
    uint32_t count; /* How many of `owners` must answer. */
    uint32_t owners;
    uint32_t able;      /* the owners that can, also beyond `owners` */
    uint32_t fallbacks; /* each can answer for one owner, which need not be among `owners` */
};

enum { QUORUM_NEEDS_MAX = 2 * RING_LIST_MAX + 12 }; /* two for each data centre, and numbers */

struct quorum_needs {
    uint32_t count;
    struct quorum_need items[QUORUM_NEEDS_MAX];
};

/* Of any key of the partition, so a fallback's hint answers no read. */
void quorum_needs_of_read(struct quorum_needs *needs, const struct quorum *quorum,
                          const struct list_states *states);
void quorum_needs_of_write(struct quorum_needs *needs, const struct quorum *quorum,
                           const struct list_states *states);

#endif
