/* ballot_round: the answers to one prepare or one accept, and what follows from them.
 *
 *     owners     n1         n4         n2        prepare, n = 3
 *                PROMISED   DEFERRED   awaited   waits, and tries again if n2 takes long
 *
 * Both need a majority of the key's replicas; while it moves, of those before and of the next ones.
 * A prepare also needs the objects of a majority of those that answer reads. An accept also needs
 * as many votes as `dw` and `pw` ask for.
 *
 * This module knows no node, message or clock. Sets have a bit for each place in the quorum's list.
 *
 *     struct ballot_round round = {.prepares = true, .awaited = owners_up};
 *     ballot_round_take(&round, place, VOTE_WITH_OBJECT);
 *     if (ballot_round_judge(&round, &quorum) == BALLOT_MET) ...
 */
#ifndef DUNLIN_NODE_BALLOT_ROUND_H
#define DUNLIN_NODE_BALLOT_ROUND_H

#include "engine/node/core/quorum.h"

enum vote {
    VOTE_WITH_OBJECT, /* a promise, and what the replica holds */
    VOTE_GIVEN,       /* a promise without that, or an acceptance */
    VOTE_OUTBID,      /* a greater ballot would get it */
    VOTE_DEFERRED,    /* a later attempt may get it */
    VOTE_NONE,
};

struct ballot_round {
    uint32_t awaited, given, with_object, outbid, deferred;
    bool prepares;
};

enum ballot_verdict {
    BALLOT_MET,
    BALLOT_OPEN,     /* The answers that are still awaited decide. */
    BALLOT_TOO_LOW,  /* The prepare must be repeated with a greater ballot. */
    BALLOT_TOO_SOON, /* of a prepare: again after a pause, unless it is met by then */
    BALLOT_LOST,
};

/* `places` has one bit. False when its answer is not awaited. */
bool ballot_round_take(struct ballot_round *round, uint32_t places, enum vote vote);
enum ballot_verdict ballot_round_judge(const struct ballot_round *round,
                                       const struct quorum *quorum);
/* Whether an accept's votes still count after its key has got other owners. They do only if every
 * majority that it needed is still needed: a next replica votes without knowing what the ones
 * before have promised, so its vote means nothing once they are left out. */
bool ballot_round_keeps_votes(const struct quorum *before, const struct quorum *now);
uint32_t ballot_round_votes_among(const struct ballot_round *round, const struct quorum *before,
                                  const struct quorum *now);

#endif
