/* hint_transfer: a leaving node whose hints are held up by a full disk copies them all to a member
 * that has room. So it needs no space to leave, on its own disk or on a replica's.
 *
 *     leaving node --PEER_WRITE, a hint for the receiver itself--> a member that stays
 *                  <------------------ durable -------------------  passes it on (orphan_hints.h)
 *
 * A fallback that stays does the same with the hints for keys of which it becomes a replica.
 *
 * The leaving node keeps its own copies, which hold tombstone GC back until it is removed. From
 * then on the receiver's do (horizon_least_promise()). After a refusal or a lost link, the pass
 * goes on with another receiver, at the first unanswered hint. If some hints need more copies
 * (hint_copies.h), or may not go to the receiver's data centre, further passes bring those to
 * further members.
 */
#ifndef DUNLIN_NODE_HINT_TRANSFER_H
#define DUNLIN_NODE_HINT_TRANSFER_H

#include "engine/base/list.h"
#include "engine/cluster/peer_message.h"
#include "engine/node/core/scheduler.h"
#include "engine/node/repair/hints/hint_pass.h"

struct node;

struct hint_transfer {
    struct hint_pass pass; /* over the hints for all members */
    struct task task;
    uint32_t receiver;
    bool is_leaving; /* the node, when the first pass began */
    uint32_t window; /* 1 until the receiver has accepted a hint */
    /* The receivers of the earlier passes. Each has every hint that still lacks copies, unless
     * its keyspace does not allow that. */
    LIST_OF(uint32_t) holders;
    bool lacks_copies;      /* some hint of this pass does */
    struct instant begun;   /* the first pass */
    uint64_t stored_before; /* the node's count of stored hints at that time */
};

void hint_transfer_init(struct hint_transfer *transfer);
void hint_transfer_deinit(struct hint_transfer *transfer);
/* Replicas or members have changed, so the copies must be counted again. */
void hint_transfer_restart(struct hint_transfer *transfer);
/* Starts a pass if one is needed. Called with each heartbeat. */
void hint_transfer_look(struct node *node);
/* Runs a slice of the pass. */
void hint_transfer_continue(struct node *node);
/* The store has what the pass was waiting for. */
void hint_transfer_wake(struct node *node);
void hint_transfer_on_reply(struct node *node, uint32_t member, const struct peer_message *message);
/* The member's link is gone, or it has refused a hint. */
void hint_transfer_lose_member(struct node *node, uint32_t member);

#endif
