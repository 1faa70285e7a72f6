/* The deadlines of a session: for memory that it waits for, and for replies that its client is to
 * take.
 *
 *     in line for memory --three quarters of request_timeout--> its commands are answered BUSY
 *     behind: over 64 KiB are unread --none taken for a quarter of request_timeout--> stalled
 *
 * A stalled client may be blocked in writing a long pipeline, so its input is read ahead. It is
 * also the first to be closed when memory is short, and so before others have waited in vain.
 */
#include "engine/node/client/session/session.h"

static struct duration stall_time(const struct session *session) {
    return (struct duration){session->config->request_timeout.nanoseconds / 4};
}

/* --- lines for memory ------------------------------------------------------------------------- */

/* Room for input may be held by clients that have stopped sending. They are closed first. */
static void begin_wait(struct session *session, enum budget_room_kind kind) {
    struct duration patience = {session->config->request_timeout.nanoseconds -
                                stall_time(session).nanoseconds};
    if (kind == BUDGET_INPUT)
        patience.nanoseconds += duration_of_seconds(SESSION_PAUSE_SECONDS + 1).nanoseconds;
    session->waits.line_ends[kind] = instant_after(node_now(session->node), patience);
}

void session_join_line(struct session *session, enum budget_room_kind kind, uint64_t bytes) {
    CHECK(!session_is_in_line(session, kind));
    budget_wait(node_budget(session->node), kind, session->link, bytes);
    session->waits.lines |= 1U << kind;
    begin_wait(session, kind);
}

void session_leave_line(struct session *session, enum budget_room_kind kind) {
    session->waits.lines &= ~(1U << kind);
}

/* No other node could do better for the writes of a cluster of one member. */
static bool outwaits_store(const struct session *session, enum budget_room_kind kind) {
    if (kind == BUDGET_LARGE || !node_outwaits_store(session->node))
        return false;
    return kind == BUDGET_INPUT ? node_budget(session->node)->rooms[BUDGET_WRITES].taken > 0
                                : session->waits.is_to_write;
}

bool session_wait_expires(struct session *session, enum budget_room_kind kind) {
    if (!session_is_in_line(session, kind) ||
        instant_before(node_now(session->node), session->waits.line_ends[kind]))
        return false;
    if (outwaits_store(session, kind)) {
        begin_wait(session, kind);
        return false;
    }
    budget_leave_line(node_budget(session->node), kind, session->link);
    session->waits.were_in_vain = true;
    return true;
}

/* --- the client's pace ------------------------------------------------------------------------ */

void session_watch_reader(struct session *session) {
    struct session_reader *reader = &session->reader;
    bool was_behind = reader->is_behind;
    reader->is_behind = session->output_unsent > BUDGET_SEND_TOLD;
    if (!was_behind || !reader->is_behind)
        session->owes_since = reader->behind_since = node_now(session->node);
}

static struct instant stall_begins(const struct session *session) {
    return session->reader.is_behind && !session->reader.is_stalled
               ? instant_after(session->owes_since, stall_time(session))
               : INSTANT_NEVER;
}

/* A timer that is very late shows that the node has stood still, and has offered no replies. */
void session_look_for_stall(struct session *session) {
    struct instant now = node_now(session->node), due = stall_begins(session);
    if (instant_before(now, due))
        return;
    if (instant_reached(now, instant_after(due, stall_time(session))))
        session->owes_since = now;
    else
        session->reader.is_stalled = true;
}

static bool is_past(const struct session *session, struct instant since, uint64_t seconds) {
    return instant_reached(node_now(session->node),
                           instant_after(since, duration_of_seconds(seconds)));
}

/* Nothing came for a while, or little in all the time. While the client had no room, this node read
 * nothing of it. */
static bool sends_slowly(const struct session *session) {
    uint64_t seconds = SESSION_PAUSE_SECONDS + session->input_room / SESSION_SLOWEST_INPUT_SECOND;
    return session->input_room > 0 && session->is_partial &&
           ((is_past(session, session->active_at, SESSION_PAUSE_SECONDS) &&
             is_past(session, session->input_since, SESSION_PAUSE_SECONDS)) ||
            is_past(session, session->input_since, seconds));
}

static bool takes_nothing(const struct session *session) {
    uint64_t owed = session->output_unsent;
    struct instant from = instant_after(session->owes_since, session->config->client_patience);
    return owed > BUDGET_SEND_TOLD &&
           (is_past(session, from, owed / SESSION_SLOWEST_BYTES_SECOND) ||
            (session->reader.is_discarded &&
             is_past(session, session->owes_since, SESSION_DISCARD_SECONDS)));
}

/* It takes a little now and then, and has kept an eighth of the room for replies that others are
 * waiting for. */
static bool reads_slowly(const struct session *session) {
    if (!session->reader.is_behind)
        return false;
    const struct budget *budget = node_budget(session->node);
    struct instant since = session->reader.behind_since;
    return budget->rooms[BUDGET_LARGE].count > 0 && budget->replies >= budget->replies_most &&
           session->counted_replies >= budget->replies_most / 8 &&
           is_past(session, instant_after(since, session->config->request_timeout), 0);
}

enum close_reason session_stands_still(struct session *session, bool others_wait) {
    if (takes_nothing(session))
        return CLOSE_UNREAD_REPLIES;
    if (reads_slowly(session))
        return CLOSE_REPLY_MEMORY;
    return others_wait && sends_slowly(session) ? CLOSE_SLOW_REQUEST : CLOSE_NO_REASON;
}

/* --- the timer -------------------------------------------------------------------------------- */

void session_set_timer(struct session *session) {
    struct instant due = stall_begins(session);
    for (uint32_t kind = 0; session->waits.lines >> kind != 0; kind++) {
        if (session_is_in_line(session, (enum budget_room_kind)kind))
            due = instant_earlier(due, session->waits.line_ends[kind]);
    }
    if (due.nanoseconds == session->waits.timer_due.nanoseconds)
        return;
    session->waits.timer_due = due;
    node_set_session_timer(session->node, session->link, due);
}
