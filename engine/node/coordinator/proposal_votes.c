/* A prepare travels as a read with a ballot, and an accept as a write with one. */
#include "engine/base/mark.h"
#include "engine/node/coordinator/proposal_internal.h"

/* --- asking ----------------------------------------------------------------------------------- */

static struct bid bid_of(const struct node *node, const struct request *proposal) {
    return (struct bid){
        .ballot = proposer_of(proposal)->ballot, .map = node->map, .member = node->self};
}

bool votes_ask_own_promise(struct node *node, struct request *proposal,
                           struct replica_answer *answer) {
    proposal->proposal->held = 0;
    proposal->proposal->least_known = (struct timestamp){0};
    struct replica_read read = {.key = buffer_bytes(&proposal->key),
                                .verifies = proposal->read.verifies,
                                .bid = bid_of(node, proposal),
                                .origin = {.kind = ORIGIN_REQUEST, .number = proposal->number}};
    *answer = replica_read(node, &read);
    return answer->origin.kind == ORIGIN_REQUEST;
}

void votes_ask_own_again(struct node *node, struct request *proposal) {
    struct replica_write write = {
        .key = buffer_bytes(&proposal->key),
        .object = buffer_bytes(&proposal->object),
        .dot = proposal->proposal->dot,
        .bid = bid_of(node, proposal),
        .origin = {.kind = ORIGIN_REQUEST, .number = proposal->number, .durable = true}};
    struct replica_answer answer = replica_write(node, &write);
    if (answer.origin.kind == ORIGIN_REQUEST)
        (void)votes_take_acceptance(proposal, proposer_of(proposal)->own, answer.status, false);
}

static void ask(struct node *node, struct request *proposal, uint32_t member, uint32_t place) {
    struct proposer *proposer = proposer_of(proposal);
    struct peer_message message = {.request = proposal->number,
                                   .key = buffer_bytes(&proposal->key),
                                   .ballot = proposer->ballot.value};
    if (proposer_has_proposed(proposer)) {
        message.kind = PEER_WRITE;
        message.flags = PEER_FLAG_DURABLE;
        message.dot = proposal->proposal->dot;
        message.payload = buffer_bytes(&proposal->object);
    } else {
        message.kind = PEER_READ;
        message.flags = PEER_FLAG_ANY_SIZE;
        message.held = proposal->proposal->held;
        message.verifies = proposal->read.verifies;
    }
    admission_ask(node, proposal, member, message.kind == PEER_WRITE ? LANE_WRITE : LANE_READ,
                  proposal->number);
    if (peer_send(node, member, &message))
        proposer_await(proposer, place);
    else
        (void)proposer_lose(proposer, place);
}

/* Every replica is asked, so none is left for a hedge. */
void votes_ask_others(struct node *node, struct request *proposal) {
    const struct quorum *quorum = &proposal->round.quorum;
    const struct proposer *proposer = proposer_of(proposal);
    uint32_t places = proposer_to_ask(proposer, route_owners(node, quorum, proposal->began)) &
                      ~proposer->votes.awaited;
    proposal->proposal->awaits_map = 0;
    memset(proposal->proposal->refusals, 0, sizeof proposal->proposal->refusals);
    for (uint32_t i = 0; i < quorum->n; i++) {
        if (quorum_has(places, i))
            ask(node, proposal, quorum->list[i], 1U << i);
    }
}

/* --- answers ---------------------------------------------------------------------------------- */

/* A tombstone is removed only when all replicas know as much. One that has lost its data since
 * knows nothing, which must not make an absent key look unchanged. */
static void take_known(struct proposal_state *state, struct timestamp known) {
    if (known.value != 0 &&
        (state->least_known.value == 0 || timestamp_is_later(state->least_known, known)))
        state->least_known = known;
}

/* The merge keeps the value with the greatest ballot. */
static enum vote take_object(struct node *node, struct request *proposal,
                             const struct replica_answer *answer) {
    struct proposal_state *state = proposal->proposal;
    take_known(state, answer->known);
    if (state->proposer.stage == PROPOSER_PREPARING_HERE)
        state->held = answer->held;
    else if (answer->held == state->held)
        return VOTE_WITH_OBJECT;
    enum read_merged merged =
        read_merge(node, proposal, &(struct round_slot){0}, answer->object, answer->known);
    state->is_disputed |= merged == READ_IS_DISPUTED;
    if (merged == READ_IS_DISPUTED)
        return VOTE_DEFERRED;
    return merged == READ_IS_MERGED ? VOTE_WITH_OBJECT : VOTE_NONE;
}

static enum vote vote_of_promise(struct node *node, struct request *proposal, uint32_t place,
                                 const struct replica_answer *answer) {
    switch ((int)answer->status) {
    case PEER_OK:
    case PEER_NOT_HELD:
        if (answer->ballot.value == 0)
            return VOTE_NONE;
        if (answer->status == PEER_NOT_HELD || (quorum_heard(&proposal->round.quorum) & place) == 0)
            return VOTE_GIVEN;
        return take_object(node, proposal, answer);
    case PEER_OVERTAKEN:
        proposer_hear_of(proposer_of(proposal), answer->known);
        return VOTE_OUTBID;
    case PEER_BUSY:
    case PEER_OTHER_MAP:
        return VOTE_DEFERRED;
    default:
        return VOTE_NONE;
    }
}

/* A key is idle only if all hold the same object. Encodings that differ only cost a round. */
static enum vote vote_of_read(struct request *proposal, const struct replica_answer *answer) {
    if (proposer_of(proposal)->stage == PROPOSER_PREPARING_HERE)
        buffer_append(&proposal->object, answer->object);
    if (answer->status != PEER_OK || !bytes_equal(answer->object, buffer_bytes(&proposal->object)))
        return VOTE_NONE;
    take_known(proposal->proposal, answer->known);
    return VOTE_WITH_OBJECT;
}

void votes_take_promise(struct node *node, struct request *proposal, uint32_t place,
                        const struct replica_answer *answer) {
    struct proposer *proposer = proposer_of(proposal);
    proposer_take_vote(proposer, place,
                       proposer_is_reading(proposer)
                           ? vote_of_read(proposal, answer)
                           : vote_of_promise(node, proposal, place, answer));
}

bool votes_take_acceptance(struct request *proposal, uint32_t place, enum peer_status status,
                           bool is_synced) {
    struct proposer *proposer = proposer_of(proposal);
    if (!proposer_has_proposed(proposer) || (proposer->votes.awaited & place) == 0)
        return false;
    proposer_take_vote(proposer, place,
                       status == PEER_OVERTAKEN         ? VOTE_OUTBID
                       : status == PEER_OK && is_synced ? VOTE_GIVEN
                                                        : VOTE_NONE);
    return true;
}

bool votes_take_reply(struct node *node, struct request *proposal, uint32_t member,
                      const struct peer_message *reply) {
    const struct proposer *proposer = proposer_of(proposal);
    uint32_t place = quorum_places_of(&proposal->round.quorum, member) & proposer->votes.awaited;
    bool promises = proposer->stage == PROPOSER_PREPARING && reply->kind == PEER_READ_REPLY;
    bool accepts = proposer->stage == PROPOSER_ACCEPTING && reply->kind == PEER_WRITE_REPLY;
    if (place == 0 || !(promises || accepts))
        return false;
    if (reply->status == PEER_OTHER_MAP &&
        request_gives_map(node, member, &proposal->proposal->refusals[__builtin_ctz(place)])) {
        ask(node, proposal, member, place);
    } else if (promises) {
        votes_take_promise(node, proposal, place,
                           &(struct replica_answer){.status = reply->status,
                                                    .object = reply->payload,
                                                    .known = reply->at,
                                                    .ballot = {reply->ballot},
                                                    .held = reply->held});
    } else if (reply->status == PEER_OTHER_MAP) {
        proposal->proposal->awaits_map |= place;
    } else {
        (void)votes_take_acceptance(proposal, place, reply->status,
                                    (reply->flags & PEER_FLAG_DURABLE) != 0);
    }
    return true;
}
