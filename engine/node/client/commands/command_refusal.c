/* Errors for what Dunlin lacks, and what must not follow them.
 *
 * Many clients carry on after an error as if they had got their wish. So a session remembers it,
 * and refuses the commands with keys that would otherwise do something else than was meant:
 *
 *     refused          what the client would do next                    until
 *     SELECT 1         flush database 0 in its place                    a SELECT succeeds
 *     AUTH cache ...   flush with the rights of the open user default   a login succeeds
 *     WATCH            run its transaction without the condition        UNWATCH, EXEC or DISCARD
 *
 * RESET ends all three.
 */
#include "engine/node/client/commands/command_internal.h"
#include "engine/redis/key_call.h"

enum { SHOWN_NAME_BYTES = 128, LOGGED_EVERY_SECONDS = 600 };

/* --- what Dunlin lacks ------------------------------------------------------------------------ */

/* An unknown name may be a password in the wrong place, so the log does not show it. */
static void count_and_log(const struct session *session, const struct command *command,
                          const char *why) {
    struct lack_stat *stat = command_stats_lack(session->stats, command);
    struct instant now = node_now(session->node);
    stat->count++;
    if (!instant_reached(now, stat->quiet_until))
        return;
    stat->quiet_until = instant_after(now, duration_of_seconds(LOGGED_EVERY_SECONDS));
    node_log_lack(session->node, &(struct lack){.user = session->user->name,
                                                .remote = buffer_bytes(&session->remote),
                                                .command = command ? command->name : "a command",
                                                .why = why,
                                                .count = stat->count});
}

void command_note_lack_in_script(const struct session *session, const struct command *command) {
    count_and_log(session, command, "a script has called it, where it is not offered");
}

/* phpredis returns false for -ERR, which looks like a missing key, and raises most other codes. */
static void open_error(struct buffer *out) {
    resp_open_error(out, "UNSUPPORTED ");
}

void command_put_lack(const struct session *session, const struct command *command,
                      const char *sentence, struct buffer *out) {
    count_and_log(session, command, sentence);
    open_error(out);
    text_append(out, sentence);
    resp_close_error(out);
}

static void append_unknown(struct buffer *out, const struct call *call) {
    text_append(out, "unknown command '");
    resp_append_clean(out, call->words[0], SHOWN_NAME_BYTES);
    text_append(out, "', with args beginning with: ");
    size_t until = out->size + SHOWN_NAME_BYTES;
    for (uint32_t i = 1; i < call->count && out->size < until; i++) {
        text_append(out, "'");
        resp_append_clean(out, call->words[i], until - out->size);
        text_append(out, "' ");
    }
}

void command_put_not_offered(const struct session *session, const struct call *call,
                             struct buffer *out) {
    const struct command *command = call->command;
    count_and_log(session, command, command != NULL ? command->summary : "its name is unknown");
    open_error(out);
    if (command == NULL) {
        append_unknown(out, call);
    } else {
        text_append(out, command->name);
        text_append(out, " is not offered: ");
        text_append(out, command->summary);
    }
    resp_close_error(out);
}

/* --- after a refusal -------------------------------------------------------------------------- */

void command_note_rejection(struct session *session, const struct call *call) {
    if (call->command == NULL)
        return;
    session->refused.database |=
        call->command->answer == command_select && command_selected(call) != session->database;
    /* Within a transaction, the rejection aborts that one. */
    session->refused.watch |=
        session->transaction == NULL && command_word_is(call->words[0], "WATCH");
}

/* Null, or the error. Its code is never ERR, which a client might hide once more. */
static const char *why_no_keys(const struct session *session) {
    const struct transaction *transaction = session->transaction;
    if (session->refused.database && (transaction == NULL || !transaction->selects))
        return "REFUSED nothing was done: this connection's SELECT was refused. The settings "
               "`databases` of the node and of the user say which it may select";
    if (session->refused.user)
        return "REFUSED nothing was done: this connection's login has failed. Add the user to the "
               "node's `users`, or configure none in the client";
    if (transaction != NULL && transaction->follows_watch)
        return "REFUSED nothing was done: this transaction follows a WATCH, which was refused";
    return NULL;
}

/* Null, or the rest of the sentence after the command's name. */
static const char *why_not_here(const struct session *session, const struct call *call) {
    uint16_t flags = call->command->flags;
    if ((flags & COMMAND_SCRIPT) != 0 && !session->config->runs_scripts)
        return " is not offered: Dunlin runs no scripts while the setting `scripts` is off. Put "
               "`scripts: true` into the file of every node";
    /* A last key without its value is an error of its own. */
    if ((flags & COMMAND_ONE_KEY) != 0 && command_key_count(call) > 1 &&
        command_gather_is_whole(call))
        return " is not offered for several keys: " SEVERAL_KEYS;
    if ((flags & COMMAND_COLLECTION) != 0 &&
        !session_has_ballots(session, call->words[call->command->first_key]))
        return " is not offered: " CALL_NEEDS_CONSENSUS;
    return NULL;
}

static bool is_offered_here(const struct session *session, const struct call *call,
                            struct buffer *problem) {
    if ((call->command->flags & COMMAND_SCRIPT) != 0 && session->config->omits_scripts &&
        node_cluster_version(session->node) == 0) {
        command_put_upgrade(session, PROTOCOL_DEFAULTS, problem);
        return false;
    }
    const char *why = why_not_here(session, call);
    if (why == NULL)
        return true;
    struct buffer sentence = {0};
    text_append(&sentence, call->command->name);
    text_append(&sentence, why);
    buffer_put_u8(&sentence, 0);
    command_put_lack(session, call->command, (const char *)sentence.data, problem);
    buffer_deinit(&sentence);
    return false;
}

bool command_does_as_meant(const struct session *session, const struct call *call,
                           struct buffer *problem) {
    if (call->command->answer == command_select)
        return command_may_select(session, call, problem);
    if (call->command->ask == command_watch && !command_may_watch(session, call, problem))
        return false;
    bool touches_keys =
        (call->command->class.rights & (RIGHT_READ | RIGHT_WRITE | RIGHT_SCRIPTING)) != 0;
    const char *error = touches_keys ? why_no_keys(session) : NULL;
    if (error != NULL)
        return command_reject(problem, error);
    return (call->command->flags & (COMMAND_SCRIPT | COMMAND_ONE_KEY | COMMAND_COLLECTION)) == 0 ||
           is_offered_here(session, call, problem);
}

/* The reply to a queued command is made when EXEC has ended. By then, later requests may have been
 * refused, and it must not make the session forget that. */
static bool was_queued(const struct call *call) {
    return call->slot->transaction != NULL;
}

void command_unwatch(struct session *session, const struct call *call, struct buffer *out) {
    if (!was_queued(call)) {
        session->refused.watch = false;
        command_end_watch(session);
    }
    resp_put_status(out, "OK");
}
