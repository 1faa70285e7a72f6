/* hint_relay: a backlog of hints crosses the distance to another data centre once.
 *
 *     keeper                  west
 *     hint of k for n4 -----> n4 --> n5, n6      as a client's write does (coordinator/relay.h)
 *     hint of k for n5 <------------ n5          "durable": it goes, if it is the same object
 *     hint of k for n6 <---------------- n6
 *
 * The other replicas are the hint's *companions*. Each still has a hint of its own, which only its
 * own answer removes, so tombstone GC and moves see no difference. One pass at a time runs for a
 * distant data centre, and the later ones send what is left.
 *
 *     hint_relay_plan(node, member, slot, &place, &message);        // before it is sent
 *     if (hint_relay_is_answer(&reply)) hint_relay_on_reply(node, from, reply.request, answer);
 */
#ifndef DUNLIN_NODE_HINT_RELAY_H
#define DUNLIN_NODE_HINT_RELAY_H

#include "engine/cluster/peer_message.h"

struct hint_answer;
struct hint_slot;
struct node;
struct placement;

/* Asks the member to pass the hint on, if some replica near it may lack the same write. */
void hint_relay_plan(struct node *node, uint32_t member, struct hint_slot *slot,
                     const struct placement *place, struct peer_message *message);
bool hint_relay_is_answer(const struct peer_message *reply);
void hint_relay_on_reply(struct node *node, uint32_t from, uint64_t request,
                         struct hint_answer answer);
/* While the member's pass runs: stops waiting for companions that are late. */
void hint_relay_on_timer(struct node *node, uint32_t member);
/* The companion for the lowest bit of `places`. MEMBER_NONE without one, and after a change of the
 * placement, to which the bits refer. */
uint32_t hint_relay_first_companion(const struct node *node, const struct hint_slot *slot,
                                    uint32_t places);
/* Whether both are in one data centre, which is not this node's, and are not the same. */
bool hint_relay_may_serve(const struct node *node, uint32_t member, uint32_t other);
/* Whether another member's pass runs that may deliver this member's hints too. */
bool hint_relay_must_wait(const struct node *node, uint32_t member);

/* A hint has come whose keeper has many more for this data centre. */
void hint_relay_note_backlog(struct node *node);
/* Anti-entropy with another data centre would now fetch what the hints are about to bring. */
bool hint_relay_backlog_arrives(const struct node *node);

#endif
