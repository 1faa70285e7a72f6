/* voting_internal: what the files of the replica share about its promises. */
#ifndef DUNLIN_NODE_VOTING_INTERNAL_H
#define DUNLIN_NODE_VOTING_INTERNAL_H

#include "engine/node/replica/replica.h"

static inline struct acceptor *acceptor_at(const struct node *node) {
    return &node->replica->voting.acceptor;
}

static inline struct promises *promises_at(const struct node *node) {
    return &acceptor_at(node)->promises;
}

/* While consensus is turned off, a round from before may still store its value at a ballot that was
 * promised. A plain write must pass that ballot as it would pass the value. Otherwise 0. */
static inline struct timestamp promise_to_pass(const struct node *node,
                                               const struct keyspace *keyspace, struct bytes key) {
    if (!keyspace->before.linearizable || keyspace->config.linearizable)
        return (struct timestamp){0};
    return promises_of(promises_at(node), voting_key(node, key));
}

#endif
