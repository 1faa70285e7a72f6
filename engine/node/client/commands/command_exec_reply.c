/* The reply to EXEC: each queued command runs again, on the state that its keys had before. A call
 * does not: its answer is its reply. */
#include "engine/node/client/commands/command_internal.h"

struct replay {
    struct session *session;
    struct transaction *transaction;
    struct bytes values; /* gathered */
    struct buffer *out;
    size_t out_max; /* beyond this size no further value is shown */
};

static struct bytes gathered_of(const struct replay *replay, const struct transaction_key *key) {
    return bytes_slice(replay->values, key->from, key->size);
}

static bool can_show(const struct replay *replay, const struct transaction_key *key,
                     const struct update_step *step) {
    return !update_step_needs_value(step) || (!key->is_cut && replay->out->size <= replay->out_max);
}

static void reply_to_step(struct replay *replay, const struct call *call) {
    struct wall_time now = replay->transaction->now;
    struct parsed_step parsed;
    if (!call->command->parse(call_words(call), now, &parsed, replay->out))
        return;
    struct transaction_key *key = transaction_key(replay->transaction, call->words[1]);
    if (key->status != OPERATION_OK) {
        buffer_append(replay->out, gathered_of(replay, key));
    } else if (key->goes_by_owner_clock &&
               command_reads_clock(call->command->parse, call->command->show, &parsed)) {
        command_put_answer(replay->session, call->slot, reader_bytes(&key->answers), replay->out);
    } else if (transaction_key_advance(key) && can_show(replay, key, &parsed.step)) {
        command_show_step(call->command->show, &key->run, &parsed, now, replay->session->protocol,
                          replay->out);
    } else {
        (void)update_run_step(&key->run, &parsed.step, now);
        command_put_left_out(replay->out);
    }
}

static void reply_to_call(struct replay *replay, const struct call *call) {
    struct transaction_key *key =
        transaction_key(replay->transaction, call->words[call->command->first_key]);
    if (key->status != OPERATION_OK)
        buffer_append(replay->out, gathered_of(replay, key));
    else
        command_put_answer(replay->session, call->slot, reader_bytes(&key->answers), replay->out);
}

/* --- commands with many keys ------------------------------------------------------------------ */

/* What became of the keys of one command. */
struct tally {
    uint32_t succeeded, done, siblings;
    const struct transaction_key *failed; /* one that is in doubt, if there is any */
    bool is_too_large;
};

static void run_key(struct replay *replay, struct transaction_key *key,
                    const struct update_step *step, struct tally *tally) {
    if (key->status != OPERATION_OK) {
        if (tally->failed == NULL || key->status == OPERATION_IN_DOUBT)
            tally->failed = key;
        return;
    }
    tally->is_too_large |= !transaction_key_advance(key);
    enum step_outcome outcome = update_run_step(&key->run, step, replay->transaction->now);
    tally->succeeded++;
    tally->done += outcome == STEP_DONE;
    if (outcome == STEP_SIBLINGS)
        tally->siblings = key->run.state.siblings;
    tally->is_too_large |= !can_show(replay, key, step);
    if ((step->flags & STEP_SHOWS_VALUE) != 0 && !tally->is_too_large)
        command_show_value(
            &(struct step_result){.protocol = replay->session->protocol, .before = key->run.state},
            replay->out);
}

static void put_partial_failure(struct buffer *out, const struct tally *tally, uint32_t total) {
    resp_open_error(out, "INDOUBT ");
    command_append_share_written(out, tally->succeeded, total,
                                 tally->failed->status == OPERATION_IN_DOUBT);
    text_append(out, "a transaction is no more than a batch across keys");
    resp_close_error(out);
}

static void reply_to_gather(struct replay *replay, const struct call *call) {
    const struct command *command = call->command;
    struct buffer *out = replay->out;
    if (!command_gather_is_whole(call)) {
        command_put_arity_error(out, call);
        return;
    }
    uint32_t total = command_key_count(call);
    size_t begun = out->size;
    struct tally tally = {0};
    resp_put_array(out, total);
    for (uint32_t i = 1; i < call->count; i += command->key_step) {
        struct update_step step = command_gather_step(call, i);
        run_key(replay, transaction_key(replay->transaction, call->words[i]), &step, &tally);
    }
    if (command->put == command_put_values && tally.failed == NULL && tally.siblings == 0 &&
        !tally.is_too_large)
        return;
    out->size = begun;
    if (tally.failed != NULL && tally.succeeded > 0 && (command->flags & COMMAND_WRITES) != 0)
        put_partial_failure(out, &tally, total);
    else if (tally.failed != NULL)
        buffer_append(out, gathered_of(replay, tally.failed));
    else if (tally.siblings > 0)
        command_put_siblings_error(out, tally.siblings);
    else if (tally.is_too_large)
        command_put_left_out(out);
    else if (command->put == command_put_count)
        resp_put_integer(out, tally.done);
    else
        resp_put_status(out, "OK");
}

/* --- all of them ------------------------------------------------------------------------------ */

static void reply_to(struct replay *replay, const struct call *call) {
    if (call->command->ask == command_step)
        reply_to_step(replay, call);
    else if (call->command->ask == command_gather)
        reply_to_gather(replay, call);
    else if (call->command->ask == command_call && command_key_count(call) > 0)
        reply_to_call(replay, call);
    else if (replay->out->size > replay->out_max)
        command_put_left_out(replay->out);
    else if (call->command->ask == command_call)
        command_put_keyless_call(replay->session, call, replay->out);
    else if (call->command->ask == command_script)
        command_answer_script(replay->session, call, replay->out);
    else if (call->command->ask == command_info)
        command_put_own_info(replay->session, call, replay->out);
    else if (call->command->ask == command_dbsize)
        command_put_own_size(replay->session, call, replay->out);
    else
        call->command->answer(replay->session, call, replay->out);
}

void command_put_transaction(struct session *session, struct reply_slot *slot, struct buffer *out) {
    struct transaction *transaction = slot->transaction;
    struct replay replay = {.session = session,
                            .transaction = transaction,
                            .values = buffer_bytes(&slot->gather->values),
                            .out = out,
                            .out_max = out->size + command_reply_bytes_max(session)};
    for (uint32_t i = 0; i < transaction->key_count; i++) {
        struct transaction_key *key = &transaction->keys[i];
        if (key->plan.has_calls)
            key->answers = key_runner_answers(gathered_of(&replay, key));
        bool is_known = key->status != OPERATION_OK || key->plan.has_calls ||
                        key_state_decode(gathered_of(&replay, key), &key->run.state);
        CHECK(is_known);
    }
    if (transaction->watch.is_set &&
        command_put_guard_failure(session, transaction, gathered_of(&replay, transaction->keys),
                                  out))
        return;
    if (transaction->watch.is_set && transaction->selects)
        command_enter_database(session, transaction->database);
    resp_put_array(out, transaction->command_count);
    struct transaction_walk walk = transaction_walk(transaction);
    for (struct call call; transaction_next(&walk, &call);) {
        size_t from = out->size;
        call.slot = slot;
        slot->is_scripts_error = false;
        reply_to(&replay, &call);
        command_stats_count_queued(session, call.command, slot,
                                   bytes_slice(buffer_bytes(out), from, out->size - from));
    }
}
