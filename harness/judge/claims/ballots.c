#include "harness/judge/claims/ballots.h"

#include "engine/base/hash.h"
#include "engine/data/entry_key.h"
#include "harness/judge/claims/claims_internal.h"
#include "harness/judge/ledger/updates.h"
#include "harness/judge/truth/truth_consensus.h"

/* The greatest ballot that a node has promised for a key. */
struct bound {
    uint64_t ballot, at, map;
    uint64_t shared, shared_at; /* the greatest that another node has promised too */
    /* The ballot of the last value that it stored below its promise, and that promise. */
    uint64_t non_vote, non_vote_under;
};

struct round {
    struct node_set promised, accepted;
};

/* One decision. */
struct vote {
    struct ballots *ballots;
    struct claims *claims;
    struct history *history;
    uint32_t node, key;
};

void ballots_deinit(struct ballots *ballots) {
    id_map_deinit(&ballots->bounds);
    id_map_deinit(&ballots->rounds);
    arena_deinit(&ballots->memory);
}

static void *find_or_add(const struct vote *vote, struct id_map *map, uint64_t number,
                         size_t size) {
    uint64_t id = hash_mix(vote->key, number);
    void *found = id_map_get(map, id);
    if (found == NULL) {
        found = memset(arena_allocate(&vote->ballots->memory, size), 0, size);
        id_map_put(map, id, found);
    }
    return found;
}

static struct round *round_of(const struct vote *vote, uint64_t ballot) {
    return find_or_add(vote, &vote->ballots->rounds, ballot, sizeof(struct round));
}

static void refute(const struct vote *vote, const char *deed, const char *truth) {
    struct bytes name = vote->claims->ledger->keys[vote->key].text;
    struct violation *violation = VIOLATION(ORACLE_BALLOTS, {claims_now(vote->claims)},
                                            .key = named(vote->key), .node = named(vote->node));
    violation_take_rule(violation, deed);
    history_fail(vote->history, violation, "%s %s %.*s, but %s",
                 claims_name(vote->claims, vote->node), deed, (int)name.size,
                 (const char *)name.data, truth);
}

/* --- replicas --------------------------------------------------------------------------------- */

/* A node that has lost its disk hears of its promises from the owners that asked for them. Such a
 * one may have left or lost its own disk since, and then its ballot is of no more use. */
static bool may_have_forgotten(const struct vote *vote, const struct bound *bound) {
    const struct history *history = vote->history;
    bool has_company = history->newest_map != bound->map;
    for (uint32_t node = 0; node < history->scenario->cluster.node_count; node++)
        has_company |= node != vote->node && truth_data_lost_at(history, node) >= bound->at;
    return has_company && truth_data_lost_at(history, vote->node) >= bound->at;
}

static struct bound *bound_of(const struct vote *vote) {
    struct bound *bound =
        find_or_add(vote, &vote->ballots->bounds, vote->node, sizeof(struct bound));
    /* An owner promises first. If it loses its disk before another one has, the round is over. */
    if (bound->ballot != 0 && truth_data_lost_at(vote->history, vote->node) >= bound->at) {
        bound->ballot = bound->shared;
        bound->at = bound->shared_at;
    }
    if (bound->ballot != 0 && may_have_forgotten(vote, bound))
        bound->ballot = bound->shared = 0;
    return bound;
}

static void bind(const struct vote *vote, struct bound *bound, uint64_t ballot) {
    bound->ballot = ballot;
    bound->at = claims_now(vote->claims);
    bound->map = vote->history->newest_map;
    struct round *round = round_of(vote, ballot);
    node_set_add(&round->promised, vote->node);
    struct vote other = *vote;
    for (other.node = 0;
         node_set_count(round->promised) > 1 && node_set_next(round->promised, &other.node);
         other.node++) {
        bound = bound_of(&other);
        if (bound->ballot >= ballot && bound->shared <= ballot) {
            bound->shared = ballot;
            bound->shared_at = claims_now(vote->claims);
        }
    }
}

static void check_promise(const struct vote *vote, uint64_t ballot, uint64_t goes_by) {
    struct bound *bound = bound_of(vote);
    if (ballot <= bound->ballot)
        refute(vote, "promises a ballot for", "it has promised one that is as great");
    if (goes_by < bound->ballot)
        refute(vote, "votes on", "it has forgotten a promise");
    bind(vote, bound, ballot);
}

/* An acceptance binds nobody before it is synced, and the promise before it has said as much. */
static void check_acceptance(const struct vote *vote, uint64_t ballot) {
    if (ballot < bound_of(vote)->ballot)
        refute(vote, "accepts a value of", "it has promised a greater ballot");
    node_set_add(&round_of(vote, ballot)->accepted, vote->node);
}

static void note_stored(struct vote *vote, const struct mark_hit *hit) {
    struct entry_key entry;
    struct object object;
    if (!entry_key_decode(hit->key, &entry) || entry.space != ENTRY_DATA || hit->value.size == 0 ||
        !ledger_find_key(vote->claims->ledger, entry.key, &vote->key))
        return;
    struct bound *bound = bound_of(vote);
    if (bound->ballot == 0 || !object_decode(hit->value, &object))
        return;
    uint64_t ballot = object_latest(&object).value;
    if (ballot < bound->ballot && !node_set_has(round_of(vote, ballot)->accepted, vote->node)) {
        bound->non_vote = ballot;
        bound->non_vote_under = bound->ballot;
    }
}

static void check_shown_vote(const struct vote *vote, uint64_t ballot, uint64_t closed) {
    const struct bound *bound = bound_of(vote);
    if (ballot == bound->non_vote && closed < bound->non_vote_under)
        refute(vote, "shows as its vote a value of", "it stored that below its promise");
}

/* A value stands for its promise, and goes when its key has moved away. If the key comes back, the
 * replicas of that time vote too. */
void ballots_follow_map(struct ballots *ballots, struct claims *claims, uint32_t node) {
    for (uint32_t key = 0; key < claims->history->key_count; key++) {
        struct bound *bound = id_map_get(&ballots->bounds, hash_mix(key, node));
        struct roles roles;
        if (bound != NULL && claims_roles(claims, node, key, &roles) &&
            !node_set_has(roles.was, node) && !node_set_has(roles.will, node))
            bound->ballot = bound->shared = 0;
    }
}

/* --- owners ----------------------------------------------------------------------------------- */

static bool has_most(struct node_set nodes, struct node_set replicas, struct node_set uncounted) {
    replicas = node_set_minus(replicas, uncounted);
    return 2 * node_set_count(node_set_minus(replicas, nodes)) < node_set_count(replicas);
}

/* While the mode is turned on or off, only the linearizable side of the move votes. */
static void demand_majority(const struct vote *vote, struct node_set nodes, const char *deed,
                            const char *truth) {
    struct roles roles;
    if (!claims_roles(vote->claims, vote->node, vote->key, &roles))
        return;
    vote->history->judged[ORACLE_BALLOTS]++;
    bool was = roles.standing.before->linearizable, will_be = roles.standing.after->linearizable;
    if (((was || !will_be) && !has_most(nodes, roles.was, roles.uncounted)) ||
        ((will_be || !was) && !has_most(nodes, roles.will, roles.uncounted)))
        refute(vote, deed, truth);
}

void ballots_take(struct ballots *ballots, struct claims *claims, uint32_t node,
                  const struct mark_hit *hit, bool has_new_map) {
    struct vote vote = {ballots, claims, claims->ledger->history, node, 0};
    if (hit->mark == MARK_ENTRY_STORED)
        note_stored(&vote, hit);
    if (hit->mark < MARK_BALLOT_PROMISED || hit->mark > MARK_READ_NOT_CALM ||
        !ledger_find_key(claims->ledger, hit->key, &vote.key))
        return;
    if (hit->mark == MARK_PROPOSAL_STORED && vote.history->keys[vote.key].has_ballots)
        updates_note_owner(vote.history, vote.key, node, claims_now(claims));
    if (!truth_consensus_holds(vote.history, vote.key))
        return;
    if (hit->mark == MARK_BALLOT_PROMISED)
        check_promise(&vote, hit->number, hit->other);
    else if (hit->mark == MARK_BALLOT_ACCEPTED)
        check_acceptance(&vote, hit->number);
    else if (hit->mark == MARK_REPLICA_IS_CALM && hit->number < bound_of(&vote)->ballot)
        refute(&vote, "shows as final its value of", "it has promised a greater ballot");
    else if (hit->mark == MARK_REPLICA_SHOWS_VOTE)
        check_shown_vote(&vote, hit->number, hit->other);
    else if (hit->mark == MARK_PROPOSAL_STORED && !has_new_map)
        demand_majority(&vote, round_of(&vote, hit->number)->promised, "stores a proposal for",
                        "too few replicas have promised its ballot");
    else if (hit->mark == MARK_PROPOSAL_CHOSEN && !has_new_map)
        demand_majority(&vote, round_of(&vote, hit->number)->accepted, "answers for",
                        "too few replicas have accepted its ballot");
}
