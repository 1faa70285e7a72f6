/* cluster_id: the identity of a cluster, as one node has it, and the rules by which two nodes
 * compare theirs. Nodes with different identities never link.
 *
 *     none ------------------------ meets a settled member ---------------------> settled
 *     settled -- starts from a checkpoint --> restored -- meets one with its id --> settled
 *     none or restored, on ALL members -- the first proposes an id, all save it --> settled, new id
 *
 * So one restored node rejoins its cluster, while a cluster that is restored as a whole becomes a
 * new one, which refuses the checkpoints of the former. If some member is empty, the restored
 * ones keep their id. shape/cluster_id_protocol.h runs this.
 *
 *     if (!cluster_id_is_compatible(&own, &other)) refuse();
 *     own = cluster_id_after_meeting(&own, &other);
 */
#ifndef DUNLIN_NODE_CLUSTER_ID_H
#define DUNLIN_NODE_CLUSTER_ID_H

#include "engine/base/bytes.h"

struct cluster_id {
    uint64_t value;    /* 0: none yet */
    uint64_t proposed; /* of an unsettled node: the new id that it has agreed to; 0: none */
    bool is_restored;  /* started from a checkpoint, and has met no settled member since */
    /* Drawn after a full restore. Checkpoints of releases without ids are older than that. */
    bool follows_restore;
};

/* The node record "cluster". */
struct cluster_id_record {
    struct cluster_id id;
    uint32_t member_count; /* The number of members when the id was saved. */
};

bool cluster_id_is_settled(const struct cluster_id *id);
bool cluster_id_equal(const struct cluster_id *left, const struct cluster_id *right);
/* Symmetric. */
bool cluster_id_is_compatible(const struct cluster_id *left, const struct cluster_id *right);
struct cluster_id cluster_id_after_meeting(const struct cluster_id *own,
                                           const struct cluster_id *other);

void cluster_id_encode(const struct cluster_id *id, struct buffer *to);
struct cluster_id cluster_id_decode(struct reader *from);
void cluster_id_record_encode(const struct cluster_id_record *record, struct buffer *to);
/* All zero when the bytes are no record. */
struct cluster_id_record cluster_id_record_decode(struct bytes body);

#endif
