/* EXEC: the queued commands become one operation for each key (key_plan.h).
 *
 * So what a transaction does to one key happens as a whole or not at all. Nothing holds across
 * keys: their operations run side by side, and each may fail by itself. */
#include "engine/node/client/commands/command_internal.h"

/* --- plans ------------------------------------------------------------------------------------ */

static void add_step(struct session *session, struct transaction *transaction, struct bytes name,
                     const struct update_step *step) {
    struct transaction_key *key = transaction_key(transaction, name);
    key->siblings_are_errors = node_keyspace_of(session->node, name)->siblings == KEYSPACE_ERROR;
    key_plan_add(&key->plan, step);
}

static bool is_call_on_key(struct session *session, const struct transaction *transaction,
                           const struct call *call) {
    const struct command *command = call->command;
    if (command->ask != command_step || !key_goes_by_owner_clock(session, call->words[1]))
        return command->ask == command_call && command_key_count(call) > 0;
    struct parsed_step parsed;
    struct buffer ignored = {0};
    bool is_valid = command->parse(call_words(call), transaction->now, &parsed, &ignored);
    buffer_deinit(&ignored);
    return is_valid && command_reads_clock(command->parse, command->show, &parsed);
}

/* A key's first step must know whether a call will follow. */
static void announce_calls(struct session *session, struct transaction *transaction) {
    struct transaction_walk walk = transaction_walk(transaction);
    for (struct call call; transaction_next(&walk, &call);) {
        if (!is_call_on_key(session, transaction, &call))
            continue;
        struct transaction_key *key =
            transaction_key(transaction, call.words[call.command->first_key]);
        transaction->keys_with_calls += !key->plan.has_calls;
        key->plan.has_calls = true;
        key->goes_by_owner_clock |= call.command->ask == command_step;
    }
}

/* Each EVALSHA becomes its script, so the plans can be far larger than the queued commands. */
static bool plan_call(struct session *session, struct transaction *transaction,
                      const struct call *call, uint64_t *bytes, struct buffer *problem) {
    bool needs_key;
    struct update_step step = command_call_step(session, call, problem, &needs_key);
    add_step(session, transaction, call->words[call->command->first_key], &step);
    *bytes += step.value.size;
    buffer_clear(problem);
    if (*bytes > 2 * session->limits.request_bytes_max)
        command_put_too_large(problem, "transaction with its scripts",
                              2 * session->limits.request_bytes_max);
    return problem->size == 0;
}

/* A command with a bad option has no steps. Its error is made again with the replies. */
static void plan_command(struct session *session, struct transaction *transaction,
                         const struct call *call, struct buffer *ignored) {
    const struct command *command = call->command;
    struct parsed_step parsed;
    if (command->ask == command_step &&
        command->parse(call_words(call), transaction->now, &parsed, ignored))
        add_step(session, transaction, call->words[1], &parsed.step);
    if (command->ask != command_gather || !command_gather_is_whole(call))
        return;
    for (uint32_t i = 1; i < call->count; i += command->key_step) {
        struct update_step step = command_gather_step(call, i);
        add_step(session, transaction, call->words[i], &step);
    }
}

/* False, with an error in `problem`, when nothing of the transaction may be done. */
static bool plan(struct session *session, struct transaction *transaction, struct buffer *problem) {
    transaction->now = node_wall(session->node);
    command_guard(session, transaction);
    announce_calls(session, transaction);
    uint64_t call_bytes = 0;
    struct transaction_walk walk = transaction_walk(transaction);
    for (struct call call; transaction_next(&walk, &call);) {
        /* The user's rights may have been reloaded since. */
        if (!command_is_permitted(session, &call, problem))
            return false;
        call.transaction = transaction;
        transaction->steps += command_load_early(session, &call);
        if (transaction->steps > REQUEST_STEPS_MAX)
            return command_reject(problem, "REFUSED nothing was done: the transaction's scripts "
                                           "would take too long to compile");
        if (!is_call_on_key(session, transaction, &call))
            plan_command(session, transaction, &call, problem);
        else if (!plan_call(session, transaction, &call, &call_bytes, problem))
            return false;
        buffer_clear(problem);
    }
    for (uint32_t i = 0; i < transaction->key_count; i++) {
        const struct key_plan *plan = &transaction->keys[i].plan;
        if (transaction->key_count > 1 &&
            !key_allows_best_effort(session, plan->key, ON_SEVERAL_KEYS, problem))
            return false;
        if (!key_plan_is_allowed(session, plan, problem))
            return false;
    }
    return true;
}

/* --- operations ------------------------------------------------------------------------------- */

/* phpredis 5 takes an error in place of EXEC's array for that array, and waits for its elements.
 * No other reply would be true, so the node ends that wait by closing the connection if the client
 * stays silent. It spares those that, unlike phpredis, do not wait for each QUEUED. */
static void suspect_wait_for_elements(struct session *session,
                                      const struct transaction *transaction) {
    if (session->protocol != RESP_2 || transaction->command_count == 0 ||
        session->arrivals - transaction->arrivals_at_multi <= transaction->command_count)
        return;
    session->may_be_stuck = true;
    node_look_for_stuck_clients(session->node);
}

/* Goes on as far as the bound lets it, and answers when all have ended. */
static void advance(struct session *session, const struct call *call) {
    struct reply_slot *slot = call->slot;
    struct gather *gather = slot->gather;
    gather->is_submitting = true;
    while (gather->submitted < gather->total && !gather_is_at_bound(gather)) {
        struct key_plan *plan = &slot->transaction->keys[gather->submitted].plan;
        uint8_t copies = plan->writes ? command_copies_of_write(session, plan->key) : UINT8_MAX;
        gather->copies = copies < gather->copies ? copies : gather->copies;
        key_plan_submit(session, plan, call->sequence, gather->submitted++);
    }
    gather->is_submitting = false;
    if (gather->finished < gather->total)
        return;
    if (gather->copies != UINT8_MAX)
        command_note_write(session, gather->succeeded == gather->total ? gather->copies : 1);
    command_put_transaction(session, slot, session_open_reply(session, slot));
    if (slot->transaction->watch.is_set && gather->succeeded == 0)
        suspect_wait_for_elements(session, slot->transaction);
    transaction_destroy(slot->transaction);
    slot->transaction = NULL;
    session->gathered -= gather->values.size;
    session_close_reply(session, slot);
}

static bool may_run(struct session *session, const struct call *call) {
    if (session->transaction == NULL || session->transaction->is_aborted) {
        session_reply_error(session, call->slot,
                            session->transaction == NULL
                                ? "ERR EXEC without MULTI"
                                : "EXECABORT Transaction discarded because of previous errors.");
        return false;
    }
    buffer_clear(&session->scratch);
    if (plan(session, session->transaction, &session->scratch))
        return true;
    suspect_wait_for_elements(session, session->transaction);
    command_put_abort(session_open_reply(session, call->slot), buffer_bytes(&session->scratch));
    session_close_reply(session, call->slot);
    return false;
}

void command_exec(struct session *session, const struct call *call) {
    struct reply_slot *slot = call->slot;
    if (!may_run(session, call)) {
        command_end_transaction(session);
        return;
    }
    slot->transaction = session->transaction;
    session->transaction = NULL;
    /* Whether its SELECT counts is known only at its end, so later commands wait for that. */
    if (slot->transaction->selects && slot->transaction->watch.is_set)
        session->wait = SESSION_WAITS_FOR_ALL;
    else if (slot->transaction->selects)
        command_enter_database(session, slot->transaction->database);
    if (slot->gather == NULL)
        slot->gather = gather_create();
    slot->gather->total = slot->transaction->key_count;
    slot->gather->copies = UINT8_MAX;
    advance(session, call);
}

static void keep_state(const struct session *session, struct transaction_key *key,
                       const struct operation_result *result, struct buffer *values) {
    struct key_state state = key_plan_state(session, result, key->siblings_are_errors);
    key->is_cut = state.borrowed.size > 0 && values->size > command_reply_bytes_max(session);
    key_state_encode(&state, key->plan.shows_value && !key->is_cut, values);
}

static void keep_answers(struct session *session, struct transaction *transaction,
                         struct transaction_key *key, const struct operation_result *result,
                         struct buffer *values) {
    bool is_full = values->size > command_reply_bytes_max(session);
    if (key->plan.writes)
        buffer_append(values, result->answers);
    else
        key_plan_answer(session, buffer_bytes(&key->plan.update),
                        key_plan_state(session, result, key->siblings_are_errors),
                        &transaction->steps, values);
    size_t size = values->size - key->from;
    struct buffer refusal = {0};
    buffer_append(&refusal, key_runner_refusal(bytes_slice(buffer_bytes(values), key->from, size)));
    if (refusal.size > 0) {
        values->size = key->from;
        key->status = OPERATION_REFUSED;
        buffer_append(values, buffer_bytes(&refusal));
    } else if (is_full && size > OPERATION_ROOM_SMALL) {
        values->size = key->from;
    }
    buffer_deinit(&refusal);
}

void command_exec_take(struct session *session, const struct call *call,
                       const struct operation_result *result) {
    struct gather *gather = call->slot->gather;
    struct transaction_key *key = &call->slot->transaction->keys[call->ended];
    key->status = result->status;
    key->from = gather->values.size;
    if (result->status == OPERATION_OK && key->plan.has_calls)
        keep_answers(session, call->slot->transaction, key, result, &gather->values);
    else if (result->status == OPERATION_OK)
        keep_state(session, key, result, &gather->values);
    else
        command_put_failure(&gather->values, result->status, result->reason, key->plan.writes);
    key->size = gather->values.size - key->from;
    session->gathered += key->size;
    gather->succeeded += key->status == OPERATION_OK;
    gather->finished++;
    if (!gather->is_submitting)
        advance(session, call);
}
