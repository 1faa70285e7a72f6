/* proposal: how an owner gets the updates of a linearizable key chosen (CASPaxos).
 *
 *     updates --> queue --> PREPARING_HERE --> PREPARING --> STORING --> LOGGING --> ACCEPTING
 *                              ^    ^              |            |                       |
 *                              |    +-- PAUSING <--+------------+                       |
 *                              +------------------- the next in the queue --------------+
 *
 * A key has one proposal on its owner for as long as updates wait. It is a request of its own, so
 * it outlives any of them. Each round runs all that wait, one after the other, and stores the last
 * state. Until then nothing is done, and an update may go to another owner. From then on one that
 * has changed the key is answered or in doubt, and never runs again. If replicas refuse that value
 * for a greater promise, the next round may find that it is still the latest, and have it chosen.
 *
 * If only reads wait, the first attempt just *looks*: it prepares without a ballot, and answers if
 * the key is calm. Otherwise the reads that meet one round would cause the next, for ever.
 *
 * docs/internals/consensus.md explains the protocol, and replica/acceptor.h the other side.
 *
 *     proposal_join(node, update);     // it is answered, refused or passed on from here
 */
#ifndef DUNLIN_NODE_PROPOSAL_H
#define DUNLIN_NODE_PROPOSAL_H

#include "engine/cluster/peer_message.h"
#include "engine/node/coordinator/ballot_round.h"

struct replica_answer;
struct request;

enum proposal_stage {
    PROPOSAL_PAUSING,
    PROPOSAL_PREPARING_HERE, /* no other replica promises before this one has */
    PROPOSAL_PREPARING,
    PROPOSAL_STORING, /* waits for a block, or for room in the store */
    PROPOSAL_LOGGING,
    PROPOSAL_ACCEPTING,
};

/* Its request keeps the numbers of the updates that wait in `value`, and those of the round in
 * `context`. An update that has ended or gone elsewhere has another number by then. */
struct proposal_state {
    enum proposal_stage stage;
    uint8_t failures;   /* attempts in a row */
    bool is_giving_way; /* its timer ends the attempt soon */
    bool has_dissent;   /* of a look */
    struct ballot_round votes;
    struct timestamp ballot;      /* 0: it looks */
    struct timestamp unchosen;    /* the ballot of the last round, if its updates still wait */
    struct timestamp least_known; /* of the replicas that have told their objects */
    union {
        struct {
            uint64_t held;             /* the digest of this replica's object */
            struct timestamp greatest; /* that a refusal has named */
        };
        struct dot dot;   /* of what is stored */
        size_t looks_for; /* so many of the queue were there before it asked */
    };
    uint8_t refusals[RING_LIST_MAX]; /* by place: because of another map */
};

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
/* Its key has other owners now. */
void proposal_anew(struct node *node, struct request *request);
/* The updates that wait for it are left to their own timers. */
void proposal_end(struct node *node, struct request *request);

#endif
