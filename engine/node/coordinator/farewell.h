/* farewell: a node that stops parts from its peers, so that none is left with a request in doubt.
 *
 *     the one that stops   FAREWELL --> peer      the peer sends it nothing new
 *                                   <-- FAREWELL  after all that the peer had sent before
 *                          answers what came before the peer's FAREWELL, and closes its links
 *
 * A peer that does not answer is waited for as long as a request may take.
 */
#ifndef DUNLIN_NODE_FAREWELL_H
#define DUNLIN_NODE_FAREWELL_H

#include <stdint.h>

struct node;

/* How far this node and another member have parted. */
struct farewell {
    bool is_awaited; /* this node stops, and it has not answered */
};

/* This node stops. */
void farewell_say(struct node *node);
/* Every peer has answered, or its link is gone. */
bool farewell_is_over(const struct node *node);
void farewell_answered(struct node *node, uint32_t member);
/* A peer stops. */
void farewell_heard(struct node *node, uint32_t member);

#endif
