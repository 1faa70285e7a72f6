/* Runs a command that makes its reply where the key's state is (a CALLS row of commands.h), outside
 * a transaction: on the key's owner if it may write, and else here, after a read. */
#include "engine/node/client/commands/command_internal.h"
#include "engine/redis/script_source.h"

bool key_goes_by_owner_clock(const struct session *session, struct bytes key) {
    return node_weaker_keyspace_of(session->node, key)->linearizable;
}

static uint8_t allowed_to(const struct session *session, const struct call *call) {
    uint32_t rights = session->user->rights;
    bool has_key = command_key_count(call) > 0;
    struct bytes key = has_key ? call->words[call->command->first_key] : (struct bytes){0};
    return (uint8_t)(((rights & RIGHT_READ) != 0 ? CALL_MAY_READ : 0) |
                     ((rights & RIGHT_WRITE) != 0 ? CALL_MAY_WRITE : 0) |
                     (has_key && session_has_ballots(session, key) ? CALL_HAS_COLLECTIONS : 0) |
                     (has_key && key_goes_by_owner_clock(session, key) ? CALL_BY_OWN_CLOCK : 0) |
                     (session->protocol == RESP_3 ? CALL_IN_RESP3 : 0));
}

struct update_step command_call_step(struct session *session, const struct call *call,
                                     struct buffer *encoded, bool *needs_key) {
    uint8_t allowed = allowed_to(session, call);
    bool writes = (call->command->flags & COMMAND_WRITES) != 0;
    uint32_t sharers = call->transaction != NULL ? call->transaction->keys_with_calls : 1;
    struct found_script script = {0};
    *needs_key = true;
    if ((call->command->flags & COMMAND_SCRIPT) != 0) {
        script = command_find_script(session, call);
        *needs_key = script.is_known && command_key_count(call) > 0;
    }
    struct bytes first[] = {bytes_of_text(writes ? "EVAL" : "EVAL_RO"), script.text};
    struct words replaced = {first, script.is_known ? SCRIPT_COUNT_WORD : 0};
    key_runner_encode_call(allowed, sharers, replaced, encoded);
    for (uint32_t i = replaced.count; i < call->count; i++)
        buffer_put_bytes(encoded, command_sent_word(call, i));
    writes = writes && *needs_key && !script.only_reads && (allowed & CALL_MAY_WRITE) != 0;
    return (struct update_step){.verb = STEP_CALL,
                                .flags = STEP_SHOWS_VALUE | (writes ? STEP_MAY_WRITE : 0),
                                .value = buffer_bytes(encoded)};
}

void command_put_left_out(struct buffer *out) {
    resp_put_error(out, "ERR the command was carried out, but the replies together are more than "
                        "this node keeps for a client: send smaller transactions");
}

void command_put_answer(struct session *session, struct reply_slot *slot, struct bytes answer,
                        struct buffer *out) {
    struct call_notes notes;
    struct bytes reply = key_runner_read_answer(answer, &notes);
    slot->is_scripts_error = notes.is_scripts_error;
    const struct command *table = slot->command - slot->command->place;
    if (notes.lacked != 0)
        command_note_lack_in_script(
            session, notes.lacked <= COMMAND_PLACES ? &table[notes.lacked - 1] : NULL);
    if (reply.size == 0)
        command_put_left_out(out);
    buffer_append(out, reply);
}

static void put_first(struct session *session, struct reply_slot *slot, struct bytes answers,
                      struct buffer *out) {
    struct reader reader = key_runner_answers(answers);
    command_put_answer(session, slot, reader_bytes(&reader), out);
}

static void answer_here(struct session *session, struct reply_slot *slot, struct bytes update,
                        struct key_state state, struct buffer *out) {
    struct buffer answers = {0};
    key_plan_answer(session, update, state,
                    slot->transaction != NULL ? &slot->transaction->steps : NULL, &answers);
    put_first(session, slot, buffer_bytes(&answers), out);
    buffer_deinit(&answers);
}

/* The plan's key is empty if the call needs none. */
static struct key_plan plan_of(struct session *session, const struct call *call, bool *needs_key) {
    struct buffer encoded = {0};
    struct update_step step = command_call_step(session, call, &encoded, needs_key);
    struct key_plan plan =
        key_plan_of(*needs_key ? call->words[call->command->first_key] : (struct bytes){0},
                    node_wall(session->node));
    plan.has_calls = true;
    key_plan_add(&plan, &step);
    buffer_deinit(&encoded);
    return plan;
}

void command_put_keyless_call(struct session *session, const struct call *call,
                              struct buffer *out) {
    bool needs_key;
    struct key_plan plan = plan_of(session, call, &needs_key);
    CHECK(!needs_key);
    answer_here(session, call->slot, buffer_bytes(&plan.update), (struct key_state){0}, out);
    key_plan_deinit(&plan);
}

void command_call(struct session *session, const struct call *call) {
    struct reply_slot *slot = call->slot;
    bool needs_key;
    struct key_plan plan = plan_of(session, call, &needs_key);
    if (!needs_key) {
        answer_here(session, call->slot, buffer_bytes(&plan.update), (struct key_state){0},
                    session_open_reply(session, slot));
        session_close_reply(session, slot);
    } else {
        if (!plan.writes)
            buffer_append(&slot->key, buffer_bytes(&plan.update));
        if (node_keyspace_of(session->node, plan.key)->siblings == KEYSPACE_ERROR)
            slot->detail = SIBLINGS_ARE_ERRORS;
        buffer_clear(&session->scratch);
        command_submit_plan(session, call, &plan);
    }
    key_plan_deinit(&plan);
}

void command_put_call(struct session *session, const struct call *call,
                      const struct operation_result *result, struct buffer *out) {
    const struct reply_slot *slot = call->slot;
    bool siblings_are_errors = (slot->detail & SIBLINGS_ARE_ERRORS) != 0;
    if (slot->key.size == 0)
        put_first(session, call->slot, result->answers, out);
    else
        answer_here(session, call->slot, buffer_bytes(&slot->key),
                    key_plan_state(session, result, siblings_are_errors), out);
}
