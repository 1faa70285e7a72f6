#include "tests/node/support/consensus_world.h"

#include "engine/node/consensus/acceptor.h"

#include <stdio.h>

enum { FIRST_CLOCK = 2, TICK = 2, DIGIT_BITS = 4, DIGIT = 15 };

static const struct quorum QUORUM = {.list = {0, 1, 2}, .n = 3, .r = 2, .w = 2, .readers = 7};
static const struct hashed_key KEY = {{(const uint8_t *)"k", 1}, 1};

uint32_t consensus_actions_seen;

/* Proposer i runs on the node of acceptor i. */
struct step {
    uint32_t kind, who, where, attempt;
    struct consensus_world *world;
    struct model_proposer *proposer;
    struct model_acceptor *node;
    struct acceptor acceptor; /* of that node */
};

static struct timestamp at(uint32_t ballot) {
    return (struct timestamp){ballot};
}

static uint32_t narrow(struct timestamp ballot) {
    CHECK(ballot.value <= UINT32_MAX);
    return (uint32_t)ballot.value;
}

static struct model_value later(struct model_value one, struct model_value other) {
    return other.ballot > one.ballot ? other : one;
}

/* --- what must hold --------------------------------------------------------------------------- */

static void demand(struct consensus_world *world, bool holds, const char *violation) {
    if (!holds && world->violation == NULL)
        world->violation = violation;
}

static bool extends(uint32_t writes, uint32_t prefix) {
    while (writes > prefix)
        writes >>= DIGIT_BITS;
    return writes == prefix;
}

static void answer_round(struct step *step) {
    struct consensus_world *world = step->world;
    struct update_queue round = proposer_take_round(&step->proposer->state);
    for (uint32_t i = 0; i < round.count; i++) {
        struct model_command *command = &step->proposer->commands[round.items[i].number];
        demand(world, extends(command->result, command->answered_before), "an answer is stale");
        if (extends(command->result, world->answered))
            world->answered = command->result;
        demand(world, extends(world->answered, command->result), "two answers fit no one order");
        *command = (struct model_command){0};
    }
    LIST_DEINIT(&round);
}

/* This stands for all later rounds, also after all nodes have lost their power. */
static void check_majorities(struct consensus_world *world) {
    for (uint32_t i = 0; i < ACCEPTORS; i++) {
        const struct model_acceptor *one = &world->acceptors[i];
        const struct model_acceptor *other = &world->acceptors[(i + 1) % ACCEPTORS];
        demand(world,
               extends(later(one->value, other->value).writes, world->answered) &&
                   extends(later(one->synced.value, other->synced.value).writes, world->answered),
               "a majority would not find a write that a client has seen");
    }
}

/* --- an acceptor's node ----------------------------------------------------------------------- */

static void sync_disk(struct model_acceptor *node, const struct acceptor *acceptor) {
    node->synced.ceiling = narrow(acceptor->written_ceiling);
    node->synced.value = node->value;
}

static struct prepare_answer ask_for_promise(struct step *step, uint32_t ballot) {
    struct prepare prepare = {.key = KEY,
                              .promise.ballot = at(ballot),
                              .accepted = at(step->node->value.ballot),
                              .is_record_synced = step->node->synced.ceiling ==
                                                  step->acceptor.written_ceiling.value};
    struct prepare_answer answer = acceptor_prepare(&step->acceptor, &prepare);
    struct buffer record = {0};
    if (answer.has_new_ceiling)
        acceptor_write_record(&step->acceptor, &record);
    buffer_deinit(&record);
    return answer;
}

/* A disk syncs only when somebody waits for that. */
static struct model_reply prepare(struct step *step, uint32_t ballot) {
    struct model_value value = step->node->value;
    if (ballot == 0) {
        bool is_idle = value.ballot == step->node->synced.value.ballot &&
                       acceptor_is_idle(&step->acceptor, KEY, true, at(value.ballot));
        return (struct model_reply){true, is_idle ? VOTE_WITH_OBJECT : VOTE_NONE, value};
    }
    struct prepare_answer answer;
    while ((answer = ask_for_promise(step, ballot)).outcome == PREPARE_AWAITS_SYNC)
        sync_disk(step->node, &step->acceptor);
    if (answer.outcome == PREPARE_OUTBID)
        return (struct model_reply){true, VOTE_OUTBID, {.ballot = narrow(answer.too_low)}};
    return (struct model_reply){true, VOTE_WITH_OBJECT, value};
}

static bool accept_value(struct step *step, struct model_value value) {
    step->node->value = later(step->node->value, value);
    return acceptor_accept(&step->acceptor, KEY, at(value.ballot), at(step->node->value.ballot));
}

/* --- a proposer's node ------------------------------------------------------------------------ */

static bool writes(const struct step *step, const struct queued_update *update) {
    return step->world->bound->commands[step->who][update->number] == 'w';
}

static uint32_t apply_waiting(struct step *step, uint32_t count, uint32_t list) {
    for (uint32_t i = 0; i < count; i++) {
        struct queued_update *update = &step->proposer->state.waiting.items[i];
        uint32_t name = 1 + step->who * COMMANDS_MAX + (uint32_t)update->number;
        for (uint32_t rest = list; rest != 0; rest >>= DIGIT_BITS)
            demand(step->world, (rest & DIGIT) != name, "a write is applied twice");
        update->has_changed = writes(step, update);
        list = update->has_changed ? list << DIGIT_BITS | name : list;
        step->proposer->commands[update->number].result = list;
    }
    return list;
}

static void fail_round(struct model_proposer *proposer) {
    struct update_queue round = proposer_take_round(&proposer->state);
    for (uint32_t i = 0; i < round.count; i++) {
        if (!proposer_retry(&proposer->state, round.items[i]))
            proposer->commands[round.items[i].number] = (struct model_command){0};
    }
    LIST_DEINIT(&round);
}

static void forget_replies(struct model_proposer *proposer) {
    memset(proposer->replies, 0, sizeof proposer->replies);
    proposer->latest = (struct model_value){0};
    proposer->ballot_before_read = 0;
}

static void end_attempt(struct model_proposer *proposer) {
    proposer_end_attempt(&proposer->state);
    forget_replies(proposer);
}

static void ask_others(struct model_proposer *proposer, uint32_t list) {
    struct model_attempt *attempt = &proposer->attempts[proposer->attempts_begun - 1];
    uint32_t places = proposer_to_ask(&proposer->state, quorum_owners(&QUORUM));
    attempt->value = (struct model_value){narrow(proposer->state.ballot), list};
    *(proposer->state.votes.prepares ? &attempt->prepares : &attempt->accepts) = (uint16_t)places;
    for (uint32_t i = 0; i < ACCEPTORS; i++) {
        if (quorum_has(places, i))
            proposer_await(&proposer->state, 1U << i);
    }
}

static void act(struct step *step) {
    struct model_proposer *proposer = step->proposer;
    enum proposer_action action = proposer_next(&proposer->state, &QUORUM);
    consensus_actions_seen |= 1U << action;
    if (action == PROPOSER_ASKS_OTHERS)
        ask_others(proposer, 0);
    if (action == PROPOSER_ANSWERS_READS) {
        demand(step->world, proposer->latest.ballot >= proposer->ballot_before_read,
               "a quorum read has missed a value that may yet be chosen");
        (void)apply_waiting(step, proposer->state.earlier_count, proposer->latest.writes);
        proposer_answer_reads(&proposer->state);
    }
    if (action == PROPOSER_ANSWERS_READS || action == PROPOSER_HAS_CHOSEN)
        answer_round(step);
    if (action == PROPOSER_LACKS_VOTES)
        fail_round(proposer);
    if (action >= PROPOSER_ANSWERS_READS)
        end_attempt(proposer);
}

static void take_reply(struct step *step, struct model_reply reply) {
    struct model_proposer *proposer = step->proposer;
    struct proposer *state = &proposer->state;
    if (proposer_is_reading(state)) {
        proposer->latest = step->where == step->who ? reply.value : proposer->latest;
        reply.vote = reply.value.ballot == proposer->latest.ballot ? reply.vote : VOTE_NONE;
    } else if (reply.vote == VOTE_WITH_OBJECT) {
        proposer->latest = later(proposer->latest, reply.value);
    } else if (state->votes.prepares) {
        proposer_hear_of(state, at(reply.value.ballot));
    }
    proposer->replies[step->where] = (struct model_reply){0};
    proposer_take_vote(state, 1U << step->where, (enum vote)reply.vote);
    act(step);
}

/* --- steps ------------------------------------------------------------------------------------ */

static void submit(struct step *step) {
    struct model_proposer *proposer = step->proposer;
    proposer->commands[proposer->commands_begun].answered_before = step->world->answered;
    proposer_enqueue(&proposer->state, proposer->commands_begun++);
}

static void begin(struct step *step) {
    struct model_proposer *proposer = step->proposer;
    struct proposer *state = &proposer->state;
    end_attempt(proposer);
    bool only_reads = proposer_may_read(state);
    for (uint32_t i = 0; i < state->waiting.count; i++)
        only_reads &= !writes(step, &state->waiting.items[i]);
    if (only_reads) {
        const struct model_acceptor *all = step->world->acceptors;
        proposer->ballot_before_read =
            later(later(all[0].value, all[1].value), all[2].value).ballot;
        proposer_begin_read(state, 1U << step->who);
    } else {
        proposer_prepare(state, 1U << step->who, at(proposer->clock));
        proposer->clock += TICK;
    }
    proposer->attempts_begun++;
    take_reply(step, prepare(step, narrow(state->ballot)));
}

static void store(struct step *step) {
    struct model_proposer *proposer = step->proposer;
    struct proposer *state = &proposer->state;
    struct model_value latest = step->node->value = later(step->node->value, proposer->latest);
    if (proposer_is_superseded(state, at(latest.ballot)))
        fail_round(proposer);
    if (state->waiting.count + state->round.count == 0 ||
        !acceptor_would_accept(&step->acceptor, KEY, state->ballot, at(latest.ballot))) {
        end_attempt(proposer);
        return;
    }
    uint32_t list = apply_waiting(step, state->waiting.count, latest.writes);
    bool is_vote = accept_value(step, (struct model_value){narrow(state->ballot), list});
    CHECK(is_vote);
    forget_replies(proposer);
    proposer_propose(state, state->waiting.count);
    proposer_logged(state);
    ask_others(proposer, list);
}

static void sync_own(struct step *step) {
    sync_disk(step->node, &step->acceptor);
    take_reply(step, (struct model_reply){.vote = VOTE_GIVEN});
}

/* A reply that the proposer would drop is not sent, and a message that all have got is forgotten.
 * Both only keep equal worlds from looking different. */
static void send_reply(struct step *step, enum proposer_stage stage, struct model_reply reply) {
    struct model_proposer *proposer = step->proposer;
    struct model_attempt *attempt = &proposer->attempts[step->attempt];
    if (step->attempt + 1 == proposer->attempts_begun && proposer->state.stage == stage &&
        quorum_has(proposer->state.votes.awaited, step->where))
        proposer->replies[step->where] = reply;
    if ((attempt->prepares | attempt->accepts) == 0)
        *attempt = (struct model_attempt){0};
}

static void deliver_prepare(struct step *step) {
    struct model_attempt *attempt = &step->proposer->attempts[step->attempt];
    attempt->prepares &= (uint16_t)~(1U << step->where);
    send_reply(step, PROPOSER_PREPARING, prepare(step, attempt->value.ballot));
}

static void deliver_accept(struct step *step) {
    struct model_attempt *attempt = &step->proposer->attempts[step->attempt];
    attempt->accepts &= (uint16_t)~(1U << step->where);
    bool is_vote = accept_value(step, attempt->value);
    if (is_vote)
        sync_disk(step->node, &step->acceptor);
    send_reply(step, PROPOSER_ACCEPTING,
               (struct model_reply){.is_sent = true, .vote = is_vote ? VOTE_GIVEN : VOTE_OUTBID});
}

static void deliver_reply(struct step *step) {
    take_reply(step, step->proposer->replies[step->where]);
}

static void lose_link(struct step *step) {
    step->proposer->replies[step->where] = (struct model_reply){0};
    (void)proposer_lose(&step->proposer->state, 1U << step->where);
    act(step);
}

/* The clock goes back too, so a proposer tries its old ballots again. */
static void lose_power(struct step *step) {
    struct buffer record = {0};
    promises_encode(&(struct promises){.ceiling = at(step->node->synced.ceiling)}, &record);
    acceptor_deinit(&step->acceptor);
    step->acceptor = (struct acceptor){0};
    acceptor_restart(&step->acceptor, buffer_bytes(&record));
    buffer_deinit(&record);
    step->node->value = step->node->synced.value;
    step->world->restarts++;
    if (step->where != step->who)
        return;
    proposer_deinit(&step->proposer->state);
    memset(&step->proposer->state, 0, sizeof step->proposer->state);
    memset(step->proposer->commands, 0, sizeof step->proposer->commands);
    forget_replies(step->proposer);
    step->proposer->clock = FIRST_CLOCK + step->who * step->world->bound->skew;
}

static void restart(struct step *step) {
    sync_disk(step->node, &step->acceptor);
    lose_power(step);
}

enum { SUBMIT, BEGIN, STORE, SYNC, PREPARE, ACCEPT, REPLY, LOSS, POWER, RESTART };

static const struct {
    void (*run)(struct step *step);
    const char *text;
} KINDS[CONSENSUS_STEP_KINDS] = {
    [SUBMIT] = {submit, "gets a command on"},
    [BEGIN] = {begin, "begins an attempt on"},
    [STORE] = {store, "stores its value on"},
    [SYNC] = {sync_own, "has its value synced on"},
    [PREPARE] = {deliver_prepare, "has a prepare delivered to"},
    [ACCEPT] = {deliver_accept, "has an accept delivered to"},
    [REPLY] = {deliver_reply, "gets a reply from"},
    [LOSS] = {lose_link, "loses its link to"},
    [POWER] = {lose_power, "meets a loss of power on"},
    [RESTART] = {restart, "meets a restart of"},
};

static uint32_t number_of(uint32_t kind, uint32_t who, uint32_t where, uint32_t attempt) {
    return ((attempt * ACCEPTORS + where) * PROPOSERS + who) * CONSENSUS_STEP_KINDS + kind;
}

static struct step step_of(uint32_t number) {
    uint32_t rest = number / CONSENSUS_STEP_KINDS;
    return (struct step){.kind = number % CONSENSUS_STEP_KINDS,
                         .who = rest % PROPOSERS,
                         .where = rest / PROPOSERS % ACCEPTORS,
                         .attempt = rest / PROPOSERS / ACCEPTORS};
}

/* Appends those that concern one proposer and one acceptor. */
static uint32_t *list_steps(const struct consensus_world *world, uint32_t who, uint32_t where,
                            uint32_t *to) {
    const struct consensus_bound *bound = world->bound;
    const struct model_proposer *proposer = &world->proposers[who];
    const struct proposer *state = &proposer->state;
    bool is_own = who == where;
    bool awaits = quorum_has(state->votes.awaited, where) && state->stage != PROPOSER_STORING;
    bool may_restart = world->restarts < bound->restarts && who == where % PROPOSERS;
    const bool can[CONSENSUS_STEP_KINDS] = {
        [SUBMIT] = is_own && bound->commands[who][proposer->commands_begun] != 0,
        [BEGIN] = is_own && proposer->attempts_begun < bound->attempts[who] &&
                  !proposer_has_proposed(state) && state->waiting.count + state->round.count > 0,
        [STORE] = is_own && state->stage == PROPOSER_STORING,
        [SYNC] = is_own && awaits,
        [REPLY] = awaits && proposer->replies[where].is_sent,
        [LOSS] = !is_own && awaits,
        [POWER] = may_restart,
        [RESTART] = may_restart};
    for (uint32_t kind = 0; kind < CONSENSUS_STEP_KINDS; kind++) {
        if (can[kind])
            *to++ = number_of(kind, who, where, 0);
    }
    for (uint32_t i = 0; i < proposer->attempts_begun; i++) {
        if (quorum_has(proposer->attempts[i].prepares, where))
            *to++ = number_of(PREPARE, who, where, i);
        if (quorum_has(proposer->attempts[i].accepts, where))
            *to++ = number_of(ACCEPT, who, where, i);
    }
    return to;
}

uint32_t consensus_world_list_steps(const struct consensus_world *world, uint32_t *steps) {
    uint32_t *end = steps;
    for (uint32_t i = 0; i < PROPOSERS * ACCEPTORS; i++)
        end = list_steps(world, i / ACCEPTORS, i % ACCEPTORS, end);
    return (uint32_t)(end - steps);
}

/* --- between plain values and the engine's structures, which have memory of their own --------- */

static void unpack(struct step *step) {
    const struct model_acceptor *node = step->node;
    step->acceptor = (struct acceptor){.promises.ceiling = at(node->ceiling),
                                       .written_ceiling = at(node->written_ceiling),
                                       .synced_ceiling = at(node->synced_ceiling)};
    step->acceptor.promises.blanket = at(node->blanket);
    if (node->promised > node->blanket)
        promises_give(&step->acceptor.promises, KEY,
                      &(struct promise){.ballot = at(node->promised)});
    struct model_proposer *proposer = step->proposer;
    struct proposer *state = &proposer->state;
    uint32_t in_round = state->round.count, count = in_round + state->waiting.count;
    state->round.count = state->waiting.count = 0;
    for (uint32_t i = 0; i < count; i++) {
        struct update_queue *queue = i < in_round ? &state->round : &state->waiting;
        *LIST_ADD(queue) =
            (struct queued_update){proposer->queued[i].number, proposer->queued[i].has_changed};
    }
}

static void pack(struct step *step) {
    struct model_acceptor *node = step->node;
    node->promised = narrow(promises_of(&step->acceptor.promises, KEY));
    node->blanket = narrow(step->acceptor.promises.blanket);
    node->ceiling = narrow(step->acceptor.promises.ceiling);
    node->written_ceiling = narrow(step->acceptor.written_ceiling);
    node->synced_ceiling = narrow(step->acceptor.synced_ceiling);
    acceptor_deinit(&step->acceptor);
    struct model_proposer *proposer = step->proposer;
    struct proposer *state = &proposer->state;
    uint32_t in_round = state->round.count, waiting = state->waiting.count;
    CHECK(in_round + waiting <= COMMANDS_MAX);
    memset(proposer->queued, 0, sizeof proposer->queued);
    for (uint32_t i = 0; i < in_round + waiting; i++) {
        struct queued_update update =
            i < in_round ? state->round.items[i] : state->waiting.items[i - in_round];
        proposer->queued[i].number = (uint8_t)update.number;
        proposer->queued[i].has_changed = update.has_changed;
    }
    proposer_deinit(state);
    state->round.count = in_round;
    state->waiting.count = waiting;
}

void consensus_world_init(struct consensus_world *world, const struct consensus_bound *bound) {
    memset(world, 0, sizeof *world);
    world->bound = bound;
    for (uint32_t i = 0; i < ACCEPTORS; i++)
        world->acceptors[i].value.ballot = world->acceptors[i].synced.value.ballot = 1;
    for (uint32_t i = 0; i < PROPOSERS; i++) {
        CHECK(strlen(bound->commands[i]) <= COMMANDS_MAX && bound->attempts[i] <= ATTEMPTS_MAX);
        world->proposers[i].clock = FIRST_CLOCK + i * bound->skew;
    }
}

void consensus_world_step(struct consensus_world *world, uint32_t number) {
    struct step step = step_of(number);
    step.world = world;
    step.proposer = &world->proposers[step.who];
    step.node = &world->acceptors[step.where];
    unpack(&step);
    KINDS[step.kind].run(&step);
    acceptor_check(&step.acceptor);
    proposer_check(&step.proposer->state, &QUORUM);
    pack(&step);
    check_majorities(world);
}

void consensus_world_print_step(uint32_t number) {
    struct step step = step_of(number);
    printf("proposer %u %s node %u", step.who, KINDS[step.kind].text, step.where);
    if (step.kind == PREPARE || step.kind == ACCEPT)
        printf(", from attempt %u", step.attempt + 1);
    printf("\n");
}
