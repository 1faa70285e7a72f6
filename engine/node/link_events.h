/* link_events: what the host says of links, and who takes it.
 *
 *     a client's link --> its session, once the node takes clients; until then its bytes wait
 *     a peer's link   --> the messages in it, to the rooms that they are for (node_switch.h)
 */
#ifndef DUNLIN_NODE_LINK_EVENTS_H
#define DUNLIN_NODE_LINK_EVENTS_H

#include "engine/base/event.h"

struct node;

/* EVENT_LINK_... */
void link_events_take(struct node *node, const struct event *event);
/* Links that came early have waited with what they sent. */
void link_events_take_early_peers(struct node *node);
/* Takes as many clients as one step should, in the order of their links. False: more wait. */
bool link_events_take_early_clients(struct node *node);
/* Greetings whose dial back has ended. */
void link_events_take_checked(struct node *node);
/* Sessions end with their links. */
void link_events_let_go(struct node *node);

#endif
