/* MULTI and DISCARD, and the commands that are queued until EXEC (command_exec.c).
 *
 * As in Redis, a command that is refused while it is queued aborts the transaction: an unknown one,
 * the wrong number of words, a missing right. A bad option or number is found only by EXEC, and
 * fails that command alone. */
#include "engine/base/hash.h"
#include "engine/node/client/commands/command_internal.h"

void command_multi(struct session *session, const struct call *call, struct buffer *out) {
    (void)call;
    if (session->transaction != NULL) {
        resp_put_error(out, "ERR MULTI calls can not be nested");
        return;
    }
    session->transaction = transaction_create();
    session->transaction->arrivals_at_multi = session->arrivals;
    session->transaction->follows_watch = session->refused.watch;
    session->refused.watch = false;
    /* So EXEC waits for the WATCH, whatever is queued. */
    if (session->watch.is_set)
        session->transaction->footprint = (struct footprint){
            .writes = true, .count = 1, .hashes = {hash64(buffer_bytes(&session->watch.key))}};
    resp_put_status(out, "OK");
}

void command_end_transaction(struct session *session) {
    if (session->transaction != NULL)
        command_end_watch(session);
    transaction_destroy(session->transaction);
    session->transaction = NULL;
}

void command_discard(struct session *session, const struct call *call, struct buffer *out) {
    (void)call;
    if (session->transaction == NULL)
        resp_put_error(out, "ERR DISCARD without MULTI");
    else
        resp_put_status(out, "OK");
    command_end_transaction(session);
}

void command_put_abort(struct buffer *out, struct bytes error) {
    struct bytes plain = bytes_of_text("-ERR ");
    size_t from = bytes_start_with(error, plain) ? plain.size : 1;
    resp_open_error(out, "EXECABORT Transaction discarded because of: ");
    buffer_append(out, bytes_slice(error, from, error.size - from));
}

void command_put_rejection(struct session *session, const struct command *command,
                           struct bytes error, struct buffer *out) {
    if (command != NULL && command->ask == command_exec && session->user != NULL) {
        command_end_transaction(session);
        command_put_abort(out, error);
        return;
    }
    if (session->transaction != NULL)
        transaction_abort(session->transaction);
    buffer_append(out, error);
}

/* --- queueing --------------------------------------------------------------------------------- */

bool command_is_queued(const struct session *session, const struct command *command) {
    return session->transaction != NULL && (command->flags & COMMAND_NEVER_QUEUED) == 0;
}

/* Steps on keys, and what is answered at once and changes neither connection nor node. */
static bool may_be_queued(const struct session *session, const struct call *call) {
    const struct command *command = call->command;
    if (command->ask == command_info)
        return !command_info_walks(session, call);
    if (command->ask == command_dbsize)
        return !command_dbsize_walks(call);
    if (command->answer == NULL)
        return command->ask == command_step || command->ask == command_gather ||
               command->ask == command_call || command->ask == command_script;
    return (command->flags & COMMAND_BEFORE_AUTH) == 0 && !command_is_about_channels(command) &&
           (command->class.rights & RIGHT_ADMIN) == 0;
}

static uint64_t bytes_with(const struct transaction *transaction, const struct call *call) {
    uint64_t bytes = transaction->queued.size;
    for (uint32_t i = 0; i < call->count; i++)
        bytes += call->words[i].size;
    return bytes;
}

/* Clients that wait for room while they hold some could wait for each other for ever, so they are
 * refused. A small transaction always fits, and so does one that is alone. */
static bool node_has_room(struct session *session, uint64_t bytes) {
    const struct budget *budget = node_budget(session->node);
    uint64_t of_others = budget->queued - session->counted_queued;
    return bytes <= BUDGET_CLIENT_BYTES || of_others == 0 ||
           of_others + bytes <= budget->queued_most;
}

static void put_too_large(const struct session *session, struct buffer *problem) {
    resp_open_error(problem, "REFUSED nothing was done: the transaction has more than ");
    text_append_u64(problem, SESSION_ARGUMENTS_MAX);
    text_append(problem, " words or ");
    text_append_u64(problem, session->limits.request_bytes_max);
    text_append(problem, " bytes");
    resp_close_error(problem);
}

static bool has_allowed_keys(const struct session *session, const struct call *call,
                             struct buffer *problem) {
    const struct transaction *transaction = session->transaction;
    const struct bytes *keys = &call->words[call->command->first_key];
    for (uint32_t i = 0, count = command_key_count(call); i < count; i++) {
        struct bytes key = keys[(size_t)i * call->command->key_step];
        struct bytes first =
            transaction->key_words > 0 ? buffer_bytes(&transaction->first_key) : keys[0];
        if (!command_guard_covers(session, key, problem))
            return false;
        if (!bytes_equal(key, first) &&
            !(key_allows_best_effort(session, first, ON_SEVERAL_KEYS, problem) &&
              key_allows_best_effort(session, key, ON_SEVERAL_KEYS, problem)))
            return false;
    }
    return true;
}

static bool has_allowed_condition(struct session *session, const struct call *call,
                                  struct buffer *problem) {
    const struct command *command = call->command;
    if (command_key_count(call) == 0)
        return true;
    struct key_plan plan = key_plan_of(call->words[command->first_key], node_wall(session->node));
    const struct keyspace_config *keyspace = node_weaker_keyspace_of(session->node, plan.key);
    if (keyspace->linearizable || keyspace_allows_best_effort(keyspace))
        return true;
    struct parsed_step parsed = {0};
    bool needs_key;
    plan.has_calls = command->ask == command_call;
    if (plan.has_calls)
        parsed.step = command_call_step(session, call, problem, &needs_key);
    if (plan.has_calls || (command->ask == command_step &&
                           command->parse(call_words(call), plan.now, &parsed, problem)))
        plan.is_conditional = update_step_is_conditional(&parsed.step);
    buffer_clear(problem);
    return key_plan_is_allowed(session, &plan, problem);
}

bool command_queue(struct session *session, const struct call *call, struct buffer *problem) {
    struct transaction *transaction = session->transaction;
    if (!may_be_queued(session, call)) {
        command_put_lack(session, call->command, "Command not allowed inside a transaction",
                         problem);
        return false;
    }
    if (transaction->is_aborted)
        return true;
    /* These cannot wait for EXEC: after an error there, phpredis waits for more replies. */
    if (!has_allowed_keys(session, call, problem) || !has_allowed_condition(session, call, problem))
        return false;
    uint64_t bytes = bytes_with(transaction, call);
    if (bytes > session->limits.request_bytes_max ||
        transaction->word_count + call->count > SESSION_ARGUMENTS_MAX) {
        put_too_large(session, problem);
        return false;
    }
    if (!node_has_room(session, bytes))
        return command_reject(problem, "BUSY nothing was done, ask again later: other "
                                       "transactions take all memory that this node has for them");
    struct footprint footprint;
    command_footprint(call, &footprint);
    transaction_queue(transaction, call, &footprint);
    if (call->command->answer == command_select) {
        transaction->selects = true;
        transaction->database = (uint8_t)command_selected(call);
    }
    return true;
}
