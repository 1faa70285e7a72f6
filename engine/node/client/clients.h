/* clients: the crowd of sessions as a whole: who is served next when memory is short, and who is
 * ended.
 *
 *     a step frees room --> clients_serve() --> the first in line for each kind of room goes on
 *     memory is short   --> ends clients that have stopped reading, the largest holder first
 *     every second      --> ends each client that has taken no replies for client_patience, or
 *                           sends a large request so slowly that others wait for nothing,
 *                           or has been idle for client_idle_timeout
 *
 * TCP shows no difference between a client that has closed its sending side and one that has gone.
 * The first wants all its commands run. The second may write again elsewhere, and its old writes
 * must not come after that. The time tells them apart: a client gives up only after it has waited.
 *
 *     commands, end            everything runs. If the client has gone after all, the first reply
 *                              is answered by a reset, which closes the link
 *     commands, silence, end   everything is answered, but no write begins any more, and none is
 *                              given a later timestamp
 */
#ifndef DUNLIN_NODE_CLIENTS_H
#define DUNLIN_NODE_CLIENTS_H

#include "engine/node/client/failover/master_share.h"
#include "engine/node/client/failover/sentinel.h"
#include "engine/node/client/failover/slots.h"
#include "engine/node/client/session/crowd.h"
#include "engine/node/client/session/session_node.h"
#include "engine/node/client/session_driver.h"

void clients_init(struct node *node);
void clients_deinit(struct node *node);
/* The link is gone, and its session with it. */
void clients_forget(struct node *node, struct node_link *link);
/* A new one: gets a session, or is refused when there are too many. With `must_wait`, it gets that
 * from clients_take(). */
void clients_accept(struct node *node, struct node_link *link, bool must_wait);
/* Gives it a session, which begins with what the client has sent so far. */
void clients_take(struct node *node, struct node_link *link);
/* No more bytes will come. For `silence` before that, none had passed in either direction. */
void clients_end_input(struct node *node, struct node_link *link, struct duration silence);
/* The host has put off reading these bytes of a session. */
void clients_receive_late(struct node *node, struct node_link *link, struct bytes bytes,
                          struct duration waited);
/* The node takes no clients yet, and this one has sent too much, or has waited for too long. */
void clients_refuse_early(struct node *node, struct node_link *link);
/* At the beginning of every step, before the node's time moves on. */
void clients_begin_step(struct node *node, const struct host_report *report);
/* Whether a session stands in a line, or the timer is to be set. */
bool clients_want_service(const struct node *node);
void clients_serve(struct node *node);
/* At the end of a step in which a link was closed, instead: clients often leave together, and work
 * for one that has left, too, would be wasted. So the next step serves. */
void clients_serve_soon(struct node *node);
void clients_on_timer(struct node *node);
void clients_on_session_timer(struct node *node, uint64_t link);
void clients_on_slice_timer(struct node *node);
/* The login on this link has waited long enough. */
void clients_on_delay_timer(struct node *node, uint64_t link);
/* A client of another node has loaded it. False when this node would not run it. */
bool clients_keep_script(struct node *node, struct bytes text);
/* Between two steps. */
void clients_check(const struct node *node);

#endif
