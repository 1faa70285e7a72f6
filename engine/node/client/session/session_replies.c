/* A session's replies: they leave in the order of their commands, as far as they are known. */
#include "engine/node/client/session/session.h"

static struct buffer *link_output(struct session *session) {
    return session->phase == SESSION_CLOSED ? NULL : node_output(session->node, session->link);
}

struct buffer *session_open_reply(struct session *session, struct reply_slot *slot) {
    CHECK(session->direct == NULL);
    if (slot != reply_queue_head(&session->queue) || slot->is_silent)
        return &slot->reply;
    struct buffer *output = link_output(session);
    if (output == NULL)
        return &slot->reply;
    session->direct = output;
    session->direct_before = output->size;
    return output;
}

void session_flush(struct session *session) {
    struct reply_slot *slot;
    while ((slot = reply_queue_head(&session->queue)) != NULL && slot->is_done) {
        session->output_stored -= slot->reply.size;
        struct buffer *output =
            slot->is_silent || slot->reply.size == 0 ? NULL : link_output(session);
        if (output != NULL) {
            buffer_append(output, buffer_bytes(&slot->reply));
            session->output_unsent += slot->reply.size;
        }
        command_stats_answered(session, slot);
        reply_queue_pop(&session->queue);
    }
    if (session->last_error.size > 0 && slot == NULL && link_output(session) != NULL) {
        buffer_append(link_output(session), buffer_bytes(&session->last_error));
        session->output_unsent += session->last_error.size;
        buffer_deinit(&session->last_error);
    }
    /* What is owed stays counted until it has left. */
    if (session->phase == SESSION_CLOSING && slot == NULL &&
        session->output_unsent <= BUDGET_SEND_TOLD) {
        session->phase = SESSION_CLOSED;
        node_close_link(session->node, session->link, session->close_reason);
    }
}

void session_close_reply(struct session *session, struct reply_slot *slot) {
    const struct buffer *written = session->direct != NULL ? session->direct : &slot->reply;
    size_t from = session->direct != NULL ? session->direct_before : 0;
    if (written->size > from && written->data[from] == '-')
        command_stats_count_error(session->stats, slot,
                                  bytes_of(written->data + from, written->size - from));
    if (session->direct != NULL)
        session->output_unsent += written->size - from;
    session->direct = NULL;
    session->answered_at = node_now(session->node);
    session->output_stored += slot->reply.size;
    session_give_room(session, &slot->claim);
    if (slot->chain.next != 0)
        *LIST_ADD(&session->ready_writes) = slot->chain.next;
    reply_queue_done(&session->queue, slot);
    if (slot == reply_queue_head(&session->queue))
        session_flush(session);
}

void session_reply_error(struct session *session, struct reply_slot *slot, const char *sentence) {
    resp_put_error(session_open_reply(session, slot), sentence);
    session_close_reply(session, slot);
}

void session_push(struct session *session, struct bytes messages) {
    CHECK(session->direct == NULL);
    if (messages.size == 0 || session->phase != SESSION_OPEN || link_output(session) == NULL)
        return;
    buffer_append(link_output(session), messages);
    session->output_unsent += messages.size;
    if (session_exceeds_share(session))
        session_drop(session, CLOSE_UNREAD_REPLIES);
    session_count(session);
    session_set_timer(session);
}

void session_close_soon(struct session *session, enum close_reason reason) {
    if (session->close_reason == CLOSE_NO_REASON)
        session->close_reason = reason;
    if (session->phase == SESSION_OPEN)
        session->phase = SESSION_CLOSING;
}
