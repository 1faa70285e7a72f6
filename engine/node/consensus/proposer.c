#include "engine/node/consensus/proposer.h"

#define TO(stage) (1U << PROPOSER_##stage)

/* Which stages may follow each one. */
static const uint32_t ALLOWED[] = {
    [PROPOSER_IDLE] = TO(PREPARING_HERE) | TO(IDLE),
    [PROPOSER_PREPARING_HERE] = TO(PREPARING) | TO(IDLE),
    [PROPOSER_PREPARING] = TO(STORING) | TO(IDLE),
    [PROPOSER_STORING] = TO(LOGGING) | TO(IDLE),
    [PROPOSER_LOGGING] = TO(ACCEPTING),
    [PROPOSER_ACCEPTING] = TO(IDLE),
};

static void move(struct proposer *proposer, enum proposer_stage stage) {
    CHECK((ALLOWED[proposer->stage] >> stage & 1) != 0);
    proposer->stage = stage;
}

void proposer_deinit(struct proposer *proposer) {
    LIST_DEINIT(&proposer->waiting);
    LIST_DEINIT(&proposer->round);
}

/* --- updates ---------------------------------------------------------------------------------- */

void proposer_enqueue(struct proposer *proposer, uint64_t number) {
    *LIST_ADD(&proposer->waiting) = (struct queued_update){.number = number};
}

static struct update_queue take(struct update_queue *queue) {
    struct update_queue taken = *queue;
    *queue = (struct update_queue){0};
    return taken;
}

struct update_queue proposer_take_waiting(struct proposer *proposer) {
    proposer->earlier_count = 0;
    return take(&proposer->waiting);
}

struct update_queue proposer_take_round(struct proposer *proposer) {
    proposer->proposed = (struct timestamp){0};
    return take(&proposer->round);
}

/* An update that has changed nothing leaves no trace, whether the value is chosen or not. */
bool proposer_retry(struct proposer *proposer, struct queued_update update) {
    if (update.has_changed)
        return false;
    proposer_enqueue(proposer, update.number);
    return true;
}

static void join_round(struct proposer *proposer, uint32_t count) {
    struct update_queue *waiting = &proposer->waiting;
    CHECK(count <= waiting->count);
    for (uint32_t i = 0; i < count; i++)
        *LIST_ADD(&proposer->round) = waiting->items[i];
    waiting->count -= count;
    proposer->earlier_count = 0;
    for (uint32_t i = 0; i < waiting->count; i++)
        waiting->items[i] = waiting->items[count + i];
}

/* --- answers ---------------------------------------------------------------------------------- */

uint32_t proposer_to_ask(const struct proposer *proposer, uint32_t places) {
    return places & ~proposer->own & ~proposer->votes.given;
}

void proposer_await(struct proposer *proposer, uint32_t place) {
    CHECK(proposer->stage == PROPOSER_PREPARING || proposer->stage == PROPOSER_ACCEPTING);
    CHECK(quorum_count(proposer_to_ask(proposer, place)) == 1);
    proposer->votes.awaited |= place;
}

bool proposer_lose(struct proposer *proposer, uint32_t place) {
    return ballot_round_take(&proposer->votes, place, VOTE_NONE);
}

void proposer_take_vote(struct proposer *proposer, uint32_t place, enum vote vote) {
    bool was_awaited = ballot_round_take(&proposer->votes, place, vote);
    CHECK(was_awaited);
    proposer->has_dissent |= proposer_is_reading(proposer) && vote != VOTE_WITH_OBJECT;
}

void proposer_hear_of(struct proposer *proposer, struct timestamp ballot) {
    CHECK(proposer->votes.prepares);
    proposer->greatest = timestamp_later(proposer->greatest, ballot);
}

/* --- phase one: prepare ----------------------------------------------------------------------- */

static void begin_attempt(struct proposer *proposer, uint32_t own, struct timestamp ballot) {
    CHECK(quorum_count(own) == 1);
    move(proposer, PROPOSER_PREPARING_HERE);
    proposer->own = own;
    proposer->earlier_count = proposer->waiting.count;
    proposer->ballot = ballot;
    proposer->greatest = (struct timestamp){0};
    proposer->votes = (struct ballot_round){.prepares = true, .awaited = own};
    if (proposer->attempts < UINT8_MAX)
        proposer->attempts++;
}

void proposer_end_attempt(struct proposer *proposer) {
    move(proposer, PROPOSER_IDLE);
    proposer->votes = (struct ballot_round){0};
    proposer->has_dissent = proposer->waits_briefly = false;
    proposer->earlier_count = 0;
}

void proposer_prepare(struct proposer *proposer, uint32_t own, struct timestamp clock) {
    struct timestamp too_low = timestamp_later(proposer->greatest, proposer->ballot);
    begin_attempt(proposer, own, timestamp_later(clock, (struct timestamp){too_low.value + 1}));
}

static enum proposer_action after_own_promise(struct proposer *proposer) {
    const struct ballot_round *votes = &proposer->votes;
    if (votes->awaited != 0)
        return PROPOSER_WAITS;
    if (votes->outbid != 0)
        return PROPOSER_IS_OUTBID;
    if (votes->deferred != 0)
        return PROPOSER_IS_DEFERRED;
    if (votes->with_object == 0 && !proposer_is_reading(proposer))
        return PROPOSER_LACKS_OWN_PROMISE;
    move(proposer, PROPOSER_PREPARING);
    return PROPOSER_ASKS_OTHERS;
}

/* The driver is told once, so that further answers do not prolong the wait. */
static enum proposer_action wait_briefly(struct proposer *proposer) {
    bool is_told = proposer->waits_briefly;
    proposer->waits_briefly = true;
    return is_told ? PROPOSER_WAITS : PROPOSER_WAITS_BRIEFLY;
}

static enum proposer_action after_promises(struct proposer *proposer, const struct quorum *quorum) {
    switch (ballot_round_judge(&proposer->votes, quorum)) {
    case BALLOT_MET:
        move(proposer, PROPOSER_STORING);
        return PROPOSER_APPLIES;
    case BALLOT_TOO_LOW:
        return PROPOSER_IS_OUTBID;
    case BALLOT_TOO_SOON:
        return wait_briefly(proposer);
    case BALLOT_LOST:
        return PROPOSER_LACKS_PROMISES;
    case BALLOT_OPEN:
        break;
    }
    return PROPOSER_WAITS;
}

/* --- phase two: accept ------------------------------------------------------------------------ */

/* A later value may or may not have been made from the proposed one. */
bool proposer_is_superseded(const struct proposer *proposer, struct timestamp latest) {
    CHECK(proposer->stage == PROPOSER_STORING);
    return proposer->round.count > 0 && latest.value != proposer->proposed.value;
}

void proposer_propose(struct proposer *proposer, uint32_t count) {
    CHECK(timestamp_is_later(proposer->ballot, proposer->proposed));
    move(proposer, PROPOSER_LOGGING);
    join_round(proposer, count);
    proposer->proposed = proposer->ballot;
    proposer->greatest = (struct timestamp){0};
    proposer->votes = (struct ballot_round){.awaited = proposer->own};
}

void proposer_logged(struct proposer *proposer) {
    move(proposer, PROPOSER_ACCEPTING);
}

void proposer_skip_votes(struct proposer *proposer) {
    move(proposer, PROPOSER_ACCEPTING);
    proposer->attempts = 0;
}

static enum proposer_action after_votes(struct proposer *proposer, const struct quorum *quorum) {
    enum ballot_verdict verdict = ballot_round_judge(&proposer->votes, quorum);
    if (verdict == BALLOT_OPEN)
        return PROPOSER_WAITS;
    if (verdict != BALLOT_MET)
        return proposer->votes.outbid != 0 ? PROPOSER_IS_OUTBID : PROPOSER_LACKS_VOTES;
    proposer->attempts = 0;
    return PROPOSER_HAS_CHOSEN;
}

/* Promises are void under another map, unless a value was stored for them: streaming hands that on.
 * Such a value only needs the votes of the new majority. */
bool proposer_reconfigure(struct proposer *proposer, uint32_t own, const struct quorum *before,
                          const struct quorum *now) {
    bool awaits_own = (proposer->votes.awaited & proposer->own) != 0;
    proposer->own = own;
    if (!proposer_has_proposed(proposer)) {
        proposer->attempts = 0;
        return false;
    }
    bool keeps = ballot_round_keeps_votes(before, now);
    proposer->votes = (struct ballot_round){
        .given = keeps ? ballot_round_votes_among(&proposer->votes, before, now) : 0,
        .awaited = awaits_own || !keeps ? own : 0};
    return keeps;
}

/* --- reads without a ballot ------------------------------------------------------------------- */

bool proposer_may_read(const struct proposer *proposer) {
    return proposer->attempts == 0 && proposer->round.count == 0;
}

/* A read that comes later may have begun after a write that the quorum read has missed. */
void proposer_begin_read(struct proposer *proposer, uint32_t own) {
    CHECK(proposer_may_read(proposer));
    begin_attempt(proposer, own, (struct timestamp){0});
}

/* Once an acceptor has said no, one that is silent is not awaited for long. */
static enum proposer_action after_read(struct proposer *proposer, const struct quorum *quorum) {
    enum ballot_verdict verdict = ballot_round_judge(&proposer->votes, quorum);
    if (verdict != BALLOT_OPEN)
        return verdict == BALLOT_MET ? PROPOSER_ANSWERS_READS : PROPOSER_NEEDS_BALLOT;
    return proposer->has_dissent ? wait_briefly(proposer) : PROPOSER_WAITS;
}

void proposer_answer_reads(struct proposer *proposer) {
    CHECK(proposer->stage == PROPOSER_PREPARING && proposer_is_reading(proposer));
    join_round(proposer, proposer->earlier_count);
    for (uint32_t i = 0; i < proposer->round.count; i++)
        CHECK(!proposer->round.items[i].has_changed);
    proposer->attempts = 0;
}

/* --- all stages ------------------------------------------------------------------------------- */

enum proposer_action proposer_next(struct proposer *proposer, const struct quorum *quorum) {
    switch (proposer->stage) {
    case PROPOSER_PREPARING_HERE:
        return after_own_promise(proposer);
    case PROPOSER_PREPARING:
        return proposer_is_reading(proposer) ? after_read(proposer, quorum)
                                             : after_promises(proposer, quorum);
    case PROPOSER_ACCEPTING:
        return after_votes(proposer, quorum);
    case PROPOSER_IDLE:
    case PROPOSER_STORING:
    case PROPOSER_LOGGING:
        break;
    }
    return PROPOSER_WAITS;
}

/* Each acceptor counts once. Returns those that were asked, and have not failed. */
static uint32_t check_votes(const struct ballot_round *votes) {
    uint32_t asked = votes->awaited | votes->given | votes->outbid | votes->deferred;
    CHECK(votes->awaited + votes->given + votes->outbid + votes->deferred == asked);
    CHECK((votes->with_object & ~votes->given) == 0);
    return asked;
}

void proposer_check(const struct proposer *proposer, const struct quorum *quorum) {
    const struct ballot_round *votes = &proposer->votes;
    uint32_t asked = check_votes(votes);
    CHECK((asked & ~quorum_owners(quorum)) == 0);
    CHECK(proposer->earlier_count <= proposer->waiting.count);
    CHECK(proposer->round.count == 0 || proposer->proposed.value != 0);
    CHECK(!timestamp_is_later(proposer->proposed, proposer->ballot));
    CHECK(votes->prepares ==
          (proposer->stage != PROPOSER_IDLE && !proposer_has_proposed(proposer)));
    switch (proposer->stage) {
    case PROPOSER_IDLE:
        CHECK(asked == 0);
        break;
    case PROPOSER_PREPARING_HERE:
        CHECK(asked == proposer->own);
        break;
    case PROPOSER_PREPARING:
        CHECK(proposer_is_reading(proposer) || (votes->with_object & proposer->own) != 0);
        break;
    case PROPOSER_STORING:
        CHECK(!proposer_is_reading(proposer) && ballot_round_judge(votes, quorum) == BALLOT_MET);
        break;
    case PROPOSER_LOGGING:
    case PROPOSER_ACCEPTING:
        CHECK(proposer->stage == PROPOSER_ACCEPTING || (asked & ~proposer->own) == 0);
        CHECK(!proposer_is_reading(proposer) && proposer->proposed.value == proposer->ballot.value);
        break;
    }
}
