/* The updates that share a proposal: those that wait, and those of the round under way.
 *
 * Answering an update may make its client send the next one at once, which joins the queue. So a
 * list is taken out before anybody on it is answered. */
#include "engine/base/mark.h"
#include "engine/data/revision.h"
#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/redis/key_runner.h"

enum { BATCH_MAX = 256 };

static size_t count_of(const struct buffer *numbers) {
    return numbers->size / sizeof(uint64_t);
}

/* Null when it has ended, or gone elsewhere. */
static struct request *update_at(struct node *node, const struct buffer *numbers, size_t index) {
    return request_find(node, load_u64(numbers->data + index * sizeof(uint64_t)));
}

static bool has_any(struct node *node, const struct buffer *numbers) {
    for (size_t i = 0; i < count_of(numbers); i++) {
        if (update_at(node, numbers, i) != NULL)
            return true;
    }
    return false;
}

static struct buffer take(struct buffer *numbers) {
    struct buffer taken = *numbers;
    *numbers = (struct buffer){0};
    return taken;
}

void batch_add(struct node *node, struct request *proposal, struct request *update) {
    request_move(node, update, REQUEST_QUEUED);
    buffer_put_u64(&proposal->value, update->number);
}

bool batch_is_empty(struct node *node, struct request *proposal) {
    if (!has_any(node, &proposal->value))
        buffer_clear(&proposal->value);
    return proposal->value.size == 0 && !batch_is_awaited(node, proposal);
}

bool batch_is_awaited(struct node *node, const struct request *proposal) {
    return has_any(node, &proposal->context);
}

void batch_pass_on(struct node *node, struct request *proposal, struct refusal refusal) {
    struct buffer waiting = take(&proposal->value);
    for (size_t i = 0; i < count_of(&waiting); i++) {
        struct request *update = update_at(node, &waiting, i);
        if (update != NULL)
            update_pass_on(node, update, refusal);
    }
    buffer_deinit(&waiting);
}

void batch_refuse_stale(struct node *node, struct request *proposal) {
    for (size_t i = 0, count = count_of(&proposal->value); i < count; i++) {
        struct request *update = update_at(node, &proposal->value, i);
        if (update != NULL && !update->update.only_reads &&
            standstill_concerns(node, update->began))
            request_refuse(node, update, OPERATION_BUSY, UPDATE_MAY_BE_OLD);
    }
}

/* --- one round -------------------------------------------------------------------------------- */

/* Leaves what the update has found, or its answers, in its context. If its client has no room for
 * that, it changes nothing, and returns the room that it needs. */
static uint64_t run_steps(struct node *node, struct request *update, struct update_run *run) {
    struct bytes steps = buffer_bytes(&update->value);
    struct update_summary summary;
    bool is_valid = update_summarize(steps, &summary);
    CHECK(is_valid);
    buffer_clear(&update->context);
    if (summary.has_calls) {
        MARK(node, UPDATE_RUNS_CALLS, .key = buffer_bytes(&update->key));
        struct runner_order order = {.update = steps, .room = update_room(update)};
        return key_runner_run(node_runner(node), &order, run, &update->context);
    }
    size_t shown = summary.shows_value ? key_state_value(&run->state).size : 0;
    if (shown > update_room(update))
        return shown;
    key_state_encode(&run->state, summary.shows_value, &update->context);
    update_run_all(run, steps);
    return 0;
}

static void run_update(struct node *node, struct request *update, struct key_state *state,
                       struct timestamp ballot) {
    struct update_run run = {.state = *state};
    update->update.room_needed = run_steps(node, update, &run);
    update->update.has_changed = update_run_has_changed(&run);
    if (update->update.has_changed) {
        *state = run.state;
        state->revision = ballot;
    }
}

/* All were under way at once, so any order will do. Reads come last: a WATCH in the middle would
 * get the revision of changes that it has not seen. */
static void run_all(struct node *node, struct request *proposal, size_t count,
                    struct key_state *state) {
    for (int reads = 0; reads < 2; reads++) {
        for (size_t i = 0; i < count; i++) {
            struct request *update = update_at(node, &proposal->value, i);
            if (update != NULL && update->update.only_reads == reads)
                run_update(node, update, state, proposal->proposal.ballot);
        }
    }
}

/* A value that has expired becomes a tombstone, so no slower clock shows it again. */
static struct key_state state_before(const struct node *node, const struct proposal_state *proposal,
                                     const struct object *object) {
    struct key_state state = key_state_of(object, node->wall, false);
    bool has_expired = !state.exists && object_live_count(object) > 0;
    state.revision = has_expired ? proposal->ballot : revision_of(object, proposal->least_known);
    return state;
}

static void begin_round(struct node *node, struct request *proposal, size_t count) {
    MARK_IF(node, count > 1, PROPOSAL_SHARED);
    for (size_t i = 0; i < count; i++) {
        struct request *update = update_at(node, &proposal->value, i);
        if (update != NULL && update->update.has_changed)
            request_move(node, update, REQUEST_PROPOSED);
    }
    buffer_append(&proposal->context, bytes_of(proposal->value.data, count * sizeof(uint64_t)));
    buffer_consume(&proposal->value, count * sizeof(uint64_t));
}

static enum mint_outcome store_over(struct node *node, struct request *proposal,
                                    struct replica_mint *mint, struct object *object,
                                    size_t old_size) {
    struct timestamp ballot = proposal->proposal.ballot;
    struct placement place = request_placement(node, proposal);
    if (!timestamp_is_later(ballot, acceptor_bound(node, &place, object)) ||
        !acceptor_may_vote(node, &place, mint->key, ballot))
        return MINT_BELOW_FLOOR;
    size_t count = count_of(&proposal->value) < BATCH_MAX ? count_of(&proposal->value) : BATCH_MAX;
    struct key_state state = state_before(node, &proposal->proposal, object);
    run_all(node, proposal, count, &state);
    mint->blind = true;
    mint->at = ballot;
    mint->revision = state.revision;
    mint->tombstone = !state.exists;
    mint->value = key_state_value(&state);
    mint->deadline = state.deadline;
    mint->is_collection = state.type != VALUE_STRING;
    /* The store has taken in what was read, so another attempt needs it no more. */
    buffer_clear(mint->object);
    enum mint_outcome outcome = replica_mint_over(node, mint, &place, object, old_size);
    if (outcome != MINT_DONE)
        return outcome;
    bool is_vote = acceptor_accept(node, &place, mint->key, ballot, ballot);
    CHECK(is_vote);
    begin_round(node, proposal, count);
    return MINT_DONE;
}

/* A later value may or may not have been made of the unchosen one. */
bool batch_store(struct node *node, struct request *proposal, struct replica_mint *mint,
                 enum mint_outcome *outcome) {
    struct placement place = request_placement(node, proposal);
    struct object object;
    struct bytes stored = {0};
    *outcome = replica_update_load(node, mint, &place, &object, &stored);
    if (*outcome != MINT_DONE)
        return true;
    if (proposal->context.size > 0 &&
        object_latest(&object).value != proposal->proposal.unchosen.value)
        return false;
    *outcome = store_over(node, proposal, mint, &object, stored.size);
    return true;
}

void batch_complete(struct node *node, struct request *proposal) {
    struct buffer round = take(&proposal->context);
    for (size_t i = 0; i < count_of(&round); i++) {
        struct request *update = update_at(node, &round, i);
        if (update == NULL)
            continue;
        if (update->update.room_needed != 0) {
            request_postpone(node, update, update->update.room_needed);
            continue;
        }
        update_count_success(node, update);
        update_complete(node, update, buffer_bytes(&update->context));
        request_release(node, update);
    }
    buffer_deinit(&round);
}

size_t batch_count_reads(struct node *node, const struct request *proposal) {
    if (proposal->context.size > 0)
        return 0;
    for (size_t i = 0; i < count_of(&proposal->value); i++) {
        const struct request *update = update_at(node, &proposal->value, i);
        if (update != NULL && !update->update.only_reads)
            return 0;
    }
    return count_of(&proposal->value);
}

bool batch_show(struct node *node, struct request *proposal) {
    struct object object;
    if (linearizable_needs_round(node, proposal) ||
        !replica_decode(buffer_bytes(&proposal->object), &object))
        return false;
    struct key_state state = state_before(node, &proposal->proposal, &object);
    run_all(node, proposal, proposal->proposal.looks_for, &state);
    begin_round(node, proposal, proposal->proposal.looks_for);
    batch_complete(node, proposal);
    return true;
}

/* An update that has changed nothing leaves no trace, whether the value is chosen or not. */
void batch_fail(struct node *node, struct request *proposal) {
    struct buffer round = take(&proposal->context);
    for (size_t i = 0; i < count_of(&round); i++) {
        struct request *update = update_at(node, &round, i);
        if (update != NULL && update->phase == REQUEST_PROPOSED)
            request_refuse(node, update, OPERATION_IN_DOUBT, PROPOSAL_LACKS_VOTES);
        else if (update != NULL)
            buffer_put_u64(&proposal->value, update->number);
    }
    buffer_deinit(&round);
}
