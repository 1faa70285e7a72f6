/* DPROBE PEERS | DISK: how long messages and writes take, in nanoseconds. */
#include "engine/node/client/commands/command_internal.h"

void command_probe(struct session *session, const struct call *call) {
    bool peers = command_word_is(call->words[1], "PEERS");
    if (peers || command_word_is(call->words[1], "DISK")) {
        struct operation operation = session_operation(
            peers ? OPERATION_PROBE_PEERS : OPERATION_PROBE_DISK, (struct bytes){0});
        session_submit(session, call->sequence, 0, &operation);
        return;
    }
    command_put_unknown_subcommand(session_open_reply(session, call->slot), call);
    session_close_reply(session, call->slot);
}

/* Without those that gave no answer. */
void command_put_times(struct session *session, const struct call *call,
                       const struct operation_result *result, struct buffer *out) {
    (void)call;
    uint32_t answers = 0;
    for (uint32_t i = 0; i < result->time_count; i++)
        answers += result->times[i].is_answered;
    resp_put_map(out, session->protocol, answers);
    for (uint32_t i = 0; i < result->time_count; i++) {
        if (!result->times[i].is_answered)
            continue;
        resp_put_bulk(out, result->times[i].name);
        resp_put_integer(out, (int64_t)result->times[i].took.nanoseconds);
    }
}
