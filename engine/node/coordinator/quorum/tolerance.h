/* tolerance: how many more nodes, machines, racks or data centres may fail before some key of a
 * keyspace cannot be read or written any more, or is lost.
 *
 *     partition 7, n: 3, r: 2      owners  n1  n4  n2 (down)      one more failure stops its reads
 *
 * Each partition is judged by itself, and the worst one counts.
 *
 *     reads, writes   by the quorum that a request would plan (quorum_needs.h), from each data
 *                     centre in which a node serves. A data centre that fails as a whole, or with
 *                     its only rack, has no clients left to stop
 *     data            one complete copy among the owners that answer reads. One that waits for
 *                     hints has it together with their keepers. Nodes that are down count as lost
 *
 * While a partition moves, a fallback may go to an owner of the side that did not need it. That
 * depends on timing, so this assumes the worst. For racks the count can then be too low, and its
 * example harmless.
 *
 *     struct tolerance tolerance = tolerance_of(&copies, &keyspace, FAILS_RACK, LOSES_READS);
 *     if (tolerance.failures == 1) ...      // without the rack tolerance.units[0], reads stop
 */
#ifndef DUNLIN_NODE_TOLERANCE_H
#define DUNLIN_NODE_TOLERANCE_H

#include "engine/node/coordinator/quorum/copies.h"

enum loss { LOSES_READS, LOSES_WRITES, LOSES_COPIES, LOSSES };

struct tolerance {
    uint32_t failures;             /* the fewest that do it; 0: it is so already */
    uint32_t partitions;           /* Number of partitions that so few failures harm. */
    uint32_t units[RING_LIST_MAX]; /* an example: as many as `failures` says */
};

/* Where the copies follow a map, that has the keyspace's settings, and only the prefix counts. */
struct tolerance tolerance_of(const struct copies *copies, const struct keyspace_config *keyspace,
                              enum failure_unit unit, enum loss loss);
/* In how many partitions reads or writes fail now for the clients of one data centre: that of the
 * member, which must serve. */
uint32_t tolerance_stopped_at(const struct copies *copies, const struct keyspace_config *keyspace,
                              enum loss loss, uint32_t member);
/* The `failures` of nodes that the keyspace's settings would allow, or those that it is changing
 * to, if all members were well and nothing moved. */
uint32_t tolerance_at_best(const struct copies *copies, const struct keyspace_config *keyspace,
                           enum loss loss);

#endif
