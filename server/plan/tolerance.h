/* tolerance: how many more nodes, machines, racks or data centres may fail before some key of a
 * keyspace cannot be read or written any more, or is lost.
 *
 *     partition 7, n: 3, r: 2      owners  n1  n4  n2 (down)      one more failure stops its reads
 *
 * Each partition is judged by itself, and the worst one counts. The rules are those of requests:
 *
 *     reads     as many owners that hold the partition as r or pr says, whichever is more; where a
 *               strict read repairs before it answers, as many as w says
 *     writes    an owner, and as many as pw says; of owners, or in a sloppy keyspace also of those
 *               that may stand in for them, as many as w and dw say
 *               While no owner knows the write floor, all owners are needed
 *               With the quorums local and each, as many in each data centre as they say there; but
 *               a data centre that fails as a whole stops no local requests elsewhere
 *     data      one copy that is complete. An owner that waits for hints has one together with
 *               those that keep them. What lies on nodes that are down counts as lost
 *
 *     struct tolerance tolerance = tolerance_of(&copies, &keyspace, FAILS_RACK, LOSES_READS);
 *     if (tolerance.failures == 1) ...      // without the rack tolerance.units[0], reads stop
 */
#ifndef DUNLIN_SERVER_TOLERANCE_H
#define DUNLIN_SERVER_TOLERANCE_H

#include "engine/node/node.h"

enum failure_unit { FAILS_NODE, FAILS_HOST, FAILS_RACK, FAILS_DATACENTRE, FAILURE_UNITS };
enum loss { LOSES_READS, LOSES_WRITES, LOSES_DATA, LOSSES };

struct copies_member {
    bool serves;                   /* answers requests of the others */
    bool takes_writes;             /* its disk has space */
    bool lacks_floor;              /* is empty or restored, and has met no valid member */
    bool has_disk;                 /* its process runs, whether it serves or not */
    uint32_t units[FAILURE_UNITS]; /* numbers: members with the same one fail together */
};

/* Where copies lie, and which of them count. */
struct copies {
    uint32_t member_count, partition_count, list_size;
    const struct copies_member *members;
    const uint16_t *preference; /* list_size members of each partition */
    const bool *holds;          /* by partition and place in its list: reads count there */
    const bool *is_complete;    /* the same: but for hints, nothing is known to be missing there */
    const bool *keeps_hints;    /* by keeper and by the member that they are for */
};

struct tolerance {
    uint32_t failures;             /* the fewest that do it; 0: it is so already */
    uint32_t partitions;           /* from which so few take it */
    uint32_t units[RING_LIST_MAX]; /* an example: as many as `failures` says */
};

struct tolerance tolerance_of(const struct copies *copies, const struct keyspace_config *keyspace,
                              enum failure_unit unit, enum loss loss);

#endif
