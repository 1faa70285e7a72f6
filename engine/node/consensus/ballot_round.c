#include "engine/node/consensus/ballot_round.h"

bool ballot_round_take(struct ballot_round *round, uint32_t places, enum vote vote) {
    if ((round->awaited & places) == 0)
        return false;
    round->awaited &= ~places;
    round->with_object |= vote == VOTE_WITH_OBJECT ? places : 0;
    round->given |= vote == VOTE_WITH_OBJECT || vote == VOTE_GIVEN ? places : 0;
    round->outbid |= vote == VOTE_OUTBID ? places : 0;
    round->deferred |= vote == VOTE_DEFERRED ? places : 0;
    return true;
}

/* A vote is a synced copy on an owner. A keyspace may ask for more of those than `w`. */
static bool may_acknowledge(const struct quorum *quorum, uint32_t voters) {
    return quorum_can_reach_dw(quorum, voters) && quorum_meets_pw(quorum, voters);
}

static bool are_enough(const struct ballot_round *round, const struct quorum *quorum,
                       uint32_t given, uint32_t with_object) {
    uint32_t voters = given & ~quorum->left_out;
    return quorum_can_reach_w(quorum, voters, NULL) &&
           (round->prepares ? quorum_can_read(quorum, with_object & quorum_heard(quorum), 0, NULL)
                            : may_acknowledge(quorum, voters));
}

/* Whether it would be met if these gave their votes too. */
static bool would_do(const struct ballot_round *round, const struct quorum *quorum, uint32_t more) {
    return are_enough(round, quorum, round->given | more, round->with_object | more);
}

enum ballot_verdict ballot_round_judge(const struct ballot_round *round,
                                       const struct quorum *quorum) {
    if (would_do(round, quorum, 0))
        return BALLOT_MET;
    if (!round->prepares)
        return would_do(round, quorum, round->awaited) ? BALLOT_OPEN : BALLOT_LOST;
    /* A next replica that has promised without its object may only lack the newest map. */
    uint32_t later = round->deferred | (round->given & ~round->with_object & quorum_heard(quorum));
    if (!would_do(round, quorum, round->awaited | round->outbid | later))
        return BALLOT_LOST;
    if (round->deferred == 0 && round->outbid != 0)
        return BALLOT_TOO_LOW;
    return later != 0 ? BALLOT_TOO_SOON : BALLOT_OPEN;
}

/* --- other owners ----------------------------------------------------------------------------- */

/* The places that these members have now. */
static uint32_t translate(uint32_t places, const struct quorum *before, const struct quorum *now) {
    uint32_t found = 0;
    for (uint32_t i = 0; i < before->n; i++)
        found |= quorum_has(places, i) ? quorum_places_of(now, before->list[i]) : 0;
    return found;
}

static uint32_t side_of(const struct quorum *quorum, uint32_t side) {
    return quorum->sides[0].owners != 0 ? quorum->sides[side].owners : quorum_owners(quorum);
}

bool ballot_round_keeps_votes(const struct quorum *before, const struct quorum *now) {
    bool keeps = true;
    for (uint32_t side = 0; side < 2; side++) {
        uint32_t places = translate(side_of(before, side), before, now);
        keeps &= quorum_count(places) == quorum_count(side_of(before, side)) &&
                 (places == side_of(now, 0) || places == side_of(now, 1));
    }
    return keeps;
}

uint32_t ballot_round_votes_among(const struct ballot_round *round, const struct quorum *before,
                                  const struct quorum *now) {
    return translate(round->given, before, now);
}
