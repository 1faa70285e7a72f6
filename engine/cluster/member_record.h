/* member_record: what gossip says about one member, and the payload that carries many.
 *
 *     +--------------+   +---------+--------------------+------------------+-----------+
 *     | count varint | + | id u64  | incarnation varint | heartbeat varint | status u8 |
 *     +--------------+   +---------+--------------------+------------------+-----------+
 *                  | clock varint | promised varint | known varint | wanted varint |
 *                  +------------+-+--------------+--+--------------+---------------+
 *                  | map varint | missing varint |  x count
 *                  +------------+----------------+
 *      ids ascend, incarnations are not 0, nothing follows
 *
 * Only the member itself raises its incarnation and heartbeat, so the greater pair is the later
 * record. The status is the opinion of the member that gossips.
 *
 *     member_records_encode(records, count, &payload);
 *     if (!member_records_decode(payload, records, &count)) -> malformed
 */
#ifndef DUNLIN_CLUSTER_MEMBER_RECORD_H
#define DUNLIN_CLUSTER_MEMBER_RECORD_H

#include "engine/cluster/membership.h"

enum { MEMBER_RECORDS_MAX = 256 };

/* A member must have room to raise its heartbeat above any with which others call it dead. */
static const uint64_t MEMBER_HEARTBEAT_MAX = (uint64_t)1 << 62;

/* An incarnation is the time of day at a start, in milliseconds, or a little above the last, so no
 * real one comes near this. */
static const uint64_t MEMBER_INCARNATION_MAX = (uint64_t)1 << 62;

struct member_record {
    uint64_t id;
    uint64_t incarnation;
    uint64_t heartbeat;
    enum member_status status; /* alive, suspect or dead */
    struct member_horizon horizon;
};

/* < 0, 0 or > 0: by incarnation, then heartbeat. The status does not count. */
int member_record_compare(const struct member_record *left, const struct member_record *right);
void member_records_encode(const struct member_record *records, uint32_t count, struct buffer *to);
MUST_USE bool member_records_decode(struct bytes payload,
                                    struct member_record records[MEMBER_RECORDS_MAX],
                                    uint32_t *count);

#endif
