/* Runs a command that is one step on one key (a STEPS row of commands.h), outside a transaction. */
#include "engine/node/client/commands/command_internal.h"

bool key_allows_best_effort(const struct session *session, struct bytes key, const char *what,
                            struct buffer *problem) {
    const struct keyspace_config *keyspace = node_weaker_keyspace_of(session->node, key);
    if (keyspace_allows_best_effort(keyspace))
        return true;
    resp_open_error(problem, "REFUSED nothing was done: ");
    text_append(problem, what);
    text_append(problem, " is only best effort, which the keyspace '");
    resp_append_clean(problem, keyspace->name, SESSION_NAME_MAX);
    text_append(problem, "' refuses; its setting `atomicity: best_effort` allows it");
    resp_close_error(problem);
    return false;
}

bool key_plan_is_allowed(struct session *session, const struct key_plan *plan,
                         struct buffer *problem) {
    /* Conditions are exact only once the keyspace has become linearizable on all nodes. */
    if (!plan->is_conditional || node_weaker_keyspace_of(session->node, plan->key)->linearizable)
        return true;
    return key_allows_best_effort(
        session, plan->key,
        plan->has_calls ? "beside plain writes, a script or a change of a part of a value"
                        : "beside plain writes, a conditional write",
        problem);
}

static void refuse(struct session *session, struct reply_slot *slot, const struct buffer *problem) {
    buffer_append(session_open_reply(session, slot), buffer_bytes(problem));
    session_close_reply(session, slot);
}

void command_submit_plan(struct session *session, const struct call *call,
                         const struct key_plan *plan) {
    call->slot->detail |= command_copies_of_write(session, plan->key);
    if (key_plan_is_allowed(session, plan, &session->scratch))
        key_plan_submit(session, plan, call->sequence, 0);
    else
        refuse(session, call->slot, &session->scratch);
}

static void write_step(struct session *session, const struct call *call) {
    struct reply_slot *slot = call->slot;
    if (command_reads_clock(call->command->parse, call->command->show, &slot->parsed) &&
        key_goes_by_owner_clock(session, call->words[1])) {
        command_call(session, call);
        return;
    }
    struct key_plan plan = key_plan_of(call->words[1], slot->now);
    key_plan_add(&plan, &slot->parsed.step);
    /* The request's bytes are gone when the reply is made, and no reply shows the new value. */
    slot->parsed.step.value = (struct bytes){0};
    buffer_append(&slot->key, slot->parsed.step.expected);
    slot->parsed.step.expected = buffer_bytes(&slot->key);
    command_submit_plan(session, call, &plan);
    key_plan_deinit(&plan);
}

void command_step(struct session *session, const struct call *call) {
    struct reply_slot *slot = call->slot;
    slot->now = node_wall(session->node);
    buffer_clear(&session->scratch);
    if (!call->command->parse(call_words(call), slot->now, &slot->parsed, &session->scratch)) {
        refuse(session, slot, &session->scratch);
    } else if (slot->parsed.step.verb != STEP_READ) {
        write_step(session, call);
    } else {
        if (node_keyspace_of(session->node, call->words[1])->siblings == KEYSPACE_ERROR)
            slot->detail = SIBLINGS_ARE_ERRORS;
        struct operation get = session_operation(OPERATION_GET, call->words[1]);
        get.need = !update_step_needs_value(&slot->parsed.step) ? NEEDS_STATE
                   : call->command->show == command_show_length ? NEEDS_LENGTH
                                                                : NEEDS_VALUE;
        session_submit(session, call->sequence, 0, &get);
    }
}

void command_put_step(struct session *session, const struct call *call,
                      const struct operation_result *result, struct buffer *out) {
    if (result->answers.size > 0) {
        command_put_call(session, call, result, out);
        return;
    }
    const struct reply_slot *slot = call->slot;
    bool siblings_are_errors = (slot->detail & SIBLINGS_ARE_ERRORS) != 0;
    struct update_run run = {.state = key_plan_state(session, result, siblings_are_errors)};
    /* A read tells the time that is left when it is answered. */
    struct wall_time now =
        slot->parsed.step.verb == STEP_READ ? node_wall(session->node) : slot->now;
    command_show_step(call->command->show, &run, &slot->parsed, now, session->protocol, out);
}
