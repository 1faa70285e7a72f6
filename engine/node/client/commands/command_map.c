/* DMAP and DMAP PROPOSE map: for tools that change the cluster (engine/cluster/map/cluster_map.h).
 * DMAP JOINING name: from a node that waits to be let in (shape/auto_commit.h). */
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/shape/shape.h"

void command_map(struct session *session, const struct call *call) {
    bool reads = call->count == 1;
    if (reads || (call->count == 3 && command_word_is(call->words[1], "PROPOSE"))) {
        struct operation operation =
            session_operation(reads ? OPERATION_MAP : OPERATION_MAP_PROPOSE, (struct bytes){0});
        operation.value = reads ? (struct bytes){0} : call->words[2];
        const struct operation_asker asker = {session->user->name, buffer_bytes(&session->remote)};
        operation.asker = &asker;
        session_submit(session, call->sequence, 0, &operation);
        return;
    }
    struct buffer *out = session_open_reply(session, call->slot);
    if (call->count == 3 && command_word_is(call->words[1], "JOINING"))
        resp_put_integer(out, auto_commit_hear_joiner(session->node, call->words[2]));
    else
        command_put_unknown_subcommand(out, call);
    session_close_reply(session, call->slot);
}

void command_put_map(struct session *session, const struct call *call,
                     const struct operation_result *result, struct buffer *out) {
    (void)session, (void)call;
    if (result->key_count > 0)
        resp_put_bulk(out, result->keys[0]);
    else
        resp_put_status(out, "OK");
}
