/* MULTI ... EXEC: refused as a whole.
 *
 *     MULTI        -ERR MULTI is not offered: ...
 *     SET a 1      -ERR nothing was done: ...         every command, until
 *     EXEC         -EXECABORT nothing was done: ...   or DISCARD: +OK
 *
 * Client libraries send all of it at once, without waiting for the answer to MULTI. If the commands
 * in between ran, a transaction would be reported as failed and be half done. So nothing runs
 * before the client has ended what it began; EXEC gives the error that libraries take for an
 * aborted transaction.
 */
#include "engine/node/client/command_internal.h"

#define ADVICE                                                                                     \
    "send a pipeline without MULTI (redis-py: pipeline(transaction=False), ioredis: pipeline())"

static bool is_one_of(struct bytes word, const char *first, const char *second) {
    return command_word_is(word, first) || command_word_is(word, second);
}

static void end(struct session *session, const struct call *call, struct buffer *reply) {
    bool executes = command_word_is(call->words[0], "EXEC");
    if (!session->refuses_until_exec)
        resp_put_error(reply, executes ? "ERR EXEC without MULTI" : "ERR DISCARD without MULTI");
    else if (executes)
        resp_put_error(reply, "EXECABORT nothing was done: Dunlin has no transactions; " ADVICE);
    else
        resp_put_status(reply, "OK");
    session->refuses_until_exec = false;
}

bool command_transaction_refuses(struct session *session, const struct call *call,
                                 struct buffer *reply) {
    struct bytes name = call->words[0];
    bool could_be_one = call->command != NULL && !command_is_offered(call->command);
    if (session->user == NULL || (!could_be_one && !session->refuses_until_exec))
        return false;
    if (is_one_of(name, "EXEC", "DISCARD")) {
        end(session, call, reply);
        return true;
    }
    if (command_word_is(name, "MULTI")) {
        session->refuses_until_exec = true;
        resp_put_error(reply, "ERR MULTI is not offered: Dunlin has no transactions, and nothing "
                              "is done until EXEC or DISCARD; " ADVICE);
        return true;
    }
    if (!session->refuses_until_exec || is_one_of(name, "QUIT", "RESET"))
        return false;
    resp_put_error(reply, "ERR nothing was done: MULTI was refused, and everything behind it is "
                          "until EXEC or DISCARD");
    return true;
}
