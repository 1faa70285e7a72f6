/* WATCH of one linearizable key, and the transaction that follows it.
 *
 *     WATCH k                  a read, whose revision the session keeps (revision.h)
 *     MULTI; SET k v; EXEC     one update: [GUARD revision] [SET v]
 *
 * So no node remembers who watches what, and the check is one step with the transaction. */
#include "engine/node/client/commands/command_internal.h"
#include "engine/redis/key_call.h"

bool command_may_watch(const struct session *session, const struct call *call,
                       struct buffer *problem) {
    const struct watch *watch = &session->watch;
    struct bytes key = watch->is_set ? buffer_bytes(&watch->key) : call->words[1];
    const char *lack = NULL;
    for (uint32_t i = 1; i < call->count && lack == NULL; i++) {
        if (!node_weaker_keyspace_of(session->node, call->words[i])->linearizable)
            lack = "WATCH is not offered: the key's keyspace lacks "
                   "`linearizable: true`. " CALL_CONSENSUS_CURE
                   ". Or use DGET, and then DSET with its context";
        else if (!bytes_equal(call->words[i], key))
            lack = "WATCH is not offered for several keys: " SEVERAL_KEYS;
    }
    if (lack != NULL)
        command_put_lack(session, call->command, lack, problem);
    return lack == NULL;
}

/* A second WATCH of the key changes nothing, but the first may have failed. Until the read has
 * ended well the revision is 0, with which no transaction runs. */
void command_watch(struct session *session, const struct call *call) {
    struct watch *watch = &session->watch;
    if (watch->is_set && watch->revision.value != 0) {
        resp_put_status(session_open_reply(session, call->slot), "OK");
        session_close_reply(session, call->slot);
        return;
    }
    buffer_clear(&watch->key);
    buffer_append(&watch->key, call->words[1]);
    watch->is_set = true;
    watch->sequence = call->sequence;
    struct operation get = session_operation(OPERATION_GET, call->words[1]);
    get.need = NEEDS_STATE;
    session_submit(session, call->sequence, 0, &get);
}

void command_put_watched(struct session *session, const struct call *call,
                         const struct operation_result *result, struct buffer *out) {
    if (session->watch.is_set && session->watch.sequence == call->sequence)
        session->watch.revision = result->revision;
    resp_put_status(out, "OK");
}

void command_end_watch(struct session *session) {
    buffer_deinit(&session->watch.key);
    session->watch = (struct watch){0};
}

/* --- the transaction -------------------------------------------------------------------------- */

void command_guard(struct session *session, struct transaction *transaction) {
    struct watch *watch = &session->watch;
    if (!watch->is_set)
        return;
    transaction->watch = *watch;
    *watch = (struct watch){0};
    transaction->key_words++;
    struct transaction_key *key =
        transaction_key(transaction, buffer_bytes(&transaction->watch.key));
    key_plan_add(&key->plan, &(struct update_step){.verb = STEP_GUARD,
                                                   .revision = transaction->watch.revision});
}

bool command_guard_covers(const struct session *session, struct bytes key, struct buffer *problem) {
    return !session->watch.is_set || bytes_equal(key, buffer_bytes(&session->watch.key)) ||
           command_reject(problem, "REFUSED nothing was done: after WATCH, a transaction may have "
                                   "only the watched key, because " SEVERAL_KEYS);
}

/* Clients take an array for a transaction that has run, whatever errors it holds. */
bool command_put_guard_failure(const struct session *session, struct transaction *transaction,
                               struct bytes error, struct buffer *out) {
    struct transaction_key *key = &transaction->keys[0];
    struct update_step guard = {.verb = STEP_GUARD, .revision = transaction->watch.revision};
    if (key->status != OPERATION_OK)
        buffer_append(out, error);
    else if (!transaction_key_advance(key))
        command_put_failure(out, OPERATION_IN_DOUBT, "the replica's answer cannot be read", true);
    else if (update_run_step(&key->run, &guard, transaction->now) != STEP_DONE)
        resp_put_null_array(out, session->protocol);
    else
        return false;
    return true;
}
