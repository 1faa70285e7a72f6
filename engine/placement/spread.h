/* spread: which data centre each position of a partition's list of owners belongs to, when
 * keyspaces name their data centres (centres.h).
 *
 *     keyspaces {east: 1, west: 1} and {east: 3, west: 2}     positions   e w | e w e
 *     beside them one with n: 3                               has the first three: e w e
 *
 * A data centre has as many positions as any keyspace wants there, and key_places.h says which of
 * them a keyspace uses. Within a data centre the owners are chosen as if it were a cluster by
 * itself: spread over racks, then over hosts, and evenly. What happens in one data centre moves
 * nothing in another.
 *
 *     struct spread spread;
 *     spread_init(&spread, lists, count);            // of the keyspaces; count 0: no data centres
 *     spread_build_ring(&spread, &ring, members, member_count, 1024, 256, 5);
 */
#ifndef DUNLIN_DATA_SPREAD_H
#define DUNLIN_DATA_SPREAD_H

#include "engine/data/centres.h"
#include "engine/placement/placement.h"

struct spread {
    uint64_t centre[PLACEMENT_COPIES_MAX]; /* hashes of names, by position */
    uint32_t count;                        /* 0: no keyspace names data centres */
    bool overflows;                        /* They want more positions than there can be. */
};

/* The order of the lists does not matter, nor do those without an entry. */
void spread_init(struct spread *spread, const struct centres *const *lists, uint32_t count);

/* How many of the first `copies` positions are in this data centre. The spread must name some. */
uint32_t spread_count_in(const struct spread *spread, const struct ring_member *members,
                         uint32_t member_count, uint32_t copies, uint64_t centre);

/* As ring_build() does, where no keyspace names data centres. */
void spread_build_ring(const struct spread *spread, struct ring *ring,
                       const struct ring_member *members, uint32_t member_count,
                       uint32_t partition_count, uint32_t vnodes, uint32_t replicas);
/* The same of placement_decide(). */
void spread_decide(const struct spread *spread, struct owners *owners,
                   const struct ring_member *members, uint32_t member_count,
                   uint32_t partition_count, uint32_t copies, const struct owners *former);

#endif
