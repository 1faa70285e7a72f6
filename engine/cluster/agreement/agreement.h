/* agreement: how the members agree on the next cluster map, and on nothing else.
 *
 *       proposer                        voters of map 7
 *          | --- prepare, ballot (3, b) ---> |   a voter promises: no lower ballot from now on,
 *          | <-- promise ------------------- |   and tells the map that it accepted before, if any
 *          | --- accept map 8 -------------> |   that map, or else the proposer's own
 *          | <-- accepted ------------------ |   by a majority: map 8 is chosen, for ever
 *          | --- known: 8 -----------------> |   ... and the voters of map 8 decide on map 9
 *
 * Each version of the map is one instance of Paxos among the voters of the version before
 * (cluster_map_voters()). Whoever knows a newer map answers any older message with it, so what was
 * said about an old instance need not be kept. There is no leader and no log. docs/internals/map.md
 * explains why that is enough.
 *
 * **Lives.** A voter must never forget what it promised. So a node whose disk was lost, or damaged
 * where this state lay, comes back with another `life`, and does not vote until the others have
 * agreed on a map that names it (cluster_map_renew()). A founder of the cluster has life 0 on its
 * very first start, and only then. No member has the same life twice.
 *
 * **Force.** When most voters are lost for good, an operator proposes a map that gives them up
 * (cluster_map_force()). The steps are the same, but in place of a majority of the voters they need
 * every member that this map keeps, with the life that it names.
 *
 * **Durability.** A message that depends on something unsaved is held back until the node has saved
 * it. So the order cannot be got wrong; only delivery waits.
 *
 *     struct agreement *agreement = agreement_create(&options);
 *     if (!agreement_restore(agreement, saved))
 *         agreement_begin(agreement, life, NULL);
 *
 *     agreement_receive(agreement, from, &message, now);      // kinds PEER_MAP_...
 *     agreement_tick(agreement, now);                         // at agreement_deadline()
 *     agreement_hear(agreement, from, version, digest, now);  // what gossip says of others' maps
 *     if (agreement_propose(agreement, next, now)) ...
 *
 *     // after each of these:
 *     if (agreement_is_unsaved(agreement)) {
 *         uint64_t number = agreement_save(agreement, &bytes);
 *         ...                                     // and when `bytes` are durable:
 *         agreement_saved(agreement, number, now);
 *     }
 *     while (agreement_next_message(agreement, &target, &message)) ...   // send it to `target`
 *     while (agreement_next_outcome(agreement, &outcome)) ...            // tell who proposed
 *     map = agreement_map(agreement);                                    // may be a newer one
 *
 * Source: Lamport, "Paxos made simple", 2001; Lamport, Malkhi and Zhou, "Reconfiguring a state
 * machine", 2010, for instances whose voters the instance before has chosen.
 */
#ifndef DUNLIN_CLUSTER_AGREEMENT_H
#define DUNLIN_CLUSTER_AGREEMENT_H

#include "engine/base/units.h"
#include "engine/cluster/map/cluster_map.h"
#include "engine/cluster/peer_message.h"

struct agreement_options {
    uint64_t self;                 /* the member's id */
    struct duration answer_within; /* a proposer asks again after this; greater than 0 */
    struct duration give_up_after; /* a proposal ends after this */
    uint64_t seed;
    struct mark_log *marks; /* may be null */
};

enum agreement_outcome {
    /* The members have agreed on the proposed map. */
    AGREEMENT_CHOSEN,
    /* Another change came first, and the proposed map will never be chosen. agreement_map() is the
     * new map: make the change again from that. */
    AGREEMENT_LOST,
    /* Too few of the voters could be reached, or of those who would vote after the change; or not
     * all that a forced map keeps. Nothing has changed, and nothing will. */
    AGREEMENT_UNAVAILABLE,
    /* Too few voters have answered, but some may have accepted the map: then the next change that
     * anybody proposes completes it. Or so many maps came since that it is not known any more. */
    AGREEMENT_IN_DOUBT,
};

struct agreement;

struct agreement *agreement_create(const struct agreement_options *options);
void agreement_destroy(struct agreement *agreement);

/* One of these two comes before anything else. The first takes back what was saved last. False when
 * the bytes are damaged: nothing was taken, and the node must begin another life. */
MUST_USE bool agreement_restore(struct agreement *agreement, struct bytes saved);
/* `map` is known to be chosen: the founding one, or one that a member gave. Null: the node learns a
 * map as soon as it hears of one. */
void agreement_begin(struct agreement *agreement, uint64_t life, const struct cluster_map *map);
/* The settings from which the first map was made have changed. Does nothing while the second map is
 * being chosen. */
void agreement_replace_first(struct agreement *agreement, const struct cluster_map *map);

/* The newest map that is known to be chosen; null: none yet. Valid until the next call that takes
 * `now`. */
const struct cluster_map *agreement_map(const struct agreement *agreement);
/* The id of the member that proposed this map; 0: this node has not voted for it. */
uint64_t agreement_proposer(const struct agreement *agreement);
uint64_t agreement_life(const struct agreement *agreement);
/* Whether the map names this member with another life. Then the node should propose a map with its
 * present one: cluster_map_renew(). */
bool agreement_is_outlived(const struct agreement *agreement);
/* Whether this process has itself agreed to a forced map of this version. */
bool agreement_has_forced(const struct agreement *agreement, uint64_t version);
/* Whether somebody wants to change the present map, as far as this voter knows. */
bool agreement_is_asked(const struct agreement *agreement);

/* Takes a copy of the map. False when a proposal is under way, or when the map does not follow on
 * agreement_map(). The node need not be a voter, nor a member. */
MUST_USE bool agreement_propose(struct agreement *agreement, const struct cluster_map *next,
                                struct instant now);
/* Whether a proposal is under way. */
bool agreement_is_proposing(const struct agreement *agreement);
/* Ends it without an outcome, as a restart would. */
void agreement_withdraw(struct agreement *agreement);
bool agreement_has_outcome(const struct agreement *agreement);
bool agreement_next_outcome(struct agreement *agreement, enum agreement_outcome *outcome);
/* "no majority of the voters can be reached: nothing has changed" */
const char *agreement_outcome_sentence(enum agreement_outcome outcome);

/* Kinds PEER_MAP_... False when the payload is malformed, or the map of another cluster. */
MUST_USE bool agreement_receive(struct agreement *agreement, uint64_t from,
                                const struct peer_message *message, struct instant now);
/* `from` knows this map. If it is newer, it is asked for. */
void agreement_hear(struct agreement *agreement, uint64_t from, uint64_t version, uint64_t digest,
                    struct instant now);
/* Tells the member which map this node knows. */
void agreement_tell(struct agreement *agreement, uint64_t target);
/* The link to the member has come up. If it was asked for its map before, that did not arrive. */
void agreement_ask_again(struct agreement *agreement, uint64_t target);
/* Gives it the map, though it has not asked. */
void agreement_give(struct agreement *agreement, uint64_t target);
void agreement_tick(struct agreement *agreement, struct instant now);
/* INSTANT_NEVER while nothing is under way. */
struct instant agreement_deadline(const struct agreement *agreement);

/* `target` is a member's id, never this one's. The payload is borrowed until the next call. A reply
 * carries the number of the request that it answers; a request has number 0. A message that cannot
 * be sent may be dropped. */
bool agreement_next_message(struct agreement *agreement, uint64_t *target,
                            struct peer_message *message);

/* Whether a message waits, or something is unsaved. */
bool agreement_has_output(const struct agreement *agreement);
/* Whether there is something that agreement_save() has not returned yet. */
bool agreement_is_unsaved(const struct agreement *agreement);
/* Appends what must be kept, in place of what was kept before. Returns its number. */
uint64_t agreement_save(struct agreement *agreement, struct buffer *to);
/* All up to this number is durable. */
void agreement_saved(struct agreement *agreement, uint64_t number, struct instant now);

#endif
