/* cluster_state: a cluster, reduced to what decides which turns its protocols take.
 *
 *     n1 keeps hints, n2 is down, n3 lacks partitions     one down, one out of sync, hints wait
 *     n3 keeps hints, n1 is down, n2 lacks partitions     the same state
 *
 * A state names no node, key, time or version, and counts only none, one and several. So a search
 * soon knows the common states, and a new one is worth keeping.
 *
 *     views[node] = node_view_of(running);          // after its step
 *     uint64_t state = cluster_state_hash(views, node_count);
 */
#ifndef DUNLIN_HARNESS_CLUSTER_STATE_H
#define DUNLIN_HARNESS_CLUSTER_STATE_H

#include "engine/node/node.h"

enum node_trait {
    TRAIT_DOWN,
    TRAIT_CUT_OFF,     /* what it sends to some node is held back */
    TRAIT_OUT_OF_SYNC, /* in some partition that it owns */
    TRAIT_PROPOSING,
    TRAITS_COUNTED, /* of the following ones it only matters whether any node has them */
    TRAIT_EMPTY = TRAITS_COUNTED, /* out of sync, since it began on an empty disk */
    TRAIT_HINTS,
    TRAIT_TOMBSTONES,
    TRAIT_HAS_COLLECTED, /* tombstones, in this life */
    TRAIT_NOT_UPGRADED,  /* it uses a version before the newest */
    TRAIT_STREAMING,     /* this and the following ones: by its map */
    TRAIT_JOINT,
    TRAIT_MEMBER_JOINS,
    TRAIT_MEMBER_LEAVES,
    TRAIT_KEYSPACES_CHANGE,
    TRAITS,
};

/* A node that is down keeps what was last seen of it, because its disk does. */
struct node_view {
    uint32_t traits; /* bits */
    uint64_t map;    /* the version; 0: the node has not served yet, or is no member any more */
};

/* Of a node that serves. Whether it is down or cut off, the caller knows. */
struct node_view node_view_of(const struct node *node);
/* Never 0. */
uint64_t cluster_state_hash(const struct node_view *views, uint32_t count);

#endif
