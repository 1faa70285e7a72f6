/* cluster_id_protocol: how the members come by one identity (core/cluster_id.h), and keep it.
 *
 * A node that links with a settled member takes its identity. When no member is settled (at birth,
 * after an upgrade, after a restore of all), the member with the least id draws one:
 *
 *     first member                                     every other member
 *     linked with ALL, none settled: proposes x  -->   saves x as proposed
 *     all have saved x: settles on x             <--   says so
 *                                                -->   settles on x
 *
 * A majority would not do: two wiped nodes would lock out the one with the data. A checkpoint that
 * is restored later has not saved x, and so it is refused. A node tells others only what is
 * durable, and a lost link begins the round again with another x.
 */
#ifndef DUNLIN_NODE_CLUSTER_ID_PROTOCOL_H
#define DUNLIN_NODE_CLUSTER_ID_PROTOCOL_H

#include "engine/node/core/cluster_id.h"

struct node;

struct cluster_id_protocol {
    struct cluster_id_record written; /* or staged, last */
    bool is_lost;                     /* the store may not have it */
    bool proposes;                    /* this node leads a round, and has kept all its links */
};

/* At the start, when the members are known. */
void cluster_id_load(struct node *node, struct bytes saved);
/* Stages what has changed. At the start this comes before the store forgets that it is a
 * checkpoint. */
void cluster_id_stage(struct node *node);
/* Whether the cluster's id has yet to be agreed, or to become durable. */
bool cluster_id_is_pending(const struct node *node);
void cluster_id_settle(struct node *node);

#endif
