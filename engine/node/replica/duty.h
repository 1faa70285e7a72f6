/* duty: the one place that says whether this replica counts, and if not, why.
 *
 *     to                    it must
 *     answer a read         be in sync (loss/trust.h), and have heard the replicas that are up
 *     promise a ballot      know the ballots that it may have promised before (voting.h)
 *     vote with its value   do both, and lack no write that it has acknowledged (loss/incomplete.h)
 *     raise a watermark     be in sync with every peer, lack no write, and have a true tree
 *     hand a partition on   take no loss along (readiness.h)
 *     drop a partition      be sure of its cluster map (loss/map_doubt.h)
 *
 *     if (replica_obstacle(node, DUTY_READ, partition, keyspace) != OBSTACLE_NONE) ...
 *     if (replica_may(node, DUTY_WATERMARK, partition, NULL)) ...
 */
#ifndef DUNLIN_NODE_DUTY_H
#define DUNLIN_NODE_DUTY_H

#include "engine/node/core/placement.h"

/* The first three are of one keyspace, and the others of all keys of the partition. */
enum replica_duty { DUTY_READ, DUTY_PROMISE, DUTY_VOTE, DUTY_WATERMARK, DUTY_HAND_ON, DUTY_DROP };

enum replica_obstacle {
    OBSTACLE_NONE,
    OBSTACLE_OUT_OF_SYNC,
    OBSTACLE_UNKNOWN_PROMISES,
    OBSTACLE_UNHEARD_REPLICAS, /* They may know that this disk is outdated. */
    OBSTACLE_END_OF_LOG,       /* Its last records may be lost. */
    OBSTACLE_INCOMPLETE,
    OBSTACLE_DAMAGED_RANGE, /* an incomplete range in some keys only */
    OBSTACLE_REPORTED_LOSS,
    OBSTACLE_WRONG_TREE,
    OBSTACLE_DOUBTED_MAP,
};

enum replica_obstacle replica_obstacle(const struct node *node, enum replica_duty duty,
                                       uint16_t partition, const struct keyspace *keyspace);

static inline bool replica_may(const struct node *node, enum replica_duty duty, uint16_t partition,
                               const struct keyspace *keyspace) {
    return replica_obstacle(node, duty, partition, keyspace) == OBSTACLE_NONE;
}

/* DUTY_VOTE for one key, which may lie outside the damaged range. */
bool replica_may_vote(const struct node *node, const struct placement *place, struct bytes key);
/* Whether `status` may count on this node's copy of the partition, for reads and for votes. */
bool replica_copy_is_ready(const struct node *node, uint16_t partition);

#endif
