/* key_standing: what a node believes about one key: who its replicas are, and what its own copy is
 * good for.
 *
 * The simulator's oracles compare this with the data on all nodes. They ask nothing else about how
 * the node came to believe it.
 *
 *     struct key_standing standing;
 *     node_key_standing(node, key, &standing);
 *     if (standing.is_in_sync) ...
 */
#ifndef DUNLIN_NODE_KEY_STANDING_H
#define DUNLIN_NODE_KEY_STANDING_H

#include "engine/data/object/causal.h"
#include "engine/node/core/moving.h"
#include "engine/node/node.h"

struct key_owner {
    uint64_t id;
    bool was, will; /* before and after the move; both if there is none */
    bool leaves;    /* the cluster, or was given up */
    bool only_coordinates;
};

struct key_standing {
    uint32_t tree;           /* the Merkle tree that sums the key up */
    enum moving_phase phase; /* of this key's move */
    uint64_t placed_by;      /* the version of the map with which that phase began */
    uint32_t owner_count;
    struct key_owner owners[RING_LIST_MAX];
    const struct keyspace_config *before, *after; /* borrowed until the next step */
    bool is_in_sync;                              /* this node's copy is complete */
    bool knows_promises;    /* The node knows the promises of all members, so it may vote. */
    struct timestamp known; /* The node knows every write up to this timestamp. */
};

void node_key_standing(const struct node *node, struct bytes key, struct key_standing *standing);

#endif
