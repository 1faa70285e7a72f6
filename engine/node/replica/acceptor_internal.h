/* acceptor_internal: what the votes (acceptor.c) need of the records (acceptor_records.c). */
#ifndef DUNLIN_NODE_ACCEPTOR_INTERNAL_H
#define DUNLIN_NODE_ACCEPTOR_INTERNAL_H

#include "engine/node/replica/replica.h"

static inline struct promises *promises_at(const struct node *node) {
    return &node->replica->acceptor.promises;
}

/* Whether a ceiling above the ballot is on the disk. Stages the next one when it is due. */
bool acceptor_reaches_ballot(struct node *node, struct timestamp ballot);

#endif
