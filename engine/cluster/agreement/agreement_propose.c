#include "engine/base/bits.h"
#include "engine/base/mark.h"
#include "engine/cluster/agreement/agreement_state.h"
#include "engine/cluster/map/cluster_map_change.h"

/* After a refusal a proposer rests for a random time, which grows with its attempts: two that
 * disturb each other soon miss each other.
 * The longest rests leave time for a whole round with a voter whose syncs take a second. */
enum { REST_PARTS = 8, REST_DOUBLINGS_MAX = 7 };

void proposal_reset(struct proposal *proposal) {
    cluster_map_destroy(proposal->own);
    cluster_map_destroy(proposal->adopted);
    *proposal = (struct proposal){.due = INSTANT_NEVER, .give_up_at = INSTANT_NEVER};
}

static void end(struct agreement *agreement, enum agreement_outcome outcome) {
    MARK_IF(agreement, outcome == AGREEMENT_LOST, PAXOS_PROPOSAL_LOST);
    MARK_IF(agreement, outcome == AGREEMENT_IN_DOUBT, PAXOS_PROPOSAL_IN_DOUBT);
    MARK_IF(agreement, outcome == AGREEMENT_UNAVAILABLE, PAXOS_PROPOSAL_UNAVAILABLE);
    *LIST_ADD(&agreement->outcomes) = outcome;
    /* Proposers that can never win try again at once. Their rests must go on growing, or they
     * would outbid for ever the forced map that ends their trouble. */
    uint32_t attempts = outcome == AGREEMENT_UNAVAILABLE ? agreement->proposal.attempts : 0;
    proposal_reset(&agreement->proposal);
    agreement->proposal.attempts = attempts > REST_DOUBLINGS_MAX / 2 ? attempts : 0;
}

/* --- the two steps of an attempt -------------------------------------------------------------- */

static const struct cluster_map *value_of(const struct proposal *proposal) {
    return proposal->adopted != NULL ? proposal->adopted : proposal->own;
}

static bool is_among(const struct voters *voters, uint64_t id) {
    uint32_t i = 0;
    while (i < voters->count && voters->ids[i] != id)
        i++;
    return i < voters->count;
}

/* Asks those who have not answered yet. */
static void ask(struct agreement *agreement) {
    struct proposal *proposal = &agreement->proposal;
    const struct voters *voters = &agreement->voters;
    const struct voters *heirs = &proposal->heirs;
    bool prepares = proposal->phase == PROPOSAL_PREPARING;
    struct agreement_message message = {.version = agreement_version(agreement) + 1,
                                        .ballot = proposal->ballot};
    if (!prepares)
        message.map = cluster_map_bytes(value_of(proposal));
    proposal->due = instant_after(agreement->now, agreement->options.answer_within);
    if (force_is_proposed(agreement)) {
        force_ask(agreement, prepares ? PEER_MAP_PREPARE : PEER_MAP_ACCEPT, &message);
        return;
    }
    for (uint32_t i = 0; i < voters->count; i++) {
        if ((proposal->votes >> i & 1) == 0)
            agreement_send(agreement, voters->ids[i], prepares ? PEER_MAP_PREPARE : PEER_MAP_ACCEPT,
                           0, &message);
    }
    for (uint32_t i = 0; prepares && i < heirs->count; i++) {
        if ((proposal->heirs_heard >> i & 1) == 0 && !is_among(voters, heirs->ids[i]))
            agreement_send(agreement, heirs->ids[i], PEER_MAP_PREPARE, 0, &message);
    }
}

/* The round is durable before anybody hears of it (agreement_send()), so that no two maps are ever
 * proposed with one ballot. */
static void prepare(struct agreement *agreement) {
    struct proposal *proposal = &agreement->proposal;
    if (proposal->round_heard > agreement->round)
        agreement->round = proposal->round_heard;
    if (agreement->round >= BALLOT_ROUND_MAX) {
        end(agreement, proposal->own_was_sent ? AGREEMENT_IN_DOUBT : AGREEMENT_UNAVAILABLE);
        return;
    }
    agreement->round++;
    agreement->changed++;
    cluster_map_destroy(proposal->adopted);
    proposal->adopted = NULL;
    proposal->adopted_with = (struct ballot){0};
    proposal->ballot = (struct ballot){
        .round = agreement->round, .member = agreement->options.self, .life = agreement->life};
    proposal->phase = PROPOSAL_PREPARING;
    proposal->votes = proposal->answered = proposal->heirs_heard = 0;
    memset(proposal->consents, 0, sizeof proposal->consents);
    proposal->attempts++;
    MARK(agreement, PAXOS_PREPARE_SENT);
    MARK_IF(agreement, proposal->attempts > 1, PAXOS_ATTEMPT_REPEATED);
    ask(agreement);
}

static void ask_to_accept(struct agreement *agreement) {
    struct proposal *proposal = &agreement->proposal;
    proposal->phase = PROPOSAL_ACCEPTING;
    proposal->votes = proposal->answered = 0;
    memset(proposal->consents, 0, sizeof proposal->consents);
    proposal->own_was_sent |= proposal->adopted == NULL;
    MARK(agreement, PAXOS_ACCEPT_SENT, .number = proposal->ballot.round,
         .other = proposal->adopted_with.round, .value = cluster_map_bytes(value_of(proposal)));
    MARK_IF(agreement, force_is_proposed(agreement), PAXOS_FORCED_MAP_SENT);
    ask(agreement);
}

/* --- answers ---------------------------------------------------------------------------------- */

static bool is_awaited(const struct agreement *agreement, enum proposal_phase phase,
                       const struct agreement_message *message) {
    return agreement->proposal.phase == phase &&
           ballot_compare(message->ballot, agreement->proposal.ballot) == 0;
}

static void rest(struct agreement *agreement, uint64_t round_heard) {
    struct proposal *proposal = &agreement->proposal;
    MARK(agreement, PAXOS_PROPOSER_OUTBID);
    if (round_heard > proposal->round_heard)
        proposal->round_heard = round_heard;
    uint32_t doublings =
        proposal->attempts < REST_DOUBLINGS_MAX ? proposal->attempts : REST_DOUBLINGS_MAX;
    uint64_t longest = agreement->options.answer_within.nanoseconds / REST_PARTS << doublings;
    uint64_t rest = prng_below_u64(&agreement->prng, longest + 1);
    proposal->phase = PROPOSAL_RESTING;
    proposal->due = instant_after(agreement->now, (struct duration){rest});
}

/* Notes the vote, and returns how many have agreed. A member votes with the life that the map has,
 * and with no other: an earlier one may have promised what a later one does not know. */
static uint32_t count(const struct voters *voters, uint64_t from, uint64_t life, uint32_t *votes) {
    uint32_t agreed = 0;
    for (uint32_t i = 0; i < voters->count; i++) {
        if (voters->ids[i] == from && voters->lives[i] == life)
            *votes |= 1u << i;
        agreed += *votes >> i & 1;
    }
    return agreed;
}

/* Whatever disk it has now. */
static void note_answer(struct agreement *agreement, uint64_t from, uint64_t life) {
    struct proposal *proposal = &agreement->proposal;
    for (uint32_t i = 0; i < agreement->voters.count; i++) {
        if (agreement->voters.ids[i] != from)
            continue;
        proposal->answered |= 1u << i;
        proposal->lives[i] = life;
    }
}

static bool all_founders_answered(const struct agreement *agreement) {
    return agreement_version(agreement) == 1 &&
           agreement->proposal.answered == (1u << agreement->voters.count) - 1;
}

/* A majority, or half of the voters when the proposer is one that has lost its disk. It is not in
 * that half, so whatever a majority has promised or accepted, a member of the half remembers.
 * Without this, two members could change nothing any more once one of them has lost its disk.
 *
 * Disks may have been lost for years before the first change, and each of them costs a vote. So all
 * voters together may make it, too: no majority can have decided without one that remembers. */
static bool suffices(const struct agreement *agreement, uint32_t agreed) {
    const struct voters *voters = &agreement->voters;
    bool is_lost = is_among(voters, agreement->options.self) && agreement_is_outlived(agreement);
    if (all_founders_answered(agreement))
        return true;
    return is_lost ? agreed * 2 >= voters->count : agreed * 2 > voters->count;
}

/* When most founders have lost their disks, a map that names the new life of one of them would be
 * the last one: the others could not vote after it. So the first change names the lives of all, and
 * the proposer's own has to wait. */
static void adopt_lives(struct agreement *agreement) {
    const struct voters *voters = &agreement->voters;
    MARK(agreement, PAXOS_NEW_LIVES_FIRST);
    buffer_clear(&agreement->problem);
    agreement->proposal.adopted = cluster_map_renew_all(
        agreement->map, voters->ids, agreement->proposal.lives, voters->count, &agreement->problem);
}

/* Founders that have lost their disks, and are cut off from the rest, take themselves for new. They
 * may choose a second map of one version. A voter that has the other one has no vote here, but it
 * lives, and will learn the next map. False when the promise makes no sense. */
static bool take_foreign_promise(struct agreement *agreement, uint64_t from,
                                 const struct agreement_message *message) {
    struct proposal *proposal = &agreement->proposal;
    buffer_clear(&agreement->problem);
    struct cluster_map *map = cluster_map_decode(message->map, &agreement->problem);
    bool is_map = map != NULL && cluster_map_contents(map)->version == message->version;
    cluster_map_destroy(map);
    if (!is_map || force_is_proposed(agreement))
        return is_map;
    uint32_t heard = count(&proposal->heirs, from, message->life, &proposal->heirs_heard);
    uint32_t promised = bits_count(proposal->votes);
    if (suffices(agreement, promised) && heard > proposal->heirs.count / 2)
        ask_to_accept(agreement);
    return true;
}

/* A map that some voter has accepted may be chosen already. So the one that was accepted with the
 * greatest ballot is proposed again, and the proposer's own has to wait. Its own is not proposed
 * before a majority of those has answered who would decide after it: a map must not be the last one
 * because the members that it leaves are dead. */
bool proposal_on_promise(struct agreement *agreement, uint64_t from,
                         const struct agreement_message *message) {
    struct proposal *proposal = &agreement->proposal;
    if (!is_awaited(agreement, PROPOSAL_PREPARING, message))
        return true;
    if (ballot_compare(message->promised, message->ballot) > 0) {
        rest(agreement, message->promised.round);
        return true;
    }
    if (ballot_compare(message->accepted, proposal->adopted_with) > 0) {
        struct cluster_map *map = agreement_successor(agreement, message->map);
        if (map == NULL)
            return take_foreign_promise(agreement, from, message);
        cluster_map_destroy(proposal->adopted);
        proposal->adopted = map;
        MARK(agreement, PAXOS_VALUE_ADOPTED);
        proposal->adopted_with = message->accepted;
    }
    if (force_is_proposed(agreement)) {
        if (force_count(agreement, from, message->life))
            ask_to_accept(agreement);
        return true;
    }
    note_answer(agreement, from, message->life);
    uint32_t promised = count(&agreement->voters, from, message->life, &proposal->votes);
    uint32_t heard = count(&proposal->heirs, from, message->life, &proposal->heirs_heard);
    bool is_inherited = heard > proposal->heirs.count / 2;
    if (!is_inherited && proposal->adopted == NULL && all_founders_answered(agreement) &&
        promised <= agreement->voters.count / 2)
        adopt_lives(agreement);
    if (suffices(agreement, promised) && (is_inherited || proposal->adopted != NULL))
        ask_to_accept(agreement);
    return true;
}

/* Tells the members that decided, and those that decide from now on. Gossip tells all others. */
static void tell_voters(struct agreement *agreement, const struct voters *before) {
    const struct voters *after = &agreement->voters;
    for (uint32_t i = 0; i < before->count; i++)
        agreement_tell(agreement, before->ids[i]);
    for (uint32_t i = 0; i < after->count; i++) {
        if (!is_among(before, after->ids[i]))
            agreement_tell(agreement, after->ids[i]);
    }
}

/* Once a majority has accepted it, the map is chosen, whatever happens to this node. */
void proposal_on_accepted(struct agreement *agreement, uint64_t from,
                          const struct agreement_message *message) {
    if (!is_awaited(agreement, PROPOSAL_ACCEPTING, message))
        return;
    if (ballot_compare(message->promised, message->ballot) > 0) {
        rest(agreement, message->promised.round);
        return;
    }
    note_answer(agreement, from, message->life);
    uint32_t accepted = count(&agreement->voters, from, message->life, &agreement->proposal.votes);
    if (force_is_proposed(agreement) ? !force_count(agreement, from, message->life)
                                     : !suffices(agreement, accepted))
        return;
    MARK(agreement, PAXOS_MAP_CHOSEN, .number = agreement->proposal.ballot.round,
         .value = cluster_map_bytes(value_of(&agreement->proposal)));
    struct voters before = agreement->voters;
    agreement_learn(agreement, agreement_copy(agreement, value_of(&agreement->proposal)));
    tell_voters(agreement, &before);
}

/* --- from the first attempt to the outcome ---------------------------------------------------- */

bool agreement_propose(struct agreement *agreement, const struct cluster_map *next,
                       struct instant now) {
    struct proposal *proposal = &agreement->proposal;
    if (proposal->phase != PROPOSAL_NONE)
        return false;
    struct cluster_map *own = agreement_successor(agreement, cluster_map_bytes(next));
    if (own == NULL)
        return false;
    MARK(agreement, PAXOS_PROPOSAL_MADE, .other = agreement->life,
         .key = cluster_map_bytes(agreement->map), .value = cluster_map_bytes(own));
    proposal->own = own;
    proposal->heirs = agreement_voters_of(own);
    proposal->phase = PROPOSAL_RESTING;
    proposal->due = now;
    proposal->give_up_at = instant_after(now, agreement->options.give_up_after);
    agreement_tick(agreement, now);
    return true;
}

bool agreement_is_proposing(const struct agreement *agreement) {
    return agreement->proposal.phase != PROPOSAL_NONE;
}

void agreement_withdraw(struct agreement *agreement) {
    MARK_IF(agreement, agreement_is_proposing(agreement), PAXOS_PROPOSAL_WITHDRAWN);
    proposal_reset(&agreement->proposal);
}

void proposal_tick(struct agreement *agreement) {
    struct proposal *proposal = &agreement->proposal;
    if (proposal->phase == PROPOSAL_NONE)
        return;
    if (instant_reached(agreement->now, proposal->give_up_at))
        end(agreement, proposal->own_was_sent ? AGREEMENT_IN_DOUBT : AGREEMENT_UNAVAILABLE);
    else if (!instant_reached(agreement->now, proposal->due))
        return;
    else if (proposal->phase == PROPOSAL_RESTING)
        prepare(agreement);
    else
        ask(agreement);
}

void proposal_resolve(struct agreement *agreement) {
    const struct cluster_map *own = agreement->proposal.own;
    if (agreement->proposal.phase == PROPOSAL_NONE)
        return;
    if (cluster_map_stems_from(agreement->map, cluster_map_digest(own)))
        end(agreement, AGREEMENT_CHOSEN);
    else if (cluster_map_stems_from(agreement->map, cluster_map_contents(own)->lineage[0]))
        end(agreement, AGREEMENT_LOST);
    else
        end(agreement, AGREEMENT_IN_DOUBT);
}

bool agreement_next_outcome(struct agreement *agreement, enum agreement_outcome *outcome) {
    if (agreement->outcomes.count == 0)
        return false;
    *outcome = agreement->outcomes.items[0];
    agreement->outcomes.count--;
    memmove(agreement->outcomes.items, agreement->outcomes.items + 1,
            agreement->outcomes.count * sizeof *agreement->outcomes.items);
    return true;
}

const char *agreement_outcome_sentence(enum agreement_outcome outcome) {
    switch (outcome) {
    case AGREEMENT_CHOSEN:
        return "the members have agreed on the change";
    case AGREEMENT_LOST:
        return "another change came first: make this one again from the new map";
    case AGREEMENT_UNAVAILABLE:
        return "no majority of the voters can be reached, or of those who would vote after the "
               "change: nothing has changed, and nothing will";
    case AGREEMENT_IN_DOUBT:
        return "too few voters have answered, but some may have accepted the change: the next one "
               "decides whether it was made";
    }
    CHECK_UNREACHABLE("a proposal ends in one of the outcomes");
}
