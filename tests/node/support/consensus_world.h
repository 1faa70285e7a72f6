/* consensus_world: three nodes with the engine's acceptor, two of them with its proposer, and one
 * key. A world is a plain value, so a search can copy it and compare it.
 *
 * This file stands in for the drivers, the store and the network. The key's value is the list of
 * the writes that were applied to it. A message may arrive at any later time, or never.
 *
 *     assert_true(consensus_holds((struct consensus_bound){{"w", "r"}, {1, 2}, .restarts = 1}));
 */
#ifndef DUNLIN_TESTS_CONSENSUS_WORLD_H
#define DUNLIN_TESTS_CONSENSUS_WORLD_H

#include "engine/node/consensus/proposer.h"

enum {
    ACCEPTORS = 3,
    PROPOSERS = 2,
    COMMANDS_MAX = 2,
    ATTEMPTS_MAX = 3,
    CONSENSUS_STEP_KINDS = 10,
    CONSENSUS_STEPS = CONSENSUS_STEP_KINDS * PROPOSERS * ACCEPTORS * ATTEMPTS_MAX,
};

struct consensus_bound {
    const char *commands[PROPOSERS]; /* a letter each: w for a write, r for a read */
    uint32_t attempts[PROPOSERS];
    uint32_t restarts;
    uint32_t skew; /* of the second proposer's clock; with 0 both choose the same ballots */
};

struct model_value {
    uint32_t ballot;
    uint32_t writes; /* a hexadecimal digit each, the last one lowest */
};

struct model_acceptor {
    uint32_t promised, blanket, ceiling, written_ceiling, synced_ceiling;
    struct model_value value;
    struct {
        uint32_t ceiling;
        struct model_value value;
    } synced;
};

/* What one attempt has sent. The sets have the acceptors that have yet to get the message. */
struct model_attempt {
    struct model_value value;
    uint16_t prepares, accepts;
};

struct model_reply {
    uint16_t is_sent, vote;
    struct model_value value;
};

struct model_command {
    uint32_t answered_before; /* the longest list that a client had seen when the command began */
    uint32_t result;
};

struct model_proposer {
    struct proposer state; /* its queues have no memory between steps */
    struct {
        uint8_t number, has_changed;
    } queued[COMMANDS_MAX];
    struct model_value latest; /* of the promises so far */
    uint32_t ballot_before_read;
    uint32_t clock, commands_begun, attempts_begun;
    struct model_command commands[COMMANDS_MAX];
    struct model_attempt attempts[ATTEMPTS_MAX];
    struct model_reply replies[ACCEPTORS];
};

struct consensus_world {
    const struct consensus_bound *bound;
    const char *violation; /* null: all is well */
    struct model_acceptor acceptors[ACCEPTORS];
    struct model_proposer proposers[PROPOSERS];
    uint32_t answered; /* the longest list that a client has seen */
    uint32_t restarts;
};

/* A bit for each enum proposer_action that any world has come to. */
extern uint32_t consensus_actions_seen;

void consensus_world_init(struct consensus_world *world, const struct consensus_bound *bound);
/* All that can happen next, and CONSENSUS_STEPS at most. Returns their count. */
uint32_t consensus_world_list_steps(const struct consensus_world *world, uint32_t *steps);
void consensus_world_step(struct consensus_world *world, uint32_t number);
void consensus_world_print_step(uint32_t number);

/* Visits every world within the bound. Prints the steps that lead to a violation. */
bool consensus_holds(struct consensus_bound bound);

#endif
