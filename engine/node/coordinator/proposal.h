/* proposal: drives the proposer (proposer.h) of a key on its owner. Every write of a
 * linearizable key goes through it, and the conditional writes of any other key.
 *
 * A key has one proposal for as long as updates wait. It is a request of its own, so it outlives
 * any of them. An update that has not changed a proposed value may still go to another owner.
 *
 *     proposal.c          events and timers; does what the proposer says
 *     proposal_votes.c    messages to the replicas, and their answers
 *     proposal_batch.c    runs the updates, stores the result, and answers them
 *     proposal_ordinary.c what differs for a key that plain writes change too
 *
 * docs/internals/consensus.md explains the protocol.
 *
 *     proposal_join(node, update);     // it is answered, refused or passed on from here
 */
#ifndef DUNLIN_NODE_PROPOSAL_H
#define DUNLIN_NODE_PROPOSAL_H

#include "engine/cluster/peer_message.h"

struct node;
struct replica_answer;
struct request;

/* This node is the update's owner. */
void proposal_join(struct node *node, struct request *update);

/* --- what a proposal waits for. It may be gone afterwards. */

void proposal_take_reply(struct node *node, struct request *request, uint32_t member,
                         const struct peer_message *reply);
void proposal_take_own(struct node *node, struct request *request,
                       const struct replica_answer *answer);
void proposal_lost(struct node *node, struct request *request, uint32_t member);
void proposal_wake(struct node *node, struct request *request);
void proposal_on_timer(struct node *node, struct request *request);
/* The proposal's key has other owners now. */
void proposal_anew(struct node *node, struct request *request);
/* The updates that wait for it are left to their own timers. */
void proposal_end(struct node *node, struct request *request);

#endif
