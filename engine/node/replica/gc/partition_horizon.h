/* partition_horizon: a GC watermark for each partition, while a member is dead and the watermark of
 * the cluster (horizon.h) stands still.
 *
 * Replicas tell each other directly what the cluster's watermark takes from gossip: their promise,
 * and how far they know each partition. With it goes their clearance (clearance.h), which stands in
 * for the promises of all other members. Each partition then advances in rounds:
 *
 *     all replicas are cleared          target = their least promise
 *     a session with each is on disk    known = target
 *     earlier hints are delivered       (keepers.h) it tells that `known`
 *     all have told theirs              watermark = the least
 *
 * docs/internals/tombstones.md has the argument. Nothing here is durable, and a healthy cluster
 * allocates nothing.
 *
 *     partition_horizon_on_timer(node);
 *     if (!timestamp_is_later(tombstone, partition_horizon_of(node, &place))) ...
 */
#ifndef DUNLIN_NODE_PARTITION_HORIZON_H
#define DUNLIN_NODE_PARTITION_HORIZON_H

#include "engine/cluster/peer_message.h"

struct node;
struct placement;

/* Times named `step` are values of partition_horizon.steps, and 0 is never. */
struct replica_progress {
    /* What the replica told last: */
    uint64_t incarnation, cleared_map;
    struct timestamp promised;
    uint64_t cleared_step; /* The step since which the replica has told this incarnation and map. */
    /* When the session under way began, and the last complete one: */
    uint64_t session_step, synced_step;
};

/* All that the replicas wrote up to `at` is held here, and so is every update that they made before
 * their clocks showed `wall`. */
struct knowledge {
    struct timestamp at;
    struct wall_time wall;
};

struct partition_progress {
    uint64_t round_step;
    struct knowledge target, unsynced, known;
    /* `known` as it was in a period of keepers.h, and the newest that no hint is older than: */
    struct timestamp awaits_hints, cleared;
    uint64_t period;
    uint32_t told_by; /* places in the replica set, and the least that those have told: */
    struct timestamp least_cleared;
    uint64_t keeper_told, keeper; /* the id of a dead one, by those and by all; 0: none */
    struct timestamp reached;
    uint64_t unvisited_deadline; /* expiry has left no earlier entry of this partition */
};

struct partition_horizon {
    struct partition_progress *partitions; /* null: there are no such watermarks */
    struct replica_progress *replicas;     /* by member */
    uint64_t incarnation;                  /* of this node, when they began */
    uint64_t steps;
    bool awaits_disk;
    uint64_t sequence;     /* of the store, for what is unsynced */
    struct knowledge most; /* the greatest `reached` and known wall of any partition */
};

/* After a loss or a new map. What the node knows stays in horizon.h. */
void partition_horizon_forget(struct partition_horizon *horizon);
void partition_horizon_on_timer(struct node *node);
/* What has become durable counts from now on. */
void partition_horizon_settle(struct node *node);
/* PEER_PROGRESS. False when it makes no sense. */
MUST_USE bool partition_horizon_hear(struct node *node, uint32_t member,
                                     const struct peer_message *message);
/* `is_whole`: it is about all trees that the two share. */
void partition_horizon_session_begins(struct node *node, uint32_t member, bool is_whole);
/* The session with this member is complete, and counts. */
void partition_horizon_session_ends(struct node *node, uint32_t member);

/* Every replica of such a key knows all writes up to then. 0: only the cluster's watermark says. */
struct timestamp partition_horizon_of(const struct node *node, const struct placement *place);
/* The least watermark of this node's partitions, be it their own or the cluster's. */
struct timestamp partition_horizon_least(const struct node *node);
/* The replica for which the partition waits, or MEMBER_NONE: one that is dead, or else one that is
 * not cleared, which may be this node. */
uint32_t partition_horizon_obstacle(const struct node *node, uint16_t partition);
/* A dead member that some replica has sent hints of the partition, or MEMBER_NONE. */
uint32_t partition_horizon_dead_keeper(const struct node *node, uint16_t partition);
/* Some members are dead, and this node promises without them for the sake of single partitions. */
bool horizon_leaves_out_dead(const struct node *node);

/* --- shared by the files of this module */

/* Whether there are such watermarks, and this node has lost nothing since they began. */
bool partition_horizon_is_current(const struct node *node);

#endif
