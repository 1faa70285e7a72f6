#include "engine/node/coordinator/proposal.h"

#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"

/* Parts of request_timeout. */
enum { SHORTEST_PAUSE = 512, LONGEST_PAUSE = 8, LAST_LOOKER = 32, WAKE_AGAIN = 2 };
enum { ATTEMPTS_WITHOUT_PAUSE = 3 };

/* What to do next. Events end in one of these, and advance() goes on until it is to wait. */
enum next { NEXT_WAIT, NEXT_BEGIN, NEXT_JUDGE, NEXT_STORE };

static uint32_t own_place(const struct node *node, const struct request *request) {
    return quorum_places_of(&request->round.quorum, node->self);
}

static void set_timer(struct node *node, struct request *request, uint64_t nanoseconds) {
    deadlines_set(&node->deadlines, &request->timer,
                  instant_after(node->now, (struct duration){nanoseconds}));
}

static void wake_later(struct node *node, struct request *request) {
    set_timer(node, request, node->config.request_timeout.nanoseconds / WAKE_AGAIN);
}

/* Owners that meet must not meet again, so pauses are random, and grow. */
static void begin_again_soon(struct node *node, struct request *request) {
    uint64_t parts = SHORTEST_PAUSE;
    for (uint32_t i = 1; i < request->proposal.failures && parts > LONGEST_PAUSE; i++)
        parts /= 2;
    uint64_t most = node->config.request_timeout.nanoseconds / parts;
    set_timer(node, request, prng_between(&node->prng, most / 2, most));
}

/* Answers to what it has asked so far find nothing from now on. */
static void end_attempt(struct node *node, struct request *request) {
    struct proposal_state *state = &request->proposal;
    acceptor_end_turn(node, buffer_bytes(&request->key), state->ballot);
    if (state->stage >= PROPOSAL_LOGGING)
        state->greatest = state->ballot;
    state->stage = PROPOSAL_PAUSING;
    request_restart(node, request, ROUND_NONE);
    buffer_clear(&request->object);
}

static enum next take_pause(struct node *node, struct request *request) {
    end_attempt(node, request);
    begin_again_soon(node, request);
    return NEXT_WAIT;
}

/* Another owner may do better. Updates that join meanwhile are left for the next attempt. */
static enum next give_up(struct node *node, struct request *request, struct refusal refusal) {
    end_attempt(node, request);
    batch_fail(node, request);
    batch_pass_on(node, request, refusal);
    return batch_is_empty(node, request) ? NEXT_BEGIN : take_pause(node, request);
}

void proposal_end(struct node *node, struct request *request) {
    struct id_map *proposals = &node->coordinator->proposals;
    uint64_t key = acceptor_key_id(node, buffer_bytes(&request->key));
    if (id_map_get(proposals, key) == request)
        (void)id_map_remove(proposals, key);
    request_release(node, request);
}

/* --- prepare ---------------------------------------------------------------------------------- */

static enum vote vote_of_promise(const struct replica_answer *answer) {
    switch ((int)answer->status) {
    case PEER_OK:
        return answer->ballot.value != 0 ? VOTE_WITH_OBJECT : VOTE_NONE;
    case PEER_NOT_HELD:
        return answer->ballot.value != 0 ? VOTE_GIVEN : VOTE_NONE;
    case PEER_OVERTAKEN:
        return VOTE_OUTBID;
    case PEER_BUSY:
    case PEER_OTHER_MAP:
        return VOTE_DEFERRED;
    default:
        return VOTE_NONE;
    }
}

/* A tombstone is removed only when all replicas know as much. One that has lost its data since
 * knows nothing, which must not make an absent key look unchanged. */
static void take_known(struct proposal_state *state, struct timestamp known) {
    if (known.value != 0 &&
        (state->least_known.value == 0 || timestamp_is_later(state->least_known, known)))
        state->least_known = known;
}

static bool take_object(struct request *request, const struct replica_answer *answer) {
    struct proposal_state *state = &request->proposal;
    take_known(state, answer->known);
    if (state->stage == PROPOSAL_PREPARING_HERE)
        state->held = answer->held;
    else if (answer->held == state->held)
        return true;
    return read_merge(request, &(struct round_slot){0}, answer->object, answer->known);
}

static bool only_looks(const struct proposal_state *state) {
    return state->ballot.value == 0;
}

/* As in a calm read, all must hold the same object. Encodings that differ only cost a round. */
static enum vote vote_of_look(struct request *request, const struct replica_answer *answer) {
    struct proposal_state *state = &request->proposal;
    if (state->stage == PROPOSAL_PREPARING_HERE)
        buffer_append(&request->object, answer->object);
    if (answer->status != PEER_OK || !bytes_equal(answer->object, buffer_bytes(&request->object))) {
        state->has_dissent = true;
        return VOTE_NONE;
    }
    take_known(state, answer->known);
    return VOTE_WITH_OBJECT;
}

static bool take_promise(struct request *request, uint32_t place,
                         const struct replica_answer *answer) {
    struct proposal_state *state = &request->proposal;
    enum vote vote = vote_of_promise(answer);
    if ((state->votes.awaited & place) == 0)
        return false;
    if (only_looks(state))
        return ballot_round_take(&state->votes, place, vote_of_look(request, answer));
    if (vote == VOTE_OUTBID)
        state->greatest = timestamp_later(state->greatest, answer->known);
    if (vote == VOTE_WITH_OBJECT && (request->round.quorum.readers & place) == 0)
        vote = VOTE_GIVEN;
    if (vote == VOTE_WITH_OBJECT && !take_object(request, answer))
        vote = VOTE_NONE;
    return ballot_round_take(&state->votes, place, vote);
}

static void ask(struct node *node, struct request *request, uint32_t place) {
    struct proposal_state *state = &request->proposal;
    uint32_t member = request->round.quorum.list[place];
    struct peer_message message = {.request = request->number,
                                   .key = buffer_bytes(&request->key),
                                   .ballot = state->ballot.value};
    if (state->votes.prepares) {
        message.kind = PEER_READ;
        message.flags = PEER_FLAG_ANY_SIZE;
        message.held = only_looks(state) ? 0 : state->held;
    } else {
        message.kind = PEER_WRITE;
        message.flags = PEER_FLAG_DURABLE;
        message.dot = state->dot;
        message.payload = buffer_bytes(&request->object);
    }
    slow_members_ask(node, member, request->number);
    if (peer_send(node, member, &message))
        state->votes.awaited |= 1U << place;
    else
        state->votes.awaited &= ~(1U << place);
}

/* Every replica is asked, so none is left for a hedge. */
static void ask_others(struct node *node, struct request *request) {
    const struct quorum *quorum = &request->round.quorum;
    uint32_t places = route_owners(node, quorum, request->began) & ~own_place(node, request) &
                      ~request->proposal.votes.given;
    memset(request->proposal.refusals, 0, sizeof request->proposal.refusals);
    for (uint32_t place = 0; place < quorum->n; place++) {
        if (quorum_has(places, place))
            ask(node, request, place);
    }
}

static enum next bid_higher(struct node *node, struct request *request) {
    MARK(node, BALLOT_OUTBID);
    return request->proposal.failures < ATTEMPTS_WITHOUT_PAUSE ? NEXT_BEGIN
                                                               : take_pause(node, request);
}

static enum next take_own_promise(struct node *node, struct request *request,
                                  const struct replica_answer *answer) {
    struct proposal_state *state = &request->proposal;
    (void)take_promise(request, own_place(node, request), answer);
    if (state->votes.outbid != 0)
        return bid_higher(node, request);
    if (state->votes.deferred != 0)
        return take_pause(node, request);
    if (answer->status == PEER_NO_SPACE)
        return give_up(node, request, update_lacks_space(node));
    if (state->votes.with_object == 0 && !only_looks(state))
        return give_up(node, request,
                       (struct refusal){OPERATION_UNAVAILABLE,
                                        "a replica has lost its disk or a part of it, and has yet "
                                        "to hear from all other owners of the key"});
    state->stage = PROPOSAL_PREPARING;
    ask_others(node, request);
    return NEXT_JUDGE;
}

/* The clock does not follow a ballot: after a restart those are ahead of it, and the writes of
 * other keyspaces must not be. */
static struct timestamp next_ballot(struct node *node, const struct proposal_state *state) {
    struct timestamp above = timestamp_later(state->greatest, state->ballot);
    return timestamp_later(logical_clock_tick(&node->clock, node->wall),
                           (struct timestamp){above.value + 1});
}

static enum next begin(struct node *node, struct request *request) {
    struct proposal_state *state = &request->proposal;
    end_attempt(node, request);
    if (batch_is_empty(node, request)) {
        proposal_end(node, request);
        return NEXT_WAIT;
    }
    request->began = node->now;
    wake_later(node, request);
    const char *obstacle = update_obstacle(node, request);
    if (obstacle != NULL)
        return give_up(node, request, (struct refusal){OPERATION_UNAVAILABLE, obstacle});
    size_t reads = state->failures == 0 ? batch_count_reads(node, request) : 0;
    *state = (struct proposal_state){
        .stage = PROPOSAL_PREPARING_HERE,
        .failures = (uint8_t)(state->failures + (state->failures < UINT8_MAX)),
        .votes = {.prepares = true, .awaited = own_place(node, request)},
        .unchosen = state->unchosen,
        .ballot = reads > 0 ? (struct timestamp){0} : next_ballot(node, state)};
    state->looks_for = reads;
    struct replica_read read = {
        .key = buffer_bytes(&request->key),
        .bid = {.ballot = state->ballot, .map = node->map, .member = node->self},
        .origin = {.kind = ORIGIN_REQUEST, .number = request->number}};
    struct replica_answer answer = replica_read(node, &read);
    return answer.origin.kind == ORIGIN_REQUEST ? take_own_promise(node, request, &answer)
                                                : NEXT_WAIT;
}

/* Once a replica has said no, one that is silent is not awaited for long. */
static enum next judge_look(struct node *node, struct request *request) {
    struct proposal_state *state = &request->proposal;
    enum ballot_verdict verdict = ballot_round_judge(&state->votes, &request->round.quorum);
    if (verdict == BALLOT_MET && batch_show(node, request))
        state->failures = 0;
    if (verdict != BALLOT_OPEN)
        return NEXT_BEGIN;
    if (!state->is_giving_way && state->has_dissent) {
        state->is_giving_way = true;
        set_timer(node, request, node->config.request_timeout.nanoseconds / LAST_LOOKER);
    }
    return NEXT_WAIT;
}

static enum next judge_promises(struct node *node, struct request *request) {
    struct proposal_state *state = &request->proposal;
    if (only_looks(state))
        return judge_look(node, request);
    switch (ballot_round_judge(&state->votes, &request->round.quorum)) {
    case BALLOT_MET:
        MARK(node, PROPOSAL_PREPARED, .key = buffer_bytes(&request->key));
        state->stage = PROPOSAL_STORING;
        wake_later(node, request);
        return NEXT_STORE;
    case BALLOT_TOO_LOW:
        return bid_higher(node, request);
    case BALLOT_TOO_SOON:
        if (!state->is_giving_way)
            begin_again_soon(node, request);
        state->is_giving_way = true;
        acceptor_end_turn(node, buffer_bytes(&request->key), state->ballot);
        break;
    case BALLOT_LOST:
        return give_up(node, request,
                       (struct refusal){OPERATION_UNAVAILABLE,
                                        "a linearizable key needs more than half of its owners"});
    case BALLOT_OPEN:
        break;
    }
    return NEXT_WAIT;
}

/* --- accept ----------------------------------------------------------------------------------- */

static enum vote vote_of_acceptance(enum peer_status status, bool is_synced) {
    if (status == PEER_OVERTAKEN)
        return VOTE_OUTBID;
    return status == PEER_OK && is_synced ? VOTE_GIVEN : VOTE_NONE;
}

static enum next send_proposal(struct node *node, struct request *request) {
    request->proposal.stage = PROPOSAL_ACCEPTING;
    wake_later(node, request);
    ask_others(node, request);
    return NEXT_JUDGE;
}

static enum next await_log(struct node *node, struct request *request,
                           const struct replica_mint *mint) {
    struct proposal_state *state = &request->proposal;
    MARK(node, PROPOSAL_STORED, .key = mint->key, .number = state->ballot.value);
    state->stage = PROPOSAL_LOGGING;
    state->dot = mint->dot;
    state->votes = (struct ballot_round){.awaited = own_place(node, request)};
    bool waits = replica_await_written(node, request->number, mint->sequence);
    struct origin own = {.kind = ORIGIN_REQUEST, .number = request->number, .durable = true};
    replica_acknowledge(node, &own, mint->sequence);
    if (!waits)
        return send_proposal(node, request);
    if (node->config.hedge_after.nanoseconds != 0)
        set_timer(node, request, node->config.hedge_after.nanoseconds);
    return NEXT_WAIT;
}

static enum next store(struct node *node, struct request *request) {
    batch_refuse_stale(node, request);
    if (batch_is_empty(node, request) || update_obstacle(node, request) != NULL)
        return NEXT_BEGIN;
    struct replica_mint mint = {
        .key = buffer_bytes(&request->key), .waiter = request->number, .object = &request->object};
    enum mint_outcome outcome;
    if (!batch_store(node, request, &mint, &outcome)) {
        MARK(node, PROPOSAL_IN_DOUBT);
        batch_fail(node, request);
        return NEXT_STORE;
    }
    switch (outcome) {
    case MINT_DONE:
        return await_log(node, request, &mint);
    case MINT_BUSY:
        replica_wait_for_room(node, request->number);
        break;
    case MINT_NEEDS_BLOCK:
        break;
    case MINT_BELOW_FLOOR:
        return bid_higher(node, request);
    case MINT_NO_SPACE:
        return give_up(node, request, update_lacks_space(node));
    case MINT_FULL:
    case MINT_CORRUPT:
    case MINT_FAILED:
        return give_up(
            node, request,
            (struct refusal){OPERATION_UNAVAILABLE, "the store of a replica has failed"});
    }
    return NEXT_WAIT;
}

static enum next judge_votes(struct node *node, struct request *request) {
    struct proposal_state *state = &request->proposal;
    enum ballot_verdict verdict = ballot_round_judge(&state->votes, &request->round.quorum);
    if (verdict == BALLOT_OPEN && batch_is_awaited(node, request))
        return NEXT_WAIT;
    if (verdict == BALLOT_LOST && state->votes.outbid != 0) {
        MARK(node, PROPOSAL_OUTBID);
        state->unchosen = state->ballot;
        return bid_higher(node, request);
    }
    if (verdict != BALLOT_MET) {
        MARK(node, PROPOSAL_IN_DOUBT);
        batch_fail(node, request);
        return NEXT_BEGIN;
    }
    MARK(node, PROPOSAL_CHOSEN, .key = buffer_bytes(&request->key), .number = state->ballot.value);
    /* The votes were synced, so as many replicas as `w` asks for have it on disk. */
    MARK(node, WRITE_ACKNOWLEDGED, .key = buffer_bytes(&request->key), .number = state->dot.actor,
         .other = state->dot.counter,
         .value = bytes_of((uint8_t[]){QUORUM_DEFAULT, QUORUM_DEFAULT, QUORUM_DEFAULT}, 3));
    state->failures = 0;
    batch_complete(node, request);
    return NEXT_BEGIN;
}

/* --- events ----------------------------------------------------------------------------------- */

/* Ends: a round waits for a sync, and so does an attempt after a few that have failed. */
static void advance(struct node *node, struct request *request, enum next next) {
    while (next != NEXT_WAIT) {
        enum proposal_stage stage = request->proposal.stage;
        next = next == NEXT_BEGIN            ? begin(node, request)
               : next == NEXT_STORE          ? store(node, request)
               : stage == PROPOSAL_PREPARING ? judge_promises(node, request)
               : stage == PROPOSAL_ACCEPTING ? judge_votes(node, request)
                                             : NEXT_WAIT;
    }
}

void proposal_join(struct node *node, struct request *update) {
    uint64_t key = acceptor_key_id(node, buffer_bytes(&update->key));
    struct request *request = id_map_get(&node->coordinator->proposals, key);
    if (request != NULL) {
        batch_add(node, request, update);
        return;
    }
    request = request_acquire(node, REQUEST_PROPOSAL, (struct link_id){0}, 0);
    if (request == NULL) {
        request_refuse(node, update, OPERATION_BUSY, "too many requests are under way");
        return;
    }
    request_move(node, request, REQUEST_PROPOSING);
    request_start_timer(node, request, node->config.request_timeout);
    quorum_copy(&request->round.quorum, &update->round.quorum);
    request->proposal = (struct proposal_state){0};
    buffer_append(&request->key, buffer_bytes(&update->key));
    id_map_put(&node->coordinator->proposals, key, request);
    batch_add(node, request, update);
    advance(node, request, NEXT_BEGIN);
}

static bool gives_map(struct node *node, struct request *request, uint32_t member, uint32_t place) {
    return request_gives_map(node, member, &request->proposal.refusals[__builtin_ctz(place)]);
}

void proposal_take_reply(struct node *node, struct request *request, uint32_t member,
                         const struct peer_message *reply) {
    struct proposal_state *state = &request->proposal;
    uint32_t place = quorum_places_of(&request->round.quorum, member) & state->votes.awaited;
    bool promises = state->stage == PROPOSAL_PREPARING && reply->kind == PEER_READ_REPLY;
    bool accepts = state->stage == PROPOSAL_ACCEPTING && reply->kind == PEER_WRITE_REPLY;
    if (place == 0 || !(promises || accepts))
        return;
    bool asks_again = reply->status == PEER_OTHER_MAP && gives_map(node, request, member, place);
    if (asks_again) {
        ask(node, request, (uint32_t)__builtin_ctz(place));
    } else if (promises) {
        (void)take_promise(request, place,
                           &(struct replica_answer){.status = reply->status,
                                                    .object = reply->payload,
                                                    .known = reply->at,
                                                    .ballot = {reply->ballot},
                                                    .held = reply->held});
    } else if (reply->status != PEER_OTHER_MAP) { /* else the newer map will ask again */
        bool is_synced = (reply->flags & PEER_FLAG_DURABLE) != 0;
        (void)ballot_round_take(&state->votes, place, vote_of_acceptance(reply->status, is_synced));
    }
    advance(node, request, NEXT_JUDGE);
}

void proposal_take_own(struct node *node, struct request *request,
                       const struct replica_answer *answer) {
    struct proposal_state *state = &request->proposal;
    if (state->stage == PROPOSAL_PREPARING_HERE && answer->is_read)
        advance(node, request, take_own_promise(node, request, answer));
    else if (state->stage == PROPOSAL_LOGGING && answer->origin.kind == ORIGIN_MINTED)
        advance(node, request, send_proposal(node, request));
    else if (state->stage >= PROPOSAL_LOGGING && answer->origin.kind == ORIGIN_REQUEST &&
             ballot_round_take(&state->votes, own_place(node, request),
                               vote_of_acceptance(answer->status, true)))
        advance(node, request, NEXT_JUDGE);
}

void proposal_lost(struct node *node, struct request *request, uint32_t member) {
    if (ballot_round_take(&request->proposal.votes,
                          quorum_places_of(&request->round.quorum, member), VOTE_NONE))
        advance(node, request, NEXT_JUDGE);
}

void proposal_wake(struct node *node, struct request *request) {
    if (request->proposal.stage == PROPOSAL_STORING)
        advance(node, request, NEXT_STORE);
}

void proposal_on_timer(struct node *node, struct request *request) {
    enum proposal_stage stage = request->proposal.stage;
    wake_later(node, request);
    if (stage == PROPOSAL_LOGGING)
        replica_stop_awaiting_log(node);
    else
        advance(node, request, stage == PROPOSAL_ACCEPTING ? NEXT_JUDGE : NEXT_BEGIN);
}

/* This replica votes anew, as the others do. */
static void forget_votes(struct node *node, struct request *request) {
    struct proposal_state *state = &request->proposal;
    request_restart(node, request, ROUND_NONE);
    state->votes = (struct ballot_round){.awaited = own_place(node, request)};
    if (state->stage == PROPOSAL_LOGGING &&
        !replica_await_written(node, request->number, node->replica->last_sequence))
        state->stage = PROPOSAL_ACCEPTING;
    struct replica_write write = {
        .key = buffer_bytes(&request->key),
        .object = buffer_bytes(&request->object),
        .dot = state->dot,
        .bid = {.ballot = state->ballot, .map = node->map, .member = node->self},
        .origin = {.kind = ORIGIN_REQUEST, .number = request->number, .durable = true}};
    struct replica_answer answer = replica_write(node, &write);
    if (answer.origin.kind == ORIGIN_REQUEST)
        (void)ballot_round_take(&state->votes, own_place(node, request),
                                vote_of_acceptance(answer.status, false));
}

/* Promises are void under another map, unless a value was stored for them: streaming hands that on.
 * Such a value only needs the votes of the new majority. The timer goes on from here, because the
 * updates have yet to hear of the map. */
void proposal_anew(struct node *node, struct request *request) {
    struct proposal_state *state = &request->proposal;
    struct quorum *quorum = &request->round.quorum, before = *quorum;
    struct placement place = placement_in(node, quorum->keyspace, quorum->partition);
    bool is_syncing = (state->votes.awaited & own_place(node, request)) != 0;
    bool fits = route_plan(node, &place, &before.wished, quorum);
    CHECK(fits);
    if (state->stage < PROPOSAL_LOGGING) {
        state->failures = 0;
        (void)take_pause(node, request);
        return;
    }
    MARK(node, PROPOSAL_REPLANNED);
    if (ballot_round_keeps_votes(&before, quorum))
        state->votes =
            (struct ballot_round){.given = ballot_round_votes_among(&state->votes, &before, quorum),
                                  .awaited = is_syncing ? own_place(node, request) : 0};
    else
        forget_votes(node, request);
    if (state->stage == PROPOSAL_ACCEPTING) {
        ask_others(node, request);
        set_timer(node, request, 0);
    }
}
