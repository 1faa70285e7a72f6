/* merge: puts an object that came from elsewhere together with what is held under its key.
 *
 *     held       {a, b}  \
 *                         merged {b, c}, without what they supersede --> store, if it is new here
 *     received   {c}     /
 *
 * From reading to writing there is no gap in which anything else could happen.
 */
#ifndef DUNLIN_NODE_MERGE_H
#define DUNLIN_NODE_MERGE_H

#include "engine/node/replica/replica_state.h"

/* The waiter is woken when it needs a block. */
MUST_USE enum attempt merge_write(struct node *node, const struct replica_write *write,
                                  uint64_t waiter, struct replica_answer *answer);

#endif
