/* Ballots on a key that is not linearizable, and so has plain writes beside them.
 *
 *     the round's updates           what the owner stores
 *     replace the value             a new sibling, dated at the ballot
 *     only add, or set a deadline   an amendment, as INCR does, so that no increment is lost
 *     change nothing                nothing: it sends the object as it is
 *
 * A linearizable key is dated anew in each round. Here that would put the value above plain writes
 * that the round has not seen, and a failed SET NX would undo the holder's DEL. */
#include "engine/base/mark.h"

#include "engine/base/min_max.h"
#include "engine/data/object/revision.h"
#include "engine/node/coordinator/proposal_internal.h"
#include "engine/redis/key_runner.h"
#include <stdckdint.h>

enum { PASSES_WITHOUT_LEAD = 2, LONGEST_LEAD_DIVISOR = 8 /* of request_timeout */ };

/* --- the quorum ------------------------------------------------------------------------------- */

enum { CENTRE_NONE = UINT8_MAX };

/* Why too few replicas are up for the quorum with most of this data centre, or null. */
static const char *centre_obstacle(struct node *node, const struct request *proposal,
                                   uint8_t centre, bool writes) {
    struct quorum wider = proposal->round.quorum;
    quorum_add_centre(&wider, centre, writes);
    const char *obstacle = route_write_obstacle(node, &wider, proposal->began);
    return obstacle != NULL ? obstacle : route_read_obstacle(node, &wider, proposal->began);
}

static void add_centres_that_are_up(struct node *node, struct request *proposal, bool writes) {
    for (uint8_t centre = 0; centre < proposal->round.quorum.centres.count; centre++) {
        if (centre_obstacle(node, proposal, centre, writes) == NULL)
            quorum_add_centre(&proposal->round.quorum, centre, writes);
    }
}

/* The data centre of the update's client. CENTRE_NONE if it has no replica, or if the link to the
 * client's node is gone, so that no acknowledgement can reach the client. */
static uint8_t centre_of_client(struct node *node, const struct quorum *quorum,
                                const struct request *update) {
    const struct node_link *link = update->from_peer ? link_find(node, update->link) : NULL;
    if (update->from_peer && (link == NULL || !is_member(node, link->member)))
        return CENTRE_NONE;
    struct bytes name = node->members[update->from_peer ? link->member : node->self].datacentre;
    for (uint32_t place = 0; place < quorum->n; place++) {
        if (bytes_equal(node->members[quorum->list[place]].datacentre, name))
            return quorum->centres.of[place];
    }
    return CENTRE_NONE;
}

/* A client in a data centre without replicas may read in any other one. An update that has not run
 * yet is passed on if its data centre is down, so that it fails no other client's update. */
static void add_centres_of(struct node *node, struct request *proposal,
                           const struct update_queue *queue, bool has_run) {
    for (uint32_t i = 0; i < queue->count; i++) {
        struct request *update = batch_update(node, queue, i);
        if (update == NULL)
            continue;
        uint8_t centre = centre_of_client(node, &proposal->round.quorum, update);
        const char *obstacle =
            has_run || centre == CENTRE_NONE ? NULL : centre_obstacle(node, proposal, centre, true);
        if (centre == CENTRE_NONE)
            add_centres_that_are_up(node, proposal, true);
        else if (obstacle == NULL)
            quorum_add_centre(&proposal->round.quorum, centre, true);
        else
            update_pass_on(node, update,
                           (struct refusal){OPERATION_UNAVAILABLE, obstacle[0] != 0
                                                                       ? obstacle
                                                                       : CONDITION_NEEDS_MAJORITY});
    }
}

static bool writes_locally(const struct request *proposal) {
    const struct keyspace *keyspace = proposal->round.quorum.keyspace;
    return keyspace->before.w_place == QUORUM_LOCAL || keyspace->after.w_place == QUORUM_LOCAL;
}

/* With `w: local`, a plain write or a DEL is on most of the replicas of one data centre. So a
 * prepare waits for as many in each, unless one has kept it waiting in vain. The votes come from as
 * many in the clients' data centres, whose local reads must find the value. */
void ordinary_add_centres(struct node *node, struct request *proposal) {
    if (!writes_locally(proposal))
        return;
    if (!proposal->proposal->ordinary.has_timed_out)
        add_centres_that_are_up(node, proposal, false);
    add_centres_of(node, proposal, &proposer_of(proposal)->round, true);
}

void ordinary_begin(struct node *node, struct request *proposal) {
    struct quorum *quorum = &proposal->round.quorum;
    proposal->proposal->ordinary.began_at = node->wall;
    if (quorum->wished.takes_ballot && quorum->centres.count == 0)
        return;
    struct placement place = request_placement(node, proposal);
    bool fits = route_plan(node, &place, &QUORUMS_OF_BALLOT, quorum);
    CHECK(fits);
    ordinary_add_centres(node, proposal);
    if (writes_locally(proposal))
        add_centres_of(node, proposal, &proposer_of(proposal)->waiting, false);
}

/* --- a second attempt ------------------------------------------------------------------------- */

static bool has_changes(const struct update_queue *queue) {
    for (uint32_t i = 0; i < queue->count; i++) {
        if (queue->items[i].has_changed)
            return true;
    }
    return false;
}

/* A plain write may have the timestamp of the ballot, so the dot tells. A round without changes
 * can simply run again. */
bool ordinary_is_superseded(const struct proposal_state *state, const struct loaded *loaded) {
    const struct update_queue *round = &state->proposer.round;
    if (round->count == 0 || !has_changes(round))
        return round->count > 0;
    if (state->ordinary.digest != 0)
        return object_digest_hashed(loaded->object, loaded->place.hash) != state->ordinary.digest;
    const struct sibling *own = object_sibling(loaded->object, state->dot);
    return own == NULL || (own->flags & SIBLING_OVERTAKEN) != 0 ||
           timestamp_is_later(object_last_change(loaded->object), own->at);
}

/* A stream of plain writes would pass every ballot, so after a few of them the owner bids ahead of
 * its clock. */
static enum mint_outcome note_passed(struct node *node, struct request *proposal,
                                     struct timestamp bound) {
    struct ordinary_round *round = &proposal->proposal->ordinary;
    uint64_t millisecond = duration_of_milliseconds(1).nanoseconds;
    uint64_t took = duration_between(proposal->began, node->now).nanoseconds;
    uint64_t longest = node->config.request_timeout.nanoseconds / LONGEST_LEAD_DIVISOR;
    proposer_hear_of(proposer_of(proposal), bound);
    if (++round->times_passed > PASSES_WITHOUT_LEAD)
        round->lead_milliseconds = min_u64(2 * took, longest) / millisecond + 1;
    return MINT_BELOW_FLOOR;
}

/* --- storing ---------------------------------------------------------------------------------- */

static void add_effect(struct update_run *net, const struct update_run *run) {
    net->state = run->state;
    net->replaces |= run->replaces || ckd_add(&net->sum, net->sum, run->sum);
    net->adds |= run->adds;
    net->sets_deadline |= run->sets_deadline;
}

/* Leaves the reply in the update's context. The revision of the net state is the value's birth,
 * which the guard of a WATCH must not take for its last change. */
static bool run_update(struct node *node, struct request *update, struct update_run *net,
                       struct timestamp ballot) {
    struct runner_order order = {.update = buffer_bytes(&update->value),
                                 .room = update_room(update)};
    struct update_summary summary;
    struct timestamp birth = net->state.revision;
    struct update_run run = {.state = net->state};
    if (!update_summarize(order.update, &summary) || !summary.guards_birth)
        run.state.revision = (struct timestamp){0};
    bool existed = run.state.exists;
    update->update.room_needed =
        replica_run_update(node, buffer_bytes(&update->key), &order, &run, &update->context);
    if (!update_run_has_changed(&run))
        return false;
    add_effect(net, &run);
    net->state.revision = !run.state.exists ? (struct timestamp){1} : existed ? birth : ballot;
    return true;
}

static struct update_run run_all(struct node *node, struct proposer *proposer,
                                 const struct loaded *loaded, uint32_t count) {
    bool siblings_are_errors = loaded->place.keyspace->config.siblings == KEYSPACE_ERROR;
    struct update_run net = {.state =
                                 key_state_of(loaded->object, node->wall, siblings_are_errors)};
    net.state.revision = revision_birth(loaded->object, node->wall);
    for (uint32_t i = 0; i < count; i++) {
        struct request *update = batch_update(node, &proposer->waiting, i);
        proposer->waiting.items[i].has_changed =
            update != NULL && run_update(node, update, &net, proposer->ballot);
    }
    return net;
}

/* An extended lease must come after a rival that is in doubt, so it is stored as a new sibling. But
 * that would discard increments which the round has not seen, and the values of DSET. */
static bool needs_sibling(const struct update_run *net, const struct object *object) {
    int64_t number;
    return net->replaces || (net->sets_deadline && object_live_count(object) <= 1 &&
                             !(net->state.type == VALUE_STRING &&
                               counter_parse(key_state_value(&net->state), &number)));
}

static enum mint_outcome amend(struct node *node, struct request *proposal,
                               struct replica_mint *mint, const struct loaded *loaded,
                               const struct update_run *net) {
    struct timestamp latest = replica_update_after(node, loaded->object, proposal->read.known);
    MARK(node, PROPOSAL_AMENDS);
    mint->blind = true;
    mint->amendment = net;
    mint->at = logical_clock_tick_behind(&node->clock, latest, node->wall);
    buffer_clear(mint->object);
    enum mint_outcome outcome =
        replica_mint_over(node, mint, &loaded->place, loaded->object, loaded->stored.size);
    mint->amendment = NULL;
    return outcome;
}

static uint64_t digest_of(struct bytes stored, uint64_t key_hash) {
    struct object object;
    return replica_decode(stored, &object) ? object_digest_hashed(&object, key_hash) : 0;
}

enum mint_outcome ordinary_store(struct node *node, struct request *proposal,
                                 struct replica_mint *mint, const struct loaded *loaded,
                                 uint32_t count) {
    struct proposal_state *state = proposal->proposal;
    struct proposer *proposer = &state->proposer;
    /* A later ballot may have extended the lease in place before it ended. */
    if (object_exists(loaded->object, state->ordinary.began_at) &&
        !object_exists(loaded->object, node->wall))
        return MINT_BELOW_FLOOR;
    struct update_run net = run_all(node, proposer, loaded, count);
    bool tries_again = proposer->round.count > 0;
    state->revision = (struct timestamp){0};
    enum mint_outcome outcome = MINT_DONE;
    if (needs_sibling(&net, loaded->object) || (tries_again && state->ordinary.digest == 0)) {
        struct timestamp bound = voting_bound(node, &loaded->place, loaded->object);
        if (!timestamp_is_later(proposer->ballot, bound))
            return note_passed(node, proposal, bound);
        net.state.revision = net.state.exists ? net.state.revision : proposer->ballot;
        outcome = batch_mint(node, proposal, mint, loaded, &net.state);
        state->ordinary.digest = outcome == MINT_DONE ? 0 : state->ordinary.digest;
        return outcome;
    }
    if (update_run_has_changed(&net)) {
        outcome = amend(node, proposal, mint, loaded, &net);
    } else {
        buffer_clear(mint->object);
        buffer_append(mint->object, loaded->stored);
        mint->dot = tries_again ? state->dot : (struct dot){0};
        mint->sequence = replica_last_sequence(node);
    }
    if (outcome == MINT_DONE && mint->dot.counter != 0)
        state->ordinary.digest = digest_of(buffer_bytes(mint->object), loaded->place.hash);
    return outcome;
}
