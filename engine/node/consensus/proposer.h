/* proposer: the proposer of CASPaxos, for one key. acceptor.h is the other side.
 *
 *              prepare                          apply                accept
 *     IDLE --> PREPARING_HERE --> PREPARING --> STORING --> LOGGING --> ACCEPTING
 *       ^            |                |            |                        |
 *       +------------+----------------+------------+------------------------+
 *
 * It differs from the paper in four ways:
 *
 *   - A proposer is one of the acceptors, and asks that one first in both phases. Ballots are
 *     timestamps, and name no proposer: of two equal ones only one can get a majority's promises.
 *   - One round applies all updates that wait, in order.
 *   - An update that has changed a proposed value is never applied again. If acceptors refuse that
 *     value, the next round may find that it is still the latest, and get it chosen. Otherwise the
 *     update is in doubt.
 *   - If only reads wait, the first attempt is a quorum read: it asks without a ballot whether the
 *     key is idle. Otherwise the reads that meet one round would cause the next, for ever.
 *
 * This module knows no node, message, clock or value. Its driver (proposal.h) tells it each answer,
 * and does what proposer_next() says. A place is a bit for one acceptor, as in ballot_round.h.
 *
 *     proposer_enqueue(&proposer, number);
 *     proposer_prepare(&proposer, own_place, clock);
 *     proposer_take_vote(&proposer, own_place, VOTE_WITH_OBJECT);
 *     switch (proposer_next(&proposer, &quorum)) ...
 *
 * Source: Rystsov, "CASPaxos: Replicated State Machines without logs", 2018.
 */
#ifndef DUNLIN_NODE_PROPOSER_H
#define DUNLIN_NODE_PROPOSER_H

#include "engine/base/list.h"
#include "engine/data/object/causal.h"
#include "engine/node/consensus/ballot_round.h"

enum proposer_stage {
    PROPOSER_IDLE,
    PROPOSER_PREPARING_HERE, /* no other acceptor promises before its own has */
    PROPOSER_PREPARING,
    PROPOSER_STORING, /* a majority has promised; the driver applies the updates */
    PROPOSER_LOGGING, /* no other acceptor gets the value before it is in this node's log */
    PROPOSER_ACCEPTING,
};

/* What the driver does next. */
enum proposer_action {
    PROPOSER_WAITS,
    PROPOSER_WAITS_BRIEFLY, /* the attempt will probably fail: end it soon */
    PROPOSER_ASKS_OTHERS,   /* The proposer asks the other replicas for their promises. */
    PROPOSER_APPLIES,       /* the updates to the latest value; then proposer_propose() */
    PROPOSER_ANSWERS_READS, /* the key is idle; then proposer_answer_reads() */
    /* Each of the following ends the attempt. */
    PROPOSER_NEEDS_BALLOT, /* the key is not idle */
    PROPOSER_IS_DEFERRED,  /* The proposer's own acceptor has deferred it. */
    PROPOSER_IS_OUTBID,
    PROPOSER_LACKS_OWN_PROMISE,
    PROPOSER_LACKS_PROMISES,
    PROPOSER_LACKS_VOTES, /* nobody knows whether the value will be chosen */
    PROPOSER_HAS_CHOSEN,
};

struct queued_update {
    uint64_t number;  /* The number by which the driver knows the update. */
    bool has_changed; /* the value, when it was last applied; the driver sets it */
};

struct update_queue {
    struct queued_update *items;
    uint32_t count, capacity;
};

/* The zero value is idle. */
struct proposer {
    enum proposer_stage stage;
    uint32_t own; /* The place of the proposer's own acceptor; none once the key has moved away. */
    struct timestamp ballot;   /* 0 in a quorum read */
    struct timestamp greatest; /* The greatest ballot that a refusal of this prepare has named. */
    struct timestamp proposed; /* the ballot of the value that the round's updates have made */
    struct ballot_round votes;
    uint8_t attempts; /* since the last success */
    bool has_dissent; /* an acceptor has told a quorum read that the key is not idle */
    bool waits_briefly;
    uint32_t earlier_count; /* Number of updates that waited before the attempt began. */
    struct update_queue waiting, round;
};

void proposer_deinit(struct proposer *proposer);
void proposer_check(const struct proposer *proposer, const struct quorum *quorum);

static inline bool proposer_is_reading(const struct proposer *proposer) {
    return proposer->ballot.value == 0;
}
static inline bool proposer_has_proposed(const struct proposer *proposer) {
    return proposer->stage >= PROPOSER_LOGGING;
}

/* --- updates. Answering one may add the next at once, so the driver takes a queue out first. */

void proposer_enqueue(struct proposer *proposer, uint64_t number);
struct update_queue proposer_take_waiting(struct proposer *proposer);
struct update_queue proposer_take_round(struct proposer *proposer);
/* Queues an update of a failed round again. False when it is in doubt instead. */
MUST_USE bool proposer_retry(struct proposer *proposer, struct queued_update update);

/* --- an attempt. It begins by awaiting its own acceptor. */

/* Whether the proposer may begin with a quorum read, provided that all waiting updates only
 * read. */
bool proposer_may_read(const struct proposer *proposer);
void proposer_begin_read(struct proposer *proposer, uint32_t own);
/* The ballot is the clock's reading, unless that is known to be too low. */
void proposer_prepare(struct proposer *proposer, uint32_t own, struct timestamp clock);
/* The driver must drop all later answers to this attempt. */
void proposer_end_attempt(struct proposer *proposer);

/* Returns those of `places` that are to be asked in this phase. */
uint32_t proposer_to_ask(const struct proposer *proposer, uint32_t places);
void proposer_await(struct proposer *proposer, uint32_t place);
/* No answer will come from there. False when none was awaited. */
bool proposer_lose(struct proposer *proposer, uint32_t place);
/* The place must be awaited. */
void proposer_take_vote(struct proposer *proposer, uint32_t place, enum vote vote);
/* A refusal of the prepare has said that a ballot must be above this. */
void proposer_hear_of(struct proposer *proposer, struct timestamp ballot);
MUST_USE enum proposer_action proposer_next(struct proposer *proposer, const struct quorum *quorum);

/* Whether the round must fail before more updates are applied: `latest`, the greatest ballot that
 * the prepare has found, is not that of its value. */
bool proposer_is_superseded(const struct proposer *proposer, struct timestamp latest);
/* The first `count` waiting updates were applied, and its own acceptor has taken the result. They
 * join the round. */
void proposer_propose(struct proposer *proposer, uint32_t count);
/* The value is in this node's log. The driver then asks the others to accept it. */
void proposer_logged(struct proposer *proposer);
/* In its place, if there is no value: nobody can vote for nothing, so the round is over. */
void proposer_skip_votes(struct proposer *proposer);
/* Moves the reads that waited before the quorum read into the round, to be answered. */
void proposer_answer_reads(struct proposer *proposer);

/* The key has other acceptors now. An attempt that has not proposed must end. For one that has,
 * false means that all votes are void, and that its own acceptor is awaited again. */
bool proposer_reconfigure(struct proposer *proposer, uint32_t own, const struct quorum *before,
                          const struct quorum *now);

#endif
