/* relay: a write crosses the distance to another data centre once. One owner there takes it, and
 * passes it on to the others. Each answers the node that coordinates, on that node's own link.
 *
 *     east                west
 *     n1 --PASS_ON------> n4 --PASSED--> n5      n5 answers n1
 *                            --PASSED--> n6      n6 answers n1
 *
 * If n4 fails, or n5 and n6 are silent for `hedge_after`, n1 asks them itself. Without hedging it
 * does so after half of the request's time.
 */
#ifndef DUNLIN_NODE_RELAY_H
#define DUNLIN_NODE_RELAY_H

#include "engine/cluster/peer_message.h"

struct node;
struct node_link;
struct placement;
struct quorum;

/* Which owner brings a write to the owner in this place of the list: the first usable one in the
 * same data centre. In this node's own data centre, each owner gets the write directly. `usable`
 * has a bit for each place. */
uint32_t relay_place(const struct node *node, const struct quorum *quorum, uint32_t place,
                     uint32_t usable);
/* The write came with PEER_FLAG_PASS_ON. */
void relay_pass_on(struct node *node, uint32_t from, const struct peer_message *message,
                   const struct placement *place);
/* The link on which a write is answered: that of the node that coordinates it, which need not be
 * the one that sent it. Null when it has none here. */
struct node_link *relay_asker(const struct node *node, struct node_link *link,
                              const struct peer_message *message);

#endif
