/* opening: from when on a node that has started takes clients.
 *
 *     recovered --> dials its peers, and they dial back --> all are linked both ways --------> open
 *                                   |                   '-> some are away, all keys served ---^
 *                                   '-> half of request_timeout is over ----------------------^
 *
 * A peer may go by a newer map of the cluster, in which others own the keys: then the node waits
 * for that, too. So it does for members that its own map may lack (peers/newer_members.h).
 *
 * Clients that come earlier wait with what they have sent, as they do while the store recovers.
 * None gives up so soon. So an operator can restart one node after the other, the next when the
 * last one answers, and never takes away a node that the others still need. The clients that have
 * waited are taken over several steps, because there may be thousands.
 */
#ifndef DUNLIN_NODE_OPENING_H
#define DUNLIN_NODE_OPENING_H

struct node;

/* The peers have just been dialled, or those that a newer map has added. */
void opening_begin(struct node *node);
/* True once, when clients may come: looks at what the last event has changed. */
bool opening_ends(struct node *node);

#endif
