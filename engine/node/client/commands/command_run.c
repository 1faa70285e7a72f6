#include "engine/node/client/commands/command_internal.h"

#include "engine/base/hash.h"
#include "engine/node/client/commands/key_walk.h"
#include "engine/node/client/failover/master_share.h"
#include "engine/node/client/failover/slots.h"

/* --- before a command runs -------------------------------------------------------------------- */

void command_put_refusal(struct buffer *out, const struct session *session,
                         enum resp_refusal refusal) {
    switch (refusal) {
    case RESP_NOT_REFUSED:
        break;
    case RESP_TOO_MANY_ARGUMENTS:
        resp_open_error(out, "REFUSED nothing was done: the request has more than ");
        text_append_u64(out, SESSION_ARGUMENTS_MAX);
        text_append(out, " words");
        resp_close_error(out);
        return;
    case RESP_REQUEST_TOO_LARGE:
        command_put_too_large(out, "request", session->limits.request_bytes_max);
        return;
    case RESP_KEY_TOO_LARGE:
        command_put_too_large(out, "key", session->config->key_bytes_max);
        return;
    case RESP_VALUE_TOO_LARGE:
        command_put_too_large(out, "value", session->config->value_bytes_max);
        return;
    case RESP_NO_MEMORY:
        resp_put_error(out, "BUSY nothing was done, ask again later: other requests hold the "
                            "memory that this one needs (limits.memory)");
        return;
    case RESP_NOT_ALLOWED_YET:
        resp_put_error(out, "NOAUTH Authentication required.");
        return;
    }
    CHECK_UNREACHABLE("a refusal has its sentence");
}

/* Small ones got past the parser, which asks only about what is large. */
static bool has_large_value(const struct session *session, const struct call *call) {
    const struct command *command = call->command;
    uint32_t values = command->first_value == 0 ? 0 : command_key_count(call);
    for (uint32_t i = 0; i < values; i++) {
        uint32_t word = command->first_value + i * command->key_step;
        if (word < call->count && call->words[word].size > session->config->value_bytes_max)
            return true;
    }
    return false;
}

/* DLOCAL is about this very node. */
static bool is_redirected(struct session *session, const struct call *call, struct buffer *out) {
    const struct command *command = call->command;
    if (command->first_key == 0 || command->place == PLACE_OF_DLOCAL ||
        command_key_count(call) == 0)
        return false;
    struct bytes key = call->words[command->first_key];
    master_share_note_key(session, key);
    return slots_redirect(session, key, (command->flags & COMMAND_WRITES) != 0, out);
}

static bool may_speak(struct session *session, const struct call *call, struct buffer *problem) {
    if (session->user != NULL)
        return command_has_place(session, call, problem);
    if (call->command != NULL && (call->command->flags & COMMAND_BEFORE_AUTH) != 0)
        return true;
    command_put_refusal(problem, session, RESP_NOT_ALLOWED_YET);
    return false;
}

bool command_may_run(struct session *session, struct call *call, struct buffer *keys,
                     struct buffer *problem) {
    const struct command *command = call->command;
    if (!session->is_established && !may_speak(session, call, problem))
        return false;
    if (command == NULL || !command_is_offered(command))
        command_put_not_offered(session, call, problem);
    else if (!command_arity_allows(command->arity, call->count))
        command_put_arity_error(problem, call);
    else if (session_only_listens(session))
        return command_suits_subscriber(call, problem);
    else if (command_is_about_channels(command) && command_wants_other_channels(session, call))
        command_put_no_channels(session, command, problem);
    else if (!command_take_keys(session, call, keys))
        command_put_refusal(problem, session, RESP_KEY_TOO_LARGE);
    else if (has_large_value(session, call))
        command_put_refusal(problem, session, RESP_VALUE_TOO_LARGE);
    else
        return command_is_permitted(session, call, problem) &&
               command_does_as_meant(session, call, problem) &&
               !is_redirected(session, call, problem);
    return false;
}

/* "POST / HTTP/1.1", "Host: ...": none of these is a command that could run. */
bool command_is_http(const struct call *call) {
    return command_word_is(call->words[0], "POST") || command_word_is(call->words[0], "Host:") ||
           (call->count == 3 && bytes_start_with(call->words[2], bytes_of_text("HTTP/")));
}

void command_footprint(const struct call *call, struct footprint *footprint) {
    const struct command *command = call->command;
    if (call->transaction != NULL) {
        *footprint = call->transaction->footprint;
        return;
    }
    uint32_t keys = command_key_count(call);
    /* A read behind a WATCH must not see an earlier state than that. */
    footprint->writes = (command->flags & COMMAND_WRITES) != 0 || command->ask == command_watch;
    footprint->every_key =
        command_walks_keys(command) || command->ask == command_info || keys > REPLY_KEYS_MAX;
    footprint->count = footprint->every_key ? 0 : keys;
    for (uint32_t i = 0; i < footprint->count; i++)
        footprint->hashes[i] = hash64(call->words[command->first_key + i * command->key_step]);
}

/* What it will write, and what small answers may come. */
static uint64_t room_of(const struct session *session, const struct call *call) {
    /* An operator needs INFO most when the node has no room. */
    if (call->command->ask == command_info)
        return command_info_walks(session, call) ? KEY_WALK_ROOM : 0;
    if (call->command->answer != NULL)
        return 0;
    if (call->transaction != NULL)
        return transaction_room(call->transaction);
    if (command_walks_keys(call->command))
        return KEY_WALK_ROOM;
    if ((call->command->flags & COMMAND_WRITES) != 0) {
        uint64_t bytes = 0;
        for (uint32_t i = 1; i < call->count; i++)
            bytes += call->words[i].size;
        return bytes < OPERATION_ROOM_SMALL ? OPERATION_ROOM_SMALL : bytes;
    }
    uint32_t keys = command_key_count(call);
    if (keys <= GATHER_UNDER_WAY_MAX)
        return (uint64_t)OPERATION_ROOM_SMALL * (keys == 0 ? 1 : keys);
    uint64_t bytes = (uint64_t)OPERATION_ROOM_SMALL * GATHER_UNDER_WAY_MAX;
    for (uint32_t i = 1; i < call->count; i++)
        bytes += sizeof(struct gather_part) + call->words[i].size;
    return bytes;
}

static enum budget_room_kind kind_of(const struct call *call, uint64_t bytes) {
    bool writes = (call->command->flags & COMMAND_WRITES) != 0;
    if (call->transaction != NULL)
        return call->transaction->queued.size > OPERATION_ROOM_SMALL ? BUDGET_WRITES : BUDGET_SMALL;
    return writes && bytes > OPERATION_ROOM_SMALL ? BUDGET_WRITES : BUDGET_SMALL;
}

struct reply_claim command_claim(const struct session *session, const struct call *call) {
    uint64_t bytes = room_of(session, call);
    return (struct reply_claim){.kind = kind_of(call, bytes), .bytes = bytes};
}

/* --- running ---------------------------------------------------------------------------------- */

void command_run(struct session *session, const struct call *call) {
    command_log_administration(session, call);
    if (call->command->answer == NULL) {
        call->command->ask(session, call);
        return;
    }
    call->command->answer(session, call, session_open_reply(session, call->slot));
    session_close_reply(session, call->slot);
}

/* The only operation of a command has ended, and so has the command. */
static void reply(struct session *session, const struct call *call,
                  const struct operation_result *result) {
    bool reads = (call->command->flags & COMMAND_READS) != 0;
    bool writes = (call->command->flags & COMMAND_WRITES) != 0;
    struct buffer *out = session_open_reply(session, call->slot);
    if (result->status == OPERATION_OK)
        call->command->put(session, call, result, out);
    else if (result->status == OPERATION_IN_DOUBT && call->command->ask == command_flush)
        command_put_partial_flush(out, result);
    else if (reads || writes)
        command_put_failure(out, result->status, result->reason, writes);
    else
        command_put_checkpoint_failure(out, result);
    if (writes)
        command_note_write(session,
                           result->status == OPERATION_OK ? (uint8_t)call->slot->detail : 1);
    session_close_reply(session, call->slot);
}

static void count_lookup(struct session *session, const struct command *command,
                         const struct operation_result *result) {
    if ((command->flags & (COMMAND_READS | COMMAND_WRITES)) != COMMAND_READS ||
        command->first_key == 0 || result->status != OPERATION_OK || result->answers.size > 0)
        return;
    bool exists = result->object == NULL ? result->existed
                                         : object_exists(result->object, node_wall(session->node));
    session->stats->hits += exists;
    session->stats->misses += !exists;
}

void command_complete(struct session *session, uint64_t sequence, uint32_t index,
                      const struct operation_result *result) {
    struct reply_slot *slot = reply_queue_slot(&session->queue, sequence);
    struct call call = {
        .command = slot->command, .slot = slot, .sequence = sequence, .ended = index};
    CHECK(!slot->is_done);
    count_lookup(session, slot->command, result);
    if (key_walk_is_for(session, sequence))
        key_walk_take(session, &call, result);
    else if (slot->command->ask == command_gather)
        command_gather_take(session, &call, result);
    else if (slot->transaction != NULL)
        command_exec_take(session, &call, result);
    else
        reply(session, &call, result);
}
