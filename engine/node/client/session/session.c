#include "engine/node/client/session/session.h"

void session_drop(struct session *session, enum close_reason reason) {
    session_close_soon(session, reason);
    session->phase = SESSION_CLOSED;
    node_drop_link(session->node, session->link, session->close_reason);
}

struct operation session_operation(enum operation_kind kind, struct bytes key) {
    return (struct operation){
        .kind = kind,
        .key = key,
        .r = QUORUM_DEFAULT,
        .w = QUORUM_DEFAULT,
        .dw = QUORUM_DEFAULT,
        .pr = QUORUM_DEFAULT,
        .pw = QUORUM_DEFAULT,
        .room = OPERATION_ROOM_SMALL,
    };
}

bool session_has_ballots(const struct session *session, struct bytes key) {
    return cluster_has_ballots(session->node) ||
           node_weaker_keyspace_of(session->node, key)->linearizable;
}

void session_submit(struct session *session, uint64_t sequence, uint32_t index,
                    struct operation *operation) {
    operation->link = session->link;
    operation->heard = session->heard;
    operation->from_session = true;
    const struct reply_slot *slot = reply_queue_slot(&session->queue, sequence);
    operation->turned_away = slot->turned_away;
    operation->tag = sequence << SESSION_TAG_BITS | index;
    if (slot->chain.behind != 0 && slot->turned_away.kind == BUSY_NOT)
        write_chain_hold(session, sequence, operation);
    else
        node_submit(session->node, operation);
}
