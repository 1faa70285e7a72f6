/* voting_internal: what the votes (voting.c) and the records (voting_records.c) share. */
#ifndef DUNLIN_NODE_VOTING_INTERNAL_H
#define DUNLIN_NODE_VOTING_INTERNAL_H

#include "engine/node/replica/replica_state.h"

static inline struct acceptor *acceptor_at(const struct node *node) {
    return &node->replica->voting.acceptor;
}

static inline struct promises *promises_at(const struct node *node) {
    return &acceptor_at(node)->promises;
}

#endif
