/* agreement_state: what the four files of the agreement share. Only they use this.
 *
 *     agreement.c           the map that is known, what is saved, messages that wait
 *     agreement_vote.c      what a voter promises and accepts
 *     agreement_propose.c   a proposal, from its first attempt to its outcome
 *     agreement_force.c     who decides on a forced map, and who is not heard any more
 */
#ifndef DUNLIN_CLUSTER_AGREEMENT_STATE_H
#define DUNLIN_CLUSTER_AGREEMENT_STATE_H

#include "engine/base/list.h"
#include "engine/base/prng.h"
#include "engine/cluster/agreement/agreement.h"
#include "engine/cluster/agreement/agreement_message.h"

/* For the version after the known map. Durable: a voter never forgets it. */
struct vote {
    struct ballot promised; /* accepts nothing with a lower ballot */
    struct ballot accepted;
    struct cluster_map *map; /* what it accepted with that ballot; null: nothing yet */
};

/* Who decides on the map that follows one, each with the life that this map names. */
struct voters {
    uint64_t ids[MAP_VOTERS_MAX];
    uint64_t lives[MAP_VOTERS_MAX];
    uint32_t count;
};

enum proposal_phase {
    PROPOSAL_NONE,
    PROPOSAL_RESTING, /* until the next attempt */
    PROPOSAL_PREPARING,
    PROPOSAL_ACCEPTING,
};

struct proposal {
    enum proposal_phase phase;
    struct cluster_map *own; /* what the node wants */
    /* What must be proposed first: a voter had accepted it before, or it names new lives. */
    struct cluster_map *adopted;
    struct ballot adopted_with;
    struct ballot ballot;
    uint64_t round_heard; /* the greatest one that refused an attempt */
    uint32_t attempts;
    struct voters heirs; /* who would decide after the node's own map */
    /* One bit for each voter that agreed to the present step, for each that answered at all, and
     * for each heir that agreed. */
    uint32_t votes, answered, heirs_heard;
    uint64_t lives[MAP_VOTERS_MAX]; /* of the voters that have answered */
    /* Of a forced map: one bit for each of its members that agreed to the present step. */
    uint64_t consents[MAP_MEMBERS_MAX / 64];
    bool own_was_sent;  /* some voter may have accepted it */
    struct instant due; /* the next attempt, or the same questions again */
    struct instant give_up_at;
};

/* A message is sent once all is saved that it depends on. */
struct waiting_message {
    enum peer_message_kind kind;
    uint64_t target;
    uint64_t request;
    uint64_t depends_on; /* a number of agreement_save(); 0: nothing */
    struct buffer payload;
};

enum { WAITING_MESSAGES_MAX = 256 };

struct agreement {
    struct agreement_options options;
    struct mark_log *marks;
    struct prng prng;
    struct instant now;

    uint64_t life;
    uint64_t round; /* the greatest one that this node has proposed with; durable */
    struct cluster_map *map;
    uint64_t proposer; /* of that map; 0: not known. Only for the log, and not saved */
    struct voters voters;
    struct vote vote;
    uint64_t forced; /* version of the last forced map that this process has accepted; not saved */
    struct proposal proposal;

    uint64_t changed; /* counts changes of what must be durable */
    uint64_t given;   /* by agreement_save() */
    uint64_t saved;

    struct instant ask_again_at; /* for a newer map */
    uint64_t asked;              /* the last one that was, and has not answered; 0: nobody */
    LIST_OF(struct waiting_message) waiting;
    LIST_OF(enum agreement_outcome) outcomes;
    struct buffer sent;    /* the payload that the node looks at */
    struct buffer problem; /* why bytes are no map; nobody reads it */
};

/* --- agreement.c */

/* `request`: the number of the question that this answers, or 0. */
void agreement_send(struct agreement *agreement, uint64_t target, enum peer_message_kind kind,
                    uint64_t request, const struct agreement_message *message);
/* The map is chosen, and newer than the one that is known. Takes it over. */
void agreement_learn(struct agreement *agreement, struct cluster_map *map);
/* The map, if these are the bytes of one that follows on the known map; else null. */
struct cluster_map *agreement_successor(struct agreement *agreement, struct bytes bytes);
struct cluster_map *agreement_copy(struct agreement *agreement, const struct cluster_map *map);
struct voters agreement_voters_of(const struct cluster_map *map);
static inline uint64_t agreement_version(const struct agreement *agreement) {
    return agreement->map == NULL ? 0 : cluster_map_contents(agreement->map)->version;
}

/* --- agreement_vote.c: for the version after the known map
 *
 * Every node answers; the proposer counts those who may vote. */

void vote_on_prepare(struct agreement *agreement, uint64_t from, uint64_t request,
                     const struct agreement_message *message);
/* False when the map is none, or does not follow on the known one. */
bool vote_on_accept(struct agreement *agreement, uint64_t from, uint64_t request,
                    const struct agreement_message *message);
void vote_reset(struct vote *vote);

/* --- agreement_propose.c */

bool proposal_on_promise(struct agreement *agreement, uint64_t from,
                         const struct agreement_message *message);
void proposal_on_accepted(struct agreement *agreement, uint64_t from,
                          const struct agreement_message *message);
/* A newer map is known: says what became of the proposal, if there is one. */
void proposal_resolve(struct agreement *agreement);
void proposal_tick(struct agreement *agreement);
void proposal_reset(struct proposal *proposal);

/* --- agreement_force.c */

/* Whether the node's own map is a forced one. The next two are only for such a proposal. */
bool force_is_proposed(const struct agreement *agreement);
/* Asks the members that the map keeps, and that have not agreed to the present step yet. */
void force_ask(struct agreement *agreement, enum peer_message_kind kind,
               const struct agreement_message *message);
/* Notes that the member agrees, and returns whether all of them do. */
bool force_count(struct agreement *agreement, uint64_t from, uint64_t life);
/* Whether the message must be ignored, because a forced map does not keep its sender. */
bool force_shuts_out(const struct agreement *agreement, uint64_t from, enum peer_message_kind kind);

#endif
